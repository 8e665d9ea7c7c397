// The steps of the code that receives messages, and tells their source which are done.
import {
  acknowledgesFirst,
  type Design,
  findOffsetsObjection,
  lacksDeadLetters,
  scriptsOffsets,
  hasSeparateKeys,
  hasTable,
  isQueue,
  isReadByEngine,
  nameEffect,
  type Plan,
  publishesOnly,
  readsKafka,
  tracksProgress,
} from '../../model/index.ts';
import { findNativeSetting, flag, hasTrait, isFromSystem, isFunction, quantity } from '../../model/inputs.ts';
import { type Step, type Template, writeStep } from './step.ts';

/** In seconds. A longer timeout is not mentioned, because few handlers take that long. */
const shortTimeout = 300;

interface Timeout {
  readonly seconds: number;
  /** A template: the name of the broker's setting, with its value. */
  readonly words: string;
  /** The client renews it for as long as the handler does not block it. */
  readonly isRenewed: boolean;
}

/** The broker's short timeout, which is its best-known cause of duplicates. */
function findTimeout({ profile }: Plan): Timeout | undefined {
  const input = profile.systems?.source?.heartbeatsBetweenMessages ? 'consumer.sessionTimeout' : 'source.lease';
  const name = findNativeSetting(profile, input)?.name;
  if (name === undefined || flag(profile, 'source.pushes') === true) return undefined;
  if (acknowledgesFirst(profile) || quantity(profile, 'source.deliveries') === 1) return undefined;
  const [timeout = Infinity, renewed = 0] = [quantity(profile, input), quantity(profile, 'consumer.leaseRenewal')];
  const seconds = Math.max(timeout, renewed);
  if (seconds > shortTimeout) return undefined;
  return {
    seconds,
    words: `${name} ({${input}}${renewed > timeout ? ', renewed for up to {consumer.leaseRenewal}' : ''})`,
    isRenewed: isFromSystem(profile, 'consumer.renewEvery') && !profile.inputs.has('consumer.leaseRenewal'),
  };
}

/** Whether a claim lasts at least as long as the timeout that the steps name, so that one limit covers both. */
export function outlastsTimeout(plan: Plan): boolean {
  const timeout = findTimeout(plan);
  return timeout?.isRenewed === false && timeout.seconds <= (plan.figures.get('claim.expiry')?.value ?? 0);
}

/** When a message counts as done. `subject` names the message. */
function describeMoment({ profile }: Plan, design: Design, subject: string): string {
  if (hasTable(design, 'claims')) return 'the claim is complete';
  const isTransactional = design.hasUniqueRow || (hasTable(design, 'keys') && !hasSeparateKeys(profile, design));
  return isTransactional ? `${subject} is committed or skipped` : `the ${nameEffect(profile)} has succeeded`;
}

/** A log keeps one position for each partition, so a commit also covers every earlier record. */
function describeLogProgress({ profile }: Plan): string {
  if (isFunction(profile)) return 'Report success only for finished records, and throw for a failed one.';
  const action = hasTrait(profile, 'source', 'shard-sequences') ? 'checkpoint' : 'commit an offset';
  return `Never ${action} past an unfinished record: retry it, or dead-letter it if it keeps failing.`;
}

function describeSeek({ profile }: Plan, design: Design): readonly string[] {
  const failure = scriptsOffsets(profile, design) ? ', a failed script, a failover or a restore' : ' or a rollback';
  return [
    findOffsetsObjection(profile)
      ? 'Skip each record up to the stored offset.'
      : `After an assignment${failure}, seek to the record after the stored offset.`,
    'Dead-letter a record that keeps failing, and store its offset.',
  ];
}

/** Whether the user's code tells the source which messages are done, and the design leaves the moment open. */
const acknowledges = ({ profile }: Plan, design: Design): boolean =>
  profile.library === undefined &&
  !publishesOnly(profile) &&
  !tracksProgress(design) &&
  !hasTrait(profile, 'effect', 'own-consumer') &&
  !isReadByEngine(profile);

/** Templates on the moment to acknowledge a message, and on the time that the source allows for that. */
function describeAcknowledgement(plan: Plan, design: Design): readonly string[] {
  const { profile } = plan;
  const timeout = findTimeout(plan);
  const limit = timeout?.isRenewed
    ? [`Do not block a worker for ${timeout.words}, or it cannot renew its lock.`]
    : timeout
      ? [`Process a message within ${timeout.words}.`]
      : [];
  if (!acknowledges(plan, design)) return limit;
  if (flag(profile, 'source.pushes') === true)
    return [
      `Respond with success only once ${describeMoment(plan, design, 'the message')}${(quantity(profile, 'source.lease') ?? Infinity) <= shortTimeout ? ', and within {source.lease}' : ''}.`,
    ];
  if (!isQueue(profile)) return [describeLogProgress(plan), ...limit];
  const moment = describeMoment(plan, design, 'it');
  const action = hasTrait(profile, 'source', 'lambda-queue') ? 'Delete a message' : 'Acknowledge a message';
  return timeout?.isRenewed === false
    ? [`${action} only once ${moment}, and within ${timeout.words}.`]
    : [`${action} only once ${moment}.`, ...limit];
}

/** What to do with a failed message on a queue. A sender that pushes decides that itself. */
function describeFailure(plan: Plan, design: Design): Template {
  const { profile } = plan;
  const isOwn = isQueue(profile) && flag(profile, 'source.pushes') !== true && acknowledges(plan, design);
  if (!isOwn || design.acknowledgesFirst) return undefined;
  return `Retry a failed one, and ${lacksDeadLetters(profile) ? 'store it for review' : 'dead-letter it'} if it keeps failing.`;
}

/** Most clients start at the newest record. The settings of a Kafka client have a step of their own. */
const describeStart = (plan: Plan, design: Design): Template =>
  isQueue(plan.profile) || readsKafka(plan.profile) || !(hasTable(design, 'offsets') || acknowledges(plan, design))
    ? undefined
    : 'Start a new service at the oldest record.';

/** For a design whose steps can put a message aside. */
function describeRedrive(plan: Plan, design: Design): Template {
  const { profile } = plan;
  const isOwn = hasTable(design, 'offsets') || (acknowledges(plan, design) && !design.acknowledgesFirst);
  const hasNone =
    flag(profile, 'source.pushes') === true || (isQueue(profile) ? lacksDeadLetters(profile) : isFunction(profile));
  return isOwn && !hasNone ? 'Redrive dead letters before they expire.' : undefined;
}

export function listConsumerSteps(plan: Plan, design: Design): readonly Step[] {
  const seeks = hasTable(design, 'offsets') && plan.profile.library === undefined;
  return [
    ...writeStep(plan, 'consumer', ...(seeks ? describeSeek(plan, design) : [])),
    ...writeStep(plan, 'consumer', ...describeAcknowledgement(plan, design), describeFailure(plan, design)),
    ...writeStep(plan, 'consumer', describeStart(plan, design)),
    ...writeStep(plan, 'cleanup', describeRedrive(plan, design)),
  ];
}

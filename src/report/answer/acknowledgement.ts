// The instruction on when a consumer tells its source that a message is done.
import {
  acknowledgesFirst,
  type Design,
  hasSeparateKeys,
  hasTable,
  isQueue,
  isReadByEngine,
  nameEffect,
  type Plan,
  publishesOnly,
  tracksProgress,
} from '../../model/index.ts';
import { findNativeSetting, flag, hasTrait, isFromSystem, isFunction, quantity } from '../../model/inputs.ts';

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

function describeLogProgress({ profile }: Plan): string {
  if (isFunction(profile)) return 'Report success only for finished records, and throw for a failed one.';
  const action = hasTrait(profile, 'source', 'shard-sequences') ? 'Checkpoint only' : 'Commit offsets only for';
  return `${action} finished records, and retry a failed one.`;
}

/** Whether the user's code tells the source which messages are done, and the design leaves the moment open. */
const acknowledges = ({ profile }: Plan, design: Design): boolean =>
  profile.library === undefined &&
  !publishesOnly(profile) &&
  !tracksProgress(design) &&
  !hasTrait(profile, 'effect', 'own-consumer') &&
  !isReadByEngine(profile);

/**
 * Templates on the moment to acknowledge a message, and on the time that the source allows for that.
 * @param isSaid whether a requirement of the source already says which offsets to commit
 */
export function describeAcknowledgement(plan: Plan, design: Design, isSaid: boolean): readonly string[] {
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
  if (!isQueue(profile)) return isSaid ? limit : [describeLogProgress(plan), ...limit];
  const moment = describeMoment(plan, design, 'it');
  const action = hasTrait(profile, 'source', 'lambda-queue')
    ? 'Delete a message from the queue'
    : 'Acknowledge a message';
  return timeout?.isRenewed === false
    ? [`${action} only once ${moment}, and within ${timeout.words}.`]
    : [`${action} only once ${moment}.`, ...limit];
}

// Detects values that protect messages less well than those of the baseline (`base`), although the change (`head`) has
// no finding that the baseline lacks. Each function returns clauses for the message of the regression.
import type { RuleId } from '../generated/ids.ts';
import type { Protection, Risk } from '../model/index.ts';
import {
  constants,
  hasTrait,
  inputAt,
  type InputPath,
  isFunction,
  isStated,
  isUnknown,
  type Profile,
} from '../model/inputs.ts';
import { printEstimate } from '../units/index.ts';

/** A limit that is not set is no limit. NaN if its setting was not read. */
function readLimit(profile: Profile, path: string): number {
  const value = profile.inputs.get(path)?.value;
  if (typeof value === 'number') return value;
  return isUnknown(profile, path) ? NaN : Infinity;
}

/** Describes a limit that fell. */
function compareLimit(base: Profile, head: Profile, path: string): readonly string[] {
  const [before, after, declaration] = [readLimit(base, path), readLimit(head, path), inputAt(path)];
  if (!(after < before) || declaration?.kind !== 'quantity') return [];
  const print = (value: number): string => printEstimate(value, declaration.unit);
  return [`the ${declaration.label} falls ${before === Infinity ? '' : `from ${print(before)} `}to ${print(after)}`];
}

/** A risk that the baseline had too is worse if it has a further cause, or if one of its limits fell. */
export function compareKnownRisk(
  before: Risk,
  { text, rules = [], limitedBy = [] }: Risk,
  base: Profile,
  head: Profile,
): readonly string[] {
  const { rules: known = [] } = before;
  if (known.length > 0 && rules.length > known.length && known.every((rule) => rules.includes(rule)))
    return [`${text} in a further way`];
  return limitedBy
    .flatMap((path) => compareLimit(base, head, path))
    .slice(0, 1)
    .map((change) => `${text}, and ${change}`);
}

const retention = 'source.deadLetterRetention';
const expiryRule: RuleId = 'broker.dead-letters-expire-on-arrival';

/**
 * Whether dead letters can expire on arrival only because their source now keeps messages longer. Such a message would
 * have expired in the source before, so none is worse off.
 */
export const hasOnlyLongerRetention = ({ rules = [] }: Risk, base: Profile, head: Profile): boolean =>
  rules.join() === expiryRule && readLimit(head, retention) >= readLimit(base, retention);

/** Dead letters are assumed to be noticed within a day, unless the profile says how late they are redriven. */
function compareDeadLetterRetention(base: Profile, head: Profile): readonly string[] {
  const redrive = head.inputs.get('horizons.deadLetter');
  const needed =
    redrive?.origin.kind !== 'setting' && isStated(head, 'horizons.deadLetter')
      ? Number(redrive?.value)
      : constants.oneDay.value;
  const hadQueue =
    base.evidence?.route?.some(({ role }) => role === 'dead letters') === true || base.inputs.has(retention);
  return hadQueue && readLimit(head, retention) < needed
    ? compareLimit(base, head, retention).map((change) => `dead letters can expire before their redrive, as ${change}`)
    : [];
}

/** A handler that gives up rejects its message. The broker drops that, unless the queue has dead letters. */
function compareRetryLimit(base: Profile, head: Profile): readonly string[] {
  const hasNoDeadLetters =
    head.evidence?.hasSource === true &&
    head.evidence.route?.some(({ role }) => role === 'dead letters') !== true &&
    !isValue(head, 'source.deadLetters', true) &&
    !isUnknown(head, 'source.deadLetters');
  return hasNoDeadLetters && hasTrait(head, 'source', 'amqp-queues')
    ? compareLimit(base, head, 'consumer.retryLimit').map(
        (change) => `${change}, and the queue has no dead-letter exchange`,
      )
    : [];
}

const replication: readonly InputPath[] = ['source.replicas', 'source.inSyncReplicas', 'source.stateReplicas'];

/**
 * A single broker is common in development, and so no finding. But a service whose records had several copies depends
 * on them. The replication factor and the in-sync replicas are 1 if the files no longer set them.
 */
const compareCopies = (base: Profile, head: Profile): readonly string[] =>
  replication
    .filter((path) => isStated(base, path) && readLimit(base, path) > 1)
    .flatMap((path) => {
      const copies = readLimit(head, path);
      const origin = base.inputs.get(path)?.origin;
      if (copies === Infinity && origin?.kind === 'setting' && path !== 'source.stateReplicas')
        return `${origin.setting} is no longer set and defaults to 1`;
      return copies === 1 ? compareLimit(base, head, path) : [];
    })
    .slice(0, 1)
    .map((change) => `${change}, so a broker failure can lose messages`);

/** A safeguard whose absence is common, and so no finding, but on which a service that had it can depend. */
interface Safeguard {
  readonly path: InputPath;
  readonly value: string | boolean;
  /** What happens without it. */
  readonly loss: string;
  readonly applies: (base: Profile, head: Profile) => boolean;
}

const isValue = (profile: Profile, path: InputPath, value: Safeguard['value']): boolean =>
  profile.inputs.get(path)?.value === value;

const ignoredFailures = 'Lambda now ignores the failures that the handler returns, and';

const safeguards: readonly Safeguard[] = [
  {
    path: 'consumer.acknowledge',
    value: 'each',
    loss: `${ignoredFailures} deletes those messages`,
    applies: (_base, head) =>
      isFunction(head) && hasTrait(head, 'source', 'lambda-queue') && isValue(head, 'consumer.acknowledge', 'batch'),
  },
  {
    path: 'consumer.retryScope',
    value: 'item',
    loss: `${ignoredFailures} skips those records`,
    applies: (_base, head) => isFunction(head) && isValue(head, 'consumer.retryScope', 'batch'),
  },
  {
    path: 'source.queueType',
    value: 'quorum',
    loss: 'the queue is no longer a quorum queue, so the loss of one node loses its messages',
    applies: (_base, head) => hasTrait(head, 'source', 'amqp-queues'),
  },
  {
    path: 'source.deadLetterStrategy',
    value: 'at-least-once',
    loss: 'dead letters are now moved at most once, so they can be lost on their way',
    applies: (base, head) =>
      isValue(base, 'source.overflow', 'reject-publish') && isValue(head, 'source.deadLetters', true),
  },
  {
    path: 'practices.acks',
    value: 'leader',
    loss: 'the producer no longer notices a failed send',
    applies: (_base, head) => isValue(head, 'practices.acks', 'none'),
  },
];

const listLostSafeguards = (base: Profile, head: Profile): readonly string[] =>
  safeguards
    .filter(({ path, value }) => isStated(base, path) && isValue(base, path, value))
    .filter(({ path, value }) => !isValue(head, path, value) && !isUnknown(head, path))
    .flatMap(({ loss, applies }) => (applies(base, head) ? loss : []));

export const compareValues = ({ profile: base }: Protection, { profile: head }: Protection): readonly string[] => [
  ...listLostSafeguards(base, head),
  ...compareDeadLetterRetention(base, head),
  ...compareRetryLimit(base, head),
  ...compareCopies(base, head),
];

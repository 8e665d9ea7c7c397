import { printQuantity, SECONDS } from '../../units/index.ts';
import { chooseWindow } from '../capacity/covering-window.ts';
import { largestCache } from '../capacity/largest-size.ts';
import { allDelays, findDelay, inputDelays, nameBriefly } from '../delivery/delays.ts';
import { writesAfterCall } from '../delivery/effects.ts';
import { redeliversWithoutEnd } from '../delivery/redelivery.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { assumesReplay, needsRepeatedTimeouts } from '../delivery/unknown-delays.ts';
import { findKeyTable, hasTable, usesWindow } from '../designs/design.ts';
import { dropsByKey } from '../designs/index.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import { inboxWindowLimit } from '../evaluation/horizons.ts';
import {
  choice,
  flag,
  isDefault,
  isOpen,
  isStated,
  nameOf,
  type Profile,
  quantity,
  type Values,
} from '../inputs/profile.ts';
import { describeSetting } from '../inputs/setting-names.ts';
import type { HorizonVerdict } from '../results/plan.ts';
import { storeName, storeOf } from '../stores/index.ts';
import { partitionedTable, partitionLength } from '../tables/inbox.ts';
import { metricOf } from '../tables/metric-ids.ts';
import { countTimePartitions, intervalInput } from '../tables/time-partitions.ts';
import { keepsKeysForever } from '../tables/uncleaned.ts';
import { describePresetLimit } from './consumers.ts';
import { reportEndlessDelay } from './endless-delays.ts';
import { reportCheck } from './report-check.ts';
import { type RuleResult, type Rule, type RuleContext } from './rule.ts';
import { windowDesignOf } from './scope.ts';

/** A window this many times the required one costs storage for nothing. */
const farTooLong = 10;

const longerIntervals = [SECONDS.hour, SECONDS.day, 7 * SECONDS.day, 30 * SECONDS.day];

/** The inputs for the outage, replay and dead-letter delays. A window is called too long only if all are stated. */
const longDelayInputs = inputDelays.filter(({ trigger }) => trigger !== 'system').map(({ input }) => input);

/** The inputs for consumer-side delays, which apply to every consumer whatever its producer does. */
const redeliveryInputs = allDelays.flatMap((delay) =>
  'input' in delay && delay.cause === 'redelivery' ? delay.input : [],
);

const isLong = (seconds: number | undefined): boolean => seconds !== undefined && seconds > 0;

const isPartitioned = (context: RuleContext): boolean => windowDesignOf(context).tables.includes(partitionedTable);

interface LateOutcome {
  readonly text: string;
  readonly figures: readonly string[];
}

/**
 * A clause on what happens to duplicates that arrive after the window, and the metrics that it cites. `escapes` is the
 * id of the metric that counts those missed duplicates.
 */
function outcomeOf(context: RuleContext, { id, escapes }: HorizonVerdict): LateOutcome {
  const { value } = context;
  const delay = findDelay(id);
  // Give no count for a replay or redrive that the user did not state, because it would present an assumption as fact.
  if (delay?.trigger === 'operator' && !isStated(context.profile, delay.input)) return { text: '', figures: [] };
  if (isPartitioned(context) && choice(context.profile, 'inbox.retention.partitionBy') === 'event-time') {
    const refused = 'rejected, because their partition has been dropped';
    return id === 'replay' && value('refused.replayMost') !== undefined
      ? {
          text: `: {refused.replayLeast} to {refused.replayMost} would be ${refused}`,
          figures: ['refused.replayLeast', 'refused.replayMost'],
        }
      : { text: `; such late messages would be ${refused}`, figures: [] };
  }
  if ((value(escapes) ?? 0) === 0) return { text: '', figures: [] };
  const mean = id === 'replay' && value('escape.replayMean') !== undefined;
  // New traffic delays the rest of a replay by an amount that depends on the drain rate. If that rate is unknown, the
  // count is only a lower bound.
  const grows = id === 'replay' && !mean && value('drain.rate') === undefined;
  return {
    text: `, and ${grows ? 'at least ' : ''}{${escapes}} would be applied twice${mean ? ' at worst, {escape.replayMean} on average' : ''}`,
    figures: [escapes, ...(mean ? (['escape.replayMean'] as const) : [])],
  };
}

export const needsOperator = ({ id }: HorizonVerdict): boolean => findDelay(id)?.trigger === 'operator';

function describeDelay(profile: Profile, { id, label, figure }: HorizonVerdict): string {
  if (id === 'outage') return `a redelivery that an outage delays by {${figure}}`;
  const isPushed = id === 'redelivery' && flag(profile, 'source.pushes') === true;
  return `${isPushed ? 'an automatic retry by the sender' : label} after {${figure}}`;
}

/** The metric of the RAM that the keys of the window need. Undefined if they are on disk, or the profile states its memory. */
export function findCacheMetric({ profile, choice: choose }: RuleContext): string | undefined {
  if (storeOf(profile).medium !== 'memory' || profile.inputs.has('inbox.memory')) return undefined;
  const { selected } = choose();
  const table = usesWindow(selected) ? findKeyTable(selected) : undefined;
  return table && metricOf(table, 'maxBytes');
}

/**
 * Whether the keys of `window` need more RAM than the largest cache has. Advising that window would only lead to a new
 * finding that it is too long.
 */
function outgrowsCache(context: RuleContext, window: number): boolean {
  const size = findCacheMetric(context);
  return (
    size !== undefined && (evaluateWith(context.profile, { 'inbox.window': window }).value(size) ?? 0) > largestCache
  );
}

interface Limit {
  readonly values: Values;
  /** What is limited, and by which input or setting. */
  readonly action: string;
}

/**
 * Finds the input to set so that the delay `id` is at most `seconds`. Other stated inputs for the same delay are tried
 * too: a stated dead-letter retention, for example, still counts when a shorter redrive delay is set.
 */
function findLimit(profile: Profile, id: string, seconds: number): Limit | undefined {
  const delay = findDelay(id);
  if (delay === undefined) return undefined;
  const paths = [delay.input, ...(delay.alternatives ?? []).filter((path) => isStated(profile, path))];
  const limits = paths.map((path): Limit => {
    const name = nameOf<string>(profile, path);
    // One broker setting can supply several of these inputs, so they are changed together.
    const same = paths.filter((other) => nameOf<string>(profile, other) === name);
    return {
      values: Object.fromEntries(same.map((each) => [each, seconds])),
      action: `${nameBriefly(delay)} ${name === path ? `(${path})` : `with ${name}`}`,
    };
  });
  return limits.find(
    ({ values }) => paths.length === 1 || (evaluateWith(profile, values).value(delay.metric) ?? Infinity) <= seconds,
  );
}

/**
 * Advises a window that covers all the given delays. Where possible, it also offers a shorter window combined with a
 * limit on how far back operators replay or redrive.
 */
export function adviseWindow(
  context: RuleContext,
  uncovered: readonly HorizonVerdict[],
): Pick<RuleResult, 'fix' | 'advice'> {
  const window = chooseWindow(context, uncovered);
  const automatic = uncovered.filter((delay) => !needsOperator(delay));
  const least = automatic.length === 0 ? 0 : chooseWindow(context, automatic);
  const manual = uncovered.filter(({ seconds }) => seconds > least);
  const kept = least || (context.value('window.effective') ?? 0);
  const limits = manual.flatMap(({ id }) => findLimit(context.profile, id, kept) ?? []);
  const canLimit = manual.length > 0 && limits.length === manual.length;
  const actions = limits.map(({ action }) => action).join(' and ');
  const other =
    least === 0
      ? `limit ${actions} to {window.effective}`
      : `to ${printQuantity(least, 's')} if you limit ${actions} to that`;
  if (canLimit && outgrowsCache(context, window)) {
    const limit = `${actions} to ${printQuantity(kept, 's')}`;
    return {
      fix: {
        ...(least > 0 && { 'inbox.window': least }),
        ...Object.fromEntries(limits.flatMap(({ values }) => Object.entries(values))),
      },
      advice: `${least > 0 ? `Lengthen the window to ${printQuantity(least, 's')}, and limit` : 'Limit'} ${limit}. Keys for ${printQuantity(window, 's')} would need too much RAM.`,
    };
  }
  const isDeletedEarly = (quantity(context.profile, 'inbox.rowRetention') ?? Infinity) < window;
  // A longer window does not help while something else removes the keys first.
  const limit = inboxWindowLimit(context.read);
  if (limit?.limitedBy === 'inbox.countLimit' || limit?.limitedBy === 'inbox.sizeLimit')
    return {
      advice: `Remove ${limit.label} (${limit.limitedBy}), or raise it until it holds the keys of ${printQuantity(window, 's')}.`,
    };
  if (limit?.limitedBy === 'producer.keyLifetime')
    return {
      fix: { 'producer.keyLifetime': window },
      advice: `Let the sender keep each key for ${printQuantity(window, 's')} (producer.keyLifetime).`,
    };
  const fix = { 'inbox.window': window, ...(isDeletedEarly && { 'inbox.rowRetention': window }) };
  const settings = Object.keys(fix).flatMap((path) => describeSetting(context.profile, path, window) ?? []);
  const change =
    settings.length === Object.keys(fix).length
      ? `Raise ${settings.join(' and ')}`
      : `Lengthen the window${isDeletedEarly ? ' and the row retention' : ''} to ${printQuantity(window, 's')}`;
  return { fix, advice: `${change}${canLimit ? `, or ${other}` : ''}.` };
}

/** Whether two delays differ by under 0.1%. A message would need many digits to tell them apart. */
const isAlmostEqual = (one: number, other: number): boolean => one !== other && Math.abs(one / other - 1) < 0.001;

/** The known delays that the window must cover, and does not. */
export const listMissed = ({ horizons, value, read }: RuleContext): readonly HorizonVerdict[] =>
  horizons.filter(
    ({ id, covered, unprotectedBy }) =>
      !covered && unprotectedBy === undefined && !needsRepeatedTimeouts(value, id, read('window.effective')),
  );

export const windowRules: readonly Rule[] = [
  {
    id: 'window.not-covered',
    level: 'failure',
    needsConsumer: true,
    concerns: 'window',
    when: 'A duplicate can arrive after its key has expired.',
    why: 'The store treats the late duplicate as a new message. This happens in bursts, after outages and replays.',
    check: (context) => {
      const sorted = listMissed(context).toSorted((a, b) => b.seconds - a.seconds);
      const [longest] = sorted;
      if (longest === undefined) return reportEndlessDelay(context);
      // No finding if the external service retains its idempotency keys long enough. A duplicate whose stored result
      // has expired repeats the call, but that service still recognizes the key. A write after the call is repeated.
      const isKeyEnough = (context.value('keys.coverage') ?? 0) >= 1 && !writesAfterCall(context.profile);
      if (isKeyEnough && hasTable(windowDesignOf(context), 'call-results')) return undefined;
      // A replay delay that the user did not state may only be the most that the sender resends on request. The message
      // then leads with the next delay that is not covered, such as the sender's automatic retries.
      const isAssumedReplay =
        longest.id === 'replay' && assumesReplay(context.profile) && context.profile.inputs.has('horizons.replay');
      const cause = (isAssumedReplay ? sorted[1] : undefined) ?? longest;
      const rest = sorted.filter((delay) => delay !== cause);
      // Mention a second delay, preferably of the other kind (automatic or caused by an operator). An automatic delay
      // is certain to occur, so a longer replay must not hide it.
      const second = rest.find((delay) => needsOperator(delay) !== needsOperator(cause)) ?? rest[0];
      const also =
        second === undefined
          ? ''
          : ` Nor does it cover ${isAlmostEqual(second.seconds, cause.seconds) ? `${second.label}, which can come about as late` : describeDelay(context.profile, second)}.`;
      const bounded = Number.isFinite(longest.seconds);
      const outcome = outcomeOf(context, cause);
      return {
        // Only a note if the delay is unbounded and the user set no window: no window could cover it, and
        // `drain.never-ends` already reports the backlog as a failure.
        ...(!bounded && isOpen(context.profile, 'inbox.window') && { level: 'info' }),
        message: bounded
          ? `The window of {window.effective} is too short: ${describeDelay(context.profile, cause)} is not covered${outcome.text}.${also}`
          : `The window of {window.effective} is too short: ${longest.label} has no maximum delay and is not covered.`,
        figures: ['window.effective'],
        related: bounded ? [cause.figure, ...outcome.figures] : [],
        ...(bounded
          ? adviseWindow(context, sorted)
          : { advice: 'Raise the drain rate above the throughput, so that the backlog ends.' }),
      };
    },
  },
  {
    id: 'window.no-horizon',
    level: 'info',
    needsConsumer: true,
    concerns: 'window',
    when: 'No duplicate delay is set, so the window cannot be checked.',
    why: 'A window that is too short misses duplicates, and one that is too long wastes storage.',
    applies: ({ horizons }) => horizons.length <= 0,
    message:
      'The profile does not say how late a duplicate can arrive, so the window of {window.requested} cannot be checked.',
    figures: ['window.requested'],
    inputs: redeliveryInputs,
    advice: `Set at least one of ${redeliveryInputs.join(', ')} or horizons.producerRetry.`,
  },
  {
    id: 'window.far-too-long',
    level: 'info',
    needsConsumer: true,
    concerns: 'window',
    when: `The window is more than ${farTooLong} times the longest duplicate delay, and the outage, replay and dead-letter delays are all set.`,
    why: 'The extra rows take storage and never match a duplicate.',
    applies: ({ profile, value }) =>
      (value('window.coverage') ?? 0) > farTooLong &&
      !isOpen(profile, 'inbox.window') &&
      !keepsKeysForever(profile) &&
      !redeliversWithoutEnd(profile) &&
      longDelayInputs.every((path) => isStated(profile, path)),
    message:
      'The window of {window.effective} is {window.coverage} times the required {window.required}, which wastes storage.',
    figures: ['window.effective', 'window.required', 'window.coverage'],
    advice: 'Shorten the window to a small multiple of {window.required}.',
  },
  {
    id: 'window.count-limit-first',
    level: 'warning',
    needsConsumer: true,
    concerns: 'window',
    when: 'The store reaches its count limit before the window ends.',
    why: 'At a high rate, a fixed number of keys covers only a short time.',
    applies: ({ profile, value }) => {
      const rate = value('window.countLimitRate');
      const throughput = quantity(profile, 'workload.throughput');
      const isCleared = choice(profile, 'inbox.forgets') !== 'oldest';
      return rate !== undefined && throughput !== undefined && throughput > rate && !isCleared;
    },
    message:
      'The count limit ends the window first: {inbox.countLimit} at {traffic.peakPerSecond} last {window.byCount}, not {window.requested}.',
    figures: ['window.byCount', 'window.requested', 'window.countLimitRate'],
    advice: 'The limit applies above {window.countLimitRate}. Raise it, or plan with a window of {window.byCount}.',
  },
  {
    id: 'window.retention-first',
    level: 'warning',
    needsConsumer: true,
    concerns: 'window',
    when: 'Rows are deleted before the window ends.',
    why: 'Cleanup removes keys that are still needed to detect duplicates.',
    applies: ({ profile, value }) => {
      const kept = quantity(profile, 'inbox.rowRetention');
      const asked = value('window.configured');
      return kept !== undefined && asked !== undefined && kept < asked;
    },
    message:
      'The retention ends the window first: rows are deleted after {inbox.rowRetention}, but the window is {window.requested}, {window.shortfall} times as long.',
    figures: ['window.requested', 'window.effective', 'window.shortfall'],
    advice: 'Keep rows for at least {window.requested}, or plan with {window.effective}.',
  },
  {
    id: 'window.swallows-resend',
    level: 'failure',
    when: 'Messages are deliberately resent with the same id, and the consumer or the broker deduplicates by that id.',
    why: 'The deliberate resend is acknowledged and dropped without an error.',
    risk: 'deliberate-resends',
    check: (context) => {
      const { profile, value } = context;
      if (flag(profile, 'producer.resendsOnPurpose') !== true) return undefined;
      const remedy = {
        inputs: ['producer.resendsOnPurpose'],
        fix: { 'producer.resendsOnPurpose': false },
        advice: 'Give a deliberate resend a new id, for example by adding a revision number to the key.',
      } as const;
      if (value('broker.window') === undefined) {
        const dropper = publishesOnly(profile) ? 'consumers that deduplicate drop' : 'the design drops';
        return publishesOnly(profile) || dropsByKey(context.choice().selected)
          ? {
              ...remedy,
              message: `Some messages reuse an id and must be processed again, but ${dropper} them as duplicates.`,
            }
          : undefined;
      }
      const isAfterRetries = (value('horizon.producerRetry') ?? Infinity) < (value('broker.window') ?? 0);
      const after = isAfterRetries
        ? 'Retries end after {horizon.producerRetry}, inside the broker window of {broker.window}: '
        : '';
      const message = `${after}${after === '' ? 'A' : 'a'} legitimate resend with the same id within {broker.window} is silently dropped.`;
      return {
        message,
        figures: [...(after === '' ? [] : (['horizon.producerRetry'] as const)), 'broker.window'],
        ...remedy,
      };
    },
  },
  {
    id: 'window.partition-far-longer',
    level: 'warning',
    needsConsumer: true,
    concerns: 'window',
    when: `A partition is more than ${farTooLong} times as long as the window.`,
    why: 'A partition is dropped only when its newest row has expired, so most stored rows are no longer needed.',
    check: (context) => {
      const { profile, value } = context;
      return !isDefault(profile, 'inbox.retention.partition') &&
        partitionLength(profile) > farTooLong * (value('window.requested') ?? Infinity) &&
        isPartitioned(context)
        ? {
            message: `A partition of {inbox.retention.partition} is retained in full for a window of {window.requested}${value('inbox.partitionedPeakRows') === undefined ? '' : ': {inbox.partitionedPeakRows} are stored at peak where {inbox.rows} are needed'}.`,
            advice: 'Use partitions between a tenth of the window and the whole window.',
          }
        : undefined;
    },
  },
  {
    id: 'window.too-many-partitions',
    level: 'failure',
    needsConsumer: true,
    concerns: 'window',
    when: 'The window of a time-partitioned inbox needs more partitions than the database allows in one table.',
    why: 'At the limit, no partition can be added, and every insert fails once the last one has ended.',
    check: (context) => {
      const { profile, value } = context;
      const [limit = Infinity, window = 0] = [storeOf(profile).partitionLimit, value('window.requested')];
      const fits = (length: number): boolean => countTimePartitions(window, length) < limit;
      const length = partitionLength(profile);
      if (fits(length) || !isPartitioned(context)) return undefined;
      const longer = longerIntervals.find(fits);
      return {
        message: `A window of {window.requested} needs ${printQuantity(countTimePartitions(window, length), '1')} partitions of ${printQuantity(length, 's')}, but ${storeName(profile)} allows ${printQuantity(limit, '1')}. Inserts fail once no partition can be added.`,
        ...(longer && { fix: { [intervalInput]: longer } }),
        advice: longer ? `Use partitions of ${printQuantity(longer, 's')}.` : 'Shorten the window.',
      };
    },
  },
  {
    id: 'window.maximum-age-is-the-bound',
    level: 'info',
    needsConsumer: true,
    when: 'The maximum message age allows retries after the retry schedule has ended.',
    why: 'Queued retries can be sent at any time up to the maximum age.',
    applies: ({ profile, value }) => {
      const stop = quantity(profile, 'horizons.maximumAge');
      const span = value('horizon.producerRetry');
      return stop !== undefined && span !== undefined && stop > span;
    },
    message:
      'The retry schedule ends after {horizon.producerRetry}, but the maximum age allows retries until {horizons.maximumAge}. If retries can queue, the window must be at least {horizons.maximumAge}.',
    figures: ['horizon.producerRetry'],
    advice: 'If retries can queue, set horizons.producerRetry to the maximum age.',
  },
  reportCheck({
    id: 'drain.never-ends',
    level: 'failure',
    needsConsumer: true,
    when: 'The backlog of an outage is never drained.',
    why: 'With unbounded lag, a duplicate can arrive after any window.',
    describe: (_excess, { profile }) => ({
      message: `After an outage of {horizons.outage} the backlog never drains: {consumer.drainRate} is not above the {workload.throughput} that still arrive.${describePresetLimit(profile)}`,
      figures: ['traffic.perSecond'],
      advice: 'Plan a drain rate well above the throughput; until then no window is long enough.',
    }),
  }),
  {
    id: 'drain.unknown',
    level: 'info',
    needsConsumer: true,
    when: 'An outage is set, but neither the drain rate nor the consumer capacity is known.',
    why: 'The last message of a backlog waits for the outage and for the drain.',
    applies: ({ value }) => isLong(value('outage.redeliveryDelay')) && value('drain.rate') === undefined,
    message: 'The delay counts only the outage of {horizons.outage}: the time to drain its backlog is unknown.',
    figures: ['horizon.outage'],
    advice: 'Set consumer.drainRate (the rate while catching up), or consumer.workTime and consumer.instances.',
  },
];

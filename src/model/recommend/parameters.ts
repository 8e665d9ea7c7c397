import { printCount, printEstimate, SECONDS } from '../../units/index.ts';
import { allDelays, delays, type InputDelay, resendDelays } from '../delivery/delays.ts';
import { retriesBatch } from '../delivery/handler-errors.ts';
import { findAssumedDelay } from '../delivery/oldest-messages.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { type Design, type DesignContext, findKeyTable, hasTable, usesWindow } from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import { constants } from '../formula/constants.ts';
import type { InputPath } from '../inputs/index.ts';
import { applies, choice, isOpen, quantity } from '../inputs/profile.ts';
import type { Decision } from '../results/plan.ts';
import { storeName } from '../stores/index.ts';
import { partitionLength } from '../tables/inbox.ts';
import { assumeDelay, listAssumedDelays } from '../tables/dedup-table.ts';
import { cleanupOf } from '../tables/table.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import { keepsKeysForever } from '../tables/uncleaned.ts';
import { designToBuild } from './choice.ts';
import type { Configuration } from './sizing.ts';
import { costsLikeInbox } from './overhead.ts';
import { batchInput, isBusy, shardInput } from './scale.ts';
import { namePartition } from '../inputs/system.ts';

/** An input that the planner chooses or assumes if the profile does not set it. */
interface Parameter {
  readonly input: InputPath;
  readonly kind: Decision['kind'];
  /** The value, with a sentence and a reason for the report. Undefined if the design does not use the input. */
  readonly decide: (context: DesignContext, design: Design, configuration: Configuration) => Decided | undefined;
}

type Decided = Pick<Decision, 'value' | 'text' | 'reason'>;

const printTime = (seconds: number): string => printEstimate(seconds, 's');

/** A decision whose value is that of the metric `id`. Undefined if the plan has no value for the metric. */
function fromMetric({ value }: DesignContext, id: string, text: string, reason: string): Decided | undefined {
  const number = value(id);
  return number === undefined ? undefined : { value: number, text, reason };
}

function explainWindow({ value }: DesignContext): string {
  const assumed = findAssumedDelay(value);
  if (assumed !== undefined && assumed.seconds === value('window.default'))
    return `It is assumed that ${delays[assumed.id === 'replay' ? 'replay' : 'deadLetter'].label} can come after {${assumed.metric}}.`;
  // An unbounded delay has no value, so it counts as 0 and is left out.
  const [longest] = allDelays
    .map(({ id, label, metric }) => ({ id: `horizon.${id}`, label, seconds: value(metric) ?? 0 }))
    .filter(({ seconds }) => seconds > 0)
    .toSorted((one, other) => other.seconds - one.seconds);
  if (longest === undefined) return 'This is the usual window. No delay with a bound is known.';
  const known = value('window.required') === undefined ? 'bounded' : 'known';
  return longest.seconds < constants.usualWindow.value
    ? `This is the usual window, and no ${known} delay is longer than {${longest.id}}.`
    : `The longest ${known} delay is ${longest.label} after {${longest.id}}.`;
}

function decideCleanup({ profile }: DesignContext, design: Design): Decided | undefined {
  const table = findKeyTable(design);
  if (table === undefined || !usesWindow(design) || keepsKeysForever(profile)) return undefined;
  const value = cleanupOf(profile, table);
  if (value === 'ttl')
    return { value, text: 'Let keys expire by TTL.', reason: `${storeName(profile)} needs no cleanup job for that.` };
  return value === 'drop-partitions'
    ? { value, text: 'Drop old partitions.', reason: 'That avoids a delete for each row.' }
    : {
        value,
        text: 'Delete old rows in batches.',
        reason: 'The table has no time partitions, so the key alone is unique.',
      };
}

export const describeBatch = (count: number): string => `Commit ${count} messages per transaction.`;

export const describeShards = (count: number, store: string): string =>
  `Spread the load over ${count} shards of ${store}.`;

/**
 * Reports the batch size or shard count that the planner chose. The reason is taken ready-made from `scale`, because
 * its numbers describe the plan without batching or sharding, not the final plan.
 */
function decideScale(input: string, describe: (count: number, store: string) => string): Parameter['decide'] {
  return ({ profile }, _design, { scale }) => {
    const value = scale?.values[input];
    if (scale === undefined || typeof value !== 'number') return undefined;
    return { value, text: describe(value, storeName(profile)), reason: scale.reasons[input] ?? '' };
  };
}

const declareDelay = ({ input, words }: InputDelay): Parameter => ({
  input,
  kind: 'assumed',
  decide: (context, design) =>
    hasDedupTable(design) && listAssumedDelays(context).includes(input) && !Number.isNaN(assumeDelay(context, input))
      ? {
          value: assumeDelay(context, input),
          text: `${words.assumption} ${printTime(assumeDelay(context, input))}.`,
          reason: 'The size of the dedup table depends on this delay.',
        }
      : undefined,
});

/** A window that ends before the oldest record limits a replay to the retention. */
function decideReplay(context: DesignContext, design: Design): Decided | undefined {
  const { value } = context;
  if (!usesWindow(design) && value('keys.window') === undefined) return undefined;
  const window = value('keys.window') ?? value('window.effective') ?? 0;
  const reachesOldest = window >= (value('assumed.replay') ?? Infinity);
  const id = reachesOldest ? 'assumed.replay' : 'horizon.replay';
  return fromMetric(context, id, `A replay goes back {${id}}.`, 'An operator can replay whatever the source retains.');
}

function decideRetryScope({ profile, value }: DesignContext): Decided | undefined {
  if ((quantity(profile, 'consumer.errorRate') ?? 0) === 0 || retriesBatch(profile)) return undefined;
  const other = evaluateWith(profile, { 'consumer.retryScope': 'batch' }).value('duplicates.handlerError');
  if (other === undefined || other === value('duplicates.handlerError')) return undefined;
  return {
    value: 'item',
    text: `Only the failed message is retried; retrying its whole batch would repeat ${printEstimate(other, 'msg/day')}.`,
    reason: 'Nothing in the profile says that the batch is acknowledged as a whole, as a function does by default.',
  };
}

function decidePartitions(context: DesignContext, design: Design): Decided | undefined {
  const { profile } = context;
  const value = quantity(profile, 'source.partitions') ?? 1;
  const matters =
    value > 1 ||
    hasTable(design, 'offsets') ||
    // One partition can be too few for stored offsets, so assuming one may be why another design was selected.
    (isBusy(context) && findKeyTable(design) !== undefined && !costsLikeInbox(context)) ||
    profile.inputs.has('effect.transactionTime') ||
    profile.inputs.has('consumer.workTime');
  const text = `The log has ${value > 1 ? `at least ${printCount(value, namePartition(profile))}` : `one ${namePartition(profile)}`}.`;
  const reason = 'Offset rows and the capacity of the consumers grow with the partitions.';
  return matters ? { value, text, reason } : undefined;
}

const assumeChoice = (
  input: 'source.kind' | 'effect.kind' | 'effect.harm',
  text: string,
  reason: string,
): Parameter => ({
  input,
  kind: 'assumed',
  decide: ({ profile }) => (publishesOnly(profile) ? undefined : { value: choice(profile, input), text, reason }),
});

const assumeOfProducer = (input: InputPath, text: string, reason: string): Parameter => ({
  input,
  kind: 'assumed',
  decide: ({ profile }) => {
    const value = publishesOnly(profile) ? profile.inputs.get(input)?.value : undefined;
    return typeof value === 'number' || typeof value === 'string' ? { value, text, reason } : undefined;
  },
});

/** In the order in which a report names them. */
const parameters: readonly Parameter[] = [
  {
    input: batchInput,
    kind: 'chosen',
    decide: decideScale(batchInput, describeBatch),
  },
  {
    input: shardInput,
    kind: 'chosen',
    decide: decideScale(shardInput, describeShards),
  },
  {
    input: 'inbox.window',
    kind: 'chosen',
    decide: (context, design) =>
      usesWindow(design) && context.value('window.requested') === context.value('window.configured')
        ? fromMetric(context, 'window.configured', 'Keep keys for {window.configured}.', explainWindow(context))
        : undefined,
  },
  {
    input: 'inbox.shortWindow.length',
    kind: 'chosen',
    decide: (context, design) =>
      hasDedupTable(design)
        ? fromMetric(
            context,
            'narrowCheck.window',
            'Keep keys for {narrowCheck.window}.',
            context.value('narrowCheck.window') === context.value('narrowCheck.safeWindow')
              ? 'That is the longest resend delay ({narrowCheck.required}) with a margin.'
              : 'The resend delay is unknown, so this is the assumed one. A later resend is applied twice.',
          )
        : undefined,
  },
  {
    input: 'inbox.claim.expiry',
    kind: 'chosen',
    decide: (context, design) =>
      hasTable(design, 'claims')
        ? fromMetric(
            context,
            'claim.expiry',
            'Let a claim expire after {claim.expiry}.',
            'It must outlast the handler, and end before the last redelivery.',
          )
        : undefined,
  },
  { input: 'inbox.retention.kind', kind: 'chosen', decide: decideCleanup },
  {
    input: 'inbox.retention.partition',
    kind: 'chosen',
    decide: (context, design) => {
      if (decideCleanup(context, design)?.value !== 'drop-partitions') return undefined;
      const value = partitionLength(context.profile);
      return {
        value,
        text: `Use partitions of ${printTime(value)}.`,
        reason:
          quantity(context.profile, intervalInput) === SECONDS.hour
            ? 'Inserts into their smaller index need far fewer IOPS than with daily ones.'
            : 'It is the longest usual length that fits three times in the window.',
      };
    },
  },
  { input: 'consumer.retryScope', kind: 'assumed', decide: decideRetryScope },
  ...resendDelays.map(declareDelay),
  {
    input: 'horizons.replay',
    kind: 'assumed',
    decide: decideReplay,
  },
  { input: 'source.partitions', kind: 'assumed', decide: decidePartitions },
  {
    input: 'producer.idempotent',
    kind: 'assumed',
    decide: () => ({
      value: 'false',
      text: 'The producer is not idempotent.',
      reason: 'Its retries then count as duplicates.',
    }),
  },
  assumeOfProducer(
    'outbox.rowRetention',
    'Published rows are kept for {outbox.rowRetention}.',
    'The size depends on it.',
  ),
  assumeOfProducer('outbox.payload', 'Payloads take {outbox.payload}.', 'The size and the load depend on it.'),
  assumeChoice('source.kind', 'The source is a partitioned log.', 'No broker is named.'),
  assumeChoice('effect.kind', 'The effect is not idempotent.', 'That needs the most protection in a database.'),
  assumeChoice('effect.harm', 'A duplicate has a financial impact.', 'That needs the strongest guarantee.'),
];

/**
 * The inputs that the planner chose or assumed for the selected design. An input that this design does not use is still
 * listed if the design that the user is advised to build uses it.
 */
export function listDecisions(configuration: Configuration): readonly Decision[] {
  const { context, choice: designs } = configuration;
  return parameters.flatMap(({ input, kind, decide }) => {
    const { profile } = context;
    if (!isOpen(profile, input) || (kind === 'assumed' && !applies(profile, input))) return [];
    const decided =
      decide(context, designs.selected, configuration) ?? decide(context, designToBuild(designs), configuration);
    return decided === undefined ? [] : { input, kind, ...decided };
  });
}

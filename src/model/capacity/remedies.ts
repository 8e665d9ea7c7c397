// Finds the input changes that make a failed capacity check pass, such as more instances, a larger batch or a shorter
// window. A "usual" value is a round one that people configure, such as 12 partitions or 16 shards.
import { printEstimate, printQuantity } from '../../units/index.ts';
import { isCall } from '../delivery/effects.ts';
import type { DesignContext } from '../designs/design.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import { bisect } from '../evaluation/intervals.ts';
import { constants } from '../formula/constants.ts';
import { inputs, type QuantityPath } from '../inputs/index.ts';
import {
  applies,
  drainInput,
  flag,
  hasPresetLimit,
  isOpen,
  type Profile,
  quantity,
  type Values,
} from '../inputs/profile.ts';
import { describeSetting } from '../inputs/setting-names.ts';
import { storeOf, writesByScript } from '../stores/index.ts';
import { mayUseClaims } from '../tables/claims.ts';
import { needsConsumerOutbox } from '../tables/consumer-outbox.ts';
import { countShards } from '../tables/load-settings.ts';
import { type Change, type Check, type Choice, isExceeded, runCheck } from './check.ts';
import { listWorkloadChecks } from './checks.ts';
import { chooseShorterWindow } from './covering-window.ts';
import { defaultHeadroom } from './demand-figures.ts';
import { findLargestAmount } from './largest-size.ts';
import { roundCapacity } from './usual-values.ts';
import { namePartition } from '../inputs/system.ts';

/** Whether a check passes with these inputs. This guides the search, and `tryChange` then judges its result. */
export function clears(profile: Profile, check: Check, values: Values): boolean {
  const context = evaluateWith(profile, values);
  // Capacity for the mean alone would leave the same finding about the peak.
  const checks = new Set([check, ...listWorkloadChecks(profile).filter(({ rule }) => rule === check.rule)]);
  return [...checks].every((each) => !isExceeded(context, each) && !((each.goal?.(context) ?? 0) > 1));
}

/** The seconds that a transaction takes with `batch` messages. Undefined if `effect.transactionTime` is not set. */
function lengthenTransaction(profile: Profile, batch: number): number | undefined {
  const time = quantity(profile, 'effect.transactionTime');
  const stated = isOpen(profile, 'inbox.messagesPerTransaction')
    ? 1
    : quantity(profile, 'inbox.messagesPerTransaction');
  const added = batch - (stated ?? 1);
  return time === undefined ? undefined : time + added * constants.batchedMessageTime.value;
}

/** The inputs to set for a new value. A new batch size also changes the transaction time. */
export function applyChange(profile: Profile, input: QuantityPath, value: number): Values {
  const time = input === 'inbox.messagesPerTransaction' ? lengthenTransaction(profile, value) : undefined;
  return { [input]: value, ...(time !== undefined && { 'effect.transactionTime': time }) };
}

/** The most messages in one transaction. Each writes an effect, a key and any outbox row, and the batch one offset. */
export function findLargestBatch(profile: Profile): number {
  const { transactionItems } = storeOf(profile);
  return transactionItems === undefined
    ? 1000
    : Math.floor((transactionItems - 1) / (needsConsumerOutbox(profile) ? 3 : 2));
}

/** The most messages that a consumer holds at once, and so can commit together. */
export const countDelivered = (profile: Profile): number =>
  Math.min(
    ...(['consumer.batch', 'consumer.fetch', 'consumer.prefetch'] as const).map(
      (path) => quantity(profile, path) || Infinity,
    ),
  );

/** The batch size to suggest. A batch of 50 already gives most of the saving that batching can give. */
export const findUsualBatch = (profile: Profile): number => Math.min(50, findLargestBatch(profile));

/**
 * The most instances or partitions to suggest, because a service that needs more needs another architecture. For one
 * that is nearly this large already, `findMaximum` allows twice its present count.
 */
const largestFleet = 4000;

function findMaximum(profile: Profile, input: QuantityPath): number {
  if (input === 'inbox.messagesPerTransaction') return findLargestBatch(profile);
  const isFleet = input === 'consumer.instances' || input === 'source.partitions';
  return isFleet ? roundCapacity(input, Math.max(largestFleet, 2 * (quantity(profile, input) ?? 0))) : 1e9;
}

/**
 * Whether the consumers fall behind even with the most partitions and instances that may be suggested. More partitions
 * are then not suggested for any check, since a count that only passes another check would mislead.
 */
function outgrowsPartitions(profile: Profile): boolean {
  const most = findMaximum(profile, 'source.partitions');
  const values = { 'source.partitions': most, 'consumer.instances': most };
  return listWorkloadChecks(profile).some(
    (check) => check.rule === 'consumer.below-load' && !clears(profile, check, values),
  );
}

/**
 * Finds the smallest count that passes the check, adds headroom and rounds up to a usual count. A check with a `goal`,
 * such as a target utilization, gets no headroom, because the goal already includes some.
 */
function chooseCount(
  profile: Profile,
  check: Check,
  input: QuantityPath,
  apply: (count: number) => Values,
): number | undefined {
  const isEnough = (count: number): boolean => clears(profile, check, apply(count));
  const maximum = findMaximum(profile, input);
  const now = quantity(profile, input) ?? 1;
  if (now >= maximum || !isEnough(maximum)) return undefined;
  const least = bisect(isEnough, maximum, Math.floor(now), { whole: true }).holds;
  // A send batch gets no headroom either, because a broker accepts no more than a full batch in one send.
  const needsMargin = check.goal === undefined && input !== 'producer.sendBatch';
  const usual = Math.min(
    maximum,
    roundCapacity(input, needsMargin ? Math.round(least * (1 + defaultHeadroom)) : least),
  );
  return isEnough(usual) ? usual : least;
}

/** At this multiple of the throughput, a backlog takes twice as long to drain as it took to build up. */
const drainHeadroom = 1.5;

/**
 * Estimates the size or rate that passes the check with headroom, assuming that capacity is proportional to `input`.
 */
function scaleAmount(context: DesignContext, check: Check, input: QuantityPath): number {
  const { needed: least = 1, available = 1 } = runCheck(context, check) ?? {};
  const headroom = quantity(context.profile, 'provision.headroom') ?? defaultHeadroom;
  const needed = least * (input === 'consumer.drainRate' ? drainHeadroom : 1 + headroom);
  const now = quantity(context.profile, input) ?? 1;
  const shards = countShards(context.profile);
  // Two cases add the shortfall instead of scaling. The disk capacity is not proportional to the free disk, because it
  // includes the present size of the table. A capacity of zero cannot be scaled.
  const added = (needed - available) / (input === 'inbox.freeDisk' ? shards : 1);
  const estimate = input === 'inbox.freeDisk' || available === 0 ? now + added : now * (needed / available);
  return roundCapacity(input, estimate);
}

/** Counts that are 1 unless they are set. Any other input can be raised only if the profile has it. */
const implicitCounts: readonly QuantityPath[] = [
  'provision.shards',
  'producer.sendBatch',
  'consumer.instances',
  'consumer.concurrency',
  'outbox.relays',
];

export const canRaise = (profile: Profile, input: QuantityPath): boolean =>
  applies(profile, input) &&
  (profile.inputs.has(input) || implicitCounts.includes(input)) &&
  // Batching is impossible in four cases: a sender that pushes waits for the response to each message, each external
  // call needs its own claim, a library commits each message, and a script cannot roll a batch back.
  (input !== 'inbox.messagesPerTransaction' ||
    (flag(profile, 'source.pushes') !== true &&
      !isCall(profile) &&
      profile.library === undefined &&
      !writesByScript(profile)));

function raiseCapacity(context: DesignContext, check: Check, input: QuantityPath): Change | undefined {
  const { profile } = context;
  if (!canRaise(profile, input) || (input === 'source.partitions' && outgrowsPartitions(profile))) return undefined;
  const apply = (value: number): Values => applyChange(profile, input, value);
  const { unit } = inputs[input];
  const value =
    unit === 'B' || unit === 'msg/s' || unit === 'B/s'
      ? [scaleAmount(context, check, input)].find((amount) => clears(profile, check, apply(amount)))
      : chooseCount(profile, check, input, apply);
  if (value === undefined) return undefined;
  return value > findLargestAmount(profile, input)
    ? divideAmount(profile, check, input, value)
    : describeChange(profile, input, value);
}

/** Spreads memory or disk that no node has over shards. A warning is not worth that. */
function divideAmount(profile: Profile, check: Check, input: QuantityPath, amount: number): Change | undefined {
  const total = amount * countShards(profile);
  // Rounding the share of a shard up must not exceed the node.
  const shards = roundCapacity('provision.shards', (total * (1 + defaultHeadroom)) / findLargestAmount(profile, input));
  const change = describeChange(profile, input, roundCapacity(input, total / shards));
  return check.isAdvisory !== true && clears(profile, check, { [input]: change.value, 'provision.shards': shards })
    ? { ...change, with: { 'provision.shards': shards }, text: `${shards} shards with ${change.text} each` }
    : undefined;
}

/** Raises instances and partitions together. Each handler of a log needs a partition, so either alone may not help. */
function raiseWithPartitions({ profile }: DesignContext, check: Check): readonly Change[] {
  const [instances, partitions] = ['consumer.instances', 'source.partitions'] as const;
  if (![instances, partitions].every((input) => check.raisedBy.includes(input) && canRaise(profile, input))) return [];
  const concurrency = quantity(profile, 'consumer.concurrency') ?? 1;
  const count = chooseCount(profile, check, instances, (each) => ({
    [instances]: each,
    [partitions]: each * concurrency,
  }));
  if (count === undefined || count * concurrency > findMaximum(profile, partitions)) return [];
  const change = describeChange(profile, instances, count);
  const { value, text } = describeChange(profile, partitions, count * concurrency);
  return [{ ...change, with: { [partitions]: value }, text: `${change.text} and ${text}` }];
}

/** A shorter window is offered only if it still covers every known delay. */
function shortenWindow(context: DesignContext, check: Check): readonly Change[] {
  const { profile } = context;
  const window = chooseShorterWindow(context);
  const isEnough = window !== undefined && clears(profile, check, { 'inbox.window': window });
  return isEnough ? [describeChange(profile, 'inbox.window', window)] : [];
}

const phrases: Readonly<Partial<Record<QuantityPath, (amount: string) => string>>> = {
  'inbox.messagesPerTransaction': (count) => `${count} messages per transaction`,
  'consumer.instances': (count) => `${count} consumer instances`,
  'consumer.concurrency': (count) => `${count} concurrent handlers per instance`,
  'consumer.drainRate': (rate) => `consumers that process ${rate}`,
  'producer.sendBatch': (count) => `${count} messages per send`,
  'producer.ceiling': (rate) => `a quota of ${rate}`,
  'producer.batchedCeiling': (rate) => `a quota of ${rate} in batches`,
  'producer.byteCeiling': (rate) => `a quota of ${rate}`,
  'outbox.relays': (count) => `${count} outbox relays`,
  'outbox.retention.batchesPerRun': (count) => `up to ${count} delete statements per outbox cleanup run`,
  'inbox.retention.batchesPerRun': (count) => `up to ${count} delete statements per cleanup run`,
  'outbox.retention.workers': (count) => `${count} outbox cleanup workers`,
  'inbox.retention.workers': (count) => `${count} cleanup workers`,
  'inbox.freeDisk': (size) => `${size} of free disk`,
  'outbox.freeDisk': (size) => `${size} of free disk for the outbox`,
  'inbox.memory': (size) => `${size} of memory`,
  'inbox.window': (length) => `a window of ${length}`,
  'provision.shards': (count) => `${count} shards`,
};

const describeRateLimit = (rate: string): string => `a rate limit of ${rate} at the provider`;

function describeChange(profile: Profile, input: QuantityPath, value: number): Change {
  const amount = printQuantity(value, inputs[input].unit).replace('partition', namePartition(profile));
  const time = input === 'inbox.messagesPerTransaction' ? lengthenTransaction(profile, value) : undefined;
  const duration = time === undefined ? '' : ` (about ${printEstimate(time, 's')} each)`;
  const phrase = input === drainInput && hasPresetLimit(profile) ? describeRateLimit : phrases[input];
  return {
    input,
    value,
    ...(time !== undefined && { with: { 'effect.transactionTime': time } }),
    text: describeSetting(profile, input, value, '=') ?? (phrase?.(amount) ?? amount) + duration,
  };
}

/** The usual batch, if the planner may choose one, within what the source delivers at once. */
function proposeBatch(profile: Profile, check: Check): Change | undefined {
  const input = 'inbox.messagesPerTransaction';
  const isFree = isOpen(profile, input) && canRaise(profile, input) && !mayUseClaims(profile);
  const batch = Math.min(findUsualBatch(profile), countDelivered(profile));
  return isFree && check.raisedBy.includes(input) && batch > (quantity(profile, input) ?? 1)
    ? describeChange(profile, input, batch)
    : undefined;
}

const listValues = (change: Change): Record<string, number> => ({
  [change.input]: change.value,
  ...change.with,
});

function testResize(context: DesignContext, check: Check): Change | undefined {
  const resized = check.resize?.(context);
  return resized && clears(context.profile, check, listValues(resized)) ? resized : undefined;
}

/**
 * The fix that the check computes itself, such as a larger machine, if it works. It is combined with a batch if that
 * makes a smaller machine enough, even though the batch alone would not pass the check.
 */
function resize(context: DesignContext, check: Check): Change | undefined {
  const alone = testResize(context, check);
  const batch = check.resize && proposeBatch(context.profile, check);
  const batched = batch && testResize(evaluateWith(context.profile, listValues(batch)), check);
  if (!batch || !batched || (alone?.input === batched.input && alone.value <= batched.value)) return alone;
  return { ...batched, with: { ...batched.with, ...listValues(batch) }, text: `${batched.text}, and ${batch.text}` };
}

/** Alternative fixes for a failed check, each enough by itself. `changes` set numbers; `choices` set other inputs. */
export interface Remedies {
  readonly changes: readonly Change[];
  readonly choices: readonly Choice[];
}

export function findRemedies(context: DesignContext, check: Check): Remedies {
  const { profile } = context;
  const resized = resize(context, check);
  const ofLibrary = check.raisedInLibrary?.filter((input) => profile.library?.settings?.[input]) ?? [];
  const raisedBy = (ofLibrary.length > 0 ? ofLibrary : check.raisedBy).filter(
    (input) => resized === undefined || input !== 'provision.shards',
  );
  const raised = raisedBy.flatMap((input) => raiseCapacity(context, check, input) ?? []);
  const all = [...(raised.length > 0 ? raised : raiseWithPartitions(context, check)), ...(resized ? [resized] : [])];
  const preferred = all.filter(({ input }) => input !== check.lastResort);
  return {
    changes: [...(preferred.length > 0 ? preferred : all), ...shortenWindow(context, check)],
    choices: (check.switches ?? []).filter(
      ({ input, value }) => applies(profile, input) && clears(profile, check, { [input]: value }),
    ),
  };
}

/** Dropping a stored response changes what a duplicate gets back, so it is advice and never part of a corrected plan. */
export function describeSmallerValues({ profile }: DesignContext, check: Check): string | undefined {
  if (!check.raisedBy.includes('inbox.memory') || storeOf(profile).medium !== 'memory') return undefined;
  const values = { 'inbox.responseSize': undefined, 'inbox.columns': undefined };
  const input = Object.keys(values).find((path) => profile.inputs.has(path));
  if (input === undefined || !clears(profile, check, values)) return undefined;
  const needed = runCheck(evaluateWith(profile, values), check)?.needed;
  return needed === undefined
    ? undefined
    : `Without the stored response (${input}), the keys need only ${printEstimate(needed, 'B')}.`;
}

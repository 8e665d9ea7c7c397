import { printEstimate, printQuantity } from '../../units/index.ts';
import { chooseWindow } from '../capacity/covering-window.ts';
import { defaultHeadroom } from '../capacity/demand-figures.ts';
import { largestCache } from '../capacity/largest-size.ts';
import { findTargetUtilization, sizeLoadAtLimit } from '../capacity/load.ts';
import { statesDatabase } from '../capacity/machines.ts';
import { weighSnapshots } from '../capacity/snapshots.ts';
import { roundAmount, roundCapacity } from '../capacity/usual-values.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { constants } from '../formula/constants.ts';
import { type Profile, quantity } from '../inputs/profile.ts';
import { keysAreSeparate, storeOf } from '../stores/index.ts';
import { reportCheck } from './report-check.ts';
import type { Rule, RuleContext } from './rule.ts';
import { findCacheMetric, listMissed, needsOperator } from './window.ts';

const shorterWindows = [168, 72, 48, 24, 12, 6, 1].map((hours) => hours * constants.oneHour.value);

function adviseOnQuota(context: RuleContext): string {
  const { read } = sizeLoadAtLimit(context, context.choice().selected);
  const margin = Math.max(1 + defaultHeadroom, 1 / findTargetUtilization(context.profile));
  const needed = (margin * read('provision.peakWriteUnits')) / read('load.shards');
  const request = `Request a quota of ${printQuantity(roundAmount(needed), '1')} write units/s for the table.`;
  if (!(read('provision.itemUtilization') > 1)) return request;
  const partitions = 'Add partitions, so that each offset item takes fewer writes.';
  return needed > constants.tableWriteUnits.value ? `${partitions} ${request}` : partitions;
}

/** @param window a shorter window in seconds that fits in memory and covers the known delays, if there is one */
function adviseOnMemory(context: RuleContext, window: number | undefined): string {
  // Suggest a database on disk only if the keys are already separate from the effect. Otherwise, moving them would
  // prevent them from committing with the effect.
  const onDisk = keysAreSeparate(context.profile) ? ', or keep the keys in a database on disk (inbox.store)' : '';
  if (window !== undefined)
    return `Shorten the window to ${printQuantity(window, 's')}, which covers the known delays${onDisk}.`;
  // Do not advise a shorter window if the present one already misses a delay, or half of it would. Another finding
  // would then ask for a longer window.
  const half = (context.value('window.requested') ?? 0) / 2;
  const isNeeded =
    listMissed(context).length > 0 || context.horizons.some((delay) => !needsOperator(delay) && delay.seconds > half);
  return isNeeded
    ? `Provide that much memory and state it (inbox.memory)${onDisk}.`
    : `Limit how late a duplicate can come and shorten the window (inbox.window)${onDisk}.`;
}

function adviseOnLoad(context: RuleContext): string {
  const { profile } = context;
  const { medium } = storeOf(profile);
  if (medium === 'memory') return 'Spread the keys over more shards (provision.shards).';
  if (medium === 'items') return adviseOnQuota(context);
  const last = statesDatabase(profile) ? 'enlarge the database' : 'split the load (provision.shards)';
  if (publishesOnly(profile))
    return `Delete rows on publishing (outbox.mark), or ${last}. Time-ordered event ids also save IOPS.`;
  return `Batch messages per transaction to save CPU, use time-ordered keys to save IOPS, or ${last}.`;
}

const namesStore = (profile: Profile): boolean => storeOf(profile).id !== '';

export const loadRules: readonly Rule[] = [
  reportCheck({
    id: 'store.overloaded',
    level: 'failure',
    concerns: 'design',
    when: 'Even the optimistic estimate of the peak load exceeds your database or the largest single node, or no size of the priced service is large enough.',
    why: 'Writes wait or are throttled, and consumer lag grows.',
    hasCapacity: namesStore,
    describe: ({ problem }, context) => ({
      message: `The store cannot take the load: ${problem}.`,
      advice: adviseOnLoad(context),
    }),
  }),
  reportCheck({
    id: 'store.near-capacity',
    level: 'warning',
    concerns: 'design',
    when: 'The peak load exceeds the target utilization, 20,000 commits/s on one table or 120,000 IOPS on one node, comes within 10% of a default quota, or its pessimistic estimate exceeds the capacity.',
    why: 'The store may not keep up at peak.',
    hasCapacity: namesStore,
    describe: ({ problem }, context) => ({
      message: `The store may not take the load: ${problem}.`,
      advice: adviseOnLoad(context),
    }),
  }),
  {
    id: 'store.large-in-memory',
    level: 'warning',
    needsConsumer: true,
    when: 'The keys of the dedup window need more RAM than the largest cache node holds, and inbox.memory is not set.',
    why: 'Terabytes of cache cost far more than the same keys on disk.',
    check: (context) => {
      const { profile, value } = context;
      const size = findCacheMetric(context);
      if (size === undefined || (value(size) ?? 0) <= largestCache) return undefined;
      const ofDelays = (value('window.advised') || Infinity) * (1 + constants.windowMargin.value);
      const shortestWindow = Math.max(ofDelays, chooseWindow(context, []));
      const longestWindow =
        ((value('window.requested') ?? 0) * largestCache) / (value(size) ?? Infinity) / (1 + defaultHeadroom);
      // A peak can last for the whole of a window shorter than a day, so size such a window at the peak rate.
      const peak = quantity(profile, 'workload.peakFactor') ?? 1;
      const window = shorterWindows.find(
        (length) => length >= shortestWindow && length * (length < constants.oneDay.value ? peak : 1) <= longestWindow,
      );
      return {
        message: `Keys for {window.requested} need {${size}} of RAM.`,
        related: [size],
        inputs: ['inbox.store', 'inbox.window'],
        ...(window !== undefined && { fix: { 'inbox.window': window } }),
        advice: adviseOnMemory(context, window),
      };
    },
  },
  {
    id: 'store.utilization-unused',
    level: 'warning',
    when: 'The present utilization of a database is set, but not the vCPUs or IOPS that it refers to.',
    why: 'The other work of the database is not counted.',
    applies: ({ profile }) =>
      (profile.inputs.has('provision.existing.utilization') && !statesDatabase(profile)) ||
      (profile.inputs.has('provision.existing.iopsUtilization') && !profile.inputs.has('provision.existing.iops')),
    message: 'The present utilization is not counted, because the size of the database is not set.',
    advice: 'Set provision.existing.vcpus, provision.existing.iops, or both.',
  },
  {
    id: 'position.dead-rows',
    level: 'warning',
    needsConsumer: true,
    concerns: 'design',
    when: 'A stated long transaction adds more than 0.25 vCPUs to the updates of stored offsets on PostgreSQL. From a hundredth of that, it is a note for unbatched offsets.',
    why: 'Each update reads through every version of its row since that transaction began, so consumers can fall behind during a backup.',
    check: (context) => {
      const load = weighSnapshots(context, context.choice().selected);
      const seconds = quantity(context.profile, 'effect.longestTransaction');
      if (load === undefined || seconds === undefined) return undefined;
      const excess = seconds / load.tolerated;
      if (excess <= (load.batch > 1 ? 1 : 0.01)) return undefined;
      const batch = roundCapacity('inbox.messagesPerTransaction', Math.max(50, load.batch * Math.sqrt(excess)));
      const cpu = printEstimate(Number((seconds * load.cpuPerSecond).toPrecision(2)), '1');
      const outcome =
        seconds > load.saturated
          ? 'Within your {effect.longestTransaction}, the updates become too slow for the consumers to keep up'
          : `After {effect.longestTransaction}, that takes roughly ${cpu} more vCPUs`;
      return {
        ...(excess > 1 ? { fix: { 'inbox.messagesPerTransaction': batch } } : { level: 'info' }),
        message: `While a transaction or backup is open, PostgreSQL keeps every version of an offset row, and each update reads through them. ${outcome}${load.proviso}.`,
        figures: context.value('position.deadRows') === undefined ? [] : ['position.deadRows'],
        inputs: ['effect.longestTransaction'],
        advice: `Batch ${printQuantity(batch, '1')} messages per transaction, so that each batch updates its offset once.`,
      };
    },
  },
  reportCheck({
    id: 'position.flush-ceiling',
    level: 'warning',
    needsConsumer: true,
    when: 'No transaction time is set, and the partitions would not keep up at a typical commit time.',
    why: 'Each partition waits for one commit at a time, however large the database is.',
    describe: ({ problem }) => ({
      message: `The partitions may not keep up: ${problem}.`,
      figures: ['position.flushCeiling', 'traffic.peakPerSecond'],
      advice: 'Batch messages per transaction or add partitions. Set effect.transactionTime to a measured value.',
    }),
  }),
];

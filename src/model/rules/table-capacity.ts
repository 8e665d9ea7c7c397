import { printEstimate } from '../../units/index.ts';
import { findOwningLibrary } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import { isUncleaned, keepsKeysForever } from '../tables/uncleaned.ts';
import { type Excess, reportCheck } from './report-check.ts';
import type { RuleResult, Rule, RuleContext } from './rule.ts';

function describeFullDisk({ rule, problem, metric }: Excess, { profile, value }: RuleContext): RuleResult {
  const time = metric('timeToFull');
  const grows = rule.startsWith('outbox.') ? isUncleaned(profile, 'outbox') : keepsKeysForever(profile);
  return {
    message: grows
      ? `The disk is full in about {${time}}, because nothing removes rows and only {${metric('freeDisk')}} is free.`
      : `The disk fills up${value(time) === undefined ? '' : ` after {${time}}`}: ${problem}.`,
    related: [time],
    advice: 'Add disk, retain rows for less time, or store less per row.',
  };
}

export const tableCapacityRules: readonly Rule[] = [
  reportCheck({
    id: 'cleanup.cannot-keep-up',
    level: 'failure',
    needsConsumer: true,
    concerns: 'deletes',
    when: 'Rows expire faster than cleanup can delete them.',
    why: 'The table grows until the disk is full.',
    hasCapacity: ({ inputs }) => inputs.has('inbox.retention.batch'),
    describe: ({ problem }, { read }) => ({
      message: `The table grows without limit: ${problem}, so it falls behind by ${printEstimate(read('inbox.insertsPerSecond') - read('cleanup.ceiling'), 'row/s')}. The load is {cleanup.utilisation} of its capacity.`,
      figures: ['cleanup.ceiling', 'inbox.insertsPerSecond', 'cleanup.utilisation'],
      advice: 'Run more batches, shorten the interval, add workers, or drop partitions.',
    }),
  }),
  reportCheck({
    id: 'outbox.cleanup-cannot-keep-up',
    level: 'failure',
    when: 'Outbox rows expire faster than cleanup can delete them.',
    why: 'The table grows until the disk is full, and relay queries slow down.',
    hasCapacity: ({ inputs }) => inputs.has('outbox.retention.batch'),
    describe: ({ problem }) => ({
      message: `The outbox grows without limit: ${problem}.`,
      figures: ['outbox.cleanup.ceiling', 'outbox.insertsPerSecond', 'outbox.cleanup.utilisation'],
      advice: 'Run more batches, shorten the interval, delete rows as they are published, or drop partitions.',
    }),
  }),
  reportCheck({
    id: 'inbox.disk-fills-first',
    level: 'failure',
    needsConsumer: true,
    concerns: 'window',
    when: 'The dedup table needs more disk than is free.',
    why: 'The disk fills before cleanup can remove any rows.',
    hasCapacity: ({ inputs }) => inputs.has('inbox.freeDisk'),
    describe: describeFullDisk,
  }),
  reportCheck({
    id: 'outbox.disk-fills-first',
    level: 'failure',
    when: 'The outbox needs more disk than is free.',
    why: "The producer's database stops accepting writes.",
    hasCapacity: ({ inputs }) => inputs.has('outbox.freeDisk'),
    describe: describeFullDisk,
  }),
  reportCheck({
    id: 'store.index-exceeds-memory',
    level: 'warning',
    needsConsumer: true,
    concerns: 'window',
    when: 'The index pages that inserts touch do not fit in memory.',
    hasCapacity: ({ inputs }) => inputs.has('inbox.memory'),
    describe: ({ problem, metric }, { profile }) => {
      const related = ['missShare', 'readsPerSecond'].map(metric);
      const [misses, reads] = related;
      return {
        message: `The hot index does not fit: ${problem}, so {${misses}} of inserts must read a page ({${reads}}). That costs IOPS, and little throughput if the disk has them.`,
        related,
        advice: `Provision the IOPS, ${findOwningLibrary(profile) ? '' : 'use a time-ordered key, partition the table by time, '}or add memory.`,
      };
    },
  }),
  reportCheck({
    id: 'store.exceeds-memory',
    level: 'failure',
    needsConsumer: true,
    concerns: 'window',
    when: 'The keys do not fit in an in-memory store.',
    hasCapacity: ({ inputs }) => inputs.has('inbox.memory'),
    describe: ({ problem }, { value }) =>
      // With a known eviction policy, inbox.refuses-writes or window.eviction-first says what happens.
      (value('memory.refusedShare') ?? 0) > 0 || value('window.byEviction') !== undefined
        ? undefined
        : {
            message: `The store runs out of memory: ${problem}. It will reject writes or evict keys before the dedup window ends.`,
            advice: 'Add memory, shorten the window, or use shorter keys. Do not rely on eviction.',
          },
  }),
  reportCheck({
    id: 'design.table-exceeds-memory',
    level: 'failure',
    needsConsumer: true,
    concerns: 'design',
    when: 'The dedup table does not fit in an in-memory store.',
    why: 'The store rejects new keys or evicts recent ones, so resends are applied again.',
    hasCapacity: ({ inputs }) => inputs.has('inbox.memory'),
    describe: ({ problem }) => ({
      message: `The dedup table does not fit: ${problem}.`,
      advice: "Add memory, or keep the table in the effect's database.",
    }),
  }),
  reportCheck({
    id: 'inbox.item-too-large',
    level: 'failure',
    needsConsumer: true,
    when: 'A row exceeds the item size limit of the dedup store.',
    why: 'The store rejects the write, so the message can never be recorded as processed.',
    hasCapacity: (profile) => storeOf(profile).itemSizeLimit !== undefined,
    describe: ({ problem }) => ({
      message: `The store rejects the write: ${problem}.`,
      advice: 'Store the payload or response elsewhere and keep only a reference to it in the item.',
    }),
  }),
];

import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

/** Offsets stored in the transaction of the effect. */
export const position = {
  'position.rows': {
    label: 'offset rows',
    unit: 'row',
    expression: 'source.partitions * workload.handlers * rowPerPartition',
    note: 'One row per partition and handler. The rows never expire.',
    source: sections.offsets,
  },
  'position.bytes': {
    label: 'offset storage',
    unit: 'B',
    expression: 'position.rows * inbox.bytesPerRow',
    note: 'Estimated with the row size of the inbox.',
    source: sections.offsets,
  },
  'position.rowsPerPartition': {
    label: 'offset rows per partition',
    unit: 'row',
    expression: 'workload.handlers * oneRow',
    note: 'One row per handler, whatever the throughput and the window.',
    source: sections.offsets,
  },
  'position.bytesPerPartition': {
    label: 'offset storage per partition',
    unit: 'B',
    expression: 'position.rowsPerPartition * inbox.bytesPerRow',
    note: 'Estimated with the row size of the inbox.',
    source: sections.offsets,
  },
  'position.updatesPerSecond': {
    label: 'offset updates',
    unit: 'row/s',
    expression:
      'position.rows * (workload.throughput / source.partitions) / (messagePerPartition * either(inbox.messagesPerTransaction, 1))',
    note: 'One update per transaction.',
    source: sections.offsets,
  },
  'position.deadRows': {
    label: 'dead offset rows',
    unit: 'row',
    expression: 'position.updatesPerSecond * effect.longestTransaction',
    note: 'Old row versions that remain while the longest transaction is open. On PostgreSQL, 40,000 of them made updates 3.4 times slower.',
    source: sections.offsets,
  },
  'position.batchedUpdatesPerSecond': {
    label: 'offset updates with one transaction per commit',
    unit: 'row/s',
    expression:
      'longest(position.rows * (workload.throughput / source.partitions) / commit.every, position.rows / commit.interval)',
    note: 'The update rate if each commit interval or commit count is one transaction.',
    source: sections.offsets,
  },
  'position.ceiling': {
    label: 'maximum throughput with stored offsets',
    unit: 'msg/s',
    expression:
      'source.partitions * messagePerPartition * either(inbox.messagesPerTransaction, 1) / effect.transactionTime',
    note: 'Each partition runs one transaction at a time.',
    source: sections.offsets,
  },
  'position.busyShare': {
    label: 'partition utilisation',
    unit: 'share',
    expression: 'traffic.peakPerSecond / position.ceiling',
    note: 'The fraction of time that a partition spends in transactions at the peak rate. Above 100% lag grows.',
    source: sections.offsets,
  },
  'position.batchedCeiling': {
    label: 'maximum throughput with one transaction per commit',
    unit: 'msg/s',
    expression: 'source.partitions * commit.every / effect.transactionTime',
    note: 'An upper bound, because a larger batch makes the transaction longer.',
    source: sections.offsets,
  },
  'position.batchedBusyShare': {
    label: 'partition utilisation with one transaction per commit',
    unit: 'share',
    expression: 'longest(traffic.peakPerSecond / position.batchedCeiling, effect.transactionTime / commit.interval)',
    note: 'A lower bound at the peak rate. It assumes that batching does not lengthen the transaction.',
    source: sections.offsets,
  },
  'comparison.rowsRatio': {
    label: 'inbox rows ÷ offset rows',
    unit: '1',
    expression: 'inbox.rows / position.rows',
    note: 'How many times more rows an inbox table holds than stored offsets.',
    source: sections.offsets,
  },
  'comparison.bytesRatio': {
    label: 'inbox size ÷ offset storage',
    unit: '1',
    expression: 'inbox.bytes / position.bytes',
    note: 'How many times larger an inbox table is than stored offsets.',
    source: sections.offsets,
  },
} as const satisfies Record<string, FigureDeclaration>;

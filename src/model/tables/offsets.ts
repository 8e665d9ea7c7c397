import type { Unit } from '../../units/index.ts';
import { cite, type FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { choice } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import { defineColumn, type Layout, type LayoutColumn } from '../schema/layout.ts';
import { writesByScript } from '../stores/index.ts';
import { defineInsertTime } from './stated-columns.ts';
import type { TableContext, TableSpec } from './table.ts';

const batch = '(load.isScripted ? 1 : either(inbox.messagesPerTransaction, 1))';

/** Offsets stored in the transaction of the effect. */
export const offsetFigures = cite(sections.offsets, {
  'position.rows': {
    label: 'offset rows',
    unit: 'row',
    expression: 'source.partitions * workload.handlers * rowPerPartition',
    note: 'One row per partition and handler. The rows never expire.',
  },
  'position.rowsPerPartition': {
    label: 'offset rows per partition',
    unit: 'row',
    expression: 'workload.handlers * oneRow',
    note: 'One row per handler, whatever the throughput and the window.',
  },
  'position.bytesPerPartition': {
    label: 'offset storage per partition',
    unit: 'B',
    expression: 'position.rowsPerPartition * either(offsetsTable.bytesPerRow, inbox.bytesPerRow)',
    note: 'The storage that each further partition adds.',
  },
  'position.updatesPerSecond': {
    label: 'offset updates',
    unit: 'row/s',
    expression: `position.rows * (workload.throughput / source.partitions) / (messagePerPartition * ${batch})`,
    note: 'One update per transaction.',
  },
  'position.deadRows': {
    label: 'dead offset rows',
    unit: 'row',
    expression: 'position.updatesPerSecond * effect.longestTransaction',
    note: 'Old row versions that remain while the longest transaction is open. On PostgreSQL, 40,000 of them made updates 3.4 times slower.',
  },
  'position.batchedUpdatesPerSecond': {
    label: 'offset updates with one transaction per commit',
    unit: 'row/s',
    expression:
      'longest(position.rows * (workload.throughput / source.partitions) / commit.every, position.rows / commit.interval)',
    note: 'The update rate if each commit interval or commit count is one transaction.',
  },
  'position.ceiling': {
    label: 'maximum throughput with stored offsets',
    unit: 'msg/s',
    expression: `run.onPartitions * ${batch} / (effect.transactionTime + load.addedMessages * batchedMessageTime)`,
    note: 'Each handler of a partition runs one transaction at a time. A batch that the planner chose lengthens the stated transaction.',
  },
  'position.busyShare': {
    label: 'partition utilization',
    unit: 'share',
    expression: 'traffic.peakPerSecond / position.ceiling',
    note: 'The fraction of time that a partition spends in transactions at the peak rate. Above 100% lag grows.',
  },
  'position.batchedCeiling': {
    label: 'maximum throughput with one transaction per commit',
    unit: 'msg/s',
    expression: 'source.partitions * commit.every / effect.transactionTime',
    note: 'An upper bound, because a larger batch makes the transaction longer.',
  },
  'position.batchedBusyShare': {
    label: 'partition utilization with one transaction per commit',
    unit: 'share',
    expression: 'longest(traffic.peakPerSecond / position.batchedCeiling, effect.transactionTime / commit.interval)',
    note: 'A lower bound at the peak rate. It assumes that batching does not lengthen the transaction.',
  },
  'comparison.rowsRatio': {
    label: 'inbox rows ÷ offset rows',
    unit: '1',
    expression: 'inbox.rows / position.rows',
    note: 'How many times more rows an inbox table holds than stored offsets.',
  },
  'comparison.bytesRatio': {
    label: 'inbox size ÷ offset storage',
    unit: '1',
    expression: 'inbox.bytes / position.bytes',
    note: 'How many times larger an inbox table is than stored offsets.',
  },
});

/** The longest Kinesis sequence number. MySQL has no numeric type that holds it. */
export const sequenceDigits = 129;

const defineName = (name: string, length: number, maxLength: number): LayoutColumn =>
  defineColumn(name, 'text', { use: 'name', length, maxLength });

/** The average lengths of the names are assumed. */
function layOutOffsets({ profile, store }: TableContext): Layout {
  const hasShards = hasTrait(profile, 'source', 'shard-sequences');
  const primaryKey = [
    defineName('consumer_group', 16, 200),
    defineName('topic', 12, 249),
    hasShards ? defineName('shard_id', 20, 128) : defineColumn('partition_number', 'int'),
  ];
  const columns = [
    ...primaryKey,
    defineName('log_id', 22, 255),
    hasShards ? defineName('applied_offset', 56, sequenceDigits) : defineColumn('applied_offset', 'bigint'),
    defineInsertTime('updated_at'),
    // The keys of a script expire by TTL, so no cleanup reads its progress.
    ...(store.scripts === true && writesByScript(profile)
      ? []
      : [defineColumn('consumed_until', 'timestamp', { use: 'progress', nulls: 0 })]),
  ];
  return { columns, primaryKey, indexes: [] };
}

const declareFixed = (label: string, unit: Unit, value: string): FigureDeclaration => ({
  label,
  unit,
  expression: `ifGiven(table.rows, ${value})`,
  note: 'Offset rows are updated in place. They are never inserted or removed, and stay in the cache.',
  source: sections.offsets,
});

export const offsetsTable: TableSpec = {
  key: 'offsetsTable',
  otherPrefix: 'position',
  ids: { bytes: 'position.bytes', walPerSecond: 'position.walPerSecond' },
  name: 'consumer_position',
  label: 'stored offsets',
  role: 'offsets',
  from: ['source.system'],
  cleanup: () => 'never',
  steps: () => ['advance-offset'],
  layOut: layOutOffsets,
  bindings: {
    rows: 'position.rows',
    peakRows: 'position.rows',
    weekdayBytes: 'offsetsTable.maxBytes',
    updatesPerSecond: 'position.updatesPerSecond',
  },
  figures: {
    'table.insertsPerSecond': declareFixed('inserts', 'row/s', '0 * oneRow / oneMinute'),
    'table.maxBytes': {
      label: 'peak <table> size',
      unit: 'B',
      expression: 'table.peakBytes * table.spaceFactor',
      note: 'It does not grow with the peak rate or a backlog.',
      source: sections.inbox,
    },
    'table.dueShare': declareFixed('fraction of rows awaiting cleanup', 'share', '0'),
    'table.pagesPerInsert': declareFixed('page reads per write', 'page/row', '0 * pagePerRow'),
    'table.throughputLow': declareFixed('relative throughput, low estimate', 'share', 'overhead.offsetLow'),
    'table.throughputHigh': declareFixed('relative throughput, high estimate', 'share', 'overhead.offsetHigh'),
  },
  appliesTo: (profile) => choice(profile, 'source.kind') === 'log',
};

import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

/** One row per message and handler, in any layout. */
export const inboxFigures = cite(sections.inbox, {
  'inbox.rows': {
    label: 'inbox rows',
    unit: 'row',
    expression: 'workload.throughput * window.requested * workload.handlers * rowPerMessage',
    note: 'One row per message and handler, retained for the dedup window.',
  },
  'inbox.dayRows': {
    label: 'inbox rows per day of retention',
    unit: 'row',
    expression: 'workload.throughput * oneDay * workload.handlers * rowPerMessage',
    note: 'The rows for a window of 24 h, and the daily growth until the window is full.',
  },
  'inbox.dayBytes': {
    label: 'inbox size per day of retention',
    unit: 'B',
    expression: 'inbox.dayRows * inbox.bytesPerRow',
    note: 'The size for a window of 24 h, and the daily growth until the window is full.',
  },
  'inbox.insertsPerSecond': {
    label: 'inbox inserts',
    unit: 'row/s',
    expression: 'workload.throughput * workload.handlers * rowPerMessage',
    note: 'One insert per message and handler.',
  },
  'inbox.peakInsertsPerSecond': {
    label: 'peak inbox inserts',
    unit: 'row/s',
    expression: 'inbox.insertsPerSecond * workload.peakFactor',
    note: 'Inserts at the peak rate.',
  },
  'inbox.straddlingRetries': step(
    'retries that land in a later partition',
    'msg/day',
    'capped(horizon.producerRetry / inbox.arrivalPartition) * duplicates.producerRetry',
  ),
  'inbox.straddlingResends': step(
    'resends that land in a later partition',
    'msg/day',
    'capped(horizon.upstream / inbox.arrivalPartition) * duplicates.upstreamResend',
  ),
  'inbox.straddlingRelays': step(
    'relay resends that land in a later partition',
    'msg/day',
    'capped(horizon.outbox / inbox.arrivalPartition) * duplicates.outboxRelay',
  ),
  'inbox.straddlingRedeliveries': step(
    'redeliveries that land in a later partition',
    'msg/day',
    'capped(either(horizon.redelivery, consumer.commitInterval) / inbox.arrivalPartition) * duplicates.hop2',
  ),
  'inbox.straddlingDuplicates': {
    label: 'duplicates that cross a partition boundary',
    unit: 'msg/day',
    expression:
      'total(inbox.straddlingRetries, inbox.straddlingResends, inbox.straddlingRelays, inbox.straddlingRedeliveries)',
    note: 'With partitions by arrival time, a duplicate in the next partition is accepted. This upper bound uses the maximum delay of each cause.',
  },
  'inbox.bytesToday': {
    label: 'current inbox size',
    unit: 'B',
    expression: 'inbox.rowsToday * inbox.bytesPerRow',
    note: 'The size of the rows in the table now.',
  },
  'inbox.impliedThroughput': {
    label: 'throughput implied by the row count',
    unit: 'msg/s',
    expression: 'either(inbox.measured.rows, inbox.rowsToday) / (window.requested * workload.handlers * rowPerMessage)',
    note: 'The rate that gives the counted rows with this window.',
  },
  'inbox.surplusRows': {
    label: 'counted rows beyond the window',
    unit: 'row',
    expression: 'positive(either(inbox.measured.rows, inbox.rowsToday) - inbox.rows)',
    note: 'A backlog to delete.',
    isIntermediate: true,
  },
  'measured.bytesPerRow': {
    label: 'measured bytes per row',
    unit: 'B/row',
    expression: 'inbox.measured.bytes / inbox.measured.rows',
    note: 'The row size in the running store, including indexes and bloat.',
    source: sections.rowSize,
  },
  'measured.indexBytesPerRow': {
    label: 'measured index bytes per row',
    unit: 'B/row',
    expression: 'inbox.measured.indexBytes / inbox.measured.rows',
    note: 'The index size per row in the running store.',
    source: sections.rowSize,
  },
});

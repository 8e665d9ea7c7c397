import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { figureOfOutbox } from '../stores/outbox.ts';
import { cleanup } from '../tables/cleanup-figures.ts';

const waits = 'longest(outbox.oldestUnpublished, outbox.restartTime, outbox.outage)';
const openFor = 'either(outbox.longestTransaction, effect.longestTransaction)';

/** The outbox as a table: what stands in it, what it writes, and what that leaves behind. */
const table = {
  'outbox.insertsPerSecond': {
    label: 'outbox inserts',
    unit: 'row/s',
    expression: 'outbox.present * workload.throughput * rowPerMessage',
    note: 'One row per event, written in the business transaction.',
    source: sections.outbox,
  },
  'outbox.updatesPerSecond': {
    label: 'outbox updates',
    unit: 'row/s',
    expression: 'outbox.marksRows * outbox.insertsPerSecond',
    note: 'One update marks a row as published, unless the relay deletes it or a connector reads the log. A lease adds one.',
    source: sections.outbox,
  },
  'outbox.deletesPerSecond': {
    label: 'outbox deletes',
    unit: 'row/s',
    expression: 'outbox.deletesRows * outbox.insertsPerSecond',
    note: 'One delete per insert, or none with partitions or TTL.',
    source: sections.outbox,
  },
  'outbox.backlog': {
    label: 'unpublished events',
    unit: 'msg',
    expression: 'workload.throughput * outbox.oldestUnpublished',
    note: 'The events that the relay has yet to publish.',
    source: sections.outbox,
  },
  'outbox.restartBacklog': {
    label: 'unpublished events after a relay restart',
    unit: 'msg',
    expression: 'workload.throughput * outbox.restartTime',
    note: 'The events written while the relay is down.',
    source: sections.outbox,
  },
  'outbox.rows': {
    label: 'outbox rows',
    unit: 'row',
    expression: `workload.throughput * total(outbox.keptFor, ${waits}) * rowPerMessage`,
    note: 'Retained published rows plus unpublished rows.',
    source: sections.outbox,
  },
  'outbox.bytesPerRow': {
    label: 'outbox bytes per row',
    unit: 'B/row',
    expression: 'outbox.present * total(outbox.rowSize, outbox.payload)',
    note: 'One row, including its index entries and payload.',
    source: sections.outbox,
  },
  'outbox.bytes': {
    label: 'outbox size',
    unit: 'B',
    expression: 'outbox.rows * outbox.bytesPerRow',
    note: 'Rows, index entries and payloads in the steady state.',
    source: sections.outbox,
  },
  'outbox.deadRows': {
    label: 'dead outbox rows',
    unit: 'row',
    expression: `(outbox.updatesPerSecond + outbox.deletesPerSecond) * ${openFor}`,
    note: 'Updated and deleted row versions that cannot be reclaimed while the longest transaction is open.',
    source: sections.outbox,
  },
  'outbox.deadEntries': {
    label: 'dead entries per outbox index',
    unit: 'row',
    expression: `((1 - outbox.heapOnlyUpdates) * outbox.updatesPerSecond + outbox.deletesPerSecond) * ${openFor}`,
    note: 'Deletes and non-HOT updates leave a dead entry in every PostgreSQL index. InnoDB leaves them only in the affected secondary indexes.',
    source: sections.outbox,
  },
  'outbox.peakBytes': {
    label: 'peak outbox size',
    unit: 'B',
    expression:
      'total(outbox.rows, outbox.insertsPerSecond * either(outbox.droppedPartition, outbox.retention.interval), outbox.deadRows) * outbox.bytesPerRow',
    note: 'Includes rows awaiting cleanup and dead rows. Files do not shrink afterwards.',
    source: sections.outbox,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** Will the deletes keep up? The same questions as of the inbox. */
const cleaning = {
  'outbox.cleanup.rowsPerRun': figureOfOutbox(cleanup['cleanup.rowsPerRun']),
  'outbox.cleanup.rowsAfterRestart': {
    label: 'outbox: rows due after a relay restart',
    unit: 'row',
    expression: 'outbox.insertsPerSecond * total(outbox.retention.interval, outbox.restartTime)',
    note: 'The backlog is published at once, so it also expires in a single cleanup run.',
    source: sections.outbox,
  },
  'outbox.cleanup.batchesPerRun': figureOfOutbox(cleanup['cleanup.batchesPerRun']),
  'outbox.cleanup.fullRunTime': figureOfOutbox(cleanup['cleanup.fullRunTime']),
  'outbox.cleanup.ceilingBackToBack': figureOfOutbox(cleanup['cleanup.ceilingBackToBack']),
  'outbox.cleanup.ceiling': figureOfOutbox(cleanup['cleanup.ceiling']),
  'outbox.cleanup.utilisation': figureOfOutbox(cleanup['cleanup.utilisation']),
} as const satisfies Record<string, FigureDeclaration>;

/** What the relay or connector publishes again. */
const relay = {
  'outbox.relayCapacity': {
    label: 'outbox relay capacity',
    unit: 'msg/s',
    expression: '(outbox.unclaimed > 0 ? 1 : either(outbox.relays, 1)) * oneMessage / outbox.publishTime',
    note: 'Each relay publishes one event at a time. Relays that do not claim rows publish the same events and add no capacity.',
    source: sections.outbox,
  },
  'outbox.backlogPerHour': {
    label: 'outbox growth per hour',
    unit: 'row',
    expression: 'positive(workload.throughput - outbox.relayCapacity) * oneHour * rowPerMessage',
    note: 'Unpublished rows that accumulate when the relays are slower than the mean rate.',
    source: sections.outbox,
  },
  'outbox.replayMean': {
    label: 'republished after a relay crash, mean',
    unit: 'msg',
    expression: '(1 - outbox.exactlyOnce) * either(workload.throughput * outbox.flushInterval, outbox.repeated) / 2',
    note: 'Events published since the last mark or offset flush. On average this is half a batch or interval.',
    source: sections.outbox,
  },
  'outbox.replayWorst': {
    label: 'republished after a relay crash, worst',
    unit: 'msg',
    expression: '(1 - outbox.exactlyOnce) * either(traffic.peakPerSecond * outbox.flushInterval, outbox.repeated)',
    note: 'The crash comes just before the mark, at the peak rate.',
    source: sections.outbox,
  },
  'outbox.refusedSend': {
    label: 'republished after a rejected send, worst',
    unit: 'msg',
    expression: '(ceil(outbox.repeated / outbox.part) - 1) * outbox.part',
    note: 'If the last part of a batch is rejected, the earlier parts are sent again unless each was marked.',
    source: sections.outbox,
  },
  'outbox.claimsABatch': {
    label: 'claim periods per batch',
    unit: '1',
    expression: 'ceil(outbox.batch / oneMessage * outbox.publishTime / outbox.claimEnds)',
    note: 'Above 1, the claim expires before the batch is published and other relays take the same events.',
    source: sections.outbox,
  },
  'outbox.copies': {
    label: 'publishes per event, worst',
    unit: '1',
    expression:
      'outbox.unclaimed > 0 ? outbox.relays : outbox.claimsABatch - positive(outbox.claimsABatch - outbox.relays)',
    note: 'Without claims every relay publishes the event. With claims, each expiry adds one relay.',
    source: sections.outbox,
  },
  'outbox.copiedPerDay': {
    label: 'republished by other relays, at most',
    unit: 'msg/day',
    expression: 'positive(outbox.copies - 1) * traffic.perDay',
    note: 'The mean depends on how the relays poll and is not estimated.',
    source: sections.outbox,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** The log of the database that waits for a connector. */
const slot = {
  'outbox.slot.walPerSecond': {
    label: 'WAL rate behind the replication slot',
    unit: 'B/s',
    expression: 'outbox.slotted * outbox.databaseWal',
    note: 'A slot retains the WAL of the whole database, not only of the outbox.',
    source: sections.outbox,
  },
  'outbox.slot.held': {
    label: 'WAL retained while the connector is down',
    unit: 'B',
    expression: 'outbox.slot.walPerSecond * longest(outbox.restartTime, outbox.outage, horizons.outage)',
    note: 'Covers the longest of a connector restart, a connector outage and a broker outage.',
    source: sections.outbox,
  },
  'outbox.slot.timeToFull': {
    label: 'time until the slot is lost or the disk is full',
    unit: 's',
    expression: 'shortest(outbox.slotCap, outbox.freeDisk) / outbox.slot.walPerSecond',
    note: 'The longest connector downtime that the database tolerates.',
    source: sections.outbox,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** The outbox on the producing side. */
export const outbox = { ...table, ...cleaning, ...relay, ...slot } as const satisfies Record<string, FigureDeclaration>;

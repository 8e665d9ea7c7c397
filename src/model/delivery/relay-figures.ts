import { cite, type Declarations, type FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

const relay = cite(sections.outbox, {
  'outbox.relayCapacity': {
    label: 'outbox relay capacity',
    unit: 'msg/s',
    expression: '(outbox.publishesAlone ? 1 : either(outbox.relays, 1)) * oneMessage / outbox.publishTime',
    note: 'Each relay publishes one event at a time. Standby relays, and relays that do not claim rows, add no capacity.',
  },
  'outbox.backlogPerHour': {
    label: 'outbox growth per hour',
    unit: 'row',
    expression: 'positive(workload.throughput - outbox.relayCapacity) * oneHour * rowPerMessage',
    note: 'Unpublished rows that accumulate when the relays are slower than the mean rate.',
  },
  'outbox.replayMean': {
    label: 'republished after a relay crash, mean',
    unit: 'msg',
    expression: 'unless(outbox.exactlyOnce, either(workload.throughput * outbox.flushInterval, outbox.repeated) / 2)',
    note: 'Events published since the last mark or offset flush. On average this is half a batch or interval.',
  },
  'outbox.replayWorst': {
    label: 'republished after a relay crash, worst',
    unit: 'msg',
    expression: 'unless(outbox.exactlyOnce, either(traffic.peakPerSecond * outbox.flushInterval, outbox.repeated))',
    note: 'The crash comes just before the mark, at the peak rate.',
  },
  'outbox.refusedSend': {
    label: 'republished after a rejected send, worst',
    unit: 'msg',
    expression: '(ceil(outbox.repeated / outbox.part) - 1) * outbox.part',
    note: 'If the last part of a batch is rejected, the earlier parts are sent again unless each was marked.',
  },
  'outbox.batchTime': {
    label: 'time to publish a batch',
    unit: 's',
    expression: 'outbox.batch / oneMessage * outbox.publishTime',
    note: 'What the claim of a relay must cover.',
  },
  'outbox.claimsABatch': {
    label: 'claim periods per batch',
    unit: '1',
    expression: 'ceil(outbox.batchTime / outbox.claimEnds)',
    note: 'Above 1, the claim expires before the batch is published and other relays take the same events.',
  },
  'outbox.copies': {
    label: 'publishes per event, worst',
    unit: '1',
    expression:
      'outbox.unclaimed ? outbox.relays : outbox.claimsABatch - positive(outbox.claimsABatch - outbox.relays)',
    note: 'Without claims every relay publishes the event. With claims, each expiry adds one relay.',
  },
  'outbox.copiedPerDay': {
    label: 'republished by other relays, at most',
    unit: 'msg/day',
    expression: 'positive(outbox.copies - 1) * traffic.perDay',
    note: 'The mean depends on how the relays poll and is not estimated.',
  },
});

/** The WAL that a replication slot retains for a connector. */
const slot = {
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

export const relayFigures: Declarations = { ...relay, ...slot };

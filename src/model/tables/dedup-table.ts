import { isRelayOutageUnknown } from '../delivery/relay.ts';
import { assumesResendDelay, lacksIdempotentProducer } from '../delivery/resends.ts';
import { constants } from '../formula/constants.ts';
import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import type { Lookup } from '../inputs/ids.ts';
import type { InputPath } from '../inputs/index.ts';
import { choice, type Profile, quantity } from '../inputs/profile.ts';
import type { CleanupMethod } from '../schema/layout.ts';
import type { Store } from '../stores/store.ts';
import { layOutKeys } from './inbox.ts';
import { assumesOutage } from './retention-inputs.ts';
import type { TableSpec } from './table.ts';

const withMargin = (delay: string): string => `${delay} + longest(windowMargin * ${delay}, oneMinute)`;

/** The metrics of the dedup table, which is used with stored offsets to detect messages that were published twice. */
export const dedupTableFigures = cite(sections.dedupTable, {
  'narrowCheck.relayOutage': step(
    'outage of the relay and its flush interval',
    's',
    'total(either(outbox.outage, longest(horizons.outage, oneHour)), outbox.flushInterval)',
  ),
  'narrowCheck.relayDelay': {
    label: 'dedup table: delay by a relay outage',
    unit: 's',
    expression: 'ifGiven(source.partitions, when(outbox.present, longest(horizon.outbox, narrowCheck.relayOutage)))',
    note: 'A relay republishes when it returns. Without outbox.outage, it is assumed to be down for as long as a consumer, and at least one hour.',
  },
  'narrowCheck.retryDelay': step(
    'delay of a producer retry',
    's',
    'narrowCheck.checksRetries ? either(horizon.producerRetry, assumedRetryDelay) : noTime',
  ),
  'narrowCheck.outageDelay': step(
    'time in which keys expire during an outage',
    's',
    'when(memory.hasTtl, either(outage.recoveryTime, when(memory.assumesOutage, oneHour)))',
  ),
  'narrowCheck.transitDelay': {
    label: 'dedup table: delay of any message',
    unit: 's',
    expression:
      'ifGiven(source.partitions, narrowCheck.retryDelay + total(noTime, narrowCheck.relayDelay, narrowCheck.outageDelay))',
    note: 'Retries without an idempotent producer, by default 2 min, plus a relay outage. A TTL does not wait for consumers, so it must also outlast their outage and its drain, by default one hour.',
  },
  'narrowCheck.leastWindow': {
    label: 'dedup table: delay that any window must cover',
    unit: 's',
    expression: 'narrowCheck.upstreamDelay + narrowCheck.transitDelay',
    note: 'The delays add up, because the last upstream resend can itself be delayed.',
    isIntermediate: true,
  },
  'narrowCheck.safeWindow': {
    label: 'dedup table: delay with margin',
    unit: 's',
    expression: withMargin('narrowCheck.leastWindow'),
    note: 'The delay that any window must cover plus 20%, and at least one minute more.',
  },
  'narrowCheck.uncleanedWindow': step(
    'age of ids without cleanup',
    's',
    'when(narrowCheck.isUncleaned, window.uncleaned)',
  ),
  'narrowCheck.assumedArrival': step(
    'assumed resend with the delays on its way',
    's',
    'narrowCheck.assumedDelay + narrowCheck.transitDelay',
  ),
  // Cleanup waits for consumers and a TTL does not, so a TTL is as long as if the assumed delay were stated.
  'narrowCheck.assumedWindow': step(
    'window for the assumed resend',
    's',
    `memory.hasTtl ? ${withMargin('narrowCheck.assumedArrival')} : narrowCheck.assumedDelay`,
  ),
  'narrowCheck.usualWindow': step(
    'window that the planner chooses',
    's',
    'longest(narrowCheck.safeWindow, either(narrowCheck.inboxWindow, narrowCheck.assumedWindow))',
  ),
  'narrowCheck.window': {
    label: 'dedup table: retention',
    unit: 's',
    expression:
      'ifGiven(source.partitions, either(narrowCheck.uncleanedWindow, inbox.shortWindow.length, narrowCheck.usualWindow))',
    note: 'The stated window, or the longest delay with its margin. If the resend delay is unknown, at least the assumed 1 d. A TTL adds an outage and the margin to that day.',
  },
  'narrowCheck.assumedCovered': step(
    'assumed resend delay that the window covers',
    's',
    'ifGiven(narrowCheck.assumedArrival, shortest(either(narrowCheck.inboxWindow, narrowCheck.assumedArrival), narrowCheck.window))',
  ),
  'narrowCheck.required': {
    label: 'dedup table: longest delay',
    unit: 's',
    expression: 'longest(narrowCheck.leastWindow, narrowCheck.assumedCovered)',
    note: 'A resend plus the delays on its way. An assumed resend counts as far as the window reaches.',
  },
  'narrowCheck.transitWindow': step('time in transit with its margin', 's', withMargin('narrowCheck.transitDelay')),
  'narrowCheck.retryWindow': step(
    'window for messages that no caller resends',
    's',
    'either(narrowCheck.uncleanedWindow, narrowCheck.statedWindow, narrowCheck.transitWindow)',
  ),
  'narrowCheck.otherWindow': {
    label: 'dedup table: retention of other keys',
    unit: 's',
    expression: 'ifGiven(source.partitions, when(narrowCheck.checksAll, narrowCheck.retryWindow))',
    note: 'For messages that upstream cannot resend, but that a client or relay can publish again.',
  },
  'narrowCheck.meanWindow': step(
    'time that an id is kept, over all messages',
    's',
    'producer.upstreamShare * narrowCheck.window + (1 - producer.upstreamShare) * either(narrowCheck.otherWindow, noTime)',
  ),
  'narrowCheck.rows': {
    label: 'dedup table: rows',
    unit: 'row',
    expression: 'inbox.insertsPerSecond * narrowCheck.meanWindow',
    note: 'One key per handler for each message that can still be published again.',
  },
  'shortTable.sizedRows': {
    label: 'dedup table: rows assumed for its row size',
    unit: 'row',
    expression: 'narrowCheck.rows > 0 * oneRow ? narrowCheck.rows : inbox.rows',
    note: 'The rows of the inbox stand in if the table is empty.',
  },
  'narrowCheck.bytesPerRow': {
    label: 'dedup table: bytes per row',
    unit: 'B/row',
    expression: 'ifGiven(source.partitions, shortTable.bytesPerRow)',
    note: 'One row and its index entries.',
  },
  'narrowCheck.expiredRows': step(
    'expired rows',
    'row',
    'either(narrowCheck.insertsPerSecond * shortTable.ttlLag, narrowCheck.rows * narrowPartition)',
  ),
  'narrowCheck.peakRows': {
    label: 'dedup table: peak rows',
    unit: 'row',
    expression: 'narrowCheck.isUncleaned ? narrowCheck.rows : narrowCheck.rows + narrowCheck.expiredRows',
    note: 'Includes keys that wait for TTL removal, or for a progress report and a cleanup run: a tenth of the window.',
  },
  'narrowCheck.backlogRows': {
    label: 'dedup table: rows added by an outage',
    unit: 'row',
    expression: 'narrowCheck.insertsPerSecond * either(when(memory.hasTtl, horizons.outage), outage.recoveryTime)',
    note: 'Cleanup waits for the slowest partition, so keys accumulate until the backlog is drained. With a TTL, the keys of the backlog are inserted late and expire late.',
  },
  'narrowCheck.rowsPerMinute': {
    label: 'dedup table: rows per minute of retention',
    unit: 'row',
    expression: 'narrowCheck.insertsPerSecond * oneMinute',
    note: 'The rows needed for each minute of the window.',
  },
  'narrowCheck.bytesPerMinute': {
    label: 'dedup table: size per minute of retention',
    unit: 'B',
    expression: 'narrowCheck.rowsPerMinute * narrowCheck.bytesPerRow',
    note: 'The storage needed for each minute of the window.',
  },
  'narrowCheck.share': {
    label: 'dedup table: messages checked',
    unit: 'share',
    expression: 'ifGiven(source.partitions, either(narrowCheck.checksAll, producer.upstreamShare))',
    note: 'The messages that upstream can resend, or all messages if a client or relay can publish them again.',
  },
  'narrowCheck.insertsPerSecond': {
    label: 'dedup table: inserts',
    unit: 'row/s',
    expression: 'inbox.insertsPerSecond * narrowCheck.share',
    note: 'One insert per checked message and handler.',
  },
});

/** Lists the delay inputs that the dedup table's window depends on, but whose values have to be assumed. */
export function listAssumedDelays({
  profile,
  value,
}: {
  readonly profile: Profile;
  readonly value: Lookup<number | undefined>;
}): readonly InputPath[] {
  const assumed: InputPath[] = [];
  if (assumesResendDelay(profile)) assumed.push('producer.upstreamHorizon');
  if (lacksIdempotentProducer(profile) && value('horizon.producerRetry') === undefined)
    assumed.push('horizons.producerRetry');
  if (isRelayOutageUnknown(profile)) assumed.push('outbox.outage');
  if (assumesOutage(profile)) assumed.push('horizons.outage');
  return assumed;
}

/** The assumed value, in seconds, of an input that `listAssumedDelays` returns. */
export function assumeDelay({ value }: { readonly value: Lookup<number | undefined> }, input: InputPath): number {
  if (input === 'producer.upstreamHorizon')
    return (value('narrowCheck.required') ?? Number.NaN) - (value('narrowCheck.transitDelay') ?? 0);
  if (input === 'horizons.producerRetry') return constants.assumedRetryDelay.value;
  return input === 'outbox.outage' ? (value('narrowCheck.relayDelay') ?? Number.NaN) : constants.oneHour.value;
}

/** The variables of the shared table formulas that are bound to the `narrowCheck.*` metric of the same name. */
const ownMetrics = ['window', 'insertsPerSecond', 'rows', 'peakRows', 'backlogRows'];

/**
 * A store with a TTL always uses it, whatever the profile states for its inbox. The alternative is a delete job that
 * waits for the slowest consumer, which is implemented only for SQL databases.
 */
const chooseRemoval = ({ ttl }: Store): CleanupMethod => (ttl === undefined ? 'delete' : 'ttl');

export const dedupTable: TableSpec = {
  key: 'shortTable',
  otherPrefix: 'narrowCheck',
  ids: {
    bytes: 'narrowCheck.bytes',
    peakBytes: 'narrowCheck.peakBytes',
    maxBytes: 'narrowCheck.outageBytes',
    deletesPerSecond: 'narrowCheck.deletesPerSecond',
    writesPerSecond: 'narrowCheck.writesPerSecond',
  },
  name: 'inbox',
  label: 'dedup table',
  role: 'dedup-table',
  from: ['inbox.shortWindow.retention', 'inbox.shortWindow.length'],
  // Partitions are opt-in. They add the event time to the primary key, so the business key alone is no longer unique.
  cleanup: (profile, store) =>
    store.timePartitions && choice(profile, 'inbox.shortWindow.retention') === 'drop-partitions'
      ? 'drop-partitions'
      : chooseRemoval(store),
  partitionLength: {
    from: ['inbox.shortWindow.length'],
    value: (profile) => (quantity(profile, 'inbox.shortWindow.length') ?? Number.NaN) / 10,
  },
  steps: () => ['insert-key'],
  layOut: layOutKeys,
  bindings: {
    ...Object.fromEntries(ownMetrics.map((name) => [name, `narrowCheck.${name}`])),
    sizedRows: 'shortTable.sizedRows',
  },
  figures: {
    'table.dueShare': {
      label: 'expired rows in the row size',
      unit: 'share',
      expression: 'ifGiven(table.sizedRows, 0)',
      note: 'None, because the peak rows include them.',
      source: sections.dedupTable,
    },
    'table.droppedPartition': {
      label: 'partition length',
      unit: 's',
      expression:
        'narrowCheck.isUncleaned ? absent : table.deletesRows + table.expires > 0 ? absent : table.window * narrowPartition',
      note: 'A tenth of the window. Absent without partitions.',
      source: sections.dedupTable,
    },
  },
  isComparedAtPeak: true,
};

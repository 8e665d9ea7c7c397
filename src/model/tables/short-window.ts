import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

const withMargin = (delay: string): string => `${delay} + longest(windowMargin * ${delay}, oneMinute)`;

/** The table next to stored offsets that detects messages published twice. */
export const shortWindow = {
  'narrowCheck.relayDelay': {
    label: 'short-window dedup table: delay by a relay outage',
    unit: 's',
    expression:
      'given(source.partitions) * outbox.present * longest(horizon.outbox, total(either(outbox.outage, longest(horizons.outage, oneHour)), outbox.flushInterval))',
    note: 'A relay republishes when it returns. Without outbox.outage, it is assumed to be down for as long as a consumer, and at least one hour.',
    source: sections.shortWindow,
  },
  'narrowCheck.transitDelay': {
    label: 'short-window dedup table: delay of any message',
    unit: 's',
    expression:
      'given(source.partitions) * ((narrowCheck.checksRetries > 0 ? horizon.producerRetry : noTime) + total(noTime, narrowCheck.relayDelay, given(narrowCheck.ttlLag) * horizons.outage))',
    note: 'Retries without an idempotent producer, plus a relay outage. A TTL does not wait for consumers, so it must also outlast their outage.',
    source: sections.shortWindow,
  },
  'narrowCheck.required': {
    label: 'short-window dedup table: longest delay',
    unit: 's',
    expression: 'narrowCheck.upstreamDelay + narrowCheck.transitDelay',
    note: 'The delays add up, because the last upstream resend can itself be delayed. The sum is unknown if one of them is.',
    source: sections.shortWindow,
  },
  'narrowCheck.safeWindow': {
    label: 'short-window dedup table: delay with margin',
    unit: 's',
    expression: withMargin('narrowCheck.required'),
    note: 'The longest delay plus 20%, and at least one minute more.',
    source: sections.shortWindow,
  },
  'narrowCheck.window': {
    label: 'short-window dedup table: retention',
    unit: 's',
    expression: 'either(given(source.partitions) * inbox.shortWindow.length, narrowCheck.safeWindow)',
    note: 'The stated window, or the longest delay with its margin.',
    source: sections.shortWindow,
  },
  'narrowCheck.otherWindow': {
    label: 'short-window dedup table: retention of other keys',
    unit: 's',
    expression: `given(source.partitions) * narrowCheck.checksAll * either(inbox.shortWindow.length, ${withMargin('narrowCheck.transitDelay')})`,
    note: 'For messages that upstream cannot resend, but that a client or relay can publish again.',
    source: sections.shortWindow,
  },
  'narrowCheck.rows': {
    label: 'short-window dedup table: rows',
    unit: 'row',
    expression:
      'inbox.insertsPerSecond * (producer.upstreamShare * narrowCheck.window + (1 - producer.upstreamShare) * either(narrowCheck.otherWindow, noTime))',
    note: 'One key per handler for each message that can still be published again.',
    source: sections.shortWindow,
  },
  'narrowCheck.bytesPerRow': {
    label: 'short-window dedup table: bytes per row',
    unit: 'B/row',
    expression: 'given(source.partitions) * inbox.bytesPerRow',
    note: 'The same row size as the inbox.',
    source: sections.shortWindow,
  },
  'narrowCheck.bytes': {
    label: 'short-window dedup table: size',
    unit: 'B',
    expression: 'narrowCheck.rows * narrowCheck.bytesPerRow',
    note: 'The size right after a cleanup.',
    source: sections.shortWindow,
  },
  'narrowCheck.peakRows': {
    label: 'short-window dedup table: peak rows',
    unit: 'row',
    expression:
      'narrowCheck.rows + either(narrowCheck.insertsPerSecond * narrowCheck.ttlLag, narrowCheck.rows * narrowPartition)',
    note: 'Includes keys that wait for TTL removal or for the cleanup, which runs ten times per window.',
    source: sections.shortWindow,
  },
  'narrowCheck.peakBytes': {
    label: 'short-window dedup table: peak size',
    unit: 'B',
    expression: 'narrowCheck.peakRows * narrowCheck.bytesPerRow',
    note: 'The storage needed while consumers keep up.',
    source: sections.shortWindow,
  },
  'narrowCheck.backlogRows': {
    label: 'short-window dedup table: rows added by an outage',
    unit: 'row',
    expression:
      'narrowCheck.insertsPerSecond * (horizons.outage + (drain.rate > workload.throughput ? outage.drainTime : noTime))',
    note: 'Cleanup waits for the slowest partition, so keys accumulate during an outage and while its backlog drains.',
    source: sections.shortWindow,
  },
  'narrowCheck.outageBytes': {
    label: 'short-window dedup table: size after an outage',
    unit: 'B',
    expression:
      'either(narrowCheck.peakBytes + narrowCheck.backlogRows * narrowCheck.bytesPerRow, narrowCheck.peakBytes)',
    note: 'The storage to provision. It equals the peak size if horizons.outage is not set.',
    source: sections.shortWindow,
  },
  'narrowCheck.rowsPerMinute': {
    label: 'short-window dedup table: rows per minute of retention',
    unit: 'row',
    expression: 'narrowCheck.insertsPerSecond * oneMinute',
    note: 'The rows needed for each minute of the window.',
    source: sections.shortWindow,
  },
  'narrowCheck.bytesPerMinute': {
    label: 'short-window dedup table: size per minute of retention',
    unit: 'B',
    expression: 'narrowCheck.rowsPerMinute * narrowCheck.bytesPerRow',
    note: 'The storage needed for each minute of the window.',
    source: sections.shortWindow,
  },
  'narrowCheck.share': {
    label: 'short-window dedup table: messages checked',
    unit: 'share',
    expression: 'given(source.partitions) * either(narrowCheck.checksAll, producer.upstreamShare)',
    note: 'The messages that upstream can resend, or all messages if a client or relay can publish them again.',
    source: sections.shortWindow,
  },
  'narrowCheck.insertsPerSecond': {
    label: 'short-window dedup table: inserts',
    unit: 'row/s',
    expression: 'inbox.insertsPerSecond * narrowCheck.share',
    note: 'One insert per checked message and handler.',
    source: sections.shortWindow,
  },
  'narrowCheck.deletesPerSecond': {
    label: 'short-window dedup table: deletes',
    unit: 'row/s',
    expression: 'narrowCheck.deletesRows * narrowCheck.insertsPerSecond',
    note: 'One delete per insert, or none with partitions or TTL.',
    source: sections.shortWindow,
  },
  'narrowCheck.writesPerSecond': {
    label: 'short-window dedup table: writes',
    unit: 'row/s',
    expression: 'narrowCheck.insertsPerSecond + narrowCheck.deletesPerSecond',
    note: 'Inserts plus deletes.',
    source: sections.shortWindow,
  },
} as const satisfies Record<string, FigureDeclaration>;

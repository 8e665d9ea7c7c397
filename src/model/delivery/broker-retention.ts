import { cite, type FigureDeclaration, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { choice, readOptionalChoice, flag, quantity, type DerivedInput } from '../inputs/profile.ts';
import { allDelays } from './delays.ts';
import { findKeyRetention, findLaterCall } from './effects.ts';

const publishDelays = allDelays.filter(({ cause, trigger }) => cause !== 'redelivery' && trigger === 'system');

/** The dedup windows of the broker and of the provider of an external call. */
export const brokerRetention = cite(sections.brokers, {
  'broker.window': {
    label: 'effective broker window',
    unit: 's',
    expression:
      'atMost(shortest(producer.brokerWindow, producer.brokerCountLimit / traffic.peakPerSecond), producer.keyLifetime)',
    note: 'How long the broker is guaranteed to detect a repeated ID. The key lifetime of the sender also limits it.',
  },
  'broker.countLimitRate': {
    label: 'rate at which the broker count limit shortens its window',
    unit: 'msg/s',
    expression: 'producer.brokerCountLimit / (producer.brokerWindow * workload.peakFactor)',
    note: 'Above this mean rate, the broker drops IDs early during peaks.',
  },
  'broker.required': {
    label: 'required broker window',
    unit: 's',
    expression: `longest(${publishDelays.map(({ metric }) => metric).join(', ')})`,
    note: 'The longest delay after which a publish can be repeated.',
  },
  'broker.ids': {
    label: 'IDs retained by the broker',
    unit: 'row',
    expression: 'shortest(producer.brokerWindow * workload.throughput, producer.brokerCountLimit) * rowPerMessage',
    note: 'The number of IDs at the mean rate.',
  },
  'broker.bytes': {
    label: 'broker dedup state per replica',
    unit: 'B',
    expression: 'broker.ids * producer.idBytes',
    note: 'Each replica holds all retained IDs.',
  },
  'broker.ceiling': {
    label: 'broker throughput limit with dedup',
    unit: 'msg/s',
    expression: 'shortest(producer.ceiling * either(producer.sendBatch, 1), producer.batchedCeiling)',
    note: 'The limit at the stated number of messages per send.',
  },
  'broker.load': {
    label: 'peak ÷ broker throughput limit',
    unit: 'share',
    expression:
      'longest(traffic.peakPerSecond / broker.ceiling, traffic.peakPerSecond / oneMessage * source.messageSize / producer.byteCeiling)',
    note: 'Uses the message limit or the byte limit, whichever is closer. Above 100% the broker throttles.',
  },
  'keys.window': {
    label: 'provider window',
    unit: 's',
    expression: 'atMost(keys.retention, producer.keyLifetime)',
    note: 'How long both the external API and the sender retain an idempotency key.',
  },
  'keys.coverage': {
    label: 'provider window coverage',
    unit: '1',
    expression: 'keys.window / window.required',
    note: 'The provider window divided by the required window. Below 1, late duplicates are missed.',
  },
  'escape.replayed': step('messages in the longest replay', 'msg', 'workload.throughput * horizon.replay'),
  // Keys keep expiring while a replay catches up with them.
  'escape.catchUpFactor': step(
    'factor by which catching up lengthens a replay',
    '1',
    'either(1 / positive(1 - workload.throughput / drain.rate), 1)',
  ),
  'keys.replayedLate': step(
    'replayed after the provider forgot their keys',
    'msg',
    'workload.throughput * (horizon.replay - keys.window) * escape.catchUpFactor',
  ),
  'keys.escaping': {
    label: 'calls repeated by a manual replay',
    unit: 'msg',
    expression:
      'ifGiven(keys.window, horizon.replay > keys.window ? shortest(escape.replayed, keys.replayedLate) : 0 * escape.replayed)',
    note: 'Replayed messages whose idempotency keys expire before they are processed.',
  },
});

export const retentionInputs = {
  'keys.retention': {
    label: 'provider retention that must cover duplicates',
    unit: 's',
    note: 'effect.idempotencyKeyWindow. Absent if a write comes first, because a duplicate then never reaches the provider.',
    from: ['effect.idempotencyKeyWindow', 'effect.kind', 'effect.then'],
    value: (profile) => (findLaterCall(profile) ? undefined : findKeyRetention(profile)) ?? Number.NaN,
  },
  'consumer.skipsBacklog': {
    label: 'an offset reset skips the backlog',
    unit: '1',
    note: '1 if consumer.offsetReset is latest, otherwise 0.',
    from: ['source.kind', 'consumer.offsetReset'],
    value: (profile) =>
      Number(
        choice(profile, 'source.kind') === 'log' && readOptionalChoice(profile, 'consumer.offsetReset') === 'latest',
      ),
  },
  'consumer.discardsAfter': {
    label: 'age at which the consumer loses a record',
    unit: 's',
    note: 'consumer.maximumAge, unless a dead-letter destination keeps the discarded records.',
    from: ['source.kind', 'consumer.maximumAge', 'source.deadLetters'],
    value: (profile) =>
      choice(profile, 'source.kind') === 'log' && flag(profile, 'source.deadLetters') !== true
        ? (quantity(profile, 'consumer.maximumAge') ?? Number.NaN)
        : Number.NaN,
  },
  'source.retentionParts': {
    label: 'partitions with their own byte limit',
    unit: '1',
    note: 'The partition count if source.retentionOf is partition, otherwise 1.',
    from: ['source.retentionOf', 'source.partitions'],
    value: (profile) =>
      choice(profile, 'source.retentionOf') === 'partition' ? (quantity(profile, 'source.partitions') ?? 1) : 1,
  },
} as const satisfies Record<string, DerivedInput>;

/** How long the source retains messages, and how many are lost if a consumer outage lasts longer. */
export const logRetention = {
  'retention.byteRate': step(
    'bytes written to the log',
    'B/s',
    'total(workload.throughput / oneMessage * source.messageSize, source.otherBytes)',
  ),
  'retention.effective': {
    label: 'source retention',
    unit: 's',
    expression:
      'shortest(source.retention, source.retentionCount / workload.throughput, source.retentionParts * source.retentionBytes / retention.byteRate)',
    note: 'The shortest of the time, count and byte limits of the broker, allowing for other traffic in the same storage.',
    source: sections.brokers,
  },
  'retention.longestOutage': {
    label: 'longest outage without loss',
    unit: 's',
    expression: 'shortest(retention.effective, consumer.discardsAfter)',
    note: 'The source retention, or the age at which the consumer discards a record if that is shorter.',
    source: sections.brokers,
    isIntermediate: true,
  },
  'retention.skipped': step(
    'backlog that an offset reset skips',
    's',
    'horizons.outage > retention.longestOutage ? when(consumer.skipsBacklog, retention.longestOutage) : noTime',
  ),
  'retention.lostByOutage': {
    label: 'deleted or skipped unread after an outage',
    unit: 'msg',
    expression: '(positive(horizons.outage - retention.longestOutage) + retention.skipped) * workload.throughput',
    note: 'Messages that expire before the consumer returns are lost. Its offset is then out of range, so auto.offset.reset=latest skips the rest of the backlog too.',
    source: sections.brokers,
  },
} as const satisfies Record<string, FigureDeclaration>;

export const warehouseInputs = {
  'effect.messagesPerToken': {
    label: 'messages per insert token',
    unit: '1',
    note: 'consumer.batch or one message. It is 0 if redelivery forms a different batch with a new token.',
    from: ['effect.tokenOf', 'consumer.batch'],
    value: (profile) => {
      const token = readOptionalChoice(profile, 'effect.tokenOf');
      if (token === 'redelivered-batch') return 0;
      return token === 'message' ? 1 : (quantity(profile, 'consumer.batch') ?? 1);
    },
  },
  'effect.cutsAnew': {
    label: 'redelivery forms a different batch',
    unit: '1',
    note: '1 if effect.tokenOf is redelivered-batch, otherwise absent.',
    from: ['effect.tokenOf'],
    value: (profile) => (readOptionalChoice(profile, 'effect.tokenOf') === 'redelivered-batch' ? 1 : Number.NaN),
  },
  'effect.keepsRepeats': {
    label: 'duplicate rows are stored',
    unit: '1',
    note: '1 if duplicates are removed on merge or on read, 0 if they are removed on write.',
    from: ['effect.repeatsGo'],
    value: (profile) => {
      const moment = readOptionalChoice(profile, 'effect.repeatsGo');
      return moment === undefined ? Number.NaN : Number(moment !== 'at-write');
    },
  },
} as const satisfies Record<string, DerivedInput>;

/** The insert deduplication of a warehouse. */
export const warehouseRetention = cite(sections.brokers, {
  'effect.blockWindow': step(
    'time that the remembered blocks span',
    's',
    'effect.dedupBlocks * effect.messagesPerToken * oneMessage / (workload.throughput * either(effect.blocksPerInsert, 1))',
  ),
  'effect.dedupWindow': {
    label: 'insert dedup window',
    unit: 's',
    expression: 'unless(effect.messagesPerToken <= 0, shortest(effect.dedupTime, effect.blockWindow))',
    note: 'How long the store detects a repeated insert at the mean rate. Tokens expire only as new inserts arrive.',
  },
  'effect.repeatedByLostAnswer': {
    label: 'rewritten after a lost response, at most',
    unit: 'msg',
    expression: 'when(effect.cutsAnew, consumer.batch * (source.deliveries - 1))',
    note: 'A redelivered batch has a new token. If one of its messages always fails, every delivery writes the batch again.',
  },
  'effect.rowsPerDay': {
    label: 'rows stored per day before dedup',
    unit: 'row/day',
    expression:
      'ifGiven(effect.keepsRepeats, traffic.perDay, total(traffic.perDay, when(effect.keepsRepeats, duplicates.total)) * rowPerMessage)',
    note: 'One row per delivery if the store removes duplicates later.',
  },
  'observed.rowsStored': {
    label: 'observed rows before dedup',
    unit: 'row',
    expression:
      'ifGiven(effect.keepsRepeats, (effect.keepsRepeats ? observed.deliveries : observed.unique) * rowPerMessage)',
    note: 'The rows in the store at the end of the observed run.',
  },
});

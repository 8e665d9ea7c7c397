// Formulas for duplicate delays, the dedup window and observed duplicate rates.
import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { allDelays } from './delays.ts';
import { assumedDelays } from './oldest-messages.ts';

/** The maximum delay ("horizon") of a duplicate from each cause, and related metrics of an outage. */
export const horizons = cite(sections.window, {
  'horizon.producerRetry': {
    label: 'producer retries',
    unit: 's',
    expression:
      'shortest(either(horizons.producerRetry, horizons.retryTotal, horizons.backoffTotal), horizons.maximumAge)',
    note: 'The time from the first attempt to the last retry, limited by the maximum message age.',
  },
  'horizon.upstream': {
    label: 'upstream resends',
    unit: 's',
    expression: 'producer.upstreamHorizon',
    note: 'How long callers may send the same business key again.',
  },
  'redelivery.lastRun': step(
    'time for the last delivery',
    's',
    'longest(lease.lastWait, consumer.slowTime, consumer.workTime, lease.held)',
  ),
  'redelivery.toLimit': step(
    'time until the delivery limit',
    's',
    'ifGiven(lease.waits, shortest(retention.effective, total(lease.waits, lease.backoffs) + redelivery.lastRun))',
  ),
  'redelivery.withoutLimit': step(
    'time of redeliveries without a limit',
    's',
    'when(lease.withoutLimit, either(retention.effective, finite(lease.lastWait)))',
  ),
  'horizon.redelivery': {
    label: 'redelivery',
    unit: 's',
    expression:
      'longest(horizons.redelivery, retry.delay, when(redelivery.follows, either(redelivery.toLimit, redelivery.withoutLimit, consumer.pollInterval)))',
    note: 'The time from the first delivery to the end of the last one. Without a delivery limit it is the retention, or else one timeout, which is a lower bound; on a log it is the maximum poll interval, or the time for which a late or failing run is retried. The longer of the stated and the calculated delay applies.',
  },
  'redelivery.oneTimeout': {
    label: 'redelivery after a single timeout',
    unit: 's',
    expression: 'lease.held > lease.firstInterval ? horizon.redelivery : when(lease.hasOnlyTimeouts, lease.lastWait)',
    note: 'A window below this fails. Several timeouts in a row are only a condition, as they are without a delivery limit. If processing is known to outlast the timeout, all of them count.',
    isIntermediate: true,
  },
  'horizon.outbox': {
    label: 'outbox relay restart',
    unit: 's',
    expression: 'longest(outbox.restartTime, outbox.claimEnds, outbox.outage) + either(outbox.flushInterval, noTime)',
    note: 'The delay until a restarted relay republishes unmarked events. A connector repeats everything since its last offset flush.',
  },
  'outage.drainTime': {
    label: 'time to drain the backlog of an outage',
    unit: 's',
    expression: 'horizons.outage * workload.throughput / positive(drain.rate - workload.throughput)',
    note: 'The backlog shrinks at the drain rate minus the arrival rate. It never drains unless the drain rate is higher.',
  },
  'outage.recoveryTime': {
    label: 'outage and drain',
    unit: 's',
    expression: 'horizons.outage + (drain.rate > workload.throughput ? outage.drainTime : noTime)',
    note: 'How long consumers lag. A drain time that is unknown or unbounded is left out.',
  },
  'outage.untilCommitted': step(
    'outage and the time between commits',
    's',
    'horizons.outage + either(consumer.commitInterval, source.partitions * consumer.commitEvery / workload.throughput)',
  ),
  'outage.senderRetries': step(
    'retries of a sender that outlast the outage',
    's',
    'horizons.outage > sender.retryTime ? absent : sender.retryTime',
  ),
  'outage.untilRepeated': step(
    'time until an interrupted message returns',
    's',
    'shortest(outage.senderRetries, either(outage.untilCommitted, total(horizons.outage, outage.drainTime)))',
  ),
  'horizon.outage': {
    label: 'redelivery after an outage',
    unit: 's',
    expression: 'horizons.outage > noTime ? outage.untilRepeated : horizons.outage',
    note: 'A log redelivers uncommitted messages first. An unordered queue can redeliver them at any time until the backlog is drained. It does not count toward the required window if the sender gives up during the outage.',
  },
  'outage.redeliveryDelay': {
    label: 'redelivery after an outage, if there is one',
    unit: 's',
    expression: 'horizons.outage > sender.retryTime ? absent : horizon.outage',
    note: 'Absent if the sender gives up during the outage, because it then redelivers nothing.',
    isIntermediate: true,
  },
  'outage.delaysResends': step(
    'an outage delays resends',
    '1',
    'when(outage.redeliveryDelay > noTime, broker.required > noTime)',
  ),
  'horizon.delayedResend': {
    label: 'resend delayed by an outage',
    unit: 's',
    expression: 'outage.delaysResends ? when(memory.hasTtl, broker.required + outage.recoveryTime) : absent',
    note: 'A TTL runs on while a resend waits for the consumer, so the two delays add up.',
  },
  'horizon.replay': {
    label: 'manual replay',
    unit: 's',
    expression: 'either(horizons.replay, replay.reach)',
    note: 'How far back an offset reset or a restore can go. It defaults to the retention of the log.',
  },
  'horizon.deadLetter': {
    label: 'dead-letter redrive',
    unit: 's',
    expression: 'longest(horizons.deadLetter, deadLetter.kept + either(deadLetter.before, horizon.redelivery, noTime))',
    note: 'The maximum age of a redriven message. It defaults to the dead-letter retention, plus the time of the redeliveries before it. source.deadLetterAge replaces that time with 0 (kept) or the source retention (anew).',
  },
  'outage.inboxGrowth': {
    label: 'inbox growth after an outage, at most',
    unit: 'B',
    expression: 'inbox.insertsPerSecond * horizons.outage * inbox.bytesPerRow',
    note: 'The keys of a backlog are inserted late, so they also expire late.',
  },
  'outage.atRisk': {
    label: 'publishes in flight when an outage begins',
    unit: 'msg',
    expression: 'workload.throughput * producer.requestTimeout',
    note: 'Their outcome is unknown. If the outage exceeds the dedup window of the broker, their retries can be stored twice.',
  },
});

const delays = allDelays.map(({ metric }) => metric);
const assumed = assumedDelays.map(({ metric }) => metric);
/** `window.leastTtl` includes a resend that an outage delays. */
const bounded = [...delays, ...assumed].filter((delay) => delay !== 'horizon.delayedResend');

export const window = cite(sections.window, {
  'window.longestDelay': step(
    'longest bounded delay, stated or assumed',
    's',
    `longest(${bounded.map((delay) => `finite(${delay})`).join(', ')}, window.leastTtl)`,
  ),
  'window.leastTtl': {
    label: 'latest resend and an outage',
    unit: 's',
    expression: 'longest(broker.required, assumed.resend) + narrowCheck.outageDelay',
    note: 'A TTL does not wait for consumers, so one that the planner chooses leaves room for an outage, by default of one hour.',
    isIntermediate: true,
  },
  'window.default': {
    label: 'default window',
    unit: 's',
    expression: 'longest(usualWindow, ceil(window.longestDelay / oneDay) * oneDay)',
    note: 'The longest bounded or assumed delay in whole days, and at least 7 d.',
    isIntermediate: true,
  },
  'window.configured': {
    label: 'stated or chosen window',
    unit: 's',
    expression: 'either(when(memory.windowSaid, inbox.window), window.default)',
    note: 'inbox.window, or else the default window.',
    statedBy: 'memory.windowSaid',
    isIntermediate: true,
  },
  'window.ofCount': step(
    'time in which the count limit is reached',
    's',
    'ifGiven(memory.keptByClear, inbox.countLimit / workload.throughput)',
  ),
  'window.stated': step(
    'stated window',
    's',
    'either(when(inbox.isUncleaned, window.uncleaned), when(memory.windowSaid, inbox.window))',
  ),
  'window.requested': {
    label: 'requested window',
    unit: 's',
    expression: 'either(window.stated, memory.generations * inbox.generationPeriod, window.ofCount, window.configured)',
    note: 'How long keys should be retained. For rotated or cleared sets it defaults to one full cycle.',
  },
  'window.required': {
    label: 'required window',
    unit: 's',
    expression: `longest(${delays.join(', ')})`,
    note: 'The longest delay after which a duplicate can arrive.',
  },
  'window.advised': {
    label: 'longest known or assumed delay',
    unit: 's',
    expression: `longest(window.required, ${assumed.join(', ')})`,
    note: 'What advice on a window covers. A stated window is judged by the required window alone.',
    isIntermediate: true,
  },
  'window.coverage': {
    label: 'window coverage',
    unit: '1',
    expression: 'window.effective / window.required',
    note: 'The effective window divided by the required window. Below 1, late duplicates are missed.',
  },
  'window.shortfall': {
    label: 'requested ÷ effective window',
    unit: '1',
    expression: 'window.requested / window.effective',
    note: 'Above 1, a limit removes keys before the requested window ends.',
  },
  'window.countLimitRate': {
    label: 'rate at which the count limit shortens the window',
    unit: 'msg/s',
    expression: 'either(memory.keptByClear, 1) * inbox.countLimit / (window.requested * workload.peakFactor)',
    note: 'Above this mean rate, the store drops keys early during peaks.',
  },
});

export const observed = cite(sections.duplicates, {
  'observed.duplicateCount': {
    label: 'observed duplicates',
    unit: 'msg',
    expression: 'either(observed.duplicates, positive(observed.deliveries - observed.unique))',
    note: 'The stated count, or deliveries minus unique messages.',
  },
  'observed.shareOfUnique': {
    label: 'observed duplicate rate of unique messages',
    unit: 'share',
    expression: 'observed.duplicateCount / either(observed.unique, observed.deliveries - observed.duplicateCount)',
    note: 'Observed duplicates divided by observed unique messages.',
  },
  'observed.shareOfDeliveries': {
    label: 'observed duplicate rate of deliveries',
    unit: 'share',
    expression: 'observed.duplicateCount / either(observed.deliveries, observed.unique + observed.duplicateCount)',
    note: 'Observed duplicates divided by observed deliveries.',
  },
  'observed.duplicatesPerDay': {
    label: 'observed duplicates per day, extrapolated',
    unit: 'msg/day',
    expression: 'observed.shareOfUnique * traffic.perDay',
    note: 'The observed duplicate rate applied to the planned throughput.',
  },
});

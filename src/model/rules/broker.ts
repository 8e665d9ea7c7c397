import { flag, quantity, text } from '../inputs/profile.ts';
import { ifRemoved, ifResendsRemoved, ifTolerated } from './harmless.ts';
import { reportCheck } from './report-check.ts';
import type { Rule } from './rule.ts';

/** Matches a broker's dedup scope that is so narrow that a resend can land in another one, such as a message group. */
const narrowScope = /group|partition|session|producer/i;

/** Matches the scope of one producer session. `broker.narrow-scope` skips it, because another rule reports it. */
const producerSession = /producer session|transactional id/i;

export const brokerRules: readonly Rule[] = [
  {
    id: 'outage.exceeds-broker-window',
    level: 'warning',
    needsConsumer: true,
    when: "An outage lasts longer than the broker's dedup window.",
    why: 'Messages in flight at the start of the outage are resent after their ids have expired.',
    harmless: ifRemoved('producerRetry', ({ profile }) => quantity(profile, 'horizons.outage')),
    risk: 'stored-twice',
    check: ({ profile, value }) => {
      const outage = quantity(profile, 'horizons.outage');
      const brokerWindow = value('broker.window');
      if (outage === undefined || brokerWindow === undefined || outage <= brokerWindow) return undefined;
      const atRisk = value('outage.atRisk') === undefined ? '' : ' ({outage.atRisk} are at risk)';
      return {
        message: `An outage of {horizons.outage} exceeds the broker's dedup window of {broker.window}. Unconfirmed publishes are retried afterwards and may be stored twice${atRisk}.`,
        figures: ['broker.window', ...(atRisk === '' ? [] : (['outage.atRisk'] as const))],
        advice: 'Deduplicate at the consumer, with a window longer than the outage.',
      };
    },
  },
  {
    id: 'outage.exceeds-transaction-timeout',
    level: 'failure',
    needsConsumer: true,
    when: 'An outage lasts longer than the transaction timeout.',
    why: 'The broker aborts the open transaction, so the job cannot commit it during recovery.',
    risk: 'transaction-timeout',
    applies: ({ profile }) => {
      const outage = quantity(profile, 'horizons.outage');
      const timeout = quantity(profile, 'producer.transactionTimeout');
      return outage !== undefined && timeout !== undefined && outage > timeout;
    },
    message:
      'The outage of {horizons.outage} exceeds the transaction timeout of {producer.transactionTimeout}. The broker aborts the open transaction, and a job that expects to commit it during recovery loses those records.',
    figures: ['horizon.outage'],
    advice:
      "Raise the transaction timeout above the longest restart (up to the broker's maximum), or replay from the last commit.",
  },
  reportCheck({
    id: 'position.partition-ceiling',
    level: 'failure',
    needsConsumer: true,
    concerns: 'design',
    when: 'Messages arrive faster than each partition can commit its transactions.',
    why: 'Each partition is processed sequentially, so the transaction time limits its throughput.',
    describe: () => ({
      message:
        'With transactions of {effect.transactionTime} and a batch size of {inbox.messagesPerTransaction}, {source.partitions} can process at most {position.ceiling}. The peak is {traffic.peakPerSecond}.',
      figures: ['position.ceiling', 'traffic.peakPerSecond'],
      advice: 'Process more messages per transaction (inbox.messagesPerTransaction), or add partitions.',
    }),
  }),
  reportCheck({
    id: 'broker.shard-quota',
    level: 'warning',
    when: 'The peak exceeds the write quota of the stated shards.',
    why: 'The stream rejects the excess, which is lost when the producer stops retrying.',
    risk: 'throttled-writes',
    describe: ({ problem }) => ({
      message: `Writes are throttled: ${problem}. This assumes one message per record.`,
      figures: ['traffic.peakPerSecond'],
      inputs: ['source.partitions'],
      advice: 'Add shards, or aggregate small messages into one record.',
    }),
  }),
  {
    id: 'broker.window-too-short',
    level: 'warning',
    when: "A publish can be retried after the broker's dedup window ends.",
    why: 'The broker stores the late retry as a new message, and the producer sees no error.',
    risk: 'stored-twice',
    harmless: ifResendsRemoved,
    check: (context) => {
      const brokerWindow = context.value('broker.window');
      const required = context.value('broker.required');
      return brokerWindow !== undefined && required !== undefined && required > brokerWindow
        ? {
            message:
              "The broker's dedup window is {broker.window}, but a publish can be retried for {broker.required}. Producer-side duplicates ({duplicates.hop1}) pass the broker if they arrive after that window.",
            figures: ['broker.window', 'broker.required', 'duplicates.hop1'],
            inputs: ['producer.brokerWindow', 'horizons.producerRetry'],
            advice: 'Stop retrying within {broker.window}, lengthen the window, or deduplicate at the consumer.',
          }
        : undefined;
    },
  },
  {
    id: 'broker.count-limit-first',
    level: 'warning',
    when: 'The broker reaches its limit of tracked ids before its dedup window ends.',
    why: 'At high throughput, a fixed number of ids covers very little time.',
    risk: 'stored-twice',
    harmless: ifResendsRemoved,
    applies: ({ profile, value }) => {
      const rate = value('broker.countLimitRate');
      const throughput = quantity(profile, 'workload.throughput');
      return rate !== undefined && throughput !== undefined && throughput > rate;
    },
    message:
      'The broker tracks at most {producer.brokerCountLimit}. At {traffic.peakPerSecond}, that shortens its dedup window from {producer.brokerWindow} to {broker.window}.',
    figures: ['broker.window', 'broker.countLimitRate'],
    advice:
      'Raise the limit, or plan for a window of {broker.window}. The limit takes effect above {broker.countLimitRate}.',
  },
  {
    id: 'broker.narrow-scope',
    level: 'info',
    when: 'The broker deduplicates within only part of the queue or stream.',
    why: 'A retry with a different message group, partition key or producer name is stored as a new message.',
    check: ({ profile, value }) => {
      const scope = text(profile, 'producer.brokerWindowScope');
      if (scope === undefined || !narrowScope.test(scope) || producerSession.test(scope)) return undefined;
      const windowClause = value('broker.window') === undefined ? '' : ', for {broker.window}';
      return {
        message: `The broker deduplicates only within one "{producer.brokerWindowScope}"${windowClause}. A retry outside that scope is stored as a new message.`,
        figures: windowClause === '' ? [] : ['broker.window'],
        advice: 'Derive the scope from the business key, so that it is the same for every attempt.',
      };
    },
  },
  {
    id: 'broker.fixed-window-accepts-again',
    level: 'warning',
    when: 'The same id is published periodically, and the dedup window is fixed.',
    why: 'Duplicates do not extend a fixed window, so the broker accepts the id again when it ends.',
    risk: 'stored-twice',
    harmless: ifTolerated,
    applies: ({ profile, value }) => {
      const acceptedPerDay = value('repeats.acceptedPerDay');
      return acceptedPerDay !== undefined && acceptedPerDay > 0 && flag(profile, 'producer.windowSliding') === false;
    },
    message:
      'The dedup window of {broker.window} starts at the first publish. For an id published every {producer.repeatPeriod}, the broker accepts {repeats.acceptedPerDay} out of {repeats.perDay}.',
    figures: ['repeats.acceptedPerDay', 'repeats.perDay', 'broker.window'],
    advice: 'Deduplicate at the consumer, or make the window cover the whole period in which an id is republished.',
  },
  {
    id: 'broker.sliding-window-never-ends',
    level: 'warning',
    when: 'The same id is published periodically within a sliding dedup window.',
    why: 'Each publish restarts the window, so even intended messages are dropped after the first.',
    risk: 'deliberate-resends',
    applies: ({ profile, value }) => {
      const droppedPerDay = value('repeats.droppedPerDay');
      return droppedPerDay !== undefined && droppedPerDay > 0 && flag(profile, 'producer.windowSliding') === true;
    },
    message:
      'Each publish restarts the dedup window of {broker.window}. For an id published every {producer.repeatPeriod}, only the first message is accepted, and {repeats.droppedPerDay} are dropped.',
    figures: ['repeats.droppedPerDay', 'broker.window'],
    advice: 'Give each intended message its own id.',
  },
];

import { quantity } from '../inputs/profile.ts';
import { softenIfCaught } from './consumer-dedup.ts';
import { reportCheck } from './report-check.ts';
import type { Rule } from './rule.ts';

export const brokerRules: readonly Rule[] = [
  {
    id: 'outage.exceeds-broker-window',
    level: 'warning',
    when: "An outage lasts longer than the broker's dedup window.",
    why: 'Messages in flight at the start of the outage are resent after their ids have expired.',
    check: (context) => {
      const { profile, value } = context;
      const outage = quantity(profile, 'horizons.outage');
      const retained = value('broker.window');
      if (outage === undefined || retained === undefined || outage <= retained) return undefined;
      const atRisk = value('outage.atRisk') === undefined ? '' : ' ({outage.atRisk} are at risk)';
      return softenIfCaught(context, outage, {
        message: `An outage of {horizons.outage} exceeds the broker's dedup window of {broker.window}. Unconfirmed publishes are retried afterwards and may be stored twice${atRisk}.`,
        figures: ['broker.window', ...(atRisk === '' ? [] : (['outage.atRisk'] as const))],
        advice: 'Deduplicate at the consumer, with a window longer than the outage.',
      });
    },
  },
  {
    id: 'outage.exceeds-transaction-timeout',
    level: 'failure',
    when: 'An outage lasts longer than the transaction timeout.',
    why: 'The broker aborts the open transaction, so the job cannot commit it during recovery.',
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
];

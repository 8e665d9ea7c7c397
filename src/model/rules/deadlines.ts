// Rules for processing that outlasts a deadline, such as a visibility timeout ("lease"), and for handler retries.
import { describeOverrun, describeRetries } from '../capacity/cure.ts';
import { leaseOverFunction, listOverruns } from '../capacity/deadlines.ts';
import { requeuesForever, retriesBatch } from '../delivery/handler-errors.ts';
import { readerOf } from '../evaluation/input-values.ts';
import { type CheckRule, reportCheck } from './report-check.ts';
import type { Rule } from './rule.ts';

/** Builds the finding for an exceeded deadline and its duplicates. `advice` is shown if the planner finds no fix. */
const describeDeadline =
  (advice: string): CheckRule['describe'] =>
  ({ rule }, context) => {
    const deadline = listOverruns(context).find((each) => each.rule === rule);
    if (deadline === undefined) return undefined;
    const { span, input, size, counts } = deadline;
    const [mean, worst] = counts.map((id) => (id !== undefined && (context.value(id) ?? 0) > 0 ? id : undefined));
    const count =
      mean === undefined ? worst && ` This adds up to {${worst}} during a backlog.` : ` This adds {${mean}}.`;
    return {
      message: describeOverrun(context, deadline) + (count ?? ''),
      related: [span, mean ?? worst ?? span],
      inputs: [input, ...(size === undefined ? [] : [size])],
      advice,
    };
  };

export const deadlineRules: readonly Rule[] = [
  reportCheck({
    id: 'lease.shorter-than-work',
    level: 'failure',
    needsConsumer: true,
    when: 'Processing takes longer than the visibility timeout (ack deadline, lock duration). It is a warning if only slow messages do, and their late acknowledgement counts or a dedup key in the transaction stops the second delivery.',
    why: 'The broker redelivers the message while the first consumer is still processing it.',
    risk: 'early-redelivery',
    describe: describeDeadline('Set the timeout above the longest processing time, or extend it during processing.'),
  }),
  reportCheck({
    id: 'lease.curve-below-work',
    level: 'failure',
    needsConsumer: true,
    when: 'The first redelivery backoff intervals are shorter than the processing time.',
    why: 'The backoff schedule replaces the ack timeout, so short intervals redeliver messages that are still being processed.',
    describe: describeDeadline('Make the first interval longer than the longest processing time.'),
  }),
  reportCheck({
    id: 'consumer.poll-interval-below-work',
    level: 'failure',
    needsConsumer: true,
    when: 'Processing one poll takes longer than the maximum poll interval.',
    why: 'The consumer is removed from the group mid-batch, and the next owner of its partitions processes the same records.',
    describe: describeDeadline('Lower max.poll.records, or raise max.poll.interval.ms.'),
  }),
  reportCheck({
    id: 'consumer.run-exceeds-limit',
    level: 'failure',
    needsConsumer: true,
    when: 'A batch or message outlasts the function timeout, the task time limit, the idle transaction timeout, a session timeout that spans processing, or twice the AMQP heartbeat timeout.',
    why: 'No attempt finishes, and each one repeats the work of the last.',
    describe: describeDeadline('Use smaller batches, or raise the limit.'),
  }),
  reportCheck({
    id: 'consumer.shutdown-below-work',
    level: 'warning',
    needsConsumer: true,
    when: 'Processing takes longer than the shutdown timeout.',
    why: 'Each deployment kills running handlers, and their messages are delivered again.',
    risk: 'killed-handler',
    describe: describeDeadline('Set the shutdown timeout above the longest processing time.'),
  }),
  reportCheck({
    id: 'transaction.open-beyond-timeout',
    level: 'failure',
    when: 'A transaction stays open for longer than its timeout.',
    why: 'The broker aborts it and the work is retried, indefinitely if every attempt takes as long.',
    describe: describeDeadline("Commit more often, or raise the timeout (up to the broker's maximum)."),
  }),
  reportCheck({
    id: 'claim.shorter-than-work',
    level: 'failure',
    needsConsumer: true,
    when: 'An in-progress claim expires before processing finishes.',
    why: 'A redelivery can claim the same message, and both attempts are applied.',
    risk: 'claim-takeover',
    describe: describeDeadline(
      'Set the claim expiry above the longest wait plus processing time, or renew the claim during processing.',
    ),
  }),
  reportCheck({
    id: 'lease.below-function',
    level: 'failure',
    needsConsumer: true,
    when: `The visibility timeout is less than the function timeout plus the batching window. Below ${leaseOverFunction} times the function timeout, it is a warning on SQS.`,
    why: 'Throttling, retries and batching use up the visibility timeout, so a message can be redelivered while the function is still processing it.',
    risk: 'early-redelivery',
    describe: describeDeadline(
      `Set the visibility timeout to at least ${leaseOverFunction} times the function timeout, plus the batching window, or renew it for as long as the handler may run.`,
    ),
  }),
  reportCheck({
    id: 'lease.below-time-limit',
    level: 'failure',
    needsConsumer: true,
    when: 'The task time limit exceeds the visibility timeout.',
    why: 'The broker redelivers the task to a second worker while the first is still running it.',
    describe: describeDeadline(
      'Set the visibility timeout above the time limit, including retries and countdowns, or lower the time limit.',
    ),
  }),
  reportCheck({
    id: 'outbox.claim-shorter-than-batch',
    level: 'failure',
    when: "A relay's claim expires before it finishes publishing the batch.",
    why: 'Another relay claims the same rows and publishes them again, and its claim also expires.',
    describe: describeDeadline(
      'Claim smaller batches, renew the claim while publishing, or publish each batch in one request.',
    ),
  }),
  {
    id: 'consumer.errors-repeat-work',
    level: 'warning',
    needsConsumer: true,
    when: 'Handler errors retry a whole batch, repeat an effect without a retry limit, or return a message to a queue that has no delivery limit.',
    why: 'Each retry repeats effects that had already happened, and takes time from new messages.',
    risk: 'repeated-retries',
    check: (context) => {
      const read = readerOf(context);
      const repeats = retriesBatch(context.profile) || read('retry.limit') === Infinity;
      if (!(read('consumer.errorRate') > 0) || !repeats) return undefined;
      const isRolledBack = read('error.repeatedWorst') === 0;
      if (isRolledBack && !requeuesForever(context.profile)) return undefined;
      const isCounted = !isRolledBack && context.value('duplicates.handlerError') !== undefined;
      return {
        message: describeRetries(context) + (isCounted ? ' This adds {duplicates.handlerError}.' : ''),
        figures: isRolledBack ? ['error.failuresPerDay'] : ['error.repeated', 'duplicates.handlerError'],
        inputs: ['consumer.retryScope', 'consumer.errorRate'],
        advice: 'Retry only the failed message, and limit its retries.',
      };
    },
  },
];

import { designOf, fullBatchesId, type Plan, sharesTransaction } from '../../model/index.ts';
import { quantity } from '../../model/inputs.ts';

/** The messages per transaction in the plan, if there are several. */
export function readStatedBatch({ profile }: Plan): number | undefined {
  const size = Math.ceil(quantity(profile, 'inbox.messagesPerTransaction') ?? 1);
  return size > 1 ? size : undefined;
}

/** The messages per transaction, if there are several and the design commits its state with their effects. */
export const readBatchSize = (plan: Plan): number | undefined =>
  sharesTransaction(plan.profile, designOf(plan.selected)) ? readStatedBatch(plan) : undefined;

/** The plan's sentence on how long a batch takes to fill, if it has one. */
export const describeFilling = ({ verdict }: Plan): readonly string[] =>
  verdict.requirements.flatMap(({ id, text }) => (id === fullBatchesId ? text : []));

export const describeBatchSize = (plan: Plan): string =>
  [
    `Process up to ${readStatedBatch(plan)} messages in one transaction (inbox.messagesPerTransaction).`,
    ...describeFilling(plan),
  ].join(' ');

/**
 * Batch code needs no error handling of its own, because the code for a single message already distinguishes invalid
 * keys, missing partitions and failing effects.
 */
export const retrySinglyNote = 'After any error, roll back and retry the batch one message at a time.';

export const onePartitionNote =
  'Take the batch from one partition: consecutive records, each once. The plan assumes one offset write per batch.';

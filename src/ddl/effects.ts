// The statements that stand for a handler's effects in its transaction.
import { consumerOutboxTable, designOf, findLaterCall, listConsumerOutbox, type Plan } from '../model/index.ts';
import type { Dialect } from './dialect.ts';
import type { WrittenStatement } from './script.ts';

export const commit: WrittenStatement = {
  name: 'commit',
  sql: 'COMMIT',
  notes: ['Acknowledge only after the commit. After a timeout, deadlock or lost connection, roll back and retry.'],
};

export const applyEffect = ({ qualify }: Dialect): WrittenStatement => ({
  name: 'effect',
  sql: `UPDATE ${qualify('account')} SET balance = balance + :amount WHERE id = :account`,
  notes: ['Replace this with your own writes. Calls to other systems are not covered by the transaction.'],
});

/** The insert into the consumer's outbox, if it has one. It follows the handler's writes in their transaction. */
export function recordLaterCall({ qualify }: Dialect, { profile, selected }: Plan): readonly WrittenStatement[] {
  if (listConsumerOutbox(profile, designOf(selected)).length === 0) return [];
  const isCall = findLaterCall(profile) === 'call';
  const parameters = ['event_id', ...(isCall ? [] : ['topic', 'record_key']), 'payload'];
  const columns = [...parameters, ...(isCall ? ['attempts'] : [])];
  const values = [...parameters.map((name) => `:${name}`), ...(isCall ? ['0'] : [])];
  return [
    {
      name: 'write event',
      query: 'insert_outbox_row',
      sql: `INSERT INTO ${qualify(consumerOutboxTable.name)} (${columns.join(', ')}) VALUES (${values.join(', ')})`,
      notes: [
        'Run once for each new event, and never for a duplicate. Pass its dedup key as text.',
        isCall
          ? 'The payload is all that a worker needs for the call. If several handlers call one provider, add the name of the handler to event_id.'
          : 'The relay puts event_id into the output, so that its consumers can deduplicate.',
      ],
    },
  ];
}

/**
 * The transaction that ends a call which a write follows.
 * @param completion stores the result or completes the claim, and changes a row for only one worker
 */
export const writeAfter = (
  sql: Dialect,
  completion: WrittenStatement,
  idleSeconds: number,
): readonly WrittenStatement[] => [
  ...sql.begin(idleSeconds),
  completion,
  {
    ...applyEffect(sql),
    notes: ['Replace this with your own writes. Run them only if the update above changed 1 row.'],
  },
  commit,
];

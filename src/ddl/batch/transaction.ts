import type { Plan } from '../../model/index.ts';
import type { Dialect, KeyBatch } from '../dialect.ts';
import { applyEffect, commit, recordLaterCall } from '../effects.ts';
import type { KeyTable, PauseLimit } from '../schedule.ts';
import type { DdlPart, WrittenStatement } from '../script.ts';
import { describeBatchSize, onePartitionNote, retrySinglyNote } from './size.ts';

export interface BatchDesign {
  readonly tables: readonly KeyTable[];
  readonly pause: PauseLimit;
  /** The update of the stored offset, if the design has one. */
  readonly advance?: WrittenStatement;
}

/** Notes on which messages of a batch belong in this table, if it does not take all of them. */
function describeEligibleMessages({ table, spec, resendableOnly }: KeyTable): readonly string[] {
  if (resendableOnly === true)
    return ['Leave out messages that upstream cannot resend, unless you use retry topics. They count as new.'];
  return table === spec.name
    ? []
    : [`Pass the messages that upstream cannot resend here, and only the others to the queries for ${spec.name}.`];
}

function listKeyStatements(sql: Dialect, keys: KeyTable): KeyBatch {
  const { lookup, insert } = sql.batchKeys(keys);
  const annotate = (statement: WrittenStatement): WrittenStatement => ({
    ...statement,
    notes: [...statement.notes, ...describeEligibleMessages(keys)],
  });
  return lookup === undefined ? { insert: annotate(insert) } : { lookup: annotate(lookup), insert };
}

const offsetNote = `${onePartitionNote} If a batch does span partitions, advance each offset once, in the order of topic and partition.`;

export const batchEffectNote =
  'Replace this with your own writes for the new messages. Write your rows in a fixed order, or batches can deadlock.';

/** The handler's transaction for several messages. It needs no table or routine of its own. */
export function buildBatchTransaction(sql: Dialect, plan: Plan, { tables, pause, advance }: BatchDesign): DdlPart {
  const keys = tables.map((table) => listKeyStatements(sql, table));
  return {
    title: 'Batch transaction',
    notes: [
      describeBatchSize(plan),
      `${retrySinglyNote} "Consumer transaction" has the statements for that.`,
      ...(advance ? [offsetNote] : []),
      ...(keys.length > 0 ? ['Keys are inserted in sorted order, so overlapping batches lock them in one order.'] : []),
    ],
    setup: [],
    application: sql.bind([
      ...keys.flatMap(({ lookup }) => lookup ?? []),
      ...sql.begin(pause.seconds).map((statement) => ({ ...statement, notes: [] })),
      ...(advance ? [advance] : []),
      ...keys.map(({ insert }) => insert),
      {
        ...applyEffect(sql),
        notes: [batchEffectNote, 'Keep the order of the messages for each row. One statement for all is fastest.'],
      },
      ...recordLaterCall(sql, plan),
      { ...commit, notes: ['Acknowledge the whole batch, including its duplicates, only after the commit.'] },
    ]),
  };
}

import type { Design, DesignContext } from '../designs/design.ts';
import { listConsumerOutbox } from '../designs/design.ts';
import type { KeyPlace } from '../designs/key-place.ts';
import { readerOf } from '../evaluation/input-values.ts';
import { compileOnce, evaluateWorksheet, type FixedValues, type Worksheet } from '../evaluation/worksheet.ts';
import { memoizeBy } from '../inputs/memoize.ts';
import { readOptionalChoice } from '../inputs/profile.ts';
import { keysAreSeparate, storeOf, writeJoinsCompletion } from '../stores/index.ts';
import { addsNoCommit, commitsWithEffect, type TableSpec } from '../tables/table.ts';
import { declareDemand, joinKeys, selectStored } from './demand-figures.ts';

export const listStoredTables = memoizeBy((profile, design: Design): readonly TableSpec[] =>
  design.tables.length === 0 && !design.hasUniqueRow
    ? design.tables
    : selectStored(design, keysAreSeparate(profile), listConsumerOutbox(profile, design)),
);

/** The tables whose last write shares a transaction with the effect's own write. */
const listJoinedTables = memoizeBy((profile, design: Design): readonly TableSpec[] => {
  const isStoredApart = (readOptionalChoice(profile, 'practices.marker') ?? 'same-transaction') !== 'same-transaction';
  return listStoredTables(profile, design).filter((table) => {
    if (table.role === 'claims' || table.role === 'call-results') return writeJoinsCompletion(profile);
    return table.role === 'consumer-outbox' || (!isStoredApart && commitsWithEffect(profile, table));
  });
});

/**
 * Evaluates the `provision.*` metrics, which are the storage and load that one design needs from its dedup store.
 * @param place where a design without tables keeps its keys, such as a unique index on the user's own table. Capacity
 * checks omit it, because the user's own rows then determine the capacity.
 */
export function sizeDemand(context: DesignContext, design: Design, place?: KeyPlace): Worksheet {
  const { profile } = context;
  const [tables, { medium }, read] = [listStoredTables(profile, design), storeOf(profile), readerOf(context)];
  const joined = listJoinedTables(profile, design);
  const fixed: FixedValues = {
    'provision.inTransaction': {
      label: "writes join the effect's transaction",
      unit: '1',
      value: Number(joined.length > 0),
      source: "1 if the effect's write commits with an offset, a key, the completion of a call or an outbox row",
    },
    'provision.keyInTransaction': {
      label: "new keys join the effect's transaction",
      unit: '1',
      value: Number(joined.some((table) => addsNoCommit(profile, table))),
      source: '1, unless keys are claimed first, stored before or after the effect, or kept in a separate store',
    },
    'provision.rehashFactor': {
      label: 'peak memory relative to the data',
      unit: '1',
      value: read('inbox.spaceFactor'),
      source: 'measured on Redis 7; a stated row size is used as it is',
    },
  };
  return evaluateWorksheet(
    compileOnce(medium + (place ?? '') + joinKeys(tables), () => declareDemand(tables, medium, place)),
    fixed,
    read,
  );
}

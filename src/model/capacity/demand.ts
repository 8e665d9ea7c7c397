import type { Design, DesignContext } from '../designs/design.ts';
import { listConsumerOutbox } from '../designs/design.ts';
import type { KeyPlace } from '../designs/key-place.ts';
import { readerOf } from '../evaluation/input-values.ts';
import { compileOnce, defineLookups, evaluateWorksheet, type Worksheet } from '../evaluation/worksheet.ts';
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

/** A design with the workload that it serves. */
interface Demand {
  readonly context: DesignContext;
  readonly design: Design;
}

const demandLookups = defineLookups<Demand>({
  'provision.inTransaction': ({ context: { profile }, design }) => ({
    label: "writes join the effect's transaction",
    unit: '1',
    value: Number(listJoinedTables(profile, design).length > 0),
    source: "1 if the effect's write commits with an offset, a key, the completion of a call or an outbox row",
  }),
  'provision.keyInTransaction': ({ context: { profile }, design }) => ({
    label: "new keys join the effect's transaction",
    unit: '1',
    value: Number(listJoinedTables(profile, design).some((table) => addsNoCommit(profile, table))),
    source: '1, unless keys are claimed first, stored before or after the effect, or kept in a separate store',
  }),
  'provision.rehashFactor': ({ context }) => ({
    label: 'peak memory relative to the data',
    unit: '1',
    value: readerOf(context)('inbox.spaceFactor'),
    source: 'measured on Redis 7; a stated row size is used as it is',
  }),
});

/**
 * Evaluates the `provision.*` metrics, which are the storage and load that one design needs from its dedup store.
 * @param place where a design without tables keeps its keys, such as a unique index on the user's own table. Capacity
 * checks omit it, because the user's own rows then determine the capacity.
 */
export function sizeDemand(context: DesignContext, design: Design, place?: KeyPlace): Worksheet {
  const [tables, { medium }] = [listStoredTables(context.profile, design), storeOf(context.profile)];
  const sheet = compileOnce(medium + (place ?? '') + joinKeys(tables), () => declareDemand(tables, medium, place));
  return evaluateWorksheet(sheet, demandLookups, { context, design }, readerOf(context));
}

import type { Design, DesignContext } from '../designs/design.ts';
import { listConsumerOutbox } from '../designs/design.ts';
import type { KeyPlace } from '../designs/key-place.ts';
import { readerOf } from '../evaluation/input-values.ts';
import { compileOnce, evaluateWorksheet, type FixedValues, type Worksheet } from '../evaluation/worksheet.ts';
import { memoizeBy } from '../inputs/memoize.ts';
import { readOptionalChoice } from '../inputs/profile.ts';
import { keysAreSeparate, storeOf, writeJoinsCompletion } from '../stores/index.ts';
import { addsNoCommit, type TableSpec } from '../tables/table.ts';
import { declareDemand, joinKeys, selectStored } from './demand-figures.ts';

export const listStoredTables = memoizeBy((profile, design: Design): readonly TableSpec[] =>
  design.tables.length === 0 && !design.hasUniqueRow
    ? design.tables
    : selectStored(design, keysAreSeparate(profile), listConsumerOutbox(profile, design)),
);

const rateInTransaction = memoizeBy((profile, design: Design): number => {
  if (writeJoinsCompletion(profile)) return 0.5;
  const isStoredApart = (readOptionalChoice(profile, 'practices.marker') ?? 'same-transaction') !== 'same-transaction';
  return Number(!isStoredApart && listStoredTables(profile, design).some((table) => addsNoCommit(profile, table)));
});

/**
 * Evaluates the `provision.*` metrics, which are the storage and load that one design needs from its dedup store.
 * @param place where a design without tables keeps its keys, such as a unique index on the user's own table. Capacity
 * checks omit it, because the user's own rows then determine the capacity.
 */
export function sizeDemand(context: DesignContext, design: Design, place?: KeyPlace): Worksheet {
  const { profile } = context;
  const [tables, { medium }, read] = [listStoredTables(profile, design), storeOf(profile), readerOf(context)];
  const fixed: FixedValues = {
    'provision.inTransaction': {
      label: "writes join the effect's transaction",
      unit: '1',
      value: rateInTransaction(profile, design),
      source:
        '1, unless keys are claimed first, stored before or after the effect, or kept in a separate store; 0.5 if only the completion of a call joins a later write',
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

// Assembles the sheet for a profile: the formulas of all metrics, compiled in dependency order for evaluation.
import { declareDesign } from '../designs/design-figures.ts';
import { allDesigns, allTables } from '../designs/index.ts';
import { compileSheet, type Sheet } from '../formula/compile.ts';
import type { ScopedDeclaration } from '../formula/figure.ts';
import { listReads } from '../formula/shape.ts';
import { inputAt } from '../inputs/index.ts';
import { memoize } from '../inputs/memoize.ts';
import type { Profile } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import type { Store } from '../stores/store.ts';
import { consumerOutboxTable } from '../tables/consumer-outbox.ts';
import { declareTable, findSizeBasis, type SizeBasis } from '../tables/scope.ts';
import { sectionOf, type TableSpec } from '../tables/table.ts';
import { commonFigures } from './common-figures.ts';
import { derivedInputs } from './derived.ts';

const isInput = (path: string): boolean =>
  derivedInputs.has(path) || inputAt(path)?.kind === 'quantity' || inputAt(path)?.kind === 'switch';

/** Gives the store of each table, and the method by which its row size is found. These select the table's formulas. */
type Sizing = (table: TableSpec) => readonly [Store, SizeBasis];

/** The cache key of the sheet for a sizing. */
const identify = (sizing: Sizing): string =>
  allTables
    .map(sizing)
    .map(([store, basis]) => store.id + basis)
    .join();

const compiled = new Map<string, Sheet>();

/**
 * Compiles the common formulas, a copy of the table formulas for each table, and the totals of each design. The result
 * is cached.
 */
export function sheetWith(sizing: Sizing): Sheet {
  const key = identify(sizing);
  const known = compiled.get(key);
  if (known !== undefined) return known;
  const all = new Map<string, ScopedDeclaration>(Object.entries(commonFigures));
  const tables = allTables.filter((table) => !table.isOptional || sizing(table)[1] !== 'inbox');
  for (const table of tables) declareTable(table, ...sizing(table)).forEach((figure, id) => all.set(id, figure));
  for (const [id, figure] of allDesigns.flatMap((design) =>
    declareDesign(design, tables.includes(consumerOutboxTable)),
  )) {
    // Skip a total that reads a metric which does not exist: only some store models estimate WAL and page reads.
    if (listReads(figure).every((name) => all.has(name) || isInput(name))) all.set(id, figure);
  }
  const sheet = compileSheet(all, isInput);
  compiled.set(key, sheet);
  return sheet;
}

const sizingOf =
  (profile: Profile): Sizing =>
  (table) => [storeOf(profile, sectionOf(table)), findSizeBasis(profile, table)];

export const sheetFor = memoize((profile): Sheet => sheetWith(sizingOf(profile)));

/** Whether two profiles use the same formulas. It avoids compiling them, which takes as long as a whole plan. */
export const haveSameSheet = (one: Profile, other: Profile): boolean =>
  identify(sizingOf(one)) === identify(sizingOf(other));

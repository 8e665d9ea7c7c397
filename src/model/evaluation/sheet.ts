// Assembles the sheet for a profile: the formulas of all metrics, compiled in dependency order for evaluation.
import { horizons, observed, window } from '../delivery/delay-figures.ts';
import { oldestMessages } from '../delivery/oldest-messages.ts';
import { duplicates, repeats, traffic } from '../delivery/duplicates.ts';
import { errorFigures } from '../delivery/handler-errors.ts';
import { crashes, rebalances } from '../delivery/interruptions.ts';
import { capacity, leases } from '../delivery/lease-figures.ts';
import { lossFigures } from '../delivery/loss.ts';
import { relayFigures } from '../delivery/relay-figures.ts';
import { runFigures } from '../delivery/runs.ts';
import { declareMissed } from '../designs/coverage.ts';
import { declareDesign } from '../designs/design-figures.ts';
import { allDesigns, allTables } from '../designs/index.ts';
import { selectionFigures } from '../designs/selection-figures.ts';
import { uniqueKeyFigures } from '../designs/unique-row.ts';
import { warehouseFigures } from '../designs/warehouse.ts';
import { compileSheet, listReads, type Sheet } from '../formula/compile.ts';
import type { Declarations, ScopedDeclaration } from '../formula/figure.ts';
import { inputAt } from '../inputs/index.ts';
import { memoize } from '../inputs/memoize.ts';
import type { Profile } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import type { Store } from '../stores/store.ts';
import { cleanupFigures, cleanupRuns } from '../tables/cleanup-figures.ts';
import { consumerOutboxTable } from '../tables/consumer-outbox.ts';
import { inboxFigures } from '../tables/inbox-figures.ts';
import { loadSettings } from '../tables/load-settings.ts';
import { retentionFigures } from '../tables/missed-duplicates.ts';
import { offsetFigures } from '../tables/offsets.ts';
import { outboxFigures } from '../tables/outbox.ts';
import { overhead } from '../tables/overhead.ts';
import { declareTable, findSizeBasis, type SizeBasis } from '../tables/scope.ts';
import { dedupTableFigures } from '../tables/dedup-table.ts';
import { sectionOf, type TableSpec } from '../tables/table.ts';
import { uncleanedFigures } from '../tables/uncleaned.ts';
import { derivedInputs } from './derived.ts';

/** The formulas that are the same for every store and design, in reading order. */
export const commonFigures: Declarations = {
  ...traffic,
  ...duplicates,
  ...rebalances,
  ...crashes,
  ...leases,
  ...runFigures,
  ...errorFigures,
  ...capacity,
  ...inboxFigures,
  ...offsetFigures,
  ...dedupTableFigures,
  ...overhead,
  ...loadSettings,
  ...cleanupFigures,
  ...cleanupRuns,
  ...horizons,
  ...oldestMessages,
  ...uncleanedFigures,
  ...window,
  ...retentionFigures,
  ...lossFigures,
  ...repeats,
  ...outboxFigures,
  ...relayFigures,
  ...observed,
  ...selectionFigures,
  ...uniqueKeyFigures,
  ...warehouseFigures,
  ...declareMissed(allDesigns.flatMap(({ passes }) => passes ?? [])),
};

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

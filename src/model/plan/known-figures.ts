import { declareDemand, listTableSets } from '../capacity/demand-figures.ts';
import { declareStoreLoad } from '../capacity/load-figures.ts';
import { declareBill } from '../cost/billing-figures.ts';
import { declareDesign } from '../designs/design-figures.ts';
import { allDesigns, allTables } from '../designs/index.ts';
import { keyPlaces } from '../designs/key-place.ts';
import { once } from '../evaluation/once.ts';
import { commonFigures } from '../evaluation/common-figures.ts';
import { isOfSelectedDesign } from '../results/headline.ts';
import type { Declarations, FigureDeclaration } from '../formula/figure.ts';
import { billingModels } from '../inputs/prices.ts';
import { modelledStores, unnamedStore } from '../stores/index.ts';
import { media, type Store } from '../stores/store.ts';
import { consumerOutboxTable } from '../tables/consumer-outbox.ts';
import { declareTable, listTableFormulas, type SizeBasis } from '../tables/scope.ts';
import type { TableSpec } from '../tables/table.ts';

/**
 * The ways to size a row: from a measurement, the model of a store, the inbox's row size or a stated size. Each gives a
 * table other formulas.
 */
const sizings: readonly (readonly [Store, SizeBasis])[] = [
  [unnamedStore, 'measured columns'],
  ...modelledStores.toReversed().map((store) => [store, 'model'] as const),
  [unnamedStore, 'inbox'],
  [unnamedStore, 'stated'],
];

const listProvisioning = (tables: readonly TableSpec[]): readonly Declarations[] => [
  ...media.toReversed().map((medium) => declareDemand(tables, medium)),
  ...modelledStores.toReversed().map((store) => declareStoreLoad(tables, store)),
];

/** The metrics that do not belong to a single table, by id. */
const listUnscoped = (): readonly (readonly [string, FigureDeclaration])[] => [
  ...[true, false].flatMap((withOutbox) => allDesigns.flatMap((design) => declareDesign(design, withOutbox))),
  ...[
    commonFigures,
    ...media.map((medium) => declareDemand([consumerOutboxTable], medium, 'unique-index')),
    ...keyPlaces.flatMap((place) => media.map((medium) => declareDemand([], medium, place))),
    ...listTableSets().flatMap(listProvisioning),
    ...billingModels.toReversed().map(declareBill),
  ].flatMap((figures) => Object.entries(figures)),
];

/** Every formula. `npm run generate` compiles these ahead of time. */
export const listFormulas = (): readonly FigureDeclaration[] => [
  ...listUnscoped().map(([, figure]) => figure),
  ...allTables.flatMap((table) => sizings.flatMap((sizing) => Object.values(listTableFormulas(table, ...sizing)))),
];

const mapUnscoped = once(() => new Map(listUnscoped()));

/** Every metric that some plan can have. */
export const listKnownFigures = once(
  (): ReadonlyMap<string, FigureDeclaration> =>
    new Map([
      ...Object.entries(commonFigures),
      ...allTables.flatMap((table) => sizings.flatMap((sizing) => [...declareTable(table, ...sizing)])),
      ...mapUnscoped(),
    ]),
);

/**
 * The entry of `listKnownFigures` for one id. The usual ids are found without declaring every table for every store,
 * which takes as long as a plan.
 */
export function findKnownFigure(id: string): FigureDeclaration | undefined {
  if (Object.hasOwn(commonFigures, id)) return commonFigures[id];
  if (id.startsWith('design.') || isOfSelectedDesign(id)) return mapUnscoped().get(id);
  for (const sizing of sizings.toReversed()) {
    const table = allTables.findLast((each) => declareTable(each, ...sizing).has(id));
    if (table !== undefined) return declareTable(table, ...sizing).get(id);
  }
  return undefined;
}

/** The ids that a list of metrics shows: all but those of steps. */
export const listMetricIds = once((): readonly string[] =>
  [...listKnownFigures()].flatMap(([id, { isStep }]) => (isStep ? [] : id)),
);

/** The metric ids that later releases keep, and that a budget may therefore name. */
export const listPublicIds = (): readonly string[] =>
  [...listKnownFigures()].flatMap(([id, { isIntermediate }]) => (isIntermediate === true ? [] : id));

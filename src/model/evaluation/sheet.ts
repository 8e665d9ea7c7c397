import { designFigures, designFiguresInStore } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { selectionFigures } from '../designs/selection-figures.ts';
import { derivedInputs } from './derived.ts';
import type { FigureDeclaration } from '../formula/figure.ts';
import { inputAt } from '../inputs/index.ts';
import { memories } from '../tables/missed-duplicates.ts';
import type { Profile } from '../inputs/profile.ts';
import { storeOf, stores } from '../stores/index.ts';
import { outboxIn } from '../stores/outbox.ts';
import { hasFlatRowSize, type StoreModel } from '../stores/store-model.ts';
import { capacity, leases } from '../delivery/lease-figures.ts';
import { cleanup, cleanupRuns } from '../tables/cleanup-figures.ts';
import { compileSheet, type Sheet } from '../formula/compile.ts';
import { crashes, rebalances } from '../delivery/interruptions.ts';
import { duplicates, repeats, traffic } from '../delivery/duplicates.ts';
import { horizons, observed, window } from '../delivery/delays.ts';
import { inbox } from '../tables/inbox-figures.ts';
import { outbox } from '../delivery/relay-figures.ts';
import { overhead } from '../tables/overhead.ts';
import { position } from '../tables/offsets.ts';
import { shortWindow } from '../tables/short-window.ts';
import { listCostDeclarations } from '../cost/billing-figures.ts';

/** The figures of the model, in reading order; designs add their own. */
const modelFigures: readonly Readonly<Record<string, FigureDeclaration>>[] = [
  traffic,
  duplicates,
  rebalances,
  crashes,
  leases,
  capacity,
  inbox,
  position,
  shortWindow,
  overhead,
  cleanup,
  cleanupRuns,
  horizons,
  window,
  memories,
  repeats,
  outbox,
  observed,
  selectionFigures,
];

/** Every declaration, in reading order. */
export const declarations: ReadonlyMap<string, FigureDeclaration> = new Map(
  [...modelFigures, ...Object.values(designs).map(designFigures)].flatMap((figures) => Object.entries(figures)),
);

const isInput = (path: string): boolean =>
  path in derivedInputs || inputAt(path)?.kind === 'quantity' || inputAt(path)?.kind === 'switch';

let compiled: Sheet | undefined;

/** The compiled sheet; made at the first call, so that importing the library does no work. */
export function sheet(): Sheet {
  compiled ??= compileSheet(declarations, isInput);
  return compiled;
}

/** The declarations with the model of a store: its figures, and unless a row size is given flat those it replaces. */
export function declarationsWith(store: StoreModel, flatRowSize: boolean): ReadonlyMap<string, FigureDeclaration> {
  const replaced = flatRowSize ? {} : store.replaces;
  return new Map([...declarations, ...Object.entries(store.figures), ...Object.entries(replaced)]);
}

const compiledFor = new Map<string, Sheet>();

/** The formulas of a profile, with the models of its inbox and outbox stores. Each combination is compiled once. */
export function sheetFor(profile: Profile): Sheet {
  const store = storeOf(profile);
  const outboxStore = hasFlatRowSize(profile, 'outbox') ? undefined : storeOf(profile, 'outbox');
  if (store === undefined && outboxStore === undefined) return sheet();
  const flat = hasFlatRowSize(profile);
  const key = `${store?.id} ${flat ? 'flat' : 'modelled'} ${outboxStore?.id}`;
  const known = compiledFor.get(key);
  if (known !== undefined) return known;
  const all = new Map([
    ...(store === undefined ? declarations : declarationsWith(store, flat)),
    ...Object.entries(outboxStore === undefined ? {} : outboxIn(outboxStore)),
  ]);
  if (store !== undefined) for (const [id, figure] of costsIn(all)) all.set(id, figure);
  const made = compileSheet(all, isInput);
  compiledFor.set(key, made);
  return made;
}

/** What the model of a store says of the costs of designs: those whose names it has. */
export function costsIn(
  all: ReadonlyMap<string, FigureDeclaration>,
): readonly (readonly [string, FigureDeclaration])[] {
  const isKnown = (name: string): boolean => all.has(name) || isInput(name);
  return Object.values(designs)
    .flatMap((design) => Object.entries(designFiguresInStore(design)))
    .filter(([, { expression }]) => (expression.match(dottedNames) ?? []).every(isKnown));
}

const dottedNames = /[A-Za-z]\w*(?:\.\w+)+/g;

/** Every declaration that `sheetFor` can select, for the generator. An id appears once for each of its formulas. */
export function allDeclarations(): readonly (readonly [id: string, declaration: FigureDeclaration])[] {
  return [
    ...declarations,
    ...Object.values<StoreModel>(stores).flatMap((store) => [
      ...Object.entries(store.figures),
      ...Object.entries(store.replaces),
      ...Object.entries(outboxIn(store)),
    ]),
    ...Object.values(designs).flatMap((design) => Object.entries(designFiguresInStore(design))),
    ...listCostDeclarations(),
  ];
}

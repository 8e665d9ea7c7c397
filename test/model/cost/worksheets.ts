import { declareDemand, joinKeys, selectStored } from '../../../src/model/capacity/demand-figures.ts';
import { declareStoreLoad } from '../../../src/model/capacity/load-figures.ts';
import { declareBill } from '../../../src/model/cost/billing-figures.ts';
import { allDesigns } from '../../../src/model/designs/index.ts';
import { compileSheet, type Sheet } from '../../../src/model/formula/compile.ts';
import type { Declarations } from '../../../src/model/formula/figure.ts';
import { billingModels } from '../../../src/model/inputs/prices.ts';
import { modelledStores } from '../../../src/model/stores/index.ts';
import { media } from '../../../src/model/stores/store.ts';
import type { Unit } from '../../../src/units/index.ts';
import { unitOfInput } from '../random-inputs.ts';
import { sheets } from '../tables/scopes.ts';

const compile = (formulas: Declarations): Sheet => compileSheet(new Map(Object.entries(formulas)), () => true);

const tableSets = new Map(
  allDesigns
    .flatMap((design) => [selectStored(design, false, []), selectStored(design, true, [])])
    .map((tables) => [joinKeys(tables), tables]),
);

/** The provisioning formulas for each medium and each set of tables. The empty set, where most are 0, comes last. */
export const demands = [...tableSets]
  .toSorted(([, a], [, b]) => b.length - a.length)
  .flatMap(([keys, tables]) =>
    media.map((medium) => ({
      name: `${medium} ${keys || 'without tables'}`,
      medium,
      keys: tables.map(({ key }) => key),
      sheet: compile(declareDemand(tables, medium)),
    })),
  );

const isOnMachine = ([id]: readonly [string, unknown]): boolean => id.startsWith('provision.table.');

/**
 * The load formulas for each store and each set of tables. `onMachine` has the table formulas that are evaluated again
 * with the cache of a machine, and `sheet` reads their results as inputs.
 */
export const loads = modelledStores
  .flatMap((store) =>
    [...tableSets].map(([keys, tables]) => {
      const formulas = Object.entries(declareStoreLoad(tables, store));
      return {
        name: `load on ${store.id} ${keys || 'without tables'}`,
        store,
        keys: tables.map(({ key }) => key),
        sheet: compile(Object.fromEntries(formulas.filter((entry) => !isOnMachine(entry)))),
        onMachine: compile(Object.fromEntries(formulas.filter(isOnMachine))),
      };
    }),
  )
  .filter(({ sheet }) => sheet.figures.length > 0);

export const bills = billingModels.map((name) => ({ name, sheet: compile(declareBill(name)) }));

const listUnits = ({ figures }: Sheet) => figures.map(({ id, unit }) => [id, unit] as const);

const units = new Map<string, Unit>([
  ...[...sheets, ...demands, ...loads].flatMap(({ sheet }) => listUnits(sheet)),
  ...loads.flatMap(({ onMachine }) => listUnits(onMachine)),
  ['provision.cacheBytes', 'B'],
  ['provision.nodeBandwidth', 'B/s'],
  ['provision.nodeDiskBytes', 'B'],
  ['billing.free', 'USD'],
  ['billing.gibibyte', 'B'],
  ['billing.instanceMemory', 'B'],
  ['billing.usualCache', 'B'],
  ['billing.usableMemory', 'share'],
  ['provision.bytesPerRow', 'B/row'],
  ['provision.itemSize', 'B/row'],
]);

export const unitOfCostInput = (name: string): Unit =>
  name.startsWith('price.') ? 'USD' : (units.get(name) ?? unitOfInput(name));

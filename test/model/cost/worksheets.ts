import { declareDemand, joinKeys, selectStored } from '../../../src/model/capacity/demand-figures.ts';
import { declareBill } from '../../../src/model/cost/billing-figures.ts';
import { allDesigns } from '../../../src/model/designs/index.ts';
import { compileSheet, type Sheet } from '../../../src/model/formula/compile.ts';
import type { Declarations } from '../../../src/model/formula/figure.ts';
import { billingModels } from '../../../src/model/inputs/prices.ts';
import { media } from '../../../src/model/stores/store.ts';
import type { Unit } from '../../../src/units/index.ts';
import { unitOfInput } from '../random-inputs.ts';
import { sheets } from '../tables/scopes.ts';

const compile = (formulas: Declarations): Sheet => compileSheet(new Map(Object.entries(formulas)), () => true);

const tableSets = new Map(
  allDesigns
    .flatMap((design) => [selectStored(design, false), selectStored(design, true)])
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

export const bills = billingModels.map((name) => ({ name, sheet: compile(declareBill(name)) }));

const units = new Map<string, Unit>([
  ...[...sheets, ...demands].flatMap(({ sheet }) => sheet.figures.map(({ id, unit }) => [id, unit] as const)),
  ['billing.free', 'USD'],
  ['billing.gibibyte', 'B'],
  ['billing.instanceMemory', 'B'],
  ['billing.usableMemory', 'share'],
  ['provision.bytesPerRow', 'B/row'],
  ['provision.itemSize', 'B/row'],
]);

export const unitOfCostInput = (name: string): Unit =>
  name.startsWith('price.') ? 'USD' : (units.get(name) ?? unitOfInput(name));

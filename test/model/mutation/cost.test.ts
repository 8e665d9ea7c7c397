import type { Sheet } from '../../../src/model/formula/compile.ts';
import { deriveBill } from '../cost/bill-derivation.ts';
import { deriveDemand } from '../cost/demand-derivation.ts';
import { deriveLoad } from '../cost/load-derivation.ts';
import { bills, demands, loads, unitOfCostInput } from '../cost/worksheets.ts';
import { demandSamples, loadSamples, usages } from '../cost/random-usage.ts';
import { inlineSteps, withoutSteps } from '../without-steps.ts';
import { costEquivalences } from './cost-equivalences.ts';
import { firstOnly, type Subject, testMutants } from './judge.ts';

const isNew = firstOnly();

const toSubject = (name: string, sheet: Sheet, samples: Subject['samples'], derive: Subject['derive']): Subject => ({
  name,
  sheet: withoutSteps(sheet),
  mutated: inlineSteps(sheet.figures).filter(isNew),
  unitOfInput: unitOfCostInput,
  samples,
  derive,
});

// Only shared storage has all four charges, so cost.monthly is mutated there.
const orderedBills = bills.toSorted(
  (a, b) => Number(b.name === 'shared-storage') - Number(a.name === 'shared-storage'),
);

// Offsets with a key table have every term. second-derivation.test.ts compares the other sets of tables.
const fullLoads = loads.filter(({ keys }) => keys.length > 1);

testMutants(
  [
    ...demands.map(({ name, sheet, keys, medium }) =>
      toSubject(name, sheet, demandSamples, (inputs) => deriveDemand(inputs, keys, medium)),
    ),
    ...fullLoads.map(({ name, sheet, keys, store }) =>
      toSubject(name, sheet, loadSamples, (inputs) => deriveLoad(inputs, keys, store)),
    ),
    ...orderedBills.map(({ name, sheet }) => toSubject(name, sheet, usages, (inputs) => deriveBill(inputs, name))),
  ],
  costEquivalences,
);

import type { Sheet } from '../../../src/model/formula/compile.ts';
import { deriveBill } from '../cost/bill-derivation.ts';
import { deriveDemand } from '../cost/demand-derivation.ts';
import { bills, demands, unitOfCostInput } from '../cost/worksheets.ts';
import { loads, usages } from '../cost/random-usage.ts';
import { costEquivalences } from './cost-equivalences.ts';
import { firstOnly, type Subject, testMutants } from './judge.ts';

const isNew = firstOnly();

const toSubject = (name: string, sheet: Sheet, samples: Subject['samples'], derive: Subject['derive']): Subject => ({
  name,
  sheet,
  mutated: sheet.figures.filter(isNew),
  unitOfInput: unitOfCostInput,
  samples,
  derive,
});

// Only shared storage has all three charges, so cost.monthly is mutated there.
const orderedBills = bills.toSorted(
  (a, b) => Number(b.name === 'shared-storage') - Number(a.name === 'shared-storage'),
);

testMutants(
  [
    ...demands.map(({ name, sheet, keys, medium }) =>
      toSubject(name, sheet, loads, (inputs) => deriveDemand(inputs, keys, medium)),
    ),
    ...orderedBills.map(({ name, sheet }) => toSubject(name, sheet, usages, (inputs) => deriveBill(inputs, name))),
  ],
  costEquivalences,
);

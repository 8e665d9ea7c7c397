import { expect, test } from 'vitest';
import { listDifferences } from '../random-inputs.ts';
import { deriveBill } from './bill-derivation.ts';
import { deriveDemand } from './demand-derivation.ts';
import { loads, usages } from './random-usage.ts';
import { bills, demands } from './worksheets.ts';

test.each(demands)('$name: provisioning agrees with the second derivation', ({ sheet, keys, medium }) => {
  expect(loads.flatMap((inputs) => listDifferences(sheet, inputs, deriveDemand(inputs, keys, medium)))).toEqual([]);
});

test.each(bills)('$name: the bill agrees with the second derivation', ({ sheet, name }) => {
  expect(usages.slice(0, 200).flatMap((inputs) => listDifferences(sheet, inputs, deriveBill(inputs, name)))).toEqual(
    [],
  );
});

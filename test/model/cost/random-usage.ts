import * as fc from 'fast-check';
import type { Sheet } from '../../../src/model/formula/compile.ts';
import { sampleInputs, valueOf } from '../random-inputs.ts';
import { bills, demands, unitOfCostInput } from './worksheets.ts';

const values: readonly (readonly [RegExp, fc.Arbitrary<number>])[] = [
  [/^price\.|\.free$/, fc.constantFrom(Number.NaN, 0.02, 0.115, 0.625, 3.597)],
  [/\.(?:dedicated|inTransaction)$/, fc.constantFrom(0, 1)],
  [/Iops$|\.operations$/, fc.constantFrom(Number.NaN, 0, 1e-6, 0.5, 3000, 12_000)],
  [/\.writeUnits$/, fc.constantFrom(0, 0.3, 80, 4000)],
  [/GiB$/, fc.constantFrom(Number.NaN, 0.1, 20, 400)],
  [/\.hours$/, fc.constantFrom(730, 744)],
  [/^provision\.\w+Bytes$|existing\.storage$/, fc.oneof(fc.constant(0), valueOf('size', 'B'))],
];

const costValueOf = (name: string) =>
  values.find(([names]) => names.test(name))?.[1] ?? valueOf(name, unitOfCostInput(name));

const sampleFor = (all: readonly { readonly sheet: Sheet }[], count: number) =>
  sampleInputs([...new Set(all.flatMap(({ sheet }) => sheet.inputs))], count, costValueOf);

export const loads = sampleFor(demands, 100);
export const usages = sampleFor(bills, 1500).map((inputs) => ({
  ...inputs,
  'billing.gibibyte': 2 ** 30,
  'billing.free': 0,
}));

import * as fc from 'fast-check';
import type { Sheet } from '../../../src/model/formula/compile.ts';
import { sampleInputs, scale, valueOf } from '../random-inputs.ts';
import { bills, demands, loads, unitOfCostInput } from './worksheets.ts';

const values: readonly (readonly [RegExp, fc.Arbitrary<number>])[] = [
  [/^price\.baseVolumes$/, fc.constantFrom(0, 0, 4.6, 92)],
  [/^price\.|\.free$/, fc.constantFrom(Number.NaN, 0.02, 0.115, 0.625, 3.597)],
  [/\.(?:dedicated|inTransaction|keyInTransaction|hasEffect|isMariadb)$/, fc.constantFrom(0, 1)],
  [/\.shards$/, fc.constantFrom(1, 2, 16)],
  [/\.nodeIops$/, fc.constantFrom(500, 3600, 40_000, Infinity)],
  [/\.maximumIops$/, fc.constantFrom(Number.NaN, 12_000, 64_000)],
  [
    /^provision\.(?:iops|\w+Iops|pagesRead|commitsPerSecond)$/,
    fc.oneof(fc.constant(0), scale(0.1, 1e5), scale(0.1, 1e5)),
  ],
  [/Iops$|\.operations$/, fc.constantFrom(Number.NaN, 0, 1e-6, 0.5, 3000, 12_000)],
  [/existing\.iops$/, fc.constantFrom(Number.NaN, 0.5, 3000, 12_000, 80_000)],
  [/MiBps$/, fc.constantFrom(Number.NaN, 0, 125, 500)],
  [/PerGiB$/, fc.constantFrom(Number.NaN, Number.NaN, 0.48, 30)],
  [/\.io(?:Low|High)$/, fc.constantFrom(0.5, 0.85, 1.15, 2)],
  [/\.(?:writes|cpuUnits|commits)PerSecond$/, fc.oneof(fc.constant(0), scale(0.01, 1e6), scale(0.01, 1e6))],
  [/\.commandUtilization$/, fc.oneof(fc.constant(Number.NaN), scale(0.01, 1000))],
  [/\.instanceVcpus$/, fc.constantFrom(Number.NaN, 0.2, 2, 32)],
  [/\.tpcbPerVcpu$/, fc.constantFrom(Number.NaN, 460, 1210)],
  [/^(?:cost|provision)\.utilization$/, fc.constantFrom(Number.NaN, Number.NaN, 0.01, 0.5, 0.9, 1)],
  [/\.flushTime$/, scale(1e-4, 0.1)],
  [/\.writeUnits$/, fc.constantFrom(0, 0.3, 80, 4000)],
  [/GiB$/, fc.constantFrom(Number.NaN, 0.1, 20, 400)],
  [/\.hours$/, fc.constantFrom(730, 744)],
  [/^provision\.\w+Bytes$|existing\.storage$/, fc.oneof(fc.constant(0), valueOf('size', 'B'))],
];

const costValueOf = (name: string) =>
  values.find(([names]) => names.test(name))?.[1] ?? valueOf(name, unitOfCostInput(name));

const sampleFor = (all: readonly { readonly sheet: Sheet }[], count: number) =>
  sampleInputs([...new Set(all.flatMap(({ sheet }) => sheet.inputs))], count, costValueOf);

export const demandSamples = sampleFor(demands, 100);
export const loadSamples = sampleFor(loads, 200);
export const usages = sampleFor(bills, 1500).map((inputs) => ({
  ...inputs,
  'billing.gibibyte': 2 ** 30,
  'billing.free': 0,
}));

import { expect, it } from 'vitest';
import { inputAt } from '../../src/model/inputs/index.ts';
import { effectiveInput, mainChoices, mainInputs, stopNearest, stopsWith } from '../../src/page/field.ts';
import { fromFragment, toFragment } from '../../src/page/replan.ts';
import { parseQuantity, printExact } from '../../src/units/index.ts';
import { type Given, log, planOf, profileOf } from '../model/given.ts';

const sliders = mainInputs.flatMap(({ inputs }) => inputs);

it.each(sliders)('$path has stops that read back as what they are', ({ path, stops }) => {
  const declaration = inputAt(path);
  if (declaration?.kind !== 'quantity') throw new Error(`${path} is no quantity`);
  expect(stops).toEqual([...stops].toSorted((a, b) => a - b));
  expect(new Set(stops).size).toBe(stops.length);
  for (const stop of stops) {
    const parsed = parseQuantity(printExact(stop, declaration.unit), declaration.unit);
    expect(parsed).toEqual({ ok: true, value: stop });
  }
  if (declaration.positive) expect(stops[0]).toBeGreaterThan(0);
});

it.each(mainChoices)('%s is a choice', (path) => {
  expect(inputAt(path)?.kind).toMatch(/choice|switch/);
});

it('a slider stops at the value of the profile as well', () => {
  const stops = stopsWith([1, 10, 100], 42);
  expect(stops).toEqual([1, 10, 42, 100]);
  expect(stopNearest(stops, 42)).toBe(2);
  expect(stopNearest(stops, 0)).toBe(0);
});

function startOf(path: string, given: Given) {
  const slider = sliders.find((each) => each.path === path);
  if (slider === undefined) throw new Error(`${path} has no slider`);
  return effectiveInput(profileOf(given), slider);
}

it.each(['postgres', 'mysql', 'redis'])('the row size starts at the modelled size in %s', (store) => {
  const given = { 'inbox.store': store };
  const { figures, assessment } = planOf(given);
  const modelled = figures.get(assessment.tables[0]?.figures['bytesPerRow'] ?? '')?.value ?? Number.NaN;
  expect(startOf('inbox.rowSize', given)?.value).toBeCloseTo(modelled, 0);
});

it.each<[string, number | undefined, Given]>([
  ['inbox.rowSize', 120, {}],
  ['inbox.rowSize', 307.2, { 'inbox.store': 'postgres', 'inbox.rowSize': '0.3 KiB' }],
  ['inbox.window', 7200, { 'inbox.generations': '2', 'inbox.generationPeriod': '1 h' }],
  ['consumer.commitInterval', 5, log],
  ['consumer.commitInterval', 0, { ...log, 'consumer.commitInterval': '0 s' }],
  ['consumer.commitInterval', undefined, { ...log, 'consumer.commitBy': 'fetch' }],
  ['consumer.commitEvery', 1, { ...log, 'consumer.commitBy': 'each', 'consumer.commitEvery': '50' }],
])('%s starts at %s with %j', (path, value, given) => {
  expect(startOf(path, given)?.value).toBe(value);
});

it('an input that the plan uses keeps its range', () => {
  expect(startOf('inbox.rowSize', { 'inbox.rowSize': '100..200 B' })?.range).toMatchObject({ low: 100, high: 200 });
});

it('a fragment carries any text of any input', () => {
  const base = { inputs: new Map() };
  const changes = new Map([
    ['workload.throughput', '2k msg/s'],
    ['horizons.retryDelays', '30 s, 5 min & 50% = #1'],
  ]);
  expect(fromFragment(toFragment(changes, base), base)).toEqual({ changes, samePage: true });
  expect(toFragment(new Map(), base)).toBe('');
  expect(fromFragment('#findings', base)).toBeUndefined();
});

import { expect, it } from 'vitest';
import { inputAt, printChoice } from '../../src/model/inputs/index.ts';
import { presetNames } from '../../src/files/profile-files.ts';
import { plan } from '../../src/model/index.ts';
import { mainInputs } from '../../src/page/main-inputs.ts';
import { loadPreset } from '../../src/profile/embedded-presets.ts';
import { findNearestStop, listStops } from '../../src/page/stops.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { type ShownInput, showInput } from '../../src/report/html/input-value.ts';
import { listOptions } from '../../src/report/html/input-words.ts';
import { parseQuantity, printExact } from '../../src/units/index.ts';
import { type Given, log, nothing, planOf, profileOf } from '../model/given.ts';
import { tablesOf } from '../model/inspect.ts';

const inputs = mainInputs.flatMap((group) => group.inputs);
const sliders = inputs.flatMap(({ path, stops }) => (stops === undefined ? [] : { path, stops }));
const selectors = inputs.filter(({ stops }) => stops === undefined).map(({ path }) => path);

it.each(sliders)('the slider stops of $path ascend, and parse back to the same values', ({ path, stops }) => {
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

it.each(selectors)('%s offers only values that a profile accepts, each with a distinct label', (path) => {
  const options = [...(listOptions(path) ?? [])];
  expect(options.length).toBeGreaterThan(1);
  expect(new Set(options.map(([, words]) => words)).size).toBe(options.length);
  for (const [value] of options) {
    // A write can follow only a call.
    const isWrite = path === 'effect.then' && !['call', 'publish'].includes(value);
    const input = profileOf({ ...(isWrite && { 'effect.kind': 'external-call' }), [path]: value }).inputs.get(path);
    expect(input?.alias ?? printChoice(path, String(input?.written))).toBe(value);
  }
});

it('a slider stops at the value of the profile as well', () => {
  const stops = listStops([1, 10, 100], '1', '42');
  expect(stops.map(({ text }) => text)).toEqual(['1', '10', '42', '100']);
  expect(findNearestStop(stops, 42)).toBe(2);
  expect(findNearestStop(stops, 0)).toBe(0);
});

it.each([
  ['3000/day', '4,000/day'],
  ['12 million per day', '15M/day'],
  ['90 msg/min', '100/min'],
  ['5/s', '10 msg/s'],
])('the stop after %s is %s', (shown, next) => {
  const texts = listStops([1, 10], 'msg/s', shown).map(({ text }) => text);
  expect(texts[texts.indexOf(shown) + 1]).toBe(next);
});

it.each(['postgres', 'mysql', 'redis'])('the row size starts at the modelled size in %s', (store) => {
  const planned = planOf({ 'inbox.store': store });
  const modelled = planned.figures.get(`${tablesOf(planned)[0]?.key}.bytesPerRow`)?.value ?? Number.NaN;
  const { text, mark } = showInput(planned, 'inbox.rowSize');
  expect(Number.parseFloat(text)).toBeCloseTo(modelled, 0);
  expect(mark).toBe('estimated');
});

it.each<[string, Given, ShownInput]>([
  ['workload.throughput', { 'workload.throughput': '3000/day' }, { text: '3000/day' }],
  ['workload.peakFactor', {}, { text: '1', mark: 'assumed' }],
  ['inbox.rowSize', {}, { text: '120 B/row', mark: 'assumed' }],
  ['inbox.rowSize', { 'inbox.store': 'postgres', 'inbox.rowSize': '0.3 KiB' }, { text: '0.3 KiB' }],
  ['inbox.rowSize', { 'inbox.rowSize': '100..200 B' }, { text: '100..200 B' }],
  ['inbox.window', { 'horizons.replay': '30 d' }, { text: '30 d', mark: 'chosen' }],
  ['inbox.window', { 'inbox.generations': '2', 'inbox.generationPeriod': '1 h' }, { text: '2 h', mark: 'estimated' }],
  ['producer.idempotent', {}, { text: 'no', mark: 'assumed' }],
  ['horizons.deadLetter', {}, { text: '', mark: 'missing' }],
  ['consumer.commitInterval', log, { text: '5 s', mark: 'assumed' }],
  ['consumer.commitInterval', { ...log, 'source.system': 'kafka' }, { text: '5 s', mark: 'default' }],
  ['consumer.commitInterval', { ...log, 'consumer.commitInterval': '0 s' }, { text: '0 s' }],
  ['consumer.commitInterval', { ...log, 'consumer.commitBy': 'fetch' }, { text: '', mark: 'unused' }],
  [
    'consumer.commitEvery',
    { ...log, 'consumer.commitBy': 'each', 'consumer.commitEvery': '50' },
    { text: '1 msg/partition', mark: 'estimated' },
  ],
])('%s with %j shows %j', (path, given, shown) => {
  expect(showInput(planOf(given), path)).toEqual(shown);
});

it.each(presetNames())('every field of %s has a short text that --set accepts', (preset) => {
  const base = loadPreset(preset);
  const planned = plan(base);
  for (const path of [...inputs.map((input) => input.path), ...planned.decisions.map(({ input }) => input)]) {
    const { text } = showInput(planned, path);
    expect(text).not.toMatch(/\d\.\d{4}/);
    if (text !== '')
      expect(loadProfile({ base, flags: [{ flag: '--set', path, text }] }, nothing).inputs.has(path)).toBe(true);
  }
});

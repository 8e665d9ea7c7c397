import { expect, test } from 'vitest';
import { allTables } from '../../../src/model/designs/index.ts';
import { commonFigures } from '../../../src/model/evaluation/common-figures.ts';
import { sheetFor, sheetWith } from '../../../src/model/evaluation/sheet.ts';
import { findStore, modelledStores, storeNames, unnamedStore } from '../../../src/model/stores/index.ts';
import { declareTable } from '../../../src/model/tables/scope.ts';
import { figuresWith, profileWith } from './inbox-of.ts';

const models = modelledStores;

test.each(models)('$id has the metrics that every store has', ({ id }) => {
  const value = figuresWith({ 'inbox.store': id });
  for (const figure of [
    'freshHeapBytesPerRow',
    'freshBytesPerRow',
    'heapBytesPerRow',
    'steadyBytesPerRow',
    'bytesPerRow',
  ]) {
    expect(value(`inbox.${figure}`), figure).toBeGreaterThan(0);
  }
});

test.each(models)('$id splits a row into parts that add up', ({ id }) => {
  const value = figuresWith({ 'inbox.store': id, 'inbox.indexes': '[{type: timestamp}, {type: uuid}]' });
  const sum = (...parts: readonly string[]): number =>
    parts.map((part) => value(`inbox.${part}`)).reduce((total, part) => total + (Number.isNaN(part) ? 0 : part), 0);
  expect(sum('freshHeapBytesPerRow', 'freshUniqueIndexBytesPerRow', 'freshSecondaryIndexBytesPerRow')).toBeCloseTo(
    value('inbox.freshBytesPerRow'),
    9,
  );
  expect(sum('heapBytesPerRow', 'uniqueIndexBytesPerRow', 'secondaryIndexBytesPerRow')).toBeCloseTo(
    value('inbox.steadyBytesPerRow'),
    9,
  );
});

test.each(models)('$id gives no two metrics the same id', (store) => {
  const ids = [
    ...Object.keys(commonFigures),
    ...allTables.flatMap((table) => [...declareTable(table, store, 'model').keys()]),
  ];
  expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
});

test.each(models)('$id keeps every metric, and replaces only those that depend on the engine', (store) => {
  const { figures } = sheetWith(() => [store, 'model']);
  const expressions = new Map(figures.map(({ id, expression }) => [id, expression]));
  const ofEngine =
    /\.(?:bytesPerRow|itemSize|growthPerSecond|dead(?:Rows|Entries)|throughput(?:Low|High)|slot\.walPerSecond)$/;
  // Part of PostgreSQL's bloat does not grow with a backlog.
  const isPeakSize = (id: string): boolean =>
    store.id === 'postgres' && /\.maxBytes$|^(?:in|out)box\.peakBytes$|^narrowCheck\.outageBytes$/.test(id);
  const changed = sheetWith(() => [unnamedStore, 'stated']).figures.filter(
    ({ id, expression, isStep }) => !isStep && expressions.get(id) !== expression,
  );
  expect(changed.filter(({ id }) => !expressions.has(id) || !(ofEngine.test(id) || isPeakSize(id)))).toEqual([]);
});

test('every store is found by each of its names, and no two share a name', () => {
  const words = models.flatMap((store) => storeNames(store).map((word) => [word, store.id]));
  expect(words.map(([word]) => [word, findStore(word)?.id])).toEqual(words);
  expect(words).toContainEqual(['mariadb', 'mysql']);
  expect(findStore('cassandra')).not.toHaveProperty('model');
  expect(findStore('no-such-store')).toBeUndefined();
});

test('the formulas are compiled once per store', () => {
  const one = sheetFor(profileWith({ 'inbox.store': 'postgres' }));
  expect(sheetFor(profileWith({ 'inbox.store': 'postgresql', 'inbox.window': '1 d' }))).toBe(one);
  expect(sheetFor(profileWith({ 'inbox.store': 'postgres', 'inbox.rowSize': '99 B' }))).not.toBe(one);
  expect(sheetFor(profileWith({}))).not.toBe(one);
});

test('every metric of a store says what it means and where it comes from', () => {
  for (const store of models) {
    for (const { id, label, note, source } of sheetWith(() => [store, 'model']).figures) {
      expect(
        [label, note, source].every((words) => words.trim().length > 3),
        `${store.id} ${id}`,
      ).toBe(true);
      expect(note, `${store.id} ${id}`).toMatch(/\.$/);
    }
  }
});

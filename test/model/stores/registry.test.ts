import { expect, test } from 'vitest';
import { declarations, declarationsWith, sheetFor } from '../../../src/model/evaluation/sheet.ts';
import { storeNamed, storeNames, stores } from '../../../src/model/stores/index.ts';
import { figuresWith, profileWith } from './inbox-of.ts';

const models = Object.values(stores);

test.each(models)('$id has the figures that every store has', ({ id }) => {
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

test.each(models)('$id replaces figures of the sheet only, and adds none that it has', ({ figures, replaces }) => {
  expect(Object.keys(replaces).filter((id) => !declarations.has(id))).toEqual([]);
  expect(Object.keys(figures).filter((id) => declarations.has(id))).toEqual(
    // What stands in a table beside its living rows is known of an engine only.
    Object.keys(figures).filter((id) => id === 'inbox.peakRows' || id === 'inbox.deadRows'),
  );
});

test('every store answers to its names, and no two to the same', () => {
  const words = models.flatMap((store) => storeNames(store).map((word) => [word, store.id]));
  expect(words.map(([word]) => [word, storeNamed(word)?.id])).toEqual(words);
  expect(words).toContainEqual(['mariadb', 'mysql']);
  expect(storeNamed('cassandra')).toBeUndefined();
});

test('a sheet is compiled once for a store', () => {
  const one = sheetFor(profileWith({ 'inbox.store': 'postgres' }));
  expect(sheetFor(profileWith({ 'inbox.store': 'postgresql', 'inbox.window': '1 d' }))).toBe(one);
  expect(sheetFor(profileWith({ 'inbox.store': 'postgres', 'inbox.rowSize': '99 B' }))).not.toBe(one);
  expect(sheetFor(profileWith({}))).not.toBe(one);
});

test('every figure of a store says what it means and where it comes from', () => {
  for (const store of models) {
    for (const [id, { label, note, source }] of declarationsWith(store, false)) {
      expect(
        [label, note, source].every((words) => words.trim().length > 3),
        `${store.id} ${id}`,
      ).toBe(true);
      expect(note, `${store.id} ${id}`).toMatch(/\.$/);
    }
  }
});

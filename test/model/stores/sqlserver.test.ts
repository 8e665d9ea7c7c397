import { expect, test } from 'vitest';
import { figuresWith, type Inputs } from './inbox-of.ts';
import { findingOf } from './plan-of.ts';

const store = { 'inbox.store': 'sqlserver' };

const declare = (columns: string, indexes = ''): Inputs => ({
  ...store,
  'inbox.table.columns': `[${columns}]`,
  'inbox.table.indexes': `[{columns: message_id, kind: primary}, ${indexes}]`,
});

const guid = '{name: message_id, type: uuid}';

const freshSize = (inputs: Inputs): number => figuresWith(inputs)('inbox.freshBytesPerRow');

// A public test loaded one million rows of one uniqueidentifier column.
test.each([
  ['random', 35.6],
  ['ascending', 25.6],
])('%s GUIDs take the %d B that were measured', (order, measured) => {
  expect(Math.abs(freshSize({ ...declare(guid), 'inbox.key.order': order }) / measured - 1)).toBeLessThan(0.04);
});

test('a UUIDv7 splits pages like a random one, but time-ordered text does not', () => {
  const sizes = (type: string): readonly number[] =>
    ['random', 'time-ordered', 'ascending'].map((order) =>
      freshSize({ ...store, 'inbox.key.type': type, 'inbox.key.order': order }),
    );
  const [[random = 0, version7, sequential], [randomText = 0, ulid, counter]] = [sizes('uuid'), sizes('text')];
  expect(version7).toBe(random);
  expect(sequential).toBeLessThan(random);
  expect(ulid).toBe(counter);
  expect(ulid).toBeLessThan(randomText);
});

// Worked by hand from "Estimate the size of a clustered index" and "Estimate the size of a nonclustered index".
test('rows follow the documented steps', () => {
  const value = figuresWith(store);
  const [variableData, nullBitmap, slot] = [2 + 2 + 30, 2 + 1, 2];
  expect(value('sqlserver.rowData')).toBe(8 + variableData + nullBitmap + 4 + slot);
  expect(value('sqlserver.keyData')).toBe(variableData + 1 + 6 + slot);
  expect(value('sqlserver.cleanupIndexData')).toBe(8 + variableData + nullBitmap + 1 + slot);
});

test('a declared table has two-byte characters in nvarchar, and its indexes repeat the primary key', () => {
  const value = figuresWith(
    declare(
      `${guid}, {name: customer, type: nvarchar, length: 20}, {name: created_at, type: datetime}`,
      '{columns: customer}, {columns: created_at}',
    ),
  );
  expect(value('sqlserver.rowData')).toBe(16 + 8 + (2 + 2 + 40) + 3 + 4 + 2);
  expect(value('sqlserver.randomIndexData')).toBe(16 + (2 + 2 + 40) + 3 + 1 + 2);
  expect(value('sqlserver.orderedIndexData')).toBe(16 + 8 + 3 + 1 + 2);
});

test.each([
  [3900, 8192 / 2],
  [4000, 8192],
  [30_000, 30_000],
])('with a column of %d B, an appended row takes about %d B', (length, bytes) => {
  const inputs = { ...store, 'inbox.key.order': 'ascending', 'inbox.columns': `[{type: text, length: ${length}}]` };
  expect(freshSize(inputs) / bytes).toBeGreaterThan(1);
  expect(freshSize(inputs) / bytes).toBeLessThan(1.02);
});

test('the size is said to be calculated, unless it is stated', () => {
  expect(findingOf(store, 'store.size-calculated')?.message).toMatch(/calculated from its manual, not measured/);
  expect(findingOf({ ...store, 'inbox.rowSize': '90 B' }, 'store.size-calculated')).toBeUndefined();
  expect(findingOf({ 'inbox.store': 'mongodb' }, 'store.size-calculated')).toBeUndefined();
});

import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Column } from '../../../src/model/inputs/input.ts';
import type { KeyOrder, RowShape } from '../../../src/tools/measure/row-shape.ts';
import { createRowSource } from '../../../src/tools/measure/row-source.ts';
import { StoreError } from '../../../src/tools/connections/driver.ts';
import { shapeInbox } from './tables.ts';
import { byEffort } from '../../effort.ts';

interface Inbox extends KeyOrder {
  readonly keyColumns: readonly Column[];
  readonly columns: readonly Column[];
}

const toShape = ({
  keyColumns = [{ type: 'text', length: 30 }],
  columns = [],
  ...order
}: Partial<Inbox>): RowShape => ({
  ...shapeInbox('pglite', { key: { columns: keyColumns }, ...(columns.length > 0 && { columns }) }),
  ...order,
});

function keys(shape: Partial<Inbox>, count: number): readonly string[] {
  const source = createRowSource(toShape(shape), count);
  const columns = source.shape.keyColumns.length;
  return Array.from({ length: count }, (_, arrival) => source.row(arrival).slice(0, columns).join(' '));
}

const column: fc.Arbitrary<Column> = fc.oneof(
  fc.record({ type: fc.constantFrom('text' as const, 'bytes' as const), length: fc.integer({ min: 8, max: 80 }) }),
  fc.record({ type: fc.constantFrom('uuid' as const, 'bigint' as const, 'int' as const) }),
);

const shape: fc.Arbitrary<Inbox> = fc.record({
  keyColumns: fc.array(column, { minLength: 1, maxLength: 3 }),
  order: fc.constantFrom('ascending', 'time-ordered', 'random'),
  streams: fc.integer({ min: 1, max: 24 }),
  jitter: fc.integer({ min: 0, max: 500 }),
  columns: fc.array(column, { maxLength: 2 }),
});

test('keys are unique, and the same in every run', () => {
  fc.assert(
    fc.property(shape, (any) => {
      const first = keys(any, 2000);
      expect(new Set(first).size).toBe(2000);
      expect(keys(any, 2000)).toEqual(first);
    }),
    { numRuns: byEffort(15, 60) },
  );
});

test('text and binary values have exactly the declared length', () => {
  fc.assert(
    fc.property(shape, (any) => {
      const source = createRowSource(toShape(any), 100);
      for (const arrival of [0, 1, 99]) {
        for (const [index, { type, length }] of source.shape.columns.entries()) {
          const value = source.row(arrival)[index] ?? '';
          if (type === 'text') expect(value).toHaveLength(length ?? Number.NaN);
          if (type === 'bytes') expect(value).toHaveLength(2 * (length ?? Number.NaN));
          if (type === 'uuid')
            expect(value).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-[478][0-9a-f]{3}-a[0-9a-f]{3}-[0-9a-f]{12}$/);
        }
      }
    }),
    { numRuns: byEffort(15, 60) },
  );
});

test('ascending keys are sorted overall, or within each stream if there are several', () => {
  const one = keys({ order: 'ascending' }, 1000);
  expect(one.toSorted()).toEqual(one);
  const interleaved = keys({ order: 'ascending', streams: 24 }, 2400);
  expect(interleaved.toSorted()).not.toEqual(interleaved);
  const third = interleaved.filter((_, arrival) => arrival % 24 === 2);
  expect(third.toSorted()).toEqual(third);
  expect(new Set(third.map((key) => key.split(':')[0])).size).toBe(1);
});

test('a key arrives at most `jitter` rows out of order', () => {
  const jittered = keys({ order: 'ascending', jitter: 50 }, 5000);
  const places = new Map(jittered.toSorted().map((key, place) => [key, place]));
  const distances = jittered.map((key, arrival) => Math.abs((places.get(key) ?? Infinity) - arrival));
  expect(Math.max(...distances)).toBeLessThanOrEqual(50);
  expect(Math.max(...distances)).toBeGreaterThan(20);
});

test('the first character of random keys is evenly distributed', () => {
  const counts = new Map<string, number>();
  for (const key of keys({}, 32_000)) counts.set(key.charAt(0), (counts.get(key.charAt(0)) ?? 0) + 1);
  expect(counts.size).toBe(32);
  for (const size of counts.values()) expect(size).toBeGreaterThan(850);
});

test('rejects a key that is too short for the row count', () => {
  expect(() => keys({ keyColumns: [{ type: 'text', length: 2 }] }, 2000)).toThrow(StoreError);
  expect(() => keys({ keyColumns: [{ type: 'text', length: 2 }], order: 'ascending' }, 2000)).toThrow(
    'a key of type text of 2 B has too few distinct values for this many rows',
  );
});

import { expect, test } from 'vitest';
import { createdAt, isSpaceName, markerText, newSpaceName } from '../../../src/tools/connections/scratch-name.ts';

test('a generated name is recognised and contains its creation time', () => {
  const name = newSpaceName(new Date('2026-06-01T12:00:00.500Z'));
  expect(name).toMatch(/^dedup_planner_0tfyc00_[0-9a-f]{10}_[0-9a-f]{8}$/);
  expect(isSpaceName(name)).toBe(true);
  expect(createdAt(name).toISOString()).toBe('2026-06-01T12:00:00.000Z');
  expect(JSON.parse(markerText(name))).toEqual({
    tool: 'dedup-planner',
    space: name,
    created: '2026-06-01T12:00:00.000Z',
  });
});

test('a similar name is not recognised as a generated one', () => {
  const name = newSpaceName();
  const last = name.at(-1) === '0' ? '1' : '0';
  for (const other of [
    'dedup_planner',
    'dedup_planner_backup',
    'dedup_planner_t123456_0123456789_01234567',
    name.slice(0, -1) + last,
    `${name}x`,
    `x${name}`,
    name.toUpperCase(),
  ]) {
    expect(isSpaceName(other)).toBe(false);
  }
});

test('generated names are unique and within the identifier limits of PostgreSQL and MySQL', () => {
  const names = new Set(Array.from({ length: 1000 }, () => newSpaceName()));
  expect(names.size).toBe(1000);
  // PostgreSQL allows 63 characters, MySQL 64.
  for (const name of names) expect(name.length).toBeLessThan(63);
});

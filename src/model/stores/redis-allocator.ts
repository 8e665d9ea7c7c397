import type { FigureDeclaration } from '../formula/figure.ts';
import { choice, type DerivedInput } from '../inputs/profile.ts';

export const allocatorInputs = {
  'redis.bundledAllocator': {
    label: 'the bundled allocator is used',
    unit: '1',
    note: '1 when inbox.allocator is bundled, else 0.',
    from: ['inbox.allocator'],
    value: (profile) => (choice(profile, 'inbox.allocator') === 'bundled' ? 1 : 0),
  },
} as const satisfies Record<string, DerivedInput>;

/**
 * An expression for the spacing of jemalloc's size classes around a size: an eighth of the next power of two, but at
 * least the minimum spacing that jemalloc was built with.
 */
export const expressSizeClassStep = (size: string): string =>
  `longest(table.redis.leastStep, powerOfTwoAbove(${size} / oneByte) / 8 * oneByte)`;

/** An expression for a size rounded up to its jemalloc size class. */
export const expressAllocatedSize = (size: string, sizeStep: string): string =>
  `ceil(${size} / ${sizeStep}) * ${sizeStep}`;

/**
 * An expression for the size of a Redis string: its characters, a header that grows with the length, and a terminator.
 */
export const expressStringSize = (length: string): string =>
  `${length} + (${length} < 32 * oneByte ? 2 : ${length} < 256 * oneByte ? 4 : 6) * oneByte`;

export const sizeClassSource =
  'jemalloc has four size classes per doubling; measured on Redis 7.0 with both allocators and keys of 8 to 100 characters';

export const memorySource = 'measured on Redis 7.0 and 7.4 with both allocators, within 1%';

export const allocatorFormulas = {
  'table.redis.leastStep': {
    label: 'smallest step between size classes',
    unit: 'B/row',
    expression: 'redis.bundledAllocator ? redisStepBundled : redisStepSystem',
    note: 'The jemalloc bundled with Redis has finer size classes than a system build.',
    source: 'the Redis makefile (--with-lg-quantum=3) since 3.2.1; the jemalloc default is 16 bytes',
  },
  'table.redis.entry': {
    label: 'hash table entry',
    unit: 'B/row',
    expression: 'redis.bundledAllocator ? redisEntryBundled : redisEntrySystem',
    note: 'A dictEntry, rounded up to an allocator size class.',
    source: memorySource,
  },
} as const satisfies Record<string, FigureDeclaration>;

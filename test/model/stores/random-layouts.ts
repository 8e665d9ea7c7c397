import * as fc from 'fast-check';
import type { Unit } from '../../../src/units/index.ts';
import { scale, valueOf } from '../random-inputs.ts';

const upTo = (max: number): fc.Arbitrary<number> => fc.integer({ min: 1, max });

/** A wrong limit or comparison shows only at the limit or next to it. */
const around = (...limits: readonly number[]): fc.Arbitrary<number> =>
  fc.constantFrom(...limits.flatMap((limit) => [limit - 1, limit, limit + 1]));

const values: readonly (readonly [RegExp, fc.Arbitrary<number>])[] = [
  [
    /\.(?:hasRandomKeys|lacksTimeIndex|lacksTtlIndex|waitsForVacuum|keepsStreamsApart|uniqueIndexes|isMariadb|numberValue)$/,
    fc.constantFrom(0, 1),
  ],
  [
    /^redis\.(?:bundledAllocator|\w+Groups|packsSets|reusesPointer|usesBuckets|ownNumbers|embedsKeys)$/,
    fc.constantFrom(0, 1),
  ],
  [/indexes$/i, fc.constantFrom(0, 1, 2, 3)],
  [/keyLength$/, fc.oneof(upTo(40), around(32, 64, 128, 256))],
  [
    /valueLength$/,
    fc.oneof(upTo(40), around(1, 32, 44, 256), fc.constantFrom(0, 1), fc.integer({ min: 70, max: 105 })),
  ],
  [/offPageData$/, fc.oneof(fc.constant(0), fc.constant(1), around(16_256), upTo(100_000))],
  [/(?:Data|Tuples|Records)$/, fc.oneof(upTo(100), upTo(10_000), around(2008))],
  [/^inbox\.rows$/, fc.oneof(around(128), valueOf('rows', 'row'), valueOf('rows', 'row'))],
  [/key\.streams$/, fc.constantFrom(1, 2, 3, 24)],
  [/key\.jitter$/, fc.oneof(around(1, 10, 200, 5000, 100_000), fc.constantFrom(50, 1000, 30_000, 1e6))],
  [/key\.groups$/, fc.constantFrom(Number.NaN, Number.NaN, 1, 100)],
  [/^narrowCheck\.isUncleaned$/, fc.constantFrom(1, Number.NaN, Number.NaN, Number.NaN)],
  [/\.ownCommits$/, fc.constantFrom(0, 1, 2)],
  [/\.shards$/, fc.constantFrom(1, 1, 2, 16)],
  [/\.(?:cacheBytes|walLimit)$/, scale(2 ** 20, 2 ** 42)],
  [/\.messagesPerTransaction$/, fc.oneof(around(2), upTo(400))],
];

/** Values for the inputs of the store models. */
export const layoutValueOf = (name: string, unit?: Unit): fc.Arbitrary<number> =>
  values.find(([names]) => names.test(name))?.[1] ?? valueOf(name, unit);

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { toConstraint } from '../../../src/gate/constraint.ts';
import { evaluateProfile } from '../../../src/model/evaluation/evaluation.ts';
import { inputAt } from '../../../src/model/inputs/index.ts';
import { readBudget, readCondition } from '../../../src/gate/index.ts';
import { type Constraint, type Solution, solve } from '../../../src/model/explore/solve.ts';
import { parseQuantity, printQuantity } from '../../../src/units/index.ts';
import { type Given, log, profileOf } from '../given.ts';
import { byEffort } from '../../effort.ts';

const worked: Given = {
  ...log,
  'workload.throughput': '2000/s',
  'source.partitions': '24',
  'consumer.rebalanceRate': '20/day',
  'producer.retryRate': '0.05%',
  'inbox.rowSize': '120 B',
};

function constraintOf(text: string): Constraint {
  const reading = readCondition(text);
  if (!reading.ok) throw new Error(reading.problem.message);
  return toConstraint(reading.condition, undefined);
}

const solved = (given: Given, input: string, text: string): Solution =>
  solve(profileOf(given), input, constraintOf(text));

/** The only end of a single interval. */
const ends = ({ intervals }: Solution) => intervals.map(({ from, to }) => [from?.value, to?.value]);

describe('one boundary', () => {
  test.each<[string, Given, string, string, readonly [from: number | undefined, to: number | undefined]]>([
    // 41.472 GB ÷ (2,000 msg/s · 120 B) is exactly two days.
    ['a window that fits exactly', worked, 'inbox.window', 'inbox.bytes <= 41.472 GB', [undefined, 172_800]],
    ['a rate', worked, 'workload.throughput', 'inbox.bytes <= 72.576 GB', [undefined, 1000]],
    ['from below', { 'horizons.replay': '3 d' }, 'inbox.window', 'window.coverage >= 1', [259_200, undefined]],
    ['a share', worked, 'producer.retryRate', 'duplicates.hop1 <= 17,280 msg/day', [undefined, 0.0001]],
    ['a whole number', worked, 'source.partitions', 'position.rows < 100 rows', [undefined, 99]],
    ['two figures', worked, 'consumer.commitInterval', 'duplicates.hop2 <= duplicates.hop1', [undefined, 4.32]],
    // Half of 41.472 GB is one day.
    ['arithmetic', worked, 'inbox.window', 'inbox.bytes * 2 <= 41.472 GB', [undefined, 86_400]],
    ['two figures added', worked, 'inbox.window', 'inbox.bytes + inbox.bytes <= 41.472 GB', [undefined, 86_400]],
    ['the limit first', worked, 'inbox.window', '41.472 GB >= inbox.bytes', [undefined, 172_800]],
    ['a figure and an input', worked, 'inbox.rowSize', 'inbox.bytesPerRow <= inbox.rowSize', [undefined, undefined]],
  ])('%s', (_about, given, input, text, expected) => {
    const [interval] = ends(solved(given, input, text));
    expect(interval?.[0] ?? 0).toBeCloseTo(expected[0] ?? 0, 6);
    expect(interval?.[1] ?? 0).toBeCloseTo(expected[1] ?? 0, 6);
  });
});

test('a boundary that is not a round number is rounded inwards, and satisfies the constraint as printed', () => {
  const solution = solved(worked, 'inbox.window', 'inbox.bytes <= 50 GB');
  const [to] = solution.intervals.map((interval) => interval.to);
  // 208,333.3 s
  expect(to?.value).toBeLessThanOrEqual(208_333.33);
  expect(to?.value).toBeGreaterThan(208_000);
  expect(to?.figure).toBeLessThanOrEqual(50e9);
  expect(solution.now).toEqual({ value: 604_800, figure: 145_152_000_000, holds: false });
});

describe('several intervals', () => {
  test('a limit on the duplicates of a slow message gives a minimum visibility timeout', () => {
    const given = { 'consumer.slowTime': '10 min', 'source.lease': '1 min' };
    // A copy begins for each lease before the work ends: five of them where the lease is two minutes.
    const [interval] = ends(solved(given, 'source.lease', 'lease.copies < 6'));
    expect(interval?.[0]).toBeCloseTo(120, 6);
    expect(interval?.[1]).toBeUndefined();
  });

  test('a fixed broker window accepts at least 700 a day in several ranges of the repeat period', () => {
    const given = { 'producer.brokerWindow': '2 min', 'producer.repeatPeriod': '1 min' };
    const { intervals } = solved(given, 'producer.repeatPeriod', 'repeats.acceptedPerDay >= 700/day');
    // 120 ≤ period · ceil(120 / period) ≤ 123.4: periods up to just above each divisor of the window.
    expect(intervals.length).toBeGreaterThan(3);
    const last = intervals.at(-1);
    expect(last?.from?.value).toBeCloseTo(120, 6);
    expect(last?.to?.value).toBeCloseTo(86_400 / 700, 1);
  });
});

describe('no solution', () => {
  test('names the closest value if none satisfies the constraint', () => {
    const solution = solved(worked, 'consumer.commitInterval', 'duplicates.total <= 1000 msg/day');
    expect(solution.intervals).toEqual([]);
    expect(solution.reason).toContain('No value of consumer.commitInterval');
    // What the producer repeats stays at any interval.
    expect(solution.closest?.figure).toBeCloseTo(86_400, 0);
  });

  test('names the missing input if the metric does not apply', () => {
    const solution = solved(worked, 'inbox.window', 'inbox.timeToFull >= 1 d');
    expect(solution.reason).toContain('inbox.freeDisk');
  });

  test('says so if the metric does not depend on the input', () => {
    expect(solved(worked, 'inbox.window', 'duplicates.hop1 <= 1 msg/day').reason).toContain('does not depend');
    const always = solved(worked, 'inbox.window', 'duplicates.hop1 <= 1M msg/day');
    expect(always.intervals).toEqual([{}]);
    expect(always.reason).toContain('does not depend');
  });

  test('says so if the input does not apply', () => {
    const solution = solved({}, 'source.partitions', 'inbox.rows <= 1M rows');
    expect(solution.reason).toBe('source.partitions does not count here: it does so only with source.kind: log.');
  });
});

test.each([
  'inbox.bytes <= 50 GB',
  'inbox.bytes * 2 <= 50 GB',
  '(inbox.bytes + 1 GB) / 2 < 20.7 GB',
  'duplicates.total / 3 <= 10k msg/day',
  'window.coverage >= 100%',
  '50 GB > inbox.bytes',
  'inbox.rows - 5 > 1M',
  'inbox.bytes == 50 GB',
  '50 GB != inbox.bytes',
])('an expression that is a valid budget is a valid constraint: %s', (expression) => {
  expect(readBudget({ expression, origin: { kind: 'flag', flag: '--budget' } }).ok).toBe(true);
  expect(readCondition(expression).ok).toBe(true);
});

test('== is solved where both sides are equal, and != excludes that value', () => {
  // 50 GB ÷ (100 a second · 120 B)
  const seconds = 50e9 / (100 * 120);
  const [only, ...others] = solved({}, 'inbox.window', 'inbox.bytes == 50 GB').intervals;
  expect(others).toEqual([]);
  expect(only?.from?.value).toBeCloseTo(seconds, 3);
  expect(only?.to?.value).toBeCloseTo(seconds, 3);
  const { intervals } = solved({}, 'inbox.window', 'inbox.bytes != 50 GB');
  expect(intervals).toMatchObject([{ to: {} }, { from: {} }]);
  expect(solved({}, 'inbox.window', 'inbox.bytesPerRow == 5 B/row')).toMatchObject({
    intervals: [],
    reason: expect.stringContaining('does not depend'),
  });
});

describe('an invalid constraint', () => {
  const problem = (text: string) => {
    const reading = readCondition(text);
    return reading.ok ? undefined : reading.problem;
  };
  test.each([
    ['inbox.byte <= 50 GB', 'unknown metric "inbox.byte"', 'inbox.bytes'],
    ['inbox.bytes <= 50', '"50" has no unit', '50 B'],
    ['inbox.bytes', 'has no comparison', undefined],
    ['inbox.bytes <= 7 d', 'compares inbox.bytes (a size, B) with 7 d', undefined],
    ['inbox.bytes <= inbox.rows', 'with inbox.rows (a number of rows, row)', undefined],
    ['', 'is empty', undefined],
    ['50 GB <= 60 GB', 'contains no metric', undefined],
    ['f(inbox.bytes) <= 50 GB', 'function calls are not supported', undefined],
  ])('%s', (text, message, suggestion) => {
    expect(problem(text)?.message).toContain(message);
    expect(problem(text)?.suggestion).toBe(suggestion);
  });
});

const compare = {
  '<=': (left: number, right: number) => left <= right,
  '>=': (left: number, right: number) => left >= right,
  '<': (left: number, right: number) => left < right,
  '>': (left: number, right: number) => left > right,
} as const;

test('every solution satisfies the constraint as printed, and a value just outside it does not', () => {
  const questions = fc.record({
    input: fc.constantFrom(
      'inbox.window',
      'workload.throughput',
      'workload.peakFactor',
      'inbox.rowSize',
      'consumer.commitInterval',
      'consumer.rebalanceRate',
      'producer.retryRate',
      'consumer.movedShare',
    ),
    figure: fc.constantFrom('inbox.bytes', 'inbox.peakBytes', 'duplicates.total', 'duplicates.worst', 'inbox.rows'),
    relation: fc.constantFrom('<=', '>=', '<', '>'),
    exponent: fc.double({ min: 0, max: 15, noNaN: true }),
  });
  const given = { ...worked, 'inbox.retention.interval': '1 min' };
  const profile = profileOf(given);
  const at = (path: string) => evaluateProfile(profile).vary([path]);
  fc.assert(
    fc.property(questions, ({ input, figure, relation, exponent }) => {
      const constraint: Constraint = {
        text: '',
        explain: () => undefined,
        figure,
        reads: [figure],
        wantsLess: relation === '<' || relation === '<=',
        measure: (read) => read(figure),
        holds: (read) => compare[relation](read(figure), 10 ** exponent),
      };
      const declaration = inputAt(input);
      if (declaration?.kind !== 'quantity') throw new Error(`${input} is no number`);
      const reading = at(input);
      const holds = (value: number): boolean => constraint.holds(reading(value)) === true;
      for (const { from, to } of solve(profile, input, constraint).intervals) {
        for (const end of [from, to].filter((candidate) => candidate !== undefined)) {
          const printed = parseQuantity(printQuantity(end.value, declaration.unit), declaration.unit);
          expect(printed.ok && holds(printed.value)).toBe(true);
        }
        if (to !== undefined && to.value < 1) expect(holds(to.value * 1.01)).toBe(false);
        if (to !== undefined && declaration.unit !== 'share') expect(holds(to.value * 1.01)).toBe(false);
        if (from !== undefined) expect(holds(from.value * 0.99)).toBe(false);
      }
    }),
    { numRuns: byEffort(40, 300), seed: 1 },
  );
});

import { expect, test } from 'vitest';
import { estimateDuplicates } from '../../../src/tools/observe/estimate.ts';
import { buildSummary } from '../../../src/tools/observe/summary.ts';
import { countedSummary } from './counted.ts';
import { generateLog, trueDuplicates } from './generated-log.ts';
import { fewBatches, naive, observedIn, ours, type Quality, qualityOf, rarelySeen, shapes } from './trials.ts';
import { sampleCases } from '../../sample-cases.ts';

const logs = 30;

/** At most 1% off beside what chance does to the mean, and an interval of 95% that holds at least 85% in so few logs. */
const isGood = ({ bias, error, coverage }: Quality): boolean => Math.abs(bias) <= 0.01 + 3 * error && holds(coverage);
const holds = (coverage: number): boolean => coverage >= 0.85;

test.each(sampleCases(Object.entries(shapes), 3))(
  'is unbiased and its intervals cover the true rate for %s',
  (_name, { shape, windows }) => {
    for (const quality of qualityOf(ours, shape, windows, logs)) {
      expect(quality).toSatisfy(isGood);
      // An interval that holds always may be one that says nothing; chance alone must not explain the bias away.
      expect(quality.error).toBeLessThan(0.2);
    }
  },
);

test.each(['everything at once', 'rare large batches'] as const)(
  'a naive count fails the same check for %s',
  (name) => {
    const { shape, windows } = shapes[name];
    for (const quality of qualityOf(naive, shape, windows.slice(1), logs)) expect(quality).not.toSatisfy(isGood);
  },
);

test('intervals cover the true rate when late duplicates are rare, unlike naive intervals', () => {
  const { shape, windows } = rarelySeen;
  expect(qualityOf(ours, shape, windows, 2 * logs)).toEqual([
    expect.objectContaining({ coverage: expect.toSatisfy(holds) }),
  ]);
  expect(qualityOf(naive, shape, windows, 2 * logs)).not.toEqual([
    expect.objectContaining({ coverage: expect.toSatisfy(holds) }),
  ]);
});

test('intervals cover a few large batches, or a note warns of a single burst', () => {
  const { shape, window } = fewBatches;
  const truth = trueDuplicates({ ...shape, seed: 0 }, window, shape.days * 86_400);
  const found = Array.from({ length: 2 * logs }, (_, seed) => {
    const { windows, notes } = observedIn(generateLog({ ...shape, seed: seed + 1 }));
    const told = windows.find(({ seconds }) => seconds === window);
    const { low, likely, high } = told?.escaping ?? { low: 0, likely: 0, high: 0 };
    const isSaid = likely === 0 || notes.some((note) => note.includes('came in a single burst'));
    return { isSaid, isHeld: low <= truth && truth <= high };
  });
  const unsaid = found.filter(({ isSaid }) => !isSaid);
  expect(unsaid.length).toBeGreaterThan(logs);
  expect(unsaid.filter(({ isHeld }) => isHeld).length / unsaid.length).toSatisfy(holds);
  expect(found.filter(({ isHeld }) => !isHeld).length).toBeGreaterThan(0);
});

test.each([
  [
    'a week',
    { days: 7, rate: 0.05, retries: { share: 0.01, mean: 20 }, deadLetters: { perDay: 2, batch: 9, again: [1] } },
  ],
  ['a day', { days: 1, rate: 0.1, heavyTail: { share: 0.005, exponent: 1.2 }, deadLetters: { perDay: 1, batch: 20 } }],
  ['an hour', { days: 1 / 24, rate: 0.1, heavyTail: { share: 0.1, exponent: 0.4 } }],
])('in %s, caught and missed add up, and a longer window never misses more', (_name, shape) => {
  for (let seed = 1; seed <= 10; seed++) {
    const summary = buildSummary(countedSummary(generateLog({ ...shape, seed })));
    const { duplicates, windows } = estimateDuplicates(summary, { version: 'test', window: 70_000 });
    let before = { likely: duplicates.share.likely, high: Infinity };
    for (const { caught, escaping, sliding } of windows) {
      expect(caught.likely + escaping.likely).toBeCloseTo(duplicates.share.likely, 12);
      for (const { low, likely, high } of [caught, escaping])
        expect([low, likely, high]).toEqual([low, likely, high].toSorted((one, other) => one - other));
      expect(escaping.likely).toBeLessThanOrEqual(before.likely);
      expect(escaping.high).toBeLessThanOrEqual(before.high);
      expect(sliding).toBeLessThanOrEqual(escaping.likely + 1e-12);
      before = escaping;
    }
  }
});

import { expect, test } from 'vitest';
import { observeFile } from './small-log.ts';

const start = Date.UTC(2025, 6, 15);

const toLog = (length: number, event: (index: number) => readonly [key: number, milliseconds: number]): string =>
  `id,ts\n${Array.from({ length }, (_, index) => event(index))
    .map(([key, milliseconds]) => `${key},${start + milliseconds}\n`)
    .join('')}`;

test.each([
  [900, '15 h'],
  [990, '16 h'],
  [600, '10 h'],
])('reports the uncorrected rate for 1,000 events whose keys repeat after %d', async (keys, delay) => {
  const { duplicates, throughput, notes } = await observeFile(toLog(1000, (index) => [index % keys, index * 60_000]));
  expect(duplicates.share.likely).toBeCloseTo((1000 - keys) / keys, 9);
  expect(duplicates.share.high).toBeLessThanOrEqual(1);
  expect(throughput.mean).toBeCloseTo(keys / (999 * 60), 9);
  expect(notes.join(' ')).toContain(`too short for a delay of about ${delay}`);
});

test('short delays do not reduce the throughput of a short log', async () => {
  // 400 messages in 40 s, of which every fourth is repeated after 8 ms.
  const log = toLog(500, (index) =>
    index < 400 ? [index, index * 100] : [(index - 400) * 4, (index - 400) * 400 + 8],
  );
  const { duplicates, throughput } = await observeFile(log);
  expect(duplicates.share.likely).toBeCloseTo(0.25, 3);
  expect(throughput.mean).toBeCloseTo(400 / 39.9, 2);
});

test('the confidence interval of a tiny log is capped at the rate of its most frequent key', async () => {
  const { duplicates } = await observeFile(toLog(3, (index) => [index >> 1, index * 60_000]));
  expect(duplicates.share.high).toBe(1);
});

import { expect, test } from 'vitest';
import { SplitMix64 } from '../../../src/model/explore/draws.ts';
import { observeFile } from './small-log.ts';

async function observeKeys(nextKey: (draw: (limit: number) => number) => string): Promise<unknown> {
  const random = new SplitMix64(5);
  const draw = (limit: number): number => Math.floor(random.next() * limit);
  const lines = Array.from({ length: 2880 }, (_, minute) => `${nextKey(draw)},${1_752_570_000 + minute * 60}\n`);
  return (await observeFile(`id,ts\n${lines.join('')}`)).key;
}

test.each([
  { name: 'counters that gain digits', streams: 18, start: 0, latePercent: 0 },
  { name: 'late duplicates of keys from before the log', streams: 18, start: 500_000, latePercent: 5 },
  { name: 'few keys each', streams: 96, start: 500_000, latePercent: 1 },
])('counts $streams interleaved streams with $name', async ({ streams, start, latePercent }) => {
  const counters = new Map<number, number>();
  const key = await observeKeys((draw) => {
    const stream = draw(streams);
    if (draw(100) < latePercent) return `p${stream}-${start - draw(10_000)}`;
    counters.set(stream, (counters.get(stream) ?? start) + 1);
    return `p${stream}-${counters.get(stream)}`;
  });
  expect(key).toMatchObject({ order: 'interleaved', streams });
});

test('keys with a few prefixes and random suffixes are classified as random', async () => {
  expect(await observeKeys((draw) => `p${draw(18)}-${draw(1e9)}`)).toMatchObject({ order: 'random' });
});

import { expect, it } from 'vitest';
import { fromFragment, toFragment } from '../../src/page/link.ts';

const base = { inputs: new Map() };

it.each([undefined, 'telemetry'])('a URL fragment preserves any text of any input, with the preset %s', (preset) => {
  const changes = new Map([
    ['workload.throughput', '2k msg/s'],
    ['horizons.retryDelays', '30 s, 5 min & 50% = #1'],
    ['inbox.window', ''],
  ]);
  expect(fromFragment(toFragment({ preset, changes }, base), base)).toEqual({ preset, changes, samePage: true });
});

it('a fragment without edits is empty, and a section id is not parsed as an edit', () => {
  expect(toFragment({ changes: new Map() }, base)).toBe('');
  expect(fromFragment('#findings', base)).toBeUndefined();
});

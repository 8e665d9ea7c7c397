import { describe, expect, test } from 'vitest';
import { loadProfile, plan, type ProfileValues } from '../../../src/index.ts';
import { runInMemory } from '../../cli/program.ts';

/** A size in hours of mean traffic. */
function countHours(id: string, values: ProfileValues, peakFactor = 3): number {
  const text = `{ workload: { throughput: 100/s, peakFactor: ${peakFactor} }, source: { system: sqs }, effect: { system: postgres },
    design: inbox-table, inbox: { rowSize: 100 B }, provision: { headroom: 0% } }`;
  return (plan(loadProfile({ text, values })).figures.get(id)?.value ?? Number.NaN) / (100 * 100 * 3600);
}

describe.each([
  ['an inbox', {}],
  ['an inbox on MySQL', { effect: { system: 'mysql' } }],
  ['claims', { design: 'claim' }],
])('%s with a peak of three times the mean', (_name, design) => {
  test.each([
    ['1 h', 'none', 3, 3],
    ['12 h', 'none', 24, 30],
    ['2 d', 'none', 48, 60],
    ['6 d', 'none', 144, 168],
    ['7 d', 'none', 168, 168],
    ['2 h', '1 h', 9, 9],
    ['7 d', '3 d', 240, 168 + 90],
  ])('a window of %s and an outage of %s hold %d h, and %d h on weekdays', (window, outage, data, disk) => {
    const values = { ...design, inbox: { window }, horizons: { outage } };
    expect(countHours('provision.dataBytes', values)).toBeCloseTo(data, 2);
    expect(countHours('provision.diskBytes', values)).toBeCloseTo(disk, 2);
  });
});

test('even traffic needs no extra disk for weekdays', () => {
  expect(countHours('provision.diskBytes', { inbox: { window: '2 d' } }, 1)).toBeCloseTo(48, 2);
});

test('keys in Redis need memory for the peak', () => {
  const values = { effect: { system: 'redis' }, inbox: { window: '1 h' } };
  expect(countHours('provision.memoryBytes', values) / countHours('provision.memoryBytes', values, 1)).toBeCloseTo(3);
});

// 1,500/s × 12 min × 1.1, then 500/s × 10 d, × 2 d × 1.25, and 1,500/s × 3 h, each at 200 B.
test.each([
  ['kafka --peak 3x --design stored-offsets --window 12min', 'disk (238 MB at peak'],
  ['sqs --design inbox-table --window 7d --set horizons.outage=3d', 'disk (86.4 GB after 3 d of outage'],
  ['rabbitmq --design inbox-table --window 2d --peak 3x', 'disk (21.6 GB on busy days'],
  [
    'rabbitmq --design inbox-table --window 2h --peak 3x --set horizons.outage=1h',
    '3.24 GB after 1 h of outage at peak',
  ],
])('the full report names what the disk is for: %s', async (flags, words) => {
  const { stdout } = await runInMemory(
    `plan --full --database postgres --throughput 500/s --row-size 200B --source ${flags}`.split(' '),
  );
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(words);
});

test('a backlog does not multiply the fixed overhead of a small table', () => {
  const text = `{ workload: { throughput: 1/min }, source: { system: sqs }, effect: { system: postgres },
    design: inbox-table, horizons: { outage: 1 d } }`;
  const sizes = ['5 min', '1 h', '12 h'].map(
    (window) =>
      plan(loadProfile({ text, values: { inbox: { window } } })).figures.get('provision.dataBytes')?.value ?? 0,
  );
  expect(sizes).toEqual(sizes.toSorted((a, b) => a - b));
  expect(sizes[0]).toBeGreaterThan(1440 * 150);
});

import { expect, test } from 'vitest';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const run = async (line: string, cwd = folderWith({})): Promise<string> =>
  (await runInMemory(line.split(' '), { cwd })).stdout;
const countLines = (text: string): number => text.trimEnd().split('\n').length;
const listSteps = (markdown: string): string =>
  Array.from(markdown.matchAll(/^\| (\d[^|]*) \|/gm), ([, step]) => step).join('; ');

const ledger = '--preset payments-ledger';
const failing = '--source sqs --database postgres --throughput 2000/s --stable-event-time --design inbox --window 1h';

test.each([
  `${ledger} --cost aws-rds`,
  '--source kafka --database postgres --throughput 2000/s --rebalance-rate 20/day',
  '--source sqs --database dynamodb --throughput 500/s --cost aws',
  '--source sqs --database mysql --effect call --throughput 1M/day',
  failing,
])('the full report for %s starts with the summary, and gives no alternative a ✓', async (flags) => {
  const [summary, full] = [await run(`plan ${flags}`), await run(`plan ${flags} --full`)];
  expect(full.split('\n').slice(0, 4)).toEqual(summary.split('\n').slice(0, 4));
  expect(/\nAlternatives.*?\n\n/s.exec(full)?.[0]).toMatch(/^[^✓]+$/);
});

test('a failing review names the problem, shows missed duplicates as unknown, and draws the fixed design', async () => {
  const [yours, recommended] = (await run(`plan ${failing} --format md`)).split('**Your design, with the fix');
  expect(yours).toContain('<b>Missed duplicates</b><br><b>unknown</b><br><i>The window of 1 h is too short');
  expect(recommended).toContain('inbox table (window 14 d)');
  expect(yours).toContain('**Failure:** The window of 1 h is too short');
});

test.each([
  ['workload.throughput=30/s..1000/s', '30 msg/s; 50 msg/s; 100 msg/s; 200 msg/s; 500 msg/s; 1,000 msg/s'],
  [
    'workload.throughput=1M/day..10M/day',
    '1,000,000 msg/day; 2,000,000 msg/day; 5,000,000 msg/day; 10,000,000 msg/day',
  ],
  ['inbox.window=6h..7d', '6 h; 12 h; 1 d; 2 d; 3 d; 5 d; 7 d'],
  ['inbox.window=1h..7d --steps 4', '1 h; 6 h; 1 d; 7 d'],
  ['source.partitions=2..4', '2 partitions; 3 partitions; 4 partitions'],
  ['consumer.movedShare=0%..70%', '0%; 10%; 20%; 30%; 40%; 50%; 60%; 70%'],
])('a sweep over %s has round steps', async (range, steps) => {
  expect(listSteps(await run(`sweep ${ledger} --format md --vary ${range}`))).toBe(steps);
});

test('a sweep overrides the flag of its input, and finds where the design changes', async () => {
  const text = await run(`sweep ${ledger} --throughput 5/s --vary workload.throughput=100/s..5000/s`);
  // 1,000/s × 7 d × 120 B, and 2,000/s × 12 min × 1.1 × 120 B. An inbox is small up to 1,000 rows/s.
  expect(text).toMatch(/1,000 msg\/s +inbox table .* 72\.6 GB.*\n +2,000 msg\/s +offsets \+ dedup table .* 190 MB/);
  expect(text).toContain('From about 1,000 msg/s');
});

test('a sweep marks the steps that fail, and says why once', async () => {
  const text = await run(`sweep ${failing} --vary inbox.window=3d..5d --steps 2`);
  expect(text).toMatch(/3 d +✗ inbox table.*\n +5 d +inbox table[^]*✗ At 3 d: The window of 3 d is too short/);
});

test('CSV keeps its 20 points, and has the headline figures', async () => {
  const csv = await run(`sweep ${ledger} --vary inbox.window=1h..30d --format csv`);
  expect([countLines(csv), ...csv.split(',').slice(1, 5)]).toEqual([
    21,
    'duplicates [msg/day]',
    'window [s]',
    'rows [row]',
    'size [B]',
  ]);
});

test('sensitivity gives the size range of the selected design', async () => {
  const text = await run(`sensitivity ${ledger} --throughput 1000/s..3000/s --retry-rate 0.02%..0.2%`);
  const [, low, high] = /size: 190 MB \((\d+) MB to (\d+) MB\), due to throughput\./.exec(text) ?? [];
  // The 5th and 95th percentiles are 1,100 and 2,900 msg/s, and each takes 12 min × 1.1 × 120 B.
  expect(Number(low) / (1100 * 0.09504)).toBeCloseTo(1, 1);
  expect(Number(high) / (2900 * 0.09504)).toBeCloseTo(1, 1);
  expect(text).not.toContain('inbox');
});

test('diff is short even for unrelated services, and --full has the rest', async () => {
  const line = 'diff preset:payments-ledger preset:sqs-fifo-to-dynamodb';
  expect(countLines(await run(line))).toBeLessThanOrEqual(40);
  expect(await run(`${line} --full`)).toMatch(/\nFindings\n[^]*\nInputs\n[^]*\nMetrics\n/);
});

test('diff and the comment of check have the same table', async () => {
  const base = 'extends: payments-ledger\n';
  const cwd = folderWith({ 'base/s/a.yaml': base, 's/a.yaml': `${base}workload: {throughput: 4000/s}` });
  const [table = ''] = /(?:^\|.*\n)+/m.exec(await run('diff base/s/a.yaml s/a.yaml --format md', cwd)) ?? [];
  expect(table).toContain('| size | 190 MB | 380 MB |');
  expect(await run('check s --baseline base/s --format md', cwd)).toContain(table);
});

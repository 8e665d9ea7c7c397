import { describe, expect, test } from 'vitest';
import type { SolveDocument } from '../../../src/index.ts';
import { runInMemory } from '../program.ts';

const worked = ['--preset', 'payments-ledger'];

describe('solve', () => {
  test('finds the longest window that fits, and prints the metric at that window', async () => {
    const { code, stdout, stderr } = await runInMemory([
      'solve',
      'inbox.window',
      ...worked,
      '--such-that',
      'inbox.bytes <= 50 GB',
    ]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toBe(
      [
        'window at most 2.411 d',
        '  at 2.411 d: inbox.bytes = 50 GB',
        '  currently 7 d: inbox.bytes = 145 GB (condition not met)',
        '',
      ].join('\n'),
    );
  });

  test('the printed value is a valid input and satisfies the condition', async () => {
    const planned = await runInMemory(['plan', ...worked, '--window', '2.411 d', '--format', 'json']);
    const { figures }: { figures: Record<string, { value: number }> } = JSON.parse(planned.stdout);
    expect(figures['inbox.bytes']?.value).toBeLessThanOrEqual(50e9);
  });

  test('prints plain numbers in JSON', async () => {
    const { stdout } = await runInMemory([
      'solve',
      'workload.throughput',
      ...worked,
      '--such-that',
      'inbox.bytes <= 72.576 GB',
      '--format',
      'json',
    ]);
    expect(JSON.parse(stdout)).toMatchObject({
      schema: 'dedup-planner/solution/v1',
      input: 'workload.throughput',
      unit: 'msg/s',
      figure: 'inbox.bytes',
      figureUnit: 'B',
      solved: true,
      intervals: [{ to: { value: 1000, figure: 72_576_000_000 } }],
    });
  });

  test('without a solution, prints the closest value and exits with 1', async () => {
    const { code, stdout, stderr } = await runInMemory([
      'solve',
      'consumer.commitInterval',
      ...worked,
      '--such-that',
      'duplicates.total <= 1000 msg/day',
    ]);
    expect({ code, stderr }).toEqual({ code: 1, stderr: '' });
    expect(stdout).toContain('No value of commit-interval satisfies duplicates.total <= 1000 msg/day');
    // 86,400 of the publish hop, and 20 rebalances a day that each replay half of 1 ms at 2,000 msg/s.
    expect(stdout).toContain('closest at 1 ms: duplicates.total = 86,420 msg/day');
  });

  test.each<[string, string[], string]>([
    ['no input', [], 'missing INPUT argument'],
    ['an input that is mistyped', ['inbox.windw', '--such-that', 'inbox.bytes <= 1 GB'], 'did you mean window?'],
    [
      'an input that is no number',
      ['effect.kind', '--such-that', 'inbox.bytes <= 1 GB'],
      'effect.kind because it is not numeric',
    ],
    ['no condition', ['inbox.window'], '--such-that: this option is required'],
    ['a figure that is mistyped', ['inbox.window', '--such-that', 'inbox.byts <= 1 GB'], 'did you mean inbox.bytes?'],
    ['a limit without a unit', ['inbox.window', '--such-that', 'inbox.bytes <= 50'], 'has no unit'],
    ['a condition that is none', ['inbox.window', '--such-that', 'small'], 'unknown metric "small"'],
  ])('%s is a usage error', async (_about, argv, words) => {
    const { code, stdout, stderr } = await runInMemory(['solve', ...argv, ...worked]);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toContain(words);
  });
});

test('solve echoes a daily throughput as it was stated', async () => {
  const { stdout } = await runInMemory(
    'solve workload.throughput --source sqs --throughput 717121/day --such-that inbox.bytes<=50GB'.split(' '),
  );
  expect(stdout).toContain('currently 717,121 msg/day:');
});

describe('solve for a design that the planner chose', () => {
  const offsets = 'stored offsets + idempotent producer + dedup table';
  const kafka = '--source kafka --database postgres --row-size 200B';
  // A dedup table holds its window, and a tenth of it in expired rows.
  const rowsThatFit = 100e9 / (200 * 1.1);

  async function solve(line: string, size = '100GB') {
    const words = `solve ${line} ${kafka} --such-that size<=${size}`.split(' ');
    const { intervals, reason }: SolveDocument = JSON.parse((await runInMemory([...words, '--json'])).stdout);
    expect(intervals).toHaveLength(1);
    expect((await runInMemory(words)).stdout.replaceAll(/\s+/g, ' ')).toContain(reason);
    return { limit: Number(intervals[0]?.to?.value), reason };
  }

  test('holds the design and its window, and says so', async () => {
    const { limit, reason } = await solve('throughput --throughput 2000/s');
    expect(limit).toBe(Math.floor(rowsThatFit / 86_400));
    expect(reason).toContain(`Design: ${offsets}, as recommended today, with its window of 1 d.`);
  });

  test('holds an inbox beyond the rate at which it is recommended', async () => {
    const { limit, reason } = await solve('throughput --throughput 300/s', '200GB');
    expect(limit).toBe(Math.floor((10 * 200e9) / (200 * 14 * 86_400)) / 10);
    expect(reason).toContain('Design: inbox table, as recommended today, with its window of 14 d.');
    expect(reason).toContain(`At the limit, plan would recommend another design: ${offsets}.`);
  });

  test('lets the window follow the delay that it solves for', async () => {
    const { limit, reason } = await solve('resend-delay --throughput 2000/s');
    // The window is the delay and a margin of 20%.
    expect((1.2 * limit) / (rowsThatFit / 2000)).toBeCloseTo(1, 2);
    expect(reason).toContain('Its window follows this delay.');
  });

  test('answers for the window of the dedup table', async () => {
    const { limit, reason } = await solve('window --throughput 2000/s');
    expect(limit / (rowsThatFit / 2000)).toBeCloseTo(1, 2);
    expect(reason).toContain('The window is that of its dedup table. For an inbox, add --design inbox-table.');
  });
});

describe('solve judges its condition as a budget', () => {
  const inbox = '--source sqs --database postgres --throughput 50/s --design inbox-table'.split(' ');
  const example = '--throughput 2000/s --commit-interval 5s --rebalance-rate 20/day --retry-rate 0.05%'.split(' ');
  const uncleaned = [...inbox, '--window', 'forever'];
  const solveFor = async (input: string, service: string[], condition: string): Promise<SolveDocument> =>
    JSON.parse((await runInMemory(['solve', input, ...service, '--such-that', condition, '--json'])).stdout);

  test.each([
    ['writes * 1.1 <= 110 rows/s', inbox, 'met'],
    ['110 rows/s >= writes * 1.1', inbox, 'met'],
    ['writes * 1.1 > 110 rows/s', inbox, 'broken'],
    ['duplicates <= 500000 msg/day', example, 'unknown'],
    ['duplicates <= 100000 msg/day', example, 'broken'],
    ['duplicates >= 100000 msg/day', example, 'met'],
    ['size <= 10 TB', uncleaned, 'broken'],
  ])('%s', async (condition, service, outcome) => {
    const { stdout } = await runInMemory(['plan', ...service, '--budget', condition, '--json']);
    expect(JSON.parse(stdout)).toMatchObject({ budgets: [{ outcome }] });
    const { now } = await solveFor('throughput', service, condition);
    expect(now.holds).toBe(outcome === 'unknown' ? undefined : outcome === 'met');
  });

  test('and says why it cannot be decided', async () => {
    expect(await solveFor('throughput', example, 'duplicates <= 500000 msg/day')).toMatchObject({
      solved: false,
      reason: expect.stringContaining('duplicates is only a lower bound'),
    });
  });

  test('which the missing rate decides, if that is the input', async () => {
    // 172.8 million messages a day, of which 186,400 are repeated already: 0.5% more are 864,000.
    const { intervals } = await solveFor('producer.upstreamRetryRate', example, 'duplicates <= 1050400 msg/day');
    expect(intervals.at(-1)?.to?.value).toBeCloseTo(0.005, 4);
  });
});

test.each([
  'solve source.commitInterval --such-that size<1GB',
  'solve window --such-that source.commitInterval<1s',
  'sweep --vary source.commitInterval=1s..5s',
  'explain source.commitInterval',
])('%s names the current path', async (line) => {
  expect(await runInMemory([...line.split(' '), ...worked])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('source.commitInterval is now consumer.commitInterval'),
  });
});

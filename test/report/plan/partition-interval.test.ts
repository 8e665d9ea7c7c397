import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadProfile, plan, renderDdl, renderMarkdown, renderText, summarize } from '../../../src/index.ts';
import { quantity } from '../../../src/model/inputs.ts';
import { answerOf } from '../../../src/report/answer/index.ts';
import { renderRegions } from '../../../src/report/html/regions.ts';
import { renderSizeChart } from '../../../src/report/html/size-chart.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import type { Given } from '../../model/given.ts';
import { combine, selectPairs } from '../../sample-cases.ts';

const [hour, day] = [3600, 86_400];

const planWith = (values: Given) => plan(loadProfile({ values }), { details: false });
const unwrap = (text: string): string => text.replaceAll(/\s+/g, ' ');
const say = (values: Given): string => unwrap(renderText(planWith(values), { width: 200 }));

async function run(line: string, cwd = folderWith()) {
  const { code, stdout, stderr } = await runInMemory(line.split(' '), { cwd, terminal: 200, env: { NO_COLOR: '1' } });
  return { code, stdout: unwrap(stdout), stderr: unwrap(stderr) };
}

const toLine = (values: Given): string =>
  Object.entries(values)
    .map(([key, value]) => `--set ${key}=${value}`)
    .join(' ');

/** What the planner chooses besides the interval. */
function readChoices(values: Given) {
  const planned = planWith(values);
  const { recommended, window } = summarize(planned);
  return {
    design: String(recommended),
    window: `${window}s`,
    'inbox.messagesPerTransaction': String(quantity(planned.profile, 'inbox.messagesPerTransaction') ?? 1),
    'provision.shards': String(quantity(planned.profile, 'provision.shards') ?? 1),
  };
}

/** The rule, applied to two plans in which everything is stated. */
function deservesHours(values: Given): boolean {
  const choices = readChoices(values);
  const window = Number.parseFloat(choices.window);
  const isProven = values['database'] === 'postgres' && window <= 30 * day;
  if (choices.design !== 'time-partitioned-inbox' || window < 3 * day || !isProven) return false;
  const [daily = 0, hourly = 0] = ['1d', '1h'].map((interval) => {
    const { iops } = summarize(planWith({ ...values, ...choices, 'partition-interval': interval }));
    return Number(iops) * Number(choices['provision.shards']);
  });
  return daily - hourly >= 1000 && hourly <= (2 / 3) * daily;
}

const sources: readonly Given[] = [
  { source: 'sqs' },
  { source: 'rabbitmq' },
  { source: 'pubsub' },
  { source: 'kafka' },
  { source: 'kafka', 'resend-delay': '5d' },
  { source: 'kinesis', 'consumer.framework': 'lambda', partitions: '400' },
];
const extras: readonly Given[] = [
  { window: '5d' },
  { window: '2d', redrive: '1d', replay: '1d', 'source-retention': '1d', 'resend-delay': '1d' },
  { redrive: '14d' },
  { window: '30d' },
  { window: '31d' },
  { 'inbox.key.order': 'time-ordered' },
  { peak: '3' },
];
const rates = [50, 1300, 1400, 2000, 10_000, 200_000];
const grid = [
  ...selectPairs(combine(sources, ['postgres', 'mysql', 'sqlserver'], rates, [{}])),
  ...selectPairs(combine(sources.slice(0, 1), ['postgres'], [2000, 10_000], extras)),
].map(([source, database, rate, extra]): Given => ({ ...source, database, throughput: `${rate}/s`, ...extra }));

const readArrow = (text: string): string | undefined =>
  /→ (?:hourly partitioned inbox|inbox, hourly) (.*?\*)/.exec(text)?.[1];
const readLoad = (text: string): string | undefined => / Provision (.*? IOPS)/.exec(text)?.[1];

test('the test cases include services with and without a large saving from hourly partitions', () => {
  const count = grid.filter(deservesHours).length;
  expect([count > 10, grid.length - count > 10]).toEqual([true, true]);
});

test.each(grid)('hourly partitions are recommended exactly where they save enough: %j', async (values) => {
  const isHourly = deservesHours(values);
  const planned = planWith(values);
  const summary = summarize(planned);
  expect(summary.recommendedInterval).toBe(isHourly ? hour : null);
  const text = say(values);
  const flags = /Use hourly partitions \((.*?)\)/.exec(text)?.[1];
  expect(flags !== undefined).toBe(isHourly);
  if (flags === undefined) return;

  expect(summarize(planWith({ ...values, cost: 'aws' })).recommendedInterval).toBe(hour);
  expect(text).toContain(`Next: dedup-planner ddl ${flags} with`);
  const followed = await run(`plan ${toLine(values)} ${flags}`);
  expect([readArrow(followed.stdout), readLoad(followed.stdout)]).toEqual([readArrow(text), readLoad(text)]);
  expect([readArrow(text), readLoad(text)]).not.toContain(undefined);
  const shards = /provision\.shards=(\d+)/.exec(flags)?.[1];
  expect(readChoices({ ...values, 'partition-interval': '1h', ...(shards && { 'provision.shards': shards }) })).toEqual(
    readChoices(values),
  );

  // Without the flag, the figures, the findings and the table are those of daily partitions.
  const daily = planWith({ ...values, 'partition-interval': '1d' });
  const { comparison: _rows, recommendedInterval: _interval, ...figures } = summary;
  expect(summarize(daily)).toMatchObject(figures);
  expect(text).toContain(
    `default daily ones need ${/→ partitioned inbox.*?B (\S+) (?:within|\d+ d)/.exec(say({ ...values, 'partition-interval': '1d' }))?.[1]} IOPS`,
  );
  expect(renderDdl(planned)).toMatch(/PRIMARY KEY \([^)]*event_date/);
});

const queue = '--source sqs --database postgres --throughput 10000/s';

describe('a service on SQS at 10,000 msg/s', () => {
  test('is priced with hourly partitions, which cost a third', async () => {
    expect((await run(`plan ${queue} --cost aws --fail-on warning`)).code).toBe(0);
    expect((await run(`plan ${queue} --cost aws`)).stdout).toMatch(/→ hourly partitioned inbox [^$]*\$704 /);
    expect((await run(`plan ${queue} --cost aws --partition-interval 1d`)).stdout).toMatch(
      /→ partitioned inbox [^$]*\$2,268 /,
    );
  });

  test('gets the interval in a saved profile, and then in its SQL and budgets', async () => {
    const cwd = folderWith();
    await run(`plan ${queue} -o service.yaml`, cwd);
    expect(readFileSync(join(cwd, 'service.yaml'), 'utf8')).toContain('partition-interval: 1 h');
    expect(await run('ddl service.yaml', cwd)).toMatchObject({
      stdout: expect.stringContaining('PRIMARY KEY (event_slot, message_key)'),
      stderr: '',
    });
    expect((await run('check service.yaml --budget iops<=2000', cwd)).code).toBe(0);
  });

  test.each(['', ' --design time-partitioned-inbox'])(
    'keeps daily partitions until it states others%s',
    async (design) => {
      const { code, stdout, stderr } = await run(`ddl ${queue}${design}`);
      expect([code, stdout]).toEqual([0, expect.stringContaining('PRIMARY KEY (event_date, message_key)')]);
      for (const text of [stdout, stderr]) expect(text).toContain('--partition-interval 1h');
      expect((await run(`ddl ${queue}${design} --partition-interval 1d`)).stderr).toBe('');

      const failed = await run(`plan ${queue}${design} --budget iops<=2000`);
      expect([failed.code, failed.stdout]).toEqual([
        1,
        expect.stringContaining('(--partition-interval 1h) would lower'),
      ]);
      expect((await run(`plan ${queue}${design} --budget iops<=2000 --partition-interval 1h`)).code).toBe(0);
      expect((await run(`plan ${queue}${design} --budget rows<=5`)).stdout).not.toContain('would lower this');
    },
  );

  test('is shown the saving if it states its design, and is saved without the interval', async () => {
    const cwd = folderWith();
    const line = `plan ${queue} --design time-partitioned-inbox`;
    const { stdout } = await run(line);
    expect(stdout).toMatch(
      /→ partitioned inbox .* 8,600 .*Saving .*--partition-interval 1h\) lowers the IOPS to 1,400/,
    );
    expect((await run(`${line} --partition-interval 1h`)).stdout).toMatch(
      /→ hourly partitioned inbox \S+ 925 GB 1,400/,
    );
    await run(`${line} -o service.yaml`, cwd);
    expect(readFileSync(join(cwd, 'service.yaml'), 'utf8')).toContain('partition-interval: 1 d');
  });

  test('says that its ranges assume daily partitions, and mentions no fix', async () => {
    const line = `plan ${queue.replace('10000/s', '8000/s..12000/s')} --samples 100`;
    expect((await run(line)).stdout).toMatch(/Ranges [^:]* TB with daily partitions\./);
    const planned = planWith({ source: 'sqs', database: 'postgres', throughput: '10000/s' });
    const page = [renderRegions(planned).answer.text, renderRegions(planned).scope.text];
    const texts = [...page, renderText(planned, { full: true }), renderMarkdown(planned)];
    expect(texts.join(' ')).not.toMatch(/the fix/i);
  });

  test('is advised to use hourly partitions before a larger database', async () => {
    const line = `plan ${queue} --set provision.existing.iops=3000`;
    expect((await run(line)).stdout).toMatch(/Fix: Use hourly partitions, or .*Next: .*--partition-interval 1h/);
    expect((await run(`${line} --partition-interval 1h --fail-on warning`)).code).toBe(0);
  });
});

describe('the limit of partitions', () => {
  const rule = 'window.too-many-partitions';
  const inbox = { source: 'sqs', throughput: '50/s', design: 'time-partitioned-inbox', 'partition-interval': '1h' };

  // The table also has the partition that is expiring, 49 of the present and future, and on MySQL one that stays empty.
  test.each([
    ['mysql', '8142h', true],
    ['mysql', '8143h', false],
    ['mysql', '400d', false],
    ['sqlserver', '400d', true],
    ['sqlserver', '700d', false],
  ])('%s with hourly partitions for %s is safe: %s', (database, window, isSafe) => {
    const { findings, verdict } = planWith({ ...inbox, database, window });
    expect([verdict.safe, findings.some((each) => each.rule === rule)]).toEqual([isSafe, !isSafe]);
  });

  test('has a fix that keeps the window', () => {
    const values = { ...inbox, database: 'mysql', window: '400d' };
    expect(say(values)).toContain('plan again with --partition-interval 1d');
    expect(planWith({ ...values, 'partition-interval': '1d' }).verdict.safe).toBe(true);
  });
});

describe('next to stored offsets', () => {
  const log = { source: 'kafka', database: 'postgres', partitions: '12', 'row-size': '150B' };
  const cases = selectPairs(combine(['postgres', 'mysql'], [400, 800, 2000, 10_000], ['1d', '3d', '7d']));

  test.each(cases)(
    '%s at %i msg/s and %s lists a safe inbox, with the same metrics as when it is stated',
    (database, rate, window) => {
      const values = { ...log, database, throughput: `${rate}/s`, window };
      const row = summarize(planWith(values)).comparison.findLast(
        ({ partitionInterval }) => partitionInterval !== null,
      );
      // Kafka retains 7 d, and a replay can go back that far.
      expect(row).toMatchObject({ window: 7 * day, rows: rate * 7 * day, misses: [] });
      const stated = { ...values, design: 'time-partitioned-inbox', window: '7d' };
      const [daily, hourly] = ['1d', '1h'].map((each) =>
        summarize(planWith({ ...stated, 'partition-interval': each })),
      );
      const saving = Number(daily?.iops) - Number(hourly?.iops);
      const isHourly = database === 'postgres' && saving >= Math.max(1000, Number(daily?.iops) / 3);
      const { size, iops, safe } = (isHourly ? hourly : daily) ?? {};
      expect([row?.size, row?.iops, safe]).toEqual([size, iops, true]);
      expect(say(values)).toMatch(/ (?:hourly partitioned inbox|partitioned inbox) [^→]* 7 d 7 d\*/);
    },
  );

  test('the plain inbox covers the replays if a resend can have a new event time', () => {
    const text = say({ ...log, throughput: '800/s', window: '3d', 'producer.stableEventTime': 'no' });
    expect(text).toMatch(/inbox table, your 3 d .* 3 d 3 d inbox table 483,840,000 72.6 GB \S+ 7 d 7 d/);
    expect(text).not.toContain('partitioned inbox');
  });

  test('JSON keeps the rows at the stated window, and appends the better one', () => {
    const { comparison } = summarize(planWith({ ...log, throughput: '2000/s', window: '3d' }));
    expect(comparison.map((row) => [row.key, row.window, row.partitionInterval, row.recommended])).toEqual([
      ['keyedInbox', 3 * day, null, false],
      ['storedPosition', null, null, false],
      ['storedPositionNarrow', 6 * hour, null, true],
      ['keyedInboxPartitioned', 3 * day, day, false],
      ['keyedInboxPartitioned', 7 * day, hour, false],
    ]);
  });

  test('the chart draws the inbox that covers the replays', () => {
    const planned = planWith({ ...log, throughput: '800/s', window: '3d' });
    const chart = unwrap(renderSizeChart(planned, answerOf(planned)).text.replaceAll(/<[^>]*>/g, ' '));
    // 800 msg/s × (7 d + 1 d) × 150 B
    expect(chart).toContain('Partitioned inbox 82.9 GB');
    expect(chart).not.toContain('not at this rate');
  });
});

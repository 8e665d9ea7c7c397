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
import { combine, sampleCases, selectPairs } from '../../sample-cases.ts';

const [hour, day] = [3600, 86_400];

const planWith = (values: Given) => plan(loadProfile({ values }), { details: false });
const unwrap = (text: string): string => text.replaceAll(/\s+/g, ' ');
const say = (values: Given): string => unwrap(renderText(planWith(values), { width: 200 }));

async function run(line: string, cwd = folderWith()) {
  const { code, stdout, stderr } = await runInMemory(line.split(' '), { cwd, terminal: 200, env: { NO_COLOR: '1' } });
  return { code, stdout: unwrap(stdout), stderr: unwrap(stderr) };
}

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

const stable = { 'stable-event-time': 'true' };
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
].map(([source, database, rate, extra]): Given => ({
  ...source,
  database,
  throughput: `${rate}/s`,
  ...stable,
  ...extra,
}));

const readStatedInterval = (values: Given): number | undefined => {
  const { provisioning, selected } = planWith(values);
  return provisioning.designs.find(({ key }) => key === selected.key)?.partitionInterval;
};

const readInterval = (values: Given): number | null | undefined =>
  summarize(planWith(values)).comparison.find(({ recommended }) => recommended)?.partitionInterval;

test('the test cases include services with and without a large saving from hourly partitions', () => {
  const count = grid.filter(deservesHours).length;
  expect([count > 10, grid.length - count > 10]).toEqual([true, true]);
});

test.each(sampleCases(grid, 3))('hourly partitions are recommended exactly where they save enough: %j', (values) => {
  const choices = readChoices(values);
  // The partitions of a window below 3 d are shorter than a day for another reason.
  const usual = choices.design === 'time-partitioned-inbox' ? readStatedInterval({ ...values, ...choices }) : null;
  const isHourly = deservesHours(values);
  expect(readInterval(values)).toBe(isHourly ? hour : usual);
  if (!isHourly) return;

  expect(readInterval({ ...values, cost: 'aws' })).toBe(hour);
  // The summary, the figures and the SQL are those of the plan in which everything is stated.
  const [planned, hourly] = [planWith(values), planWith({ ...values, ...choices, 'partition-interval': '1h' })];
  const { rows, size, disk, iops, vcpus } = summarize(hourly);
  expect(summarize(planned)).toMatchObject({ rows, size, disk, iops, vcpus });
  expect(say(values)).toMatch(/→ hourly partitioned inbox .*Create partitions of 1 h ahead/);
  expect(renderDdl(planned)).toMatch(/PRIMARY KEY \([^)]*event_slot/);

  // A stated design may be installed, so it keeps its key.
  expect(usual).toBe(day);
  expect(renderDdl(planWith({ ...values, ...choices }))).toMatch(/PRIMARY KEY \([^)]*event_date/);
});

const plain = '--source sqs --database postgres --throughput 10000/s --window 7d';
const queue = `${plain} --stable-event-time`;

describe('a service on SQS at 10,000 msg/s', () => {
  test('is priced with hourly partitions, which cost a third', async () => {
    expect((await run(`plan ${queue} --cost aws --fail-on warning`)).code).toBe(0);
    expect((await run(`plan ${queue} --cost aws`)).stdout).toMatch(/→ hourly partitioned inbox [^$]*\$704 /);
    expect((await run(`plan ${queue} --cost aws --partition-interval 1d`)).stdout).toMatch(
      /→ partitioned inbox [^$]*\$2,268 /,
    );
  });

  test('is only offered partitions without a stable event time', async () => {
    expect((await run(`plan ${plain} --cost aws`)).stdout).toMatch(
      /Decide first [^$]*\$704 [^:]*: --stable-event-time .* → inbox table [^$]*\$4,619 .* hourly partitioned inbox [^$]*\$704 /,
    );
    expect((await run(`ddl ${plain}`)).stdout).not.toContain('PARTITION BY RANGE');
  });

  test('has the interval in its SQL and budgets, and in a saved profile', async () => {
    const cwd = folderWith();
    await run(`plan ${queue} -o service.yaml`, cwd);
    expect(readFileSync(join(cwd, 'service.yaml'), 'utf8')).toContain('partition-interval: 1 h');
    for (const service of [queue, 'service.yaml']) {
      expect((await run(`ddl ${service}`, cwd)).stdout).toContain('PRIMARY KEY (event_slot, message_key)');
      expect((await run(`plan ${service} --budget iops<=2000`, cwd)).code).toBe(0);
    }
  });

  test.each([`${plain} --design time-partitioned-inbox`, `${queue} --set inbox.retention.kind=drop-partitions`])(
    'keeps daily partitions until it states others: %s',
    async (flags) => {
      const { code, stdout, stderr } = await run(`ddl ${flags}`);
      expect([code, stdout]).toEqual([0, expect.stringContaining('PRIMARY KEY (event_date, message_key)')]);
      for (const text of [stdout, stderr]) expect(text).toContain('--partition-interval 1h');
      expect((await run(`ddl ${flags} --partition-interval 1d`)).stderr).toBe('');

      const failed = await run(`plan ${flags} --budget iops<=2000`);
      expect([failed.code, failed.stdout]).toEqual([
        1,
        expect.stringMatching(/Failed budget .* partition-interval \(1 d\).* Saving .*--partition-interval 1h/),
      ]);
      expect((await run(`plan ${flags} --budget iops<=2000 --partition-interval 1h`)).code).toBe(0);
    },
  );

  test('is shown the saving if it states its design, and is saved with daily partitions', async () => {
    const cwd = folderWith();
    const line = `plan ${plain} --design time-partitioned-inbox`;
    const { stdout } = await run(line);
    expect(stdout).toMatch(
      /→ partitioned inbox .* 8,600 .*Saving .*--partition-interval 1h\), the bill is \$704 instead of/,
    );
    expect((await run(`${line} --partition-interval 1h`)).stdout).toMatch(
      /→ hourly partitioned inbox \S+ 925 GB 1,400/,
    );
    await run(`${line} -o service.yaml`, cwd);
    expect(readFileSync(join(cwd, 'service.yaml'), 'utf8')).toContain('partition-interval: 1 d');
  });

  test('has one set of figures in every report, and mentions no fix', () => {
    const planned = planWith({ source: 'sqs', database: 'postgres', throughput: '10000/s', window: '7d', ...stable });
    const { answer, scope } = renderRegions(planned);
    for (const text of [answer.text + scope.text, renderText(planned, { full: true }), renderMarkdown(planned)]) {
      expect(text).toContain('925 GB');
      // The figures of daily partitions.
      expect(text).not.toMatch(/1\.06 TB|8,600|the fix/i);
    }
  });

  test('fits a database that daily partitions would overload', async () => {
    const line = `plan ${queue} --set provision.existing.iops=3000 --fail-on warning`;
    expect((await run(line)).code).toBe(0);
    expect(await run(`${line} --design time-partitioned-inbox`)).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/Fix: Use hourly partitions, or .*Next: .*--partition-interval 1h/),
    });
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
  const cases = selectPairs(combine(['postgres', 'mysql'], [1200, 2000, 10_000], ['1d', '3d', '7d']));

  test.each(sampleCases(cases, 2))(
    '%s at %i msg/s and %s lists a safe inbox, with the same metrics as when it is stated',
    (database, rate, window) => {
      const values = { ...log, database, throughput: `${rate}/s`, window };
      const row = summarize(planWith(values)).comparison.findLast(
        ({ partitionInterval }) => partitionInterval !== null,
      );
      // Kafka retains 7 d, and a segment stays open for 7 d more.
      const days = window === '7d' ? 7 : 14;
      expect(row).toMatchObject({ window: days * day, rows: rate * days * day, misses: [] });
      const stated = { ...values, design: 'time-partitioned-inbox', window: `${days}d` };
      const [daily, hourly] = ['1d', '1h'].map((each) =>
        summarize(planWith({ ...stated, 'partition-interval': each })),
      );
      const saving = Number(daily?.iops) - Number(hourly?.iops);
      const isHourly = database === 'postgres' && saving >= Math.max(1000, Number(daily?.iops) / 3);
      const { size, iops, safe } = (isHourly ? hourly : daily) ?? {};
      expect([row?.size, row?.iops, safe]).toEqual([size, iops, true]);
      expect(say(values)).toMatch(new RegExp(` partitioned inbox [^→]* ${days} d ${days} d\\*`));
    },
  );

  test('the plain inbox covers the replays if a resend can have a new event time', () => {
    const text = say({ ...log, throughput: '2000/s', window: '3d', 'stable-event-time': 'no' });
    expect(text).toMatch(/inbox table, your 3 d .* 3 d 3 d inbox table 2,419,200,000 363 GB \S+ 14 d 14 d/);
    expect(text).not.toContain('partitioned inbox');
  });

  test('JSON has the rows of the text table', () => {
    const { comparison } = summarize(planWith({ ...log, throughput: '2000/s', window: '3d' }));
    expect(comparison.map((row) => [row.design, row.window, row.partitionInterval, row.recommended])).toEqual([
      ['inbox-table', 3 * day, null, false],
      ['stored-offsets-only', null, null, false],
      ['stored-offsets', day, null, true],
      ['time-partitioned-inbox', 14 * day, hour, false],
    ]);
  });

  test('the chart draws the inbox that covers the replays', () => {
    const planned = planWith({ ...log, throughput: '2000/s', window: '3d', 'partition-interval': '1d' });
    const chart = unwrap(renderSizeChart(planned, answerOf(planned)).text.replaceAll(/<[^>]*>/g, ' '));
    // 2,000 msg/s × (14 d + 1 d) × 150 B
    expect(chart).toContain('Partitioned inbox 389 GB');
    expect(chart).not.toContain('not at this rate');
  });
});

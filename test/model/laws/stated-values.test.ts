// Every stated value is used as stated, or is listed as ignored with its reason.
import { describe, expect, test } from 'vitest';
import { presetNames } from '../../../src/files/profile-files.ts';
import { loadProfile, plan, type ProfileValues } from '../../../src/index.ts';
import { compareDesigns, designOf, nameChoice, planCorrected, readHeadline } from '../../../src/model/index.ts';
import { labelRow } from '../../../src/report/answer/comparison.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { combine, rotateCases, sampleCases, selectPairs } from '../../sample-cases.ts';
import type { Given } from '../given.ts';
import { listProblems } from '../soundness/matrix.ts';

const planOf = (values: ProfileValues) => plan(loadProfile({ values }), { details: false, unused: false });
const toFlags = (values: Given) => Object.entries(values).flatMap(([key, value]) => [`--${key}`, value]);

async function print(words: string | readonly string[], cwd = folderWith()) {
  const { code, stdout, stderr } = await runInMemory(typeof words === 'string' ? words.split(' ') : words, { cwd });
  return { code, stdout, text: (stdout + stderr).replaceAll(/\s+/g, ' ') };
}

const windows: Readonly<Record<string, number>> = { '1h': 3600, '24h': 86_400, '7d': 604_800, '30d': 2_592_000 };

const services = combine(
  ['kafka', 'kinesis', 'sqs', 'rabbitmq'],
  ['postgres', 'mysql'],
  ['redis', 'dynamodb', 'elasticache', 'supabase', 'cassandra'],
  ['update', 'insert', 'call'],
  ['20/s', '5000/s', '60000/s'],
  Object.keys(windows),
).map(([source, database, store, effect, throughput, window]) => ({
  source,
  database,
  store,
  effect,
  throughput,
  window,
}));

describe.each(sampleCases(selectPairs(services), 3))(
  '%j',
  (service: Given & { window: string; throughput: string }) => {
    const seconds = windows[service.window] ?? Number.NaN;

    test('keeps its keys for the stated window', () => {
      const { window, rows } = readHeadline(planOf(service));
      expect(window?.value).toBe(seconds);
      // Stored offsets add a row for each partition.
      expect((rows?.value ?? 0) / (Number.parseInt(service.throughput, 10) * seconds)).toBeCloseTo(1, 3);
    });

    test('keeps the window when a fix moves them', async () => {
      const planned = planOf(service);
      const moves = planned.findings.flatMap(({ fix }) => fix?.options ?? []);
      const move = moves.find((option) => option.some(({ input }) => input === 'inbox.store')) ?? [];
      const values = Object.fromEntries(move.map(({ input, value }) => [input.replace('inbox.store', 'store'), value]));
      const moved = planOf({ ...service, ...values });
      // A unique key has no window.
      expect(moved.selected.key === 'uniqueRow' ? seconds : readHeadline(moved).window?.value).toBe(seconds);
      expect((await print(['plan', ...toFlags(service)])).text).not.toMatch(
        /as stated: offsets|applies only to an inbox/,
      );
    });

    test('is never told both to shorten and to lengthen it', () => {
      const planned = planOf(service);
      const advice = [planned, planCorrected(planned) ?? planned].flatMap(listProblems).map((each) => each.advice);
      const directions = [/shorten the window/i, /lengthen the window/i].filter((words) => words.test(advice.join()));
      expect(directions.length).toBeLessThan(2);
    });
  },
);

describe('a window next to Redis on a log', () => {
  const service = { source: 'kafka', database: 'postgres', store: 'redis', throughput: '5000/s', window: '24h' };
  const flags = toFlags(service).join(' ');

  test('has the size of an inbox in Redis, and fails the same budget', async () => {
    const [own, inbox] = [service, { ...service, design: 'inbox' }].map((each) => readHeadline(planOf(each)));
    expect(own?.rows?.value).toBe(5000 * 86_400);
    expect([own?.size?.value, own?.ram?.value]).toEqual([inbox?.size?.value, inbox?.ram?.value]);
    const { code, text } = await print(['plan', ...toFlags(service), '--budget', 'ram <= 32 GB']);
    expect([code, text]).toEqual([1, expect.stringMatching(/PostgreSQL ✗ Failed budget ram <= 32 GB: actual 68.5 GB/)]);
    expect(text).toContain('plan again with --store postgres --resend-window 1d in place of your --store.');
  });

  test.each<[ProfileValues, number]>([
    [{ window: undefined, 'inbox.window': '24h' }, 86_400],
    [{ 'resend-window': '2h' }, 7200],
    // The path sizes only the inbox that a stated design is compared with.
    [{ window: undefined, 'inbox.window': '2h', design: 'stored-offsets' }, 30 * 3600],
    // In the database of the offsets, a window caps the assumed 1 d, and lengthens it only if no replay is that old.
    [{ store: 'postgres', window: '2h' }, 7200],
    [{ store: 'postgres', window: '3d' }, 86_400],
    [{ store: 'postgres', window: '30d' }, 30 * 86_400],
  ])('with %j lasts %d s', (values, expected) => {
    expect(readHeadline(planOf({ ...service, ...values })).window?.value).toBe(expected);
  });

  test('is lengthened by --window if a stated resend delay exceeds it', async () => {
    const { code, text } = await print(`plan ${flags} --resend-delay 2d --fail-on failure`);
    expect([code, text]).toEqual([1, expect.stringContaining('plan again with --window 3d')]);
  });

  test('keeps the second table for keys that no caller can resend', async () => {
    const { stdout } = await print(
      'ddl --source kinesis --database postgres --store mysql --throughput 5000/s --window 24h --set producer.upstreamShare=20%',
    );
    expect(stdout).toMatch(/Dedup window: 1 d at 1,000 rows\/s.*CREATE TABLE retried_inbox/s);
  });

  test('is what sweep varies and solve finds', async () => {
    const unstated = flags.replace(' --window 24h', '');
    const swept = await print(`sweep ${unstated} --vary window=1d..30d --steps 2 --show rows --format csv`);
    expect(swept.stdout).toMatch(/86400,432000000,.*,stored-offsets\s+2592000,12960000000,.*,stored-offsets/);
    const solved = await print(['solve', 'window', ...unstated.split(' '), '--such-that', 'rows <= 432000000 row']);
    expect(solved.text).toMatch(/1 d.*stored offsets/);
  });

  test.each(['24h', '7d'])('of %s is the same in a saved profile and a saved plan', async (window) => {
    const [cwd, line] = [
      folderWith({ 'budgets.yaml': '[{ expression: size, baseline: ±1% }]' }),
      `plan ${flags.replace('24h', window)}`,
    ];
    await print(`${line} -o saved.yaml`, cwd);
    await print(`${line} -o saved.json`, cwd);
    expect(readHeadline(plan(loadProfile({ file: `${cwd}/saved.yaml` })))).toEqual(
      readHeadline(planOf({ ...service, window })),
    );
    expect(await print(`${line} --baseline saved.json --budgets budgets.yaml`, cwd)).toMatchObject({ code: 0 });
  });
});

test('a window that no cache can lengthen gets one fix', async () => {
  const { text } = await print(
    'plan --source kafka --store redis --effect call --throughput 50000/s --partitions 96 --window 24h',
  );
  expect(text).toContain('Limit replays (--replay) to 1 d.');
  expect(text).not.toMatch(/(?:shorten|lengthen) the window|3\.69 TB/i);
  expect(text).toContain('with one instance (--instances).');
});

const six = {
  throughput: ['30/s', '60/s'],
  'commit-interval': ['2s', '40s'],
  'rebalance-rate': ['7/day', '70/day'],
  'retry-rate': ['0.2%', '2%'],
  'row-size': ['90B', '900B'],
  window: ['40d', '80d'],
};

const bases = [
  ...presetNames().map((name) => `--preset ${name}`),
  ...combine(['kafka', 'sqs'], ['postgres', 'clickhouse', 'stripe', 'postgres --set producer.idempotent=true']).map(
    ([source, database]) => `--source ${source} --database ${database} --throughput 200/s`,
  ),
];

test.each(sampleCases(rotateCases(bases.map((base) => [base])), 3))(
  'each of the six inputs changes %s, or is ignored',
  async (base) => {
    const hidden = [];
    for (const [name, values] of Object.entries(six)) {
      const [one, other] = await Promise.all(values.map((value) => print(`plan ${base} --${name} ${value}`)));
      const isIgnored = new RegExp(`Ignored .*--${name}[ ,].*\\(`).test(one?.text ?? '');
      if (one?.code !== 0 || (one.stdout === other?.stdout && !isIgnored)) hidden.push(name);
    }
    expect(hidden).toEqual([]);
  },
);

const compared = combine(
  ['kafka', 'kinesis', 'sqs-fifo'],
  ['postgres', 'redis', 'dynamodb', 'snowflake', 'stripe', 'kafka', 's3'],
  [{}, { effect: 'insert' }, { effect: 'absolute' }, { effect: 'call' }, { impact: 'none' }, { store: 'redis' }],
  [{ throughput: '20/s' }, { throughput: '3000/s', 'resend-delay': 'none', 'retry-rate': '0.1%' }],
);

test.each(sampleCases(selectPairs(compared), 2))(
  '--design takes the names of the rows of %s, %s, %j, %j',
  async (source, database, ...rest) => {
    const service = Object.assign({ source, database, window: '7d' }, ...rest);
    const { rows } = compareDesigns(planOf(service));
    expect(rows).not.toEqual([]);
    for (const row of rows) {
      const { code } = await print(['plan', ...toFlags(service), '--design', labelRow(row)]);
      const { selected } = planOf({ ...service, design: labelRow(row) });
      expect([labelRow(row), code, nameChoice(designOf(selected))]).toEqual([labelRow(row), 0, nameChoice(row.design)]);
    }
  },
);

test.each([
  ['Offsets + dedup table', 'stored-offsets'],
  ['partitioned inbox', 'time-partitioned-inbox'],
  ['upsert', 'natural-idempotence'],
  ['no dedup', 'at-least-once'],
])('a profile can name its design "%s"', (name, choice) => {
  expect(loadProfile({ text: `throughput: 1/s\ndesign: ${name}` }).inputs.get('design')?.value).toBe(choice);
});

// On a log, "Decide" first asks for an unstated resend delay.
test.each(['rabbitmq', 'sqs', 'kafka --resend-delay 10min'])(
  'inserts from %s are told that a unique key needs no inbox',
  async (source) => {
    const line = `plan --source ${source} --database postgres --effect insert --throughput 1400/s`;
    expect((await print(line)).text).toContain('Then use that key, and no other table: --design unique-key');
    expect((await print(`${line} --design unique-key`)).text).toContain(
      '✓ Your design (unique key on the inserted row)',
    );
  },
);

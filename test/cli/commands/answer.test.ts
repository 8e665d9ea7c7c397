import { describe, expect, test } from 'vitest';
import type { PlanDocument } from '../../../src/documents/plan.ts';

import { loadProfile, type Plan, plan as planProfile } from '../../../src/index.ts';
import { fillTemplate } from '../../../src/report/template.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const split = (line: string): string[] => line.split(' ');
const flatten = (text: string): string => text.replaceAll(/\s+/g, ' ');

async function run(line: string, files: Record<string, string> = {}) {
  const { code, stdout } = await runInMemory(split(line), { cwd: folderWith(files) });
  return { code, stdout, text: flatten(stdout) };
}

async function planned(flags: string, files?: Record<string, string>): Promise<PlanDocument> {
  return JSON.parse((await run(`plan ${flags} --format json`, files)).stdout);
}

/** The plan itself, which has more than its JSON. */
function planFlags(flags: string): Plan {
  const pairs = flags.matchAll(/--(?:set )?([^ =]+)[ =](\S+)/g);
  return planProfile(
    loadProfile({ values: Object.fromEntries([...pairs].map(([, key = '', value]) => [key, value])) }),
  );
}

/** The defaults other than 1, which include what the planner chose. */
const decided = ({ profile }: PlanDocument) =>
  Object.fromEntries(
    Object.entries(profile.inputs).flatMap(([path, { value, origin }]) =>
      origin.kind === 'default' && value !== 1 ? [[path, value]] : [],
    ),
  );
const problems = ({ findings }: PlanDocument) =>
  findings.filter(({ level }) => level !== 'info').map(({ level, rule }) => `${level} ${rule}`);
const day = 86_400;

describe('the planner chooses', () => {
  const stripe = '--source stripe --database postgres --throughput 3000/day';
  const kafka = '--source kafka --database postgres --throughput 20000/s --partitions 48';

  test('a window of 30 days for Stripe resends, in both the plan and its SQL', async () => {
    const document = await planned(stripe);
    expect(decided(document)['inbox.window']).toBe(30 * day);
    expect(document.figures['inbox.rows']?.value).toBeCloseTo(30 * 3000);
    expect(problems(document)).toEqual([]);
    expect((await run(`ddl ${stripe}`)).stdout).toBe((await run(`ddl ${stripe} --window 30d`)).stdout);
    expect((await run(`plan ${stripe} --budget window.required<=window.effective`)).code).toBe(0);
  });

  test('a batch if 48 partitions cannot commit each message, and still reports size, instance and cost', async () => {
    const document = await planned(`${kafka} --cost aws`);
    expect([decided(document)['inbox.messagesPerTransaction'], document.summary.window]).toEqual([50, day]);
    expect(document.figures['position.updatesPerSecond']?.value).toBe(20_000 / 50);
    expect(document.figures['narrowCheck.rows']?.value).toBe(20_000 * day);
    expect(document.cost).toMatchObject({
      monthly: expect.any(Number),
      instance: { name: expect.stringMatching(/^db\./) },
    });
    expect(problems(document)).toEqual([]);
    expect((await run(`ddl ${kafka}`)).stdout).toBe(
      (await run(`ddl ${kafka} --set inbox.messagesPerTransaction=50`)).stdout,
    );
    expect((await run(`explain inbox.messagesPerTransaction ${kafka}`)).text).toContain('can commit only 15,000 msg/s');
  });

  test('a batch that lengthens the stated transaction', async () => {
    const { figures } = await planned(`${kafka} --set effect.transactionTime=10ms`);
    expect(figures['position.ceiling']?.value).toBeCloseTo((48 * 50) / (0.01 + 49 * 0.0002));
  });

  test.each([
    ['a stated batch', `${kafka} --set inbox.messagesPerTransaction=1`, undefined],
    ['the records of one poll', `${kafka} --set max.poll.records=20`, 20],
    [
      'a transaction of DynamoDB',
      '--source kafka --database dynamodb --throughput 2000/s --partitions 2 --design stored-offsets',
      49,
    ],
    ['a sender that pushes', '--source webhook --database postgres --throughput 300000/s', undefined],
  ])('no larger batch than %s allows', async (_name, flags, batch) => {
    expect(decided(await planned(flags))['inbox.messagesPerTransaction']).toBe(batch);
  });

  test('shards, unless the profile describes the server', async () => {
    const busy = '--source webhook --database postgres --throughput 300000/s';
    const sharded = await planned(busy);
    expect(decided(sharded)['provision.shards']).toBeGreaterThan(1);
    expect(problems(sharded)).not.toContain('failure store.overloaded');
    expect(problems(await planned(`${busy} --set provision.existing.vcpus=8`))).toContain('failure store.overloaded');
  });

  test('stored offsets over an inbox that writes 0.2% less', async () => {
    const flags =
      '--source kafka --database mongodb --throughput 2000/s --partitions 12 --set inbox.messagesPerTransaction=500';
    expect((await planned(flags)).recommendation.design).toBe('stored-offsets');
  });

  test('no stored offsets for files that name no broker', async () => {
    const files = { 'postgresql.conf': 'shared_buffers = 8GB\nmax_wal_size = 4GB\n' };
    const flags = '--from . --database postgres --throughput 2000/s';
    expect((await planned(flags, files)).recommendation.design).toBe('inbox-table');
    expect((await planned(`${flags} --source kafka`, files)).recommendation.design).toBe('stored-offsets');
  });
});

test('the summary gives one size for a table with a TTL', async () => {
  const { text } = await run('plan --source sqs --database dynamodb --throughput 50/s');
  // The question has the size for another window.
  expect(text.replace(/Decide .*? --redrive \w+/s, '').match(/[\d.]+ GB/g)).toHaveLength(1);
  expect(text).not.toMatch(/[!✗]/);
});

test('the summary says what a much larger disk is for, and the full report derives it', async () => {
  expect((await run('plan --preset payments-ledger')).text).toContain(
    'Provision 3.34 GB of disk (sized for 2 h of outage)',
  );
  expect((await run('plan --preset payments-ledger --full')).text).toContain(
    'Provision 3.34 GB of disk (2.78 GB after 2 h of outage, plus 20%)',
  );
});

test.each([
  ['--database postgres', true],
  ['--database postgres --set horizons.outage=1h', false],
  ['--database mongodb', false],
  ['--database postgres --design inbox-table', false],
])('with %s, the disk is said to leave out an outage: %s', async (flags, isLeftOut) => {
  const { text } = await run(`plan --source kafka --throughput 9000/s --resend-delay 1h ${flags}`);
  expect(text).toMatch(/Provision [\d.]+ [GT]B of disk/);
  expect(text.includes('Cleanup stops in an outage')).toBe(isLeftOut);
});

describe('a stated value', () => {
  test('that is unsafe is used for the metrics, and a corrected plan is reported too', async () => {
    const flags = '--source sqs --database postgres --throughput 5000/s --cost aws-rds';
    const [short, long] = [await planned(`${flags} --window 1h`), await planned(`${flags} --window 14d`)];
    expect(short.figures['inbox.rows']?.value).toBe(5000 * 3600);
    expect(short.corrected).toMatchObject({
      changes: [{ input: 'inbox.window', value: 14 * day }],
      failures: [],
    });
    expect(short.summary.comparison.find(({ fixed }) => fixed)).toMatchObject({
      size: long.summary.size,
      cost: long.summary.cost,
    });
  });

  test.each([
    ['', 'warning'],
    [' --set horizons.replay=7d', 'failure'],
    [' --design inbox-table', 'failure'],
  ])('of 24 h with "%s" against a replay of 7 d is a %s', async (more, level) => {
    const flags = `--source kafka --database mongodb --throughput 10/s --window 24h${more}`;
    expect(problems(await planned(flags))).toEqual([`${level} window.not-covered`]);
    const { code, text } = await run(`plan ${flags} --fail-on failure`);
    expect(code).toBe(Number(level === 'failure'));
    expect(text.includes('This assumes a replay')).toBe(!more.includes('replay'));
  });

  test.each([
    ['source.retentionBytes=1MB', 'needs --message-size'],
    ['producer.connectionCuts=4/day', 'needs producer.inFlight'],
    ['inbox.measured.bytes=523GB', 'needs inbox.measured.rows'],
    ['inbox.table.key=id', 'needs inbox.table.columns'],
    ['cost.existing.instance=db.t4g.micro', 'needs --cost'],
    ['horizons.retryBase=1d', 'needs horizons.retryAttempts'],
    ['consumer.prefetch=10', 'used only with source.kind: queue'],
  ])('%s is reported as ignored', async (setting, reason) => {
    const { text } = await run(
      `plan --source kafka --database postgres --throughput 100/s --partitions 12 --set ${setting}`,
    );
    expect(text).toContain(`Ignored ${setting.split('=')[0]} (${reason}).`);
  });

  test('whose check passes is not ignored', async () => {
    expect(planFlags('--source sqs --database postgres --throughput 1/s --set inbox.freeDisk=1TB').unused).toEqual([]);
  });
});

describe('the summary opens with the cause, its fix and the result', () => {
  const open = async (flags: string): Promise<string> =>
    flatten((await run(`plan ${flags}`)).stdout.split('\n\n')[1] ?? '');

  test('for a producer that is not idempotent', async () => {
    // 800 msg/s × 86,400 s × 0.001%
    expect(
      await open(
        '--source kafka --throughput 800/s --retry-rate 0.001% --resend-delay none --set producer.idempotent=false',
      ),
    ).toMatch(/^✗ .*Fix: Set enable\.idempotence=true.* This removes 691 duplicates per day\.$/);
  });

  test('for two relays that lock no rows', async () => {
    const flags =
      '--source rabbitmq --database postgres --throughput 1/s --set outbox.relays=2 --set outbox.claim=none';
    expect(await open(flags)).toMatch(
      /^! .* up to 86,400 msg\/day\. Fix: .*SKIP LOCKED.* This removes these duplicates\./,
    );
    expect((await run(`plan ${flags} --full`)).text).toContain('competing relays');
  });

  test('for a visibility timeout below six function timeouts, which leaves the plan feasible', async () => {
    const flags =
      '--source sqs --throughput 1/s --set source.lease=60s --set consumer.functionTimeout=30s --set consumer.workTime=1s --set consumer.instances=5';
    expect(await open(flags)).toMatch(/^! .*Fix: Set VisibilityTimeout to 180 /);
    expect((await planned(flags)).recommendation.feasible).toBe(true);
  });
});

test('observed duplicates are attributed to the cause whose worst case explains them', async () => {
  const poll = '--set consumer.instances=1 --set consumer.fetch=5000 --set consumer.workTime=80ms';
  const { findings } = await planned(
    `--source kafka --throughput 10/s ${poll} --set observed.unique=5000 --set observed.deliveries=10000`,
  );
  expect(findings[0]).toMatchObject({ rule: 'consumer.poll-interval-below-work', level: 'failure' });
  expect(findings.find(({ rule }) => rule === 'observed.unexplained')).toMatchObject({
    level: 'info',
    message: expect.stringContaining('batch or poll past its deadline'),
  });
});

test('if retries of single messages are assumed, the summary also gives the duplicates for batch retries', async () => {
  const flags =
    '--source sqs --throughput 1000/day --set source.deliveries=5 --set consumer.batch=10 --set consumer.errorRate=1% --set effect.kind=external-call';
  const other =
    (await planned(`${flags} --set consumer.retryScope=batch`)).figures['duplicates.handlerError']?.value ?? 0;
  expect((await run(`plan ${flags}`)).text).toContain(
    `retrying its whole batch would repeat ${Math.round(other)} msg/day`,
  );
});

test.each([
  ['consumer.functionTimeout=20s', 'consumer.timeLimit=10min', 20],
  ['consumer.functionTimeout=10min', 'consumer.timeLimit=20s', 20],
])('of %s and %s, the shorter limits how long a message is held', async (one, other, seconds) => {
  const { figures } = await planned(`--source sqs --throughput 1/s --set ${one} --set ${other}`);
  expect(figures['lease.heldAtMost']?.value).toBe(seconds);
});

test('an unbounded prefetch buffer gets a warning even if no outage is stated', async () => {
  const flags = '--source rabbitmq --throughput 1/s --set consumer.prefetch=0 --set consumer.workTime=0.5s';
  expect(problems(await planned(flags))).toContain('warning lease.buffer-outlives-lease');
});

test('the fix for slow consumers leaves the room that a backlog needs', async () => {
  const flags =
    '--source sqs --database postgres --throughput 1000/s --set consumer.workTime=100ms --set consumer.instances=50';
  const document = await planned(`${flags} --set horizons.outage=8h`);
  // 100 busy handlers at 70% are 143. They drain the backlog within the usual window.
  expect(document.corrected?.changes).toMatchObject([{ input: 'consumer.instances', value: 150 }]);
  expect(document.summary.comparison.find(({ fixed }) => fixed)?.size).toBe(document.summary.size);
  expect(problems(document)).toEqual(['failure consumer.below-load']);
});

test('a backlog that never drains is the only problem reported, and the other delays determine the window', async () => {
  const flags =
    '--source sqs --database postgres --throughput 100/s --set consumer.drainRate=90/s --set horizons.outage=1h --set horizons.replay=20d';
  const document = await planned(flags);
  expect(document.summary.window).toBe(20 * day);
  const model = planFlags(flags);
  expect(model.decisions.map(({ reason }) => fillTemplate(reason, model))).toContain(
    'The longest bounded delay is a manual replay after 20 d.',
  );
  expect(problems(document)).toEqual(['failure drain.never-ends']);
  expect((await run(`ddl ${flags}`)).stdout.match(/(?:Failure|Warning) \(.+?\)/g)).toEqual([
    'Failure (drain.never-ends)',
  ]);
});

test('the much smaller design is recommended even if every design exceeds a quota', async () => {
  // Write units are most of the price, so only a long replay makes the inbox clearly dearer.
  const document = await planned(
    '--source kinesis --database dynamodb --throughput 120000/s --partitions 200 --set source.retention=365d --set inbox.key.length=200B',
  );
  // A transaction takes 100 items: 49 keys, 49 effects and the offset.
  expect(decided(document)['inbox.messagesPerTransaction']).toBe(49);
  expect(document.recommendation.design).toBe('stored-offsets');
  expect(problems(document)).toEqual(['warning store.near-capacity']);
});

test('the summary mentions the assumed single shard only if it rules out stored offsets', async () => {
  const line = 'plan --source kinesis --database dynamodb --throughput 120000/s';
  // With the usual retention, the inbox wins at any partition count.
  expect((await run(line)).text).not.toContain('one shard');
  const { text } = await run(`${line} --set source.retention=200d --set inbox.key.length=200B`);
  expect(text).toContain('Let ids expire after');
  expect(text).toContain('The log has one shard (--partitions).');
});

test('a batch and shards are each explained by the plan that has only the other', async () => {
  const flags = '--source sqs --database postgres --throughput 300000/s --design time-partitioned-inbox';
  const { decisions } = planFlags(flags);
  const reasonFor = (input: string) => decisions.find((each) => each.input === input)?.reason ?? '';
  const problemWith = async (settings: string) => {
    const { findings } = await planned(`${flags} ${settings}`);
    return findings.find(({ rule }) => rule.startsWith('store.'))?.message.replace(/^.+?: /, '') ?? 'no finding';
  };
  const [batch, shards] = ['inbox.messagesPerTransaction', 'provision.shards'];
  expect(reasonFor(batch)).toContain(await problemWith(`--set ${batch}=1 --set ${shards}=4`));
  expect(reasonFor(shards)).toContain(await problemWith(`--set ${batch}=50 --set ${shards}=1`));
});

test('an input that only keeps the planner from choosing shards is not called unused', async () => {
  const flags = '--source rabbitmq --set inbox.store=postgres --throughput 280000/s --set effect.kind=external-call';
  expect(decided(await planned(flags))['provision.shards']).toBeGreaterThan(1);
  const stated = await planned(`${flags} --set cost.existing.storage=500GB`);
  expect(decided(stated)['provision.shards']).toBeUndefined();
  expect(planFlags(`${flags} --set cost.existing.storage=500GB`).unused).toEqual([]);
});

test('the plan assumes as many partitions as the load needs', async () => {
  const flags = '--source kinesis --database mongodb --throughput 330000/s --set effect.transactionTime=40ms';
  const plan = await planned(`${flags} --design stored-offsets`);
  expect(problems(plan)).toEqual([]);
  // A batch of 50 takes 49.8 ms, and the target utilization is 70%.
  expect(decided(plan)).toMatchObject({
    'inbox.messagesPerTransaction': 50,
    'source.partitions': Math.ceil((330_000 * 0.0498) / 50 / 0.7),
  });
});

test('the default commit interval is marked as unused unless the client commits on a timer', async () => {
  const readInterval = async (source: string) =>
    (await planned(`--source ${source} --throughput 10/s`)).profile.inputs['consumer.commitInterval'];
  expect(await readInterval('kafka')).toMatchObject({ value: 5 });
  expect(await readInterval('spring-kafka')).toBeUndefined();
});

test('a batch that saves much is chosen whether the shards are chosen or stated', async () => {
  const flags =
    '--source spring-kafka --database mysql --throughput 200000/s --cost aws --set producer.upstreamHorizon=1h';
  const chosen = await planned(flags);
  expect(decided(chosen)).toMatchObject({ 'inbox.messagesPerTransaction': 50, 'provision.shards': 4 });
  expect(decided(await planned(`${flags} --set provision.shards=4`))['inbox.messagesPerTransaction']).toBe(50);
});

test.each([
  ['--source kafka --database mysql --partitions 600', 'all records of a partition'],
  ['--source sqs --database postgres', 'a message and every duplicate'],
  ['--source sqs --database postgres', 'a message and every duplicate', '--for steps'],
])('ddl names the shards that the plan chose: %s (%#)', async (systems, routed, target = '') => {
  const print = async (rate: string) =>
    (await run(`ddl ${systems} --throughput ${rate} ${target}`.trim())).text.replaceAll('-- ', '');
  const shards = decided(await planned(`${systems} --throughput 300000/s`))['provision.shards'];
  expect(shards).toBeGreaterThan(1);
  expect(await print('300000/s')).toMatch(
    new RegExp(`over ${Number(shards)} shards of \\w+\\. Send ${routed}.*shards needs its own copy`),
  );
  expect(await print('300/s')).not.toContain('its own copy');
});

describe('when the summary leads with a more serious problem', () => {
  const worst = '--source kafka --database postgres --set practices.acks=leader';

  test('the recommendation follows the fix of a warning too', async () => {
    const { text } = await run(`plan ${worst} --throughput 8/s --set inbox.store=redis`);
    expect(text).toContain('set --store to postgres');
    expect(text).not.toContain('maxmemory-policy');
  });

  test('the database load is still shown, whether it is light or heavy', async () => {
    const hasLoad = async (rate: string) => (await run(`plan ${worst} --throughput ${rate}`)).text.includes('vCPU');
    expect([await hasLoad('200/s'), await hasLoad('4000/s')]).toEqual([true, true]);
  });
});

test('consumers for a peak are advised at the target utilization', async () => {
  const consumers = '--set consumer.workTime=100ms --set consumer.instances=20';
  const { text } = await run(`plan --source sqs --database postgres --throughput 100/s --peak 5 ${consumers}`);
  // 500 msg/s × 0.1 s ÷ 70% is 71.4.
  expect(text).toContain('Use 80 consumer instances');
});

test('the summary says that sizes on SQL Server are calculated', async () => {
  const isLabelled = async (flags: string) =>
    (await run(`plan --source sqs --throughput 100/s --database ${flags}`)).text.includes('are calculated from');
  expect(await Promise.all(['sqlserver', 'sqlserver --row-size 200B', 'mysql'].map(isLabelled))).toEqual([
    true,
    false,
    false,
  ]);
});

test('terabytes of RAM lead the summary, with a window that covers the delays', async () => {
  const flags = '--source service-bus --effect call --set inbox.store=redis --throughput 180000/s --resend-delay none';
  const document = await planned(flags);
  expect(problems(document)).toEqual(['warning store.large-in-memory']);
  expect(document.corrected?.changes).toMatchObject([{ input: 'inbox.window', value: 3600 }]);
  expect(problems(await planned(`${flags} --window 1h`))).toEqual([]);
});

test('for external calls, the fix is a larger database, sized so that no warning remains', async () => {
  const flags = '--source kafka --effect call --set inbox.store=postgres --throughput 2800/s';
  const { text } = await run(`plan ${flags} --set provision.existing.vcpus=2`);
  expect(text).toMatch(/Fix: Use a database with \d+ vCPUs\./);
  expect(text).not.toMatch(/per transaction|After that/);
});

test('the duplicates of unlimited retries are not quantified if the number of handlers is unknown', async () => {
  const flags = '--source pubsub --throughput 4700/s --set consumer.batch=10 --set consumer.errorRate=1%';
  const { text } = await run(`plan ${flags} --set consumer.functionTimeout=1min`);
  expect(text).toContain('This removes these duplicates');
});

test('a resend rate contradicts a resend delay of none', async () => {
  const flags = '--source kafka --database postgres --throughput 9000/s --set producer.upstreamHorizon=none';
  expect(problems(await planned(flags))).toEqual([]);
  expect(problems(await planned(`${flags} --set producer.upstreamRetryRate=0.5%`))).toEqual([
    'warning inputs.disagree',
  ]);
});

test.each([
  // 500 msg/s × 30 ms keeps 15 handlers busy, which is 70% of 21.4.
  ['--set consumer.instances=6', 25, 25],
  ['--set consumer.instances=2 --set consumer.concurrency=3', 8, 24],
])('consumers and partitions are raised together if both are too few: %s', async (flags, instances, partitions) => {
  const service = '--source kafka --throughput 500/s --partitions 6 --set consumer.workTime=30ms';
  const { corrected } = await planned(`${service} ${flags}`);
  expect(corrected).toMatchObject({
    changes: [
      { input: 'consumer.instances', value: instances },
      { input: 'source.partitions', value: partitions },
    ],
    failures: [],
  });
});

test('a busy log gets a batch before it is assumed to have hundreds of partitions', async () => {
  const flags = '--source kinesis --database mongodb --throughput 12000/s --set effect.transactionTime=40ms';
  const { decisions } = planFlags(`${flags} --design stored-offsets`);
  // 50 messages in 49.8 ms are 1,004 msg/s per partition, and 12,000 ÷ 1,004 ÷ 70% is 17.1.
  expect(Object.fromEntries(decisions.map(({ input, value }) => [input, value]))).toMatchObject({
    'inbox.messagesPerTransaction': 50,
    'source.partitions': 18,
  });
});

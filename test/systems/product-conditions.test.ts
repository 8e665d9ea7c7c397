import { describe, expect, it } from 'vitest';
import { systemNames } from '../../src/model/inputs/names.ts';
import { findSystem } from '../../src/systems/index.ts';
import { runInMemory } from '../cli/program.ts';
import { listProblems, planQuickly } from '../model/soundness/matrix.ts';

/** The output as one line, without comment marks and Markdown escapes. */
async function print(line: string) {
  const { stdout } = await runInMemory(line.split(' '));
  return stdout.replaceAll(/^(?:--|\/\/|#) |[\\`]|&#8203;/gm, '').replaceAll(/\s+/g, ' ');
}

const printAll = (flags: string) =>
  Promise.all(['plan', 'plan --format markdown', 'ddl'].map((command) => print(`${command} ${flags}`)));

const exitWith = async (flags: string) => (await runInMemory(`plan ${flags} --fail-on warning`.split(' '))).code;

const listProducts = (system: string) =>
  systemNames.filter((each) => each.system === system && each.name !== undefined).map(({ words }) => words[0]);

it('a product replaces only conditions that exist', () => {
  const ofRedis = planQuickly({ source: 'sqs', effect: 'email', store: 'redis', throughput: '1/s' }).selected
    .conditions;
  const unknown = systemNames.flatMap(({ system = '', requires = [] }) => {
    const known = [...(findSystem(system)?.requires ?? []), ...(system === 'redis' ? ofRedis : [])];
    return requires.flatMap(({ replaces = [] }) => replaces).filter((id) => !known.some((each) => each.id === id));
  });
  expect(unknown).toEqual([]);
});

describe.each([
  '--source sqs --throughput 200/s --database',
  '--source sqs --throughput 200/s --effect versioned --database',
  '--source sqs --throughput 200/s --effect email --store',
])('hosted Redis with %s', (service) => {
  it.each(['elasticache', 'memorydb', 'memorystore', 'upstash'])('%s is not asked for appendonly', async (product) => {
    for (const text of await printAll(`${service} ${product}`)) expect(text).not.toMatch(/appendonly/i);
    expect(await exitWith(`${service} ${product} --set appendonly=no`)).toBe(0);
    expect(await print(`plan ${service} ${product} --set appendonly=no`)).toContain('has no such setting');
  });

  it('ElastiCache is asked for a replica, and MemoryDB loses nothing in a failover', async () => {
    for (const text of await printAll(`${service} elasticache`)) expect(text).toContain('Give ElastiCache a replica');
    expect(await print(`plan ${service} memorydb --full`)).not.toMatch(
      /Redis failover|failover (?:that loses|or restore)/,
    );
  });

  it('Redis itself still warns, and its condition allows a replica', async () => {
    expect(await exitWith(`${service} redis --set appendonly=no`)).toBe(1);
    for (const text of await printAll(`${service} redis`)) expect(text).toMatch(/appendonly yes,? \(?or a replica/);
  });
});

it('the conditions of a store do not apply to a database that holds no keys', () => {
  const listIds = (values: Record<string, string>) =>
    planQuickly({ source: 'pubsub', throughput: '20/s', ...values }).verdict.requirements.map(({ id }) => id);
  const id = 'firestore.unindexed-time';
  expect(listIds({ database: 'firestore' })).toContain(id);
  expect(listIds({ effect: 'email', store: 'firestore' })).toContain(id);
  expect(listIds({ database: 'firestore', store: 'redis' })).not.toContain(id);
  expect(listIds({ database: 'firestore', effect: 'versioned' })).not.toContain(id);
});

describe('a condition that a product inherits from its class of systems', () => {
  it.each(['queue', ...listProducts('generic-queue')])('%s must keep a message after its last attempt', (source) => {
    const { verdict } = planQuickly({ source, database: 'postgres', throughput: '20/s' });
    expect(verdict.requirements.map(({ limit }) => limit).join()).toMatch(/dead.letter(?:.queue|ing)[^-]*(?:$|,)/);
    // Resque removes a job when it fetches it.
    expect(verdict.safe).toBe(source !== 'resque');
  });

  it.each([...listProducts('search-index'), ...listProducts('key-value-store'), 'dynamodb'])(
    'a writer to %s must check each item of a batch',
    (database) => {
      const { verdict } = planQuickly({ source: 'kafka', database, effect: 'versioned', throughput: '20/s' });
      expect(verdict.requirements.find(({ id }) => id.endsWith('.check-each-item'))?.state).toBe('open');
    },
  );
});

it('keys beyond the size of a D1 database warn, and either fix works', async () => {
  // 200 × 86,400 × 120 B is 2.07 GB a day, and the limit is 10 GB.
  const service = '--source cloudflare-queues --database d1 --throughput 200/s';
  const flags = ['--window 5d', '--window 4d', '--window 5d --set provision.shards=2'];
  expect(await Promise.all(flags.map((each) => exitWith(`${service} ${each}`)))).toEqual([1, 0, 0]);
});

describe('a batch of messages from a queue', () => {
  const find = (values: Record<string, string>) =>
    planQuickly({ database: 'postgres', throughput: '20/s', ...values }).verdict.requirements.filter(({ id }) =>
      /batch-fills$|holds-a-batch$/.test(id),
    );

  // The clients of the other listed brokers receive hundreds of messages at once.
  it.each([
    'queue',
    'oban',
    'ibm-mq',
    'bullmq',
    'sidekiq',
    'celery',
    'celery-sqs',
    'celery-rabbitmq',
    'mqtt',
    'sqs',
    'sqs-fifo',
  ])('has one condition on %s', (source) => {
    expect(find({ source })).toEqual([]);
    expect(find({ source, 'inbox.messagesPerTransaction': '50' })).toMatchObject([
      { state: 'open', text: expect.stringContaining(' 50 ') },
    ]);
  });

  it.each([
    ['bullmq', 'a handler gets only one job'],
    ['mosquitto', 'max_inflight_messages'],
    ['sqs', 'Receive 10 at a time until you have 50 or none is left'],
  ])('comes with advice on how to fill it, if the planner chose it for %s', async (source, words) => {
    const flags = `--source ${source} --database postgres --throughput 2000/s --peak 3`;
    for (const text of await printAll(flags)) expect(text).toContain(words);
    expect(await print(`plan ${flags}`)).toMatch(/✓ .*Commit 50 messages per transaction/);
  });

  it('needs no condition if the prefetch or one receive holds it', () => {
    const batch = { source: 'rabbitmq', 'inbox.messagesPerTransaction': '50' };
    expect(find({ ...batch, 'consumer.prefetch': '50' })).toEqual([]);
    expect(find({ ...batch, 'consumer.prefetch': '10' })[0]?.text).toContain('from 10 to at least 50');
    expect(find({ source: 'sqs', 'inbox.messagesPerTransaction': '10' })).toEqual([]);
  });
});

describe('Celery', () => {
  // A countdown of half the timeout ran each task once, and one of twice the timeout ran it twice.
  it.each([
    ['--source celery', 3600],
    ['--source celery --ack-timeout 2min', 120],
    ['--source celery-sqs', 1800],
    ['--source celery-rabbitmq', 1800],
    ['--source sqs --set consumer.framework=celery', 30],
  ])('with %s, the countdown for a claimed task is at most half the timeout', async (source, timeout) => {
    const texts = await printAll(`${source} --store redis --effect email --throughput 200/day`);
    for (const text of texts) expect(text).toContain('Keep every countdown or ETA shorter');
    expect(Number(/countdown=(\d+)/.exec(texts[2] ?? '')?.[1])).toBeLessThanOrEqual(timeout / 2);
  });
});

describe("Sidekiq's last retry", () => {
  const service = { source: 'sidekiq', database: 'postgres', throughput: '50/s', 'practices.progress': 'after-effect' };

  // The totals in Sidekiq's table of retries, which has the mean jitter.
  it.each([
    [3, 92],
    [10, 4 * 3600 + 22 * 60 + 38],
    [20, 6 * 86_400 + 12 * 3600 + 40 * 60 + 16],
    [25, 20 * 86_400 + 10 * 3600 + 17 * 60],
  ])('is as late as Sidekiq documents for a retry limit of %i', (limit, seconds) => {
    for (const values of [{ 'consumer.retryLimit': `${limit}` }, { 'source.deliveries': `${limit + 1}` }]) {
      const delay = planQuickly({ ...service, ...values }).figures.get('horizon.redelivery')?.value ?? 0;
      expect(delay).toBeGreaterThanOrEqual(seconds);
      expect(delay).toBeLessThanOrEqual(1.1 * seconds + 90);
    }
  });

  it('decides whether a window is long enough', () => {
    const judge = (values: Record<string, string>) =>
      listProblems(planQuickly({ ...service, design: 'inbox-table', ...values })).map(({ level }) => level);
    expect(judge({ window: '7d', 'consumer.retryLimit': '3' })).toEqual([]);
    expect(judge({ window: '7d' })).toEqual(['failure']);
    expect(judge({ window: '21d', 'consumer.retryLimit': '25' })).toEqual([]);
    expect(judge({ window: '21d', 'consumer.retryLimit': '30' })).toEqual(['failure']);
  });
});

it('the replication slot requirement is left out for an outbox in MySQL', () => {
  const has = (store: string) =>
    planQuickly({ source: 'kafka', throughput: '20/s', 'producer.system': 'debezium', 'outbox.store': store })
      .verdict.requirements.map(({ id }) => id)
      .includes('debezium.slot-survives-failover');
  expect([has('postgres'), has('mysql')]).toEqual([true, false]);
});

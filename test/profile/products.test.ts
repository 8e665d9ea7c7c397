import { describe, expect, test } from 'vitest';
import { loadProfile, plan, type ProfileValues } from '../../src/index.ts';
import { findStore, planCorrected, readHeadline } from '../../src/model/index.ts';
import { systemNames } from '../../src/model/inputs.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { listProblems } from '../model/soundness/matrix.ts';
import { sampleCases } from '../sample-cases.ts';

const planOf = (values: ProfileValues) =>
  plan(loadProfile({ values: { source: 'sqs', throughput: '500/s', ...values } }), {
    comparison: false,
    unused: false,
  });

function summarize(values: ProfileValues) {
  const planned = planOf(values);
  const { size, ram, disk, cost, duplicates } = readHeadline(planned);
  const figures = [size, ram, disk, cost, duplicates].map((figure) => figure?.value);
  return { design: planned.selected.key, figures, problems: listProblems(planned).map(({ rule }) => rule) };
}

const run = (line: string, cwd = folderWith()) => runInMemory(line.split(' '), { cwd });

describe('a product as the dedup store', () => {
  const products = systemNames.flatMap(({ words: [word], system = '' }) =>
    findStore(system) && !findStore(word) ? [[word, system] as const] : [],
  );

  test.each(sampleCases(products, 3))('%s is planned as %s', (store, engine) => {
    const { design, figures, problems } = summarize({ store: engine, effect: 'call' });
    expect(summarize({ store, effect: 'call' })).toEqual({ design, figures, problems });
  });

  test.each([
    ['postgres', 'supabase', true],
    ['aurora-postgresql', 'rds-postgresql', true],
    ['redis', 'elasticache', true],
    ['elasticache', 'memorydb', true],
    ['supabase', 'supabase', false],
    ['aurora-postgresql', 'aurora-pg', false],
    ['aurora-postgresql', 'postgres', false],
    ['postgres', 'pg', false],
  ])('with %s as the database, the store %s counts as separate: %s', (database, store, isSeparate) => {
    for (const key of ['store', 'inbox.store'])
      expect(summarize({ database, [key]: store }).problems.includes('design.keys-in-another-store')).toBe(isSeparate);
  });

  test('has the settings, the price and the code of its engine', async () => {
    const values = { effect: 'call', cost: 'aws-elasticache', 'inbox.eviction': 'allkeys-lru', 'inbox.memory': '8 GB' };
    expect(summarize({ ...values, store: 'elasticache' })).toEqual(summarize({ ...values, store: 'redis' }));
    expect(summarize({ effect: 'call', cost: 'aws', store: 'elasticache-valkey' })).toEqual(
      summarize({ effect: 'call', cost: 'aws', store: 'valkey' }),
    );
    const { stdout } = await run('ddl --source sqs --effect call --throughput 5/s --store elasticache');
    expect(stdout).toContain('redis.call');
  });
});

describe('Aurora', () => {
  test.each<[ProfileValues, string]>([
    [{ database: 'aurora-postgresql' }, 'aws-aurora'],
    [{ database: 'aurora-mysql' }, 'aws-aurora'],
    [{ database: 'aurora-postgresql', store: 'postgres' }, 'aws-aurora'],
    [{ database: 'aurora-postgresql', effect: 'none' }, 'aws-aurora'],
    [{ store: 'aurora-mysql', effect: 'call' }, 'aws-aurora'],
    [{ database: 'aurora-postgresql', store: 'rds-postgresql' }, 'aws-rds'],
    [{ database: 'aurora-postgresql', store: 'redis' }, 'aws-elasticache'],
    [{ database: 'aurora-postgresql', cost: 'aws-rds' }, 'aws-rds'],
    [{ database: 'aurora-postgresql', cost: 'aws-aurora-io-optimized' }, 'aws-aurora-io-optimized'],
    [{ database: 'postgres' }, 'aws-rds'],
  ])('%j on AWS has the prices of %s', (values, service) => {
    expect(planOf({ cost: 'aws', ...values }).cost?.service).toBe(service);
  });

  test('prices the keys that a fix moves into the database', () => {
    const values = { database: 'aurora-postgresql', cost: 'aws' };
    expect(planCorrected(planOf({ ...values, store: 'redis' }))?.cost?.monthly).toBe(planOf(values).cost?.monthly);
  });

  test('keeps its prices in a saved plan', async () => {
    const [cwd, line] = [
      folderWith({ 'budgets.yaml': '[{ expression: cost, baseline: ±1% }]' }),
      'plan --source sqs --database aurora-postgresql --throughput 2000/s --cost aws',
    ];
    await run(`${line} -o saved.json`, cwd);
    expect(await run(`${line} --baseline saved.json --budgets budgets.yaml`, cwd)).toMatchObject({ code: 0 });
  });
});

describe('Lambda on a queue', () => {
  const values = {
    effect: 'email',
    database: 'postgres',
    throughput: '20/s',
    'batch-size': 10,
    'max-deliveries': 5,
  } as const;
  const failing = { ...values, 'consumer.errorRate': '0.1%' };

  test.each(['sqs', 'sqs-fifo', 'rabbitmq'])(
    'a failure returns the whole batch to %s, whether Lambda is named or implied by its timeout',
    (source) => {
      const named = summarize({ ...failing, source, 'consumer.framework': 'lambda' });
      // A batch fails with 1 − 0.999^10, repeats 5.5 messages, and is retried 4 times.
      expect(named.figures.at(-1)).toBeCloseTo(((20 * 86_400) / 10) * (1 - 0.999 ** 10) * 5.5 * 4, 3);
      expect(named.problems).toEqual(summarize({ ...failing, source, 'consumer.functionTimeout': '5s' }).problems);
    },
  );

  test.each([
    '--set consumer.framework=lambda',
    '--set BatchSize=10',
    '--batch-size 10 --set consumer.functionTimeout=5s',
  ])('repeats batches of 10 with %s', async (flags) => {
    const { stdout } = await run(
      `plan --source sqs --effect email --throughput 20/s --max-deliveries 5 --set consumer.errorRate=0.1% ${flags}`,
    );
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain('from 37,800 to 6,912 per day');
  });

  test('the error for --source lambda suggests setting Lambda as the framework', async () => {
    expect((await run('plan --source lambda')).stderr).toContain('--source sqs --set consumer.framework=lambda');
  });
});

test.each(['--design claim', '--window 7d'])(
  'a write without a known price has an unknown cost with %s',
  async (flags) => {
    const { stdout } = await run(
      `plan --source sqs --database s3 --store dynamodb --throughput 10/s --cost aws ${flags}`,
    );
    expect(stdout).toMatch(/→ upsert by key(?: +–)+ +unknown/);
  },
);

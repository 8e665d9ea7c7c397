import { expect, test } from 'vitest';
import { runInMemory } from '../cli/program.ts';
import { planQuickly } from '../model/soundness/matrix.ts';

async function print(command: string) {
  const { code, stdout, stderr } = await runInMemory([...command.split(' '), '--throughput=100/s']);
  return { code, text: (stderr + stdout).replaceAll(/\s+/g, ' ') };
}

test.each(['source', 'database'])(
  'the error for an unknown %s suggests generic system classes that all work, and guesses no name',
  async (flag) => {
    const { code, text } = await print(`plan --${flag} homegrown`);
    expect(code).toBe(2);
    expect(text).not.toMatch(/did you mean|for example/);
    const classes = /its class: (.+) $/.exec(text)?.[1]?.split(', ') ?? [];
    expect(classes.length).toBeGreaterThan(3);
    for (const name of classes) expect((await print(`plan --${flag} ${name}`)).code).toBe(0);
  },
);

test('the six inputs of the worked example give its published metrics on Oracle', () => {
  const { figures } = planQuickly({
    database: 'oracle',
    throughput: '2000/s',
    commitInterval: '5s',
    rebalanceRate: '20/day',
    retryRate: '0.05%',
    rowSize: '120B',
    window: '7d',
  });
  expect(figures.get('duplicates.total')?.value).toBeCloseTo(186_400);
  expect(figures.get('inbox.bytes')?.value).toBe(2000 * 604_800 * 120);
});

test.each([
  [
    'plan --source ibm-mq --database oracle',
    0,
    /IBM MQ → Oracle ✓.*its defaults were not checked.*after a crash or an error/,
  ],
  ['plan --source queue', 0, /were not checked.*Do not use a counter.*after a crash or an error/],
  ['plan --source kafka --database elasticsearch --effect insert', 0, /No dedup table.*dedup key as the document's id/],
  ['plan --database opensearch', 0, /This assumes inserts/],
  ['plan --database opensearch --effect update', 0, /The handler must change/],
  ['plan --source sqs --database oracle --store postgres', 0, /cannot commit with the effect in Oracle/],
  ['plan --source sqs --database supabase --store Supabase', 0, /✓ .*Supabase is planned as PostgreSQL/],
  [
    'plan --source sqs --database cosmos',
    0,
    /billed storage.*business container, with the partition key.*Let ids expire/,
  ],
  ['plan --source sqs --effect email --store elasticache', 0, /ElastiCache is planned as Redis/],
  ['plan --source sqs --store aurora', 0, /engine instead: postgres, mysql/],
  ['plan --source kinesis --database mariadb --partitions 4', 0, /Kinesis → MariaDB, 4 shards/],
  ['plan --source queue --set VisibilityTimeout=60', 0, /ack-timeout = 1 min 100 msg.s from a queue/],
  ['plan --source queue --set lockDuration=60000', 2, /--ack-timeout with a unit/],
  ['plan --source bull --set lockDuration=60000', 2, /--ack-timeout with a unit/],
  ['plan --source bullmq --set lockDuration=10000 --processing-time 1min', 0, /ack-timeout = 10 s .*✓/],
  [
    'plan --source sidekiq --crash-rate 3/day --set concurrency=10 --set consumer.errorRate=1%',
    0,
    /✗ .*in progress: 30 msg.day/,
  ],
  ['plan --source sidekiq --set super_fetch=true', 0, /✓ .*after 28 d/],
  ['plan --effect stripe', 2, /did you mean --database stripe/],
  ['plan --set effect=sendgrid', 2, /did you mean --database sendgrid/],
  ['plan --source redpnada', 2, /did you mean "redpanda"/],
  ['plan --source bullmq --set attempts=5 --processing-time 1min', 0, /max-deliveries = 5 .*✓/],
  ['plan --database rocksdb', 2, /can only be the dedup store/],
  ['plan --database postgres-16', 2, /did you mean "postgres"/],
  ['plan --set producer.system=activemq', 2, /producer.idempotent/],
  ['ddl --source sqs --database cockroachdb', 0, /no code for this design on CockroachDB.*Begin a transaction/],
  ['ddl --source kafka --database elasticsearch --effect insert', 0, /document's id/],
])('%s', async (command, code, pattern) => {
  expect(await print(command)).toEqual({ code, text: expect.stringMatching(pattern) });
});

test.each([
  ['--source bullmq', /Keep lockDuration/],
  ['--source sarama', /auto\.offset\.reset|enable\.auto\.commit|max\.poll/],
  ['--database cockroachdb', /vCPU|PostgreSQL/],
  ['--database elasticsearch --effect upsert', /dedup key as/],
  ['--source sqs --store clay --row-size 100B', /--row-size/],
])('%s prints no advice that belongs to another system', async (flags, pattern) => {
  expect(await print(`plan ${flags}`)).toEqual({ code: 0, text: expect.not.stringMatching(pattern) });
});

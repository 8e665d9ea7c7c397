import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { planToBuild } from '../../src/model/index.ts';
import { runInMemory } from '../cli/program.ts';
import { planPreset } from './plans.ts';
import { omitMissingWords } from './missing-words.ts';

const run = (flags: string) => runInMemory(['ddl', ...flags.split(' ')]);

describe.each(['postgres', 'mysql'])('ddl --for %s', (dialect) => {
  const print = async (flags: string): Promise<string> => {
    const { stdout, stderr } = await run(`--for ${dialect} ${flags}`);
    expect(stderr).toBe('');
    return stdout;
  };

  test.each(['payments-ledger', 'rabbitmq-to-postgres', 'outbox-relay', 'pubsub-to-payment-api'])(
    'qualifies every table and routine of %s',
    async (preset) => {
      const printed = await print(`--preset ${preset} --schema billing`);
      expect(printed).toMatch(/CREATE TABLE ["`]billing["`]\./);
      expect(printed).not.toMatch(
        /(?:TABLE|INTO|FROM|UPDATE|ON|CALL|SELECT|PROCEDURE) (?:\w*(?:in|out)box|account|consumer_position|consumer_source|\w+_partition\b|dead_record|provider_call)|@schema@/,
      );
    },
  );

  test('partitions the dedup table on request, and reports an event time that is not stable', async () => {
    const flags = '--preset payments-ledger --set inbox.shortWindow.retention=drop-partitions';
    expect(await print(flags)).toContain('the event time must be identical in every resend');
    expect((await run(`--for ${dialect} ${flags} --set producer.stableEventTime=false`)).stderr).toContain(
      'Failure (design.unsuitable)',
    );
  });

  test.each([
    ['inbox-table', ['consumer_source', 'inbox']],
    ['time-partitioned-inbox', ['consumer_source', 'inbox', 'inbox_watermark']],
    ['stored-offsets', ['consumer_source', 'consumer_position', 'inbox', 'dead_record']],
    ['at-least-once', []],
  ])('follows --design %s', async (design, tables) => {
    const { stdout: printed } = await run(`--for ${dialect} --preset payments-ledger --design ${design}`);
    expect(printed.match(/(?<=^CREATE TABLE )\w+/gm) ?? []).toEqual(tables);
  });
});

test.each([
  ['--preset rabbitmq-to-postgres --design stored-offsets', /--design/],
  ['--preset rabbitmq-to-postgres --schema a.b', /not a supported schema name/],
  ['--source kafka --throughput 900/s', /--for: the profile names no dedup store.*--for steps/s],
  ['--source kafka --throughput 900/s --short', /Choose one\n +expected one of postgres, mysql\n/],
  ['--preset pubsub-to-payment-api', /--for: the profile names no dedup store/],
  ['--preset payments-ledger --short', /--short: applies only to an inbox table, claimed keys or a unique key/],
  ['--preset payments-ledger-queue --design time-partitioned-inbox --short', /--design inbox-table/],
  ['--preset sqs-fifo-to-dynamodb --short', /--short: applies only to PostgreSQL and MySQL/],
  ['--preset small-webhooks --short --upgrade', /cannot be combined with --upgrade/],
  ['--preset sqs-fifo-to-dynamodb --schema billing', /--schema: applies only to PostgreSQL and MySQL/],
  ['--preset service-bus-to-sql --upgrade', /--upgrade: applies only to PostgreSQL, MySQL and Redis/],
  [
    '--source kafka --database redis --throughput 10/s --resend-delay none --window 7d --upgrade',
    /planner chose stored offsets.*--design inbox-table/s,
  ],
  ['--source sqs --database redis --throughput 10/s --upgrade', /installed dedup window is unknown.*Set --window/s],
  ['--preset payments-ledger --for oracle', /--for/],
  ['--preset payments-ledger --directory a --output b.sql', /--output: does not apply to --directory/],
])('ddl %s is an input error', async (flags, message) => {
  const outcome = await run(flags);
  expect(outcome).toMatchObject({ code: 2, stdout: '' });
  expect(outcome.stderr).toMatch(message);
});

test.each([
  ['--preset sqs-to-postgres --window 1h', 'Failure (window.not-covered)'],
  ['--preset payments-ledger --design stored-offsets-only', 'Failure (design.unsuitable)'],
  ['--preset payments-ledger --set inbox.shortWindow.length=1min', 'Failure (window.resend-not-covered)'],
  ['--source kafka --database postgres --throughput 5/s --window 1d', 'Warning (window.not-covered)'],
])('ddl %s shows the finding in the script and on standard error', async (flags, finding) => {
  const { code, stdout, stderr } = await run(flags);
  expect(code).toBe(0);
  expect(stdout).toContain(`\n-- ${finding}: `);
  expect(stderr).toContain(finding);
});

test('ddl omits the failure of a table that it does not print', async () => {
  expect((await run('--preset payments-ledger --window 1h')).stdout).not.toContain('Failure');
});

const presets = readdirSync('presets').flatMap((file) => /^(.+)\.yaml$/.exec(file)?.[1] ?? []);

test.each(presets)('ddl prints the selected design of %s for its own store and for every other', async (preset) => {
  const {
    selected: { name },
    profile,
  } = planToBuild(planPreset(preset));
  const own = profile.inputs.has('inbox.store') ? [''] : [];
  for (const target of [...own, ...['redis', 'mongodb', 'dynamodb', 'steps'].map((each) => ` --for ${each}`)]) {
    const { code, stdout } = await run(`--preset ${preset}${target}`);
    expect(code).toBe(0);
    expect(stdout.replaceAll(/\n(?:-- |\/\/ )?/g, ' ')).toContain(`Design: ${name}.`);
    expect(stdout).not.toContain('design.unsuitable');
    expect(omitMissingWords(stdout)).not.toMatch(/(?<!=== )undefined|NaN|\{[a-z]+\.[a-zA-Z.]+\}/);
  }
});

test.each([
  ['--preset service-bus-to-sql', 'There is no code for this design on SQL Server', 'Insert the dedup key into inbox'],
  [
    '--preset pubsub-to-payment-api --for mongodb',
    'no code for this design on MongoDB',
    'Call the provider with the key',
  ],
  ['--preset payments-ledger --for redis', 'Redis stores offsets only with the effect', 'seek to the record after it'],
  [
    '--preset payments-ledger --store redis --design stored-offsets',
    'no code for this design on Redis',
    'Begin a transaction',
  ],
  ['--preset small-webhooks --set inbox.store=cassandra --design inbox-table', 'Cassandra', 'loses the message'],
])('ddl %s says why it gives the steps in words', async (flags, reason, step) => {
  const { code, stdout, stderr } = await run(flags);
  expect(code).toBe(0);
  expect(stderr).toContain(reason);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(step);
});

test.each([
  '--preset outbox-to-broker --design stored-offsets --for steps',
  '--preset kafka-to-kafka --for steps',
  '--preset small-webhooks --short',
  '--source slack --database mysql --throughput 1/s --set effect.kind=external-call --short',
  '--preset small-webhooks --for steps --set inbox.claim.expiry=5min',
  '--source stripe --database postgres --throughput 1/s --effect insert',
  '--preset small-webhooks --for redis',
  '--preset small-webhooks --for mongodb',
  '--preset small-webhooks --for dynamodb',
])('the layout of ddl %s', async (flags) => {
  expect((await run(flags)).stdout).toMatchSnapshot();
});

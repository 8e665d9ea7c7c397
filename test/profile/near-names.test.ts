// Names that users give to one input although they belong to another, or that stand for a part of a system.
import { expect, test } from 'vitest';
import { runInMemory } from '../cli/program.ts';
import { findingOf, planned } from '../model/recommend/planned.ts';

async function run(line: string): Promise<string> {
  const { stdout, stderr } = await runInMemory(line.split(' '));
  return (stdout + stderr).replaceAll(/\s+/g, ' ');
}

const service = { source: 'kafka', throughput: '500/s', window: '12 h', 'resend-delay': '10 h' };

test.each([
  ['flink', 'rocksdb', { database: 'flink' }],
  ['kafka-streams', 'rocksdb', { database: 'kafka-streams' }],
  ['spark', 'rocksdb', { design: 'inbox-table' }],
  ['RedisBloom', 'redis', { design: 'inbox-table' }],
  ['bloom-filter', 'redis', { 'inbox.bloom.errorRate': '0.1%' }],
])('the store %s is planned as %s', (store, engine, more) => {
  const named = planned({ ...service, ...more, store });
  expect(findingOf(named, 'store.unknown')).toBeUndefined();
  expect(named.summary.size).toBeGreaterThan(0);
  expect(named.summary).toEqual(planned({ ...service, ...more, store: engine }).summary);
});

test.each([
  ['plan --source flink', '--database flink'],
  ['plan --source spark', '--database spark'],
  ['plan --library flink', '--database flink'],
  ['plan --library kafka-streams', '--database kafka-streams'],
  ['plan --library sidekiq', '--source sidekiq'],
  ['plan --design bloom', '--set inbox.bloom.errorRate=0.1%'],
  ['plan --set design=bloom-filter', 'inbox.bloom.errorRate'],
  ['plan --source sqs --store redisbloom --throughput 5/s', 'unless you set inbox.bloom.errorRate'],
  ['plan --source sns', 'sns-lambda'],
  ['plan --source lambda', 'sns-lambda'],
  ['plan --source s3', 's3-lambda'],
  ['explain flink', 'System flink-kafka-sink'],
  ['explain spark', 'database (effect.system)'],
])('%s points to %s', async (line, hint) => {
  expect(await run(line)).toContain(hint);
});

// The Lambda Developer Guide: an asynchronous invocation is retried for up to 6 h, and then discarded.
test.each(['sns-lambda', 's3-lambda'])('%s is an asynchronous invocation, which has no queue', async (source) => {
  const flags = `--source ${source} --database postgres --throughput 50/s`;
  const text = await run(`plan ${flags}`);
  expect(text).toContain('✓ Recommended: inbox table');
  expect(text).toContain('retries of 6 h');
  expect(text).toContain('on-failure destination');
  expect(text).not.toMatch(/visibility|from the queue/i);
  const code = await run(`ddl ${flags}`);
  expect(code).toContain('throw an error');
  expect(code).not.toContain('HTTP');
});

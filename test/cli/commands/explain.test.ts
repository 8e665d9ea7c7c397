import { expect, test } from 'vitest';
import { suggestPaths } from '../../../src/profile/suggestions.ts';
import { runInMemory } from '../program.ts';

test.each([
  ['inbox.backlog', 'inbox.retention.due'],
  ['inbox.bufferPool', 'inbox.memory'],
  ['innodb_buffer_pool_size', 'inbox.memory'],
  ['inbox.ttl', 'inbox.window'],
  ['inbox.cleanupInterval', 'inbox.retention.interval'],
  ['inbox.retention.batchSize', 'inbox.retention.batch'],
  ['source.visibility_timeout_seconds', 'source.lease'],
  ['consumer.processingTime', 'consumer.workTime'],
  ['consumer.replicas', 'consumer.instances'],
  ['workload.rate', 'workload.throughput'],
  ['worklaod.througput', 'workload.throughput'],
  ['workload.partitions', 'source.partitions'],
])('%s suggests %s', (path, meant) => {
  expect(suggestPaths(path)).toContain(meant);
});

test('a shared section does not make unrelated keys look alike', () => {
  expect(suggestPaths('inbox.backlog')).not.toContain('inbox.cuckoo');
  expect(suggestPaths('consumer.zebra')).toEqual([]);
});

test.each([
  ['outbox.cleanup.batch', /"cleanup" is not a key of outbox.*did you mean outbox.retention.batch\?/s],
  ['inbx.key.length', /"inbx" is not a key of a profile.*did you mean inbox.key.length\?/s],
  ['inbox.window.days', /inbox.window takes a value/],
])('the error for %s names the part that is wrong', async (path, message) => {
  expect(await runInMemory(['plan', `--set=${path}=5000`])).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(message),
  });
});

test('explain WORD searches inputs and metrics without a profile', async () => {
  const { code, stdout } = await runInMemory(['explain', 'backlog']);
  expect(code).toBe(0);
  expect(stdout).toMatch(/Inputs.*inbox\.retention\.due.*Metrics.*cleanup\.backlog/s);
  const json = await runInMemory(['explain', 'Visibility timeout', '--format=json']);
  expect(JSON.parse(json.stdout)).toHaveProperty('matches.0.id', 'source.lease');
});

test.each(['zebra', 'inbox.byte', '?'])('explain %s is an error', async (query) => {
  expect(await runInMemory(['explain', query])).toMatchObject({ code: 2, stdout: '' });
});

test('a store-specific metric is explained for that store only', async () => {
  const args = ['explain', 'redis.keySize', '--throughput=1/s'];
  expect(await runInMemory([...args, '--set=inbox.store=redis'])).toMatchObject({ code: 0 });
  expect(await runInMemory([...args, '--set=inbox.store=postgres'])).toMatchObject({ code: 2 });
});

test('a search for webhooks names the source, its inputs and its presets', async () => {
  const { code, stdout } = await runInMemory(['explain', 'webhook']);
  expect(code).toBe(0);
  for (const name of ['source.lease', 'source.retryDelays', 'System webhook', 'small-webhooks', 'webhook-ledger'])
    expect(stdout).toContain(name);
});

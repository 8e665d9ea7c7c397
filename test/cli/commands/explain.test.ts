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

test('a key is not suggested merely because it is in the same section', () => {
  expect(suggestPaths('inbox.backlog')).not.toContain('inbox.cuckoo');
  expect(suggestPaths('consumer.zebra')).toEqual([]);
});

test.each([
  ['outbox.cleanup.batch', /"cleanup" is not a key of outbox.*did you mean outbox.retention.batch\?/s],
  ['inbx.key.length', /"inbx" is not a key of a profile.*did you mean key-size\?/s],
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

test.each([
  ['consumer.drainRate', 'while draining a backlog'],
  ['inbox.bytes', 'The size in the steady state'],
])('explain %s describes it without a profile', async (id, words) => {
  const { code, stdout } = await runInMemory(['explain', id, '--format=json']);
  expect(code).toBe(0);
  expect(JSON.parse(stdout)).toHaveProperty('matches', [
    expect.objectContaining({ id, note: expect.stringContaining(words) }),
  ]);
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

const kafka = '--source kafka --database postgres --throughput 2000/s';
const tooShort = '--source sqs --database postgres --throughput 500/s --design inbox --window 1h';

async function print(line: string): Promise<string> {
  const { code, stdout } = await runInMemory(line.split(' '));
  expect(code).toBe(0);
  return stdout;
}

test.each([`${kafka} --cost aws-rds`, '--source sqs --database dynamodb --throughput 500/s --cost aws'])(
  'explain gives the same headline metrics for %s as the plan summary',
  async (flags) => {
    const summary = await print(`plan ${flags}`);
    for (const word of ['size', 'window', 'rows', 'bill']) {
      const [, value] = /: (.+?)(?: rows)? \(/.exec(await print(`explain ${word} ${flags}`)) ?? [];
      expect(summary).toContain(` ${value}`);
    }
  },
);

test.each([
  [`size ${tooShort}`, /^Size: 375 MB .*\nWith the fix: 126 GB\.\n/],
  [`rows ${kafka}`, /= 2,000 msg\/s × 1 d\n\n.*--throughput\n.*resend-window +chosen by the planner\n\n/],
  [`rows ${kafka} --full`, /rows: 172,800,000 rows = .*\n +narrowCheck\.rows = .*narrowCheck\.meanWindow/s],
  [`disk ${kafka}`, /20% +provision\.headroom +default/],
  [`cost ${kafka}`, /Add --cost/],
  [`ram ${kafka}`, /no such figure/],
  [`duplicates ${kafka}`, /rebalance-rate: not set/],
  [`inbox.bytes ${kafka}`, /This table is not built/],
  [`inbox.window ${kafka}`, /The default is 14 d\.\nThis design uses another window: 1 d/],
  ['cost --cost aws', /^Inputs matching "cost"/],
  ['window', /^Inputs matching "window"/],
])('explain %s prints %s', async (line, expected) => {
  expect(await print(`explain ${line}`)).toMatch(expected);
});

test('an abbreviated step refers to a metric with the same value', async () => {
  const [, value, id] = /: (.+?)\s+\(explain (\S+)\)/.exec(await print(`explain size ${kafka}`)) ?? [];
  expect(await print(`explain ${id} ${kafka}`)).toContain(`: ${value} (${id})`);
});

test('the JSON for a headline metric has the values of its metrics', async () => {
  const document: unknown = JSON.parse(await print(`explain rows ${kafka} --json`));
  expect(document).toHaveProperty(['figures', 'narrowCheck.rows', 'value'], 2000 * 86_400);
});

test('a profile in place of the metric gets an error with the correct usage', async () => {
  expect(await runInMemory(['explain', 'service.yaml'])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('dedup-planner explain size service.yaml'),
  });
});

import { expect, test } from 'vitest';
import { runInMemory } from '../cli/program.ts';
import { describeInsert } from './conformance/row.ts';
import { writeFiles } from './write-files.ts';

// The conformance suite runs the statements.

const print = (store: string, flags?: string) => runInMemory(['ddl', ...describeInsert(store, flags).split(' ')]);
const unwrap = (text: string): string => text.replaceAll(/\n(?:--|\/\/)? */g, ' ');

test.each([
  ['postgres', '--schema billing', 'INSERT INTO "billing".your_table'],
  ['postgres', '--for mysql', 'SELECT 1 FROM your_table'],
  ['postgres', '--for mongodb', 'insertOne'],
  ['mongodb', '--for dynamodb', "'attribute_not_exists(message_key)'"],
  ['dynamodb', '--for postgres', 'ON CONFLICT (message_key) DO NOTHING'],
  ['postgres', '--for redis', 'name: apply_once'],
  ['postgres', '--impact internal', 'ON CONFLICT (message_key) DO NOTHING'],
  ['postgres', '--set inbox.messagesPerTransaction=50', 'For a batch of up to 50 messages'],
  ['postgres', '--set provision.shards=2', 'every duplicate of it to the same shard'],
  ['sqlserver', '--peak 1x', 'but after no other error'],
  ['bigquery', '--for steps', 'MERGE'],
  ['bigquery', '--for postgres', 'ON CONFLICT (message_key) DO NOTHING'],
])('an insert into %s with %s', async (store, flags, expected) => {
  const { stdout } = await print(store, flags);
  expect(unwrap(stdout)).toContain(expected);
  expect(stdout).not.toMatch(/entity_state|store a version/);
});

test.each(['postgres', 'mysql'])(
  'a short script for %s with many key columns has at most 40 lines below its header',
  async (store) => {
    const columns = Array.from({ length: 6 }, () => '{type:\ttext}').join();
    const inputs = [
      `inbox.key.columns=[${columns}]`,
      'workload.handlers=3',
      'inbox.messagesPerTransaction=50',
      'provision.shards=2',
      'producer.system=outbox-relay',
      'source.pushes=true',
    ];
    const { stdout } = await print(store, `--short --set ${inputs.join(' --set ')}`);
    expect(stdout).toContain('insert_row(handler, key_1');
    expect(stdout.slice(stdout.indexOf('\n\n')).trim().split('\n').length).toBeLessThanOrEqual(40);
  },
);

test('the producer keeps its outbox', async () => {
  const { read } = await writeFiles(describeInsert('postgres', '--set producer.system=outbox-relay'));
  const tables = ['consumer', 'producer'].map((side) => read(`${side}.schema.sql`).match(/(?<=^CREATE TABLE )\w+/gm));
  expect(tables).toEqual([['your_table'], ['outbox']]);
});

test.each([
  ['--upgrade', 'no dedup table to upgrade. If you have one, name it: --design'],
  ['--upgrade --design natural-idempotence', 'no dedup table to upgrade. If you have one, name it: --design'],
])('%s says which tables it is for', async (flags, remark) => {
  const { stdout, stderr } = await print('postgres', flags);
  for (const text of [stdout, stderr]) expect(unwrap(text)).toContain(remark);
  expect(stdout).not.toMatch(/^(?:CREATE|ALTER) TABLE your_table/m);
});

import { expect, test } from 'vitest';
import { renderText } from '../../../../src/index.ts';
import { keyRules, mysqlShapes, postgresShapes } from './key-shapes.ts';
import { planTable } from './plan-table.ts';

const sound = {
  'a.sql':
    'create table inbox (id bigserial primary key, event_id uuid unique, received_at timestamptz); create index on inbox (received_at)',
};

test('a sound table has no findings', async () => {
  expect((await planTable(sound, ['inbox.window=7d'])).findings).toEqual({});
});

test('a table is not called correct for a window that nothing states', async () => {
  const { plan, findings } = await planTable(sound);
  expect(Object.keys(findings)).toEqual(['table.cleanup-unknown']);
  expect(plan.verdict.safe).toBe(false);
  expect(renderText(plan).replaceAll(/\s+/g, ' ')).toContain(
    'only if its cleanup, which was not read, keeps rows for 7 d',
  );
});

test.each([
  ['no-unique-key', 'id uuid primary key,\nevent_id uuid', 'event_id (a.sql:2)'],
  ['no-unique-key', 'id bigserial,\nevent_id uuid, primary key (id, event_id)', 'accepts duplicates'],
  ['arrival-time-in-key', 'key uuid, "receivedAt" timestamptz,\nunique (key, "receivedAt")', 'receivedAt'],
  ['arrival-time-in-key', 'k binary(16), created_at datetime,\nunique key u (k, created_at)', 'created_at'],
  ['no-cleanup-index', 'key uuid primary key,\ncreated_at timestamptz', 'created_at (a.sql:2)'],
  // 2^31 ids at 1,000/s last 24.86 days.
  ['id-runs-out', 'key uuid,\nid serial', ' 24.'],
  ['id-runs-out', 'k int,\nid int unsigned auto_increment', ' 49.7'],
  ['uuid-as-text', '\nkey varchar(36) primary key', '42 B per row'],
  ['assumed-width', '\nresponse jsonb', 'response 200 B'],
])('table.%s for %j', async (name, columns, text) => {
  const { findings, reading } = await planTable({ 'a.sql': `create table inbox (${columns})` });
  expect(findings[`table.${name}`]).toContain(text);
  expect(reading.findings).toContainEqual(expect.objectContaining({ rule: `table.${name}`, file: 'a.sql', line: 2 }));
});

test('only declared indexes are counted, and stated widths replace assumed ones', async () => {
  const set = ['inbox.key.length=7', 'inbox.table.overrides=[{name: body, length: 15}]'];
  const { figure, findings } = await planTable({ 'a.sql': 'create table inbox (key text, body text)' }, set);
  expect(figure('inbox.indexBytes')).toBe(0);
  expect(figure('postgres.heapTuple')).toBe(24 + 8 + 16 + 4);
  expect(findings['table.assumed-width']).toBeUndefined();
});

test.each([
  ['overrides=[{name: nope}]', 'invalid name "nope"'],
  ['overrides=[{name: id, length: -1}]', 'invalid length'],
  ['indexes=[{columns: "id, nope"}]', 'invalid columns'],
  ['columns=[{name: id, type: blub}]', 'invalid type'],
  ['columns=[{name: id}]', 'has no type'],
])('rejects inbox.table.%s', async (value, message) => {
  await expect(planTable(sound, [`inbox.table.${value}`])).rejects.toThrow(message);
});

test.each([
  ['10 d', 'cleanup-behind'],
  ['7.1 d', 'cleanup-keeps-up'],
  ['2 d', 'retention-below-window'],
])('a retention of %s in a 7-day window is table.%s', async (retention, rule) => {
  const measured = [`retention=${retention}`, 'rows=1M', 'bytes=100 MB', 'insertRate=10/s'].map(
    (each) => `inbox.measured.${each}`,
  );
  const { findings } = await planTable(sound, ['inbox.window=7d', 'inbox.freeDisk=864 MB', ...measured]);
  expect(Object.keys(findings)).toEqual([`table.${rule}`]);
  expect(findings[`table.${rule}`]).toContain('full in 10 d');
});

test('a random unique key behind an auto-increment id must be cached on MySQL', async () => {
  const { figure } = await planTable(
    { 'a.sql': 'create table inbox (id bigint auto_increment primary key, event_id char(36) not null unique)' },
    ['design=inbox-table', 'provision.replicas=1'],
  );
  // Each index entry holds the 36-byte key and the 8-byte id.
  const entries = figure('inbox.rows') * 44;
  for (const id of ['inbox.touchedBytes', 'provision.memoryBytes']) {
    expect(figure(id)).toBeGreaterThan(entries);
    expect(figure(id)).toBeLessThan(figure('inbox.bytes'));
  }
});

test.for([...postgresShapes, ...mysqlShapes])('the key has the finding %s: %s', async ([rule, sql]) => {
  const { findings } = await planTable({ 'a.sql': sql });
  expect(Object.keys(findings).filter((id) => keyRules.test(id))).toEqual(rule === undefined ? [] : [`table.${rule}`]);
});

test('the summary names the message key, and a stated key may have a default', async () => {
  const files = { 'a.sql': 'create table inbox (id uuid default gen_random_uuid(), n int, primary key (n, id))' };
  const { plan, findings } = await planTable(files, ['inbox.table.key=id']);
  expect(Object.keys(findings).filter((id) => keyRules.test(id))).toEqual([]);
  expect(renderText(plan)).toContain('identified by (n, id)');
});

const withKey = (items: string): Record<string, string> => ({
  'a.sql': `create table inbox (${items}, received_at timestamptz not null); create index on inbox (received_at)`,
});

test.each([
  ['id uuid primary key', [], 'id'],
  ['entry_ref uuid primary key', [], 'entry_ref'],
  ['id uuid, message_id uuid, primary key (message_id, id)', [], 'id'],
  ['id uuid primary key', ['inbox.table.key=id'], undefined],
  ['id uuid primary key, message_id uuid not null unique', [], undefined],
  ['stripe_event_id uuid primary key', [], undefined],
])('the verdict on (%s) with %j depends on the column %s', async (items, set, column) => {
  // With these, time partitions are recommended, so the table gets a verdict of its own.
  const busy = ['workload.throughput=5000/s', 'producer.stableEventTime=true'];
  const { plan } = await planTable(withKey(items), [...set, 'inbox.window=7d', ...busy]);
  const text = renderText(plan).replaceAll(/\s+/g, ' ');
  const condition = /correct only if (\w+) is the same in every delivery/;
  expect(condition.exec(text)?.[1]).toBe(column);
  expect(condition.exec(plan.review?.headline ?? '')?.[1]).toBe(column);
  expect(/Check that the consumer takes (\w+) from the message/.exec(text)?.[1]).toBe(column);
  expect(text.includes('✓ Your design')).toBe(column === undefined);
});

test('the verdict is conditional even if the table is the recommended design', async () => {
  const { plan } = await planTable(withKey('id uuid primary key'), ['workload.throughput=1/s']);
  expect(renderText(plan)).toMatch(/→ Recommended: inbox table.*Your table is correct only if id is the same/s);
});

test('the verdict on a key made of an offset depends on resends', async () => {
  const { plan } = await planTable(
    withKey('topic text, partition int, "offset" bigint, primary key (topic, partition, "offset")'),
  );
  expect(renderText(plan).replaceAll(/\s+/g, ' ')).toContain('correct only if no message is published twice');
});

test('assumed widths are a note, and the summary still gives them', async () => {
  const { plan } = await planTable(withKey('message_id uuid primary key, payload jsonb not null'));
  expect(plan.findings.find(({ rule }) => rule === 'table.assumed-width')?.level).toBe('info');
  expect(renderText(plan).replaceAll(/\s+/g, ' ')).toMatch(/Your table .*assumed column widths: payload 200 B/);
});

test.each([
  ['6 h', [], '✗ The window of 6 h is too short'],
  ['6.998 d', [], 'within 7 d, the longest delay of a manual replay'],
  ['30 d', [], 'The dedup window is taken from the table'],
  ['6 h', ['inbox.window=7d'], '! The table'],
])('a measured retention of %s with %j gives "%s"', async (retention, set, verdict) => {
  const { plan } = await planTable(sound, [
    'source.kind=queue',
    'horizons.replay=7d',
    `inbox.measured.retention=${retention}`,
    ...set,
  ]);
  expect(renderText(plan).replaceAll(/\s+/g, ' ')).toContain(verdict);
});

test.each([
  ['stored-position', false],
  ['claim', true],
])('ten minutes of rows under %s disagree with a 7-day window: %s', async (design, disagrees) => {
  const set = [`practices.reliesOn=${design}`, 'inbox.window=7d', 'inbox.measured.rows=600000'];
  const { plan } = await planTable(sound, set);
  expect(plan.findings.some(({ rule }) => rule === 'inputs.rows-disagree')).toBe(disagrees);
});

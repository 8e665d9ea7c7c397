import { expect, test } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';

async function planFrom(files: Readonly<Record<string, string>>, flags = ''): Promise<string> {
  const line = `plan --throughput 50/s --design inbox-table --window 15d --from app --full --width 400 ${flags}`;
  const { stdout, stderr } = await runInMemory(line.trim().split(' '), { cwd: folderWith(files) });
  if (stdout === '') throw new Error(stderr);
  return stdout;
}

const unrelated = { 'app/application.yml': 'server:\n  port: 8080\n' };
const inbox = 'CREATE TABLE inbox (message_id uuid PRIMARY KEY, processed_at timestamptz NOT NULL);';

const tables = [
  ['an outbox', { 'app/db/V1__outbox.sql': 'CREATE TABLE mail_outbox (id uuid PRIMARY KEY, payload jsonb);' }],
  ['an inbox', { 'app/db/V1__inbox.sql': inbox }],
  ['a Prisma migration', { 'app/1/migration.sql': inbox, 'app/migration_lock.toml': 'provider = "postgresql"\n' }],
] as const;

const rabbit = '--source rabbitmq --database postgres';

test.each(tables)('%s does not hide that the other files have no settings', async (_, files) => {
  expect(await planFrom({ ...unrelated, ...files }, rabbit)).toContain('settings.nothing-read');
});

test.each(tables)('%s alone is passed on purpose', async (_, files) => {
  expect(await planFrom(files, rabbit)).not.toContain('settings.nothing-read');
});

test.each(tables)('%s does not hide that the files only name the broker', async (_, files) => {
  const named = { 'app/application.yml': 'spring:\n  kafka:\n    bootstrap-servers: kafka:9092\n' };
  expect(await planFrom({ ...named, ...files }, '--database postgres')).toContain('only name the broker');
});

test.each([
  ['postgres', true],
  ['redis', false],
])('with keys in %s, the settings of Redis leave nothing read: %s', async (database, isEmpty) => {
  const files = { ...unrelated, 'app/redis.conf': 'maxmemory 1gb\nappendonly yes\n' };
  const text = await planFrom(files, `--source rabbitmq --database ${database}`);
  expect(text.includes('settings.nothing-read')).toBe(isEmpty);
});

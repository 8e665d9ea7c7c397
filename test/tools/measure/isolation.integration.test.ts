import { connect, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { runInMemory } from '../../cli/program.ts';
import { createDecoys } from '../connections/decoys.ts';
import { listen } from '../connections/listen.ts';
import { measureJson } from './measure-json.ts';

const tables = {
  inbox: 'message_key varchar(30) PRIMARY KEY, received_at timestamp',
  heartbeat: 'id int PRIMARY KEY, beats bigint',
  dedup_planner_marker: 'id int',
  unique_key: 'id int',
  index_1: 'id int',
};
const rows = [`INSERT INTO inbox VALUES ('order-1', '2020-01-01')`, 'INSERT INTO heartbeat VALUES (1, 7)'];
const flags = '--rows 5k --churn 1 --delete-batch 100% --set inbox.indexes=[{"type":"timestamp"}]';

test('measure behind PgBouncer changes no user data or pooled session', async () => {
  // A closer match than the built-in unnest(anyarray), for any statement that has public on its search path.
  const trap = `CREATE FUNCTION unnest(text[]) RETURNS SETOF text LANGUAGE sql AS 'DELETE FROM inbox RETURNING 1::text'`;
  const decoys = await createDecoys('pgbouncer', tables, [...rows, trap]);
  onTestFinished(decoys.remove);
  const before = await decoys.snapshot();
  // Two runs open several server connections, between which the pooler rotates.
  await Promise.all([measureJson(decoys.url, flags), measureJson(decoys.url, flags)]);
  expect((await runInMemory(['measure', '--store', decoys.url, '--key-length', '2'])).code).toBe(3);
  expect((await runInMemory(['measure', '--store', decoys.url, '--clean'])).code).toBe(0);
  expect(await decoys.snapshot()).toEqual(before);
});

/** Splits what a MySQL client sent into commands: the packets with sequence number 0. */
function readCommands(bytes: Buffer): readonly Buffer[] {
  const commands: Buffer[] = [];
  for (let start = 0; start < bytes.length;) {
    const end = start + 4 + bytes.readUIntLE(start, 3);
    if (bytes[start + 3] === 0) commands.push(bytes.subarray(start + 4, end));
    start = end;
  }
  return commands;
}

test.each(['mysql', 'mariadb'] as const)(
  'measure on %s changes no user data and no setting but its own binary logging',
  async (service) => {
    const decoys = await createDecoys(service, tables, rows);
    onTestFinished(decoys.remove);
    const before = await decoys.snapshot();
    const { hostname, port } = new URL(decoys.url);
    const sent: Buffer[] = [];
    const recorder = await listen(
      createServer((client) => {
        client.on('data', (data) => sent.push(data));
        client.pipe(connect(Number(port), hostname).on('error', () => client.destroy())).pipe(client);
      }),
    );
    onTestFinished(recorder.close);
    await measureJson(decoys.url.replace(`:${port}`, `:${recorder.port}`), flags);
    expect(await decoys.snapshot()).toEqual(before);

    const [quit, query] = [1, 3];
    const commands = readCommands(Buffer.concat(sent)).filter(([type]) => type !== quit);
    expect(new Set(commands.map(([type]) => type))).toEqual(new Set([query]));
    const statements = commands.map((command) => command.toString('utf8', 0, 500));
    const others = statements.filter((sql) => !sql.endsWith('SET SESSION sql_log_bin = 0'));
    // Of the two servers, only MySQL has a binary log.
    expect(statements.length - others.length).toBe(service === 'mysql' ? 1 : 0);
    for (const sql of others) {
      expect(sql).toMatch(/^\W*(SELECT |SHOW |(CREATE|DROP|INSERT|UPDATE|DELETE|ANALYZE) [A-Z ]*dedup_planner_)/);
      expect(sql).not.toMatch(/get_lock|temporary|:=/i);
    }
  },
);

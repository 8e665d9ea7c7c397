import { describe, expect, test } from 'vitest';
import { createSchema } from './database.ts';
import { type Connection, servers } from './servers.ts';
import { writeFiles } from './write-files.ts';

/** Each has the server parse a query, and fails unless it takes exactly this many parameters. */
const prepare = {
  postgres: async (connection: Connection, sql: string, count: number): Promise<void> => {
    const surplus = Array<null>(99).fill(null);
    await expect(connection.query(sql, surplus)).rejects.toThrow(new RegExp(`supplies 99 .* requires ${count}$`));
  },
  mysql: async (connection: Connection, sql: string, count: number): Promise<void> => {
    expect(sql.split('?')).toHaveLength(count + 1);
    await connection.query('SET @named = ?', [sql]);
    // MySQL cannot prepare the start of a transaction.
    await connection.query(sql.includes('\nSTART TRANSACTION;') ? sql : 'PREPARE named FROM @named');
  },
};

describe.each(servers)('on $name', (server) => {
  test.each([
    '--preset outbox-to-broker --design stored-offsets',
    '--preset outbox-relay --set outbox.claim=session-lock',
    '--preset rabbitmq-to-postgres --design time-partitioned-inbox',
    '--preset rabbitmq-to-postgres --design claim',
    '--preset small-webhooks --set inbox.claim.expiry=5min',
    '--preset pubsub-to-payment-api',
    '--preset analytics-read-model',
    '--preset order-receipt',
    '--preset outbox-to-broker --design stored-offsets --effect update,publish',
    '--source sqs --database postgres --effect call,update --provider-window 30d',
    '--preset payments-ledger --set inbox.messagesPerTransaction=50',
    '--source kinesis --database postgres --throughput 500/s --design stored-offsets --set producer.upstreamHorizon=1h --set producer.upstreamShare=10%',
  ])('each named query of %s is prepared as printed, with only the schema of its own database', async (flags) => {
    const { names, read } = await writeFiles(`${flags} --for ${server.dialect}`);
    expect(names).toContain('consumer.queries.sql');
    for (const name of names.filter((each) => each.endsWith('.queries.sql'))) {
      const connection = await (await createSchema(server)).connect();
      await connection.runScript(read(name.replace('queries', 'schema')));
      const [, ...queries] = read(name).split(/^-- name: .*\n/m);
      for (const sql of queries) {
        const listed = /^-- Parameters: (.+)$/m.exec(sql)?.[1]?.split(', ') ?? [];
        await prepare[server.dialect](connection, sql, listed.length);
      }
    }
  });
});

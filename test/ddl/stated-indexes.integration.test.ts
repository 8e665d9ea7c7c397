import { describe, expect, test } from 'vitest';
import { install, printTime } from './database.ts';
import { planPreset } from './plans.ts';
import { servers } from './servers.ts';

const inbox = {
  columns: [
    { type: 'jsonb', length: 500 },
    { type: 'text', length: 40 },
  ],
  indexes: [{ type: 'text', length: 40 }, { type: 'uuid' }, { type: 'timestamp' }],
};

describe.each(servers)('$name', (server) => {
  test.each(['inbox-table', 'time-partitioned-inbox'])('creates the stated indexes of %s', async (design) => {
    const database = await install(server, planPreset('payments-ledger-queue', { design, inbox }));
    const session = await database.session();
    const { rows } = await session.connection.query(
      server.dialect === 'postgres'
        ? `SELECT indexname FROM pg_indexes WHERE schemaname = '${database.schema}' AND tablename = 'inbox'`
        : `SELECT DISTINCT index_name FROM information_schema.statistics WHERE table_schema = '${database.schema}' AND table_name = 'inbox'`,
    );
    expect(rows).toHaveLength(1 + inbox.indexes.length);
    const now = printTime(Date.now());
    expect([await session.handle(now, 'a'), await session.handle(now, 'a')]).toEqual(['applied', 'duplicate']);
  });
});

import { readFileSync } from 'node:fs';
import { describe, expect } from 'vitest';
import type { Plan } from '../../src/model/results/plan.ts';
import { readSqlBlock } from '../docs/sql-block.ts';
import { createSchema, day, hour, install, minute, printTime } from './database.ts';
import { logPlan, queuePlan } from './plans.ts';
import { servers, testOn } from './servers.ts';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

const readUpgrade = (heading: string): string => readSqlBlock('upgrade.md', heading);

const noon = Date.parse('2020-03-10T12:00:00Z');

describe.each(servers)('the documented upgrade on $name', (server) => {
  const it = testOn(server);

  describe.each([
    ['dcaf93a', hour],
    ['a67adf6', minute],
  ])('from %s', (release, slot) => {
    /** Installs the released script as of `noon`, fills it, and upgrades it. */
    async function upgrade(source: string, inserts: readonly string[], plan: Plan, steps: string) {
      const old = await createSchema(server);
      const connection = await old.connect();
      const script = read(`released/${release}-${server.dialect}-${source}.sql`);
      await connection.runScript(
        script.replace(/(?<=^(?:SELECT|CALL) make_inbox_partitions).*/m, `('${printTime(noon)}');`),
      );
      for (const insert of inserts) await connection.query(insert);
      const database = await install(server, plan, { qualified: true });
      await connection.runScript(steps.replaceAll(/\bapp\b/g, old.schema).replaceAll(/\bdedup\b/g, database.schema));
      return database.session();
    }

    it('keeps offsets and keys, including a key that was stored twice', async () => {
      const session = await upgrade(
        'log',
        [
          "INSERT INTO consumer_position VALUES ('ledger', 'payments', 0, 41, now())",
          ...[noon, noon + slot].map(
            (time) => `INSERT INTO inbox (event_slot, message_key) VALUES ('${printTime(time)}', 'old')`,
          ),
        ],
        logPlan(),
        readUpgrade('Offsets') + readUpgrade('Inbox table or dedup table'),
      );
      await session.execute('start', { offset: -1 });
      await session.execute('clean');
      expect(await session.advance(42, 41)).toBe(true);
      expect(await session.handle(printTime(noon + day), 'old')).toBe('duplicate');
      expect(await session.handle(printTime(noon - day), 'new')).toBe('applied');
    });

    it.each([
      ['event_date', 'queue', day, Date.parse('2020-03-03T00:00:00Z')],
      ['event_slot', 'log', slot, noon - Math.max(slot, 10 * minute)],
    ])('keeps partitions by %s and starts the watermark at the oldest', async (column, source, length, oldest) => {
      const times = [oldest + length, oldest + 2 * length].map(printTime);
      const retention = { kind: 'drop-partitions', partition: `${length} ms` };
      const session = await upgrade(
        source,
        times.map((time) => `INSERT INTO inbox (${column}, message_key) VALUES ('${time}', '${time}')`),
        queuePlan({ window: `${3 * length} ms`, retention }),
        readUpgrade(`Time-partitioned inbox on ${server.dialect === 'postgres' ? 'PostgreSQL' : 'MySQL'}`).replaceAll(
          'event_date',
          column,
        ),
      );
      for (const time of times) expect(await session.handle(time, time)).toBe('duplicate');
      expect(await session.handle(printTime(oldest - 1), 'dropped')).toBe('expired');
      expect(await session.handle(printTime(oldest), 'new')).toBe('applied');
      expect(await session.handle(printTime(noon + 30 * day), 'later')).toBe('applied');
    });
  });
});

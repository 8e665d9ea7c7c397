import type { Client } from 'pg';
import { postgresScript } from '../../../src/ddl/postgres.ts';
import { bindValues } from '../../../src/ddl/script.ts';
import type { Plan } from '../../../src/model/index.ts';
import type { OutboxPoint } from './outbox-points.ts';
import {
  accounts,
  describeEvents,
  type Events,
  findAgingTime,
  measureProducer,
  type Meters,
  type OutboxLoad,
  type ProducerDatabase,
  routing,
  startProducer,
} from './outbox-producer.ts';
import { readCounters } from './postgres-counters.ts';
import { withoutTimers } from './postgres-load.ts';
import { withPostgres } from './postgres-server.ts';

/** Checkpoints fall between vacuums, as they would on independent timers. */
const warmUp = 30;

async function install(client: Client, plan: Plan, events: Events): Promise<ProducerDatabase> {
  const { parts } = postgresScript(plan);
  await client.query(`CREATE TABLE account (id integer PRIMARY KEY, balance bigint NOT NULL) WITH (fillfactor = 50);
    INSERT INTO account SELECT id, 0 FROM generate_series(0, ${accounts - 1}) id`);
  for (const sql of parts.flatMap(({ setup }) => setup)) await client.query(sql);
  const statements = parts.flatMap(({ application }) => application);
  const { retention, read } = events;
  const aged = findAgingTime(events);
  // The printed cleanup never passes the real clock, so only the rows that were loaded in the past can expire.
  const start = Date.now() - 1000 * (aged + retention);
  const toDate = (time: number): Date => new Date(start + 1000 * time);
  // Autovacuum checks once per minute. Each update and delete leaves a dead row.
  const deadPerEvent = 1 + statements.filter(({ sql }) => sql.startsWith('UPDATE')).length;
  const vacuumEvery = Math.max(60, (retention * read('outbox.retention.vacuumScaleFactor')) / deadPerEvent);
  return {
    async execute(name, parameters = {}) {
      const statement = statements.find((candidate) => candidate.name === name);
      if (statement === undefined) return undefined;
      const { sql, values } = bindValues(statement, parameters);
      return (await client.query({ name, text: sql, values: [...values] })).rowCount ?? 0;
    },
    query: (sql) => client.query(sql),
    changeAccount: (id) =>
      client.query({ name: 'change', text: 'UPDATE account SET balance = balance + 1 WHERE id = $1', values: [id] }),
    async load(ids, time) {
      await client.query(
        'INSERT INTO outbox (event_id, topic, record_key, payload) SELECT unnest($1::text[]), $2, $3, $4::bytea',
        [ids, routing.topic, routing.record_key, events.payload],
      );
      if (retention === 0) return client.query('DELETE FROM outbox');
      return client.query('UPDATE outbox SET published_at = $1 WHERE published_at IS NULL', [toDate(time)]);
    },
    async maintain(time, isLoading) {
      if (retention > 0 && time % 60 === 0) await client.query('CALL clean_outbox($1)', [toDate(time)]);
      // Under load, autovacuum does not get the lock that it needs to truncate.
      if (time % vacuumEvery === 0) await client.query('VACUUM (PARALLEL 0, TRUNCATE false) outbox');
      if (time === aged && retention > 0) await client.query('ANALYZE outbox');
      if (!isLoading && (time - aged - warmUp) % read('outbox.checkpointInterval') === 0)
        await client.query('CHECKPOINT');
    },
  };
}

export function measureOnPostgres(
  { seconds }: OutboxPoint,
  plan: Plan,
  measureTpcb: Meters['measureTpcb'],
): Promise<OutboxLoad> {
  const events = describeEvents(plan);
  return withPostgres({ ...withoutTimers, shared_buffers: `${events.read('inbox.memory')}B` }, async (server) => {
    const client = await server.createDatabase('producer');
    // A scaled-down table is small enough for a scan to be planned.
    await client.query('SET enable_seqscan = off');
    const producer = await startProducer(await install(client, plan, events), events);
    await producer.run(warmUp);
    const meters = { pid: server.pid, readCounters: () => readCounters(client), measureTpcb };
    return measureProducer(producer, meters, seconds, events.rate);
  });
}

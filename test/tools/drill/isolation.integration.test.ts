import { Admin } from '@platformatic/kafka';
import { describe, expect, test } from 'vitest';
import { replyText } from '../../../src/tools/connections/driver.ts';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { parseBroker } from '../../../src/tools/drill/brokers/address.ts';
import { causeNames } from '../../../src/tools/drill/causes.ts';
import { extractDesign } from '../../../src/tools/drill/design.ts';
import { DrillSpace } from '../../../src/tools/drill/space.ts';
import { createDecoys } from '../connections/decoys.ts';
import { services } from '../../services.ts';
import { runPassingDrill } from './command.ts';
import { planInbox, planOffsets } from './plans.ts';

type Server = 'pgbouncer' | 'mysql' | 'mariadb';

/** Installs both designs in scratch drills, to learn every table name that a drill uses. */
async function listTableNames(server: Server): Promise<readonly string[]> {
  const names: string[] = [];
  for (const plan of [
    planInbox(),
    planOffsets({
      'producer.upstreamShare': '100%',
      'producer.upstreamRetryRate': '1%',
      'producer.upstreamHorizon': '10 min',
    }),
  ]) {
    await DrillSpace.use(
      { broker: parseBroker('embedded'), database: parseStore(services[server]) },
      async ({ database, name }) => {
        for (const statement of extractDesign(plan, database.dialect, name).setup) await database.query(statement);
        const { rows } = await database.query(
          `SELECT table_name AS name FROM information_schema.tables WHERE table_schema = '${name}'`,
        );
        names.push(...rows.map((row) => replyText(row['name'])));
      },
    );
  }
  expect(names).toEqual(expect.arrayContaining(['account', 'inbox', 'consumer_position', 'drill_delivery']));
  return names;
}

async function expectDecoysUntouched<Result>(
  server: Server,
  run: (database: string) => Promise<Result>,
): Promise<Result> {
  const tables = Object.fromEntries(
    (await listTableNames(server)).map((name) => [name, 'id integer PRIMARY KEY, balance bigint']),
  );
  const accounts = Array.from({ length: 40_000 }, (_, id) => `(${id}, 100)`).join();
  const inserts = Object.keys(tables).map(
    (name) => `INSERT INTO ${name} VALUES ${name === 'account' ? accounts : '(1, 100)'}`,
  );
  const decoys = await createDecoys(server, tables, inserts);
  try {
    const before = await decoys.snapshot();
    const result = await run(decoys.url);
    expect(await decoys.snapshot()).toEqual(before);
    return result;
  } finally {
    await decoys.remove();
  }
}

async function listKafkaObjects(): Promise<readonly string[]> {
  const admin = new Admin({ clientId: 'test', bootstrapBrokers: [new URL(services.kafka).host] });
  const names = [...(await admin.listTopics()), ...(await admin.listGroups()).keys()];
  await admin.close();
  return names;
}

describe('drill applies each message once and changes nothing else', { timeout: 900_000 }, () => {
  test.concurrent('on Kafka and PostgreSQL behind PgBouncer', async () => {
    const before = await listKafkaObjects();
    const { design, control } = await expectDecoysUntouched('pgbouncer', (database) =>
      runPassingDrill({ preset: 'payments-ledger', broker: services.kafka, database }),
    );
    expect(design.id).toBe('stored-offsets');
    // The faults are real: without dedup, each causes duplicates.
    expect(control.causes.filter(({ worst }) => worst > 0).map(({ cause }) => cause)).toEqual(
      expect.arrayContaining(causeNames.filter((cause) => cause !== 'error')),
    );
    expect((await listKafkaObjects()).filter((name) => !before.includes(name))).toEqual([]);
  });

  test.concurrent('on RabbitMQ and MySQL, where the whole prefetch of a paused consumer is redelivered', async () => {
    const { control } = await expectDecoysUntouched('mysql', (database) =>
      runPassingDrill({
        preset: 'rabbitmq-to-postgres',
        broker: services.rabbitmq,
        database,
        cause: 'zombie',
        crashes: 2,
        seed: 3,
        rate: '60/s',
      }),
    );
    expect(control.causes).toMatchObject([
      { counted: 'redelivered', planned: 10, redelivered: { mean: expect.closeTo(10, 0) } },
    ]);
  });

  test.concurrent('on Valkey and MariaDB', async () => {
    const { broker, control } = await expectDecoysUntouched('mariadb', (database) =>
      runPassingDrill({
        preset: 'payments-ledger-queue',
        broker: services.valkey,
        database,
        cause: 'lease,publish-twice',
        crashes: 2,
        rate: '24/s',
      }),
    );
    expect(broker).toMatch(/^Valkey (?!7\.2\.4)/);
    const [lease, resends] = control.causes;
    expect(lease).toMatchObject({ planned: 1, redelivered: { mean: 1 } });
    expect(resends?.planned).toBeCloseTo(resends?.redelivered.mean ?? Number.NaN);
  });
});

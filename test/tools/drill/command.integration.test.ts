import { randomBytes } from 'node:crypto';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { replyText } from '../../../src/tools/connections/driver.ts';
import { connectPostgres } from '../../../src/tools/connections/postgres.ts';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { parseBroker } from '../../../src/tools/drill/brokers/address.ts';
import { openBroker } from '../../../src/tools/drill/brokers/index.ts';
import { closeAfter } from '../../../src/tools/drill/closing.ts';
import { services } from '../../services.ts';
import { runPassingDrill, startDrill } from './command.ts';
import { listen } from './listener.ts';

const admin = await connectPostgres(parseStore(services.postgres));
const password = 'correct-horse-battery';
const roles: string[] = [];

afterAll(async () => {
  for (const role of roles) await admin.query(`DROP OWNED BY ${role} CASCADE; DROP ROLE ${role}`);
  await admin.close();
});

/** Each test has its own role, which identifies its schemas and connections. */
async function createRole(privilege: 'CREATE' | 'CONNECT'): Promise<{ role: string; database: string }> {
  const role = `drill_test_${randomBytes(4).toString('hex')}`;
  roles.push(role);
  await admin.query(
    `CREATE ROLE ${role} LOGIN PASSWORD '${password}'; GRANT ${privilege} ON DATABASE postgres TO ${role}`,
  );
  return { role, database: Object.assign(new URL(services.postgres), { username: role, password }).href };
}

const choosePreset = (broker: string): string =>
  broker.startsWith('kafka') ? 'payments-ledger' : 'jetstream-to-postgres';

/** Starts a long drill and waits until its consumers receive messages. */
async function startRunningDrill(broker: string) {
  const { role, database } = await createRole('CREATE');
  const drill = startDrill({ preset: choosePreset(broker), broker, database, cause: 'kill', crashes: 1, rate: '16/s' });
  const listSchemas = async (): Promise<string[]> =>
    (await admin.query('SELECT nspname FROM pg_namespace WHERE nspowner = $1::regrole', [role])).rows.map((row) =>
      replyText(row['nspname']),
    );
  const schema = await vi.waitFor(
    async () => {
      const [name = 'none'] = await listSchemas();
      expect((await admin.query(`SELECT 1 FROM ${name}.drill_delivery LIMIT 1`)).rows).toHaveLength(1);
      return name;
    },
    { timeout: 120_000, interval: 250 },
  );
  const listObjects = async (): Promise<string[]> => {
    const connection = await openBroker(parseBroker(broker));
    const queues = await closeAfter(connection, connection.queues);
    return [...(await listSchemas()), ...queues.filter((queue) => queue.startsWith(schema))];
  };
  return { ...drill, role, database, schema, listObjects };
}

describe.concurrent('drill', { timeout: 300_000 }, () => {
  test('--clean keeps a running drill and removes a killed one', async () => {
    const { child, done, database, schema, listObjects } = await startRunningDrill(services.redis8);
    const clean = { clean: true, broker: services.redis8, database } as const;
    expect((await startDrill(clean).done).stdout).toContain(`kept ${schema}`);
    child.kill('SIGKILL');
    await done;
    expect(await listObjects()).toContain(`${schema}_0`);
    expect((await startDrill(clean).done).stdout).toContain(`removed ${schema}`);
    expect(await listObjects()).toEqual([]);
  });

  test('follows --design, without any server', async () => {
    const document = await runPassingDrill({
      preset: 'payments-ledger',
      design: 'inbox-table',
      cause: 'kill',
      crashes: 3,
      rate: '48/s',
    });
    expect(document).toMatchObject({
      modelled: true,
      design: { id: 'inbox-table' },
      repeat: expect.stringContaining('--design inbox-table'),
    });
    expect(document.crashes.flatMap(({ reasons }) => Object.keys(reasons))).toContain('marker stands');
  });

  test('times each fault so that the design must skip a duplicate', async () => {
    const { database } = await createRole('CREATE');
    const flags = { preset: 'rabbitmq-to-postgres', cause: 'kill,cut', crashes: 4, rate: '32/s' };
    const { crashes } = await runPassingDrill({ ...flags, broker: services.rabbitmq, database });
    expect(crashes.map(({ exercised, refused }) => exercised === true && refused > 0)).toEqual([
      true,
      true,
      true,
      true,
    ]);
  });

  test('exits with 1 for a marker that is written after the effect', async () => {
    const { database } = await createRole('CREATE');
    const flags = {
      preset: 'rabbitmq-to-postgres',
      set: 'practices.marker=after-effect',
      cause: 'kill',
      crashes: 2,
      rate: '32/s',
      database,
    };
    const { code, stdout, stderr } = await startDrill(flags).done;
    expect(code).toBe(1);
    expect(stdout).toContain('Result: 2 applied twice, 0 lost.');
    expect(stdout).toMatch(/followed:\s+• practices.marker=after-effect/);
    expect(stdout + stderr).not.toContain(password);
  });

  test.each([
    ['SIGINT', 'nats'],
    ['SIGTERM', 'kafka'],
    ['SIGTERM', 'rabbitmq'],
  ] as const)('removes everything after %s on %s', async (signal, service) => {
    const { child, done, listObjects } = await startRunningDrill(services[service]);
    child.kill(signal);
    expect(await done).toMatchObject({ code: 130, stderr: expect.stringMatching(/^Cancelled/) });
    expect(await listObjects()).toEqual([]);
  });

  test('removes everything after losing its database connections', async () => {
    const { done, role, listObjects } = await startRunningDrill(services.nats);
    await admin.query('SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = $1', [role]);
    expect(await done).toMatchObject({
      code: 3,
      stderr: expect.stringMatching(/To repeat it.*postgres:\/\/\S+ closed the connection/),
    });
    expect(await listObjects()).toEqual([]);
  });

  test('names a missing database privilege', async () => {
    const { database } = await createRole('CONNECT');
    const outcome = await startDrill({ preset: 'payments-ledger', database }).done;
    expect(outcome).toMatchObject({ code: 3, stderr: expect.stringContaining('GRANT CREATE ON DATABASE') });
  });

  describe.each(['kafka', 'nats', 'amqp', 'redis'])('with a %s server that never responds', (scheme) => {
    test.each([
      ['ends on SIGTERM', 130],
      ['times out', 3],
    ])('%s', async (_, code) => {
      const server = await listen(() => {
        if (code === 130 && !drill.child.killed) drill.child.kill('SIGTERM');
        setTimeout(() => drill.child.kill('SIGKILL'), 45_000).unref();
      });
      const drill = startDrill({ preset: choosePreset(scheme), broker: `${scheme}://user:${password}@${server.host}` });
      const outcome = await drill.done.finally(server.close);
      expect(outcome).toMatchObject({ code, stderr: expect.not.stringContaining(password) });
    });
  });
});

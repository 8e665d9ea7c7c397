import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { TLSSocket } from 'node:tls';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { ServerGroup } from '../../../scripts/integration/server-group.mjs';
import { parseBroker } from '../../../src/tools/drill/brokers/address.ts';
import { natsPermissions } from '../../../src/tools/drill/brokers/errors.ts';
import { openBroker } from '../../../src/tools/drill/brokers/index.ts';
import { createDecoys } from '../connections/decoys.ts';
import { kafkaListeners, services, tlsFiles } from '../../services.ts';
import { runPassingDrill, startDrill } from './command.ts';
import { listen } from './listener.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const group = new ServerGroup();
const emptyDatabase = await createDecoys('postgres', {});
afterAll(async () => {
  group.stop();
  await emptyDatabase.remove();
});

/** Copies the built tool to a folder in which only these drivers are installed. */
function install(drivers: readonly string[]): string {
  const folder = group.createFolder(drivers.join('-'));
  for (const path of ['bin', 'dist', 'presets', 'package.json'])
    cpSync(join(root, path), join(folder, path), { recursive: true });
  mkdirSync(join(folder, 'node_modules'));
  for (const driver of drivers) symlinkSync(join(root, 'node_modules', driver), join(folder, 'node_modules', driver));
  return join(folder, 'bin/dedup-planner.js');
}

async function startNats(name: string, config: object): Promise<string> {
  const folder = group.createFolder(name);
  const host = `127.0.0.1:${await group.findPort()}`;
  const file = join(folder, 'nats.conf');
  writeFileSync(file, JSON.stringify({ listen: host, jetstream: { store_dir: folder }, ...config }, undefined, 2));
  await group.start('nats-server', ['-c', file], /Server is ready/);
  return host;
}

const withoutClients = install(['pg', 'kafkajs']);
const secret = 'correct-horse-battery';
const ca = `sslrootcert=${tlsFiles.certificate}`;
const tokenNats = await startNats('token', {
  tls: { cert_file: tlsFiles.certificate, key_file: tlsFiles.key },
  authorization: { token: secret },
});
const without = (subjects: readonly string[], prefix: string): string[] =>
  subjects.filter((subject) => !subject.startsWith(prefix));
const users = {
  advised: natsPermissions,
  'no-subscribe': { ...natsPermissions, subscribe: without(natsPermissions.subscribe, 'dedup') },
  'no-api': { ...natsPermissions, publish: without(natsPermissions.publish, '$JS.API') },
  'no-ack': { ...natsPermissions, publish: without(natsPermissions.publish, '$JS.ACK') },
};
const restrictedNats = await startNats('restricted', {
  authorization: {
    users: Object.entries(users).map(([user, permissions]) => ({ user, password: secret, permissions })),
  },
});

const onKafka = {
  preset: 'payments-ledger',
  database: services.postgres,
  cause: 'publish-twice',
  crashes: 1,
  rate: '24/s',
};
const onNats = { ...onKafka, preset: 'jetstream-to-postgres', set: 'source.deliveries=5' };

describe.concurrent('the clients of Kafka and NATS', { timeout: 300_000 }, () => {
  const tryConnecting = (broker: string) => startDrill({ clean: true, broker, database: emptyDatabase.url }).done;

  test('a drill runs on Kafka with TLS and SCRAM-SHA-512', async () => {
    const broker = `kafkas://${kafkaListeners.sasl}?sasl.mechanism=SCRAM-SHA-512&${ca}`;
    const document = await runPassingDrill({ ...onKafka, broker, cause: 'replay' });
    expect(JSON.stringify(document)).not.toContain(new URL(broker).password);
  });

  test('a drill runs on NATS with the permissions that it advises', async () => {
    const document = await runPassingDrill({ ...onNats, broker: `nats://advised:${secret}@${restrictedNats}` });
    expect(document.broker).toMatch(/^NATS \d/);
  });

  test.each(['no-subscribe', 'no-api', 'no-ack'])('a missing NATS permission is reported: %s', async (user) => {
    const outcome = await startDrill({ ...onNats, broker: `nats://${user}:${secret}@${restrictedNats}` }).done;
    expect(outcome).toMatchObject({
      code: 3,
      stderr: expect.stringMatching(/denied permission.*Allow publish on dedup_planner\.>/),
    });
  });

  test('a session timeout that Kafka rejects is reported', async () => {
    const outcome = await startDrill({ ...onKafka, broker: `${services.kafka}?session.timeout.ms=3500` }).done;
    expect(outcome).toMatchObject({ code: 3, stderr: expect.stringContaining('group.min.session.timeout.ms') });
  });

  test.each([
    ['Kafka with TLS', `kafka://${kafkaListeners.tls}?security.protocol=SSL&${ca}`],
    ['a Kafka bootstrap list', `kafkas://${kafkaListeners.tls},${kafkaListeners.tls}?${ca}`],
    ['Kafka with PLAIN', `kafkas://${kafkaListeners.sasl}?${ca}`],
    ['Kafka with SCRAM-SHA-256', `kafkas://${kafkaListeners.sasl}?sasl.mechanism=scram-sha-256&${ca}`],
    ['NATS with TLS and a token', `tls://${secret}@${tokenNats}?${ca}`],
  ])('it connects to %s', async (_, broker) => {
    expect(await tryConnecting(broker)).toMatchObject({ code: 0, stderr: '' });
  });

  test.each([
    ['an untrusted Kafka certificate', `kafkas://${kafkaListeners.tls}`, 'certificate verification'],
    ['an untrusted NATS certificate', `tls://${secret}@${tokenNats}`, 'certificate verification'],
    [
      'a wrong Kafka password',
      `kafkas://${kafkaListeners.sasl.replace(':', `:${secret}`)}?sasl.mechanism=SCRAM-SHA-256&${ca}`,
      'rejected the login',
    ],
    ['a wrong NATS token', `tls://wrong-${secret}@${tokenNats}?${ca}`, 'rejected the login'],
    ['a Kafka listener without TLS', `${services.kafka}?ssl=true`, 'TLS'],
    ['a Kafka listener that requires TLS', `kafka://${kafkaListeners.tls}`, 'kafkas://'],
    ['a NATS server without TLS', `${services.nats}?tls=true`, 'does not support TLS'],
  ])('it reports %s', async (_, broker, message) => {
    const outcome = await tryConnecting(broker);
    expect(outcome).toMatchObject({ code: 3, stderr: expect.stringContaining(message) });
    expect(outcome.stderr).not.toContain(secret);
  });
});

test.each([
  ['Kafka', { ...onKafka, broker: services.kafka }, /npm install.*@platformatic\/kafka/],
  ['NATS', { ...onNats, broker: services.nats }, /npm install.*@nats-io\/transport-node.*@nats-io\/jetstream/],
])('without its client for %s, drill says what to install, even beside KafkaJS', async (_, flags, advice) => {
  expect(await startDrill(flags, withoutClients).done).toMatchObject({
    code: 3,
    stderr: expect.stringMatching(advice),
  });
});

test.concurrent.for(['rabbitmq', 'redis'] as const)(
  'a TLS parameter encrypts and verifies the connection to %s',
  async (service, context) => {
    const { host, hostname, port } = new URL(services[service]);
    const terminator = await listen((socket) => {
      const client = new TLSSocket(socket, {
        isServer: true,
        cert: readFileSync(tlsFiles.certificate),
        key: readFileSync(tlsFiles.key),
      });
      const server = connect(Number(port), hostname).on('error', () => client.destroy());
      client
        .on('error', () => server.destroy())
        .pipe(server)
        .pipe(client);
    });
    context.onTestFinished(terminator.close);
    const encrypted = services[service].replace(host, terminator.host);

    await (await openBroker(parseBroker(`${encrypted}?tls=true&${ca}`))).close();
    await expect(openBroker(parseBroker(`${encrypted}?tls=true`))).rejects.toThrow('certificate verification');
    // Concurrent tests reset the assertion count of the global expect while this one waits.
    await context.expect(openBroker(parseBroker(`${services[service]}?tls=true`))).rejects.toThrow(host);
  },
);

// Usage: node scripts/with-servers.mjs COMMAND [ARGUMENT...]
// Installs and starts the test servers on loopback, runs the command with their addresses in TEST_* variables, and
// stops them. With a shell as the command, the servers stay up for repeated test runs.
// TEST_SERVERS=postgres,redis installs and starts only these.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import './install-dev-packages.mjs';
import { createCertificate, startKafka, startNats, startRabbitmq, startRabbitmq4 } from './integration/brokers.mjs';
import { startMongodb, startMoto, startMysql, startPostgres, startRedis } from './integration/databases.mjs';
import { ServerGroup } from './integration/server-group.mjs';
import { installTools } from './integration/tools.mjs';

const [command, ...args] = process.argv.slice(2);
if (command === undefined) throw new Error('Usage: node scripts/with-servers.mjs COMMAND [ARGUMENT...]');

/** @typedef {Record<string, string>} Variables */

/** @param {Variables} urls @returns {Variables} */
const nameUrls = (urls) =>
  Object.fromEntries(Object.entries(urls).map(([name, url]) => [`TEST_${name.toUpperCase()}_URL`, url]));

/** No test crashes a server, so a commit need not wait for its log. */
const unsynced = ['--innodb-flush-log-at-trx-commit=0', '--sync-binlog=0'];

/** @type {Record<string, { tools: string[], start: () => Promise<Variables> }>} */
const servers = {
  postgres: { tools: ['postgres', 'pgbouncer'], start: async () => nameUrls(await startPostgres(group)) },
  kafka: {
    tools: ['kafka'],
    start: async () => {
      const { kafka, kafkaTls, kafkaSasl } = await startKafka(group, tls);
      return { ...nameUrls({ kafka }), TEST_KAFKA_TLS: kafkaTls, TEST_KAFKA_SASL: kafkaSasl };
    },
  },
  mysql: { tools: ['mysqld'], start: async () => nameUrls({ mysql: await startMysql(group, 'mysqld', ...unsynced) }) },
  mariadb: {
    tools: ['mariadbd'],
    start: async () => nameUrls({ mariadb: await startMysql(group, 'mariadbd', ...unsynced) }),
  },
  binlog: {
    tools: ['mariadbd'],
    start: async () => nameUrls({ binlog: await startMysql(group, 'mariadbd', '--log-bin') }),
  },
  redis: { tools: ['redis-server'], start: async () => nameUrls({ redis: await startRedis(group, 'redis-server') }) },
  redis8: {
    tools: ['redis8-server'],
    start: async () => nameUrls({ redis8: await startRedis(group, 'redis8-server') }),
  },
  valkey: {
    tools: ['valkey-server'],
    start: async () => nameUrls({ valkey: await startRedis(group, 'valkey-server') }),
  },
  rabbitmq: { tools: ['rabbitmq-server'], start: async () => nameUrls({ rabbitmq: await startRabbitmq(group) }) },
  rabbitmq4: { tools: ['rabbitmq4-server'], start: async () => nameUrls(await startRabbitmq4(group)) },
  nats: { tools: ['nats-server'], start: async () => nameUrls({ nats: await startNats(group) }) },
  mongodb: { tools: ['mongod'], start: async () => nameUrls({ mongodb: await startMongodb(group) }) },
  moto: { tools: ['moto-python'], start: async () => nameUrls({ moto: await startMoto(group) }) },
};

const names = process.env['TEST_SERVERS']?.split(',').filter((name) => name !== 'none') ?? Object.keys(servers);
const wanted = names.map((name) => {
  const server = servers[name];
  if (server === undefined)
    throw new Error(`TEST_SERVERS: unknown server "${name}". Use none, or some of ${Object.keys(servers).join(', ')}.`);
  return server;
});

installTools(['openssl', ...wanted.flatMap(({ tools }) => tools)]);
const group = new ServerGroup();
process.once('exit', () => group.stop());
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => process.exit(1));

const tls = await createCertificate(group);
const addresses = await Promise.all(wanted.map(({ start }) => start()));
const env = {
  ...process.env,
  ...Object.fromEntries(addresses.flatMap((variables) => Object.entries(variables))),
  TEST_TLS_CERTIFICATE: tls.certificate,
  TEST_TLS_KEY: tls.key,
};
const child = spawn(command, args, { env, stdio: 'inherit' });
process.prependOnceListener('exit', () => child.kill());
await once(child, 'exit');
process.exit(child.exitCode ?? 1);

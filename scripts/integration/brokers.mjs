import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { classPath, programPath } from './tools.mjs';

/** @typedef {import('./server-group.mjs').ServerGroup} ServerGroup */

/**
 * Creates a self-signed certificate for the loopback address, which is also its own CA.
 * @param {ServerGroup} group
 */
export async function createCertificate(group) {
  const folder = group.createFolder('tls');
  const [certificate, key] = [join(folder, 'certificate.pem'), join(folder, 'key.pem')];
  const request =
    'req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=IP:127.0.0.1,DNS:localhost';
  await group.run('openssl', [...request.split(' '), '-out', certificate, '-keyout', key]);
  return { certificate, key };
}

/**
 * Starts a single KRaft node. Consumer group settings keep their defaults, because users' brokers have them.
 * @param {ServerGroup} group @param {{ certificate: string, key: string }} tls
 */
export async function startKafka(group, { certificate, key }) {
  const folder = group.createFolder('kafka');
  const findAddress = async () => `127.0.0.1:${await group.findPort()}`;
  const [plain, tls, sasl, controller] = await Promise.all([
    findAddress(),
    findAddress(),
    findAddress(),
    findAddress(),
  ]);
  const [user, password] = ['drill', randomBytes(12).toString('hex')];
  const security = 'org.apache.kafka.common.security';
  const config = join(folder, 'server.properties');
  writeFileSync(join(folder, 'keystore.pem'), readFileSync(key, 'utf8') + readFileSync(certificate, 'utf8'));
  writeFileSync(
    config,
    `process.roles=broker,controller
node.id=1
controller.quorum.voters=1@${controller}
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://${plain},SSL://${tls},SASL_SSL://${sasl},CONTROLLER://${controller}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT
log.dirs=${folder}/data
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
ssl.keystore.type=PEM
ssl.keystore.location=${folder}/keystore.pem
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512
listener.name.sasl_ssl.plain.sasl.jaas.config=${security}.plain.PlainLoginModule required user_${user}="${password}";
listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config=${security}.scram.ScramLoginModule required;
listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=${security}.scram.ScramLoginModule required;
`,
  );
  const java = ['-Xmx1g', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-cp', classPath('kafka')];
  const users = [256, 512].flatMap((bits) => ['--add-scram', `SCRAM-SHA-${bits}=[name=${user},password=${password}]`]);
  const cluster = `--cluster-id=${randomBytes(16).toString('base64url')}`;
  await group.run('java', [...java, 'kafka.tools.StorageTool', 'format', cluster, '--config', config, ...users]);
  await group.start('java', [...java, 'kafka.Kafka', config], /Kafka Server started/);
  return { kafka: `kafka://${plain}`, kafkaTls: tls, kafkaSasl: `${user}:${password}@${sasl}` };
}

/** @param {ServerGroup} group @param {Record<string, number>} settings Of the `rabbit` application. */
export const startRabbitmq = (group, settings = {}) =>
  startRabbitmqNode(group, { server: 'rabbitmq-server', mapper: 'epmd', settings });

/**
 * Starts RabbitMQ 4 with its management API, which sets policies and exports definitions.
 * @param {ServerGroup} group
 */
export async function startRabbitmq4(group) {
  const port = await group.findPort();
  const rabbitmq4 = await startRabbitmqNode(group, {
    server: 'rabbitmq4-server',
    mapper: 'rabbitmq4-epmd',
    config: `management.tcp.ip = 127.0.0.1\nmanagement.tcp.port = ${port}\n`,
    // The server takes the first Erlang on the path.
    variables: {
      PATH: [dirname(programPath('rabbitmq4-server')), process.env['PATH']].join(delimiter),
      RABBITMQ_ENABLED_PLUGINS: 'rabbitmq_management',
    },
  });
  return { rabbitmq4, rabbitmq4_api: `http://127.0.0.1:${port}/api` };
}

/**
 * @param {ServerGroup} group
 * @param {{ server: string, mapper: string, settings?: Record<string, number>, config?: string, variables?: Record<string, string> }} node
 */
async function startRabbitmqNode(group, { server, mapper, settings = {}, config = '', variables = {} }) {
  const [port, nodePort, mapperPort] = [await group.findPort(), await group.findPort(), await group.findPort()];
  const folder = group.createFolder(`rabbitmq-${port}`);
  const flags = Object.entries(settings).map(([name, value]) => `-rabbit ${name} ${value}`);
  writeFileSync(join(folder, 'rabbitmq.conf'), `listeners.tcp.1 = 127.0.0.1:${port}\n${config}`);
  const env = {
    ...variables,
    HOME: folder,
    ERL_EPMD_ADDRESS: '127.0.0.1',
    ERL_EPMD_PORT: String(mapperPort),
    RABBITMQ_NODENAME: 'test@localhost',
    RABBITMQ_DIST_PORT: String(nodePort),
    RABBITMQ_CONFIG_FILE: join(folder, 'rabbitmq.conf'),
    RABBITMQ_ENABLED_PLUGINS_FILE: join(folder, 'plugins'),
    RABBITMQ_MNESIA_BASE: folder,
    RABBITMQ_LOG_BASE: folder,
    RABBITMQ_LOGS: '-',
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: ['-kernel inet_dist_use_interface {127,0,0,1}', ...flags].join(' '),
  };
  // Erlang would otherwise start its port mapper as a daemon that outlives the tests.
  await group.start(mapper, ['-d'], /epmd running/, { env });
  await group.start(server, [], /Server startup complete/, { env });
  return `amqp://guest:guest@127.0.0.1:${port}`;
}

/** @param {ServerGroup} group */
export async function startNats(group) {
  const port = await group.findPort();
  const args = ['-a', '127.0.0.1', '-p', String(port), '-js', '-sd', group.createFolder('nats')];
  await group.start('nats-server', args, /Server is ready/);
  return `nats://127.0.0.1:${port}`;
}

export { chdbPrefix, classPath, programPath } from '../scripts/integration/tools.mjs';

/** There are no default addresses: a test must never reach a server that was not started for it. */
function readVariable(name: string): string {
  const value = process.env[name];
  if (value === undefined) throw new Error(`${name} is not set. Run this test with npm run test:integration.`);
  return value;
}

/** The servers that scripts/with-servers.mjs started. A run may have only some, so each is read when it is used. */
export const services = {
  get postgres() {
    return readVariable('TEST_POSTGRES_URL');
  },
  get pgbouncer() {
    return readVariable('TEST_PGBOUNCER_URL');
  },
  get mysql() {
    return readVariable('TEST_MYSQL_URL');
  },
  get mariadb() {
    return readVariable('TEST_MARIADB_URL');
  },
  get mariadbWithBinlog() {
    return readVariable('TEST_BINLOG_URL');
  },
  get redis() {
    return readVariable('TEST_REDIS_URL');
  },
  get redis8() {
    return readVariable('TEST_REDIS8_URL');
  },
  get valkey() {
    return readVariable('TEST_VALKEY_URL');
  },
  get rabbitmq() {
    return readVariable('TEST_RABBITMQ_URL');
  },
  get rabbitmq4() {
    return { amqp: readVariable('TEST_RABBITMQ4_URL'), api: readVariable('TEST_RABBITMQ4_API_URL') };
  },
  get nats() {
    return readVariable('TEST_NATS_URL');
  },
  get kafka() {
    return readVariable('TEST_KAFKA_URL');
  },
  get mongodb() {
    return readVariable('TEST_MONGODB_URL');
  },
  /** An emulator of DynamoDB. */
  get moto() {
    return readVariable('TEST_MOTO_URL');
  },
};

/** The broker's TLS listener (host:port), and its TLS listener with PLAIN and SCRAM (user:password@host:port). */
export const kafkaListeners = {
  get tls() {
    return readVariable('TEST_KAFKA_TLS');
  },
  get sasl() {
    return readVariable('TEST_KAFKA_SASL');
  },
};

/** PEM files for 127.0.0.1. The certificate is self-signed, so it is also the CA file. */
export const tlsFiles = { certificate: readVariable('TEST_TLS_CERTIFICATE'), key: readVariable('TEST_TLS_KEY') };

import { writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { unprivileged } from './server-group.mjs';

/** @typedef {import('./server-group.mjs').ServerGroup} ServerGroup */

/**
 * Starts PostgreSQL, and PgBouncer in transaction mode in front of all its databases.
 * @param {ServerGroup} group
 */
export async function startPostgres(group) {
  const folder = group.createFolder('postgres', unprivileged);
  const [port, poolPort] = [await group.findPort(), await group.findPort()];
  await group.run('initdb', ['-D', folder, '-U', 'postgres', '-A', 'trust', '--no-sync'], unprivileged);
  const args = ['-D', folder, '-h', '127.0.0.1', '-p', String(port), '-k', folder, '-N', '300', '--wal_level=logical'];
  await group.start('postgres', args, /ready to accept connections/, unprivileged);

  writeFileSync(join(folder, 'users.txt'), '"postgres" ""\n');
  writeFileSync(
    join(folder, 'pgbouncer.ini'),
    `[databases]
* = host=127.0.0.1 port=${port}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${poolPort}
unix_socket_dir =
auth_type = trust
auth_file = ${folder}/users.txt
admin_users = postgres
pool_mode = transaction
; Rotating through the server connections exposes any reliance on session state.
server_round_robin = 1
`,
  );
  await group.start('pgbouncer', [join(folder, 'pgbouncer.ini')], /process up/, unprivileged);
  return {
    postgres: `postgres://postgres@127.0.0.1:${port}/postgres`,
    pgbouncer: `postgres://postgres@127.0.0.1:${poolPort}/postgres`,
  };
}

/** @param {ServerGroup} group @param {'mysqld' | 'mariadbd'} program @param {string[]} options */
export async function startMysql(group, program, ...options) {
  const port = await group.findPort();
  const folder = group.createFolder(`${program}-${port}`);
  const common = ['--no-defaults', `--datadir=${folder}/data`, `--tmpdir=${folder}`, `--user=${userInfo().username}`];
  await (program === 'mysqld'
    ? group.run(program, [...common, '--initialize-insecure'])
    : group.run('mariadb-install-db', [...common, '--auth-root-authentication-method=normal', '--skip-test-db']));
  const listener = ['--bind-address=127.0.0.1', `--port=${port}`, `--socket=${folder}/socket`];
  const own = program === 'mysqld' ? '--mysqlx=OFF' : '--character-set-server=utf8mb4';
  await group.start(program, [...common, ...listener, own, ...options], /ready for connections/);
  return `mysql://root@127.0.0.1:${port}`;
}

/** @param {ServerGroup} group @param {'redis-server' | 'redis8-server' | 'valkey-server'} program */
export async function startRedis(group, program) {
  const port = await group.findPort();
  await group.start(program, ['--bind', '127.0.0.1', '--port', String(port), '--save', ''], /Ready to accept/);
  return `redis://127.0.0.1:${port}`;
}

/**
 * Starts a replica set of one node, because a standalone server has no transactions.
 * @param {ServerGroup} group
 */
export async function startMongodb(group) {
  const port = await group.findPort();
  const listener = ['--bind_ip=127.0.0.1', `--port=${port}`, '--nounixsocket'];
  const storage = [`--dbpath=${group.createFolder('mongodb')}`, '--wiredTigerCacheSizeGB=0.25'];
  const options = ['--replSet=test', '--setParameter=ttlMonitorSleepSecs=1'];
  await group.start('mongod', [...listener, ...storage, ...options], /Waiting for connections/);
  // A static import would be resolved before the caller has installed the driver.
  const { MongoClient } = await import('mongodb');
  const client = new MongoClient(`mongodb://127.0.0.1:${port}/?directConnection=true`);
  await client
    .db('admin')
    .command({ replSetInitiate: { _id: 'test', members: [{ _id: 0, host: `127.0.0.1:${port}` }] } });
  await client.close();
  return `mongodb://127.0.0.1:${port}/?replicaSet=test`;
}

/**
 * Starts moto's emulator of DynamoDB. It takes no locks, so its writes are atomic only with one request at a time.
 * @param {ServerGroup} group
 */
export async function startMoto(group) {
  const port = await group.findPort();
  const program = `from moto.server import create_backend_app
create_backend_app('dynamodb').run('127.0.0.1', ${port}, threaded=False)`;
  await group.start('moto-python', ['-c', program], /Running on/);
  return `http://127.0.0.1:${port}`;
}

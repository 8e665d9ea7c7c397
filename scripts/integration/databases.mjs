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

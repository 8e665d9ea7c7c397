import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ServerGroup, unprivileged } from '../../../scripts/integration/server-group.mjs';
import { defaultLimits } from '../../../src/tools/connections/driver.ts';
import { connectMysql } from '../../../src/tools/connections/mysql.ts';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { openStore } from '../../../src/tools/measure/open-store.ts';
import { services, tlsFiles } from '../../services.ts';

const group = new ServerGroup();
afterAll(() => group.stop());

/** Servers that accept only TLS, so any successful connection is encrypted. */
const secure = { postgres: '', mysql: '', redis: '' };

beforeAll(async () => {
  const folder = group.createFolder('tls');
  const write = (name: string, content: string | Buffer): string => {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  };
  // Copies that the unprivileged pooler can read.
  const certificate = write('certificate.pem', readFileSync(tlsFiles.certificate));
  const key = write('key.pem', readFileSync(tlsFiles.key));
  const [postgres, mysql, redis] = await Promise.all([group.findPort(), group.findPort(), group.findPort()]);
  const pooler = `[databases]
* = host=127.0.0.1 port=${new URL(services.postgres).port}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${postgres}
unix_socket_dir =
auth_type = trust
auth_file = ${write('users.txt', '"postgres" ""\n')}
client_tls_sslmode = require
client_tls_cert_file = ${certificate}
client_tls_key_file = ${key}
`;
  const mysqld = ['--no-defaults', '--user=root', `--datadir=${group.createFolder('mysql')}`];
  await group.run('mysqld', [...mysqld, '--initialize-insecure']);
  mysqld.push('--bind-address=127.0.0.1', `--port=${mysql}`, `--socket=${folder}/socket`, '--mysqlx=OFF');
  mysqld.push(`--ssl-cert=${certificate}`, `--ssl-key=${key}`, '--require-secure-transport=ON');
  const listener = `--bind 127.0.0.1 --port 0 --tls-port ${redis} --tls-auth-clients no`.split(' ');
  await Promise.all([
    group.start('pgbouncer', [write('pgbouncer.ini', pooler)], /process up/, unprivileged),
    group.start('mysqld', mysqld, /ready for connections/),
    group.start(
      'redis-server',
      [...listener, '--tls-cert-file', certificate, '--tls-key-file', key],
      /Ready to accept/,
    ),
  ]);
  secure.postgres = `postgres://postgres@127.0.0.1:${postgres}/postgres`;
  secure.mysql = `mysql://root@127.0.0.1:${mysql}`;
  secure.redis = `redis://127.0.0.1:${redis}`;
});

async function readVersion(url: string, limits = defaultLimits): Promise<string> {
  const { server, close } = await openStore(parseStore(url), limits);
  await close();
  return server;
}

describe.each(['postgres', 'mysql', 'redis'] as const)('%s with TLS', (kind) => {
  test.each([
    'sslmode=require',
    'ssl-mode=REQUIRED',
    'sslmode=prefer',
    'sslmode=verify-full&sslrootcert=CAFILE',
    'ssl-mode=VERIFY_CA&ssl-ca=CAFILE',
  ])('connects with %s', async (query) => {
    expect(await readVersion(`${secure[kind]}?${query.replace('CAFILE', tlsFiles.certificate)}`)).toMatch(/ \d+\./);
  });

  test.each(['sslmode=verify-full', 'sslmode=verify-ca', 'ssl=true'])(
    'rejects an unknown CA with %s',
    async (query) => {
      await expect(readVersion(`${secure[kind]}?${query}`)).rejects.toThrow('failed TLS certificate verification');
    },
  );
});

test.each(['postgres', 'mysql'] as const)('%s advises TLS when the server requires it', async (kind) => {
  await expect(readVersion(secure[kind])).rejects.toMatchObject({ advice: expect.stringContaining('sslmode=') });
});

test.each(['ssl-mode=REQUIRED', 'ssl={"rejectUnauthorized":false}'])(
  'MySQL with optional TLS encrypts with %s',
  async (query) => {
    const connection = await connectMysql(parseStore(`${services.mysql}?${query}`));
    const { rows } = await connection.query(`SHOW SESSION STATUS LIKE 'Ssl_version'`);
    await connection.close();
    expect(rows[0]?.['Value']).toMatch(/^TLS/);
  },
);

describe.concurrent('servers without TLS', () => {
  test.for(['sslmode=require', 'ssl-mode=REQUIRED', 'tls=true', 'useSSL=true', 'ssl={}'])(
    'are rejected with %s',
    async (query, context) => {
      await expect(readVersion(`${services.postgres}?${query}`)).rejects.toThrow('does not support TLS');
      await expect(readVersion(`${services.mariadb}?${query}`)).rejects.toThrow('does not support TLS');
      const limits = { ...defaultLimits, connectMilliseconds: 1000 };
      // Concurrent tests reset the assertion count of the global expect while this one waits.
      await context.expect(readVersion(`${services.redis}?${query}`, limits)).rejects.toThrow('TLS');
    },
  );

  test.each(['postgres', 'mariadb'] as const)('%s is accepted with sslmode=prefer', async (service) => {
    expect(await readVersion(`${services[service]}?sslmode=prefer`)).toMatch(/ \d+\./);
  });
});

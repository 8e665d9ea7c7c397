import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { loadTlsOptions } from '../../../src/tools/connections/tls.ts';
import { folderWith } from '../../cli/folder.ts';

test.each([
  ['', undefined],
  ['sslmode=disable', 'disable'],
  ['useSSL=false', 'disable'],
  ['ssl-mode=PREFERRED', 'prefer'],
  ['sslmode=require', 'require'],
  ['ssl-mode=REQUIRED', 'require'],
  ['SSL_MODE=required', 'require'],
  ['tls=skip-verify', 'require'],
  ['useSSL=true&verifyServerCertificate=false', 'require'],
  ['ssl_cert_reqs=none', 'require'],
  ['sslmode=require&sslrootcert=ca.pem', 'verify-ca'],
  ['sslMode=VERIFY_CA', 'verify-ca'],
  ['ssl-mode=VERIFY_IDENTITY', 'verify-full'],
  ['sslmode=prefer&requireSSL=true', 'verify-full'],
  ['sslmode=require&sslrootcert=system', 'verify-full'],
  ['sslaccept=strict', 'verify-full'],
  ['ssl', 'verify-full'],
  ['ssl=1', 'verify-full'],
  ['tls=true', 'verify-full'],
  ['ssl-ca=ca.pem', 'verify-full'],
])('?%s means %s', (query, mode) => {
  for (const scheme of ['postgres', 'mysql', 'redis'])
    expect(parseStore(`${scheme}://db?${query}`).tls?.mode).toBe(mode);
});

test.each([
  ['mysql://db?ssl-mode=REQIRED', 'unsupported value'],
  ['postgres://db?sslmod=require', 'unsupported TLS parameter "sslmod"'],
  ['postgres://db?sslmode=require&sslmode=disable', 'both enables and disables'],
  ['rediss://db?ssl=false', 'both enables and disables'],
  ['postgres://db/app&sslmode=require', 'must start with "?"'],
  ['postgres://db/app?a=b?sslmode=require', 'separated by "&"'],
])('%s is rejected', (url, message) => {
  expect(() => parseStore(url)).toThrow(message);
});

test('PGSSL variables apply only to PostgreSQL settings that the URL omits', () => {
  const env = { PGSSLMODE: 'verify-ca', PGSSLROOTCERT: 'ca.pem' };
  expect(parseStore('postgres://db', env).tls).toEqual({ mode: 'verify-ca', caFile: 'ca.pem' });
  expect(parseStore('postgres://db?sslmode=require', { PGSSLMODE: 'disable' }).tls).toEqual({ mode: 'require' });
  expect(parseStore('mysql://db', env).tls).toBeUndefined();
});

const socketOptions = (query: Record<string, string>) =>
  loadTlsOptions(parseStore(`postgres://db?${new URLSearchParams(query).toString()}`).tls);

test.each([
  ['disable', undefined],
  ['prefer', { rejectUnauthorized: false }],
  ['require', { rejectUnauthorized: false }],
  // Node checks the host name unless checkServerIdentity is replaced.
  ['verify-full', { rejectUnauthorized: true }],
])('sslmode=%s has the socket options %j', (sslmode, options) => {
  expect(socketOptions({ sslmode })).toStrictEqual(options);
});

test('sslmode=verify-ca verifies the chain and accepts any host name', () => {
  const options = socketOptions({ sslmode: 'verify-ca' });
  expect(options?.rejectUnauthorized).toBe(true);
  expect(options?.checkServerIdentity).toBeTypeOf('function');
  expect(options?.checkServerIdentity?.()).toBeUndefined();
});

test.each(['require', 'verify-ca', 'verify-full'])('sslmode=%s uses the certificate files', (sslmode) => {
  const files = { ca: 'CA certificate', cert: 'client certificate', key: 'client key' };
  const folder = folderWith(files);
  const paths = { sslrootcert: join(folder, 'ca'), sslcert: join(folder, 'cert'), sslkey: join(folder, 'key') };
  expect(socketOptions({ sslmode, ...paths, sslpassword: 'secret' })).toMatchObject({
    ...files,
    passphrase: 'secret',
    rejectUnauthorized: true,
  });
});

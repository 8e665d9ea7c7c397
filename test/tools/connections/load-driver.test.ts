import { expect, test } from 'vitest';
import devPackages from '../../../dev-packages/package.json' with { type: 'json' };
import manifest from '../../../package.json' with { type: 'json' };
import { drivers, loadDriver } from '../../../src/tools/connections/load-driver.ts';

const loaded = (name: string) => () => Promise.resolve(name);
const failing = (code: string) => () => Promise.reject(Object.assign(new Error('cannot load'), { code }));

test('the package accepts any version of each driver, and the advice names the tested one', () => {
  const names = Object.keys(drivers);
  expect(manifest.peerDependencies).toEqual(Object.fromEntries(names.map((name) => [name, '*'])));
  expect({ ...manifest.devDependencies, ...devPackages.dependencies }).toMatchObject(
    Object.fromEntries(Object.entries(drivers).map(([name, { tested }]) => [name, tested])),
  );
});

test.each(['8.11.0', '8.16.3', '8.100.1', '10.0.0', undefined])('pg %s is loaded', async (version) => {
  expect(await loadDriver('pg', loaded('pg'), () => version)).toBe('pg');
});

test.each(['8.9.0', '7.18.2'])('pg %s is not loaded, and the error says what to install', async (version) => {
  await expect(loadDriver('pg', failing('LOADED'), () => version)).rejects.toMatchObject({
    message: expect.stringContaining(`"pg" is version ${version}, but this command needs 8.11 or later`),
    advice: expect.stringMatching(/^npm install .* pg@8\.23\.1$/),
  });
});

test.each(['ERR_MODULE_NOT_FOUND', 'MODULE_NOT_FOUND'])('%s means that the driver is not installed', async (code) => {
  await expect(loadDriver('pg', failing(code))).rejects.toMatchObject({
    kind: 'driver-missing',
    message: 'the driver "pg" is not installed',
  });
});

test('an import error other than a missing module is rethrown', async () => {
  await expect(loadDriver('pg', failing('ERR_DLOPEN_FAILED'))).rejects.toThrow('cannot load');
});

test('a driver of two packages names both in the advice', async () => {
  const packages = ['@nats-io/transport-node', '@nats-io/jetstream'] as const;
  await expect(loadDriver(packages, failing('ERR_MODULE_NOT_FOUND'))).rejects.toMatchObject({
    kind: 'driver-missing',
    advice: expect.stringMatching(/ @nats-io\/transport-node@\S+ @nats-io\/jetstream@\S+$/),
  });
});

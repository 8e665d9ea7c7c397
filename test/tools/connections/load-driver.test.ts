import { expect, test } from 'vitest';
import devPackages from '../../../dev-packages/package.json' with { type: 'json' };
import manifest from '../../../package.json' with { type: 'json' };
import { drivers, loadClient } from '../../../src/tools/connections/load-driver.ts';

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
  expect(await loadClient([[['pg'], loaded('pg')]], () => version)).toBe('pg');
});

test.each(['8.9.0', '7.18.2'])('pg %s is not loaded, and the error says what to install', async (version) => {
  await expect(loadClient([[['pg'], failing('LOADED')]], () => version)).rejects.toMatchObject({
    message: expect.stringContaining(`"pg" is version ${version}, but this command needs 8.11 or later`),
    advice: expect.stringMatching(/^npm install .* pg@8\.23\.1$/),
  });
});

test.each(['ERR_MODULE_NOT_FOUND', 'MODULE_NOT_FOUND'])('%s means that the driver is not installed', async (code) => {
  await expect(loadClient([[['pg'], failing(code)]])).rejects.toMatchObject({
    kind: 'driver-missing',
    message: 'the driver "pg" is not installed',
  });
});

test('an import error other than a missing module is rethrown', async () => {
  await expect(loadClient([[['pg'], failing('ERR_DLOPEN_FAILED')]])).rejects.toThrow('cannot load');
});

test('falls back to the next client library if the first is too old', async () => {
  const client = await loadClient(
    [
      [['@platformatic/kafka'], loaded('platformatic')],
      [['kafkajs'], loaded('kafkajs')],
    ],
    (name) => (name === 'kafkajs' ? '2.2.4' : '0.4.0'),
  );
  expect(client).toBe('kafkajs');
});

import { tmpdir } from 'node:os';
import { describe, expect, test } from 'vitest';
import { services } from '../../services.ts';
import { measureJson, saveProfile } from './measure-json.ts';
import { declaredTable, designedTables } from './tables.ts';

test.concurrent.each([
  [/^PostgreSQL /, services.postgres, '--rows 60k --order ascending', 0.015],
  [/^SQLite /, `sqlite:${tmpdir()}/app.db`, '--rows 60k --order ascending', 0.015],
  [/^MariaDB /, services.mariadb, '--rows 200k --order ascending', 0.05],
  [/^MySQL /, services.mysql, '--rows 200k --order random', 0.05],
  [/^Redis 7/, services.redis, '--rows 60k', 0.01],
  [/^Redis 8/, services.redis8, '--rows 60k --key-length 64', 0.05],
  [/^Valkey 9/, services.valkey, '--rows 60k --key-length 64', 0.05],
])('the estimate for %s matches the server', async (server, url, flags, tolerance) => {
  const result = await measureJson(url, flags);
  expect(result.server).toMatch(server);
  expect(Math.abs(Number(result.total.error))).toBeLessThan(tolerance);
});

// InnoDB allocates 1 MiB extents, which are a large part of tables as small as these.
describe.each([
  ['PostgreSQL', services.postgres, 0.1],
  ['MySQL', services.mysql, 0.2],
  ['MariaDB', services.mariadb, 0.2],
])('%s', (_name, url, tolerance) => {
  test.each([...designedTables, ['declared table', { inbox: { table: declaredTable } }] as const])(
    'loads the %s (%#)',
    async (label, values) => {
      const { table, total } = await measureJson(url, `${saveProfile(values)} --rows 50k`);
      expect(table?.label).toBe(label);
      expect(Math.abs(Number(total.error))).toBeLessThan(tolerance);
    },
  );

  test('deletes from a declared table without a time column or a primary key', async () => {
    const file = saveProfile({ inbox: { table: { columns: [{ name: 'message_id', type: 'bigint' }] } } });
    const fresh = await measureJson(url, `${file} --rows 20k`);
    const churned = await measureJson(url, `${file} --rows 20k --churn 3 --delete-batch 25%`);
    expect(churned.total.measuredBytesPerRow).toBeLessThan(2 * fresh.total.measuredBytesPerRow);
  });
});

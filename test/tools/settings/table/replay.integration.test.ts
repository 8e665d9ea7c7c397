import { expect, onTestFinished, test } from 'vitest';
import { createDecoys } from '../../connections/decoys.ts';
import { planTable } from './plan-table.ts';
import { mysqlScripts, postgresScripts } from './scripts.ts';

test.each([
  ...postgresScripts.map((script) => ['postgres', ...script] as const),
  ...mysqlScripts.map((script) => ['mariadb', ...script] as const),
])('%s: %s', async (service, _name, statements, indexes) => {
  const { url, remove } = await createDecoys(service, {}, statements);
  onTestFinished(remove);
  expect((await planTable(url)).value('inbox.table.indexes') ?? []).toEqual(indexes);
});

import { expect, test } from 'vitest';
import { cases } from './cases.ts';
import { planWith } from './run.ts';

const sqs = '--source sqs --throughput 200/s';

test('MassTransit keeps keys for 30 min, which does not cover a redrive', async () => {
  const { read, problems } = await planWith(`${sqs} --library masstransit`);
  expect(read('inbox.rows')).toBe(200 * 1800);
  expect(cases['masstransit']).toMatchObject({ problems, writes: read('inbox.writesPerSecond') });
});

test.each([
  [5, false],
  [100_000, false],
  [100_001, true],
])('%i deletes in a million rows count as a cleanup: %s', async (deletes, isCleaned) => {
  const measured = `--set inbox.measured.rows=1000000 --set inbox.measured.deletedRows=${deletes}`;
  const { problems } = await planWith(`${sqs} --library eventuate ${measured}`);
  expect(problems.join().includes('inbox.set-never-expires')).toBe(!isCleaned);
});

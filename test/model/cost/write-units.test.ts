import { expect, test } from 'vitest';
import { runInMemory } from '../../cli/program.ts';

async function planOnDynamodb(flags: string): Promise<string> {
  const line = `plan --source sqs --database dynamodb --throughput 200/s --cost aws ${flags}`;
  return (await runInMemory(line.split(' '))).stdout.replaceAll(/\s+/g, ' ');
}

// A write of up to 1 KB takes 1 unit, and 2 in a transaction. 200 plain writes/s are 525.6 million units a month, which
// cost $328.50 at $0.625 per million.
test.each([
  ['--effect update', '800'], // id 2, write 2
  ['--effect call,insert', '1,000'], // claim 1, completion 2, write 2
  ['--effect publish,update', '1,000'],
  ['--effect call,insert --provider-window 14d', '1,000'], // record 1, result 2, write 2
  ['--effect update --design inbox-table --set inbox.claim.expiry=1min', '1,000'],
  ['--effect insert,publish', '1,800'], // write 2; a 2 KB outbox row: put 4, mark 2, index 1
  ['--effect update,publish', '2,200'], // the same, and id 2
])('%s takes %s write units/s, and the same bill without dedup', async (flags, units) => {
  const text = await planOnDynamodb(flags);
  expect(text).toContain(`${units} write units/s at peak, including your writes`);
  expect(text).toContain('$329 without dedup');
});

test('a call alone takes one unit each for its claim and its completion', async () => {
  expect(await planOnDynamodb('--effect call')).toContain('400 write units/s at peak, without your writes');
});

test('the comparison counts both writes of a claim', async () => {
  expect(await planOnDynamodb('--effect call,insert --design inbox-table')).toContain('2 for your write, 3 for an id.');
});

import { expect, test } from 'vitest';
import { runInMemory } from '../../cli/program.ts';
import { readPart } from './summary-parts.ts';

const read = async (flags: string, label: string) =>
  readPart((await runInMemory(['plan', ...flags.split(' ')])).stdout, label);

test('the RAM of a stated Redis says if it is sized for the peak', async () => {
  const flags = '--source sqs --database mysql --store redis --throughput 500/s --window 10min';
  expect(await read(`${flags} --peak 12`, 'Size')).toMatch(/As stated, Redis .* of RAM \(sized for the peak\)\./);
  expect(await read(flags, 'Size')).toMatch(/As stated, Redis .* of RAM\./);
});

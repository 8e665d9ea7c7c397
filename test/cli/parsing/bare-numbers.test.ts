import { expect, test } from 'vitest';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const run = (line: string) =>
  runInMemory(line.split(' '), { cwd: folderWith({ 'a.yaml': 'workload: {throughput: 5/s}\n' }) });

test.each([
  ['plan a.yaml --retry-rate 0.05', '--retry-rate 0.05 read as 5%. If you meant 0.05%, add the % sign.'],
  ['plan a.yaml --retry-rate 1', '--retry-rate 1 read as 100%.'],
  ['plan a.yaml --set consumer.errorRate=0.001', '--set consumer.errorRate=0.001 read as 0.1%.'],
  ['plan a.yaml --set workload.growth=0.4', '--set workload.growth=0.4 read as 40%.'],
  ['plan a.yaml --samples 100 --retry-rate 0.02%..0.2', 'read as 0.02%..20%. If you meant 0.02%..0.2%,'],
  ['sweep a.yaml --steps 2 --vary producer.retryRate=0..0.1', 'read as 0%..10%.'],
  ['check a.yaml --set producer.retryRate=0.05', 'read as 5%.'],
  ['plan a.yaml --retry-rate 0.05 --json -o plan.json', 'read as 5%.'],
  ['plan a.yaml --peak 5000', '--peak 5000 read as 5000 times the mean rate. For a rate, write 5000/s.'],
])('%s says how it was read', async (line, note) => {
  const { code, stderr } = await run(line);
  expect(code).toBe(0);
  expect(stderr).toContain(note);
});

test.each([
  '--retry-rate 0',
  '--retry-rate 0.05%',
  '--retry-rate 0.02..0.2% --samples 100',
  '--retry-rate 0.05 --json',
  '--peak 3 --partitions 1',
  '--peak 100x',
])('%s needs no note', async (flags) => {
  expect(await run(`plan a.yaml ${flags}`)).toMatchObject({ code: 0, stderr: '' });
});

test('a bare fraction keeps its meaning', async () => {
  const { stdout } = await run('plan a.yaml --retry-rate 0.05 --json');
  expect(JSON.parse(stdout)).toMatchObject({ profile: { inputs: { 'producer.retryRate': { value: 0.05 } } } });
});

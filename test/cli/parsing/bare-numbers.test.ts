import { expect, test } from 'vitest';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const run = (line: string) =>
  runInMemory(line.split(' '), { cwd: folderWith({ 'a.yaml': 'workload: {throughput: 5/s}\n' }) });

test.each([
  ['plan a.yaml --retry-rate 0.05', '--retry-rate: "0.05" is ambiguous: write 0.05% or 5%'],
  ['plan a.yaml --retry-rate 0.01 --json', 'write 0.01% or 1%'],
  ['plan a.yaml --retry-rate 1', 'write 1% or 100%'],
  ['plan a.yaml --retry-rate 0,05', 'write 0,05% or 5%'],
  ['plan a.yaml --retry-rate 0.02%..0.2', 'write 0.02%..0.2% or 0.02%..20%'],
  ['plan a.yaml --set consumer.errorRate=0.1', '--set consumer.errorRate: "0.1" is ambiguous: write 0.1% or 10%'],
  ['ddl a.yaml --set consumer.slowShare=0.1', 'write 0.1% or 10%'],
  ['check a.yaml --set producer.retryRate=0.05', 'write 0.05% or 5%'],
  ['solve window a.yaml --such-that size<1GB --retry-rate 0.05', 'write 0.05% or 5%'],
  ['sweep a.yaml --vary producer.retryRate=0..0.1', 'write 0%..0.1% or 0%..10%'],
  ['sweep a.yaml --vary retry-rate=0.001,0.05', 'write 0.05% or 5%'],
  ['plan a.yaml --peak 6000', '--peak: "6000" is ambiguous: write 6000/s or 6000x'],
  ['plan a.yaml --set peak=6k', 'write 6k/s or 6000x'],
  ['plan a.yaml --peak 4000..6000', 'write 6000/s or 4000..6000x'],
  ['plan a.yaml --throughput 24*1.000/s', 'write 24*1000/s or 24*1/s'],
])('%s is rejected with both spellings', async (line, message) => {
  const { code, stderr } = await run(line);
  expect(code).toBe(2);
  expect(stderr).toContain(message);
  expect(stderr).not.toContain('read as');
});

test.each([
  ['plan a.yaml --retry-rate 0.005', '--retry-rate 0.005 read as 0.5%. If you meant 0.005%, add the % sign.'],
  ['plan a.yaml --set consumer.errorRate=0.001', '--set consumer.errorRate=0.001 read as 0.1%.'],
  ['plan a.yaml --set workload.growth=0.4', '--set workload.growth=0.4 read as 40%.'],
  ['plan a.yaml --samples 100 --retry-rate 0.02%..0.002', 'read as 0.02%..0.2%. If you meant 0.02%..0.002%,'],
  ['sweep a.yaml --steps 2 --vary producer.retryRate=0..0.001', 'read as 0%..0.1%.'],
  ['check a.yaml --set producer.retryRate=0.005', 'read as 0.5%.'],
  ['plan a.yaml --retry-rate 0.005 --json -o plan.json', 'read as 0.5%.'],
])('%s says how it was read', async (line, note) => {
  const { code, stderr } = await run(line);
  expect(code).toBe(0);
  expect(stderr).toContain(note);
});

test.each([
  '--retry-rate 0',
  '--retry-rate 0.05%',
  '--retry-rate 0.02..0.2% --samples 100',
  '--retry-rate 0.005 --json',
  '--peak 3 --partitions 1',
  '--peak 100x',
  '--set workload.peakFactor=150',
])('%s needs no note', async (flags) => {
  expect(await run(`plan a.yaml ${flags}`)).toMatchObject({ code: 0, stderr: '' });
});

test('a bare fraction keeps its meaning', async () => {
  const { stdout } = await run('plan a.yaml --retry-rate 0.005 --json');
  expect(JSON.parse(stdout)).toMatchObject({ profile: { inputs: { 'producer.retryRate': { value: 0.005 } } } });
});

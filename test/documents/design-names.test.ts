import { expect, test } from 'vitest';
import { design, designNames } from '../../src/model/inputs/design.ts';
import { allDesigns } from '../../src/model/index.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

const example = `source: kafka
database: postgres
throughput: 2000/s
partitions: 24
commit-interval: 5s
rebalance-rate: 20/day
retry-rate: 0.05%
row-size: 120B
window: 7d
`;
const files = {
  'old/a.yaml': example.replace('2000/s', '20/s'),
  'new/a.yaml': example,
  'new/call.yaml': 'source: sqs\ndatabase: stripe\nthroughput: 1/s..9/s\ncost: aws\nwindow: 1h\n',
};
const print = async (line: string) => (await runInMemory(line.split(' '), { cwd: folderWith(files) })).stdout;

const names: readonly string[] = designNames;
const others = allDesigns.flatMap(({ id, key }) => [id, key]).filter((name) => !names.includes(name));
/** A key is part of metric ids, where a dot precedes it. */
const otherName = new RegExp(`(?<![.\\w-])(?:${others.join('|')})(?![\\w-])`, 'g');

test('the input design takes exactly the names of the declared designs', () => {
  expect(new Set(designNames)).toEqual(new Set(allDesigns.flatMap(({ id, choices = [id] }) => choices)));
  expect(new Set(design.design.choices)).toEqual(
    new Set(allDesigns.flatMap(({ id, choices = [] }) => [id, ...choices])),
  );
});

test.each([
  ...['plan new/a.yaml', 'plan new/call.yaml', 'diff old/a.yaml new/a.yaml', 'diff old new'].map(
    (line) => `${line} --json`,
  ),
  ...['check new --baseline old', 'sweep new/a.yaml --vary throughput=20/s,2000/s'].flatMap((line) => [
    `${line} --json`,
    `${line} --format csv`,
  ]),
  'systems show postgres',
  'systems show postgres --json',
])('%s names designs only as --design does', async (line) => {
  const text = await print(line);
  expect(text).toMatch(/stored-offsets|provider-key/);
  expect(text.match(otherName)).toBeNull();
});

test('the JSON of the worked example has at most 100 kB', async () => {
  const text = await print('plan new/a.yaml --json');
  expect(JSON.parse(text)).toHaveProperty('summary.duplicates', 186_400);
  expect(text.length).toBeLessThanOrEqual(100_000);
});

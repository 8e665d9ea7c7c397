import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commands } from '../../../src/cli/commands/index.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const files = {
  'base.yaml': 'extends: payments-ledger\n',
  'service.yaml': 'extends: ./base.yaml\n',
  'budgets.yaml': "- expression: 'inbox.bytes <= 500 GB'\n",
  'client.properties': 'bootstrap.servers=kafka:9092\ngroup.id=orders\nacks=all\n',
  'log.csv': 'id,at\na,2026-01-01T00:00:00Z\na,2026-01-01T00:00:09Z\nb,2026-01-01T01:00:00Z\n',
};

/** Runs that read a file; a name of it is added as an output. */
const runs: Readonly<Record<string, readonly (readonly [file: keyof typeof files, argv: readonly string[]])[]>> = {
  plan: [
    ['service.yaml', ['service.yaml']],
    ['base.yaml', ['service.yaml']],
    ['budgets.yaml', ['service.yaml', '--budgets', 'budgets.yaml']],
    ['base.yaml', ['--preset', 'telemetry', '--baseline', 'base.yaml']],
    ['client.properties', ['--from', 'client.properties', '--throughput', '5/s']],
  ],
  check: [
    ['service.yaml', ['service.yaml']],
    ['base.yaml', ['service.yaml']],
    ['budgets.yaml', ['service.yaml', '--budgets', 'budgets.yaml']],
    ['base.yaml', ['service.yaml', '--baseline', 'base.yaml']],
  ],
  diff: [
    ['base.yaml', ['base.yaml', 'preset:telemetry']],
    ['service.yaml', ['preset:telemetry', 'service.yaml']],
  ],
  explain: [['service.yaml', ['inbox.bytes', 'service.yaml']]],
  solve: [['service.yaml', ['inbox.window', 'service.yaml', '--such-that', 'inbox.bytes <= 50 GB']]],
  sweep: [['service.yaml', ['service.yaml', '--vary', 'inbox.window=1h..1d']]],
  sensitivity: [['service.yaml', ['service.yaml', '--retry-rate', '0.02%..0.2%']]],
  ddl: [['service.yaml', ['service.yaml']]],
  settings: [['client.properties', ['client.properties']]],
  observe: [['log.csv', ['log.csv', '--key', 'id', '--time', 'at']]],
  // What these do with a store takes seconds; they go the way of all others.
  measure: [],
  drill: [],
  // These read no file.
  verify: [],
  systems: [],
  rules: [],
};

test('the cases cover every command that has --output', async () => {
  const writing: string[] = [];
  for (const [name, { load }] of Object.entries(commands)) if ('output' in (await load()).flags) writing.push(name);
  expect(Object.keys(runs).toSorted()).toEqual(writing.toSorted());
});

const cases = Object.entries(runs).flatMap(([name, own]) => own.map(([file, argv]) => [name, argv, file] as const));

test.each(cases)('%s %j never overwrites %s, which it reads', async (name, argv, file) => {
  const cwd = folderWith(files);
  const output = name === 'check' || name === 'settings' ? `text=${file}` : file;
  const { code, stderr } = await runInMemory([name, ...argv, '--output', output, '--force'], { cwd });
  expect(stderr).toContain(`--output ${file}: cannot be written: it is an input of this command`);
  expect(code).toBe(2);
  expect(readFileSync(join(cwd, file), 'utf8')).toBe(files[file]);
});

test.each([
  ['settings', 'client.properties', '--write', 'client.properties', '--force'],
  ['observe', 'log.csv', '--key', 'id', '--time', 'at', '--write', 'log.csv'],
  ['observe', '--sql', 'duckdb', '--table', 't', '--key', 'id', '--time', 'at', '--output', 'service.yaml'],
])('%s refuses to overwrite an input or an unrelated file: %s %s %s', async (...argv) => {
  const cwd = folderWith(files);
  expect((await runInMemory(argv, { cwd })).code).toBe(2);
  for (const [file, text] of Object.entries(files)) expect(readFileSync(join(cwd, file), 'utf8')).toBe(text);
});

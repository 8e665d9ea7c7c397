import { execFile } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { folderWith } from '../../../cli/folder.ts';
import { classPath, programPath } from '../../../../scripts/integration/tools.mjs';
import { examples } from '../spring/examples.ts';
import { generateServices } from '../spring/random-services.ts';
import { key, readValue, type Service, type Start } from '../spring/service.ts';
import { type Comparison, expectExactOrUnread } from './comparison.ts';

const run = promisify(execFile);
const failed = Symbol('the application does not start');

type Result = string | undefined | typeof failed;

/** Returns a function that starts services in one JVM. With `real`, that JVM itself is started so. */
async function compile(): Promise<(services: readonly Service[], real?: Start) => Promise<readonly Result[]>> {
  const [classes, libraries] = [folderWith(), classPath('springBoot')];
  await run(programPath('javac'), ['-cp', libraries, '-d', classes, join(import.meta.dirname, 'BindProperty.java')]);
  return async (services, real) => {
    const runs = services.map(({ files, setting, start: { mounted, ...start } = {} }) => ({
      key: setting?.[0] ?? key,
      files: { ...files, ...mounted },
      environment: start.environment ?? {},
      options: start.options ?? [],
      arguments: start.arguments ?? [],
    }));
    const file = join(folderWith({ 'runs.json': JSON.stringify(runs) }), 'runs.json');
    const flags = ['-Xmx512m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', classes + delimiter + libraries];
    const options = [`-Druns=${file}`, `-Dreal=${real !== undefined}`, ...(real?.options ?? [])];
    const { stdout } = await run('java', [...flags, ...options, 'BindProperty', ...(real?.arguments ?? [])], {
      cwd: folderWith(),
      env: { PATH: process.env['PATH'], ...real?.environment },
      maxBuffer: 2 ** 26,
    });
    const lines = stdout.split('\n').filter((line) => /^[=!]/.test(line));
    expect(lines).toHaveLength(services.length);
    return lines.map((line) => (line.startsWith('!') ? failed : line.slice(1) || undefined));
  };
}

/** Leaves out the services that do not start, because they have no value. */
async function compare(services: readonly Service[], results: readonly Result[]): Promise<readonly Comparison[]> {
  const comparisons: Comparison[] = [];
  for (const [index, service] of services.entries()) {
    const { name, files, isRare = false } = service;
    const theirs = results[index];
    if (theirs !== failed)
      comparisons.push({ name, files, theirs, ours: await readValue(service), mustBeExact: !isRare });
  }
  return comparisons;
}

test('the examples have the value that Spring Boot binds, or are reported as not read', async () => {
  const start = await compile();
  const shared = examples.filter(({ needsProcess }) => needsProcess !== true);
  const separate = examples.filter(({ needsProcess }) => needsProcess === true);
  const results = [...(await start(shared))];
  for (const example of separate) results.push(...(await start([example], example.start)));
  const all = [...shared, ...separate];
  expect(all.map(({ name }, index) => [name, results[index]])).toEqual(
    all.map(({ name, value }) => [name, value?.toString()]),
  );
  expectExactOrUnread('Spring Boot, examples', await compare(all, results));
});

test('random services have the value that Spring Boot binds, or are reported as not read', async () => {
  const services = generateServices(Number(process.env['TEST_SEED'] ?? 1), 300);
  const comparisons = await compare(services, await (await compile())(services));
  expectExactOrUnread('Spring Boot, random services', comparisons);
  expect(comparisons.filter(({ ours, theirs }) => ours === theirs).length).toBeGreaterThan(services.length * 0.7);
});

import { isAscii } from 'node:buffer';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { basename, join, resolve } from 'node:path';
import { build } from 'esbuild';
import { expect, it } from 'vitest';
import { folderWith } from './folder.ts';

const [, example = ''] = /dedup-planner plan (--throughput .*)/.exec(readFileSync('README.md', 'utf8')) ?? [];

/** The files that a plan loads, with the number of calls of each function. */
function tracePlan(program: string, words: string): readonly Profiler.ScriptCoverage[] {
  const folder = folderWith({});
  const env = { ...process.env, NODE_V8_COVERAGE: folder };
  const stdout = execFileSync(process.execPath, [program, 'plan', ...words.split(' ')], { env, encoding: 'utf8' });
  expect(stdout).toContain('186,400');
  const [file = ''] = readdirSync(folder);
  const { result }: Profiler.TakePreciseCoverageReturnType = JSON.parse(readFileSync(join(folder, file), 'utf8'));
  return result;
}

/** Returns the number of calls of a function in one plan, by its name. */
async function countWork(words: string): Promise<(name: string) => number | undefined> {
  // The functions of the shipped program have no names. This copy finds its packages from here.
  const outdir = resolve('node_modules/.cache/unminified');
  const options = { bundle: true, splitting: true, format: 'esm', platform: 'node', packages: 'external' } as const;
  await build({ ...options, entryPoints: ['src/cli/main.ts'], outdir, outExtension: { '.js': '.mjs' } });
  const functions = tracePlan(join(outdir, 'main.mjs'), words).flatMap((script) => script.functions);
  // The loader of the command is called `plan` too, but is shorter.
  return (name) =>
    functions
      .flatMap(({ functionName, ranges }) => (functionName.replace(/\d+$/, '') === name ? ranges.slice(0, 1) : []))
      .toSorted((one, other) => other.endOffset - other.startOffset - (one.endOffset - one.startOffset))[0]?.count;
}

// Counts, unlike times, are the same on every machine. Raise one only for work whose result the summary prints.
it("the summary of the README's example takes two plans and few evaluations", async () => {
  const countCalls = await countWork(example);
  // The second plan checks the answer that "Decide" offers. The designs for a later resend and for a lower rate are
  // chosen without a plan.
  expect({ plans: countCalls('plan'), evaluations: countCalls('evaluateProfile') }).toEqual({
    plans: 2,
    evaluations: 28,
  });
});

it('a sample chooses one design, and prices nothing if its range cannot change the bill', async () => {
  const words = `${example} --database postgres --cost aws --retry-rate 0.02%..0.05%..0.2% --samples`;
  const [few, more] = [await countWork(`${words} 100`), await countWork(`${words} 300`)];
  const countAdded = (name: string): number => Number(more(name)) - Number(few(name));
  expect(['chooseDesigns', 'buyServer'].map(countAdded)).toEqual([200, 0]);
});

it('the bundles are ASCII, which Node.js holds and parses at one byte per character', () => {
  const files = readdirSync('dist/bundle').filter((file) => /\.c?js$/.test(file));
  expect(files).not.toEqual([]);
  expect(files.filter((file) => !isAscii(readFileSync(join('dist/bundle', file))))).toEqual([]);
});

it.each([
  ['flags', example, []],
  ['a preset', '--preset payments-ledger', ['presets.cjs']],
  ['a file', 'presets/payments-ledger.yaml', ['yaml.cjs']],
])('a plan from %s loads the presets and the YAML parser only if it reads them', (_, words, files) => {
  const loaded = tracePlan('bin/dedup-planner.js', words).map(({ url }) => basename(url));
  expect(loaded.filter((file) => file.endsWith('.cjs'))).toEqual(files);
});

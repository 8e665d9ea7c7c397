// Usage: npm run bench -- [--against REVISION] [PATTERN]
// Times everything that a user calls, and compares it with an empty Node.js and with an earlier revision. The results
// are ratios within one run, so that they mean something on any machine. PATTERN is a regular expression that selects
// cases by their names.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'esbuild';
import { libraryCalls } from './calls.ts';
import { commandCases, type Run } from './commands.ts';
import type { Scale } from './inputs.ts';
import {
  type Comparison,
  isWithinLimits,
  printResults,
  type Result,
  summarizePairs,
  summarizeUsage,
  type Pair,
} from './results.ts';
import { buildRevision } from './revision.ts';
import { findTarget } from './targets.ts';
import { measureProcess, type Usage } from './usage.ts';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  // The last commit of 0.8.0, against which the targets are set.
  options: { against: { type: 'string', default: '2e9fac2' } },
});

const scratch = mkdtempSync(join(tmpdir(), 'bench-'));
const [now, earlier] = [resolve('.'), join(scratch, 'earlier')];
const callProgram = join(scratch, 'call-program.mjs');
const emptyProgram = join(scratch, 'empty.mjs');
const locateCalculator = (checkout: string): string => join(checkout, 'node_modules/.cache/calculator.mjs');

interface Case {
  readonly name: string;
  readonly scales: readonly Scale[];
  /** Writes the input, and returns the arguments of Node.js for a checkout. */
  readonly prepare: (run: Run, checkout: string) => readonly string[];
}

const defineCall = (name: string, locate: (checkout: string) => string, label = `${name}()`): Case => ({
  name: label,
  scales: [1, 10],
  prepare: ({ scale, round }, checkout) => [callProgram, locate(checkout), name, String(scale), String(round)],
});

const cases: readonly Case[] = [
  ...Object.entries(commandCases).flatMap(([command, variants]) =>
    variants.map(({ variant, prepare, scales = [1, 10] }): Case => ({
      name: `${command} ${variant}`.trim(),
      scales,
      prepare: (run, checkout) => [join(checkout, 'bin/dedup-planner.js'), command, ...prepare(run)],
    })),
  ),
  ...Object.keys(libraryCalls).map((name) => defineCall(name, (checkout) => join(checkout, 'dist/index.js'))),
  defineCall('edit', locateCalculator, 'an edit in the calculator'),
].filter(({ name }) => new RegExp(positionals[0] ?? '').test(name));

async function buildPrograms(): Promise<void> {
  writeFileSync(emptyProgram, '');
  mkdirSync(earlier);
  buildRevision(flags.against, earlier);
  const options = { bundle: true, format: 'esm', platform: 'node' } as const;
  await build({ ...options, entryPoints: ['scripts/bench/speed/call-program.ts'], outfile: callProgram });
  const contents = `export { loadProfile } from './src/index.ts';
export { replan } from './src/page/replan.ts';
export { renderRegions } from './src/report/html/regions.ts';`;
  for (const checkout of [now, earlier])
    await build({
      ...options,
      packages: 'external',
      stdin: { contents, resolveDir: checkout },
      outfile: locateCalculator(checkout),
    });
}

/** One run before each pair, so that their median has the load of the whole benchmark. */
const emptyRuns: Usage[] = [];

async function measurePair({ name, prepare }: Case, scale: Scale, round: number): Promise<Pair> {
  const measure = async (checkout: string): Promise<Pair['now']> => {
    const folder = mkdtempSync(join(scratch, 'run-'));
    const usage = await measureProcess(prepare({ scale, round, folder }, checkout), folder, name.startsWith('init'));
    rmSync(folder, { recursive: true });
    return usage;
  };
  emptyRuns.push(await measureProcess([emptyProgram], scratch, false));
  return round % 2 === 0
    ? { now: await measure(now), earlier: await measure(earlier) }
    : { earlier: await measure(earlier), now: await measure(now) };
}

/** One case at one size, and the runs so far. Each round has other services. */
interface Series {
  readonly subject: Case;
  readonly scale: Scale;
  readonly pairs: Pair[];
}

const compare = ({ subject, scale, pairs }: Series): Comparison =>
  summarizePairs(pairs, scale, findTarget(subject.name, scale));

/** A case with a target of its own gets three rounds. Any other gets more than one only while it seems too slow. */
function needsRound(series: Series): boolean {
  const [rounds, comparison] = [series.pairs.length, compare(series)];
  if (comparison.milliseconds > longRun) return false;
  return isWithinLimits(comparison) ? comparison.target.ratio < 1 && rounds < 3 : rounds < 9;
}

/** Noise averages out within a run of so many milliseconds. */
const longRun = 4000;

/** Milliseconds after the start at which rounds are no longer repeated. */
const deadline = 540_000;

/** Two processes run at a time. A drill mostly waits, and runs beside them. */
async function measureRound(all: readonly Series[]): Promise<void> {
  const work = async (queue: Iterable<Series>): Promise<void> => {
    for (const { subject, scale, pairs } of queue)
      if (pairs.length === 0 || performance.now() < deadline)
        pairs.push(await measurePair(subject, scale, pairs.length));
  };
  const drills = all.filter(({ subject }) => subject.name.startsWith('drill'));
  const others = all.filter((each) => !drills.includes(each)).values();
  await Promise.all([work(others), work(others), work(drills)]);
}

async function measureCases(): Promise<readonly Result[]> {
  const all = cases.flatMap((subject) => subject.scales.map((scale): Series => ({ subject, scale, pairs: [] })));
  await measureRound(all);
  while (performance.now() < deadline && all.some(needsRound)) {
    const seemSlow = all.filter((each) => needsRound(each) && !isWithinLimits(compare(each)));
    await measureRound(seemSlow.length > 0 ? seemSlow : all.filter(needsRound));
  }
  return cases.map((each) => ({
    name: each.name,
    comparisons: all.filter(({ subject }) => subject === each).map(compare),
  }));
}

try {
  await buildPrograms();
  const results = await measureCases();
  process.exitCode = printResults(results, summarizeUsage(emptyRuns), flags.against) ? 0 : 1;
} finally {
  rmSync(scratch, { recursive: true, force: true });
}

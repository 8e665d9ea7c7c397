// Measures the built tool against its targets. Times are ratios to a bare `node -e 0` of the same moment, so that they
// say something on any machine; the medians are of interleaved runs.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadProfile, plan } from '../../src/index.ts';
import { inputNumber } from '../../src/model/evaluation/input-values.ts';
import { withUncertainty } from '../../src/model/explore/uncertainty.ts';
import { sheetFor } from '../../src/model/evaluation/sheet.ts';

const starter = 'bin/dedup-planner.js';
const preset = 'payments-ledger';
const rounds = 15;
const ranges =
  '--format json --retry-rate 0.02%..0.2% --throughput 1000..4000/s --window 5d..9d --samples 100000'.split(' ');

const rows: { what: string; measured: string; target: string; reached: boolean | undefined }[] = [];

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;

function milliseconds(args: readonly string[]): number {
  const start = performance.now();
  const { status, stderr } = spawnSync(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  if (status !== 0) throw new Error(`${args.join(' ')} ended with ${status}: ${String(stderr)}`);
  return performance.now() - start;
}

function coldStart() {
  const bare: number[] = [];
  const full: number[] = [];
  for (let round = 0; round < rounds; round++) {
    bare.push(milliseconds(['-e', '0']));
    full.push(milliseconds([starter, 'plan', '--preset', preset]));
  }
  const ratio = median(full) / median(bare);
  rows.push({
    what: `cold start of plan --preset ${preset}`,
    measured: `${ratio.toFixed(2)} bare nodes (${median(full).toFixed(0)} ms to ${median(bare).toFixed(0)} ms)`,
    target: 'at most 4.5, aim 3',
    reached: ratio <= 4.5,
  });
}

/**
 * A command against the cold start of a plan, in pairs.
 */
function inColdStarts(what: string, args: readonly string[], limit: number, pairs: number): void {
  const ratios = Array.from({ length: pairs }, () => {
    const start = milliseconds([starter, 'plan', '--preset', preset]);
    return milliseconds([starter, ...args]) / start;
  });
  const ratio = median(ratios);
  rows.push({ what, measured: `${ratio.toFixed(2)} cold starts`, target: `below ${limit}`, reached: ratio < limit });
}

/** A repository of 5,000 files, of which 50 hold settings. */
function settingsOfRepository() {
  const folder = mkdtempSync(join(tmpdir(), 'bench-settings-'));
  try {
    const code = 'export const value = 1; // nothing to see here\n'.repeat(60);
    const texts = `title: page\nitems:\n${'  - name: entry\n    text: nothing to see here\n'.repeat(40)}`;
    for (let index = 0; index < 5000; index++) {
      const part = join(folder, `part-${index % 100}`);
      mkdirSync(part, { recursive: true });
      const [name, text] =
        index % 100 === 0
          ? ['consumer.properties', `group.id=group-${index}\nmax.poll.records=${index + 1}\n`]
          : index % 5 === 0
            ? [`${index}.yaml`, texts]
            : [`${index}.ts`, code];
      writeFileSync(join(part, index % 100 === 0 ? `${index}-${name}` : name), text);
    }
    const what = 'settings of a repository of 5,000 files, 50 of them telling';
    inColdStarts(what, ['settings', folder, '--format', 'json'], 5, 5);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * Calls a second of processor time, once the function is warm: what one core does, whatever else the machine does.
 */
function rate(call: () => void, batch: number): number {
  // The engine compiles in the background, for most of a second where the function is as long as the sheet.
  const [, , ...warm] = Array.from({ length: 7 }, () => rateOnce(call, batch));
  return median(warm);
}

function rateOnce(call: () => void, batch: number): number {
  const start = processorSeconds();
  let calls = 0;
  while (processorSeconds() - start < 1) {
    for (let index = 0; index < batch; index++) call();
    calls += batch;
  }
  return calls / (processorSeconds() - start);
}

function processorSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

function evaluations() {
  const profile = loadProfile({ preset });
  const { inputs, figures, evaluate: evaluateAll, narrowed } = sheetFor(profile);
  const values = Float64Array.from(inputs, (path) => inputNumber(profile, path));
  const results = new Float64Array(figures.length);
  evaluateAll(values, results);
  // Samples of a range are evaluated without what the profile has no inputs for, so this is too.
  const present = new Set(figures.flatMap(({ id }, index) => (Number.isNaN(results[index]) ? [] : [id])));
  const absent = inputs.filter((_path, index) => Number.isNaN(values[index]));
  const evaluate = narrowed(present, present, absent);
  let turn = 0;
  const perSecond = rate(() => {
    // A new value each time, so that no call can be skipped as a repetition.
    values[0] = 1 + (turn++ % 1000);
    evaluate(values, results);
  }, 10_000);
  rows.push({
    what: `evaluations of the ${present.size} of ${figures.length} figures that it has, on one core`,
    measured: `${thousands(perSecond)} a second`,
    target: 'at least 1,000,000',
    reached: perSecond >= 1_000_000,
  });
}

function plans() {
  const loaded = loadProfile({ preset });
  rows.push({
    what: 'plans of a loaded profile, through the library',
    measured: `${thousands(rate(() => void plan(loaded), 100))} a second`,
    target: '',
    reached: undefined,
  });
  rows.push({
    what: 'profiles loaded and planned, through the library',
    measured: `${thousands(rate(() => void plan(loadProfile({ preset })), 10))} a second`,
    target: '',
    reached: undefined,
  });
}

function growth() {
  const sizes = [1, 10, 100, 1000, 10_000];
  // The first calls of a process are slow whatever their number: the compiler has not seen the code yet.
  for (let index = 0; index < 500; index++) plan(loadProfile({ preset }));
  const times = sizes.map((size) => {
    const start = processorSeconds();
    for (let index = 0; index < size; index++)
      plan(loadProfile({ preset, values: { workload: { throughput: index + 1 } } }));
    return (processorSeconds() - start) / size;
  });
  // The verdict leaves out what takes too little time to measure; growth would show at the large sizes.
  const base = times[2] ?? Number.NaN;
  const ratios = sizes.map((size, index) => ({ size, ratio: (times[index] ?? Number.NaN) / base }));
  rows.push({
    what: 'time a profile, in that of 100 profiles',
    measured: ratios.map(({ size, ratio }) => `${thousands(size)}: ${ratio.toFixed(2)}`).join(', '),
    target: 'linear: at most 1.2 from 100 on',
    reached: ratios.every(({ size, ratio }) => size < 100 || ratio <= 1.2),
  });
}

function growthOfSamples() {
  const planned = plan(loadProfile({ preset, values: { workload: { throughput: '1000..4000 msg/s' } } }));
  const seconds = (samples: number) => {
    const start = processorSeconds();
    withUncertainty(planned, { samples, seed: 1 });
    return processorSeconds() - start;
  };
  seconds(20_000);
  const ratio = seconds(200_000) / seconds(20_000) / 10;
  rows.push({
    what: 'time a sample with 200,000, in that with 20,000',
    measured: ratio.toFixed(2),
    target: 'linear: at most 1.2',
    reached: ratio <= 1.2,
  });
}

function memory() {
  const peak = process.resourceUsage().maxRSS / 1024;
  rows.push({
    what: 'largest memory of this process',
    measured: `${peak.toFixed(0)} MiB`,
    target: '',
    reached: undefined,
  });
}

function thousands(value: number): string {
  return Math.round(value).toLocaleString('en-US');
}

coldStart();
inColdStarts('verify: every public report, planned and compared', ['verify'], 3, 9);
inColdStarts('a plan with 100,000 samples of its ranges', ['plan', '--preset', preset, ...ranges], 10, 5);
inColdStarts('a priced plan', ['plan', '--preset', preset, '--cost', 'aws-rds'], 1.2, 9);
settingsOfRepository();
evaluations();
plans();
growth();
growthOfSamples();
memory();

for (const { what, measured, target, reached } of rows) {
  const verdict = reached === undefined ? '' : reached ? `reached (${target})` : `NOT reached (${target})`;
  console.log(`${what.padEnd(58)}  ${measured.padEnd(44)}  ${verdict}`.trimEnd());
}
process.exitCode = rows.some(({ reached }) => reached === false) ? 1 : 0;

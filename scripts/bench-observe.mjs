// npm run bench:observe -- [EVENTS] [--baseline PATH/TO/dedup-planner.js]
//   CPU time and peak memory on a generated Parquet log (default: 100 million events, 4 GB, removed afterwards).
// npm run bench:observe -- --accuracy
//   Bias and interval coverage on logs with a known duplicate rate.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { isDeepStrictEqual, parseArgs } from 'node:util';
import { build } from 'esbuild';

const root = fileURLToPath(new URL('..', import.meta.url));
const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { baseline: { type: 'string' }, accuracy: { type: 'boolean' } },
});
const events = Number(positionals[0] ?? 100_000_000);
const folder = mkdtempSync(join(tmpdir(), 'bench-observe-'));

/**
 * Runs Node.js with these arguments and returns its CPU time and peak memory. A new process for each measurement keeps
 * the peaks separate.
 * @param {string[]} args
 * @returns {{ seconds: number, megabytes: number, stdout: string }}
 */
function measureProcess(args) {
  const usageHook = `process.on('exit', () => {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
    process.stderr.write('used ' + (userCPUTime + systemCPUTime) + ' ' + maxRSS);
  })`;
  const child = spawnSync(
    process.execPath,
    ['--import', `data:text/javascript,${encodeURIComponent(usageHook)}`, ...args],
    {
      cwd: root,
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    },
  );
  if (child.status !== 0) throw new Error(child.stderr);
  const [, microseconds, kilobytes] = /used (\d+) (\d+)$/.exec(child.stderr) ?? [];
  return { seconds: Number(microseconds) / 1e6, megabytes: Number(kilobytes) / 1024, stdout: child.stdout };
}

/**
 * @param {string} sql
 * @param {string} memory
 */
const measureQuery = (sql, memory = '1GB') =>
  measureProcess([
    '--input-type=module',
    '--eval',
    `import { DuckDBInstance } from '@duckdb/node-api';
     const connection = await (await DuckDBInstance.create(':memory:', { memory_limit: '${memory}' })).connect();
     await connection.run(${JSON.stringify(sql)});`,
  ]);

/**
 * Writes a Parquet log of `count` events over one week, with a 36-character key `k` and a timestamp `t`. One event in
 * 279 repeats the key of one of the previous 100,000 events.
 * @param {number} count
 */
function generateLog(count) {
  const file = join(folder, `${count}.parquet`);
  const isDuplicateSql = `hash(i) % 279 = 0 AND i > 100000`;
  const key = `md5(CAST(CASE WHEN ${isDuplicateSql} THEN i - 1 - CAST(hash(i + 7) % 100000 AS BIGINT) ELSE i END AS VARCHAR)) || '-key'`;
  const time = `make_timestamptz(1793491200000000 + CAST(i * (604800000000 / ${count}) AS BIGINT))`;
  measureQuery(
    `COPY (SELECT ${key} AS k, ${time} AS t FROM range(${count}) AS r(i)) TO '${file}' (FORMAT parquet)`,
    '2GB',
  );
  return file;
}

function measureSpeed() {
  const log = generateLog(events);
  const args = ['observe', log, '--key', 'k', '--time', 't', '--format', 'json'];
  const cli = join(root, 'bin/dedup-planner.js');
  /** @type {(name: string, run: ReturnType<typeof measureProcess>) => ReturnType<typeof measureProcess>} */
  const report = (name, run) => {
    console.log(
      `${name.padEnd(24)} ${run.seconds.toFixed(1).padStart(6)} s CPU ${run.megabytes.toFixed(0).padStart(6)} MiB`,
    );
    return run;
  };
  console.log(`${events.toLocaleString('en')} events; memory target: below 1 GB`);
  report('reading only the keys', measureQuery(`SELECT SUM(STRLEN(k)), BIT_XOR(HASH(k)) FROM '${log}'`));
  const fullRun = report('observe', measureProcess([cli, ...args]));
  /** @type {{ duplicates: { share: { likely: number } } } & Record<string, unknown>} */
  const result = JSON.parse(fullRun.stdout);
  // The expected fraction of duplicates is below 1/279. The first 100,000 events have none, and an event that copies
  // the index of another duplicate gets a key that has not occurred before.
  const duplicateFraction = (1 / 279) * (278 / 279) * (1 - 100_000 / events);
  console.log(
    `  duplicate rate ${result.duplicates.share.likely}, expected ${duplicateFraction / (1 - duplicateFraction)}`,
  );
  if (flags.baseline !== undefined) {
    const baseline = report('baseline', measureProcess([flags.baseline, ...args]));
    /** @type {Record<string, unknown>} */
    const other = JSON.parse(baseline.stdout);
    const changed = Object.keys(other).filter((field) => !isDeepStrictEqual(other[field], result[field]));
    console.log(
      `  CPU ratio ${(fullRun.seconds / baseline.seconds).toFixed(2)}; changed fields: ${changed.join(', ') || 'none'}`,
    );
  }
  report('observe --sample 1/64', measureProcess([cli, ...args, '--sample', '1/64']));
}

async function measureAccuracy() {
  const bundle = join(folder, 'trials.mjs');
  await build({
    absWorkingDir: root,
    entryPoints: ['test/tools/observe/trials.ts'],
    outfile: bundle,
    bundle: true,
    format: 'esm',
    platform: 'node',
    banner: { js: "import{createRequire as r}from'node:module';const require=r(import.meta.url);" },
  });
  /** @type {typeof import('../test/tools/observe/trials.ts')} */
  const { ours, naive, qualityOf, rarelySeen, shapes } = await import(pathToFileURL(bundle).href);
  // `ours` is the estimator of `observe`, and `naive` simply counts the late duplicates in the log. Coverage is the
  // fraction of 200 generated logs in which the confidence interval contains the true value.
  const percent = (/** @type {number} */ value) => `${(100 * value).toFixed(1)}%`;
  console.log('\nlog                    window      bias    ±  coverage   naive bias  coverage');
  for (const [name, { shape, windows }] of Object.entries({ ...shapes, 'rare late duplicates': rarelySeen })) {
    const naiveQuality = qualityOf(naive, shape, windows, 200);
    for (const [index, { bias, error, coverage }] of qualityOf(ours, shape, windows, 200).entries()) {
      const other = naiveQuality[index];
      const cells = [`${windows[index]} s`, percent(bias), percent(error), percent(coverage)];
      const naiveCells = other === undefined ? [] : [percent(other.bias), percent(other.coverage)];
      console.log(name.padEnd(20), [...cells, ...naiveCells].map((cell) => cell.padStart(9)).join(' '));
    }
  }
}

try {
  if (flags.accuracy === true) await measureAccuracy();
  else measureSpeed();
} finally {
  rmSync(folder, { recursive: true });
}

// Measures each design's throughput relative to no dedup on PostgreSQL, and compares it with the planner's estimate.
// Run `npm run build` first. The script creates a temporary schema and drops it at the end.
// Usage: npm run bench:overhead -- --url postgres://postgres@127.0.0.1:5432/postgres [--rounds 200]
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { Client } from 'pg';
import * as v from 'valibot';

const cli = fileURLToPath(new URL('../bin/dedup-planner.js', import.meta.url));
const { values: options } = parseArgs({ options: { url: { type: 'string' }, rounds: { type: 'string' } } });
const url = options.url ?? process.env['TEST_POSTGRES_URL'];
const rounds = Number(options.rounds ?? 200);
if (url === undefined || !Number.isInteger(rounds) || rounds < 1) {
  console.error('Usage: bench-overhead.mjs --url POSTGRES_URL [--rounds COUNT]');
  process.exit(2);
}

/**
 * `batch` is the number of messages per transaction, and `pauseMs` simulates processing time before the commit.
 * @typedef {{ batch: number, pauseMs: number }} Workload
 */

/** @type {readonly Workload[]} */
const workloads = [
  { batch: 1, pauseMs: 0 },
  { batch: 1, pauseMs: 3 },
  { batch: 1, pauseMs: 50 },
  { batch: 10, pauseMs: 3 },
  { batch: 100, pauseMs: 0 },
  { batch: 100, pauseMs: 50 },
];
const designs = ['none', 'keyedInbox', 'storedPosition'];
const accounts = 10_000;
const schema = `dedup_planner_bench_${randomBytes(6).toString('hex')}`;
const client = new Client({ connectionString: url });
const interruption = new AbortController();
let messages = 0;

async function createTables() {
  await client.query(`
    CREATE TABLE ${schema}.account (id int PRIMARY KEY, balance bigint NOT NULL);
    INSERT INTO ${schema}.account SELECT n, 0 FROM generate_series(0, ${accounts - 1}) n;
    CREATE TABLE ${schema}.inbox (message_key text COLLATE "C" PRIMARY KEY, received_at timestamptz NOT NULL DEFAULT now());
    CREATE INDEX ON ${schema}.inbox (received_at);
    INSERT INTO ${schema}.inbox SELECT left(md5(n::text), 30) FROM generate_series(1, 100000) n;
    CREATE TABLE ${schema}.offsets (id int PRIMARY KEY, last_offset bigint NOT NULL);
    INSERT INTO ${schema}.offsets SELECT n, 0 FROM generate_series(0, 23) n;
    ANALYZE ${schema}.account, ${schema}.inbox, ${schema}.offsets`);
}

/**
 * Runs one transaction and returns its duration in milliseconds.
 * @param {string} design
 * @param {Workload} workload
 */
async function timeTransaction(design, { batch, pauseMs }) {
  const start = performance.now();
  await client.query('BEGIN');
  if (design === 'storedPosition') {
    await client.query(`UPDATE ${schema}.offsets SET last_offset = $1 WHERE id = $2`, [messages, messages % 24]);
  }
  for (let index = 0; index < batch; index++) {
    if (design === 'keyedInbox') {
      const key = randomBytes(15).toString('hex');
      await client.query(`INSERT INTO ${schema}.inbox (message_key) VALUES ($1) ON CONFLICT DO NOTHING`, [key]);
    }
    await client.query(`UPDATE ${schema}.account SET balance = balance + 1 WHERE id = $1`, [messages++ % accounts]);
  }
  if (pauseMs > 0) await sleep(pauseMs);
  await client.query('COMMIT');
  return performance.now() - start;
}

/**
 * The median transaction time of each design, in milliseconds. The designs alternate, so that other load on the machine
 * affects them equally.
 * @param {Workload} workload
 */
async function measure(workload) {
  /** @type {number[][]} */
  const times = designs.map(() => []);
  for (let round = 0; round < rounds; round++) {
    interruption.signal.throwIfAborted();
    for (const [index, design] of designs.entries()) times[index]?.push(await timeTransaction(design, workload));
  }
  return times.map((samples) => samples.toSorted((a, b) => a - b)[Math.floor(rounds / 2)] ?? Number.NaN);
}

const planSchema = v.object({ figures: v.record(v.string(), v.object({ value: v.number() })) });

/**
 * @param {number} transactionMs
 * @param {number} batch
 */
function planFigures(transactionMs, batch) {
  const inputs = [`effect.transactionTime=${transactionMs.toFixed(4)}ms`, `inbox.messagesPerTransaction=${batch}`];
  const args = [
    'plan',
    '--preset',
    'kafka-to-postgres',
    '--format',
    'json',
    ...inputs.flatMap((set) => ['--set', set]),
  ];
  const output = execFileSync(process.execPath, [cli, ...args], { encoding: 'utf8' });
  return v.parse(planSchema, JSON.parse(output)).figures;
}

const percent = (fraction = Number.NaN) => `${(fraction * 100).toFixed(1)}%`;

/** @param {Workload} workload */
async function compare(workload) {
  const [baseline = Number.NaN, ...times] = await measure(workload);
  const figures = planFigures(baseline, workload.batch);
  const cells = designs.slice(1).flatMap((design, index) => {
    const time = times[index] ?? Number.NaN;
    const statements = design === 'keyedInbox' ? workload.batch : 1;
    const planned = ['Low', 'High'].map((end) => percent(figures[`design.${design}.throughput${end}`]?.value));
    return [`${((time - baseline) / statements).toFixed(3)} ms`, percent(baseline / time), planned.join('–')];
  });
  console.log(`| ${[workload.batch, `${baseline.toFixed(2)} ms`, ...cells].join(' | ')} |`);
}

for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => interruption.abort());
await client.connect();
await client.query(`CREATE SCHEMA ${schema}`);
try {
  await createTables();
  console.log('| Messages | Transaction | Per insert | Inbox | Planned | Per update | Offsets | Planned |');
  console.log(`|${' --: |'.repeat(8)}`);
  for (const workload of workloads) await compare(workload);
} finally {
  await client.query(`ROLLBACK; DROP SCHEMA ${schema} CASCADE`);
  await client.end();
}

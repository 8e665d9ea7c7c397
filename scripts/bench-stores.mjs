// Prints estimated and measured bytes per row as a Markdown table. Run `npm run build` first.
//   node scripts/with-servers.mjs npm run bench:stores      every store
//   npm run bench:stores -- --only sqlite --rows 1M         one store, with more rows
//   npm run bench:stores -- --only mongodb-live             MongoDB in real time, which takes 33 minutes
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { runTypeScript } from './run-typescript.mjs';

const cli = fileURLToPath(new URL('../bin/dedup-planner.js', import.meta.url));
const { values: options } = parseArgs({ options: { rows: { type: 'string' }, only: { type: 'string' } } });

/** @type {Readonly<Record<string, string>>} */
const embeddedAddresses = { pglite: 'pglite', sqlite: 'sqlite:bench.db' };
/** @type {Readonly<Record<string, string>>} */
const rowsWithoutChurn = { postgres: '500k', mariadb: '1M' };

/** Servers have no default address, so the benchmark never loads one by accident. @param {string} store */
function findAddress(store) {
  const variable = `TEST_${store.toUpperCase()}_URL`;
  const address = embeddedAddresses[store] ?? process.env[variable];
  if (address === undefined) throw new Error(`Set ${variable}, or run this through scripts/with-servers.mjs.`);
  return address;
}

const innodb = ['mysql', 'mariadb'];
const redis = ['redis', 'redis8', 'valkey'];
const relational = ['pglite', 'postgres', ...innodb, 'sqlite'];
const postgres = ['pglite', 'postgres'];
const textKeyFlags = ['--key-type', 'text', '--key-length', '30'];
/** Simulates ongoing cleanup: inserts and deletes keys for three dedup windows, deleting 1/24 of the rows at a time. */
const churnFlags = ['--churn', '3', '--delete-batch', '1 in 24'];
/** @param {string[]} values */
const set = (...values) => values.flatMap((value) => ['--set', value]);
// A user-defined inbox table instead of the generated one.
const declaredTableFlags = set(
  'inbox.table.columns=[{name: id, type: bigserial}, {name: message_id, type: uuid}, {name: status, type: text}, {name: created_at, type: timestamp}]',
  'inbox.table.indexes=[{columns: id, kind: primary}, {columns: message_id, kind: unique}, {columns: "status, created_at"}]',
);

/** @type {readonly (readonly [label: string, flags: readonly string[], stores: readonly string[]])[]} */
// Each case has a label, the flags of `measure`, and the stores to run it on. "text 30" is a 30-byte text key.
// "Streams" are interleaved ascending key sequences, and "jitter" is how many positions a key can arrive out of order.
const cases = [
  ['text 30, ascending', [...textKeyFlags, '--order', 'ascending'], relational],
  ['text 30, random', [...textKeyFlags, '--order', 'random'], [...relational, ...redis]],
  ['text 30, 2 streams', [...textKeyFlags, '--order', 'ascending', '--streams', '2'], postgres],
  ['text 30, 24 streams', [...textKeyFlags, '--order', 'ascending', '--streams', '24'], [...postgres, ...innodb]],
  ['text 30, jitter 200', [...textKeyFlags, '--order', 'ascending', '--jitter', '200'], ['postgres', ...innodb]],
  ['text 30, jitter 5,000', [...textKeyFlags, '--order', 'ascending', '--jitter', '5000'], ['postgres', ...innodb]],
  ['text 30, time-ordered', [...textKeyFlags, '--order', 'time-ordered'], ['postgres']],
  ['text 64, random', ['--key-length', '64', '--order', 'random'], [...postgres, ...redis]],
  ['uuid, random', ['--key-type', 'uuid', '--order', 'random'], [...relational, ...redis]],
  ['uuid, time-ordered', ['--key-type', 'uuid', '--order', 'time-ordered'], ['postgres', ...innodb]],
  ['bigint, ascending', ['--key-type', 'bigint', '--order', 'ascending'], relational],
  ['bigint, random', ['--key-type', 'bigint', '--order', 'random'], ['postgres', ...innodb]],
  [
    '(int, bigint), 24 streams',
    ['--set', 'inbox.key.columns=[{type: int}, {type: bigint}]', '--order', 'ascending', '--streams', '24'],
    postgres,
  ],
  [
    '(text 12, text 30), 24 streams',
    [
      '--set',
      'inbox.key.columns=[{type: text, length: 12}, {type: text, length: 30}]',
      '--order',
      'ascending',
      '--streams',
      '24',
    ],
    ['postgres'],
  ],
  [
    'text 30, random, index on a uuid',
    [...textKeyFlags, '--set', 'inbox.indexes=[{type: uuid}]'],
    [...relational, ...redis],
  ],
  [
    'text 30, ascending, 3 handlers',
    ['--order', 'ascending', ...set('design=inbox-table', 'workload.handlers=3')],
    relational,
  ],
  ['time-partitioned inbox', set('design=time-partitioned-inbox', 'inbox.window=7d'), [...postgres, ...innodb]],
  [
    'dedup table',
    set('source.kind=log', 'source.partitions=12', 'design=stored-offsets', 'producer.upstreamHorizon=1h'),
    [...relational, ...redis],
  ],
  [
    'provider_call',
    set('effect.system=stripe', 'inbox.store=postgres', 'inbox.window=7d', 'horizons.replay=3d'),
    [...relational, ...redis],
  ],
  ['declared table', declaredTableFlags, relational],
  [
    'text 30, ascending, response of 200 B',
    [...textKeyFlags, '--order', 'ascending', '--set', 'inbox.columns=[{type: bytes, length: 200}]'],
    ['postgres', ...innodb, ...redis],
  ],
  [
    'text 30, ascending, 3 windows, vacuum each',
    [...textKeyFlags, '--order', 'ascending', ...churnFlags],
    ['postgres', ...innodb],
  ],
  [
    'text 30, ascending, 3 windows, autovacuum',
    [...textKeyFlags, '--order', 'ascending', ...churnFlags, '--vacuum', 'autovacuum'],
    ['postgres'],
  ],
  [
    'text 30, random, 3 windows, vacuum each',
    [...textKeyFlags, '--order', 'random', ...churnFlags],
    ['postgres', ...innodb],
  ],
  [
    'text 30, random, 3 windows, autovacuum',
    [...textKeyFlags, '--order', 'random', ...churnFlags, '--vacuum', 'autovacuum'],
    ['postgres'],
  ],
];

/**
 * The estimated and measured size of one part of a table, such as its heap or an index. `error` is a fraction.
 * @typedef {{ part: string, modelledBytesPerRow?: number, measuredBytesPerRow: number, error?: number }} Part
 */
/** @typedef {{ server: string, rows: number, parts: readonly Part[], total: Part }} Measured */

/**
 * @param {string} store
 * @param {readonly string[]} flags
 * @returns {Measured}
 */
function measureStore(store, flags) {
  const address = findAddress(store);
  // Runs with --churn are slow, so they use fewer rows. InnoDB needs more, because it allocates whole extents.
  const churnedRows = innodb.includes(store) ? '200k' : '100k';
  const defaultRows = flags.includes('--churn') ? churnedRows : (rowsWithoutChurn[store] ?? '200k');
  const count = ['--rows', options.rows ?? defaultRows];
  const args = [cli, 'measure', '--store', address, '--format', 'json', ...count, ...flags];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  if (status !== 0) throw new Error(`${store} ended with ${status}: ${stderr}`);
  return JSON.parse(stdout);
}

/** @param {number | undefined} value */
const printBytes = (value) => (value === undefined ? 'n/a' : value.toFixed(1));

/** @param {number | undefined} error */
const printPercent = (error) => (error === undefined ? 'n/a' : `${error > 0 ? '+' : ''}${(100 * error).toFixed(1)}%`);

/** @param {Part} part */
const printEstimatedAndMeasured = ({ modelledBytesPerRow, measuredBytesPerRow }) =>
  `${printBytes(modelledBytesPerRow)} / ${printBytes(measuredBytesPerRow)}`;

if (options.only?.startsWith('mongodb') !== true) {
  console.log('| key | store | rows | heap, model / measured | unique index | other indexes | all, B/row | error |');
  console.log('| --- | --- | ---: | ---: | ---: | ---: | ---: | ---: |');
}
for (const [label, flags, stores] of cases) {
  for (const store of stores.filter((name) => options.only === undefined || name === options.only)) {
    const { server, rows, parts, total } = measureStore(store, flags);
    /** @param {(name: string) => boolean} matches */
    const cell = (matches) =>
      parts
        .filter(({ part }) => matches(part))
        .map(printEstimatedAndMeasured)
        .join('; ');
    const cells = [
      label,
      server,
      rows.toLocaleString('en'),
      cell((part) => part === 'heap' || part === 'clustered row'),
      cell((part) => part === 'unique index'),
      cell((part) => part.startsWith('index') || part === 'cleanup index'),
      printEstimatedAndMeasured(total),
      printPercent(total.error),
    ];
    console.log(`| ${cells.join(' | ')} |`);
  }
}

// MongoDB has its own scripts, because `measure` has no driver for it and the runs change server parameters.
const mongodb = options.only ?? 'mongodb';
if (mongodb === 'mongodb' || mongodb === 'mongodb-live') {
  findAddress('mongodb');
  await runTypeScript(`scripts/bench/${mongodb}.ts`);
}

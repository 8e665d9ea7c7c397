import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Connection, createConnection, createPool, type Pool } from 'mysql2/promise';
import * as v from 'valibot';
import { startMysql } from '../../integration/databases.mjs';
import { ServerGroup } from '../../integration/server-group.mjs';
import { installTools } from '../../integration/tools.mjs';
import type { Load, Product } from './innodb-plan.ts';
import type { Setting } from './innodb-points.ts';

const mebibyte = 2 ** 20;
/** Holds any table of the benchmark, so that loading it needs no reads. */
export const loading = { cache: 512, redo: 256 };

export interface InnodbServer {
  readonly product: Product;
  readonly version: string;
  readonly url: string;
  readonly pid: number;
  readonly resize: (sizes: Pick<Setting, 'cache' | 'redo'>) => Promise<void>;
  readonly startPurge: () => void;
  /** Totals since the server started. */
  readonly readCounters: () => Promise<Load>;
}

const common = [
  '--log-bin',
  '--binlog-format=ROW',
  '--sync-binlog=1',
  '--skip-performance-schema',
  // A small cache is filled within the second that the page cleaner sleeps, so its dirty fraction cannot guide it.
  '--innodb-max-dirty-pages-pct-lwm=0',
  // Adaptive flushing then follows a new redo capacity within the warm-up.
  '--innodb-flushing-avg-loops=3',
  // The default free list would be most of a small cache.
  '--innodb-lru-scan-depth=100',
  // Pages stay in a full-size cache for much longer than the default of one second.
  '--innodb-old-blocks-time=0',
  '--innodb-log-buffer-size=2M',
  // MariaDB turns this off only if it recognizes an SSD.
  '--innodb-flush-neighbors=0',
  `--innodb-buffer-pool-size=${loading.cache}M`,
];

const products = {
  mysql: {
    name: 'MySQL',
    program: 'mysqld',
    redoVariable: 'innodb_redo_log_capacity',
    options: ['--innodb-buffer-pool-chunk-size=1M', '--innodb-buffer-pool-instances=1', '--innodb-rollback-segments=1'],
  },
  mariadb: {
    name: 'MariaDB',
    program: 'mariadbd',
    redoVariable: 'innodb_log_file_size',
    options: [`--innodb-buffer-pool-size-max=${loading.cache}M`],
  },
} as const;

const pairs = v.array(v.tuple([v.string(), v.string()]));

async function readPairs(connection: Connection, sql: string): Promise<(name: string) => string> {
  const [rows] = await connection.query({ sql, rowsAsArray: true });
  const values = new Map(v.parse(pairs, rows).map(([name, value]) => [name.toLowerCase(), value]));
  return (name) => values.get(name) ?? '';
}

const readStatus = (admin: Connection) => readPairs(admin, `SHOW GLOBAL STATUS LIKE 'Innodb%'`);

async function resize(admin: Connection, product: Product, cache: number, redo: number): Promise<void> {
  await admin.query(`SET GLOBAL ${products[product].redoVariable} = ${redo * mebibyte}`);
  await admin.query(`SET GLOBAL innodb_buffer_pool_size = ${cache * mebibyte}`);
  for (const deadline = Date.now() + 120_000; Date.now() < deadline; await sleep(100)) {
    const status = await readStatus(admin);
    const ratio = (Number(status('innodb_buffer_pool_pages_total')) * 16_384) / (cache * mebibyte);
    const isBusy =
      Number(status('innodb_buffer_pool_resize_status_code')) > 0 ||
      status('innodb_redo_log_resize_status').startsWith('Resizing');
    if (!isBusy && Math.abs(ratio - 1) < 0.05) return;
  }
  throw new Error('The server did not resize its buffer pool and redo log within 2 min.');
}

async function readCounters(admin: Connection): Promise<Load> {
  const status = await readStatus(admin);
  return {
    wal: Number(status('innodb_redo_log_current_lsn') || status('innodb_lsn_current')),
    pageReads: Number(status('innodb_pages_read')),
    // Flushing comes in bursts. Every dirty page will be written once, so counting those removes the bursts.
    pageWrites: Number(status('innodb_pages_written')) + Number(status('innodb_buffer_pool_pages_dirty')),
  };
}

/** MySQL purges at once. MariaDB waits for up to a second, which is longer than pages stay in a small cache. */
function startPurge(pool: Pool, product: Product): void {
  // The statement returns only after 100 ms, so it is not awaited.
  if (product === 'mariadb') pool.query('SET GLOBAL innodb_max_purge_lag_wait = 0').catch(() => undefined);
}

/** Starts a private server whose cache and redo log can be resized, and removes it after `work`. */
export async function withInnodb(product: Product, work: (server: InnodbServer) => Promise<void>): Promise<void> {
  installTools([products[product].program]);
  const group = new ServerGroup({ onDisk: true });
  const stop = (): void => group.stop();
  process.once('exit', stop);
  try {
    const url = await startMysql(group, products[product].program, ...common, ...products[product].options);
    const [admin, pool] = [await createConnection(url), createPool(url)];
    const variable = await readPairs(admin, 'SHOW GLOBAL VARIABLES');
    await work({
      product,
      version: `${products[product].name} ${variable('version').replace(/-.*/, '')}`,
      url,
      pid: Number.parseInt(readFileSync(variable('pid_file'), 'utf8'), 10),
      resize: ({ cache, redo }) => resize(admin, product, cache, redo),
      startPurge: () => startPurge(pool, product),
      readCounters: () => readCounters(admin),
    });
    await Promise.all([admin.end(), pool.end()]);
  } finally {
    process.off('exit', stop);
    stop();
  }
}

import { expect, onTestFinished, test } from 'vitest';
import { renderText } from '../../../../src/index.ts';
import { createDecoys } from '../../connections/decoys.ts';
import { planTable } from './plan-table.ts';

const day = 86_400;
const flush = 'select pg_stat_force_next_flush()';

/** Rows that arrived evenly between two ages in days. */
type Period = readonly [rows: number, from: number, to: number];

async function planLoaded(service: 'postgres' | 'mariadb', statements: readonly string[]) {
  const { url, remove } = await createDecoys(service, {}, statements);
  onTestFinished(remove);
  return planTable(url, ['inbox.window=7d', 'inbox.freeDisk=1GB']);
}

const selectAge = ([rows, from, to]: Period): string => `(${from * day} - seq * ${((from - to) * day) / rows})`;

function insert(service: 'postgres' | 'mariadb', period: Period, isEpoch = false): string {
  const seconds = `${service === 'postgres' ? 'extract(epoch from now())' : 'unix_timestamp()'} - ${selectAge(period)}`;
  const time = isEpoch
    ? `(${seconds}) * 1000`
    : `${service === 'postgres' ? 'to_timestamp' : 'from_unixtime'}(${seconds})`;
  const series = service === 'postgres' ? `generate_series(1, ${period[0]}) seq` : `seq_1_to_${period[0]}`;
  return `insert into inbox select md5(concat(${period[1]}, '-', seq)), ${time} from ${series}`;
}

const load = (service: 'postgres' | 'mariadb', periods: readonly Period[], isEpoch = false): string[] => [
  `create table inbox (message_id char(32) primary key, created_at ${isEpoch ? 'bigint' : 'timestamp'} not null)`,
  'create index by_age on inbox (created_at)',
  ...(service === 'postgres' ? ['alter table inbox set (autovacuum_enabled = off)'] : []),
  ...periods.map((period) => insert(service, period, isEpoch)),
  ...(service === 'postgres' ? [flush, 'analyze inbox'] : ['analyze table inbox']),
];

test.each(
  (['postgres', 'mariadb'] as const).flatMap((service) => [
    [
      service,
      'a risen rate',
      load(service, [
        [2000, 30, 2],
        [2000, 2, 0],
      ]),
      1000,
      'cleanup-behind',
    ] as const,
    [
      service,
      'a straggler',
      load(service, [
        [1, 401, 400],
        [3500, 7, 0],
      ]),
      500,
      'cleanup-keeps-up',
    ] as const,
    [service, 'no recent rows', load(service, [[3500, 67, 60]]), 500, 'inactive'] as const,
    [service, 'epoch milliseconds', load(service, [[3500, 7, 0]], true), 500, 'cleanup-keeps-up'] as const,
  ]),
)('%s with %s gives the expected insert rate and finding', async (service, _name, statements, rowsPerDay, rule) => {
  const { value, findings, plan } = await planLoaded(service, statements);
  expect(Math.abs((Number(value('inbox.measured.insertRate')) * day) / rowsPerDay - 1)).toBeLessThan(0.02);
  expect(Object.keys(findings)).toEqual([`table.${rule}`]);
  expect(renderText(plan).replaceAll(/\s+/g, ' ')).toContain(findings[`table.${rule}`]?.slice(0, 16));
});

test('stale statistics are a finding, and give no verdict on cleanup', async () => {
  const { value, findings } = await planLoaded('postgres', [
    ...load('postgres', [[2000, 7, 6.3]]),
    insert('postgres', [18_000, 6.3, 0]),
    flush,
  ]);
  expect(Object.keys(findings)).toEqual(['table.stale-statistics']);
  expect(Math.abs(Number(value('inbox.measured.rows')) / 20_000 - 1)).toBeLessThan(0.05);
});

test('keys that ascend within each consumer are interleaved streams', async () => {
  const { value } = await planLoaded('postgres', [
    'create table inbox (consumer text, message_id text, primary key (consumer, message_id))',
    `insert into inbox select 'c' || n % 3, lpad(n::text, 32, '0') from generate_series(1, 3000) n`,
    'analyze inbox',
  ]);
  expect(value('inbox.key.streams')).toBe(3);
});

test('a widened serial column keeps its sequence', async () => {
  const { findings } = await planLoaded('postgres', [
    'create table inbox (id serial)',
    'alter table inbox alter id type bigint',
  ]);
  expect(findings['table.id-runs-out']).toContain('2,147,483,647');
});

test('MariaDB widths come from new rows, and a partition lasts as many days as it lists', async () => {
  const { value } = await planLoaded('mariadb', [
    `create table inbox (id int, event_date date, body text, primary key (id, event_date)) partition by list columns (event_date)
      (partition a values in (null), partition b values in ('2026-01-01', '2026-01-02', '2026-01-03'))`,
    `insert into inbox select seq, '2026-01-01', if(seq <= 1000, null, repeat('x', 600)) from seq_1_to_3000`,
  ]);
  expect(value('inbox.table.columns')).toContain('body text 600 B');
  expect(value('inbox.retention.partition')).toBe(3 * day);
});

test.each([
  ['nothing', 'false', 'warning'],
  ['one failed message', `message_id = md5('10-7')`, 'warning'],
  ['one message in 16', `message_id like '0%'`, 'warning'],
  ['the expired rows', `created_at < now() - interval '7 days'`, 'info'],
])('a measured window after deleting %s', async (_name, condition, level) => {
  const statements = [
    ...load('postgres', [[5000, 10, 0]]),
    `delete from inbox where ${condition}`,
    flush,
    'analyze inbox',
  ];
  const { url, remove } = await createDecoys('postgres', {}, statements);
  onTestFinished(remove);
  const { plan, findings } = await planTable(url);
  expect(plan.findings.find(({ rule }) => rule === 'table.window-measured')?.level).toBe(level);
  expect(findings['table.window-measured']?.includes('have no cleanup')).toBe(level === 'warning');
});

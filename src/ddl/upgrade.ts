// Builds parts of the `ddl --upgrade` script: changes that are safe to repeat, and a check of the installed design.
import { intervalInput } from '../model/index.ts';
import { adoptionPage, adoptionTitle } from './adoption.ts';
import {
  type Dialect,
  printExists,
  printIf,
  printUnless,
  type Routine,
  type RoutineSql,
  type TableChange,
} from './dialect.ts';
import type { Log } from './log.ts';
import { findKeyCheck, unsetPhrase } from './message-key.ts';
import type { KeyTable, SqlTable } from './schedule.ts';
import type { DdlPart } from './script.ts';
import { listNames, printType } from './table.ts';
import { nameKey } from '../profile/input-names.ts';
import { copyAdvice, nameWindowInput, selectWindow } from './upgrade-window.ts';

const changeTables = (sql: Dialect, change: TableChange): readonly string[] =>
  sql.runOnce({
    ...change,
    name: 'upgrade_dedup_table',
    parameters: {},
    hasLockTimeout: true,
    body: (inside) => change.body(inside).map((statement) => `${statement};`),
  });

/** Runs a change unless the SQL condition `isDone` holds, so that one script upgrades the tables of any release. */
const changeUnless = (sql: Dialect, isDone: string, change: TableChange): readonly string[] =>
  changeTables(sql, { ...change, body: (inside) => [printUnless(isDone, change.body(inside))] });

/** Runs statements unless the table has a column. They must add it last, so that a change that failed is resumed. */
export const addColumn = (
  sql: Dialect,
  table: string,
  column: string,
  statements: readonly string[],
): readonly string[] =>
  changeUnless(sql, printExists(sql.schemaName, 'columns', table, `column_name = '${column}'`), {
    body: () => statements,
  });

/**
 * Adds a timestamp column that is 1970 in existing rows and NULL in new ones. A temporary default fills the existing
 * rows at once, which an UPDATE would not.
 */
export function addPastTime(sql: Dialect, table: string, column: string): readonly string[] {
  const { alter, resumeColumn } = sql.migration;
  const isDone = `column_name = '${column}'\n      AND coalesce(column_default, 'NULL') = 'NULL'`;
  return changeUnless(sql, printExists(sql.schemaName, 'columns', table, isDone), {
    body: () => [
      ...resumeColumn(table, column, [alter(table, `ADD ${column} ${sql.types.time} DEFAULT '1970-01-01'`)]),
      alter(table, `ALTER ${column} SET DEFAULT NULL`),
    ],
  });
}

/** Of the constraints that list values, only the current one has this word. A catalog can show it in hexadecimal. */
const currentCheckPattern = 'undefined|756e646566696e6564';

/**
 * Adds or replaces the CHECK constraint that rejects unset keys. Its name must not change, because handlers recognize
 * the error by it. Earlier releases rejected fewer values under the same name.
 */
function upgradeKeyCheck(sql: Dialect, keys: KeyTable): readonly string[] {
  const check = findKeyCheck(sql, keys);
  if (check === undefined) return [];
  const installed = sql.selectCheck(keys.table, check.name);
  const isOutdated = check.condition.includes('NOT IN')
    ? sql.lacksPattern(`coalesce(${installed}, '')`, currentCheckPattern)
    : `${installed} IS NULL`;
  const { body, ...change } = sql.migration.setCheck(keys.table, check);
  return changeTables(sql, { ...change, body: (inside) => [printIf(isOutdated, body(inside))] });
}

/**
 * Builds the upgrade steps that rewrite numeric keys stored with an exponent, and add the constraint against unset
 * keys. Place them after any other update of existing rows, which the constraint could reject.
 */
export function buildKeyChecks(sql: Dialect, keys: readonly KeyTable[]): readonly DdlPart[] {
  const [first] = keys;
  const tables = [...keys.map(({ table }) => table), ...(first?.followsOffsets === true ? ['dead_record'] : [])];
  const respelling = tables.flatMap((table) => (first && sql.respellKeys?.(table, first)) ?? []);
  const parts = [
    {
      title: 'Spelling of numbers',
      notes: [
        'A large number that was stored with an exponent gets the digits that a batch looks for. Stop consumers that bind keys as numbers until they use the new statements.',
      ],
      upgrade: respelling.length === 0 ? [] : changeTables(sql, { body: () => respelling }),
    },
    {
      title: 'Invalid keys',
      notes: [
        `Messages whose key is ${unsetPhrase} all look like duplicates of the first.`,
        ...sql.migration.notes.setCheck,
      ],
      upgrade: keys.flatMap((each) => upgradeKeyCheck(sql, each)),
    },
  ];
  return parts.filter(({ upgrade }) => upgrade.length > 0).map((part) => ({ ...part, setup: [], application: [] }));
}

/** The tables in which the layout check looks for marker columns, if the design has an inbox or stored offsets. */
const inboxTables = ['inbox', 'retried_inbox', 'inbox_watermark', 'consumer_position'];
/** Marker columns: those whose presence tells one installed design from another. */
const markers = [
  'received_at',
  'requested_at',
  'event_date',
  'event_slot',
  'dropped_before',
  'applied_offset',
  'shard_id',
  'consumed_until',
  'claim_token',
];

const printList = (words: readonly string[]): string => `(${words.map((word) => `'${word}'`).join(', ')})`;

function listExpectedColumns(keys: readonly KeyTable[], log: Log | undefined): readonly string[] {
  // `consumed_until` decides when keys expire, so the offsets table has it only if the design also stores keys.
  const isMarker = (name: string): boolean => markers.includes(name) && (name !== 'consumed_until' || keys.length > 0);
  return [
    ...[...keys, ...(log ? [log.offsets] : [])].flatMap(({ table, layout }) =>
      listNames(layout.columns).flatMap((name) => (isMarker(name) ? `${table}.${name}` : [])),
    ),
    ...(keys[0]?.cleanup.kind === 'partitions' ? ['inbox_watermark.dropped_before'] : []),
  ];
}

/** The value of `--design` for the tables of an upgrade. */
function nameExpectedDesign([keys]: readonly KeyTable[], log: Log | undefined): string {
  if (log !== undefined) return keys === undefined ? 'stored-offsets-only' : 'stored-offsets';
  if (keys?.spec.role === 'claims') return 'claim';
  if (keys?.spec.role === 'call-results') return 'provider-key';
  return keys?.cleanup.kind === 'partitions' ? 'time-partitioned-inbox' : 'inbox-table';
}

/**
 * SQL for the `--design` value that matches the installed tables, or NULL. It can differ from the planned design even
 * for the same profile, because recommendations change between releases.
 */
const selectInstalledDesign = (sql: Dialect): string => `(SELECT CASE
    WHEN count(CASE WHEN table_name IN ('consumer_position', 'inbox') THEN 1 END) = 2 THEN 'stored-offsets'
    WHEN count(CASE WHEN table_name = 'consumer_position' THEN 1 END) = 1 THEN 'stored-offsets-only'
    WHEN count(CASE WHEN table_name = 'inbox_watermark' THEN 1 END) = 1 THEN 'time-partitioned-inbox'
    WHEN count(CASE WHEN table_name = 'inbox' THEN 1 END) = 1 THEN 'inbox-table'
    WHEN count(CASE WHEN table_name = 'claim' THEN 1 END) = 1 THEN 'claim'
    WHEN count(CASE WHEN table_name = 'provider_call' THEN 1 END) = 1 THEN 'provider-key' END
  FROM information_schema.tables WHERE table_schema = ${sql.schemaName})`;

/**
 * Stops the upgrade if the installed time partitions have another length than the planned ones. After such a change, a
 * resend would get another value in the partition column and be accepted as new.
 */
function checkLength(sql: Dialect, keys: KeyTable, failIf: RoutineSql['failIf']): readonly string[] {
  const { table, cleanup: by } = keys;
  if (by.kind !== 'partitions') return [];
  const message = keys.followsOffsets
    ? [
        `'The partitions of ${table} are not ${by.lengthSeconds} s long. '`,
        `'Set ${nameKey(nameWindowInput(keys))}=', ${selectWindow(sql, keys)}, 's, the installed window.'`,
      ]
    : [
        `'The partitions are not ${by.lengthSeconds} s long. '`,
        `'Set ${nameKey(intervalInput)} to match, or see ${adoptionTitle} in the manual to change them.'`,
      ];
  const differs = `NOT EXISTS (SELECT 1 FROM information_schema.routines WHERE routine_schema = ${sql.schemaName}
    AND routine_name IN ('ensure_${table}_partition', 'add_${table}_partition')
    AND replace(routine_definition, 'DIV', '/') LIKE '%/ ${by.lengthSeconds})%')`;
  return [failIf(differs, ...message)];
}

/**
 * Stops the upgrade if the primary key has other columns or types. The statements would then fail, or would not find
 * the stored keys. MySQL stores text and bytes as the same type, so it cannot tell those apart.
 */
function checkKey(sql: Dialect, { table, spec, layout }: SqlTable, failIf: RoutineSql['failIf']): readonly string[] {
  const planned = layout.primaryKey
    .map((column) => `${column.name} ${printType(sql, layout, column).replace(/\W.*/, '')}`)
    .toSorted();
  const advice =
    spec.role === 'offsets' || spec.role === 'call-results'
      ? 'Restore the one that ddl prints'
      : `Set inbox.key and ${nameKey('workload.handlers')} to match`;
  return [
    `SELECT ${sql.selectPrimaryKey(table)} INTO primary_key;`,
    // The key comes last, because it can be of any length.
    failIf(
      `coalesce(primary_key, '') <> '${planned.join(', ')}'`,
      `'${table} has another primary key. ${advice}. Installed: '`,
      "coalesce(primary_key, 'none')",
    ),
  ];
}

/**
 * Stops the upgrade if the installed inbox has claims and the planned one has none. Its insert would take an unfinished
 * claim for a processed message. The reverse is safe, and the upgrade adds the column.
 */
function checkClaims(sql: Dialect, { table, spec, layout }: KeyTable, failIf: RoutineSql['failIf']): readonly string[] {
  if (spec.role !== 'keys' || listNames(layout.columns).includes('completed_at')) return [];
  const hasClaims = printExists(sql.schemaName, 'columns', table, "column_name = 'completed_at'");
  return [
    failIf(
      hasClaims,
      `'${table} has claims. Set ${nameKey('inbox.claim.expiry')} to their expiry, and print the script again.'`,
    ),
  ];
}

/** Keep the messages of a check short: MySQL truncates them after 128 characters. */
const otherDesignMessage = [
  "'The tables have another layout. Use --design ', design",
  `', or see ${adoptionTitle} in the manual to change it.'`,
];

const buildCheck = (sql: Dialect, check: Omit<Routine, 'name' | 'parameters'>): DdlPart => ({
  title: 'Check of the installed tables',
  notes: [`An upgrade cannot change the key or the design. For another design, see ${adoptionPage}.`],
  setup: [],
  upgrade: sql.runOnce({ ...check, name: 'check_dedup_layout', parameters: {} }),
  application: [],
});

/** For a design without tables: stops an upgrade that would pass over the installed tables of another design. */
export const buildNoTablesCheck = (sql: Dialect): DdlPart =>
  buildCheck(sql, {
    variables: { design: 'varchar(30)' },
    body: ({ failIf }) => [
      `SELECT ${selectInstalledDesign(sql)} INTO design;`,
      failIf('design IS NOT NULL', ...otherDesignMessage),
    ],
  });

/** Stops an upgrade before its first change if the installed tables were printed for another design or key. */
export function buildLayoutCheck(sql: Dialect, keys: readonly KeyTable[], log: Log | undefined): DdlPart {
  const expected = listExpectedColumns(keys, log);
  const planned = [...keys, ...(log ? [log.offsets] : [])];
  const tables = new Set(planned.flatMap(({ table }) => (inboxTables.includes(table) ? inboxTables : table)));
  const differs = `(installed <> ${expected.length} OR matching <> installed)`;
  return buildCheck(sql, {
    variables: { installed: 'bigint', matching: 'bigint', design: 'varchar(30)', primary_key: 'text' },
    body: ({ failIf }) => [
      `SELECT count(*), count(CASE WHEN concat(table_name, '.', column_name) IN
  ${printList(expected)} THEN 1 END)
INTO installed, matching FROM information_schema.columns WHERE table_schema = ${sql.schemaName}
  AND table_name IN ${printList([...tables])}
  AND column_name IN ${printList(markers)};`,
      `SELECT ${selectInstalledDesign(sql)} INTO design;`,
      failIf(
        `${differs} AND design IS NULL`,
        `'The tables are missing from this schema. To add them, see ${adoptionPage}.'`,
      ),
      failIf(`${differs} AND design <> '${nameExpectedDesign(keys, log)}'`, ...otherDesignMessage),
      // Check the partition length before the general mismatch below. Another length can change the partition column
      // too, and the advice to copy the keys would not help in that case.
      ...keys.flatMap((each) => (each.followsOffsets ? [] : checkLength(sql, each, failIf))),
      failIf(differs, `'The tables have another layout. ${copyAdvice}'`),
      ...keys.flatMap((each) => (each.followsOffsets ? checkLength(sql, each, failIf) : [])),
      ...planned.flatMap((each) => checkKey(sql, each, failIf)),
      ...keys.flatMap((each) => checkClaims(sql, each, failIf)),
    ],
  });
}

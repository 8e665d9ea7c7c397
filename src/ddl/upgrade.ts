import { callRoutine, type Dialect, type Routine } from './dialect.ts';
import type { KeyTable } from './schedule.ts';
import type { DdlPart } from './script.ts';
import { listNames } from './table.ts';

/** Existing rows get an empty string. New rows must state a value. */
export const addRequiredColumn = (table: string, column: string, type: string): readonly string[] => [
  `ALTER TABLE ${table} ADD ${column} ${type} NOT NULL DEFAULT ''`,
  `ALTER TABLE ${table} ALTER ${column} DROP DEFAULT`,
];

/** The tables and columns whose presence tells one installed layout from another. */
const tables = ['inbox', 'retried_inbox', 'inbox_watermark', 'consumer_position', 'consumer_source'];
const markers = [
  'message_key',
  'key_1',
  'handler',
  'event_date',
  'event_slot',
  'dropped_before',
  'applied_offset',
  'consumed_until',
  'is_first',
];

const printList = (words: readonly string[]): string => `(${words.map((word) => `'${word}'`).join(', ')})`;

function listExpectedColumns(keys: readonly KeyTable[], hasOffsets: boolean): readonly string[] {
  return [
    ...keys.flatMap((inbox) =>
      listNames(inbox.layout.primaryKey).flatMap((name) => (markers.includes(name) ? `${inbox.table}.${name}` : [])),
    ),
    ...(keys[0]?.cleanup.kind === 'partitions' ? ['inbox_watermark.dropped_before'] : []),
    ...(hasOffsets ? ['consumer_position.applied_offset'] : []),
    ...(hasOffsets && keys.length > 0 ? ['consumer_position.consumed_until'] : []),
  ];
}

/** Stops an upgrade before its first change if the installed tables were printed for another design. */
export function buildLayoutCheck(sql: Dialect, keys: readonly KeyTable[], hasOffsets: boolean): DdlPart {
  const expected = listExpectedColumns(keys, hasOffsets);
  const check: Routine = {
    name: 'check_dedup_layout',
    parameters: {},
    variables: { installed: 'bigint', matching: 'bigint' },
    body: ({ failIf }) => [
      `SELECT count(*), count(CASE WHEN concat(table_name, '.', column_name) IN
  ${printList(expected)} THEN 1 END)
INTO installed, matching FROM information_schema.columns WHERE table_schema = ${sql.schemaName}
  AND table_name IN ${printList(tables)}
  AND column_name IN ${printList(markers)};`,
      failIf(
        `installed <> ${expected.length} OR matching <> installed`,
        "'The tables have another layout, or are already upgraded. See Upgrade in docs/ddl.md.'",
      ),
      // With another length, a resend would get another partition column and pass as new.
      ...keys.flatMap(({ table, cleanup: by }) =>
        by.kind === 'partitions'
          ? failIf(
              `NOT EXISTS (SELECT 1 FROM information_schema.routines WHERE routine_schema = ${sql.schemaName}
    AND routine_name IN ('ensure_${table}_partition', 'add_${table}_partition')
    AND routine_definition LIKE '%/ ${by.lengthSeconds})%')`,
              `'The partitions of ${table} are not ${by.lengthSeconds} s long. See Upgrade in docs/ddl.md.'`,
            )
          : [],
      ),
    ],
  };
  const drop = sql.dropRoutine(check.name);
  return {
    title: 'Check of the installed tables',
    notes: [],
    setup: [],
    upgrade: [drop, sql.routine(check), callRoutine(sql, check), drop],
    application: [],
  };
}

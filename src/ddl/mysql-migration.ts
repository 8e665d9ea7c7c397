import { printQuantity } from '../units/index.ts';
import {
  type Dialect,
  indentLines,
  type KeyCheck,
  lockTimeoutSeconds,
  type MigrationSql,
  printExists,
  printKeyCheck,
  printUnless,
  type TableChange,
} from './dialect.ts';
import { unsetPhrase } from './message-key.ts';

export const sequence = 'bigint NOT NULL AUTO_INCREMENT';

// With either clause, the server rejects a change that it could make only by blocking writes.
const instant = 'ALGORITHM=INSTANT';
const online = 'LOCK=NONE';

/** The largest table that an upgrade copies by default. Copying it takes a fraction of the lock timeout. */
const mostCopiedRows = 10_000;

const addIndex: MigrationSql['addIndex'] = ({ table, columns, kind, name, key }) => [
  `SET SESSION lock_wait_timeout = ${lockTimeoutSeconds}`,
  ...(columns.length === 0 ? [] : [`ALTER TABLE ${table} ADD ${columns.join(',\n  ADD ')}, ${instant}`]),
  `CREATE ${kind} ${name} ON ${table} (${key}) ${online}`,
  'SET SESSION lock_wait_timeout = DEFAULT',
];

/**
 * Adds or replaces a CHECK constraint on the keys. MySQL cannot exempt existing rows, so invalid ones are first moved
 * to another table. Adding the constraint copies the table, so a large table is skipped with a warning.
 */
function setCheck(qualify: Dialect['qualify'], schemaName: string, name: string, check: KeyCheck): TableChange {
  // Not `_empty_keys`, which releases up to 0.8.0 created, and which can lack the table's later columns and partitions.
  const [table, aside] = [qualify(name), qualify(`${name}_invalid_keys`)];
  const invalid = `FROM ${table} WHERE NOT (${check.condition})`;
  const copy = `IF EXISTS (SELECT 1 ${invalid}) THEN
  CREATE TABLE IF NOT EXISTS ${aside} LIKE ${table};
  REPLACE INTO ${aside} SELECT * ${invalid};
  DELETE ${invalid};
END IF;
IF ${printExists(schemaName, 'table_constraints', name, `constraint_name = '${check.name}'`)} THEN
  ALTER TABLE ${table} DROP CONSTRAINT ${check.name}, ADD ${printKeyCheck(check)};
ELSE
  ALTER TABLE ${table} ADD ${printKeyCheck(check)};
END IF;`;
  const warning = `'${name} is too large to copy, so its constraint is unchanged. Your handler must reject a key that is ${unsetPhrase}.'`;
  return {
    variables: { may_copy: 'boolean' },
    body: ({ warnIf }) => [
      `SELECT count(*) <= ${mostCopiedRows} OR @dedup_allow_copy IS TRUE INTO may_copy
FROM (SELECT 1 FROM ${table} LIMIT ${mostCopiedRows + 1}) AS counted`,
      `${warnIf('NOT may_copy', warning)}\nIF may_copy THEN\n${indentLines([copy])}\nEND IF`,
    ],
  };
}

export function createMigrationSql(qualify: Dialect['qualify'], schemaName: string): MigrationSql {
  const outbox = qualify('outbox');
  const hasIndex = (table: string, name: string): string =>
    printExists(schemaName, 'statistics', table, `index_name = '${name}'`);
  // Each DDL statement commits on its own, so a lock timeout can leave an upgrade half done. To make a rerun safe, skip
  // the statements if their column already exists.
  const resumeColumn: MigrationSql['resumeColumn'] = (table, column, statements) => [
    printUnless(printExists(schemaName, 'columns', table, `column_name = '${column}'`), statements),
  ];
  return {
    alter: (table, clauses) => `ALTER TABLE ${qualify(table)} ${clauses}, ${instant}`,
    addRequiredColumn: (table, column, type, primaryKey) => [
      `ALTER TABLE ${qualify(table)} ADD ${column} ${type} NOT NULL, ${primaryKey === undefined ? instant : `DROP PRIMARY KEY,\n  ADD ${primaryKey}, ${online}`}`,
    ],
    resumeColumn,
    resumeIndex: (table, name, create) => printUnless(hasIndex(table, name), [`${create} ${online}`]),
    // `keys` is the primary key's column list. `marksRows` means that the relay sets `published_at` on a published row
    // instead of deleting the row.
    addSequence: (keys, marksRows) => [
      ...resumeColumn('outbox', 'sequence_number', [
        `ALTER TABLE ${outbox} DROP INDEX outbox_${marksRows ? 'published_at' : 'created_at'}, ADD sequence_number bigint, ${online}`,
      ]),
      printUnless(hasIndex('outbox', 'outbox_sequence'), [
        `UPDATE ${outbox}
JOIN (SELECT ${keys}, row_number() OVER (ORDER BY created_at, ${keys}) AS place FROM ${outbox}) numbered USING (${keys})
SET sequence_number = numbered.place`,
        // AUTO_INCREMENT has no online form.
        `ALTER TABLE ${outbox} MODIFY sequence_number ${sequence}, ADD KEY outbox_sequence (sequence_number)`,
      ]),
    ],
    setCheck: (table, check) => setCheck(qualify, schemaName, table, check),
    checksOnline: false,
    addIndex,
    insertTime: 'timestamp(6) NOT NULL DEFAULT current_timestamp(6)',
    notes: {
      addIndex: [
        'Writes continue while the index is built. After a lock timeout, repeat the SET and continue from the statement that failed.',
      ],
      setCheck: [
        `Adding a constraint against them copies the table and blocks writes, so this is done only up to ${printQuantity(mostCopiedRows, 'row')}. If a larger table lacks it, the script warns, and your handler must dead-letter such messages before the insert. To copy it anyway, run SET @dedup_allow_copy = 1 first, in the same session.`,
        'Before a copy, rows with such a key are moved to a table whose name ends in _invalid_keys.',
      ],
    },
  };
}

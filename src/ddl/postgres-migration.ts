import { type Dialect, lockTimeoutSeconds, type MigrationSql, printKeyCheck } from './dialect.ts';

/**
 * The lock timeout of CREATE INDEX CONCURRENTLY, which waits for every older transaction. It is long because the wait
 * blocks no reads or writes, and a timeout discards the work done so far.
 */
const buildTimeout = '10min';

const addIndex: MigrationSql['addIndex'] = ({ table, columns, checks = [], kind, name, key }) => {
  const additions = [...columns, ...checks.map((check) => `${check} NOT VALID`)];
  return [
    ...(additions.length === 0
      ? []
      : [`SET lock_timeout = '${lockTimeoutSeconds}s'`, `ALTER TABLE ${table} ADD ${additions.join(',\n  ADD ')}`]),
    `SET lock_timeout = '${buildTimeout}'`,
    `CREATE ${kind} CONCURRENTLY ${name} ON ${table} (${key})`,
    'RESET lock_timeout',
  ];
};

export function createMigrationSql(qualify: Dialect['qualify']): MigrationSql {
  const alter = (table: string, clauses: string): string => `ALTER TABLE ${qualify(table)} ${clauses}`;
  const outbox = qualify('outbox');
  return {
    alter,
    addRequiredColumn: (table, column, type, primaryKey) => [
      alter(table, `ADD ${column} ${type} NOT NULL DEFAULT ''`),
      alter(table, `ALTER ${column} DROP DEFAULT`),
      ...(primaryKey === undefined ? [] : [alter(table, `DROP CONSTRAINT ${table}_pkey,\n  ADD ${primaryKey}`)]),
    ],
    // PostgreSQL rolls a failed upgrade back as a whole, so the statements are safe to run again as they are.
    resumeColumn: (_table, _column, statements) => statements,
    resumeIndex: (_table, _name, create) => create,
    // `keys` lists the primary key columns. `marksRows` is true if the relay marks published rows with an UPDATE.
    addSequence: (keys, marksRows) => [
      `DROP INDEX ${(marksRows ? ['outbox_waiting', 'outbox_published_at'] : ['outbox_created_at']).map(qualify).join(', ')}`,
      alter('outbox', 'ADD sequence_number bigint'),
      `UPDATE ${outbox} SET sequence_number = numbered.place
FROM (SELECT ctid AS row_id, row_number() OVER (ORDER BY created_at, ${keys}) AS place FROM ${outbox}) numbered
WHERE outbox.ctid = numbered.row_id`,
      alter('outbox', 'ALTER sequence_number SET NOT NULL'),
      alter('outbox', 'ALTER sequence_number ADD GENERATED ALWAYS AS IDENTITY'),
      `PERFORM setval(pg_get_serial_sequence('${outbox}', 'sequence_number'), max(sequence_number)) FROM ${outbox}`,
    ],
    setCheck: (table, check) => ({
      body: () => [
        alter(table, `DROP CONSTRAINT IF EXISTS ${check.name}`),
        alter(table, `ADD ${printKeyCheck(check)} NOT VALID`),
      ],
    }),
    checksOnline: true,
    addIndex,
    insertTime: 'timestamptz NOT NULL DEFAULT now()',
    notes: {
      addIndex: [
        'Send the statements one at a time, outside a transaction. Flyway needs executeInTransaction=false for this script, and flyway.postgresql.transactional.lock=false.',
        'Writes continue while the index is built. After an error, drop the index if it is invalid, and continue from the preceding SET.',
      ],
      setCheck: [
        'A constraint now rejects them. Existing rows are not checked, so the table is neither read nor rewritten.',
      ],
    },
  };
}

import { callRoutine, type Dialect, type Routine, type RoutineSql } from './dialect.ts';
import type { KeyTable } from './schedule.ts';
import type { DdlPart, WrittenStatement } from './script.ts';
import { addColumn } from './upgrade.ts';

const hasHandlers = (keys: KeyTable | undefined): boolean => keys?.keyColumns[0]?.name === 'handler';

/** The types of the columns that identify a source. Without keys, groups share nothing, so only the topic counts. */
export const listSourceColumns = ({ types }: Dialect, keys: KeyTable | undefined): Routine['parameters'] => ({
  ...(hasHandlers(keys) && { handler: types.name(255) }),
  ...(keys && { consumer_group: types.name(200) }),
  topic: types.name(249),
});

/** Routine statements that accept the first source of a scope and every declared one, and reject any other. */
export function claimSource(
  sql: Dialect,
  keys: KeyTable | undefined,
  { qualify, failIf }: RoutineSql,
): readonly string[] {
  const names = Object.keys(listSourceColumns(sql, keys));
  const table = qualify('consumer_source');
  return [
    `INSERT INTO ${table} (${names.join(', ')}, is_first)\nVALUES (${names.map((name) => `in_${name}`).join(', ')}, true) ${sql.keepsRow};`,
    failIf(
      `NOT EXISTS (SELECT 1 FROM ${table}\n    WHERE ${names.map((name) => `${name} = in_${name}`).join(' AND ')})`,
      keys === undefined
        ? `'A retry topic needs a dedup table. Declare any other topic in consumer_source: '`
        : `'The dedup keys belong to another group or topic (see consumer_source): ', in_consumer_group, ' on '`,
      'in_topic',
    ),
  ];
}

function describeScope(keys: KeyTable | undefined): readonly string[] {
  if (keys === undefined) {
    return [
      'This design has no dedup table, so it cannot cover retry topics: a crash after a record is forwarded forwards it again. A second topic is therefore rejected until you declare it.',
      'To use retry topics, set --resend-delay to 10 min and producer.upstreamShare to 100%, and print the script again.',
    ];
  }
  return [
    `The keys ${hasHandlers(keys) ? 'of a handler ' : ''}belong to one consumer group on one topic or queue. A second group or topic is rejected, because its messages would be discarded as duplicates.`,
    hasHandlers(keys)
      ? 'Give each further group or topic its own handler name.'
      : 'Install this script in another schema for each further group or topic, or set workload.handlers to add a handler name to the key.',
  ];
}

/** The scope of the dedup keys. It is checked when a consumer starts, so it adds nothing to a key or a transaction. */
export function buildSources(sql: Dialect, keys: KeyTable | undefined): DdlPart {
  const columns = listSourceColumns(sql, keys);
  const names = Object.keys(columns);
  const table = sql.qualify('consumer_source');
  // With stored offsets, add_partition makes the check.
  const routines: readonly Routine[] =
    keys?.followsOffsets === false
      ? [{ name: 'register_consumer', parameters: columns, body: (inside) => claimSource(sql, keys, inside) }]
      : [];
  const create = `CREATE TABLE ${table} (
${Object.entries(columns)
  .map(([name, type]) => `  ${name} ${type} NOT NULL,`)
  .join('\n')}
  is_first boolean,
  PRIMARY KEY (${names.join(', ')}),
  UNIQUE (${hasHandlers(keys) ? 'handler, ' : ''}is_first)
${sql.endOfTable}`;
  const createRoutines = routines.map(sql.routine);
  const register = routines.map((routine): WrittenStatement => ({
    name: 'register',
    query: 'register_consumer',
    sql: callRoutine(sql, routine),
    notes: [
      'Required: run for each topic whenever a consumer starts, and stop on an error. For a queue, pass the names of the service and the queue.',
    ],
  }));
  const declare: WrittenStatement = {
    name: 'declare source',
    sql: `INSERT INTO ${table} (${names.join(', ')}) VALUES (${names.map((name) => `:${name}`).join(', ')})\n${sql.keepsRow}`,
    notes: [
      keys === undefined
        ? 'For operators: run once for a further topic that has its own messages.'
        : 'For operators: run once for a source that carries the same messages to the same handler, such as a retry topic, a mirror or a renamed group. It then shares the keys.',
    ],
  };
  return {
    title: keys === undefined ? 'Topics' : 'Scope of the keys',
    notes: describeScope(keys),
    setup: [create, ...createRoutines],
    upgrade: [...addColumn(sql, 'consumer_source', 'topic', [create]), ...createRoutines.flatMap(sql.replaceRoutine)],
    application: sql.bind([...register, declare]),
  };
}

// Generates the `consumer_source` table, which records the consumer groups and topics ("sources") that may use the
// dedup state. A second group or topic that shared the keys by mistake would have its messages discarded as duplicates.
// In this file, `keys` is the design's table of dedup keys, and is undefined if the design has only stored offsets.
import { readsKafka } from '../model/index.ts';
import { choice, flag } from '../model/inputs.ts';
import { callRoutine, type Dialect, type Routine, type RoutineSql } from './dialect.ts';
import type { KeyTable } from './schedule.ts';
import type { DdlPart, WrittenStatement } from './script.ts';
import { addColumn } from './upgrade.ts';

const hasHandlers = (keys: KeyTable | undefined): boolean => keys?.keyColumns[0]?.name === 'handler';

/**
 * The columns that identify a source, with their types. Without dedup keys, consumer groups share no state, so the
 * topic alone identifies it.
 */
export const listSourceColumns = ({ types }: Dialect, keys: KeyTable | undefined): Routine['parameters'] => ({
  ...(hasHandlers(keys) && { handler: types.name(255) }),
  ...(keys && { consumer_group: types.name(200) }),
  topic: types.name(249),
});

/**
 * Statements for a stored routine that registers the first source to call it, and rejects any other source that an
 * operator has not declared. The unique constraint on `is_first` admits one first source, or one per handler if keys
 * include a handler name. Declared sources have NULL in that column.
 */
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

/** What a consumer and its source are called. The columns have Kafka's names for every broker. */
const scopeWords = {
  stream: { consumer: 'service', source: 'stream', alias: 'a retry stream or renamed service' },
  kafka: { consumer: 'consumer group', source: 'topic', alias: 'a retry topic, mirror or renamed group' },
  queue: { consumer: 'service', source: 'queue', alias: 'a retry queue or renamed service' },
  push: { consumer: 'service', source: 'endpoint', alias: 'a renamed service or endpoint' },
} as const;

function chooseWords(keys: KeyTable | undefined): (typeof scopeWords)[keyof typeof scopeWords] {
  if (keys === undefined || readsKafka(keys.context.profile)) return scopeWords.kafka;
  if (choice(keys.context.profile, 'source.kind') === 'log') return scopeWords.stream;
  return flag(keys.context.profile, 'source.pushes') === true ? scopeWords.push : scopeWords.queue;
}

function describeScope(keys: KeyTable | undefined): readonly string[] {
  if (keys === undefined) {
    return [
      'This design has no dedup table, so it cannot cover retry topics: a crash after a record is forwarded forwards it again. A second topic is therefore rejected until you declare it.',
      'To use retry topics, set --resend-delay to 10 min and producer.upstreamShare to 100%, and print the script again.',
    ];
  }
  const { consumer, source } = chooseWords(keys);
  const [owner, remedy] = hasHandlers(keys)
    ? ['of a handler ', 'handler name']
    : ['', 'schema, or set workload.handlers'];
  return [
    `The keys ${owner}belong to one ${consumer} on one ${source}. Another is rejected, because its messages would be discarded as duplicates. Give it its own ${remedy}.`,
  ];
}

/**
 * The part of the script with `consumer_source` and its statements. A source is checked when its consumer starts, so
 * the check adds nothing to a key or a transaction.
 */
export function buildSources(sql: Dialect, keys: KeyTable | undefined): DdlPart {
  const columns = listSourceColumns(sql, keys);
  const names = Object.keys(columns);
  const table = sql.qualify('consumer_source');
  // With stored offsets, the `add_partition` routine checks the source, so `register_consumer` is not needed.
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
  const { consumer, source, alias } = chooseWords(keys);
  const createRoutines = routines.map(sql.routine);
  const register = routines.map((routine): WrittenStatement => ({
    name: 'register',
    query: 'register_consumer',
    sql: callRoutine(sql, routine),
    notes: [`Required: run at start-up with the name of the ${consumer} and each ${source}. Stop on an error.`],
  }));
  const declare: WrittenStatement = {
    name: 'declare source',
    sql: `INSERT INTO ${table} (${names.join(', ')}) VALUES (${names.map((name) => `:${name}`).join(', ')})\n${sql.keepsRow}`,
    notes: [
      keys === undefined
        ? 'For operators: run once for a further topic that has its own messages.'
        : `For operators: lets ${alias} share the keys, if it gets the same messages.`,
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

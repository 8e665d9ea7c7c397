import { readOptionalChoice, findOwningLibrary, type Profile, type TableSection } from '../inputs/profile.ts';
import { findUnconfirmedKey } from '../schema/declared-table.ts';
import { findPosition, isArrivalTime } from '../schema/message-key.ts';
import { nameWithPlace, type Problem, type SchemaRule } from './schema-rule.ts';

function inspectStorage(profile: Profile, role: TableSection, at?: string): Problem | undefined {
  const input = `${role}.table.storage` as const;
  const storage = readOptionalChoice(profile, input) ?? 'durable';
  if (storage === 'durable') return undefined;
  const table = nameWithPlace({ name: `${role} table`, at });
  const common = { at, fix: { [input]: 'durable' } };
  return storage === 'unlogged'
    ? {
        ...common,
        message: `The ${table} is unlogged, so a crash or failover empties it.`,
        advice: 'Run ALTER TABLE ... SET LOGGED.',
      }
    : {
        ...common,
        message: `The engine of the ${table} has no transactions, so a row remains when its business change is rolled back.`,
        advice: 'Run ALTER TABLE ... ENGINE = InnoDB.',
      };
}

export const tableKeyRules: readonly SchemaRule[] = [
  {
    id: 'table.no-unique-key',
    level: 'failure',
    needsConsumer: true,
    when: 'The inbox table has no unique constraint on the dedup key.',
    why: 'Two concurrent deliveries both find no row, and both are applied.',
    risk: 'key-not-unique',
    inspect: ({ table: { key, keyIndex, columns }, role }) =>
      role === 'inbox' && keyIndex === undefined
        ? {
            at: (key ?? columns[0])?.at,
            message: `No unique constraint protects ${nameWithPlace(key ?? { name: 'a dedup key', at: columns[0]?.at })}, so the table accepts duplicates.`,
            advice:
              'Add a unique constraint on the key. If another column identifies a message, name it in inbox.table.key.',
          }
        : undefined,
  },
  {
    id: 'table.arrival-time-in-key',
    level: 'failure',
    needsConsumer: true,
    when: 'The unique constraint of the inbox table includes the arrival time.',
    why: 'A duplicate arrives at another time, so it does not violate the constraint.',
    risk: 'key-not-unique',
    inspect: ({ table: { keyIndex }, role, profile }) => {
      const time = keyIndex?.columns.find(isArrivalTime);
      const stated = profile.inputs.get('inbox.retention.partitionBy');
      const isEventTime = stated?.value === 'event-time' && ['file', 'flag', 'program'].includes(stated.origin.kind);
      if (role !== 'inbox' || time === undefined || isEventTime) return undefined;
      return {
        at: keyIndex?.at,
        message: `The ${nameWithPlace({ name: 'unique key', at: keyIndex?.at })} includes the arrival time ${time.name}, so a later duplicate is accepted.`,
        advice: `Remove ${time.name} from the key. If it is identical in every resend, set inbox.retention.partitionBy: event-time.`,
      };
    },
  },
  {
    id: 'table.nullable-key',
    level: 'warning',
    needsConsumer: true,
    when: 'The unique constraint of the inbox table combines the dedup key with a nullable column.',
    why: 'Rows with a NULL in a unique constraint never conflict.',
    risk: 'key-partly-unique',
    inspect: ({ table: { nullableParts }, role }) =>
      role === 'inbox' && nullableParts.length > 0
        ? {
            at: nullableParts[0]?.at,
            message: `The unique key accepts duplicates whenever ${nullableParts.map(nameWithPlace).join(' or ')} is NULL.`,
            advice: 'Declare the column NOT NULL. On PostgreSQL 15 and later, NULLS NOT DISTINCT also works.',
          }
        : undefined,
  },
  {
    id: 'table.partial-key',
    level: 'warning',
    needsConsumer: true,
    when: 'The dedup key is protected only by a partial index.',
    why: 'A duplicate is accepted once the first row no longer matches the predicate.',
    risk: 'key-partly-unique',
    inspect: ({ table: { keyIndex }, role }) =>
      role === 'inbox' && keyIndex?.where !== undefined
        ? {
            at: keyIndex.at,
            message: `The ${nameWithPlace({ name: 'unique index', at: keyIndex.at })} protects only rows that match ${keyIndex.where}. A duplicate of any other row is accepted.`,
            advice: 'Remove the WHERE clause, unless it matches every processed message for the whole dedup window.',
          }
        : undefined,
  },
  {
    id: 'table.generated-key',
    level: 'warning',
    needsConsumer: true,
    when: 'The column that appears to be the dedup key has a generated default.',
    why: 'An insert that omits the column gets a new value, so it never conflicts.',
    risk: 'key-partly-unique',
    inspect: ({ table: { keyIndex }, role, profile }) => {
      const stated = profile.inputs.get('inbox.table.key')?.value;
      const column = keyIndex?.columns.find((each) => each.default === 'generated' && each.name !== stated);
      if (role !== 'inbox' || column === undefined) return undefined;
      return {
        at: column.at,
        message: `The database generates ${nameWithPlace(column)} if an insert omits it, and then accepts duplicates.`,
        advice: 'Drop the default, or name the column that the application sets in inbox.table.key.',
      };
    },
  },
  {
    id: 'table.not-durable',
    level: 'warning',
    when: 'The table is unlogged, or uses a storage engine without transactions.',
    why: 'After a crash or a rollback, the table no longer agrees with the business data.',
    risk: 'store-crash',
    inspect: ({ table: { columns }, role, profile }) => inspectStorage(profile, role, columns[0]?.at),
    inspectInputs: inspectStorage,
  },
  {
    id: 'table.message-key',
    level: 'info',
    needsConsumer: true,
    when: 'The inbox table has a unique constraint on the columns that were taken as the dedup key.',
    why: 'SQL does not say which columns identify a message, so the choice needs a check.',
    inspect: ({ table: { keyIndex }, role, profile }) => {
      if (role !== 'inbox' || keyIndex === undefined || findOwningLibrary(profile)) return undefined;
      const columns = keyIndex.columns.map(({ name }) => name).join(', ');
      const open = findUnconfirmedKey(profile)?.name;
      if (open !== undefined) {
        return {
          at: keyIndex.at,
          message: `The unique key is (${columns}). Check that the consumer takes ${open} from the message: a value that it generates never conflicts.`,
          advice: `If it does, set inbox.table.key to ${open}. Otherwise add a unique constraint on the message id.`,
        };
      }
      const caveat = findPosition(keyIndex)
        ? ' A key made of an offset detects redeliveries, but not producer resends.'
        : '';
      return {
        at: keyIndex.at,
        message: `A message is identified by (${columns}).${caveat}`,
        advice: 'If another column identifies a message, name it in inbox.table.key.',
      };
    },
  },
];

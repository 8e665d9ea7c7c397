import { printEstimate } from '../../units/index.ts';
import { readOptionalChoice, findOwningLibrary, quantity } from '../inputs/profile.ts';
import { placeholder } from '../inputs/template.ts';
import { isNamedLike } from '../schema/column-names.ts';
import { findDeclaredTable } from '../schema/declared-table.ts';
import { storeOf } from '../stores/index.ts';
import { findClusteredIndex } from '../stores/mysql-layout.ts';
import { findMissingIndex } from '../tables/cleanup-index.ts';
import { isUncleaned } from '../tables/uncleaned.ts';
import type { Rule } from './rule.ts';
import { nameWithPlace, type Problem, type SchemaRule, type Subject } from './schema-rule.ts';
import { tableKeyRules } from './table-key.ts';
import { quoteForShell } from '../../errors/shell-word.ts';

const year = 365 * 86_400;
const exampleRate = 100;
const uuidLength = 36;

function inspectId({ profile, table, role, insertsPerSecond }: Subject): Problem | undefined {
  const limit = quantity(profile, `${role}.table.highestId`);
  const id = table.columns.find(
    ({ values, type }) => values === 'sequence' && (limit !== undefined || type === 'int' || type === 'smallint'),
  );
  if (id === undefined) return undefined;
  const bits = id.type === 'smallint' ? 16 : id.sqlType.name === 'mediumint' ? 24 : 32;
  const used = role === 'inbox' ? quantity(profile, 'inbox.measured.lastId') : undefined;
  const rate = insertsPerSecond ?? exampleRate;
  const seconds = Math.max(0, (limit ?? 2 ** (id.sqlType.isUnsigned ? bits : bits - 1) - 1) - (used ?? 0)) / rate;
  if (seconds > 30 * year) return undefined;
  const start = used === undefined ? 'after the first insert' : 'after the measurement';
  const subject =
    limit === undefined
      ? `The ${bits}-bit ${role} column ${nameWithPlace(id)}`
      : `The sequence of the ${role} column ${nameWithPlace(id)} ends at ${limit.toLocaleString('en')}, so it`;
  return {
    at: id.at,
    ...(insertsPerSecond !== undefined && seconds < year && { level: 'failure' }),
    message: `${subject} runs out of values ${printEstimate(seconds, 's')} ${start} at ${insertsPerSecond === undefined ? 'an example rate of ' : ''}${printEstimate(rate, 'row/s')}.`,
    advice: `${limit === undefined ? 'Change the column and its sequence to bigint' : 'Run ALTER SEQUENCE with AS bigint NO MAXVALUE'}. Deleting rows does not free ids.`,
  };
}

function inspectUuid({ profile, table, role, rows }: Subject): Problem | undefined {
  const columns = table.columns.filter(
    (column) =>
      column.type === 'text' &&
      column.length === uuidLength &&
      (column.sqlType.modifier === uuidLength ||
        isNamedLike('uuid', column) ||
        (!column.isLengthAssumed && isNamedLike('identifier', column))),
  );
  if (columns.length === 0 || findOwningLibrary(profile, role)) return undefined;
  const clustered = storeOf(profile, role).isClustered ? findClusteredIndex(table) : undefined;
  const entries = table.indexes
    .filter((index) => index !== clustered && index.kind !== 'hash')
    .flatMap((index) => columns.filter((column) => [...index.columns, ...(clustered?.columns ?? [])].includes(column)));
  const saving = (columns.length + entries.length) * (1 + uuidLength - 16);
  const total = rows === undefined ? '' : `, or ${printEstimate(saving * rows, 'B')} in all`;
  return {
    at: columns[0]?.at,
    message: `The ${role} appears to store UUIDs as text in ${columns.map(nameWithPlace).join(', ')}. A 16-byte type saves about ${saving} B per row including index entries${total}.`,
    advice: 'If every value is a UUID, use uuid in PostgreSQL or binary(16) in MySQL.',
  };
}

function inspectCleanupIndex({ profile, table, role }: Subject): Problem | undefined {
  // Without a retention, an outbox may need no time index: many relays delete a row by its id once it is published.
  if (role === 'outbox' && quantity(profile, 'outbox.rowRetention') === undefined) return undefined;
  // A library's table that is never cleaned gets a finding for the missing cleanup, whose fix includes this index.
  if (findOwningLibrary(profile, role) && isUncleaned(profile, 'keys')) return undefined;
  const missing = findMissingIndex(profile, role, table);
  if (missing === undefined) return undefined;
  const { time } = missing;
  const at = (time ?? table.columns[0])?.at;
  return {
    at,
    message:
      time === undefined
        ? `The ${nameWithPlace({ name: role, at })} has no time column, so cleanup cannot find expired rows.`
        : `No ${role} index starts with ${nameWithPlace(time)}, so deleting rows by age scans the whole table.`,
    advice: `${time === undefined ? 'Add an indexed timestamp' : `Add an index on ${time.name}`}. The estimated size does not include it.`,
  };
}

function inspectAssumptions({ table, role }: Subject): Problem | undefined {
  const assumed = table.columns.filter(({ isLengthAssumed }) => isLengthAssumed);
  const example = assumed.toSorted((a, b) => (b.length ?? 0) - (a.length ?? 0))[0];
  if (example === undefined) return undefined;
  const widths = assumed.map(({ name, length = 0, nulls }) => `${name} ${nulls === 1 ? 'NULL' : `${length} B`}`);
  // The value is YAML, in which a JSON string is a quoted scalar.
  const column = /^(?!(?:null|true|false)$)[a-z_]\w*$/i.test(example.name)
    ? example.name
    : JSON.stringify(example.name);
  const override = `${role}.table.overrides=[{name: ${column}, length: ${example.length ?? 0}}]`;
  return {
    at: example.at,
    message: `The ${role} size uses assumed column widths: ${widths.join(', ')}.`,
    advice: `Set the average widths, as in --set ${quoteForShell(override)}, or read them with --from DATABASE_URL.`,
  };
}

function inspectStatistics({ profile, role }: Subject): Problem | undefined {
  const state = readOptionalChoice(profile, 'inbox.measured.statistics');
  if (role !== 'inbox' || state === undefined || state === 'current') return undefined;
  return {
    at: undefined,
    message: `The database statistics of the inbox are ${state}, so its measured rows, insert rate and retention may be wrong or absent.`,
    advice: 'Run ANALYZE on the table (ANALYZE TABLE in MySQL), and read it again.',
  };
}

export const schemaRules: readonly SchemaRule[] = [
  ...tableKeyRules,
  {
    id: 'table.no-cleanup-index',
    level: 'warning',
    needsConsumer: true,
    when: 'No index of the table finds rows by age.',
    why: 'Each cleanup batch scans the table and gets slower as the table grows.',
    inspect: inspectCleanupIndex,
  },
  {
    id: 'table.id-runs-out',
    level: 'warning',
    needsConsumer: true,
    when: 'An auto-increment column or its sequence runs out within 30 years. Within one year, this is a failure.',
    why: 'Every insert fails once the last id is used.',
    inspect: inspectId,
  },
  {
    id: 'table.stale-statistics',
    level: 'warning',
    needsConsumer: true,
    when: 'The statistics of the running table are stale or missing.',
    why: 'The plan describes the table as it was when they were collected.',
    inspect: inspectStatistics,
  },
  {
    id: 'table.uuid-as-text',
    level: 'info',
    needsConsumer: true,
    when: 'A text column appears to hold UUIDs.',
    why: 'A UUID takes 37 bytes as text and 16 as binary, in the row and in each index.',
    inspect: inspectUuid,
  },
  {
    id: 'table.assumed-width',
    level: 'info',
    needsConsumer: true,
    when: 'The average width of a variable-length column is not set.',
    why: 'A payload column can change the size of a table many times over.',
    inspect: inspectAssumptions,
  },
];

export const tableSchemaRules: readonly Rule[] = schemaRules.map(({ inspect, inspectInputs, ...rule }) => ({
  ...rule,
  check: ({ profile, value }) => {
    const problems = (['inbox', 'outbox'] as const).flatMap((role) => {
      const table = findDeclaredTable(profile, role);
      if (table === undefined) return inspectInputs?.(profile, role) ?? [];
      return (
        inspect({
          profile,
          table,
          role,
          insertsPerSecond: value(`${role}.insertsPerSecond`),
          rows: value(`${role}.rows`),
        }) ?? []
      );
    });
    if (problems.length === 0) return undefined;
    return {
      ...(problems.some(({ level }) => level === 'failure') && { level: 'failure' }),
      fix: Object.fromEntries(problems.flatMap(({ fix = {} }) => Object.entries(fix))),
      // Braces in a user's names must not become placeholders.
      message: problems.map(({ message }) => message.replaceAll(/[{}]/g, '')).join(' '),
      advice: [...new Set(problems.map(({ advice }) => advice.replaceAll(placeholder, '$1')))].join(' '),
    };
  },
}));

import {
  type InputPath,
  type InputValue,
  isNamedLike,
  isVariable,
  parseSqlType,
  resolveTable,
  type TableSection,
} from '../../../model/inputs.ts';
import type { DeclaredTable, Fields } from '../../../model/index.ts';
import type { Place } from '../tree.ts';
import type { ColumnDefinition, IndexDefinition, TableDefinition, TableReading } from './definition.ts';
import { findHighestValue } from './sequences.ts';
import { printMeasuredPercent } from '../../../units/index.ts';

/** Replaces the characters of a SQL identifier that are unsafe to print or would break a comma-separated list. */
export const sanitizeName = (name: string): string => name.replaceAll(/[\p{C},(){}]|^\s|\s$/gu, '_');

const locate = (place: Place | undefined): Fields =>
  place ? { at: `${place.file.replaceAll(/\p{C}/gu, '_')}:${place.line}` } : {};

function describeColumn(column: ColumnDefinition): Fields {
  const { name, type, isNullable, length, nulls = Number(isNamedLike('exceptional', column)), values, place } = column;
  const known = parseSqlType(type);
  return {
    name: sanitizeName(name),
    type: known === undefined ? 'other' : type.replaceAll(/\p{C}/gu, '_'),
    ...(length !== undefined && isVariable({ type: known?.base ?? 'bytes' }) && { length: `${Math.round(length)} B` }),
    ...(isNullable && { nulls: printMeasuredPercent(nulls) }),
    ...(values !== undefined && { values }),
    ...(column.default !== undefined && { default: column.default }),
    ...locate(place),
  };
}

const listNames = (columns: readonly ColumnDefinition[]): string =>
  columns.map(({ name }) => sanitizeName(name)).join(', ');

/** Which rows a unique index protects. */
function describeUniqueness({ kind, parts, predicate, equalNulls = [] }: IndexDefinition): Fields {
  if (kind !== 'unique') return {};
  const isIndexed = (column: ColumnDefinition): boolean => parts.some((part) => part.column === column);
  const nullSafe = equalNulls.filter(isIndexed);
  const nulls = nullSafe.length > 0 ? { equalNulls: listNames(nullSafe) } : undefined;
  if (predicate === undefined) return { ...nulls };
  const { columns, test } = predicate;
  // Ignore a predicate that only excludes NULLs in indexed columns: those rows do not conflict in a full index either.
  if (test === 'IS NOT NULL' && columns.every(isIndexed)) return {};
  return {
    ...nulls,
    where:
      test === undefined ? `its condition on ${listNames(columns) || 'constants'}` : `${listNames(columns)} ${test}`,
  };
}

const describeIndex = ({ parts, kind, included = [], rows, place, ...rest }: IndexDefinition): Fields => ({
  columns: parts
    .map(({ column, prefix }) => `${sanitizeName(column.name)}${prefix === undefined ? '' : `(${prefix})`}`)
    .join(', '),
  kind,
  ...(included.length > 0 && { include: listNames(included) }),
  ...(rows !== undefined && { rows: printMeasuredPercent(rows) }),
  ...describeUniqueness({ parts, kind, ...rest }),
  ...locate(place),
});

function describeIndexes({ indexes }: TableDefinition): Fields[] {
  const isServed = ({ parts }: IndexDefinition): boolean =>
    indexes.some(
      (other) => other.isImplicit !== true && parts.every(({ column }, at) => other.parts[at]?.column === column),
    );
  return indexes
    .filter((index) => index.parts.length > 0 && !(index.isImplicit === true && isServed(index)))
    .map(describeIndex);
}

/** The table as the model sees it, with its key and arrival time identified. */
export const interpretTable = (table: TableDefinition): DeclaredTable =>
  resolveTable(table.columns.map(describeColumn), describeIndexes(table));

/** Statistics are estimates, so more digits would only be noise in a diff. */
const round = (value: number | undefined, unit = 1): number | undefined =>
  value !== undefined && value > 0 && Number.isFinite(value) ? Number((value / unit).toPrecision(4)) * unit : undefined;

const roundTime = (seconds = 0): number | undefined =>
  round(
    seconds,
    [86_400, 3600, 60].find((unit) => seconds >= unit),
  );

/** The end of a sequence, if it comes before the end of its column's type. */
const findSequenceLimit = ({ columns }: TableDefinition): number | undefined =>
  columns.find(({ type, highestId = Infinity }) => highestId < (findHighestValue(type) ?? Number.MAX_SAFE_INTEGER))
    ?.highestId;

/** The profile inputs that a table determines. */
export function listInputs(
  role: TableSection,
  { table, statistics = {}, statisticsState, design }: TableReading,
): [InputPath, InputValue][] {
  const indexes = describeIndexes(table);
  const isPartitioned = parseSqlType(table.partitionColumn?.type ?? '')?.isTime === true;
  const { rows, bytes, indexBytes, deadRows, retention, insertRate, lastId, partitionLength } = statistics;
  const inputs: [InputPath, InputValue | undefined][] = [
    [`${role}.store`, table.store],
    [`${role}.table.columns`, table.columns.map(describeColumn)],
    [`${role}.table.indexes`, indexes.length > 0 ? indexes : undefined],
    [`${role}.table.storage`, table.storage],
    [`${role}.table.highestId`, findSequenceLimit(table)],
    [`${role}.retention.kind`, isPartitioned ? 'drop-partitions' : undefined],
    [`${role}.retention.partition`, isPartitioned ? roundTime(partitionLength) : undefined],
  ];
  if (role === 'inbox') {
    inputs.push(
      ['workload.throughput', round(insertRate)],
      ['inbox.rowsToday', rows],
      ['inbox.measured.rows', rows === 0 ? undefined : rows],
      ['inbox.measured.bytes', bytes],
      ['inbox.measured.indexBytes', indexBytes],
      ['inbox.measured.deadRows', deadRows],
      // Dropping a partition does not count as a delete.
      ['inbox.measured.deletedRows', isPartitioned ? undefined : statistics.deletedRows],
      ['practices.reliesOn', design],
      ['inbox.measured.retention', roundTime(retention)],
      ['inbox.measured.insertRate', round(insertRate)],
      ['inbox.measured.idleTime', roundTime(statistics.idleTime)],
      ['inbox.measured.statistics', statisticsState],
      ['inbox.key.streams', statistics.keyStreams],
      ['inbox.measured.lastId', lastId],
    );
  }
  return inputs.flatMap(([path, value]): [InputPath, InputValue][] => (value === undefined ? [] : [[path, value]]));
}

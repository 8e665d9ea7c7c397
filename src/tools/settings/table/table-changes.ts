// Applies parsed DDL (columns, constraints, indexes and ALTER TABLE) to the in-memory definition of a table.
import type { AlterTableCmd, ColumnDef, Constraint, IndexStmt, Node, TypeName } from 'libpg-query';
import type { Place } from '../tree.ts';
import {
  type ColumnDefinition,
  findNamed,
  type IndexDefinition,
  type Predicate,
  type TableDefinition,
} from './definition.ts';
import { generateName } from './postgres-names.ts';
import { classifyDefault, classifyEngine, classifyMethod } from './table-traits.ts';

/** Converts an offset in the parsed SQL to a file and line. Without an offset, it gives those of the statement. */
export type Locate = (offset?: number) => Place;

/**
 * The most columns, and the most indexes, per table. It is PostgreSQL's column limit, and bounds the work per
 * statement.
 */
const mostItems = 1600;

const serial = /^(?:big|small)?serial\d?$/;

export const readStrings = (nodes: readonly Node[] = []): string[] =>
  nodes.flatMap((node) => ('String' in node ? (node.String.sval ?? []) : []));

/** Every identifier and string in an expression. */
export function listWords(node: unknown): string[] {
  if (typeof node === 'string') return [node];
  return typeof node === 'object' && node !== null ? Object.values(node).flatMap(listWords) : [];
}

const readInteger = (node: Node | undefined): number | undefined =>
  node !== undefined && 'A_Const' in node ? node.A_Const.ival?.ival : undefined;

const usualNames = new Map(
  Object.entries({ int2: 'smallint', int4: 'int', int8: 'bigint', bool: 'boolean', bpchar: 'char' }),
);

export function readType({ names, typmods, arrayBounds }: TypeName = {}): string {
  const name = readStrings(names).at(-1) ?? 'other';
  const modifier = readInteger(typmods?.[0]);
  return `${usualNames.get(name) ?? name}${modifier === undefined ? '' : `(${modifier})`}${arrayBounds ? '[]' : ''}`;
}

/** The functions that an expression calls, as SQL. */
function listCalls(node: unknown): string[] {
  if (typeof node !== 'object' || node === null) return [];
  return Object.entries(node).flatMap(([field, child]) => {
    if (field === 'funcname') return `${listWords(child).at(-1)}()`;
    if (field === 'CoalesceExpr') return ['coalesce()', ...listCalls(child)];
    return field === 'SQLValueFunction'
      ? listWords(child).map((word) => word.replaceAll(/^SVFOP_|_N$/g, ''))
      : listCalls(child);
  });
}

/** The first string constant in an expression. */
function findConstant(node: unknown): string | undefined {
  if (typeof node !== 'object' || node === null) return undefined;
  return 'A_Const' in node ? listWords(node.A_Const)[0] : Object.values(node).map(findConstant).find(Boolean);
}

function readDefault(expression: Node | undefined): Pick<ColumnDefinition, 'values' | 'default' | 'sequence'> {
  const calls = listCalls(expression).join(' ');
  if (calls.includes('nextval(')) {
    return {
      values: 'sequence',
      default: undefined,
      sequence: findConstant(expression)?.split('.').at(-1)?.replaceAll('"', ''),
    };
  }
  return {
    values: /uuid\w*v7/.test(calls) ? 'ascending' : undefined,
    default: classifyDefault(calls),
    sequence: undefined,
  };
}

const listColumnsIn = (table: TableDefinition, expression: Node): ColumnDefinition[] => [
  ...new Set(listWords(expression).flatMap((word) => findNamed(table.columns, word) ?? [])),
];

function readPredicate(table: TableDefinition, clause: Node): Predicate {
  const terms = 'BoolExpr' in clause && clause.BoolExpr.boolop === 'AND_EXPR' ? (clause.BoolExpr.args ?? []) : [clause];
  return {
    columns: listColumnsIn(table, clause),
    test: (['IS NULL', 'IS NOT NULL'] as const).find((test) =>
      terms.every((term) => 'NullTest' in term && term.NullTest.nulltesttype === test.replaceAll(' ', '_')),
    ),
  };
}

export function requireColumn(table: TableDefinition, name = ''): ColumnDefinition {
  const column = findNamed(table.columns, name);
  if (column === undefined)
    throw new SyntaxError(`table ${table.name} has no column ${name}; a migration may be missing`);
  return column;
}

/**
 * The name that the server generates for an unnamed index, by which a later migration may drop it. `suffix` ends a
 * PostgreSQL name (`key`, `idx` or `excl`). `labels` replace the column names, as needed for an expression index.
 */
function nameIndex(
  table: TableDefinition,
  { kind, parts, included = [] }: IndexDefinition,
  suffix: string,
  labels?: readonly string[],
): string {
  const names = [...(labels ?? parts.map(({ column }) => column.name)), ...included.map(({ name }) => name)];
  const isPostgres = table.store === 'postgres';
  if (kind === 'primary') return isPostgres ? generateName(table.name, [], 'pkey') : 'PRIMARY';
  for (let count = 0; ; count += 1) {
    const name = isPostgres
      ? generateName(table.name, names, `${suffix}${count || ''}`)
      : `${names[0] ?? ''}${count === 0 ? '' : `_${count + 1}`}`;
    if (findNamed(table.indexes, name) === undefined) return name;
  }
}

/** The columns of a primary key are NOT NULL, whatever their definitions say. */
function forbidNullsInPrimaryKey({ kind, parts }: IndexDefinition): void {
  if (kind === 'primary') for (const { column } of parts) column.isNullable = false;
}

export function addIndex(
  table: TableDefinition,
  index: IndexDefinition,
  suffix = 'key',
  labels?: readonly string[],
): void {
  if (table.indexes.length >= mostItems)
    throw new SyntaxError(`table ${table.name} has more than ${mostItems} indexes`);
  index.name ||= nameIndex(table, index, suffix, labels);
  forbidNullsInPrimaryKey(index);
  if (findNamed(table.indexes, index.name) === undefined) table.indexes.push(index);
}

export function dropIndex(table: TableDefinition, name: string | undefined): void {
  const dropped = findNamed(table.indexes, name);
  table.indexes = table.indexes.filter((index) => index !== dropped);
}

export function addConstraint(
  table: TableDefinition,
  constraint: Constraint,
  locate: Locate,
  column?: ColumnDefinition,
): void {
  const { contype, conname, keys, including, indexname, location } = constraint;
  if (contype === 'CONSTR_EXCLUSION') {
    const elements = (constraint.exclusions ?? []).flatMap((pair) =>
      'List' in pair ? (pair.List.items?.[0] ?? []) : [],
    );
    const kind = classifyMethod(constraint.access_method);
    const assumption = `is an exclusion constraint. It is sized as a ${kind === 'hash' ? 'hash index' : 'plain B-tree'}, and was not read as a unique key`;
    const parts = readParts(table, elements);
    addIndex(
      table,
      { name: conname ?? '', kind, parts, assumption, place: locate(location) },
      'excl',
      elements.map(labelPart),
    );
  }
  if (contype !== 'CONSTR_PRIMARY' && contype !== 'CONSTR_UNIQUE') return;
  const kind = contype === 'CONSTR_PRIMARY' ? 'primary' : 'unique';
  const existing = findNamed(table.indexes, indexname);
  if (existing !== undefined) {
    Object.assign(existing, { kind, name: conname ?? existing.name });
    forbidNullsInPrimaryKey(existing);
    return;
  }
  const columns = column ? [column] : readStrings(keys).map((name) => requireColumn(table, name));
  addIndex(table, {
    name: conname ?? '',
    kind,
    parts: columns.map((each) => ({ column: each })),
    equalNulls: constraint.nulls_not_distinct === true ? columns : [],
    included: readStrings(including).map((name) => requireColumn(table, name)),
    place: locate(location),
  });
}

export function defineColumn(table: TableDefinition, definition: ColumnDef, locate: Locate): void {
  if (table.columns.length >= mostItems)
    throw new SyntaxError(`table ${table.name} has more than ${mostItems} columns`);
  const constraints = (definition.constraints ?? []).flatMap((node) => ('Constraint' in node ? node.Constraint : []));
  const find = (type: Constraint['contype']): Constraint | undefined =>
    constraints.find(({ contype }) => contype === type);
  const type = readType(definition.typeName);
  const isGenerated = serial.test(type) || find('CONSTR_IDENTITY') !== undefined;
  const column: ColumnDefinition = {
    name: definition.colname ?? '',
    type,
    isNullable: !isGenerated && find('CONSTR_NOTNULL') === undefined,
    ...readDefault(find('CONSTR_DEFAULT')?.raw_expr),
    ...(isGenerated && { values: 'sequence' }),
    ...(serial.test(type) && { sequence: generateName(table.name, [definition.colname ?? ''], 'seq') }),
    place: locate(definition.location),
  };
  const existing =
    table.store === 'postgres'
      ? table.columns.find(({ name }) => name === column.name)
      : findNamed(table.columns, column.name);
  if (existing === undefined) table.columns.push(column);
  else {
    Object.assign(existing, column);
    for (const index of table.indexes) forbidNullsInPrimaryKey(index);
  }
  for (const constraint of constraints) addConstraint(table, constraint, locate, existing ?? column);
}

function readParts(table: TableDefinition, nodes: readonly Node[] = []): IndexDefinition['parts'] {
  return nodes.flatMap((node) => {
    const { name, expr } = 'IndexElem' in node ? node.IndexElem : {};
    if (expr === undefined) return { column: requireColumn(table, name) };
    const prefix = 'FuncCall' in expr ? readInteger(expr.FuncCall.args?.[0]) : undefined;
    return listColumnsIn(table, expr).map((column) => ({ column, prefix }));
  });
}

/** What an index element contributes to a name that PostgreSQL generates. */
function labelPart(node: Node): string {
  const { name, expr } = 'IndexElem' in node ? node.IndexElem : {};
  const isCall = expr !== undefined && ('FuncCall' in expr || 'CoalesceExpr' in expr);
  return name ?? (isCall ? listCalls(expr)[0]?.replace('()', '') : undefined) ?? 'expr';
}

export function createIndex(table: TableDefinition, statement: IndexStmt, place: Place): void {
  const { idxname = '', unique = false, accessMethod = 'btree', whereClause, indexParams = [] } = statement;
  const parts = readParts(table, indexParams);
  // A partial index usually holds the few rows that still wait to be processed.
  const isForPending =
    whereClause !== undefined &&
    !unique &&
    !listWords(whereClause).some((word) => /^(?:IS_NOT_NULL|PROCESSED|[Dd]one|DONE|completed|COMPLETED)$/.test(word));
  const isApproximate =
    !['btree', 'foreign_key'].includes(accessMethod) ||
    (parts.every(({ prefix }) => prefix === undefined) &&
      indexParams.some((node) => 'IndexElem' in node && node.IndexElem.expr !== undefined));
  const coverage = whereClause && `is partial and assumed to hold ${isForPending ? 'almost no' : 'all'} rows`;
  const nullSafe = indexParams.filter(
    (node) => statement.nulls_not_distinct === true || listCalls(node).includes('coalesce()'),
  );
  const plainKind = classifyMethod(accessMethod);
  const index: IndexDefinition = {
    name: idxname,
    kind: idxname === 'PRIMARY' ? 'primary' : unique ? 'unique' : plainKind,
    parts,
    included: readParts(table, statement.indexIncludingParams).map(({ column }) => column),
    rows: isForPending ? 0 : undefined,
    predicate: whereClause && readPredicate(table, whereClause),
    equalNulls: readParts(table, nullSafe).map(({ column }) => column),
    isImplicit: accessMethod === 'foreign_key',
    assumption:
      coverage ?? (plainKind === 'index' && isApproximate ? 'is sized as a plain B-tree on its columns' : undefined),
    place,
  };
  addIndex(table, index, 'idx', table.store === 'postgres' ? indexParams.map(labelPart) : undefined);
}

/** PostgreSQL drops every index on the column. MySQL removes the column from them. */
function dropColumn(table: TableDefinition, name: string | undefined): void {
  const dropped = findNamed(table.columns, name);
  table.columns = table.columns.filter((column) => column !== dropped);
  table.indexes = table.indexes.flatMap((index) => {
    const parts = index.parts.filter(({ column }) => column !== dropped);
    const isAffected =
      parts.length < index.parts.length ||
      [...(index.included ?? []), ...(index.predicate?.columns ?? [])].some((column) => column === dropped);
    return parts.length === 0 || (isAffected && table.store === 'postgres') ? [] : { ...index, parts };
  });
}

export function alterTable(
  table: TableDefinition,
  { subtype, name, def, missing_ok: isConditional }: AlterTableCmd,
  locate: Locate,
): void {
  if (def !== undefined && 'ColumnDef' in def) {
    if (subtype === 'AT_AlterColumnType') {
      Object.assign(requireColumn(table, name), {
        type: readType(def.ColumnDef.typeName),
        place: locate(def.ColumnDef.location),
      });
    } else if (isConditional !== true || findNamed(table.columns, def.ColumnDef.colname) === undefined) {
      defineColumn(table, def.ColumnDef, locate);
    }
  } else if (subtype === 'AT_AddIdentity') requireColumn(table, name).values = 'sequence';
  else if (def !== undefined && 'Constraint' in def) addConstraint(table, def.Constraint, locate);
  else if (subtype === 'AT_DropColumn') dropColumn(table, name);
  else if (subtype === 'AT_DropConstraint') dropIndex(table, name);
  else if (subtype === 'AT_ColumnDefault' || subtype === 'AT_DropIdentity')
    Object.assign(requireColumn(table, name), readDefault(def));
  else if (subtype === 'AT_SetLogged' || subtype === 'AT_SetUnLogged')
    table.storage = subtype === 'AT_SetLogged' ? undefined : 'unlogged';
  else if (subtype === 'AT_SetAccessMethod' && table.store !== 'postgres') table.storage = classifyEngine(name);
  else if (subtype === 'AT_SetNotNull' || subtype === 'AT_DropNotNull')
    requireColumn(table, name).isNullable = subtype === 'AT_DropNotNull';
}

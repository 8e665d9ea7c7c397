import type {
  AlterTableCmd,
  AlterTableStmt,
  CreateSeqStmt,
  CreateStmt,
  DropStmt,
  Node,
  RangeVar,
  RenameStmt,
  TableLikeClause,
} from 'libpg-query';
import { findNamed, type SqlDialect, type TableDefinition } from './definition.ts';
import { applySequenceOptions, findHighestValue } from './sequences.ts';
import { UnreadError } from './statements.ts';
import {
  addConstraint,
  addIndex,
  alterTable,
  createIndex,
  defineColumn,
  dropIndex,
  listWords,
  type Locate,
  readStrings,
  requireColumn,
} from './table-changes.ts';
import { classifyEngine } from './table-traits.ts';

/** CREATE_TABLE_LIKE_INDEXES in PostgreSQL's parsenodes.h. */
const likeIndexes = 1 << 6;

/**
 * The error for an object that the files never create. It may exist on the server, so the SQL is not called invalid.
 */
const reportUnknown = (what: string, name = ''): UnreadError =>
  new UnreadError(`${what} ${name} is not defined in these files, so this statement is not applied`);

const reportUnread = (name: string | undefined, why: string): UnreadError =>
  new UnreadError(`table ${name ?? ''} was not read: ${why}`);

/** PostgreSQL runs the clauses of one ALTER TABLE in passes: drops, then columns, then the rest. */
const findPass = ({ subtype = 'AT_AddConstraint' }: AlterTableCmd): number =>
  /^AT_Drop(?:Column|Constraint)$/.test(subtype) ? 0 : subtype === 'AT_AddColumn' ? 1 : 2;

/** Replays parsed DDL statements to work out the resulting tables. MySQL statements arrive rewritten as PostgreSQL. */
export class Schema {
  readonly #dialect: SqlDialect;
  /** By name in lower case, then by schema. */
  readonly #tables = new Map<string, Map<string | undefined, TableDefinition>>();
  readonly #indexOwners = new Map<string, TableDefinition>();
  readonly #enums = new Set<string>();
  /**
   * The maximum value of each sequence. It is tracked separately, because altering a column's type does not change it.
   */
  readonly #sequences = new Map<string, number | undefined>();
  /**
   * The names of all objects that the files create, in lower case. This class does not model objects that affect no
   * plan, such as views, partitions and their indexes. Statements about them are skipped instead of reported as
   * unknown.
   */
  readonly #created = new Set<string>();

  constructor(dialect: SqlDialect) {
    this.#dialect = dialect;
  }

  declare(name = ''): void {
    this.#created.add(name.toLowerCase());
  }

  hasTable(name: string): boolean {
    return this.#find({ relname: name }) !== undefined;
  }

  #isCreated(name = ''): boolean {
    return this.#created.has(name.toLowerCase());
  }

  listTables(): TableDefinition[] {
    const tables = [...this.#tables.values()].flatMap((bySchema) => [...bySchema.values()]);
    for (const column of tables.flatMap(({ columns }) => columns)) {
      if (this.#enums.has(column.type)) column.type = 'enum';
      column.highestId = this.#sequences.get(column.sequence ?? '');
    }
    return tables;
  }

  /** @throws SyntaxError if the statement refers to a column that does not exist. */
  apply(node: Node, locate: Locate): void {
    if ('CreateStmt' in node) this.#create(node.CreateStmt, locate);
    else if ('AlterTableStmt' in node) this.#alter(node.AlterTableStmt, locate);
    else if ('DropStmt' in node) this.#drop(node.DropStmt);
    else if ('RenameStmt' in node) this.#rename(node.RenameStmt);
    else if ('CreateSeqStmt' in node) this.#setSequence(node.CreateSeqStmt);
    else if ('AlterSeqStmt' in node) this.#setSequence(node.AlterSeqStmt);
    else if ('CreateEnumStmt' in node) this.#enums.add(readStrings(node.CreateEnumStmt.typeName).at(-1) ?? '');
    else if ('CreateTableAsStmt' in node)
      throw reportUnread(node.CreateTableAsStmt.into?.rel?.relname, 'a query defines its columns');
    else if ('CreateSchemaStmt' in node)
      for (const each of node.CreateSchemaStmt.schemaElts ?? []) this.apply(each, locate);
    else if ('AlterObjectSchemaStmt' in node) {
      const table = this.#remove(node.AlterObjectSchemaStmt.relation);
      if (table !== undefined) this.#put(Object.assign(table, { schema: node.AlterObjectSchemaStmt.newschema }));
    } else if ('IndexStmt' in node) {
      const table = this.#require(node.IndexStmt.relation);
      if (table === undefined) this.declare(node.IndexStmt.idxname);
      else {
        createIndex(table, node.IndexStmt, locate());
        this.#put(table);
      }
    }
  }

  /** The search path is unknown, so a name without a schema matches any schema. */
  #find({ schemaname, relname = '' }: RangeVar = {}): TableDefinition | undefined {
    const bySchema = this.#tables.get(relname.toLowerCase());
    if (bySchema === undefined) return undefined;
    const [first] = bySchema.values();
    return (
      bySchema.get(schemaname) ??
      (schemaname === undefined ? (bySchema.get('public') ?? first) : bySchema.get(undefined))
    );
  }

  /** Finds a table. Returns undefined for a known relation that is not modelled, and throws for an unknown one. */
  #require(relation: RangeVar | undefined): TableDefinition | undefined {
    const table = this.#find(relation);
    if (table === undefined && !this.#isCreated(relation?.relname) && !this.#findIndexOwner(relation))
      throw reportUnknown('table', relation?.relname);
    return table;
  }

  #setSequence({ sequence: { relname = '' } = {}, options }: CreateSeqStmt): void {
    this.#sequences.set(relname, applySequenceOptions(this.#sequences.get(relname), options));
  }

  #findIndexOwner({ schemaname, relname = '' }: RangeVar = {}): TableDefinition | undefined {
    return this.#indexOwners.get(`${schemaname ?? ''}.${relname}`) ?? this.#indexOwners.get(relname);
  }

  #put(table: TableDefinition): void {
    const key = table.name.toLowerCase();
    this.#tables.set(
      key,
      (this.#tables.get(key) ?? new Map<string | undefined, TableDefinition>()).set(table.schema, table),
    );
    for (const { sequence, type } of table.columns)
      if (sequence !== undefined && type.includes('serial') && !this.#sequences.has(sequence))
        this.#sequences.set(sequence, findHighestValue(type));
    for (const { name } of table.indexes)
      this.#indexOwners.set(name, table).set(`${table.schema ?? ''}.${name}`, table);
  }

  #remove(relation: RangeVar | undefined): TableDefinition | undefined {
    const table = this.#find(relation);
    if (table !== undefined) this.#tables.get(table.name.toLowerCase())?.delete(table.schema);
    return table;
  }

  #create(
    {
      relation = {},
      tableElts = [],
      inhRelations,
      ofTypename,
      partspec,
      accessMethod,
      if_not_exists: isConditional,
    }: CreateStmt,
    locate: Locate,
  ): void {
    const storage =
      relation.relpersistence === 'u' ? 'unlogged' : classifyEngine(this.#dialect === 'mysql' ? accessMethod : '');
    if (ofTypename !== undefined) throw reportUnread(relation.relname, 'a type defines its columns');
    if (inhRelations !== undefined) {
      const [parent] = inhRelations.flatMap((node) => ('RangeVar' in node ? (this.#find(node.RangeVar) ?? []) : []));
      if (parent !== undefined) parent.storage ??= storage;
      if (tableElts.some((element) => 'ColumnDef' in element && element.ColumnDef.typeName !== undefined))
        throw reportUnread(relation.relname, 'it adds columns to inherited ones');
      return;
    }
    const existing = isConditional === true ? this.#find(relation) : undefined;
    const table: TableDefinition = existing ?? {
      schema: relation.schemaname,
      name: relation.relname ?? '',
      store: this.#dialect,
      columns: [],
      indexes: [],
      storage,
      place: locate(relation.location),
    };
    const elements = existing === undefined ? tableElts : [];
    for (const element of elements) {
      if ('ColumnDef' in element) defineColumn(table, element.ColumnDef, locate);
      if ('TableLikeClause' in element) this.#copy(table, element.TableLikeClause);
    }
    for (const element of elements) if ('Constraint' in element) addConstraint(table, element.Constraint, locate);
    if (partspec !== undefined && partspec.strategy !== 'PARTITION_STRATEGY_HASH') {
      [table.partitionColumn] = listWords(partspec.partParams).flatMap((word) => findNamed(table.columns, word) ?? []);
    }
    this.#put(table);
  }

  #copy(table: TableDefinition, { relation, options = 0 }: TableLikeClause): void {
    const original = structuredClone(this.#find(relation));
    if (original === undefined) throw reportUnread(table.name, `the columns of ${relation?.relname ?? ''} are unknown`);
    if (original.columns.some(({ name }) => findNamed(table.columns, name) !== undefined))
      throw new SyntaxError('LIKE repeats a column');
    table.columns.push(...original.columns);
    if (this.#dialect === 'mysql') table.storage = original.storage;
    if ((options & likeIndexes) === 0) return;
    for (const index of original.indexes) {
      addIndex(
        table,
        { ...index, name: this.#dialect === 'mysql' ? index.name : '' },
        index.kind === 'unique' ? 'key' : 'idx',
      );
    }
  }

  #alter({ relation, cmds = [], objtype, missing_ok: isConditional }: AlterTableStmt, locate: Locate): void {
    // pg_dump sets the owners of views and sequences with ALTER TABLE too.
    const commands = cmds
      .flatMap((node) => ('AlterTableCmd' in node ? node.AlterTableCmd : []))
      .filter(({ subtype }) => subtype !== 'AT_ChangeOwner');
    if (objtype !== 'OBJECT_TABLE' || commands.length === 0) return;
    const table = isConditional === true ? this.#find(relation) : this.#require(relation);
    if (table === undefined) return;
    for (const command of commands.toSorted((a, b) => findPass(a) - findPass(b))) {
      const { def, subtype, name = '', missing_ok: mayBeMissing } = command;
      // pg_dump creates each partition as a table of its own and attaches it later.
      if (def !== undefined && 'PartitionCmd' in def) {
        this.declare(def.PartitionCmd.name?.relname);
        this.#remove(def.PartitionCmd.name);
        continue;
      }
      if (def !== undefined && 'ColumnDef' in def && this.#skipsColumn(table, isConditional, def.ColumnDef.colname))
        continue;
      // CHECK and foreign key constraints are not modelled, so dropping an unknown constraint is usually harmless. It
      // is reported only if its name ends like a default name of a primary or unique key: `_pkey` or `_key`.
      const dropsKey = subtype === 'AT_DropConstraint' && mayBeMissing !== true && /_p?key\d*$/.test(name);
      if (dropsKey && findNamed(table.indexes, name) === undefined && !this.#isCreated(name))
        throw reportUnknown('constraint', name);
      alterTable(table, command, locate);
    }
    this.#put(table);
  }

  /**
   * Whether to skip a MariaDB clause with IF EXISTS because its column is missing. The rewrite to PostgreSQL syntax
   * turns that IF EXISTS into ALTER TABLE IF EXISTS, so it arrives as `isConditional`.
   */
  #skipsColumn(table: TableDefinition, isConditional: boolean | undefined, column: string | undefined): boolean {
    return this.#dialect === 'mysql' && isConditional === true && findNamed(table.columns, column) === undefined;
  }

  #drop({ objects = [], removeType, missing_ok: isConditional }: DropStmt): void {
    for (const object of objects) {
      const [relname = '', schemaname] = listWords(object).toReversed();
      const relation = { relname, ...(schemaname !== undefined && { schemaname }) };
      if (removeType === 'OBJECT_SCHEMA') for (const bySchema of this.#tables.values()) bySchema.delete(relname);
      if (removeType === 'OBJECT_TABLE')
        for (const { sequence = '', type } of this.#remove(relation)?.columns ?? [])
          if (type.includes('serial')) this.#sequences.delete(sequence);
      const owner = removeType === 'OBJECT_INDEX' ? this.#findIndexOwner(relation) : undefined;
      if (owner !== undefined) dropIndex(owner, relname);
      else if (removeType === 'OBJECT_INDEX' && isConditional !== true && !this.#isCreated(relname))
        throw reportUnknown('index', relname);
    }
  }

  #rename({ renameType, relation, subname, newname = '', missing_ok: isConditional }: RenameStmt): void {
    const previous = relation?.relname ?? '';
    if (renameType === 'OBJECT_SEQUENCE' || (renameType === 'OBJECT_TABLE' && this.#sequences.has(previous))) {
      this.#sequences.set(newname, this.#sequences.get(previous));
      this.#sequences.delete(previous);
      for (const column of this.listTables().flatMap(({ columns }) => columns))
        if (column.sequence === previous) column.sequence = newname;
      return;
    }
    if (renameType !== 'OBJECT_INDEX' && isConditional !== true) this.#require(relation);
    const renamed = renameType === 'OBJECT_INDEX' ? undefined : this.#remove(relation);
    // ALTER TABLE renames an index too.
    const table = renamed ?? this.#findIndexOwner(relation);
    if (table === undefined) {
      if (subname === undefined && this.#isCreated(previous)) this.declare(newname);
      return;
    }
    try {
      if (renameType === 'OBJECT_TABLE' && table === renamed) table.name = newname;
      else if (renameType === 'OBJECT_COLUMN') {
        if (!this.#skipsColumn(table, isConditional, subname)) requireColumn(table, subname).name = newname;
      } else Object.assign(findNamed(table.indexes, subname ?? relation?.relname) ?? {}, { name: newname });
    } finally {
      this.#put(table);
    }
  }
}

import type { AlterTableStmt, CreateStmt, DropStmt, Node, RangeVar, RenameStmt, TableLikeClause } from 'libpg-query';
import { findNamed, type SqlDialect, type TableDefinition } from './definition.ts';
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

/** The tables that result from a sequence of parsed statements. */
export class Schema {
  readonly #dialect: SqlDialect;
  /** By name in lower case, then by schema. */
  readonly #tables = new Map<string, Map<string | undefined, TableDefinition>>();
  readonly #indexOwners = new Map<string, TableDefinition>();
  readonly #enums = new Set<string>();

  constructor(dialect: SqlDialect) {
    this.#dialect = dialect;
  }

  listTables(): TableDefinition[] {
    const tables = [...this.#tables.values()].flatMap((bySchema) => [...bySchema.values()]);
    for (const column of tables.flatMap(({ columns }) => columns))
      if (this.#enums.has(column.type)) column.type = 'enum';
    return tables;
  }

  /** @throws SyntaxError if the statement refers to a column that does not exist. */
  apply(node: Node, locate: Locate): void {
    if ('CreateStmt' in node) this.#create(node.CreateStmt, locate);
    else if ('AlterTableStmt' in node) this.#alter(node.AlterTableStmt, locate);
    else if ('DropStmt' in node) this.#drop(node.DropStmt);
    else if ('RenameStmt' in node) this.#rename(node.RenameStmt);
    else if ('CreateEnumStmt' in node) this.#enums.add(readStrings(node.CreateEnumStmt.typeName).at(-1) ?? '');
    else if ('CreateTableAsStmt' in node) throw new SyntaxError('CREATE TABLE AS does not declare column types');
    else if ('AlterObjectSchemaStmt' in node) {
      const table = this.#remove(node.AlterObjectSchemaStmt.relation);
      if (table !== undefined) this.#put(Object.assign(table, { schema: node.AlterObjectSchemaStmt.newschema }));
    } else if ('IndexStmt' in node) {
      const table = this.#find(node.IndexStmt.relation);
      if (table === undefined) return;
      createIndex(table, node.IndexStmt, locate());
      this.#put(table);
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

  #findIndexOwner({ schemaname, relname = '' }: RangeVar = {}): TableDefinition | undefined {
    return this.#indexOwners.get(`${schemaname ?? ''}.${relname}`) ?? this.#indexOwners.get(relname);
  }

  #put(table: TableDefinition): void {
    const key = table.name.toLowerCase();
    this.#tables.set(
      key,
      (this.#tables.get(key) ?? new Map<string | undefined, TableDefinition>()).set(table.schema, table),
    );
    for (const { name } of table.indexes)
      this.#indexOwners.set(name, table).set(`${table.schema ?? ''}.${name}`, table);
  }

  #remove(relation: RangeVar | undefined): TableDefinition | undefined {
    const table = this.#find(relation);
    if (table !== undefined) this.#tables.get(table.name.toLowerCase())?.delete(table.schema);
    return table;
  }

  #create(
    { relation = {}, tableElts = [], inhRelations, partspec, accessMethod, if_not_exists: isConditional }: CreateStmt,
    locate: Locate,
  ): void {
    const storage =
      relation.relpersistence === 'u' ? 'unlogged' : classifyEngine(this.#dialect === 'mysql' ? accessMethod : '');
    if (inhRelations !== undefined) {
      const [parent] = inhRelations.flatMap((node) => ('RangeVar' in node ? (this.#find(node.RangeVar) ?? []) : []));
      if (parent !== undefined) parent.storage ??= storage;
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
    if (original === undefined) throw new SyntaxError(`table ${relation?.relname ?? ''} is not defined`);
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

  #alter({ relation, cmds = [] }: AlterTableStmt, locate: Locate): void {
    const table = this.#find(relation);
    if (table === undefined) return;
    for (const command of cmds.flatMap((node) => ('AlterTableCmd' in node ? node.AlterTableCmd : []))) {
      // pg_dump creates each partition as a table of its own and attaches it later.
      if (command.def !== undefined && 'PartitionCmd' in command.def) this.#remove(command.def.PartitionCmd.name);
      else alterTable(table, command, locate);
    }
    this.#put(table);
  }

  #drop({ objects = [], removeType }: DropStmt): void {
    for (const object of objects) {
      const [relname = '', schemaname] = listWords(object).toReversed();
      const relation = { relname, ...(schemaname !== undefined && { schemaname }) };
      if (removeType === 'OBJECT_TABLE') this.#remove(relation);
      const owner = removeType === 'OBJECT_INDEX' ? this.#findIndexOwner(relation) : undefined;
      if (owner !== undefined) dropIndex(owner, relname);
    }
  }

  #rename({ renameType, relation, subname, newname = '' }: RenameStmt): void {
    const table = renameType === 'OBJECT_INDEX' ? this.#findIndexOwner(relation) : this.#remove(relation);
    if (table === undefined) return;
    try {
      if (renameType === 'OBJECT_TABLE') table.name = newname;
      else if (renameType === 'OBJECT_COLUMN') requireColumn(table, subname).name = newname;
      else Object.assign(findNamed(table.indexes, subname ?? relation?.relname) ?? {}, { name: newname });
    } finally {
      this.#put(table);
    }
  }
}

import type { SqlDialect } from './definition.ts';
import type { SqlFile } from './migration-order.ts';

export const dialectTitles: Readonly<Record<SqlDialect, string>> = { postgres: 'PostgreSQL', mysql: 'MySQL' };

interface Database {
  readonly title: string;
  /** How paths, migration tools and profiles spell it. */
  readonly names: string;
  /** Absent if its SQL is not supported. */
  readonly dialect?: SqlDialect;
  /** Syntax that identifies it, outside comments, strings and quoted names. */
  readonly syntax?: RegExp;
}

const databases: readonly Database[] = [
  {
    title: 'SQL Server',
    names: 'sqlserver|sql-server|mssql',
    syntax:
      /\w\s+(?:uniqueidentifier|datetime2|datetimeoffset)\b|\bn?var(?:char|binary) ?\(max\)|\bidentity ?\(\d|\b(?:key|create|unique) (?:non)?clustered\b|\btable \[|\[dbo\]|^go[ \t]*$/im,
  },
  {
    title: 'Oracle',
    names: 'oracle',
    syntax: /\bn?varchar2 ?\(|[\w"][ \t]+(?:raw|number) ?\(\d+(?:, ?\d+)?\)(?! ?\))/i,
  },
  { title: 'SQLite', names: 'sqlite3?|turso', syntax: /\bkey autoincrement\b|\bwithout rowid\b|^pragma \w/im },
  { title: 'ClickHouse', names: 'clickhouse', syntax: /\bengine ?= ?\w*MergeTree\b/i },
  { title: 'Cassandra', names: 'cassandra', syntax: /\bcreate keyspace\b|\bwith clustering order\b/i },
  { title: 'CockroachDB', names: 'cockroach(?:db)?' },
  { title: 'Db2', names: 'db2' },
  { title: 'H2', names: 'h2' },
  { title: 'HSQLDB', names: 'hsqldb' },
  {
    title: dialectTitles.postgres,
    names: 'postgres(?:ql)?|pg(?:sql|lite)?',
    dialect: 'postgres',
    syntax:
      /\w"?\s+(?:timestamptz|jsonb|bytea|bigserial)\b|"\s+(?:timestamptz|jsonb|bytea)\b|\btime zone\b|::|\bas identity\b|\$body\$/i,
  },
  {
    title: dialectTitles.mysql,
    names: 'mysql|mariadb',
    dialect: 'mysql',
    syntax:
      /`|^delimiter |\)\s*engine\b ?=|\b(?:auto_increment|int(?:eger)?(?: ?\(\d+\))? unsigned|(?:long|medium|tiny)(?:text|blob|int)\b|(?:var)?binary ?\(|unique key\b|modify column\b|system versioning\b)|(?:[(,]|\badd(?: column)?)\s*\w+[ \t]+(?:datetime|blob)\b|(?:,|\badd)\s*(?:key|index)\b ?(?:\w+ ?)?\(\s*[a-z_]/im,
  },
];

export const findDatabase = (name = ''): Database | undefined =>
  databases.find(({ names }) => new RegExp(`^(?:${names})$`, 'i').test(name));

/** The database in a path such as `db/mysql/V1.sql` or `schema-h2.sql`. A description such as `V2__leave_oracle.sql` names none. */
export function findDatabaseInPath(path: string): Database | undefined {
  const directories = path.split('/');
  const base = (directories.pop() ?? '').replace(/(?:\.up)?\.\w+$/, '');
  const suffix = base.split(/^[VBR]?[\d._]*[_-]/.test(base) ? '.' : /[._-]/).at(-1);
  return findDatabase(suffix) ?? findDatabase(directories.findLast((part) => findDatabase(part)));
}

/** The database that Prisma's lock file or Drizzle's journal declares for the migrations below its directory. */
function findDeclaredDatabase({ name }: SqlFile, declarations: readonly SqlFile[]): Database | undefined {
  const own = declarations.findLast((each) => name.startsWith(each.name.replace(/(?:meta\/)?[^/]*$/, '')));
  return findDatabase(/^\s*(?:provider\s*=|\{?[^\n]*"dialect":)\s*"([\w-]+)"/m.exec(own?.text ?? '')?.[1]);
}

const noise =
  /--.*|^[ \t]*#.*|\s# .*|\/\*[^]*?(?:\*\/|$(?![^]))|'[^'\n]*'|"[^"\n]*"|`[^`\n]*`|\bas\s+(\$\w*\$)[^]*?(?:\1|$(?![^]))|^copy .* from stdin;[^]*?(?:^\\\.|$(?![^]))/gim;

/** The databases whose own syntax occurs in a file. */
function listBySyntax({ text }: SqlFile): Database[] {
  const code = text
    .replaceAll(noise, (found, tag: unknown) =>
      typeof tag === 'string' ? '$body$' : (/^["`]/.exec(found)?.[0] ?? ' '),
    )
    // Liquibase lets any database end its statements with GO.
    .replaceAll(/^go[ \t]*$/gim, (found) => (/enddelimiter:/i.test(text) ? '' : found));
  return databases.filter(({ syntax }) => syntax?.test(code));
}

/**
 * The dialects in which to parse a sequence of migration files, the likeliest first, or the name of a database that is
 * not supported. Syntax of only one dialect outweighs `stated`, so that a PostgreSQL schema can be planned on MySQL.
 * @param declarations Prisma lock files and Drizzle journals, which name the database of their migrations
 */
export function rankDialects(
  files: readonly SqlFile[],
  declarations: readonly SqlFile[],
  stated: SqlDialect | undefined,
): { readonly dialects: readonly SqlDialect[] } | { readonly unsupported: string; readonly file: string } {
  const evidence = files.map((file) => {
    const declared = findDeclaredDatabase(file, declarations);
    return { file: file.name, found: declared ? [declared] : listBySyntax(file) };
  });
  const seen = new Set(evidence.flatMap(({ found }) => (found[0]?.dialect ? found : []).map(({ dialect }) => dialect)));
  const named = files.map(({ name }) => ({ file: name, found: [findDatabaseInPath(name) ?? []].flat() }));
  if (!seen.has('postgres')) {
    for (const { file, found } of [...evidence, ...(seen.size === 0 && stated === undefined ? named : [])])
      if (found[0] !== undefined && found[0].dialect === undefined) return { unsupported: found[0].title, file };
  }
  const first = stated ?? named.find(({ found }) => found[0]?.dialect)?.found[0]?.dialect ?? 'postgres';
  const dialects: readonly SqlDialect[] = [first, first === 'mysql' ? 'postgres' : 'mysql'];
  return { dialects: seen.size === 1 ? dialects.filter((dialect) => seen.has(dialect)) : dialects };
}

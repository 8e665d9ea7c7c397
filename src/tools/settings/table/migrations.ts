import { hasSqlDetails, loadModule, parseSync } from 'libpg-query';
import { type Fault, InputError } from '../../../errors/input-error.ts';
import type { Place } from '../tree.ts';
import type { SqlDialect, TableDefinition } from './definition.ts';
import { dialectTitles, findDatabaseInPath, rankDialects } from './dialect.ts';
import { describePath, listHistories } from './histories.ts';
import { orderMigrations, type SqlFile } from './migration-order.ts';
import { rewriteMysql } from './mysql-syntax.ts';
import { Schema, UnknownObjectError } from './schema.ts';
import { ScriptSteps, type Step } from './script-steps.ts';
import { sqlError, type Token } from './statements.ts';

/** SQL that could not be read. It matters only if it concerns the selected table. */
export interface UnreadSql {
  readonly faults: readonly Fault[];
  /** The words that may name its table, in lower case. */
  readonly words: ReadonlySet<string>;
  /** Otherwise the SQL may be valid, and the table is read without it. */
  readonly isInvalid: boolean;
}

/** What the migrations of one database build. */
export interface History {
  /** A path that reads only these migrations. */
  readonly path: string;
  readonly tables: readonly TableDefinition[];
  readonly unread: readonly UnreadSql[];
  /** Why none of its SQL was read. */
  readonly unsupported?: Fault;
}

function applyStatement(schema: Schema, tokens: readonly Token[], start: Place): void {
  // A Flyway placeholder is read as part of a name.
  const texts = tokens.map(
    ({ text }) => `${text.replaceAll(/\$\{([\w.:-]+)\}/g, (_all, name: string) => name.replaceAll(/\W/g, '_'))} `,
  );
  const sql = texts.join('');
  if (sql.trim() === '') return;
  const lines = new Uint32Array(Buffer.byteLength(sql));
  let end = 0;
  for (const [index, text] of texts.entries()) {
    const offset = end;
    end += Buffer.byteLength(text);
    lines.fill(tokens[index]?.line ?? 0, offset, end);
  }
  const locate = (offset: number): Place => ({ ...start, line: Math.max(start.line, lines[offset] ?? 0) });
  try {
    for (const { stmt, stmt_location: first = 0 } of parseSync(sql).stmts ?? []) {
      if (stmt !== undefined) schema.apply(stmt, (offset = first) => locate(offset));
    }
  } catch (error) {
    if (!hasSqlDetails(error)) throw error;
    // A string literal may be a secret.
    throw sqlError(
      locate(error.sqlDetails?.cursorPosition ?? 0),
      error.message.replace(/ at or near "\w?'.*/s, ' at a string'),
    );
  }
}

const listWords = (text: string): ReadonlySet<string> => new Set(text.toLowerCase().match(/[\p{L}\d_-]+/gu));

/** A definition names its table before its first parenthesis or query. Other text may name it anywhere. */
function listSubjects({ tokens, problem }: Step): ReadonlySet<string> {
  const text = tokens.map((token) => token.text).join(' ');
  return listWords(problem === undefined ? (text.split(/ (?:\(|as|like|select|add) /i, 1)[0] ?? '') : text);
}

function applyStep(schema: Schema, step: Step, dialect: SqlDialect): UnreadSql[] {
  const { tokens, file, problem, isUncertain } = step;
  const start = { file, line: tokens[0]?.line ?? 1 };
  // The parser takes a NUL for the end of its input.
  const damaged = tokens.find(({ text }) => text.includes('\0'));
  try {
    if (damaged !== undefined)
      throw sqlError({ file, line: damaged.line }, 'contains a NUL byte. Remove it, or save the file as UTF-8');
    if (problem !== undefined) throw sqlError(start, problem);
    applyStatement(schema, dialect === 'mysql' ? rewriteMysql(tokens) : tokens, start);
    return [];
  } catch (error) {
    const cause = error instanceof SyntaxError || error instanceof RangeError ? sqlError(start, error.message) : error;
    if (!(cause instanceof InputError)) throw error;
    const isInvalid = !isUncertain && !(error instanceof UnknownObjectError);
    return [{ faults: cause.faults, words: listSubjects(step), isInvalid }];
  }
}

/** A dump declares keys after all tables, so one that was cut short looks like tables without keys. */
function checkDumpEnd({ name: file, text }: SqlFile, isAlone: boolean): UnreadSql[] {
  const tool = /^-- (PostgreSQL) database dump$|^-- (?:MySQL|MariaDB) dump \d/m.exec(text.slice(0, 300));
  if (tool === null || /^-- (?:PostgreSQL database dump complete|Dump completed)/m.test(text)) return [];
  const { faults } = sqlError(
    { file, line: text.trimEnd().split('\n').length },
    'the dump is incomplete: its closing comment is missing. Export it again, or remove its opening comment if it was edited',
  );
  return [{ faults, words: listWords(text), isInvalid: isAlone && tool[1] !== undefined }];
}

function replay(files: readonly SqlFile[], dialect: SqlDialect): Pick<History, 'tables' | 'unread'> {
  const [schema, steps] = [new Schema(dialect), new ScriptSteps(dialect)];
  const unread = files.flatMap((file) => {
    const found = checkDumpEnd(file, files.length === 1);
    try {
      for (const step of steps.list(file.text, file.name)) found.push(...applyStep(schema, step, dialect));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      found.push({ faults: error.faults, words: listWords(file.text), isInvalid: true });
    }
    return found;
  });
  return { unread, tables: schema.listTables() };
}

const countErrors = ({ unread }: Pick<History, 'unread'>): number => unread.filter(({ isInvalid }) => isInvalid).length;

/**
 * Replays migrations in memory. Nothing is executed.
 * @param declarations the files in which a migration tool records its database
 */
export async function readMigrations(
  files: readonly SqlFile[],
  declarations: readonly SqlFile[],
  stated: SqlDialect | undefined,
): Promise<History[]> {
  await loadModule();
  const ordered = orderMigrations(files);
  const isOffered = ordered.some(({ name }) => findDatabaseInPath(name)?.dialect === stated);
  return listHistories(ordered).map((history): History => {
    const path = describePath(history, ordered);
    // Where some files are named for the stated database, those named for another one are alternatives to them.
    const isAlternative = isOffered && history.some(({ name }) => findDatabaseInPath(name));
    const ranking = rankDialects(history, declarations, isAlternative ? undefined : stated);
    if ('unsupported' in ranking) {
      const message = `${ranking.unsupported} SQL is not supported, only ${Object.values(dialectTitles).join(' and ')}. Plan without this file: set --database, and --row-size or inbox.table.columns`;
      return { path, tables: [], unread: [], unsupported: { place: ranking.file, message } };
    }
    const [likeliest = 'postgres', other] = ranking.dialects;
    const first = replay(history, likeliest);
    const second = other === undefined || countErrors(first) === 0 ? first : replay(history, other);
    return { path, ...(countErrors(second) < countErrors(first) ? second : first) };
  });
}

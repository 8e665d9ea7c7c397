import { hasSqlDetails, loadModule, parseSync } from 'libpg-query';
import { type Fault, InputError } from '../../../errors/input-error.ts';
import type { Place } from '../tree.ts';
import type { SqlDialect, TableDefinition } from './definition.ts';
import { findDatabaseInPath, rankDialects } from './dialect.ts';
import { describePath, listHistories } from './histories.ts';
import { orderMigrations, type SqlFile } from './migration-order.ts';
import { rewriteMysql, UnclearError } from './mysql-syntax.ts';
import { Schema } from './schema.ts';
import { ScriptSteps, type Step } from './script-steps.ts';
import { sqlError, type Token, UnreadError } from './statements.ts';
import { reportUnsupported, type UnsupportedSql } from './unsupported.ts';

/** SQL that could not be read. It matters only if it concerns the selected table. */
export interface UnreadSql {
  readonly faults: readonly Fault[];
  /** The words that may name its table, in lower case. */
  readonly words: ReadonlySet<string>;
  /** Whether the SQL is known to be invalid. If false, a server may accept it, and the table is read without it. */
  readonly isInvalid: boolean;
  /** Whether the syntax was not understood, which suggests that the file is in another dialect. */
  readonly isForeign?: boolean;
}

/** What the migrations of one database build. */
export interface History {
  /** A path or glob that selects only these migrations. */
  readonly path: string;
  readonly tables: readonly TableDefinition[];
  readonly unread: readonly UnreadSql[];
  /** Set if the migrations are for an unsupported database, so that none of them was read. */
  readonly unsupported?: UnsupportedSql;
}

/** Words that the bundled parser treats as keywords, but that are ordinary names in PostgreSQL 12. */
const newerKeyword =
  /^(?:system_user|merge_action|normalize|json_(?:array(?:agg)?|object(?:agg)?|exists|query|scalar|serialize|table|value))$/i;

const quoteNewerKeyword = (token: Token): Token =>
  newerKeyword.test(token.text) ? { ...token, text: `"${token.text.toLowerCase()}"` } : token;

/**
 * Parses a statement and applies it to the schema.
 * @param isVerbatim whether the server receives exactly this text, so that a parse error proves it invalid
 */
function applyStatement(schema: Schema, tokens: readonly Token[], start: Place, isVerbatim: boolean): void {
  // A Flyway placeholder is read as part of a name.
  const texts = tokens.map(
    ({ text, gap = ' ' }) =>
      gap + text.replaceAll(/\$\{([\w.:-]+)\}/g, (_all, name: string) => name.replaceAll(/\W/g, '_')),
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
    if (tokens.some(({ text }) => newerKeyword.test(text))) {
      applyStatement(schema, tokens.map(quoteNewerKeyword), start, isVerbatim);
      return;
    }
    const place = locate(error.sqlDetails?.cursorPosition ?? 0);
    if (!isVerbatim) throw sqlError(place, 'this statement was not read. Use a schema dump or a database URL');
    // Remove a string literal from the error message, because it may be a secret.
    throw sqlError(place, error.message.replace(/ at or near "(?:\w?'|\$\w*\$).*/s, ' at a string'));
  }
}

const listWords = (text: string): ReadonlySet<string> => new Set(text.toLowerCase().match(/[\p{L}\d_-]+/gu));

/**
 * The words of a statement that may name its table. In CREATE, ALTER, DROP and RENAME, those are the words before the
 * first parenthesis, query or ADD. In other SQL, any word may.
 */
function listSubjects({ tokens, problem }: Step): ReadonlySet<string> {
  const text = tokens.map((token) => token.text).join(' ');
  return listWords(
    problem === undefined && /^(?:create|alter|drop|rename) /i.test(text)
      ? (text.split(/ (?:\(|as|like|select|add) /i, 1)[0] ?? '')
      : text,
  );
}

/**
 * Matches a token that marks a placeholder, as in `:name`, `@extschema@` or `${name}`. psql, PostgreSQL's extension
 * loader and migration tools replace placeholders before the SQL is parsed.
 */
const placeholder = /^[:{@%]$|\$\{/;

/**
 * Applies one statement of a script to the schema, and returns the parts that could not be read.
 * @param doubted the possible table names in earlier SQL that was not read. That SQL may have added a column that this
 * statement uses, so a failure to apply the statement to such a table does not prove it invalid.
 */
function applyStep(schema: Schema, step: Step, dialect: SqlDialect, doubted: ReadonlySet<string>): UnreadSql[] {
  const { tokens, file, problem, isUncertain } = step;
  const start = { file, line: tokens[0]?.line ?? 1 };
  // The parser takes a NUL for the end of its input.
  const damaged = tokens.find(({ text }) => text.includes('\0'));
  const isVerbatim = dialect === 'postgres' && !isUncertain && !tokens.some(({ text }) => placeholder.test(text));
  try {
    if (damaged !== undefined)
      throw sqlError({ file, line: damaged.line }, 'contains a NUL byte. Remove it, or save the file as UTF-8');
    if (problem !== undefined) throw sqlError(start, problem);
    const rewritten = dialect === 'mysql' ? rewriteMysql(tokens) : tokens;
    applyStatement(schema, rewritten, start, isVerbatim);
    const faults = rewritten.flatMap(({ line, unread }) => (unread ? sqlError({ file, line }, unread).faults : []));
    const words = faults.length === 0 ? new Set<string>() : listSubjects(step);
    // Only the first error sets `isForeign`, so that the statement counts once in `countErrors`, like a parse error.
    return faults.map((fault, at) => ({ faults: [fault], words, isInvalid: false, isForeign: at === 0 }));
  } catch (error) {
    const words = listSubjects(step);
    if (error instanceof InputError) {
      const isInvalid = isVerbatim || (!isUncertain && (problem !== undefined || damaged !== undefined));
      return [{ faults: error.faults, words, isInvalid, isForeign: !isUncertain }];
    }
    if (!(error instanceof UnreadError || error instanceof SyntaxError || error instanceof RangeError)) throw error;
    const { faults } = sqlError(start, error.message);
    if (error instanceof UnreadError)
      return [{ faults, words, isInvalid: false, isForeign: error instanceof UnclearError }];
    const isExcused = isUncertain || [...words].some((word) => doubted.has(word) && schema.hasTable(word));
    return [{ faults, words, isInvalid: !isExcused, isForeign: !isUncertain }];
  }
}

/**
 * Reports a truncated dump. A dump can declare keys after all tables, so truncation makes tables seem to have none.
 * @param isAlone whether the dump is the only file of its database. A truncated PostgreSQL dump is then invalid.
 */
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
  const unread: UnreadSql[] = [];
  const doubted = new Set<string>();
  for (const file of files) {
    unread.push(...checkDumpEnd(file, files.length === 1));
    try {
      for (const step of steps.list(file.text, file.name)) {
        if ('names' in step) for (const name of step.names) schema.declare(name);
        else {
          const found = applyStep(schema, step, dialect, doubted);
          unread.push(...found);
          for (const word of found[0]?.words ?? []) doubted.add(word);
        }
      }
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      unread.push({ faults: error.faults, words: listWords(file.text), isInvalid: true });
    }
  }
  return { unread, tables: schema.listTables() };
}

const countErrors = ({ unread }: Pick<History, 'unread'>): number =>
  unread.filter(({ isInvalid, isForeign }) => isInvalid || isForeign).length;

/** Adds to syntax errors that PostgreSQL was only assumed. The SQL may be MySQL that was not understood. */
function noteAssumedDialect(unread: UnreadSql): UnreadSql {
  const expected = 'PostgreSQL, which is assumed unless the path or --database names MySQL';
  const faults = unread.faults.map((fault) =>
    fault.message.startsWith('syntax error') ? { ...fault, expected } : fault,
  );
  return { ...unread, faults };
}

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
    // If any path names the stated database (`isOffered`), migrations whose paths name a database are per-database
    // variants. Each variant is read in its own dialect instead of the stated one.
    const isAlternative = isOffered && history.some(({ name }) => findDatabaseInPath(name));
    const ranking = rankDialects(history, declarations, isAlternative ? undefined : stated);
    if ('unsupported' in ranking) {
      return {
        path,
        tables: [],
        unread: [],
        unsupported: reportUnsupported(ranking.unsupported, ranking.file, history),
      };
    }
    const [likeliest = 'postgres', other] = ranking.dialects;
    const first = replay(history, likeliest);
    const second = other === undefined || countErrors(first) === 0 ? first : replay(history, other);
    if (countErrors(second) < countErrors(first)) return { path, ...second };
    const isAssumed = other !== undefined && stated === undefined;
    return { path, ...first, ...(isAssumed && { unread: first.unread.map(noteAssumedDialect) }) };
  });
}

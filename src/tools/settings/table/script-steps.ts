import { findSelectTarget, listCreatedNames } from './created-names.ts';
import type { SqlDialect } from './definition.ts';
import { readKeywords, readRoutineName, splitStatements, type Token } from './statements.ts';

type Tokens = readonly Token[];

/** A statement that may change a table. */
export interface Step {
  readonly tokens: Tokens;
  /** The file that contains the statement. In a routine, that can differ from the file that calls the routine. */
  readonly file: string;
  /** Why the statement cannot be applied to the schema that is being built. */
  readonly problem?: string;
  /**
   * Whether the script can be valid even if the planner fails to apply this statement. For example, the statement may
   * be inside a condition that the planner does not evaluate.
   */
  readonly isUncertain: boolean;
}

/** Names that later statements may refer to. */
export interface Declaration {
  readonly names: readonly string[];
}

const tableChange =
  '(?:CREATE(?: OR REPLACE)?(?: UNLOGGED| UNIQUE| FULLTEXT| SPATIAL)? (?:TABLE|INDEX)|(?:ALTER(?: ONLINE)?(?: IGNORE)?|DROP|RENAME) TABLES?)(?: |$)';
/**
 * Finds a statement that starts inside another one, after a missing semicolon. It leaves out ALTER INDEX and DROP
 * INDEX, which can also be clauses of ALTER TABLE.
 */
const statementStart = new RegExp(`^${tableChange}`);
const definition = new RegExp(`^(?:${tableChange}|(?:ALTER|DROP) INDEX )`);
const postgresDefinition = new RegExp(
  `${definition.source}|^(?:CREATE TYPE|(?:CREATE|ALTER) SEQUENCE|(?:CREATE|DROP) SCHEMA) `,
);
const otherStatement =
  /^(?:\(|(?:ABORT|ANALY[SZ]E|BEGIN|CALL|CHANGE|CHECK|CHECKPOINT|CHECKSUM|CLOSE|CLUSTER|COMMENT|COMMIT|COPY|DEALLOCATE|DECLARE|DELETE|DESC|DESCRIBE|DISCARD|DO|END|EXECUTE|EXPLAIN|FETCH|FLUSH|GRANT|IMPORT|INSERT|INSTALL|KILL|LISTEN|LOAD|LOCK|MERGE|MOVE|NOTIFY|OPTIMIZE|PREPARE|REASSIGN|REFRESH|REINDEX|RELEASE|REPAIR|REPLACE|RESET|REVOKE|ROLLBACK|SAVEPOINT|SECURITY|SELECT|SET|SHOW|START|TABLE|TRUNCATE|UNLISTEN|UNLOCK|UPDATE|USE|VACUUM|VALUES|WITH|XA)(?: |$))/;
const otherObject =
  /^(?:CREATE|ALTER|DROP|RENAME) (?:(?:OR|REPLACE|GLOBAL|LOCAL|MATERIALIZED|RECURSIVE|CONSTRAINT|DEFAULT|UNLOGGED|TRUSTED|PROCEDURAL) )*(?:ACCESS|AGGREGATE|ALGORITHM|CAST|COLLATION|CONVERSION|DATABASE|DEFINER|DOMAIN|EVENT|EXTENSION|FOREIGN|FUNCTION|GROUP|LANGUAGE|LARGE|OPERATOR|OWNED|POLICY|PREPARE|PRIVILEGES|PROCEDURE|PUBLICATION|ROLE|ROUTINE|RULE|SCHEMA|SEQUENCE|SERVER|SQL|STATISTICS|SUBSCRIPTION|SYSTEM|TABLESPACE|TEMP|TEMPORARY|TEXT|TRANSFORM|TRIGGER|TYPE|USER|VIEW)\b/;
/** Statements in which words such as CREATE TABLE do not indicate a missing semicolon, as in SHOW CREATE TABLE. */
const mentionsDefinitions = /^(?:GRANT|REVOKE|SHOW|EXPLAIN|CREATE SCHEMA|ALTER (?:PUBLICATION|EXTENSION|EVENT)) /;
const caller = /^(?:call|select|perform|:)$/i;
const mysqlBlock = /^(?:BEGIN NOT ATOMIC|IF|CASE|WHILE|REPEAT|FOR) /;
/** Dynamic SQL that matches this is ignored, because partitions have the same columns and indexes as their table. */
const partitionChange = /\bPARTITION OF\b|\b(?:ADD|DROP|ATTACH|DETACH|REORGANIZE|TRUNCATE) PARTITION\b/i;
/** Bounds the work for routines that call each other. */
const mostCalls = 1000;

const findStart = (tokens: Tokens, pattern: RegExp, from = 0): number =>
  tokens.findIndex(
    ({ text }, at) =>
      at >= from &&
      /^(?:create|alter|drop|rename)$/i.test(text) &&
      pattern.test(readKeywords(tokens.slice(at, at + 6))),
  );

function unquote({ text }: Token): string | undefined {
  const tag = /^\$\w*\$/.exec(text)?.[0];
  if (tag !== undefined) return text.slice(tag.length, -tag.length);
  const [, quote, content] = /^[eEnN]?(['"])([^]*)\1$/.exec(text) ?? [];
  return quote === undefined ? undefined : content?.replaceAll(new RegExp(`[\\\\${quote}]${quote}`, 'g'), quote);
}

function splitAtSemicolons(tokens: Tokens): Tokens[] {
  const statements: Token[][] = [[]];
  for (const token of tokens) {
    if (token.text === ';') statements.push([]);
    else statements.at(-1)?.push(token);
  }
  return statements;
}

/** Finds the statements that change tables, also in blocks, called routines and prepared statements. */
export class ScriptSteps {
  readonly #dialect: SqlDialect;
  readonly #definition: RegExp;
  readonly #routines = new Map<string, { readonly tokens: Tokens; readonly file: string }>();
  readonly #running = new Set<string>();
  /**
   * DDL found in string literals, which takes effect at the next EXECUTE. `isWhole` is false if the string may be only
   * a fragment, because its statement concatenates or formats strings.
   */
  #prepared: { readonly token: Token; readonly file: string; readonly sql: string; readonly isWhole: boolean }[] = [];
  #calls = 0;

  constructor(dialect: SqlDialect) {
    this.#dialect = dialect;
    this.#definition = dialect === 'postgres' ? postgresDefinition : definition;
  }

  *list(text: string, file: string): Generator<Step | Declaration> {
    for (const tokens of splitStatements(text, { file, line: 1 }, this.#dialect)) {
      this.#calls = 0;
      yield* this.#listStatement(tokens, file);
    }
  }

  *#listStatement(tokens: Tokens, file: string): Generator<Step | Declaration> {
    const keywords = readKeywords(tokens);
    const routine = readRoutineName(tokens);
    if (routine !== undefined) this.#routines.set(routine, { tokens, file });
    else if (this.#dialect === 'mysql' ? mysqlBlock.test(keywords) : keywords.startsWith('DO '))
      yield* this.#listBody(tokens, file);
    else if (keywords === '\\I')
      yield { tokens, file, isUncertain: true, problem: 'the included file is not read here. Add it to the paths' };
    else if (keywords.startsWith('SET STATEMENT ') && tokens.slice(0, 20).some(({ text }) => /^for$/i.test(text)))
      yield* this.#listStatement(tokens.slice(tokens.findIndex(({ text }) => /^for$/i.test(text)) + 1), file);
    else {
      const target = this.#dialect === 'postgres' ? findSelectTarget(tokens) : undefined;
      yield { names: [...listCreatedNames(tokens), ...(target ? [target.name] : [])] };
      const isDefinition = this.#definition.test(keywords);
      const nestedStart = mentionsDefinitions.test(keywords) ? -1 : findStart(tokens, statementStart, 1);
      // A statement of an unknown kind is passed on, so that the SQL parser accepts or rejects it.
      if (!isDefinition && !otherStatement.test(keywords) && !otherObject.test(keywords)) {
        yield { tokens, file, isUncertain: false };
      } else if (target?.isTemporary === false) {
        yield {
          tokens,
          file,
          isUncertain: true,
          problem: `table ${target.name} was not read: a query defines its columns`,
        };
      } else if (nestedStart > 0) {
        const problem = 'the previous statement has no terminating semicolon';
        yield {
          tokens: [...tokens.slice(nestedStart), ...tokens.slice(0, nestedStart)],
          file,
          isUncertain: false,
          problem,
        };
      } else if (isDefinition) yield { tokens, file, isUncertain: false };
      else if (!/^(?:COMMENT|CREATE|UPDATE|DELETE) /.test(keywords)) yield* this.#listIndirect(tokens, file);
    }
  }

  /**
   * Lists the steps in the body of a block or routine. Conditions such as IF are not evaluated, because they usually
   * only make a migration repeatable.
   */
  *#listBody(tokens: Tokens, file: string): Generator<Step | Declaration> {
    const quoted =
      this.#dialect === 'postgres'
        ? tokens.find(({ text }, at) => /^[$']/.test(text) && /^(?:as|do|plpgsql)$/i.test(tokens[at - 1]?.text ?? ''))
        : undefined;
    const statements =
      quoted === undefined
        ? splitAtSemicolons(tokens)
        : splitStatements(unquote(quoted) ?? '', { file, line: quoted.line }, this.#dialect);
    for (const inner of statements) {
      yield { names: listCreatedNames(inner) };
      const start = findStart(inner, this.#definition);
      if (start >= 0) yield { tokens: inner.slice(start), file, isUncertain: true };
      else if (!inner.some(({ text }) => /^(?:raise|signal|comment)$/i.test(text)))
        yield* this.#listIndirect(inner, file);
    }
  }

  /** Lists the steps that a statement runs through dynamic SQL or by calling a routine. */
  *#listIndirect(tokens: Tokens, file: string): Generator<Step | Declaration> {
    const isWhole = !tokens.some(({ text }) => /^(?:\|\||\w*concat\w*|format|replace)$/i.test(text));
    for (const token of tokens) {
      const sql = unquote(token) ?? '';
      if (definition.test(`${sql.trim().slice(0, 80).toUpperCase().split(/\s+/).join(' ')} `))
        this.#prepared.push({ token, file, sql, isWhole });
    }
    if (tokens.some(({ text }) => /^(?:execute|\\gexec)$/i.test(text))) yield* this.#listPrepared(tokens);
    if (!tokens.some(({ text }) => caller.test(text))) return;
    for (const [at, { text }] of tokens.entries()) {
      const name = text.toLowerCase().replaceAll(/["`]/g, '');
      const body = this.#routines.get(name);
      const isCall = tokens[at + 1]?.text === '(' || /^call$/i.test(tokens[at - 1]?.text ?? '');
      if (body === undefined || !isCall || this.#running.has(name)) continue;
      this.#calls += 1;
      if (this.#calls > mostCalls) {
        if (this.#calls === mostCalls + 1)
          yield { tokens, file, isUncertain: true, problem: `calls more than ${mostCalls} routines` };
        return;
      }
      this.#running.add(name);
      try {
        yield* this.#listBody(body.tokens, body.file);
      } finally {
        this.#running.delete(name);
      }
    }
  }

  *#listPrepared(execution: Tokens): Generator<Step | Declaration> {
    const prepared = this.#prepared.filter(({ sql }) => !partitionChange.test(sql));
    this.#prepared = [];
    for (const { token, file, sql, isWhole } of prepared) {
      if (isWhole && prepared.length === 1) {
        for (const tokens of splitStatements(sql, { file, line: token.line }, this.#dialect))
          if (definition.test(readKeywords(tokens))) yield { tokens, file, isUncertain: true };
      } else {
        const problem = 'SQL that is built or chosen at run time is not read. Use a schema dump or a database URL';
        yield { tokens: [token, ...execution], file, isUncertain: true, problem };
      }
    }
  }
}

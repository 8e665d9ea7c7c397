import { comment, commentWidth, wrap } from './comments.ts';
import type { SqlTable } from './schedule.ts';

/** A statement that the application runs, with named parameters such as `:message_key`. */
export interface WrittenStatement {
  /** Identifies the statement within its `DdlPart`, such as `lookup`. */
  readonly name: string;
  /** A more descriptive name for the generated queries file, such as `find_result`. */
  readonly query?: string;
  /** The statement calls a stored routine that returns one row. */
  readonly hasResult?: true;
  /** The statement returns one row for each message of a batch. */
  readonly hasRows?: true;
  readonly sql: string;
  readonly notes: readonly string[];
}

/**
 * A statement whose named parameters have been replaced with the database driver's placeholders, such as `$1` or `?`.
 */
export interface ApplicationStatement extends WrittenStatement {
  /** What each placeholder stands for, in the order in which they first appear. */
  readonly parameters: readonly Parameter[];
}

/** A placeholder, and the name of the parameter that it replaced. */
export interface Parameter {
  readonly placeholder: string;
  readonly name: string;
}

/** Matches a named parameter such as `:key`, but not a cast such as `::text`. */
const parameterName = /(?<![:\w]):([a-z]\w*)/g;

/**
 * Replaces named parameters with `$1`, `$2` and so on, counting from 1 in each statement. A repeated name keeps its
 * number.
 */
export function toNumberedPlaceholders(statements: readonly WrittenStatement[]): readonly ApplicationStatement[] {
  return statements.map((statement) => {
    const names: string[] = [];
    const sql = statement.sql.replaceAll(parameterName, (_, name: string) => {
      if (!names.includes(name)) names.push(name);
      return `$${names.indexOf(name) + 1}`;
    });
    return { ...statement, sql, parameters: names.map((name, at) => ({ placeholder: `$${at + 1}`, name })) };
  });
}

/** Replaces named parameters with `?`. A repeated name gets one placeholder for each use. */
export function toPositionalPlaceholders(statements: readonly WrittenStatement[]): readonly ApplicationStatement[] {
  return statements.map((statement) => {
    const parameters: Parameter[] = [];
    const sql = statement.sql.replaceAll(parameterName, (_, name: string) => {
      parameters.push({ placeholder: '?', name });
      return '?';
    });
    return { ...statement, sql, parameters };
  });
}

/** Returns the SQL of a statement, and the named `values` as a list in the order of its placeholders. */
export function bindValues(
  { sql, parameters }: ApplicationStatement,
  values: Readonly<Record<string, unknown>>,
): { readonly sql: string; readonly values: readonly unknown[] } {
  return {
    sql,
    values: parameters.map(({ name }) => {
      if (!(name in values)) throw new Error(`no value for ${name}`);
      return values[name];
    }),
  };
}

/**
 * A note on the parameters that pass times as epoch seconds, if any statement of these parts has one. A time is passed
 * as a number so that the driver cannot convert it to another time zone.
 */
export const describeEpochs = (parts: readonly DdlPart[]): readonly string[] =>
  parts.some(({ application }) =>
    application.some(({ parameters }) => parameters.some(({ name }) => name.endsWith('_epoch'))),
  )
    ? ['Times are stored in UTC. A parameter whose name ends in "epoch" takes seconds since 1970.']
    : [];

/** One section of a SQL script, such as a table, its cleanup or a transaction. */
export interface DdlPart {
  readonly title: string;
  /** Explanatory paragraphs, printed as comments before the SQL. */
  readonly notes: readonly string[];
  /** The statements that install this part. They run once, in this order. */
  readonly setup: readonly string[];
  /** The statements to run instead of `setup` on existing tables. They add what is missing and replace routines. */
  readonly upgrade?: readonly string[];
  /** Statements that the user may run instead of `setup`. They are printed commented out. */
  readonly alternative?: { readonly notes: readonly string[]; readonly statements: readonly string[] };
  /** The statements that the application runs, in this order, in one transaction or on a schedule. */
  readonly application: readonly ApplicationStatement[];
}

/** The SQL of a design. */
export interface DdlScript {
  readonly title: string;
  readonly notes: readonly string[];
  readonly tables: readonly SqlTable[];
  readonly parts: readonly DdlPart[];
  /** Turns the printed parts into one statement. Their `setup` cannot run outside of it. */
  readonly enclose?: ((parts: string) => string) | undefined;
}

/** Whether a statement contains semicolons of its own, as the body of a stored routine does. */
export const isCompound = (statement: string): boolean => statement.includes(';');

/**
 * Lines for the top of a MySQL script. MySQL cannot roll back DDL, so a migration tool that does not support DELIMITER
 * must fail here, before the first table is created. The server's syntax error quotes the next 80 characters, which
 * shows the user the advice.
 */
const delimiterCheck = [
  'DELIMITER ;',
  '-- If this fails, print the script with --no-delimiter. Tools such as knex and dbmate need that.',
  '',
];

/**
 * Prints a script for the database's command-line client. The application's statements are commented out.
 * @param separator the DELIMITER for statements that contain semicolons, if the client needs one
 */
export function printScript(script: DdlScript, separator?: string): string {
  const isDelimited = separator !== undefined && script.parts.some(({ setup }) => setup.some(isCompound));
  const header = [...comment([script.title, ...script.notes]), '', ...(isDelimited ? delimiterCheck : [])];
  const parts = script.parts.flatMap((part, index) => [
    `-- ${'-'.repeat(commentWidth - 3)}`,
    ...comment([`${index + 1}. ${part.title}`, ...part.notes]),
    '',
    ...part.setup.flatMap((statement) => [...terminateStatement(statement, separator), '']),
    ...(part.alternative
      ? [...comment(part.alternative.notes), ...part.alternative.statements.flatMap(commentOut), '']
      : []),
    ...(part.application.length > 0 ? [...part.application.flatMap(printApplicationStatement), ''] : []),
  ]);
  const body = parts.join('\n').trimEnd();
  return [...header, script.enclose?.(body) ?? body].join('\n').trimEnd() + '\n';
}

export const commentOut = (sql: string): readonly string[] => `${sql};`.split('\n').map((line) => `--   ${line}`);

function terminateStatement(statement: string, separator: string | undefined): readonly string[] {
  if (separator === undefined || !isCompound(statement)) return [`${statement};`];
  return [`DELIMITER ${separator}`, `${statement}${separator}`, 'DELIMITER ;'];
}

/**
 * Turns a parameter name into words. `message_key` is left as it is, because in Kafka "message key" means the
 * partitioning key and not the dedup key.
 */
const spellParameter = (name: string): string => (name.startsWith('message_key') ? name : name.replaceAll('_', ' '));

function printApplicationStatement({ sql, parameters, notes }: ApplicationStatement): readonly string[] {
  const legend = parameters.map(({ placeholder, name }) => `${placeholder} ${spellParameter(name)}`).join(', ');
  return [
    ...commentOut(sql),
    ...[...(legend === '' ? [] : [legend]), ...notes].flatMap((note) =>
      wrap(note, commentWidth - 8).map((line) => `--     -- ${line}`),
    ),
  ];
}

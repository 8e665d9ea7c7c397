import type { DesignId } from '../model/inputs.ts';
import { comment, width, wrap } from './comments.ts';
import type { SqlTable } from './schedule.ts';

/** A statement that the application runs, as it is written here: its parameters are `:names`. */
export interface WrittenStatement {
  /** What the statement is for; unique in its part. */
  readonly name: string;
  /** Its name in a file of queries, where `name` says too little. */
  readonly query?: string;
  /** It calls a routine that returns a row. */
  readonly hasResult?: true;
  /** It returns a row for each message of a batch. */
  readonly hasRows?: true;
  readonly sql: string;
  readonly notes: readonly string[];
}

/** The same with its parameters as the driver of the database writes them. */
export interface ApplicationStatement extends WrittenStatement {
  /** What each placeholder stands for, in the order in which they first appear. */
  readonly parameters: readonly Parameter[];
}

/** A placeholder and the name of what it takes. */
export interface Parameter {
  readonly placeholder: string;
  readonly name: string;
}

/** A name after one colon; two are a cast. */
const parameterName = /(?<![:\w]):([a-z]\w*)/g;

/** Numbered placeholders, from `$1` in each statement. */
export function numbered(statements: readonly WrittenStatement[]): readonly ApplicationStatement[] {
  return statements.map((statement) => {
    const names: string[] = [];
    const sql = statement.sql.replaceAll(parameterName, (_, name: string) => {
      if (!names.includes(name)) names.push(name);
      return `$${names.indexOf(name) + 1}`;
    });
    return { ...statement, sql, parameters: names.map((name, at) => ({ placeholder: `$${at + 1}`, name })) };
  });
}

/** Placeholders that go by their order (`?`), each use of a name one of its own. */
export function positional(statements: readonly WrittenStatement[]): readonly ApplicationStatement[] {
  return statements.map((statement) => {
    const parameters: Parameter[] = [];
    const sql = statement.sql.replaceAll(parameterName, (_, name: string) => {
      parameters.push({ placeholder: '?', name });
      return '?';
    });
    return { ...statement, sql, parameters };
  });
}

/** A statement with the values in the order of its placeholders. */
export function bound(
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

/** Explains the parameters for times, if these parts have any that drivers must not convert. */
export const describeEpochs = (parts: readonly DdlPart[]): readonly string[] =>
  parts.some(({ application }) =>
    application.some(({ parameters }) => parameters.some(({ name }) => name.endsWith('_epoch'))),
  )
    ? ['Times are stored in UTC. A parameter whose name ends in "epoch" takes seconds since 1970.']
    : [];

/** One part of a design in SQL: a table, what keeps it small, or a transaction. */
export interface DdlPart {
  readonly title: string;
  /** Paragraphs that say why it is so. */
  readonly notes: readonly string[];
  /** Run once, in this order. */
  readonly setup: readonly string[];
  /** Run instead of `setup` on installed tables. It changes only what they lack. */
  readonly upgrade?: readonly string[];
  /** What the user may run instead of `setup`. It is printed as a comment. */
  readonly alternative?: { readonly notes: readonly string[]; readonly statements: readonly string[] };
  /** Run by the consumer, in this order, as part of one transaction or on a schedule. */
  readonly application: readonly ApplicationStatement[];
}

/** The SQL of a design. */
export interface DdlScript {
  readonly design: DesignId;
  readonly title: string;
  readonly notes: readonly string[];
  readonly tables: readonly SqlTable[];
  readonly parts: readonly DdlPart[];
}

export const isCompound = (statement: string): boolean => statement.includes(';');

/**
 * MySQL cannot roll back DDL, so a tool that does not know DELIMITER must fail before the first table. The server's
 * error quotes the first 80 characters from there.
 */
const delimiterCheck = [
  'DELIMITER ;',
  '-- If this fails, print the script with --no-delimiter. Tools such as knex and dbmate need that.',
  '',
];

/**
 * The script as one text that the database's own client runs: what an application runs stands in comments.
 * @param separator what ends a statement that has semicolons of its own, for clients that ask for one
 */
export function printScript(script: DdlScript, separator?: string): string {
  const isDelimited = separator !== undefined && script.parts.some(({ setup }) => setup.some(isCompound));
  const head = [...comment([script.title, ...script.notes]), '', ...(isDelimited ? delimiterCheck : [])];
  const parts = script.parts.flatMap((part, index) => [
    `-- ${'-'.repeat(width - 3)}`,
    ...comment([`${index + 1}. ${part.title}`, ...part.notes]),
    '',
    ...part.setup.flatMap((statement) => [...ended(statement, separator), '']),
    ...(part.alternative
      ? [...comment(part.alternative.notes), ...part.alternative.statements.flatMap(commentOut), '']
      : []),
    ...(part.application.length > 0 ? [...part.application.flatMap(applicationLines), ''] : []),
  ]);
  return [...head, ...parts].join('\n').trimEnd() + '\n';
}

export const commentOut = (sql: string): readonly string[] => `${sql};`.split('\n').map((line) => `--   ${line}`);

function ended(statement: string, separator: string | undefined): readonly string[] {
  if (separator === undefined || !isCompound(statement)) return [`${statement};`];
  return [`DELIMITER ${separator}`, `${statement}${separator}`, 'DELIMITER ;'];
}

/** In Kafka, the "message key" is the partitioning key, so this name is not turned into words. */
const spellParameter = (name: string): string => (name.startsWith('message_key') ? name : name.replaceAll('_', ' '));

function applicationLines({ sql, parameters, notes }: ApplicationStatement): readonly string[] {
  const legend = parameters.map(({ placeholder, name }) => `${placeholder} ${spellParameter(name)}`).join(', ');
  return [
    ...commentOut(sql),
    ...[...(legend === '' ? [] : [legend]), ...notes].flatMap((note) =>
      wrap(note, width - 8).map((line) => `--     -- ${line}`),
    ),
  ];
}

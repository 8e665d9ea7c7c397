import { createHash } from 'node:crypto';
import type { DdlDialect } from '../../../src/ddl/index.ts';
import { runInMemory } from '../../cli/program.ts';
import { errorCode } from '../error-code.ts';
import type { Connection, Result, Row } from '../servers.ts';
import { writeFiles } from '../write-files.ts';
import type { Handler, Subject } from './handler.ts';

interface Query {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly notes: string;
  readonly sql: string;
}

export interface Printed {
  readonly schema: string;
  readonly queries: readonly Query[];
}

const unwrap = (comment = ''): string => comment.replaceAll(/\n?^-- /gm, ' ');

export async function printFiles(flags: string): Promise<Printed> {
  const { read } = await writeFiles(flags);
  const found = read('consumer.queries.sql').matchAll(
    /^-- name: (\w+) .*\n(?:-- Parameters: (.*)\n)?((?:--.*\n)*)([^;]+)/gm,
  );
  const queries = Array.from(found, ([, name = '', parameters, notes, sql = '']) => ({
    name,
    parameters: parameters?.split(', ') ?? [],
    notes: unwrap(notes),
    sql,
  }));
  return { schema: read('consumer.schema.sql'), queries };
}

export async function printShort(flags: string): Promise<Printed> {
  const { code, stdout, stderr } = await runInMemory(['ddl', '--short', ...flags.split(' ')]);
  if (code !== 0) throw new Error(stderr);
  const found = stdout.matchAll(/^(?:-- ([a-z_]+)(?:\((.*?)\))?: (.*\n(?:-- \S.*\n)*))?(-- {3}[^;]+)/gm);
  const queries = Array.from(found, ([, name = 'begin', parameters, notes, sql = '']) => ({
    name,
    parameters: parameters?.split(', ') ?? [],
    notes: unwrap(notes),
    sql: sql.replaceAll(/^-- +/gm, ''),
  }));
  return { schema: stdout, queries };
}

/** Whether the comments of an insert list this error as that of an invalid key. */
export function isListedAsInvalid(notes: string, error: unknown): boolean {
  const list = /Error ([^:]+): an empty or invalid key\. Dead-letter/.exec(notes)?.[1] ?? '';
  const constraint = error instanceof Error && 'constraint' in error ? error.constraint : undefined;
  return list.split(/, | or /).some((item) => {
    const [code = '', name] = item.split(' on ');
    return new RegExp(`^${code.replaceAll('x', '.')}$`).test(errorCode(error)) && (name ?? constraint) === constraint;
  });
}

/** Lends a connection that no other worker is using. */
export type Borrow = <Value>(work: (connection: Connection) => Promise<Value>) => Promise<Value>;

/** Runs printed queries by name. */
export function loadQueries({ schema, queries }: Printed) {
  const find = (name: string): Query => {
    const query = queries.find((each) => each.name === name);
    if (query === undefined) throw new Error(`no query ${name} was printed`);
    return query;
  };
  const bind = (name: string, value: unknown): unknown =>
    typeof value === 'string' && schema.includes(`${name} binary(16)`)
      ? Buffer.from(value.replaceAll('-', ''), 'hex')
      : (value ?? null);
  const execute = (connection: Connection, name: string, values: Row = {}): Promise<Result> => {
    const { sql, parameters } = find(name);
    return connection.query(
      sql,
      parameters.map((parameter) => bind(parameter, values[parameter])),
    );
  };
  return { find, execute };
}

async function createHandler(dialect: DdlDialect, borrow: Borrow, { schema, queries }: Printed): Promise<Handler> {
  const table = schema.includes('CREATE TABLE claim') ? 'claim' : 'inbox';
  const { find, execute } = loadQueries({ schema, queries });
  async function insert(connection: Connection, name: string, values: Row): Promise<string> {
    try {
      return (await execute(connection, name, values)).changed === 1 ? 'new' : 'duplicate';
    } catch (error) {
      if (errorCode(error) === '1062') return 'duplicate';
      if (isListedAsInvalid(find(name).notes, error)) return 'invalid';
      throw error;
    }
  }
  const change = async (connection: Connection, name: string, values: Row): Promise<boolean> =>
    (await execute(connection, name, values)).changed === 1;

  const steps: Readonly<Record<string, (connection: Connection, values: Row) => Promise<string>>> = {
    applyOnce: async (connection, values) => {
      await execute(connection, 'begin');
      try {
        const outcome = await insert(connection, 'insert_inbox_key', values);
        if (outcome !== 'new') return outcome;
        await connection.query(`UPDATE account SET balance = balance + ${String(values['amount'])}`);
        await execute(connection, 'commit');
        return 'applied';
      } finally {
        await connection.query('ROLLBACK');
      }
    },
    claimKey: async (connection, values) => {
      const outcome = await insert(connection, 'claim_key', values);
      if (outcome === 'invalid') return outcome;
      if (outcome === 'new' || (await change(connection, 'take_over_claim', values))) return 'claimed';
      return (await execute(connection, 'find_completed_claim', values)).rows.length > 0 ? 'duplicate' : 'busy';
    },
    completeClaim: async (connection, values) =>
      (await change(connection, 'complete_claim', values)) ? 'completed' : 'lost',
    releaseClaim: async (connection, values) =>
      (await change(connection, 'release_claim', values)) ? 'released' : 'lost',
  };

  await borrow((connection) =>
    connection.runScript(`${schema}CREATE TABLE account (balance integer);\nINSERT INTO account VALUES (0);\n`),
  );
  return {
    run: (name, message, { token = '', effect } = {}) =>
      borrow(async (connection) => {
        const claim_token = createHash('md5').update(token).digest('hex');
        const amount = effect === 'failing' ? 'failed_column' : 1;
        return (await steps[name]?.(connection, { ...message, claim_token, amount })) ?? `no step ${name}`;
      }),
    readBalance: () => borrow(async ({ query }) => Number((await query('SELECT * FROM account')).rows[0]?.['balance'])),
    age: (seconds) =>
      borrow(({ runScript }) =>
        runScript(`UPDATE ${table} SET received_at = received_at - INTERVAL '${seconds}' SECOND;`),
      ),
    clean: async () => {
      const now = dialect === 'mysql' ? { consumed_until_epoch: Date.now() / 1000 } : { consumed_until: new Date() };
      await borrow((connection) => execute(connection, `clean_${table}`, now));
    },
  };
}

export const forms = Object.entries({ 'named queries': printFiles, 'the short script': printShort });

/** The named queries and the short script on one database. `open` provides an empty schema. */
export const defineSql = (
  name: string,
  dialect: DdlDialect,
  open: () => Promise<Borrow>,
  selected = forms,
): readonly Subject[] =>
  selected.map(([form, print]) => ({
    name: `${name} with ${form}`,
    id: dialect,
    install: async (flags) => createHandler(dialect, await open(), await print(flags)),
  }));

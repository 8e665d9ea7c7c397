import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import knex, { type Knex } from 'knex';
import { expect } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { programPath } from '../../services.ts';
import { statementsOf } from '../statements-of.ts';
import { type Engine, printJdbcUrl } from './engines.ts';
import type { Java } from './java.ts';

export interface Migration {
  readonly engine: Engine;
  /** The default schema of the tool's connection. */
  readonly schema: string;
  readonly sql: string;
  /** Whether to apply the documented settings for CREATE INDEX CONCURRENTLY. */
  readonly isConcurrent?: boolean;
}

export type Loader = (migration: Migration) => Promise<void>;

/** The reference for the tools: the server gets each statement as it was printed. */
export const loadVerbatim: Loader = async ({ engine, schema, sql, isConcurrent = false }) => {
  const connection = await engine.connect(schema);
  try {
    for (const part of isConcurrent ? statementsOf(sql) : [sql]) await connection.runScript(part);
  } finally {
    connection.crash();
  }
};

export const loadWithClient: Loader = async ({ engine: { driver, url }, schema, sql }) => {
  const [program, args] =
    driver === 'postgresql'
      ? ['psql', ['-X', '-v', 'ON_ERROR_STOP=1', `${url.href}?options=-csearch_path%3D${schema}`]]
      : [driver, ['--no-defaults', '-h', url.hostname, '-P', url.port, '-u', url.username, schema]];
  const finished = promisify(execFile)(programPath(program), args);
  finished.child.stdin?.end(sql);
  await finished;
};

export async function loadWithFlyway(
  java: Java,
  { engine, schema, sql, isConcurrent = false }: Migration,
): Promise<void> {
  // Version 1 is the baseline.
  const folder = folderWith({
    'V2__dedup.sql': sql,
    ...(isConcurrent && { 'V2__dedup.sql.conf': 'executeInTransaction=false\n' }),
  });
  const settings = {
    'flyway.url': printJdbcUrl(engine, schema),
    'flyway.locations': `filesystem:${folder}`,
    ...(isConcurrent && { 'flyway.postgresql.transactional.lock': 'false' }),
  };
  expect(await java({ command: 'migrate', settings })).toBe(1);
}

export const loadWithKnex: Loader = async ({ engine: { dialect, url }, schema, sql, isConcurrent = false }) => {
  const address = { host: url.hostname, port: Number(url.port), user: url.username };
  const database = knex({
    ...(dialect === 'postgres'
      ? { client: 'pg', connection: url.href, searchPath: schema }
      : { client: 'mysql2', connection: { ...address, database: schema, multipleStatements: true } }),
    // A failed migration would log its whole script.
    log: { warn: () => undefined, error: () => undefined },
  });
  const migration = {
    ...(isConcurrent && { config: { transaction: false } }),
    up: async (runner: Knex) => {
      for (const part of isConcurrent ? sql.replaceAll(/^--.*/gm, '').split(';') : [sql]) await runner.raw(part);
    },
    down: () => Promise.resolve(),
  };
  const migrationSource = {
    getMigrations: () => Promise.resolve(['dedup']),
    getMigrationName: String,
    getMigration: () => Promise.resolve(migration),
  };
  try {
    await database.migrate.latest({ migrationSource });
  } finally {
    await database.destroy();
  }
};

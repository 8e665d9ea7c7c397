import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { libraries } from '../../../src/systems/libraries.ts';
import { runInMemory } from '../../cli/program.ts';
import { cases, readTable } from '../../systems/libraries/cases.ts';
import { createSchema } from '../database.ts';
import { writeFiles } from '../write-files.ts';
import { readCatalog } from './catalog.ts';
import { type Engine, prepareEngines } from './engines.ts';
import { startTools } from './java.ts';
import { type Loader, loadVerbatim, loadWithClient, loadWithFlyway, loadWithKnex } from './loaders.ts';
import { shortVariants, uniqueKey, upgrades, variants } from './variants.ts';
import { takeTurns } from '../../sample-cases.ts';

const engines = prepareEngines();
const [postgres, ...mysqlEngines] = engines;
const java = startTools();
const tools = {
  client: loadWithClient,
  Flyway: (migration) => loadWithFlyway(java, migration),
  knex: loadWithKnex,
} satisfies Record<string, Loader>;

async function printScript(flags: string): Promise<string> {
  const { code, stdout, stderr } = await runInMemory(['ddl', ...flags.split(' ')]);
  if (code !== 0) throw new Error(stderr);
  return stdout;
}

/** The statements in the comment "If your table exists". */
async function printAlternative(flags: string): Promise<string> {
  const [block = ''] = /^-- If your table exists.*\n(?:--.*\n)+/m.exec(await printScript(flags)) ?? [];
  return block.replaceAll(/^-- {3}/gm, '');
}

interface Script {
  readonly flags: string;
  readonly print: (flags: string) => Promise<string>;
  readonly isQualified: boolean;
  /** Creates what the script alters. */
  readonly existing?: string;
  readonly buildsIndex?: boolean;
}

/** Loads a script with each tool, and returns the catalog. */
async function expectSameCatalog(engine: Engine, script: Script): Promise<readonly string[]> {
  const { schema, connect } = await createSchema(engine);
  const admin = await connect();
  // A qualified script must not depend on the default schema.
  const defaultSchema = script.isQualified ? (await createSchema(engine)).schema : schema;
  const flags = `${script.flags} --for ${engine.dialect}${script.isQualified ? ` --schema ${schema}` : ''}`;
  const sql = await script.print(flags);
  const load = async (loader: Loader): Promise<readonly string[]> => {
    await admin.query(`DROP SCHEMA ${schema}${engine === postgres ? ' CASCADE' : ''}`);
    await admin.query(`CREATE SCHEMA ${schema}`);
    if (script.existing !== undefined) await loadVerbatim({ engine, schema, sql: script.existing });
    await loader({
      engine,
      schema: defaultSchema,
      sql: engine !== postgres && loader === loadWithKnex ? await script.print(`${flags} --no-delimiter`) : sql,
      isConcurrent: engine === postgres && script.buildsIndex === true,
    });
    return readCatalog(engine, schema);
  };
  const expected = await load(loadVerbatim);
  expect(expected).not.toEqual([]);
  for (const [name, loader] of Object.entries(tools)) {
    // Only the mariadb client removes the comments of a routine.
    const strips = engine.driver === 'mariadb' && loader === loadWithClient;
    const catalog = strips ? expected.map((row) => row.replaceAll(/-- .*/g, '')) : expected;
    expect.soft(await load(loader).catch(String), name).toEqual(catalog);
  }
  return expected;
}

const formats = [
  { format: 'files', hasFiles: true, isQualified: false },
  { format: 'one script with --schema', hasFiles: false, isQualified: true },
  { format: 'one script', hasFiles: false, isQualified: false },
  { format: 'files with --schema', hasFiles: true, isQualified: true },
];

async function expectLoads(engine: Engine, script: Omit<Script, 'print'> & { hasFiles: boolean }): Promise<void> {
  if (!script.hasFiles) return void (await expectSameCatalog(engine, { ...script, print: printScript }));
  const { names } = await writeFiles(`${script.flags} --for ${engine.dialect}`);
  const migrations = names.filter((name) => /(?<!queries)\.sql$/.test(name));
  expect(migrations).not.toEqual([]);
  for (const name of migrations)
    await expectSameCatalog(engine, { ...script, print: async (flags) => (await writeFiles(flags)).read(name) });
}

const toMysql = (sql: string): string =>
  sql.replaceAll(' uuid', ' char(36)').replaceAll('timestamptz', 'timestamp NULL').replaceAll('bytea', 'blob');

describe.each(engines)('the client, Flyway and knex on $name', (engine) => {
  // The tests of JDBC install every variant in both dialects.
  const it = takeTurns(engine, engines);

  /** Each variant gets one format, and another on the next server. Neighbours share it, because the servers take turns. */
  const inFormats = (flagsByName: Readonly<Record<string, string>>) =>
    Object.entries(flagsByName).flatMap(([name, flags], index) =>
      formats
        .filter((_, place) => place === (Math.floor(index / engines.length) + engines.indexOf(engine)) % formats.length)
        .map((format) => ({ name, flags, ...format })),
    );

  it.each(inFormats(variants))('load $name as $format', (script) => expectLoads(engine, script));

  it.each(inFormats(shortVariants))('load $name with --short as $format', (script) =>
    expectLoads(engine, { ...script, flags: `${script.flags} --short` }),
  );

  it.each(inFormats(upgrades))('upgrade $name as $format', async (script) => {
    const file = new URL(`../released/0cf7ee7-${engine.dialect}-${script.name}.sql`, import.meta.url);
    await expectLoads(engine, { ...script, flags: `${script.flags} --upgrade`, existing: readFileSync(file, 'utf8') });
  });

  const libraryFlags = libraries
    .filter(({ table }) => table !== undefined)
    .map(({ id, section }): [string, string] => [
      id,
      `--source sqs --database ${engine.dialect} --throughput 1/s --library ${id} ${section === 'inbox' ? '--window 7d' : '--effect none'}`,
    ]);

  // Without --schema, these scripts name the library's own schema, which concurrent tests could not share.
  const ownSchemas = new Set(libraries.flatMap(({ id, table }) => (table?.schema === undefined ? [] : id)));

  it.each(inFormats(Object.fromEntries(libraryFlags)))('load the changes for $name as $format', async (script) => {
    const buildsIndex = cases[script.name]?.index !== undefined;
    // The other scripts have only comments, which a tool can still reject.
    const table = buildsIndex ? readTable(script.name) : 'CREATE TABLE unrelated (id bigint);';
    const isQualified = script.isQualified || (buildsIndex && ownSchemas.has(script.name));
    await expectLoads(engine, {
      ...script,
      isQualified,
      buildsIndex,
      existing: engine === postgres ? table : toMysql(table),
    });
  });

  it.each([
    { flags: uniqueKey, isQualified: false },
    { flags: `${uniqueKey} --key-type uuid`, isQualified: true },
    { flags: `${uniqueKey} --short`, isQualified: false },
  ])('add the unique key to an existing table (%#)', async (script) => {
    const existing = 'CREATE TABLE your_table (id bigint PRIMARY KEY);\nINSERT INTO your_table VALUES (1), (2);';
    const catalog = await expectSameCatalog(engine, {
      ...script,
      existing,
      print: printAlternative,
      buildsIndex: true,
    });
    expect(catalog.join()).toContain('your_table_dedup_key');
  });
});

describe.each(mysqlEngines)('knex on $name without --no-delimiter', (engine) => {
  test.each(Object.entries(upgrades))('creates nothing of %s, and the server names the flag', async (_, design) => {
    const flags = `${design} --for mysql`;
    const { names, read } = await writeFiles(flags);
    const files = names.filter((name) => name.endsWith('.schema.sql')).map(read);
    const { schema } = await createSchema(engine);
    for (const sql of [...files, await printScript(flags), await printScript(`${flags} --upgrade`)]) {
      // The message of knex repeats the script, so only sqlMessage shows what the server said.
      await expect(loadWithKnex({ engine, schema, sql })).rejects.toHaveProperty(
        'sqlMessage',
        expect.stringContaining('--no-delimiter'),
      );
      expect(await readCatalog(engine, schema)).toEqual([]);
    }
  });
});

// Without a transaction, a tool could take another connection from its pool for each statement.
test.each(Object.entries(tools))('%s keeps the lock timeout for the next statement', async (_, loader) => {
  const { schema, connect } = await createSchema(postgres);
  const sql = "SET lock_timeout = '2s';\nCREATE TABLE seen AS SELECT current_setting('lock_timeout') AS timeout;\n";
  await loader({ engine: postgres, schema, sql, isConcurrent: true });
  expect((await (await connect()).query('SELECT timeout FROM seen')).rows).toEqual([{ timeout: '2s' }]);
});

describe('as a control', () => {
  test('the catalog shows a question mark that knex rewrote', async () => {
    const { schema } = await createSchema(postgres);
    const sql = "CREATE FUNCTION ask() RETURNS text LANGUAGE sql AS $$ SELECT 'why?' $$;";
    await tools.knex({ engine: postgres, schema, sql });
    expect((await readCatalog(postgres, schema)).join()).toContain("'why$1'");
  });

  test('Flyway rejects a placeholder in a comment', async () => {
    const { schema } = await createSchema(postgres);
    const sql = `-- \${topic}\nSELECT 1;`;
    await expect(tools.Flyway({ engine: postgres, schema, sql })).rejects.toThrow('No value provided for placeholder');
  });
});

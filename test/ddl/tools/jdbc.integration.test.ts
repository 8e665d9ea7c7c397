import { describe, expect, onTestFinished } from 'vitest';
import { createSchema } from '../database.ts';
import { writeFiles } from '../write-files.ts';
import { type Engine, prepareEngines, printJdbcUrl } from './engines.ts';
import { type Result, startTools } from './java.ts';
import { listParameters, type Message, type Parameters } from './parameters.ts';
import { shortVariants, variants } from './variants.ts';
import { testOn } from '../servers.ts';

const engines = prepareEngines();
const java = startTools();

/** The documented step from a file of named queries to JDBC. Comments and the semicolon stay in the statement. */
function parseQueries(file: string) {
  const [, ...blocks] = file.split(/^(?=-- name: )/m);
  return blocks.map((block) => {
    const [, name = '', command = ''] = /^-- name: (\w+) (:\w+)/.exec(block) ?? [];
    const parameters = /^-- Parameters: (.+)$/m.exec(block)?.[1]?.split(', ') ?? [];
    return { name, command, parameters, sql: block.replaceAll(/\$\d+/g, '?') };
  });
}

/** Loads the schemas of a design, and connects the JVM to them. */
async function install(engine: Engine, flags: string) {
  const { names, read } = await writeFiles(`${flags} --for ${engine.dialect}`);
  const readAll = (suffix: string) => names.filter((name) => name.endsWith(suffix)).map(read);
  const { schema, connect } = await createSchema(engine);
  const observer = await connect();
  for (const script of readAll('.schema.sql')) await observer.runScript(script);
  await java({ command: 'connect', url: printJdbcUrl(engine, schema) });
  onTestFinished(async () => void (await java({ command: 'close' })));
  const queries = readAll('.queries.sql').flatMap(parseQueries);
  const execute = (
    { command, sql, parameters }: (typeof queries)[number],
    message: Message = {},
    own: Parameters = {},
  ) => {
    const known = { ...listParameters(engine.dialect, flags, message), ...own };
    const values = parameters.map((name) => known[name] ?? expect.unreachable(`No value for ${name}`));
    return java({ command, sql, values });
  };
  const run = (name: string, message?: Message, own?: Parameters) =>
    execute(queries.find((query) => query.name === name) ?? expect.unreachable(`No query ${name}`), message, own);
  return { queries, execute, run, observer };
}

const printResult = (result: Result): string | number =>
  Array.isArray(result) ? result.map((row) => row.map(({ text }) => text).join(' ')).join(', ') : result;

type Step = readonly [namePattern: string, expected: unknown, message?: Message];

/** The life of a consumer and a relay. Each design has only some of these queries. */
function listSteps({ dialect }: Engine): readonly Step[] {
  const isPostgres = dialect === 'postgres';
  const duplicate: unknown = isPostgres ? 0 : expect.stringMatching(/SQLIntegrityConstraintViolation.*Duplicate entry/);
  const insertKey = 'insert_.*inbox_key|claim_key|record_call|insert_row';
  const batch: readonly Step[] = isPostgres
    ? [['insert_.*_batch', '1 false, 2 true, 3 false, 4 true', { batch: [1, 2, 2, 3] }]]
    : [
        ['find_new_.*_keys', '1 0, 2 1, 3 0, 4 1', { batch: [1, 2, 2, 3] }],
        ['insert_.*_batch', 2, { batch: [2, 3] }],
      ];
  return [
    ['declare_source', 1],
    ['register_consumer|make_.*_partitions', 'done'],
    ['ensure_.*_partition', 'ready'],
    ['add_partition', 'done', { offset: 9 }],
    ['resume_partition', '9'],
    ['set_relay_isolation', 'done'],
    ['begin', 'done'],
    ['limit_idle', 'done'],
    ['advance_offset', 1],
    [insertKey, 1],
    ['store_response|store_result', 1],
    ['commit', 'done'],
    [insertKey, duplicate],
    // The fence rejects a stale owner, and an offset that is already applied.
    ['advance_.*offset', 0, { previous: 9, offset: 11 }],
    ['advance_.*offset', 0, { previous: 10, offset: 10 }],
    ['resume_partition', '10'],
    ['advance_batch_offset', 1, { previous: 10, offset: 14 }],
    ...batch,
    ['take_over_claim', 0],
    ['find_completed_claim', ''],
    ['complete_claim', 1],
    ['complete_claim|release_claim', 0],
    ['find_completed_claim|find_row', '1'],
    ['claim_key', 1, { key: 4 }],
    ['release_claim', 1, { key: 4 }],
    ['find_response', 'body'],
    ['find_result', '{"paid": true}'],
    ['write_version', 1],
    // Both MySQL drivers count a row that was found, even if it is unchanged.
    ['write_version', isPostgres ? 0 : 1, { version: 1 }],
    ['write_version', isPostgres ? 1 : 2, { version: 3 }],
    ['read_clock', expect.stringMatching(/^\d{4}-/)],
    ['report_progress|insert_dead_record|write_event', 1],
    ['delete_dead_record|reset_offset', 1],
    ['lock_outbox', isPostgres ? 'true' : '1'],
    ['claim_events', expect.stringMatching(/^order-1 orders customer-1 body/)],
    ['lease_event', 1],
    ['mark_event', 1],
    ['claim_events', ''],
    ['clean_.*|drop_.*_partitions', expect.toBeOneOf(['done', 0])],
    ['health', expect.stringMatching(/^(?:null|[-\d.E ])+$/)],
  ];
}

describe.each(engines)('JDBC on $name', (engine) => {
  const it = testOn(engine);

  it.each([
    ...Object.entries(variants),
    ...Object.entries(shortVariants).map(([name, flags]): [string, string] => [
      `${name} with --short`,
      `${flags} --short`,
    ]),
  ])('runs every query of %s', async (_, flags) => {
    const { queries, execute } = await install(engine, flags);
    expect(queries).not.toEqual([]);
    const unused = new Set(queries);
    for (const [pattern, expected, message] of listSteps(engine)) {
      for (const query of queries.filter(({ name }) => new RegExp(`^(?:${pattern})$`).test(name))) {
        expect(await execute(query, message).then(printResult, String), query.name).toEqual(expected);
        unused.delete(query);
      }
    }
    expect([...unused]).toEqual([]);
  });

  it('begin and commit enclose a transaction in autocommit mode', async () => {
    const { run, observer } = await install(engine, '--preset payments-ledger');
    await run('begin');
    await run('insert_inbox_key');
    expect((await observer.query('SELECT 1 FROM inbox')).rows).toHaveLength(0);
    await run('commit');
    expect((await observer.query('SELECT 1 FROM inbox')).rows).toHaveLength(1);
  });

  it("the connection's own transaction can replace them", async () => {
    const { run } = await install(engine, '--preset payments-ledger');
    await java({ command: 'disableAutoCommit' });
    expect(await run('insert_inbox_key')).toBe(1);
    await java({ command: 'rollback' });
    expect(await run('insert_inbox_key')).toBe(1);
  });

  it('the object from read_clock keeps its time in a JVM that is not in UTC', async () => {
    const { run, observer } = await install(engine, '--preset payments-ledger');
    await run('add_partition');
    const rows = await run('read_clock');
    const clock = (Array.isArray(rows) ? rows[0]?.[0] : undefined) ?? expect.unreachable('No row');
    await run('report_progress', {}, { consumed_until: clock });
    const stored = await observer.query(
      "SELECT 1 FROM consumer_position WHERE consumed_until BETWEEN updated_at AND updated_at + INTERVAL '2' MINUTE",
    );
    expect(stored.rows).toHaveLength(1);
  });
});

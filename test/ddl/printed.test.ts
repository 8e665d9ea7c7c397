import { describe, expect, test } from 'vitest';
import { renderDdl } from '../../src/ddl/index.ts';
import { mysqlScript } from '../../src/ddl/mysql.ts';
import { postgresScript } from '../../src/ddl/postgres.ts';
import type { ApplicationStatement, DdlScript } from '../../src/ddl/script.ts';
import { logPlan, planOf, queuePlan, unnumberedPlan } from './plans.ts';
import { statementsOf } from './statements-of.ts';

describe('the placeholders of a transaction', () => {
  const statements = (script: DdlScript): readonly ApplicationStatement[] =>
    script.parts.find(({ title }) => title.startsWith('Consumer transaction'))?.application ?? [];

  test('start at $1 in each statement for PostgreSQL', () => {
    const bound = statements(postgresScript(logPlan())).filter(({ parameters }) => parameters.length > 0);
    expect(bound.map(({ sql }) => sql.match(/\$\d+/g)?.join(' '))).toEqual(['$1 $2 $3 $4 $5 $6', '$1', '$1 $2']);
    expect(bound.map(({ parameters }) => parameters.map(({ name }) => name).join(' '))).toEqual([
      'offset consumer_group topic partition_number log_id previous',
      'message_key',
      'amount account',
    ]);
  });

  test('are positional for MySQL, with one for each use of a parameter', () => {
    const advance = statements(mysqlScript(logPlan())).find(({ name }) => name === 'advance');
    expect(advance?.parameters.map(({ name }) => name)).toEqual([
      'offset',
      'consumer_group',
      'topic',
      'partition_number',
      'log_id',
      'previous',
      'offset',
    ]);
    expect(advance?.sql.match(/\?/g)).toHaveLength(7);
  });
});

describe.each(['postgres', 'mysql'] as const)('the SQL for %s', (dialect) => {
  test('of a queue is a partitioned inbox', () => {
    expect(renderDdl(queuePlan(), dialect)).toMatchSnapshot();
  });

  test('of a log is stored offsets with a plain table that is unique on the key alone', () => {
    const printed = renderDdl(logPlan(), dialect);
    expect(printed).toMatchSnapshot();
    expect(printed).toContain('PRIMARY KEY (message_key)');
    expect(printed).not.toContain('PARTITION BY');
  });

  test('of a log without idempotent producers has a table for each of two windows', () => {
    const printed = renderDdl(unnumberedPlan(), dialect).replaceAll(/\s*\n-- +(?:-- )?/g, ' ');
    // 2,000 messages a second, of which upstream can resend a tenth.
    expect(printed).toContain('window: 1.24 h at 200 rows/s');
    expect(printed).toContain('window: 3 min at 1,800 rows/s');
    expect(printed).toContain('INSERT INTO retried_inbox');
    expect(printed).toContain('CALL clean_retried_inbox()');
  });

  test('of a log without idempotent producers has one table if all keys need the same window', () => {
    const printed = renderDdl(unnumberedPlan({ producer: { upstreamHorizon: 'none' } }), dialect);
    expect(printed).toContain('window: 3 min at 2,000 rows/s');
    expect(printed).not.toContain('retried_inbox');
  });

  test('deletes in batches that keep up when the profile asks for deletes', () => {
    const retention = { kind: 'delete', interval: '1 min', batch: '5000', batchesPerRun: 10 };
    const printed = renderDdl(queuePlan({ retention }), dialect);
    // 120,000 rows fall due a minute: 24 batches of 5,000, and as many again for a backlog.
    expect(printed).toContain('48 batches of 5000');
    expect(printed.replaceAll('\n-- ', ' ')).toContain('limit of 10 per run was raised: keeping up takes 24');
    expect(printed).toContain(dialect === 'postgres' ? 'IN 1..48 LOOP' : 'batches < 48 DO');
    expect(printed).not.toContain('PARTITION');
    expect(printed).not.toMatch(/event_date|without a constraint name|1526|drop its partitions/);
  });

  test.each(['90.5 s', '0.5 s', '1.0001 d'])(
    'rejects a partition length of %s, which is not a whole number of seconds',
    (partition) => {
      expect(() => queuePlan({ retention: { kind: 'drop-partitions', partition } })).toThrow(/not a whole number/);
    },
  );

  test('uses the partition length with which the plan counts rows', () => {
    const plan = queuePlan({ window: '1 h', retention: { kind: 'drop-partitions', partition: '45 s' } });
    expect(renderDdl(plan, dialect)).toMatch(/(?:\/|DIV) 45\) \* 45/);
    expect(plan.figures.get('inbox.peakRows')?.value).toBe(2000 * (3600 + 45));
  });

  test('keeps the columns and the handler of the profile', () => {
    const effect = { kind: 'relative', harm: 'financial', transactional: true };
    const inbox = {
      key: { columns: [{ type: 'uuid' }, { type: 'bigint' }] },
      columns: [{ type: 'bytes', length: '200 B' }],
    };
    const workload = { throughput: '10 msg/s', handlers: 3 };
    const printed = renderDdl(planOf({ workload, source: { kind: 'queue' }, effect, inbox }), dialect);
    for (const name of ['handler', 'key_1', 'key_2', 'column_1']) expect(printed).toContain(`  ${name} `);
  });

  test.each([
    ['external-call', { idempotencyKeyWindow: '24 h' }, 'provider_call'],
    ['absolute', {}, 'entity_state'],
  ])('of an effect of kind %s is %s', (kind, more, table) => {
    const effect = { kind, harm: 'financial', transactional: kind === 'absolute', ...more };
    expect(renderDdl(planOf({ source: { kind: 'queue' }, effect }), dialect)).toContain(`CREATE TABLE ${table}`);
  });

  test('of a design without state is a comment that says so', () => {
    const printed = renderDdl(
      planOf({ source: { kind: 'queue' }, effect: { kind: 'relative', harm: 'none' } }),
      dialect,
    );
    expect(printed).toContain('there is no SQL to run');
    expect(statementsOf(printed)).toEqual([]);
  });

  test("keeps a line break in the profile's name from ending a SQL comment", () => {
    const plan = queuePlan();
    const printed = renderDdl({ ...plan, profile: { ...plan.profile, name: 'x\nDROP TABLE inbox; --' } }, dialect);
    for (const line of printed.split('\n').filter((text) => text.includes('DROP TABLE inbox;'))) {
      expect(line).toMatch(/^-- /);
    }
  });
});

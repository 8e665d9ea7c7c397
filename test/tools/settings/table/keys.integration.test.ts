import { describe, expect, onTestFinished, test } from 'vitest';
import { renderDdl, renderText } from '../../../../src/index.ts';
import { createDecoys } from '../../connections/decoys.ts';
import { planPreset } from '../../../ddl/plans.ts';
import { keyRules, mysqlShapes, postgresShapes } from './key-shapes.ts';
import { planTable } from './plan-table.ts';

describe.each([
  ['postgres', postgresShapes],
  ['mysql', mysqlShapes],
  ['mariadb', mysqlShapes],
] as const)('the finding agrees with what %s accepts', (service, shapes) => {
  test.for(shapes)('%s: %s', async ([rule, sql, insert = "(message_id) values ('a')"]) => {
    const { url, query, remove } = await createDecoys(service, {}, [...sql.split('; '), `insert into inbox ${insert}`]);
    onTestFinished(remove);
    const again = await query(`insert into inbox ${insert}`).then(() => 'accepted', String);
    expect(again).toMatch(rule === undefined || rule === 'not-durable' ? /duplicate/i : /^accepted$/);
    const { findings } = await planTable(url);
    expect(Object.keys(findings).filter((id) => keyRules.test(id))).toEqual(
      rule === undefined ? [] : [`table.${rule}`],
    );
  });
});

const fill = (seconds: number): string =>
  `insert into inbox select gen_random_uuid(), now() - n * interval '1 s' from generate_series(${seconds}, 1, -1) n`;

test('the retention of a running table is its window', async () => {
  const tables = { inbox: 'message_id uuid primary key, received_at timestamptz not null' };
  const { url, query, remove } = await createDecoys('postgres', tables, [fill(30_000), 'analyze inbox']);
  onTestFinished(remove);
  const set = ['source.system=sqs-standard', 'horizons.replay=3d', 'horizons.deadLetter=none'];
  expect((await planTable(url, set)).findings['table.window-measured']).toContain('may still be filling');
  await query(`delete from inbox where received_at < now() - interval '6 h'; select pg_stat_force_next_flush()`);
  await query('vacuum analyze inbox');
  const { plan, figure, findings } = await planTable(url, set);
  expect(figure('inbox.rows') / 21_600).toBeCloseTo(1, 2);
  expect(plan.findings[0]).toMatchObject({ rule: 'window.not-covered', level: 'failure' });
  expect(renderText(plan)).toMatch(/✗ The window of 6 h is too short.+The dedup window is taken from the table/s);
  expect(findings['table.window-measured']).not.toContain('filling');
});

test('the retention of a printed dedup table is not taken for that of an inbox', async () => {
  const script = renderDdl(planPreset('payments-ledger'), 'postgres');
  const { url, remove } = await createDecoys('postgres', {}, [script, fill(720), 'analyze inbox']);
  onTestFinished(remove);
  const listFailures = async (delay: string) => {
    const { plan } = await planTable(url, ['source.system=kafka', `producer.upstreamHorizon=${delay}`]);
    return plan.findings.flatMap(({ rule, level }) => (level === 'failure' ? rule : []));
  };
  expect(await listFailures('10min')).toEqual([]);
  expect(await listFailures('1h')).toEqual(['window.resend-not-covered']);
});

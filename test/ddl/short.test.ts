import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { renderDdl, renderDdlFiles } from '../../src/index.ts';
import { runInMemory } from '../cli/program.ts';
import { connectPglite } from './pglite.ts';
import { planPreset } from './plans.ts';
import { statementsOf } from './statements-of.ts';
import { sampleCases } from '../sample-cases.ts';

// The conformance suites run the statements.

const presets = readdirSync('presets').flatMap((file) => /^(.+)\.yaml$/.exec(file)?.[1] ?? []);
/** The lines below the header. */
const countLines = (script: string): number => script.slice(script.indexOf('\n\n')).trim().split('\n').length;

/** Everything that makes a script longer. */
const crowded = {
  workload: { handlers: 3 },
  inbox: {
    window: '1 min',
    key: { columns: Array.from({ length: 6 }, () => ({ type: 'text' })) },
    columns: [{ type: 'jsonb' }, { type: 'bigint' }],
    indexes: [{ type: 'bigint' }, { type: 'timestamp' }],
    uniqueColumns: ['tenant', 'region', 'provider', 'account', 'object_type', 'object_id', 'event_type'],
    claim: { expiry: '5 min' },
  },
};

describe.each(['inbox-table', 'claim'])('--short --design %s', (design) => {
  test.each(sampleCases(presets, 3))('is one table and its index in at most 40 lines for %s', (preset) => {
    // The short name replaces both effects of a preset.
    const plan = planPreset(preset, { design, effect: 'update', database: 'postgres', 'effect.transactional': true });
    for (const dialect of ['postgres', 'mysql'] as const) {
      const script = renderDdl(plan, dialect, { short: true });
      expect(countLines(script)).toBeLessThanOrEqual(40);
      expect(script.replaceAll('\n-- ', ' ')).toContain('This table serves one consumer');
      expect(statementsOf(script).map((statement) => /^\w+ \w+/.exec(statement)?.[0])).toEqual([
        'CREATE TABLE',
        'CREATE INDEX',
        ...(dialect === 'postgres' ? ['ALTER TABLE'] : []),
      ]);
    }
  });

  test.each(['outbox-to-broker', 'webhook-ledger'])('fits and runs with a crowded %s', async (preset) => {
    const plan = planPreset(preset, { design, ...crowded });
    const [postgres = '', mysql = ''] = (['postgres', 'mysql'] as const).map((dialect) =>
      renderDdl(plan, dialect, { short: true, schema: 'public' }),
    );
    expect(Math.max(countLines(postgres), countLines(mysql))).toBeLessThanOrEqual(40);
    const { runScript, query } = await connectPglite();
    await runScript(postgres);
    expect((await query("SELECT 1 FROM pg_indexes WHERE schemaname = 'public'")).rows).toHaveLength(2);
  });
});

test.each(['postgres', 'mysql'] as const)(
  'a crowded script on %s has room for the note on a chosen design',
  (dialect) => {
    const { claim: _claim, ...inbox } = crowded.inbox;
    const plans = [
      planPreset('sqs-to-postgres', crowded),
      planPreset('sqs-to-postgres', { ...crowded, effect: { kind: 'external-call', transactional: false } }),
      planPreset('sqs-to-postgres', { ...crowded, inbox: { ...inbox, messagesPerTransaction: 50 } }),
      planPreset('sqs-to-postgres', { ...crowded, producer: { system: 'outbox-relay' }, provision: { shards: 2 } }),
    ];
    for (const plan of plans) {
      const script = renderDdl(plan, dialect, { short: true, schema: 'public' });
      expect(script.replaceAll('\n-- ', ' ')).toContain('To keep it, add --design');
      expect(countLines(script)).toBeLessThanOrEqual(40);
    }
  },
);

test.each(['postgres', 'mysql'] as const)('a crowded batch on %s fits too', (dialect) => {
  const { claim: _claim, ...inbox } = crowded.inbox;
  const values = { ...crowded, design: 'inbox-table', inbox: { ...inbox, messagesPerTransaction: 50 } };
  for (const preset of ['outbox-to-broker', 'webhook-ledger']) {
    const script = renderDdl(planPreset(preset, values), dialect, { short: true, schema: 'public' });
    expect(script).toContain('insert_inbox_batch(');
    expect(countLines(script)).toBeLessThanOrEqual(40);
  }
});

test('a recommended time-partitioned inbox becomes a plain table, and the script says so', async () => {
  const { code, stdout } = await runInMemory(
    'ddl --source sqs --database postgres --throughput 10000/s --stable-event-time --set inbox.messagesPerTransaction=1 --short'.split(
      ' ',
    ),
  );
  expect(code).toBe(0);
  expect(stdout.replaceAll('\n-- ', ' ')).toContain('The plan recommends: time-partitioned inbox.');
  expect(stdout).not.toContain('PARTITION');
});

test('a finding is named in the script and given in full on standard error', async () => {
  const { stdout, stderr } = await runInMemory(['ddl', '--preset', 'sqs-to-postgres', '--window', '1h', '--short']);
  expect(stdout).toContain('-- Failure (window.not-covered)');
  expect(stderr).toContain('The window of 1 h is too short');
});

test('its files have the query names of the full script', () => {
  const [schema, queries] = renderDdlFiles(planPreset('small-webhooks'), undefined, { short: true });
  expect(schema?.text.match(/^CREATE TABLE \w+/gm)).toEqual(['CREATE TABLE inbox']);
  expect(queries?.text.match(/(?<=^-- name: )\w+/gm)).toEqual([
    'begin',
    'insert_inbox_key',
    'commit',
    'clean_inbox',
    'health',
  ]);
});

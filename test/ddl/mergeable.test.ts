import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { loadProfile, type Plan, plan, renderDdl, renderDdlFiles } from '../../src/index.ts';
import { listSystems } from '../../src/systems/index.ts';
import { libraries } from '../../src/systems/libraries.ts';
import { canRun } from '../model/inspect.ts';
import { planPreset } from './plans.ts';
import { sampleCases } from '../sample-cases.ts';
import { byEffort } from '../effort.ts';

const systems = listSystems();

const dialects = ['postgres', 'mysql'] as const;
const unwrap = (text: string) => text.replaceAll(/\n(?:--| )+/g, ' ');
const planService = (values: Record<string, string>) =>
  plan(loadProfile({ values: { throughput: '50/s', database: 'postgres', ...values } }), { details: false });

/** Each statement that changes a table which the script did not create, with the text before it in its block. */
function listChanges(script: string) {
  const text = script.replaceAll(/^-- {3}(?=\S| {2,4}[A-Z])/gm, '');
  const created = script.match(/(?<=^CREATE TABLE )(?!your_table)\S+/gm) ?? [];
  return [...text.matchAll(/^ *(?:ALTER TABLE|CREATE (?:UNIQUE )?INDEX .*? ON) (\S+)[^;]*/gm)]
    .filter(([, table]) => created.every((each) => each !== table))
    .map(({ 0: sql, index }) => ({
      sql,
      before: text
        .slice(0, index)
        .split(/^DO \$|^CREATE PROCEDURE|^-- ----/m)
        .at(-1),
    }));
}

function checkScripts(planned: Plan): void {
  for (const dialect of dialects) {
    for (const upgrade of [false, true]) {
      const script = renderDdl(planned, dialect, { upgrade });
      const files = renderDdlFiles(planned, dialect, { upgrade, delimiter: false })
        .map(({ text }) => text)
        .join('\n');
      expect(script + files).not.toMatch(/docs\/|\.md\b|runbook/);
      expect(script).not.toContain('${');
      expect(files).not.toContain('DELIMITER');
      expect(/^[A-Z].*/m.exec(script)?.[0] === 'DELIMITER ;').toBe(script.includes('DELIMITER'));
      expect(script.includes('ends in "epoch"')).toBe(/\? [a-z ]+ epoch/.test(unwrap(script)));
      expect(script.includes('The DO blocks')).toBe(!upgrade && script.includes('$install$'));
      for (const { sql, before } of listChanges(script)) {
        expect(before, sql).toMatch(/SET (?:LOCAL |SESSION )?lock_(?:wait_)?timeout = '?\d/);
        // The last two have no online form.
        if (dialect === 'mysql') expect(sql).toMatch(/ALGORITHM=INSTANT|LOCK=NONE|CHECK|AUTO_INCREMENT/);
      }
      if (dialect === 'postgres') expect(script).not.toContain('?');
    }
  }
  for (const { text } of renderDdlFiles(planned, 'postgres')) {
    for (const query of text.split('-- name: ').slice(1)) {
      const parameters = /^-- Parameters: (.+)$/m.exec(query)?.[1]?.split(', ') ?? [];
      expect(query.match(/\$\d+/g) ?? []).toEqual(parameters.map((_, at) => `$${at + 1}`));
    }
  }
}

const presets = readdirSync('presets').flatMap((file) => /^(.+)\.yaml$/.exec(file)?.[1] ?? []);
const sources = systems.filter(({ roles }) => roles.includes('source')).map(({ id }) => id);
const variants: Record<string, string>[] = [
  { 'effect.kind': 'append' },
  { 'effect.kind': 'absolute' },
  { design: 'inbox-table', 'inbox.claim.expiry': '5 min' },
  { design: 'time-partitioned-inbox', 'inbox.messagesPerTransaction': '50' },
  { design: 'stored-offsets', 'inbox.messagesPerTransaction': '50' },
  { design: 'stored-offsets-only' },
  { design: 'claim' },
  { design: 'provider-key', 'effect.kind': 'external-call', 'effect.idempotencyKeyWindow': '1 d' },
];

describe('the scripts stand alone, suit migration tools and limit their lock waits', () => {
  test.each(presets)('for the preset %s', (preset) => checkScripts(planPreset(preset)));
  test.each(libraries.map(({ id }) => id))('for the library %s', (library) =>
    checkScripts(planService({ source: 'sqs', library })),
  );
  test('for a name that looks like a placeholder', () => {
    const planned = planPreset('payments-ledger');
    checkScripts({ ...planned, profile: { ...planned.profile, name: `ledger-\${stage}` } });
  });
  test.each(sources)('for the designs on %s', (source) => {
    const first = sources.indexOf(source) % variants.length;
    const plans = sampleCases([...variants.slice(first), ...variants.slice(0, first)], 4)
      .map((variant) => planService({ source, ...variant }))
      .filter(canRun);
    expect(plans.length).toBeGreaterThan(byEffort(0, 4));
    for (const planned of plans) checkScripts(planned);
    const queues = plans.filter(({ profile }) => profile.inputs.get('source.kind')?.value === 'queue');
    for (const planned of queues)
      expect(unwrap(renderDdl(planned, 'postgres'))).not.toMatch(
        /(?:one|each|retry|recreated) topic|shards|FOR ALL TABLES/,
      );
  });
});

const readTables = (script: string) =>
  script
    .match(/(?<=^CREATE TABLE )(?!consumer_source)[^;]+/gm)
    ?.join()
    .replaceAll(/\s/g, '');

// There is no short script for a handler with two effects.
const withOneEffect = presets.filter((preset) => !planPreset(preset).profile.inputs.has('effect.then'));

test.each(withOneEffect)('%s points to --short exactly if that has all its tables', (preset) => {
  for (const design of ['inbox-table', 'claim']) {
    const planned = planPreset(preset, {
      design,
      effect: { kind: 'relative', system: 'postgres', transactional: true },
    });
    const [full = '', short = ''] = [{}, { short: true }].map((options) => renderDdl(planned, 'postgres', options));
    const isSame = readTables(full) === readTables(short) && full.split('CREATE INDEX').length === 2;
    expect(unwrap(full).includes('--short is enough')).toBe(isSame);
  }
});

test.each(sources)('a client of %s that may not reset its offset is told how to start a new group', (source) => {
  const planned = planService({ source, design: 'inbox-table', window: '1 d' });
  const scripts = [
    renderDdl(planned, 'postgres'),
    renderDdl(planned, 'mysql', { short: true }),
    renderDdl(planned, 'mongodb'),
    renderDdl(planned, 'steps'),
  ];
  for (const script of scripts)
    expect(script.includes('alterConsumerGroupOffsets')).toBe(/reset=(?:none|error)/i.test(script));
});

import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execFileSync, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { PGlite } from '@electric-sql/pglite';
import type { PlanDocument } from '../../src/documents/plan.ts';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { completionRequest } from '../../src/cli/command.ts';

/** What is added: a file of its own, and a line in each registry, put before one that stands there. */
interface Addition {
  readonly file: string;
  readonly text: string;
  readonly lines: readonly (readonly [registry: string, before: string, line: string])[];
}

const additions: readonly Addition[] = [
  {
    file: 'src/systems/data/99-paper.yaml',
    text: `systems:
  - id: paper-tape
    name: Paper tape
    summary: Punched once.
    roles: [effect]
    hops: { hop1: not-applicable, hop2: not-applicable, hop3: left }
    boundary: The end of the reel.
    defaults:
      effect:
        - { path: effect.transactional, value: true, fact: punch }
        - { path: effect.transactionTime, value: 7 ms, fact: punch }
    limits: []
    costs: []
    designs: [keyed-inbox, stored-position]
    facts:
      - memory:
          punch: A row is punched at once, in 7 ms.`,
    lines: [],
  },
  {
    file: 'src/systems/paper-settings.ts',
    text: `import { directSetting, type SettingsKind } from './setting.ts';
export const paperReader: SettingsKind = { id: 'paper-reader', name: 'Paper reader', system: 'paper-tape', part: 'store',
  identifyingKeys: ['holes.per.inch', 'tape.reel'], settings: [directSetting('tape.reel', 'MB', 'inbox.memory')] };`,
    lines: [['src/systems/settings-registry.ts', '  postgresKind,\n  redisKind,', '  paperReader,']],
  },
  {
    file: 'src/model/designs/paper-ledger.ts',
    text: `import { defineColumn, defineIndex } from '../schema/layout.ts';
import { defineInsertTime } from '../tables/stated-columns.ts';
import type { TableSpec } from '../tables/table.ts';
import { effectIsTransactional } from './condition.ts';
import { coversWithin } from './coverage.ts';
import type { Design } from './design.ts';
const serial = defineColumn('serial_number', 'uuid', { use: 'key' });
const time = defineInsertTime('stamped_at');
const carbon = defineColumn('carbon_copy', 'bytes', { length: 100, nulls: 0 });
const receipts: TableSpec = {
  key: 'receiptTable', name: 'receipt', label: 'receipts', role: 'keys', from: [],
  cleanup: () => 'delete',
  steps: () => ['insert-key'],
  layOut: () => ({ columns: [serial, time, carbon], primaryKey: [serial], indexes: [defineIndex([time], { isForCleanup: true })] }),
  bindings: { insertsPerSecond: 'inbox.insertsPerSecond' },
  ids: { window: 'receiptTable.window' },
  figures: { 'table.window': { label: 'retention', unit: 's', expression: '2 * oneDay', note: 'Two days.', source: 'the auditor' } },
};
export const paperLedger: Design = {
  key: 'paperLedger', id: 'keyed-inbox', parts: ['paper'], choices: ['paper-ledger'], name: 'paper ledger',
  summary: 'Each message leaves a receipt.', uncovered: 'late messages',
  tables: [receipts],
  passes: coversWithin('receiptTable.window'),
  conditions: (context) => [effectIsTransactional(context, 'keyed-inbox')],
  drawback: () => 'Stores {receiptTable.bytes}.',
  explain: 'inbox',
};`,
    lines: [
      ['src/model/designs/index.ts', '  atMostOnce,\n  atLeastOnce,', '  paperLedger,'],
      ['src/model/inputs/design.ts', "  'provider-key',\n  'stored-offsets',", "  'paper-ledger',"],
    ],
  },
  {
    file: 'src/model/rules/paper.ts',
    text: `export const paperRules = [{ id: 'paper.jam', level: 'failure', when: 'There is paper.',
  check: () => ({ message: 'The paper is jammed.', figures: ['inbox.rows'], advice: 'Open the lid.' }) }] as const;`,
    lines: [['src/model/rules/index.ts', '  ...windowRules,', '  ...paperRules,']],
  },
  {
    file: 'src/report/telegram.ts',
    text: `import type { Plan } from '../model/index.ts';
export const renderTelegram = ({ recommendation }: Plan) => \`\${recommendation.name} STOP\\n\`;`,
    lines: [
      [
        'src/cli/output/formats.ts',
        '  chart: {',
        "  telegram: { purpose: 'for a wire', extensions: ['wire'], renderers: { plan: async () => { const { renderTelegram } = await import('../../report/telegram.ts'); return ({ plan }) => renderTelegram(plan); } } },",
      ],
    ],
  },
  {
    file: 'src/tools/settings/readers/tape.ts',
    text: `import { readProperties } from './properties.ts';
export const readTape = (text: string, file: string) => readProperties(text.replaceAll('~', '='), file);`,
    lines: [
      [
        'src/tools/settings/syntax.ts',
        "  redis: {\n    title: 'redis.conf'",
        "  tape: { title: 'punched tape', extensions: ['tape'], read: async (text, file) => (await import('./readers/tape.ts')).readTape(text, file) },",
      ],
    ],
  },
  {
    file: 'src/cli/commands/ring.ts',
    text: `import { command } from '../command.ts';
export const ring = command({ positionals: {}, flags: {}, examples: [], run: (_args, io) => { io.stdout.write('rings\\n'); return 0; } });`,
    lines: [
      [
        'src/cli/commands/index.ts',
        '  check: {\n    line',
        "  ring: { line: 'ring', group: 'Reference', summary: 'Ring a bell.', load: async () => (await import('./ring.ts')).ring },",
      ],
    ],
  },
  {
    file: 'src/model/stores/clay.ts',
    text: `import { sqlite } from './sqlite.ts';
export const clay = { ...sqlite, id: 'clay', aliases: ['tablet'], name: 'Clay tablets' } as const;`,
    lines: [['src/model/stores/index.ts', '  postgres,\n  mysql,', '  clay,']],
  },
];

const root = fileURLToPath(new URL('../..', import.meta.url));
const copy = mkdtempSync(join(tmpdir(), 'extended-'));
afterAll(() => rmSync(copy, { recursive: true }));

/** What the extended program prints. */
function run(...argv: readonly string[]): string {
  const { stdout, stderr } = spawnSync(process.execPath, [join(copy, 'bin/dedup-planner.js'), ...argv], {
    cwd: copy,
    encoding: 'utf8',
  });
  return stdout + stderr;
}

const example = ['--preset', 'payments-ledger'];

beforeAll(() => {
  for (const folder of ['src', 'presets', 'scripts', 'bin', 'cases', 'prices'])
    cpSync(join(root, folder), join(copy, folder), { recursive: true });
  for (const file of ['package.json', 'tsconfig.json']) cpSync(join(root, file), join(copy, file));
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  for (const { file, text, lines } of additions) {
    writeFileSync(join(copy, file), text);
    const names = [...text.matchAll(/export const (\w+)/g)].map(([, name = '']) => name);
    for (const [registry, before, line] of lines) {
      const path = join(copy, registry);
      const old = readFileSync(path, 'utf8');
      expect(old, registry).toContain(before);
      const imported = names.find((name) => line.includes(`${name},`) && !line.includes('import('));
      const from = `./${file.slice(file.lastIndexOf('/') + 1)}`;
      const head = imported === undefined ? '' : `import { ${imported} } from '${from}';\n`;
      writeFileSync(path, head + old.replace(before, `${line}\n${before}`));
    }
  }
  execFileSync(process.execPath, ['scripts/build.mjs'], { cwd: copy });
});

describe('one file and one line in the registry add', () => {
  it('a system: to the list, to profiles with its defaults, to the settings that are read, and to completion', () => {
    expect(run('systems')).toContain('paper-tape');
    expect(run('systems', 'show', 'paper-tape')).toContain('Paper tape');
    expect(run('plan', ...example, '--set', 'effect.system=paper-tape')).toContain('→ Paper tape');
    expect(run('plan', '--throughput', '5/s', '--set', 'effect.system=paper-tape', '--full')).toMatch(
      /Defaults of paper-tape:[^•]*effect\.transactionTime\s+7 ms/,
    );
    writeFileSync(join(copy, 'reader.properties'), 'holes.per.inch=10\ntape.reel=5\n');
    expect(run('settings', 'reader.properties')).toMatch(/paper-reader[^]*tape\.reel +5\.24288 MB +inbox\.memory/);
    expect(run(completionRequest, 'systems', 'show', 'paper')).toContain('paper-tape');
  });

  describe('a design with a table of its own, which', () => {
    const flags =
      '--source queue --database postgres --throughput 100/s --set horizons.redelivery=1h --design paper-ledger'.split(
        ' ',
      );
    const planWith = (...more: string[]): PlanDocument =>
      JSON.parse(run('plan', ...flags, ...more, '--format', 'json'));
    // 52 rows of 156 B per page, a random 28-byte key entry and an ascending 20-byte time entry, each with its bloat.
    const bytes = 17_280_000 * ((8192 / 52) * 1.2 + 40.98 * 1.438 + 22.41 * 1.5);

    it('is sized and priced', () => {
      const { figures } = planWith('--cost', 'aws-rds');
      expect((figures['provision.dataBytes']?.value ?? 0) / bytes).toBeCloseTo(1, 3);
      expect(figures['provision.writesPerSecond']?.value).toBe(200);
      expect(figures['cost.storage']?.value).toBeCloseTo((2 * 1.2 * bytes * 0.115) / 2 ** 30, 2);
    });

    it('is checked', () => {
      const withDisk = (factor: number) => planWith('--set', `inbox.freeDisk=${Math.round(bytes * factor)}B`);
      expect(withDisk(1.01).review?.verdict).toBe('recommended');
      const { review, findings } = withDisk(0.99);
      expect(review?.verdict).toBe('over-capacity');
      expect(findings.find(({ rule }) => rule === 'inbox.disk-fills-first')).toMatchObject({
        concerns: { design: 'paper-ledger' },
        fix: { options: [[{ input: 'inbox.freeDisk' }]] },
      });
    });

    it('is reported', () => {
      expect(run('plan', ...flags)).toMatch(/→ receipts +17,280,000/);
      expect(run('plan', ...example, '--full')).toMatch(/• paper ledger; inbox table: /);
      expect(run('plan', ...flags, '--format', 'html')).toContain('Your design: paper ledger');
      expect(run('explain', 'design.paperLedger.rows', ...flags)).toContain('17,280,000 rows');
      expect(run('formulas')).toContain('`receiptTable.maxBytes`');
    });

    it('is printed as SQL that rejects a duplicate and cleans up', async () => {
      run('ddl', ...flags, '--output', 'paper.sql');
      const script = readFileSync(join(copy, 'paper.sql'), 'utf8');
      const insert = /INSERT INTO receipt[^;]*/.exec(script)?.[0].replaceAll('--', '') ?? '';
      const database = await PGlite.create();
      try {
        await database.exec(script);
        const insertAfter = async (hours: number) => {
          await database.query(`UPDATE receipt SET stamped_at = now() - interval '${hours} hours'`);
          await database.query('CALL clean_receipt(now())');
          return (await database.query(insert, ['1'.repeat(32)])).affectedRows;
        };
        expect([await insertAfter(0), await insertAfter(47), await insertAfter(49)]).toEqual([1, 0, 1]);
      } finally {
        await database.close();
      }
    });
  });

  it('a rule: to the findings, their list and the reports of a pipeline', () => {
    expect(run('plan', ...example)).toContain('✗ The paper is jammed.');
    expect(run('rules')).toContain('paper.jam');
    expect(run('check', 'preset:payments-ledger', '--format', 'junit')).toContain('finding paper.jam');
    expect(run('check', 'preset:payments-ledger', '--format', 'sarif')).toContain('"ruleId": "paper.jam"');
  });

  it('a format: to the commands that support it, help, completion and the known file extensions', () => {
    expect(run('plan', ...example, '--format', 'telegram')).toContain('STOP');
    expect(run('plan', '--help')).toContain('telegram for a wire');
    expect(run(completionRequest, 'plan', '--format', 'tele')).toContain('telegram');
    run('plan', ...example, '--output', 'plan.wire');
    expect(readFileSync(join(copy, 'plan.wire'), 'utf8')).toContain('STOP');
  });

  it('a syntax of settings files: to what is read and to help', () => {
    writeFileSync(
      join(copy, 'consumer.tape'),
      'bootstrap.servers~kafka:9092\ngroup.id~orders\nmax.poll.interval.ms~60000\n',
    );
    const read = run('settings', 'consumer.tape', '--format', 'json');
    expect(read).toContain('"syntax": "tape"');
    expect(read).toMatch(/"input": "consumer\.pollInterval",\s+"value": 60/);
    expect(run('settings', '--help').replaceAll(/\s+/g, ' ')).toContain('punched tape');
  });

  it('a command: to the program, its help and completion', () => {
    expect(run('ring')).toBe('rings\n');
    expect(run('--help')).toContain('Ring a bell.');
    expect(run()).toContain('Ring a bell.');
    expect(run(completionRequest, 'ri')).toContain('ring');
  });

  it('a store: to the row size, the profile schema, completion, and the output of ddl', () => {
    const flags = ['--set', 'inbox.key.type=uuid', '--throughput', '1/s'];
    const ofStore = (name: string) =>
      run('explain', 'inbox.bytesPerRow', '--full', '--set', `inbox.store=${name}`, ...flags);
    expect(ofStore('tablet').split('\n')[0]).toBe(ofStore('sqlite').split('\n')[0]);
    expect(ofStore('tablet')).toMatch(/^Bytes per row: \d.*\(inbox\.bytesPerRow\)$/m);
    expect(run('schema', 'profile')).toContain('"clay"');
    expect(run(completionRequest, 'plan', '--set', 'inbox.store=cl')).toBe('inbox.store=clay\n');
    expect(run('ddl', ...flags, '--set', 'inbox.store=clay')).toContain(
      'There is no code for this design on Clay tablets',
    );
    expect(run('plan', ...flags, '--set', 'inbox.store=wax', '--full')).toMatch(/one of clay, postgres/);
  });
});

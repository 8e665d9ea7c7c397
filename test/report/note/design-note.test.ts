import { describe, expect, it } from 'vitest';
import { presetNames } from '../../../src/files/profile-files.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { sampleCases } from '../../sample-cases.ts';
import { listCalculations, listWrongLines, readNoteProfile } from './reader.ts';

const kafka = '--source kafka --database postgres';
const six =
  '--throughput 2000/s --partitions 24 --commit-interval 5s --rebalance-rate 20/day --retry-rate 0.05% --row-size 120B --window 7d';

async function writeNote(flags: string, files: Record<string, string> = {}): Promise<string> {
  const { stdout, stderr, code } = await runInMemory(['plan', ...flags.split(' '), '--format=markdown'], {
    cwd: folderWith(files),
  });
  expect(code, stderr).toBeLessThan(2);
  return stdout;
}

const readSection = (note: string, title: string) => note.split('### ').find((each) => each.startsWith(title)) ?? '';

it('has the arithmetic of the worked example', async () => {
  const note = await writeNote(six);
  expect(listCalculations(note).slice(0, 3)).toEqual([
    '- Producer retries: 0.05% × 172,800,000 msg/day (2,000 msg/s) = 86,400 msg/day',
    '- Rebalances: 20/day × 2,000 msg/s × 5 s ÷ 2 = 100,000 msg/day',
    '- Inbox table: 2,000 msg/s × 7 d × 120 B/row = 145 GB',
  ]);
  expect(listWrongLines(note.replace('× 7 d', '× 6 d'))).toHaveLength(1);
  // 20 GB ÷ 7 d ÷ 120 B, and 20,000 msg/s × 6 h × 1.1 × 120 B
  expect(readSection(note, 'Thresholds')).toMatch(
    /Below 276 msg\/s, .* inbox table.*20,000 msg\/s.*57 GB for a window of 6 h/s,
  );
  expect(readSection(note, 'Alternatives')).toMatch(
    /inbox table:\*\* Needs 145 GB.*broker transactions:.*only if the effect is a write to the same cluster/s,
  );
});

it('says which numbers were not stated', async () => {
  expect(await writeNote(`${kafka} --throughput 800/s`)).toMatch(
    /5 s \(default `commit-interval`\) ÷ 2 = 2,000 msg.*7 d \(default `window`\) × \d+ B\/row \(estimated\)/s,
  );
});

it.each([
  ['a negligible crash on a log', kafka],
  ['a negligible crash on a queue', '--source sqs --processing-time 100ms --instances 4'],
  ['negligible causes', `${kafka} --retry-rate 0.01% --rebalance-rate 1/day`],
  ['a cause that is capped at the throughput', '--source sqs --crash-rate 20/day'],
])('has no arithmetic for %s', async (_, flags) => {
  const section = readSection(await writeNote(`${flags} --throughput 2/day`), 'Duplicates');
  expect(section).toMatch(/per (?:day|crash)/);
  expect(section).not.toContain(' = ');
});

it('names the limit that ten times the load exceeds', async () => {
  const note = await writeNote(`${kafka} --throughput 100/s --design inbox --row-size 200B --set inbox.freeDisk=50GB`);
  expect(readSection(note, 'Thresholds')).toMatch(/Your design .* 121 GB .* adds a failure: The disk/);
  expect(readSection(note, 'Alternatives')).not.toContain('**inbox table:');
});

it("does not hold ten times the load against today's measurements", async () => {
  const note = await writeNote(
    `${kafka} --throughput 100/s --design inbox --window 7d --set inbox.measured.rows=60480000 --set inbox.measured.bytes=12GB`,
  );
  expect(note).toContain('198 B/row (from the measurement) = 12 GB');
  expect(readSection(note, 'Thresholds')).toMatch(/takes 120 GB for a window of 7 d\.\s*$/);
});

it('draws no cap as a cause', async () => {
  const note = await writeNote(
    '--source sqs --database postgres --throughput 120/s --crash-rate 4/day --processing-time 40ms --instances 8',
  );
  expect(readSection(note, 'Message flow').match(/[\w ]+: [\d,.]+ msg\/day/g)).toEqual(['Consumer crash: 2.4 msg/day']);
});

describe('the profile in the note', () => {
  const prices = { 'prices.yaml': 'services: {aws-rds: {prices: {storage: 1}}}' };
  const files = {
    ...prices,
    'base.yaml': 'source: sqs\ndatabase: postgres\ndescription: Books invoices.',
    'own.yaml': 'extends: base.yaml\nthroughput: 40/s\nfrom: queue.tf',
    'queue.tf': 'resource "aws_sqs_queue" "q" {\n  message_retention_seconds = 1209600\n}\n',
    'inbox.sql': 'CREATE TABLE inbox (id uuid PRIMARY KEY, body text, received_at timestamptz DEFAULT now());',
    'measured.yaml': 'extends: base.yaml\nthroughput: 9/s\ninbox: {measured: {rows: 1000000, bytes: 900 MB}}',
  };

  it.each([
    six,
    'own.yaml --cost aws-rds --prices prices.yaml',
    'own.yaml --from inbox.sql --window 14d',
    'measured.yaml --row-size 400B',
    `${kafka} --throughput 100/s..900/s --samples 100 --seed 7`,
    ...sampleCases(presetNames(), 7).map((name) => `--preset ${name} --window 1h`),
  ])('reproduces %s with the printed command', async (flags) => {
    const note = await writeNote(flags, files);
    const command = /`dedup-planner plan (service.*?)`/.exec(note)?.[1] ?? '';
    const again = await writeNote(command, { ...prices, 'service.yaml': readNoteProfile(note) });
    for (const title of ['Duplicates', 'Comparison', 'Size', 'Thresholds'])
      expect(readSection(again, title)).toBe(readSection(note, title));
    expect(note).not.toContain('not exact');
    expect(listWrongLines(note)).toEqual([]);
  });

  it('keeps the figures, and says what it cannot reproduce', async () => {
    const note = await writeNote('measured.yaml --row-size 100B', files);
    expect(note).toContain('not exact: it drops the warning store.row-far-above-model.');
  });

  it('comes with the description and the values of a preset', async () => {
    expect(await writeNote('own.yaml', files)).toMatch(/^## .*\n\nBooks invoices\.\n/);
    expect(readSection(await writeNote('--preset payments-ledger'), 'Inputs')).toContain('`rebalance-rate` 20/day');
  });

  it("keeps a user's text inside its fence", async () => {
    const reason = '``` <script>';
    const note = await writeNote('a.json', {
      'a.json': JSON.stringify({ throughput: '1/s', accept: [{ rule: 'inputs.missing', reason }] }),
    });
    expect(note).toContain('\n````yaml\n');
    expect(note.replace(readNoteProfile(note), '')).not.toContain('<script>');
  });
});

import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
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

it('says which sections count the duplicates after a fix', async () => {
  // The fix adds instances, so that a rebalance moves fewer partitions.
  const service =
    '--source kafka --database postgres --throughput 900/s --peak 4 --partitions 36 --rebalance-rate 12/day';
  const listTitles = async (instances: number) =>
    (await writeNote(`${service} --processing-time 6ms --instances ${instances}`)).match(
      /(?<=^### )(?:Other alt|Message).+/gm,
    );
  expect(await listTitles(12)).toEqual(['Other alternatives, with the fix', 'Message flow, with the fix']);
  expect(await listTitles(36)).toEqual(['Other alternatives', 'Message flow']);
});

it('opens with the parts of the summary, before the first section heading', async () => {
  const [opening = ''] = (await writeNote(six)).split('### ');
  expect(opening.match(/^(?:Workload|✓ \*\*Recommended|\| D[\w ]+|\*\*[\w ]+)/gm)).toEqual([
    'Workload',
    '✓ **Recommended',
    '| Duplicates per day ',
    '| Design ',
    ...['Why', 'Decide', 'Provision', 'Safe if', 'Assumed'].map((label) => `**${label}`),
  ]);
  expect(opening).not.toMatch(/20%|per partition/);
});

it('has the arithmetic of the worked example', async () => {
  const note = await writeNote(six);
  expect(listCalculations(note)).toEqual([
    '- Producer retries: 0.05% × 172,800,000 msg/day (2,000 msg/s) = 86,400 msg/day',
    '- Rebalances: 20/day × 2,000 msg/s × 5 s ÷ 2 = 100,000 msg/day',
    '- Inbox table, your 7 d: 2,000 msg/s × 7 d × 120 B/row = 145 GB',
    '- Partitioned inbox: 2,000 msg/s × (7 d + 1 d (expired rows)) × 120 B/row = 166 GB',
    '- Stored offsets alone: 24 rows (24 partitions) × 120 B/row = 2.88 kB',
    '- Offsets + dedup table: 2,000 msg/s × 1 d × (1 + 10% (expired rows)) × 120 B/row = 22.8 GB',
    '- Disk to provision: 22.8 GB × (1 + 20% (headroom)) = 27.4 GB',
  ]);
  expect(listWrongLines(note)).toEqual([]);
  expect(listWrongLines(note.replace('× 7 d', '× 6 d'))).toHaveLength(1);
  // An inbox is small up to 1,000 rows/s, and 20,000 msg/s × 1 d × 1.1 × 120 B
  expect(readSection(note, 'Thresholds')).toMatch(
    /resend delay is above .*Below a mean of 1,000 msg\/s, .* inbox table.*20,000 msg\/s.*228 GB for a window of 1 d/s,
  );
  // 2,000 msg/s × 1 d × 120 B
  expect(readSection(note, 'Other alternatives')).toContain('an inbox table needs 20.7 GB');
  expect(readSection(note, 'Comparison with the inbox table')).toContain('takes 145 GB instead of 22.8 GB');
  // 2,000 msg/s × 120 B is below 1 GB per hour, and twice as much is above.
  expect(await writeNote(six.replace('2000/s', '4000/s'))).toContain('in an outage, so add 1.73 GB per hour');
  expect(readSection(note, 'Other assumptions')).toContain('83.3 msg/s per partition');
});

it('names the designs that do not apply in one sentence, without the names of inputs', async () => {
  const flags = '--source sqs --database postgres --throughput 15/s --stable-event-time';
  const sentences = readSection(await writeNote(flags), 'Appendix').match(/^These designs do not apply.*/gm);
  expect(sentences).toEqual([
    expect.stringMatching(/^[^.]*broker transactions[^.;]*of handler\)[^.]*stored offsets[^.;]*in the source\)\.$/),
  ]);
  expect(sentences?.[0]).not.toMatch(/--|[a-z]\.[a-z]/);
});

it('blames the function, not the source, if stored offsets need a consumer that can seek', async () => {
  const flags = '--source kinesis --database postgres --throughput 800/s --set consumer.framework=lambda';
  expect(readSection(await writeNote(flags), 'Appendix')).toContain('; stored offsets (not in a serverless function)');
});

it('derives the disk from the size, an outage and the peak', async () => {
  const flags = '--throughput 1000/s --row-size 100B --design offsets --resend-window 1h --peak 3x';
  // An outage of 1 h takes another hour to drain at twice the rate.
  expect(listCalculations(await writeNote(`${flags} --outage 1h --set consumer.drainRate=2000/s`)).slice(-2)).toEqual([
    expect.stringMatching(/^- Rows added by an outage: .* = 7,200,000 rows$/),
    expect.stringMatching(/: \(396 MB \+ 7,200,000 rows × 100 B\/row\) × 3 \(traffic at peak\) .* = 4\.02 GB$/),
  ]);
});

it.each([
  ['a claim', '--source sqs --database postgres --effect call'],
  ['keys in another store', `${kafka} --design inbox --store redis`],
])('shows missed duplicates as unknown, not 0, if the crash rate is unknown with %s', async (_, flags) => {
  expect(await writeNote(`${flags} --throughput 15/s`)).toContain('Missed duplicates</b><br><b>unknown');
});

it('says which numbers were not stated', async () => {
  expect(await writeNote(`${kafka} --throughput 800/s`)).toMatch(
    /5 s \(default `commit-interval`\) ÷ 2 = 2,000 msg.*7 d \(default `source-retention`\) \+ 7 d .* × \d+ B\/row \(estimated\)/s,
  );
});

it.each([
  ['a negligible crash on a log', kafka],
  ['a negligible crash on a queue', '--source sqs --processing-time 100ms --instances 4'],
  ['negligible causes', `${kafka} --retry-rate 0.01% --rebalance-rate 1/day`],
  ['a cause that is capped at the throughput', '--source sqs --crash-rate 20/day'],
])('has no arithmetic for %s', async (_, flags) => {
  const note = await writeNote(`${flags} --throughput 2/day`);
  expect(note).toMatch(/Duplicates.*per (?:day|crash)/);
  expect(listCalculations(note).filter((line) => / msg(?:\/day)?$/.test(line))).toEqual([]);
});

it('names the limit that ten times the load exceeds', async () => {
  const note = await writeNote(`${kafka} --throughput 100/s --design inbox --row-size 200B --set inbox.freeDisk=50GB`);
  expect(readSection(note, 'Thresholds')).toMatch(/Your design .* 242 GB .* adds a failure: The disk/);
  expect(readSection(note, 'Alternatives')).not.toContain('**inbox table:');
});

it('does not apply the measured size of the current table to ten times the load', async () => {
  const note = await writeNote(
    `${kafka} --throughput 100/s --design inbox --window 7d --set inbox.measured.rows=60480000 --set inbox.measured.bytes=12GB`,
  );
  expect(note).toContain('198 B/row (from the measurement) = 12 GB');
  expect(readSection(note, 'Thresholds')).toMatch(/takes 120 GB for a window of 7 d\.\s*$/);
});

it('does not show a cap on duplicates as a cause in the message flow', async () => {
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
    const profile = readNoteProfile(note);
    const again = await writeNote(command, { ...prices, 'service.yaml': profile });
    const figures = /^(?:\||\*\*(?:Duplicates|Size|Provision):).*/gm;
    expect(again.match(figures)).toEqual(note.match(figures));
    expect(readSection(again, 'Arithmetic')).toBe(readSection(note, 'Arithmetic'));
    // The thresholds say when the planner would choose otherwise, which it does not for a value that is stated.
    const unpinned = profile.replaceAll(/^.* # chosen by the planner.*$/gm, '');
    const open = await writeNote(command, { ...prices, 'service.yaml': unpinned });
    expect(readSection(open, 'Thresholds')).toBe(readSection(note, 'Thresholds'));
    expect(note).not.toContain('not exact');
    expect(listWrongLines(note)).toEqual([]);
  });

  it.each([
    [six, { design: 'stored-offsets', 'resend-window': '1 d' }],
    [
      '--source sqs --database postgres --throughput 10000/s --window 7d --stable-event-time',
      { design: 'time-partitioned-inbox', window: '7d', 'partition-interval': '1 h', 'stable-event-time': true },
    ],
  ])('states what the planner chose for %s', async (flags, choices) => {
    expect(parse(readNoteProfile(await writeNote(flags)))).toMatchObject(choices);
  });

  it('says which findings the printed profile cannot reproduce', async () => {
    const note = await writeNote('measured.yaml --row-size 100B', files);
    expect(note).toContain('not exact: it drops the warning store.row-far-above-model.');
  });

  it('comes with the description and the values of a preset', async () => {
    expect(await writeNote('own.yaml', files)).toMatch(/^## .*\n\nBooks invoices\.\n/);
    expect(readSection(await writeNote('--preset payments-ledger'), 'Appendix')).toContain('`rebalance-rate` 20/day');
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

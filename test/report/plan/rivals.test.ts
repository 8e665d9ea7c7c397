import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { PlanDocument } from '../../../src/index.ts';
import { printMoney } from '../../../src/units/money.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';

const run = async (line: string, files = {}) =>
  (await runInMemory(line.split(' '), { cwd: folderWith(files) })).stdout.replaceAll(/\s+/g, ' ');
const readJson = async (flags: string, files = {}): Promise<Required<PlanDocument>> =>
  JSON.parse(await run(`plan ${flags} --json`, files));

const kafka = '--source kafka --database postgres --throughput';
const mysql = '--source kafka --database mysql --throughput 2000/s --cost aws';
const redis = '--source kinesis --database redis --throughput 2000/s --cost aws';
const sqs = '--source sqs --database postgres --throughput';
const profile = 'source: kafka\ndatabase: postgres\nthroughput: 800/s\nwindow: 7d\n';

describe('the rows of the design comparison', () => {
  it.each(['text', 'markdown', 'html'])('have both inboxes, IOPS and the end of each window in %s', async (format) => {
    const text = (await run(`plan ${kafka} 2000/s --replay 7d --format ${format}`)).replaceAll(
      /(?:<[^<>]*>|[|\s])+/g,
      ' ',
    );
    expect(text).toContain('hourly partitioned inbox 1,209,600,000 185 GB 580 7 d 7 d');
    expect(text).toContain('39.6 GB 2,200 all 1 d');
    expect(text).toContain(
      'Compared with the partitioned inbox, it does not rely on event times and saves 145 GB, but takes 1,600 more IOPS.',
    );
  });

  it.each([
    ['', []],
    [' --window 7d', [{ kind: 'late', id: 'window', text: 'resends after 1 d' }]],
  ])('list missed causes in JSON only if the stated window is too short: "%s"', async (flag, misses) => {
    const { summary } = await readJson(`${kafka} 2000/s${flag}`);
    const inbox = { misses: [] };
    expect(summary.comparison).toMatchObject([inbox, {}, { recommended: true, misses }, inbox]);
  });

  // A Bloom filter needs -ln(p) / ln(2)² bits per key, and a cuckoo filter is 95% full.
  it.each([
    ['Bloom', 'redis', 'bloom.errorRate=1%', -Math.log(0.01) / Math.LN2 ** 2],
    ['cuckoo', 'postgres', 'cuckoo.fingerprint=16', 16 / 0.95],
  ])('show a stated %s filter on %s', async (name, database, setting, bits) => {
    const flags = `--source kafka --database ${database} --throughput 200M/day --window 1d --set inbox.${setting}`;
    expect(Number((await readJson(flags)).summary.size) / ((200e6 * bits) / 8)).toBeCloseTo(1, 3);
    expect((await run(`plan ${flags}`)).match(/as stated: \w+/g)).toEqual([`as stated: ${name}`]);
  });

  it('are followed in the full report by the inbox with the short window, unless replays need more', async () => {
    const { summary } = await readJson(`${kafka} 2000/s --design inbox-table --window 1d --replay 1d`);
    expect(summary.safe).toBe(true);
    expect(await run(`plan ${kafka} 2000/s --full`)).toContain(
      `an inbox table needs ${Number((Number(summary.size) / 1e9).toFixed(1))} GB`,
    );
    expect(await run(`plan ${kafka} 2000/s --replay 2d --full`)).not.toContain('If no replay');
  });
});

describe('a stated design that is correct', () => {
  it.each([
    [`${kafka} 2000/s --resend-delay 5d --design time-partitioned-inbox --window 7d`, 'partitioned inbox'],
    [`${kafka} 2.4/s --design offsets --window 14d`, 'offsets + dedup table'],
    [`${mysql} --design time-partitioned-inbox`, 'partitioned inbox'],
    ['--preset small-webhooks', 'inbox table'],
  ])('is marked with the arrow, and no other design is recommended: %s', async (flags, name) => {
    const text = (await run(`plan ${flags}`)) + (await run(`plan ${flags} --format markdown`));
    expect(text).toContain(`→ ${name} `);
    // The ddl command repeats the user's own flags.
    expect(text.replace(`Next: dedup-planner ddl ${flags} `, '')).not.toMatch(
      /Recommended|Otherwise recommended|--design/,
    );
    expect((await readJson(flags)).summary.comparison).toContainEqual(
      expect.objectContaining({ recommended: true, stated: false }),
    );
  });

  it('gets a suggestion to change if another design needs no table', async () => {
    expect(await run(`plan ${kafka} 2000/s --effect upsert --design inbox`)).toMatch(
      /Decide Can you change the design\? .* needs no table: --design natural-idempotence/,
    );
  });
});

describe('resend-window', () => {
  it.each([
    ['resend-window: 2h', ''],
    ['resend-window: 2h', ' --window 3d'],
    ['', ' --resend-window 2h'],
    ['', ' --resend-window 2h --window 3d'],
    ['inbox.shortWindow.length: 2h', ''],
    // Released commands override the path in this way.
    ['inbox.shortWindow.length: 3d', ' --window 2h'],
  ])('is 2 h with "%s" in the profile and "%s"', async (line, flags) => {
    const { summary } = await readJson(`a.yaml${flags}`, { 'a.yaml': `${profile}design: offsets\n${line}` });
    expect(summary.window).toBe(7200);
  });

  it('is what a saved profile, diff and sweep show as running', async () => {
    const cwd = folderWith();
    await runInMemory(`plan ${kafka} 2000/s --window 7d -o a.yaml`.split(' '), { cwd });
    const saved = readFileSync(join(cwd, 'a.yaml'), 'utf8');
    expect(saved).toMatch(/^window: 7d # sizes only an inbox.*^resend-window: 1 d/ms);
    const files = { 'a.yaml': saved, 'b.yaml': saved.replace('7d', '3d') };
    for (const line of [
      'diff a.yaml b.yaml',
      'sweep a.yaml --vary window=3d..7d',
      `sweep ${kafka} 2000/s --vary window=3d..7d`,
    ])
      expect(await run(line, files)).toMatch(/keeps keys for 1 d \(-*resend-window\)/);
  });
});

describe('a large saving', () => {
  it.each([
    [`${redis} --window 7d`, '--window 2d', '--window 2d'],
    [
      `${sqs} 3000/s --design inbox --stable-event-time=false --cost aws`,
      'A UUIDv7 as the id (--key-order time-ordered)',
      '--key-order time-ordered',
    ],
  ])('for %s quotes the bill of a safe plan with that change', async (flags, words, change) => {
    const { summary, cost } = await readJson(`${flags} ${change}`);
    const text = await run(`plan ${flags}`);
    expect(summary.safe).toBe(true);
    expect(text).toContain(`${words} lowers the bill to ${printMoney(Number(cost.totalMonthly))}`);
    expect(text.match(/lowers/g)).toHaveLength(1);
  });

  it('can be another billing mode', async () => {
    const flags = '--source sqs --database dynamodb --throughput 1500/s --cost aws';
    const { cost } = await readJson(`${flags}-dynamodb-provisioned`);
    expect(await run(`plan ${flags}`)).toContain(
      `provisioned) lowers the bill to ${printMoney(Number(cost.totalMonthly))}`,
    );
  });

  it.each([`${kafka} 50/s`, `${kafka} 50/s --cost aws`, '--source stripe --database postgres --throughput 2000/s'])(
    "is left out if it is small, or not the user's to make: %s",
    async (flags) => {
      expect(await run(`plan ${flags}`)).toMatch(/^(?!.*lowers).*✓/);
    },
  );
});

it.each(['redis', 'mysql'])('%s has the price of its whole bill if it holds only keys', async (store) => {
  const flags = `${sqs} 120/s --store ${store} --cost aws`;
  const { summary, cost } = await readJson(flags);
  expect(summary.cost).toBe(cost.totalMonthly);
  expect(cost.services).toContainEqual(expect.objectContaining({ service: cost.service, price: summary.cost }));
  expect(await run(`plan ${flags}`)).toContain(printMoney(Number(summary.cost)));
});

it.each([
  [
    mysql,
    /size bill replays .* \$536 .* \$980 .* Compared with the partitioned inbox, .* but takes \$444 more a month\..* The bill is \$980 a month .* \$448 without dedup/,
  ],
  [
    '--preset payments-ledger --design inbox --full',
    /Saving .*A UUIDv7 as the id \(--key-order time-ordered\) lowers the IOPS to 510\./,
  ],
  [`${kafka} 2000/s --resend-delay 10min`, /dedup table, if a resend \(.*?\) comes within 12 min/],
  [
    '--source kinesis --database mysql --throughput 1500/s --resend-delay 8min',
    /dedup table, if resends and retries together delay a duplicate by at most 12 min/,
  ],
  [
    `${sqs} 900/s --redrive 7d --stable-event-time --cost aws`,
    /monthly bill .* \$358 .* \$353 .* The bill is \$358 a month .* \$329 without dedup/,
  ],
  [`${kafka} 15000/s --design inbox`, /: --stable-event-time --design time-partitioned-inbox --partition-interval 1h /],
  ['--source sqs --database redis --throughput 10000/s', /^(?!.*on disk).*the same hash tag/],
  [`${kafka} 3000/s --window 1h`, /inbox table, your 1 h .* 1 h 1 h hourly partitioned inbox .* 14 d 14 d\*/],
  [`${kafka} 3000/s --window 1h`, /How late can a resend come\? 1 h follows from your window\./],
  ['--source kafka --database postgres', /comes within 1 d, which is assumed/],
  [
    '--throughput 2000/s --stable-event-time --full',
    /time-partitioned inbox: Stores [^•]* The recommended design catches older replays.* the recommendation depends on: /,
  ],
  [
    '--source sqs --database mongodb --throughput 50/s --design time-partitioned-inbox --window 1h',
    /not supported by MongoDB/,
  ],
  [
    `${sqs} 120/s --crash-rate 4/day --processing-time 40ms --instances 8 --format markdown`,
    /^(?!.*Most duplicates|.*at most).*at least 2\.4/,
  ],
  [
    '--source rabbitmq --database postgres --throughput 10/s --library wolverine',
    /^(?!.*autoAck).*Publish persistent messages .* with publisher confirms/,
  ],
  [
    '--source rabbitmq --database postgres --throughput 10/s --set practices.progress=after-effect --set source.deadLetters=true',
    /^(?!.*autoAck).*Publish persistent messages .* with publisher confirms/,
  ],
  [`${kafka} 10/s --library eventuate`, /^(?!.*enable\.auto\.commit).*Safe if/],
  [`${kafka} 10/s --library camel`, /enable\.auto\.commit/],
])('the plan of %s matches %s', async (flags, pattern) => {
  expect(await run(`plan ${flags}`)).toMatch(pattern);
});

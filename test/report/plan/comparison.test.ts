import { describe, expect, it } from 'vitest';
import { loadProfile, plan, renderJson, renderMarkdown, renderText } from '../../../src/index.ts';
import { compareDesigns, intervalInput, nameChoice, readHeadline, summarize } from '../../../src/model/index.ts';
import { inputAt, inputs } from '../../../src/model/inputs/index.ts';
import { withValues } from '../../../src/model/inputs/profile.ts';
import { answerOf } from '../../../src/report/answer/index.ts';
import { renderCard } from '../../../src/report/html/card.ts';
import { listSystems } from '../../../src/systems/index.ts';
import { printEstimate } from '../../../src/units/index.ts';
import { runInMemory } from '../../cli/program.ts';
import type { Given } from '../../model/given.ts';
import { combine, rotateCases, sampleCases, selectPairs } from '../../sample-cases.ts';

const systems = listSystems();

const planWith = (values: Given) => plan(loadProfile({ values }), { details: false });
const unwrap = (text: string): string => text.replaceAll(/\s+/g, ' ');
const say = (values: Given): string => unwrap(renderText(planWith(values), { width: 120 }));
const kafka = { source: 'kafka', database: 'postgres' };

describe('the six basic inputs', () => {
  const services: readonly Given[] = [{}, kafka, { source: 'kinesis', database: 'mysql' }];
  const windows = [
    ['1 h', 3600],
    ['6 h', 21_600],
    ['1 d', 86_400],
    ['7 d', 604_800],
    ['30 d', 2_592_000],
  ] as const;
  const grid = selectPairs(combine(services, [1, 10, 200, 3000, 20_000, 100_000], windows));

  it.each(sampleCases(grid, 3))(
    'show the inbox and the offsets with %j at %d msg/s and %j',
    (named, rate, [window, seconds]) => {
      const planned = planWith({
        ...named,
        throughput: `${rate}/s`,
        window,
        partitions: '24',
        'row-size': '150 B',
        'commit-interval': '5 s',
        'rebalance-rate': '4/day',
        'retry-rate': '0.1%',
      });
      const rows = rate * seconds;
      // A Kinesis shard takes 1,000 records/s, and the table shows the plan with enough of them.
      const added = planned.corrected?.changes.find(({ input }) => input === 'source.partitions');
      const shards = Object.values(named).includes('kinesis') && rate > 24_000 ? Number(added?.value) : 24;
      const page = renderCard(planned, answerOf(planned))
        .text.replaceAll(/<\/t[dh]>/g, ' ')
        .replaceAll(/<[^>]+>/g, '');
      // A summary can lack the room for 259,200,000,000 rows.
      const [summary, note] = [renderText(planned), renderMarkdown(planned).replaceAll('|', '')];
      const isWide = rows > 2e11 && !/^Design.* rows /m.test(summary);
      const renderFull = (): string => renderText(planned, { full: true, width: 100 });
      const texts = isWide ? [renderFull(), note] : [summary, note, page];
      for (const text of texts.map(unwrap)) {
        expect(text).toMatch(
          new RegExp(
            `inbox table(?:, your ${window})? ${rows.toLocaleString('en')} ${printEstimate(150 * rows, 'B')} \\S+ ${window} ${window}`,
          ),
        );
      }
      // "Decide first" can take the room of this row.
      const isShortened = summary.includes('Decide first') && !summary.includes('stored offsets alone');
      for (const text of (isShortened ? [renderFull(), note] : texts).map(unwrap))
        expect(text).toMatch(
          new RegExp(`stored offsets alone ${shards} ${printEstimate(150 * shards, 'B')} \\S+ all none`),
        );
      expect(JSON.parse(renderJson(planned))).toHaveProperty(
        'summary.comparison',
        expect.arrayContaining([
          expect.objectContaining({ name: 'inbox table', window: seconds, rows, size: 150 * rows }),
          expect.objectContaining({ name: 'stored offsets alone', rows: shards, size: 150 * shards }),
        ]),
      );
    },
  );
});

const ordinary = systems.flatMap(({ id, roles }) => [
  ...(roles.includes('source') ? [{ ...kafka, source: id }] : []),
  ...(roles.includes('effect') ? [{ ...kafka, database: id }] : []),
]);

describe('the summary', () => {
  const services = rotateCases(combine(ordinary, ['20/s', '3000/s']));

  it.each(sampleCases(services, 3))(
    'of %j at %s names its design first, gives reasons and has no boilerplate',
    (named, throughput) => {
      const planned = planWith({ ...named, throughput });
      // A problem names the input that solves it, whether or not that has a flag.
      const text = renderText(planned)
        .replace(/^[✗!] .*(?:\n.+)*\n\n/m, '')
        .replace(/^Next: apply.*/ms, '');
      expect(text.split('\n\n')[1]).toMatch(/^[✓→] (?:Recommended:|Built into|(?:With the fix, y|Y)our design)/);
      // An argument of --set can be pasted, so it may have a path.
      expect(
        text
          .replaceAll(/--set \S+/g, '')
          .match(/[a-z]+(?:\.[a-zA-Z]+)+/g)
          ?.filter((name) => inputAt(name)) ?? [],
      ).toEqual([]);
      expect(unwrap(text)).not.toMatch(/Watch|Keys are 30 B|more condition|per worker/);
      const note = renderMarkdown(planned).replace(/```mermaid.*```/s, '');
      expect(note).not.toContain('<br>');
      expect(note.includes('**Safe if:**')).toBe(text.includes('Safe if'));
    },
  );

  it.each(ordinary)('of %j sizes a stated window, however short', (named) => {
    const rows = summarize(planWith({ ...named, throughput: '20/s', window: '1 min' })).comparison;
    expect(rows).toContainEqual(expect.objectContaining({ window: 60, rows: 1200 }));
    expect(rows.filter(({ recommended }) => recommended)).toHaveLength(1);
  });
});

describe('a design in the comparison has the same size as when it is the stated design', () => {
  const services: readonly Given[] = [
    { ...kafka, throughput: '9000/s' },
    { source: 'kinesis', database: 'dynamodb' },
    { source: 'sqs', effect: 'external-call', store: 'dynamodb' },
    { source: 'sqs', database: 'stripe', store: 'dynamodb', redrive: 'none' },
    { source: 'rabbitmq', effect: 'external-call', store: 'redis' },
  ];

  it.each(sampleCases(rotateCases(combine(services, inputs.design.choices)), 2))(
    'for %j next to %s',
    (named, design) => {
      const pairs = compareDesigns(planWith({ throughput: '80/s', ...named, design })).rows.flatMap((row) => {
        // A stated design keeps daily partitions, so the interval is one of the flags of a row.
        const values = { design: nameChoice(row.design), ...(row.interval && { [intervalInput]: row.interval }) };
        const stated = plan(withValues(row.plan.profile, values), {
          comparison: false,
          unused: false,
        });
        // A name can stand for several designs.
        return stated.selected.key === row.design.key
          ? [[row.figures.size?.value, readHeadline(stated).size?.value]]
          : [];
      });
      expect(pairs).not.toEqual([]);
      expect(pairs.filter(([compared, stated]) => compared !== stated)).toEqual([]);
    },
  );
});

it.each<[Given, string, string[]]>([
  [{ window: '1 d' }, 'inbox table', ['older replays']],
  [{ window: '1 d', replay: 'none' }, 'inbox table', []],
  [{ window: '1 d', replay: 'none', 'resend-delay': '2 d' }, 'inbox table', ['late resends']],
  [{}, 'stored offsets alone', ['retries', 'resends']],
  [{ 'resend-delay': 'none', 'retry-rate': '0%' }, 'stored offsets alone', []],
  [{ 'source.failover': 'yes' }, 'stored offsets alone', ['retries', 'resends', 'unsafe here']],
  [{ design: 'none' }, 'no dedup', ['redeliveries', 'retries', 'resends']],
  [{ design: 'at-most-once' }, 'at-most-once', ['loses messages', 'retries', 'resends']],
  [{ database: 'clickhouse', window: '7 d' }, 'inbox table', ['cannot be used']],
])('with %j, %s misses %j', (values, name, expected) => {
  const { rows } = compareDesigns(planWith({ ...kafka, throughput: '3000/s', ...values }));
  expect(rows.find((row) => row.name === name)?.misses.map(({ text }) => text)).toEqual(expected);
});

it('says why the stated window is not used, and can keep ids for that long on request', () => {
  const service = { ...kafka, throughput: '3000/s', window: '3 d' };
  expect(say(service)).toMatch(
    /inbox table, your 3 d .* With your 3 d, an inbox misses older replays.* Delete ids in batches, after 1 d/,
  );
  const longer = planWith({ ...service, 'resend-window': '3 d', design: 'offsets' });
  expect(readHeadline(longer).window?.value).toBe(3 * 86_400);
  expect(longer.verdict.safe).toBe(true);
});

// 7 d of 200 B rows take 100 GB at 826 msg/s.
it.each<[Given, boolean]>([
  [{ throughput: '200/s' }, true],
  [{ throughput: '820/s' }, true],
  [{ throughput: '830/s' }, false],
  [{ throughput: '1000/s', 'row-size': '100 B' }, true],
  [{ throughput: '1010/s', 'row-size': '100 B' }, false],
  [{ throughput: '300/s', source: 'sqs' }, true],
  [{ throughput: '200/s', 'inbox.freeDisk': '10 GB' }, false],
])('a plain inbox with %j is recommended, and left alone if it is stated: %s', (values, isRecommended) => {
  const service = { ...kafka, replay: '7 d', 'row-size': '200 B', ...values };
  expect(planWith(service).recommendation.key === 'keyedInbox').toBe(isRecommended);
  expect(say(service)).not.toContain('--design inbox');
  const chosen = planWith({ ...service, design: 'inbox' });
  const isLeftAlone = !/Recommended|Otherwise recommended|--design/.test(renderText(chosen) + renderMarkdown(chosen));
  expect(chosen.verdict.safe && isLeftAlone).toBe(isRecommended);
});

// An inbox is recommended at the lower rate, and must be stated at the higher one.
describe.each([
  [100, [], 'inbox table, as recommended today'],
  [3000, ['--design', 'inbox-table'], 'inbox table'],
])('a question about the window at %d msg/s with %j', (rate, design, name) => {
  const flags = [...`--source kafka --database postgres --row-size 200B --throughput ${rate}/s`.split(' '), ...design];

  it('sweeps the inbox', async () => {
    const { stdout } = await runInMemory(['sweep', ...flags, '--vary', 'window=1h..30d']);
    for (const days of [7, 14, 30])
      expect(unwrap(stdout)).toContain(`${days} d inbox table ${printEstimate(rate * days * 86_400 * 200, 'B')}`);
  });

  it('solves for the inbox', async () => {
    const { stdout } = await runInMemory([
      'solve',
      'window',
      ...flags,
      '--such-that',
      `size <= ${rate * 20 * 86_400 * 200} B`,
    ]);
    expect(unwrap(stdout)).toContain(`window at most 20 d Design: ${name}.`);
  });
});

it('quotes the window that the user typed, and shows an inbox that works, with or without a fix', () => {
  const delays = { window: '10 min', replay: '3 d', 'resend-delay': '1 h' };
  const text = say({ ...kafka, throughput: '1200/s', ...delays, 'stable-event-time': 'no' });
  expect(text).toContain('With your 10 min, an inbox misses older replays');
  expect(text).toMatch(/inbox table, your 10 min 720,000 .* 10 min 10 min inbox table 414,720,000 .* 4 d 4 d/);
  expect(say({ ...kafka, throughput: '300/s', ...delays })).toMatch(
    /as stated: inbox table 180,000 .* 10 min 10 min → inbox table 103,680,000 .* 4 d 4 d/,
  );
});

it('keeps the conditions of the recommendation apart from those of a design that the user can keep', () => {
  expect(say({ ...kafka, throughput: '5000/s', design: 'inbox', 'producer.stableEventTime': 'no' })).toMatch(
    /✓ Your design \(inbox table\) is correct, if every duplicate comes within 14 d.* Decide first Is each partition processed in order, and do resends come within 1 d\?/,
  );
});

it('does not urge a change to a design for which the stated window is too short', () => {
  const text = say({ ...kafka, throughput: '20/s', design: 'stored-offsets', window: '1 h', 'resend-delay': '10 min' });
  expect(text).toMatch(/✓ Your design .*→ offsets \+ dedup table .* all 1 h .* an inbox misses older replays/);
  expect(text).not.toMatch(/Recommended|Otherwise recommended|--design/);
});

it.each<[Given, string]>([
  [{}, '1 d is assumed'],
  [{ throughput: '50000/s' }, '1 d is assumed'],
  [{ window: '7d' }, 'all 1 d'],
  [{ 'resend-delay': '15min' }, 'comes within 18 min, which is your 15 min plus a margin'],
  // 3,000 rows/s of 100 B.
  [{ 'resend-delay': '15min', 'row-size': '100B' }, 'so add 1.08 GB per hour (--outage)'],
  [{ source: 'sqs' }, 'Delete a message only once it is committed or skipped'],
  [{ source: 'stripe' }, 'Respond with success only once the message is committed or skipped'],
  [{ source: 'jetstream', redrive: 'none' }, 'within 7 d, a guess that leaves a margin'],
  // 3,000 keys/s of 30 B for 365 d, and for 10 d.
  [{ database: 'bigquery' }, 'a key of 30 B adds 2.84 TB to your table in a year'],
  [{ database: 'mongodb', effect: 'insert', 'inbox.rowRetention': '10d' }, 'adds 77.8 GB to the rows of 10 d'],
  [{}, 'insert the id with ON CONFLICT DO NOTHING; make your writes only if it was new'],
  [
    { source: 'sqs-fifo', database: 'dynamodb', throughput: '50/s' },
    "The broker's own deduplication does not stop redeliveries",
  ],
  [{ design: 'inbox' }, "Make the event's id the primary key, in this service's own table"],
  [{ design: 'offsets', throughput: '20/s' }, 'In one transaction: update the offset, and roll back'],
  [
    { design: 'inbox', 'row-size': '100B', 'inbox.shortWindow.length': '1d', 'producer.stableEventTime': 'no' },
    ': --design stored-offsets --resend-window 1d',
  ],
  // At twice the rate, the backlog takes as long to drain as the outage lasted.
  [
    { source: 'rabbitmq', window: '6d', 'consumer.drainRate': '6000/s' },
    '3 d, so that its backlog drains before keys expire',
  ],
  [{ effect: 'versioned' }, 'would not stop an older message from overwriting a newer value'],
  [{ source: 'kinesis' }, 'partitioned inbox 259,200,000'],
  [{ source: 'kinesis', redrive: '10d' }, '10 d 10 d'],
  [{ source: 'stripe', throughput: '20/s', window: '1h' }, 'within 1 h'],
  [
    { source: 'kinesis', 'resend-delay': '10min' },
    'resends and retries together delay a duplicate by at most 14 min 24 s',
  ],
  [{ source: 'kinesis', throughput: '1500/s' }, 'resends and retries together delay a duplicate by at most 1 d'],
  [{ effect: 'versioned' }, 'increase the version with every change'],
  [{ effect: 'upsert' }, 'Never commit an offset past an unfinished record'],
  [{ partitions: '48', instances: '12', 'rebalance-rate': '10/day' }, 'as many messages as a crash of one consumer'],
  [
    { source: 'service-bus', effect: 'email', throughput: '40/s', 'crash-rate': '2/day' },
    'Each instance handles one message at a time',
  ],
  [{ design: 'stored-offsets-only' }, '(stored offsets alone) is not suitable'],
  // 150 handlers are busy on average, and 150 / 0.7 is 214.3.
  [{ source: 'sqs', 'processing-time': '50ms' }, 'at least 215 handlers, each under 70% busy'],
])('with %j, the summary says: %s', (values, words) => {
  expect(say({ ...kafka, throughput: '3000/s', ...values })).toContain(words);
});

it("says in the full report why the broker's deduplication is not enough, if a rival fills the summary", () => {
  const planned = planWith({ ...kafka, source: 'sqs-fifo', throughput: '50/s' });
  expect(unwrap(renderText(planned, { full: true }))).toContain(
    "The broker's own deduplication does not stop redeliveries",
  );
});

it('merges nearly equal delay limits into one condition', () => {
  const text = say({
    source: 'sqs',
    'source.deadLetterRetention': '4 d',
    effect: 'call',
    store: 'redis',
    throughput: '50/s',
    outage: '15min',
  });
  expect(text).toContain('every duplicate comes within 6.99 d');
  expect(text).not.toMatch(/callers stop resending/i);
});

it('names in the design note the delay that a stated window misses', () => {
  const note = renderMarkdown(planWith({ ...kafka, throughput: '3000/s', window: '1d', replay: '7d' }));
  expect(note).toMatch(/inbox table.* 1 d \| +1 d \|/);
  expect(note).toContain('With your 1 d, an inbox misses older replays');
  expect(note).toContain('The design covers your replays (7 d).');
  expect(note).not.toContain('longest resend delay (10 min)');
});

it('keeps the condition on outages when three limits compete for space', () => {
  const values = {
    source: 'event-hubs',
    database: 'cassandra',
    effect: 'insert',
    throughput: '11000/s',
    partitions: '12',
  };
  expect(say(values)).toContain('No outage outlasts the assumed retention of 1 h');
  expect(say(values)).not.toContain('You can process');
});

describe.each(['kafka', 'sqs'])('a table on %s that is never cleaned', (source) => {
  it.each(['10/s', '100/s', '1000/s'])(
    "is shown as the user's design, separately from the fixed one, at %s",
    (throughput) => {
      const text = say({ ...kafka, source, throughput, design: 'inbox', window: 'forever' });
      expect(text).toContain('yours: inbox table in a year');
      expect(text).toMatch(/(?:→|fixed:) inbox table [^:→]*? 14 d/);
    },
  );
});

it('promises a saving from a unique key only if its rows are deleted', () => {
  const values = { ...kafka, source: 'sqs', effect: 'insert', design: 'inbox', window: '30d', throughput: '100/s' };
  expect(say(values)).not.toContain('--design');
  expect(say({ ...values, 'inbox.rowRetention': '30d' })).toContain('needs no table: --design unique-key');
});

import { describe, expect, it } from 'vitest';
import type { PlanDocument } from '../../../src/index.ts';
import { runInMemory } from '../../cli/program.ts';
import { byEffort } from '../../effort.ts';
import { drawService } from '../../model/soundness/services.ts';
import { combine, sampleCases, selectPairs } from '../../sample-cases.ts';
import { readHeadline, readPart, readSummary } from './summary-parts.ts';

const run = async (words: readonly string[]): Promise<string> => (await runInMemory(['plan', ...words])).stdout;
const readJson = async (words: readonly string[]): Promise<Required<PlanDocument>> =>
  JSON.parse(await run([...words, '--json']));

/** The advised row. A summary without room for its comparison names partitions in its headline. */
const findArrow = (text: string): string =>
  readSummary(text).rows.find((row) => row.startsWith('→')) ??
  (readHeadline(text).includes('time-partitioned inbox') ? '→ partitioned inbox' : '');
const flatten = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** The open question, whether it precedes or follows the design. Only one that precedes it defines a resend. */
const readQuestion = (text: string): string =>
  (readPart(text, 'Decide first') || readPart(text, 'Decide')).replace(' (an event that is published again)', '');

/** The row by which the prose names a design. */
const rowNames: Readonly<Record<string, RegExp>> = {
  'the partitioned inbox': /^→ (?:(?:hourly )?partitioned inbox|inbox, hourly)/,
  'the shorter partitioned inbox': /^→ partitioned inbox/,
  'the inbox table': /^→ inbox table|^$/,
  'the shorter inbox table': /^→ inbox table|^$/,
  'offsets + dedup table': /^→ offsets \+ dedup table/,
  'stored offsets alone': /^→ stored offsets alone/,
};

/** What the second summary lacks of the words between the question and its flags. */
function listBrokenPromises(promise: string, after: string): readonly string[] {
  const named = Object.entries(rowNames).find(([name]) => promise.includes(name));
  const [, figure] = /(?:takes|needs|writes|reads|costs) (\$?\d[\d,.×]*(?: [kMGT]?B)?)/.exec(promise) ?? [];
  return [
    named && !named[1].test(findArrow(after)) && `no arrow at ${named[0]}`,
    figure && !flatten(after).includes(figure) && `no ${figure}`,
    /cannot repeat a call|send it/.test(promise) &&
      !/: idempotency key at the provider/.test(after) &&
      'no key at the provider',
    promise.includes('no other table') && !after.includes('unique key') && 'no unique key',
  ].flatMap((fault) => fault || []);
}

/** Answers every question with its flags, as a user of the command line would. */
async function followQuestions(service: readonly string[]): Promise<{ faults: string[]; count: number }> {
  let [words, text] = [service, await run(service)];
  let { summary } = await readJson(words);
  const [faults, questions, designs] = [[] as string[], [] as string[], [summary.design]];
  for (;;) {
    const [, question, promise = '', flags = ''] = /^(.*?\?) (.*): (--.*)$/.exec(readQuestion(text)) ?? [];
    if (question === undefined) return { faults, count: questions.length };
    const report = (fault: string): number => faults.push(`${fault} after "${question}": ${words.join(' ')}`);
    if (questions.includes(question)) return { faults: [`"${question}" twice: ${words.join(' ')}`], count: 0 };
    questions.push(question);
    words = [...words, ...flags.split(' ')];
    const [after, next] = [await run(words), (await readJson(words)).summary];
    // A summary has the bill only if it has a price list.
    const priced = promise.includes(' AWS') ? await run([...words, '--cost', 'aws']) : after;
    listBrokenPromises(promise, priced).forEach(report);
    if (summary.safe && !next.safe) report('no tick');
    if (next.findings.failure + next.findings.warning > summary.findings.failure + summary.findings.warning)
      report('a new problem');
    if (next.design !== summary.design && designs.includes(next.design)) report(`${next.design} again`);
    designs.push(next.design);
    [text, summary] = [after, next];
  }
}

const stores = ['postgres', 'mysql', 'dynamodb', 'redis', 'snowflake', 'postgres --cost aws', 'mysql --cost aws'];
const extras = [
  '',
  '--window 7d',
  '--window 3d',
  '--resend-delay 10min',
  '--source-retention 1d',
  '--stable-event-time',
  '--effect insert',
  '--effect call',
  '--design inbox-table',
  '--design time-partitioned-inbox',
  '--design stored-offsets',
  '--design stored-offsets --window 7d',
];
const grid = selectPairs(combine(['kafka', 'kinesis', 'sqs', 'rabbitmq'], stores, [40, 300, 2000, 18_000], extras)).map(
  ([source, store, rate, extra]) => `--source ${source} --database ${store} --throughput ${rate}/s ${extra}`.trim(),
);

it.each(sampleCases(grid, 3))(
  'each answer gives the result that its question promised, and the questions do not loop: %s',
  async (line) => {
    expect((await followQuestions(line.split(' '))).faults).toEqual([]);
  },
);

it.each(Array.from({ length: byEffort(1, 20) }, (_, group) => 40 * group))(
  'each answer gives the promised result without loops for 40 random services from seed %i',
  async (first) => {
    const results = [];
    for (let seed = first; seed < first + 40; seed++) {
      const values = Object.entries(drawService(seed)[seed % 2 === 0 ? 'bare' : 'given']);
      results.push(await followQuestions(values.flatMap(([path, value]) => ['--set', `${path}=${value}`])));
    }
    expect(results.filter(({ count }) => count > 0).length).toBeGreaterThan(5);
    expect(results.flatMap(({ faults }) => faults)).toEqual([]);
  },
  120_000,
);

describe('the question', () => {
  const kafka = '--source kafka --database postgres --throughput';
  const sqs = '--source sqs --database postgres --throughput';

  it.each([
    [
      '--throughput 2000/s --partitions 24 --row-size 120B --window 7d',
      /^How late can a resend come\? 1 d is assumed\..* 190 MB instead of 22\.8 GB: --resend-delay 10min$/,
    ],
    [
      `${kafka} 2000/s --partitions 24 --cost aws`,
      /^How late can a resend come\? .* \$469 a month instead of \$556: --resend-delay 10min$/,
    ],
    [
      '--source sqs --database postgres --effect call --throughput 15/s',
      /^Does the provider accept an idempotency key/,
    ],
    [
      `${sqs} 10000/s --window 7d --cost aws`,
      /^Does a resend keep the event's time\? .* \$704 .*: --stable-event-time$/,
    ],
    [`${sqs} 10000/s --window 7d --stable-event-time=false`, /^$/],
    // Partitions would not save enough to be recommended.
    ['--source rabbitmq --database postgres --throughput 400/s --window 3d', /^$/],
    [
      '--source kafka --database redis --throughput 2000/s --cost aws --set source.failover=true',
      /\$1,199 a month instead of \$19,179: --replay 1d --window 1d$/,
    ],
    ['--source pubsub --database snowflake --throughput 33000/s', /reads 7\.13 GB: --resend-delay 1h --window 2h$/],
    [
      '--source librdkafka --database postgres --throughput 20000/s --resend-delay 1d',
      /--set consumer\.storesOffset=after-effect$/,
    ],
    [`${kafka} 2000/s --effect insert --resend-delay 10min`, /--design unique-key$/],
    [`${kafka} 2000/s --effect upsert --design inbox`, /needs no table: --design natural-idempotence$/],
    [`${kafka} 50/s`, /^How far back can a replay go\? .*: --replay 1d --window 1d$/],
    ['--source event-hubs --database postgres --throughput 100/s', /^How late can a resend come/],
    [
      '--source rabbitmq --database postgres --throughput 40/s --library masstransit --resend-delay none',
      /redriven\? .*: --redrive 3d --set DuplicateDetectionWindow=4d$/,
    ],
    [`${kafka} 2000/s --resend-delay 10min`, /^$/],
    [`${kafka} 2000/s --window 1h --design inbox`, /^$/],
    ['--source kafka --database postgres', /^$/],
  ])('of %s matches %s', async (line, pattern) => {
    expect(readQuestion(await run(line.split(' ')))).toMatch(pattern);
  });

  it.each([
    [`${sqs} 10000/s --window 7d --cost aws`, 'Decide first'],
    [`${kafka} 2000/s --partitions 24 --cost aws`, 'Decide'],
  ])('of %s is under "%s", according to what its answer saves', async (line, label) => {
    const labels = [...readSummary(await run(line.split(' '))).lines.keys()];
    expect(labels.filter((each) => each.startsWith('Decide'))).toEqual([label]);
  });

  // Each answer declines the offer, which uncovers the next question.
  it.each([
    [
      `${kafka} 20000/s --effect insert`,
      [
        ["Do your rows already have a unique key on the event's id?", '--effect update'],
        ['How late can a resend come?', '--resend-delay 1d'],
        ["Does a resend keep the event's time?", '--stable-event-time=false'],
      ],
    ],
    [
      `${kafka} 20000/s --design inbox`,
      [
        ["Does a resend keep the event's time?", '--stable-event-time=false'],
        ['Is each partition processed in order, and do resends come within 1 d?', ''],
      ],
    ],
    [
      `${sqs} 10000/s`,
      [
        ["Does a resend keep the event's time?", '--stable-event-time=false'],
        ['How late can a failed message be redriven?', '--redrive 4d'],
      ],
    ],
  ])('of %s is first about what the design rests on, and then about a saving', async (line, steps) => {
    const words = line.split(' ');
    for (const [question, answer = ''] of steps) {
      expect(/^.*?\?/.exec(readQuestion(await run(words)))?.[0]).toBe(question);
      words.push(...answer.split(' '));
    }
  });

  it('follows a note on what time-ordered ids would save for the plain inbox', async () => {
    const words = '--source sqs --database postgres --throughput 10000/s --stable-event-time --cost aws'.split(' ');
    const { cost } = await readJson([...words, '--design', 'inbox', '--key-order', 'time-ordered']);
    expect(readPart(await run(words), 'Why')).toContain(
      `With UUIDv7 ids, the inbox table costs $${Math.round(Number(cost.totalMonthly))}.`,
    );
  });

  it('does not ask about 1 d if the stated design keeps its ids for 7 d', async () => {
    const text = await run('--throughput 2000/s --partitions 24 --window 7d --design stored-offsets'.split(' '));
    expect(readHeadline(text)).toContain('publishes again) comes within 7 d');
    expect(`${readPart(text, 'Why')} ${readQuestion(text)}`).not.toContain('1 d');
  });

  it('leaves a shorter MERGE to "Saving" once the resend delay is stated', async () => {
    const words = '--source pubsub --database snowflake --throughput 33000/s --resend-delay 1h'.split(' ');
    expect(readPart(await run(words), 'Saving')).toMatch(/^--window 2h .* 7\.13 GB/);
    expect(await run([...words, '--window', '2h'])).toMatch(/✓[^]*reads 7\.13 GB/);
  });
});

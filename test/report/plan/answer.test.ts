import { readdirSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { plainText } from '../../../src/report/content.ts';
import { answerOf } from '../../../src/report/answer/index.ts';
import { profileSources } from '../../../src/files/profile-files.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { renderMarkdown } from '../../../src/report/note/design-note.ts';
import { renderFullText } from '../../../src/report/plan/full-text.ts';
import { fillRounded } from '../../../src/report/template.ts';
import { renderText } from '../../../src/report/plan/text.ts';
import { displayWidth } from '../../../src/report/text/wrap.ts';
import { emptyPlan, planFixture } from '../plan-fixture.ts';
import { readHeadline, readPart, readSummary } from './summary-parts.ts';
import { sampleCases } from '../../sample-cases.ts';

const presets = readdirSync(new URL('../../../presets', import.meta.url)).map((file) => file.replace('.yaml', ''));
const sources = profileSources(process.cwd());
const ofYaml = (text: string): Plan => plan(loadProfile({ profile: { name: 'p.yaml', text } }, sources));
const summary = (planned: Plan, width = 80): string => renderText(planned, { width, color: new Chalk({ level: 0 }) });
const linesOf = (text: string): string[] => text.trimEnd().split('\n');
const unwrap = (text: string): string => text.replaceAll(/\s+/g, ' ');
const prose = (yaml: string): string => unwrap(summary(ofYaml(yaml)));

const sixInputs = `workload: {throughput: 2000/s}
consumer: {commitInterval: 5 s, rebalanceRate: 20/day}
producer: {retryRate: 0.05%}
inbox: {rowSize: 120 B, window: 7 d}`;
const tiny = 'extends: kafka-to-postgres\nworkload: {throughput: 1/min}';
const huge = 'extends: kafka-to-postgres\nworkload: {throughput: 200000/s}\npartitions: 12\nconsumer.drainRate: 2500/s';
const impossible = 'extends: sqs-to-postgres\ndesign: stored-position';
const bare = 'workload: {throughput: 5/s}';

const webhook = `source: {system: stripe}
effect: {kind: relative, system: postgres, harm: financial}
workload: {throughput: 3000/day}`;
const kafka = `source: {system: kafka, partitions: 48}
effect: {kind: relative, system: postgres, harm: financial}
workload: {throughput: 20000/s}
consumer: {rebalanceRate: 10/day}
producer: {upstreamHorizon: 10 min}
horizons: {outage: 4h, replay: 1d, deadLetter: none}`;
const priced = (yaml: string): string => `${yaml}\ncost: {service: aws}`;
const ofPresets = presets.map((preset) => `extends: ${preset}`);

/** The text of a labelled line, or undefined if the summary has none. */
function lineOf(yaml: string, label: string): string | undefined {
  const match = new RegExp(`^${label} {2,}(.*(?:\\n {12}.*)*)`, 'm').exec(summary(ofYaml(yaml)));
  return match === null ? undefined : unwrap(match[1] ?? '');
}

describe.each([
  ...sampleCases(ofPresets, 3),
  sixInputs,
  tiny,
  huge,
  impossible,
  bare,
  webhook,
  kafka,
  priced(kafka),
  priced(webhook),
])('the summary of %j', (yaml) => {
  const planned = ofYaml(yaml);
  const text = summary(planned);

  it('rounds its estimates', () => {
    const fractions = text.match(/[\d,]+\.\d+/g) ?? [];
    expect(fractions.filter((number) => number.replaceAll(/^[0.]+|[.,]/g, '').length > 3)).toEqual([]);
    expect(text).not.toMatch(/\.\d+ rows(?!\/)|n\/a|undefined|NaN/);
  });

  it('gives each size and each price once', () => {
    // Two rows of the comparison can be equally large.
    const [table = ''] = /^Design.* rows +size .*(?:\n.+)+/m.exec(text) ?? [];
    const amountsIn = (part: string): string[] => unwrap(part).match(/[\d.]+ [kMGT]B|\$[\d,.]*\d/g) ?? [];
    // A sentence can quote a cell as the bill or as the base of a saving, and a difference can round to a cell.
    const rest = unwrap(text.replace(table, '')).replaceAll(/(?:The bill is|instead of|saves) \$?[\d,.]+/g, '');
    const amounts = [...new Set(amountsIn(table)), ...amountsIn(rest)];
    expect(amounts).toEqual([...new Set(amounts)]);
  });

  it('has columns of duplicates that add up', () => {
    const [, ...lines] = /^Duplicates per day.*(?:\n.+)+/m.exec(text)?.[0].split('\n') ?? [];
    const rows = lines.filter((line) => !line.includes('The count for crashes assumes'));
    const cells = rows.map((row) =>
      (row.replaceAll(/\(.*?\)/g, '').match(/\d[\d,.]*/g) ?? []).map((cell) => Number(cell.replaceAll(',', ''))),
    );
    const [mean = 0, worst = 0] = cells.pop() ?? [];
    expect(cells.reduce((sum, row) => sum + (row.length > 1 ? (row[0] ?? 0) : 0), 0)).toBeCloseTo(mean);
    expect(cells.reduce((sum, row) => sum + (row.at(-1) ?? 0), 0)).toBeCloseTo(worst);
  });

  it('names no rule id except one to accept', () => {
    const rest = text.replace(/list\s+\S+\s+under\s+accept/, '');
    expect(planned.findings.filter(({ rule }) => rest.includes(rule))).toEqual([]);
  });

  it.each([50, 120])('has the same sentences in %d columns', (width) => {
    const other = summary(planned, width);
    const sentences = (each: string) => unwrap(each).match(/[a-z]{4,}\./g);
    // The command stays on one line, so that it can be pasted.
    const wrapped = linesOf(other).filter((line) => !line.startsWith('Next: dedup-planner ddl '));
    expect(Math.max(...wrapped.map(displayWidth))).toBeLessThanOrEqual(width);
    expect(sentences(other)).toEqual(sentences(text));
  });

  it('does not depend on the details of the plan', () => {
    const profile = loadProfile({ profile: { name: 'p.yaml', text: yaml } }, sources);
    const brief = plan(profile, { details: false });
    expect(brief.recommendation.flipPoints).toEqual([]);
    expect(summary(brief)).toBe(text);
    expect(renderMarkdown(brief)).toBe(renderMarkdown(planned));
  });

  it('is a design note of at most 8,000 characters, plus 1,500 on the rival', () => {
    const note = renderMarkdown(planned);
    const [onRival = ''] = /^### Comparison with .*?(?=^### )/ms.exec(note) ?? [];
    expect(note.length - onRival.length).toBeLessThanOrEqual(8000);
    expect(onRival.length).toBeLessThanOrEqual(1500);
    expect(note).toMatch(/### Code review checklist.*```mermaid/s);
    expect(note).not.toContain('<details>');
  });
});

it('no preset has a warning, except the one that reviews keys in Redis', () => {
  const warned = ofPresets.flatMap((yaml) =>
    ofYaml(yaml).findings.flatMap(({ level, rule }) => (level === 'info' ? [] : `${yaml}: ${rule}`)),
  );
  expect(warned).toEqual(['extends: redis-dedup-set: design.keys-in-another-store']);
});

describe('the summary', () => {
  it('shows the published numbers of the worked example', () => {
    const text = prose('extends: payments-ledger');
    expect(text).toContain(
      'rebalances 100,000 200,000 stored offsets producer retries 86,400 86,400 idempotent producer total (0.11% of messages) 186,400',
    );
    expect(text).toContain('stored offsets alone 24 2.88 kB 330 all none');
    expect(text).toContain('inbox table 1,209,600,000 145 GB');
  });

  it('sizes the six inputs with an assumed resend delay', () => {
    const text = prose(sixInputs);
    // 2,000 msg/s × 1 d, and that × 1.1 until the next cleanup × 120 B
    expect(text).toContain(
      'stored offsets alone 1/partition 120 B/row 2,000 all none → offsets + dedup table 172,800,000 22.8 GB 6,000 all 1 d',
    );
    expect(text).toContain('total (0.11% of messages) 186,400 286,400 (without resends)');
    expect(text).toContain('if a resend (an event that a producer publishes again) comes within 1 d.');
    expect(text).toContain('keep its unique id in every resend.');
    expect(text).toContain('How late can a resend come? 1 d is assumed.');
  });

  it.each(['20/s', '2000/s'])('compares the inbox with stored offsets for six inputs at %s', (rate) => {
    for (const window of ['7 d', '1 h']) {
      const text = prose(sixInputs.replace('2000/s', rate).replace('7 d', window));
      expect(text).toMatch(
        /^(?=.*producer retries [\d,]+ [\d,]+ i).*rebalances [\d,]+ [\d,]+ (?:stored offsets|inbox table)/,
      );
      expect(/rows size writes\/s .*/.exec(text)?.[0]).toMatch(/offsets.*inbox|inbox.*offsets/);
    }
  });

  it('sizes a small webhook for the replays of its sender', () => {
    // 3,000 per day × 30 d
    expect(prose(webhook)).toMatch(/^3,000 msg\/day, Stripe webhooks → PostgreSQL .* 30 d.* Size 90,000 rows/);
    expect(readSummary(summary(ofYaml(webhook))).next).toEqual([
      'Next: dedup-planner ddl p.yaml',
      expect.stringContaining('--full'),
    ]);
  });

  it('gives the batch as a step, and its reason in the full report', () => {
    // 48 partitions ÷ (3 ms + 0.2 ms)
    expect(readSummary(summary(ofYaml(kafka))).steps.join(' ')).toContain('Commit 50 messages per transaction.');
    expect(unwrap(renderFullText(ofYaml(kafka), { width: 80, color: new Chalk({ level: 0 }) }))).toContain(
      '50 messages per transaction. Without a batch, 48 partitions can commit only 15,000',
    );
  });

  it('leads with the required change when nothing fits', () => {
    expect(prose(huge)).toMatch(/partitions ✗ .* never drains.* Fix: Use consumers that process 300,000 msg\/s\. /);
    expect(prose(huge)).toContain('Next: apply the fix and plan again with --set consumer.drainRate=300000/s.');
  });

  it.each([
    ['1/min', '1 msg/min'],
    ['1.2M/day', '1,200,000 msg/day'],
    ['0.5/s', '30 msg/min'],
    ['36500/year', '100 msg/day'],
  ])('gives a throughput of %s as %s', (rate, printed) => {
    expect(prose(`workload: {throughput: ${rate}}`).split(' from ')[0]).toBe(printed);
  });

  it('explains an impossible design once', () => {
    expect(prose(impossible).match(/It requires/g)).toHaveLength(1);
  });

  it.each(['analytics-read-model', 'kafka-to-warehouse', 'telemetry'])('sizes only the rival of %s', (preset) => {
    const text = summary(ofYaml(`extends: ${preset}`));
    const why = readPart(text, 'Why');
    expect(why).toMatch(/^An inbox table would store [\d,]+ rows \([\d.]+ GB\)/);
    expect(unwrap(text).replace(why, '')).not.toMatch(/\d [kMGT]B|(?<!both )rows/);
  });

  it("labels the preset's design and the recommended one", () => {
    expect(prose('extends: redis-dedup-set')).toMatch(/preset: dedup keys .* → claims /);
    expect(prose('extends: service-bus-to-sql\ninbox: {small: {bytes: 1 GB}}')).toMatch(
      /→ inbox table .* partitioned inbox \d/,
    );
  });

  it('offers no stored offsets on a queue', () => {
    for (const preset of ['sqs-to-postgres', 'rabbitmq-to-postgres', 'sqs-fifo-to-dynamodb'])
      expect(prose(`extends: ${preset}`)).not.toMatch(/stored offsets|offsets \+/i);
  });

  it('gives the outbox a line of its own, and names the handlers', () => {
    for (const preset of ['outbox-relay', 'outbox-to-broker'])
      expect(prose(`extends: ${preset}`)).toMatch(/ Outbox [\d,]+ rows/);
    expect(prose('extends: outbox-relay')).toContain('Give each of the 2 handlers its own keys.');
  });

  it('says that an outbox is not sized until its retention is set', () => {
    const yaml = `${bare}\neffect: {kind: relative}\noutbox: {relays: 1, claim: single`;
    expect(lineOf(`${yaml}}`, 'Outbox')).toBe('Not sized (outbox.rowRetention).');
    // 5 msg/s × 1 d
    expect(prose(`${yaml}, rowRetention: 1 d, store: mysql}`)).toMatch(/Outbox 432,000 (?!.*not estimated)/);
    expect(lineOf(`${yaml}, rowRetention: 1 d}`, 'Outbox')).toContain('Its load is not estimated (outbox.store).');
  });

  it("checks the provider's window, which is shorter than that of the stored results", () => {
    expect(prose('extends: pubsub-to-payment-api')).toContain('within 1 d, for which the provider retains a key');
  });

  it('shows each of forty findings, and still the comparison', () => {
    const findings = Array.from({ length: 40 }, (_, index) => ({
      rule: `rule.number-${index}`,
      level: index < 2 ? ('failure' as const) : ('warning' as const),
      message: `Fault ${index} is here, and it takes many words to describe. `.repeat(4).trim(),
      figures: [],
      advice: `Try ${'this and '.repeat(20)}number ${index}.`,
    }));
    const planned = { ...ofYaml(sixInputs), findings };
    for (const text of [summary(planned), renderMarkdown(planned)]) {
      const shown = new Set(text.match(/Fault \d+/g));
      expect([...shown]).toEqual(findings.map((_, index) => `Fault ${index}`));
      expect(text).toContain('145 GB');
    }
  });

  it('omits empty parts', () => {
    expect(summary(emptyPlan())).not.toMatch(/^(?:Duplicates|Design|Size|Why|Decide|Provision|Saving)/m);
  });

  it('has the same characters with and without colour', () => {
    const planned = ofYaml(huge);
    const colored = renderText(planned, { width: 80, color: new Chalk({ level: 1 }) });
    expect(colored).not.toBe(summary(planned));
    expect(stripVTControlCharacters(colored)).toBe(summary(planned));
  });
});

describe('the summary of a profile with a problem', () => {
  const queue = 'workload: {throughput: 100/s}\nsource: {system: sqs}\neffect: {system: postgres}\n';

  it('gives the size with the fixed window next to the size with the stated one', () => {
    const text = prose(`${queue}inbox: {window: 1 h}`);
    // 100 msg/s × 1 h, and × 5 d, which is the retention of SQS with a margin
    expect(text).toMatch(
      /as stated: inbox table 360,000 .* within 1 h → inbox table 120,960,000 .* within 14 d.* Delete ids in batches, after 14 d/,
    );
  });

  it('does not recommend what the fix removes', () => {
    const text = prose(`${queue}inbox: {store: redis}`);
    expect(text).toMatch(
      /set --store to postgres\. → Recommended: inbox table, if .* Handler In one transaction: insert the id with ON CONFLICT/,
    );
    // The stated row has a price, so its service is named once, as the one before the fix.
    const withPrices = prose(priced(`${queue}inbox: {store: redis}`));
    expect(withPrices).toContain('The bill before the fix is for Amazon ElastiCache for Redis alone.');
    expect(withPrices.match(/ElastiCache/g)).toHaveLength(1);
  });

  it.each(['stored-offsets', 'at-least-once'])('has only the size of the inbox that replaces %s', (design) => {
    const text = prose(`${webhook}\ndesign: ${design}`);
    expect(text.match(/90,000/g)).toHaveLength(1);
    expect(text).not.toMatch(/as stated|your design/);
  });

  it('names a change that only the first fix makes necessary', () => {
    expect(
      prose(
        `${queue}inbox: {window: 1 h, freeDisk: 6 GB}\ndesign: inbox-table\nhorizons: {redelivery: 79 h, deadLetter: none}`,
      ),
    ).toMatch(/After that, also use [\d.]+ GB of free disk\./);
  });

  it('has a fix for the FIFO quota that leaves no failure', () => {
    const { corrected } = ofYaml('workload: {throughput: 5000/s}\nsource: {system: sqs-fifo}');
    expect(corrected).toMatchObject({ failures: [] });
  });
});

describe('the assumptions of the summary', () => {
  it('leave the effect to "Safe if", until it is stated', () => {
    expect(lineOf(sixInputs, 'Safe if')).toMatch(
      /^The handler updates your database and calls no service \(--effect\)\./,
    );
    expect(lineOf(`${sixInputs}\neffect: {kind: relative}`, 'Assumed')).not.toContain('--effect');
  });

  it('have the row size only where it is not modelled, and leave the key length to the full report', () => {
    expect(lineOf(bare, 'Assumed')).toContain('--row-size');
    expect(lineOf(webhook, 'Assumed')).toBeUndefined();
    const listInputs = (yaml: string) => answerOf(ofYaml(yaml)).assumptions.flatMap(({ inputs }) => inputs);
    expect(listInputs(webhook)).toContain('inbox.key.length');
    expect(listInputs(`${webhook}\ninbox: {key: {length: 28 B}}`)).not.toContain('inbox.key.length');
  });

  it('have the peak only where the load matters', () => {
    expect(lineOf(kafka, 'Assumed')).toContain('The peak equals the mean (--peak).');
    expect(prose(webhook)).not.toContain('--peak');
  });

  it('include the values of a preset, unless the profile overrides them', () => {
    const listAssumed = (yaml: string) =>
      answerOf(ofYaml(yaml))
        .assumptions.map(({ text }) => plainText(text))
        .join();
    expect(listAssumed('extends: iot-ingest')).toContain('60 B/row');
    expect(listAssumed('extends: iot-ingest\ninbox: {rowSize: 60 B}')).not.toContain('60 B/row');
  });

  it('leave an unknown delay to the headline', () => {
    const yaml = 'workload: {throughput: 2/s}\nsource: {system: rabbitmq}\neffect: {system: postgres}';
    expect(ofYaml(yaml).findings.map(({ rule }) => rule)).toContain('lease.deliveries-unlimited');
    expect(summary(ofYaml(yaml))).not.toContain('horizons.');
    expect(readHeadline(summary(ofYaml(yaml)))).toContain(', if every duplicate comes within 7 d');
    expect(ofYaml(`${yaml}\nhorizons: {redelivery: 1 d}`).findings.filter(({ level }) => level !== 'info')).toEqual([]);
  });
});

describe('the summary of keys in Redis', () => {
  const queue = 'workload: {throughput: 5/s}\nsource: {system: sqs}\n';

  it.each([
    `${queue}effect: {system: redis}`,
    `${queue}effect: {system: redis}\ninbox: {eviction: volatile-lru}`,
    `${queue}effect: {kind: external-call}\ninbox: {store: valkey}`,
    `${queue}effect: {system: stripe}\ninbox: {store: redis}\ndesign: provider-key\nhorizons: {deadLetter: none}`,
    'extends: redis-dedup-set',
  ])('requires noeviction: %j', (yaml) => {
    expect(prose(yaml)).toContain('noeviction');
  });

  it('does not once the profile confirms it', () => {
    expect(prose(`${queue}effect: {system: redis}\ninbox: {eviction: noeviction}`)).not.toContain('noeviction');
  });
});

describe('the full report', () => {
  const report = (yaml: string): string => renderFullText(ofYaml(yaml), { width: 80, color: new Chalk({ level: 0 }) });

  it('says what stored offsets cost in code', () => {
    expect(unwrap(report('extends: payments-ledger'))).toContain(
      'They need code for seeking on assignment, log ids, progress reports and dead letters.',
    );
    expect(unwrap(report('extends: payments-ledger\nproducer: {upstreamShare: 0%}'))).toContain(
      'log ids and dead letters.',
    );
  });

  it('has what the summary leaves out, with the conclusions first', () => {
    const text = report(priced(kafka));
    const titles = ['Reasons', 'Alternatives', 'Delays', 'Thresholds', 'Load', 'Services', 'Findings', 'Inputs'];
    expect(text.split('\n').filter((line) => titles.includes(line))).toEqual(titles);
    const [threshold] = ofYaml(priced(kafka)).recommendation.flipPoints;
    expect(unwrap(text)).toContain(fillRounded(threshold?.text ?? 'a threshold', planFixture()));
    expect(unwrap(text)).toMatch(/Set --retry-rate/);
  });
});

it('limits the total of causes that compete for one handler, and says so', () => {
  const text = prose(`source: {system: sqs, lease: 10 min}
effect: {kind: external-call}
workload: {throughput: 12/h}
consumer: {instances: 1, workTime: 3 min, errorRate: 50%, retryLimit: 5, crashRate: 200/day}`);
  // One handler completes 480 runs of 3 min in a day.
  expect(text).toContain('total, at capacity 480 480');
  expect(text).toContain('up to 480 msg/day');
});

import { readdirSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { profileSources } from '../../src/files/profile-files.ts';
import type { Plan } from '../../src/model/results/plan.ts';
import { plan } from '../../src/model/plan/plan.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { fillRounded } from '../../src/report/template.ts';
import { renderText } from '../../src/report/text.ts';
import { displayWidth } from '../../src/report/text/wrap.ts';
import { emptyPlan, planFixture } from './plan-fixture.ts';

const presets = readdirSync(new URL('../../presets', import.meta.url)).map((file) => file.replace('.yaml', ''));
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
const huge = 'extends: kafka-to-postgres\nworkload: {throughput: 200000/s}';
const impossible = 'extends: sqs-to-postgres\ndesign: stored-position';
const bare = 'workload: {throughput: 5/s}';

describe.each([...presets.map((preset) => `extends: ${preset}`), sixInputs, tiny, huge, impossible, bare])(
  'the summary of %j',
  (yaml) => {
    const planned = ofYaml(yaml);

    it('fits one screen and rounds its estimates', () => {
      const text = summary(planned);
      expect(linesOf(text).length).toBeLessThanOrEqual(45);
      const fractions = text.match(/[\d,]+\.\d+/g) ?? [];
      expect(fractions.filter((number) => number.replaceAll(/^[0.]+|[.,]/g, '').length > 3)).toEqual([]);
      expect(text).not.toMatch(/\.\d+ rows(?!\/)|n\/a|undefined|NaN/);
    });

    it.each([50, 80, 120])('prints only whole sentences in %d columns', (width) => {
      const text = summary(planned, width);
      const { recommendation, findings } = planned;
      expect(Math.max(...linesOf(text).map(displayWidth))).toBeLessThanOrEqual(width);
      expect(text).not.toContain('…');
      const flat = unwrap(text);
      const started = [
        recommendation.headline,
        ...findings
          .filter(({ rule }) => rule !== 'design.unsuitable' && flat.includes(`(${rule})`))
          .map(({ message }) => message),
        ...recommendation.rejected.filter(({ name }) => flat.includes(`• ${name}:`)).map(({ reason }) => reason),
        ...recommendation.flipPoints.slice(0, flat.includes('→ corrected') ? 0 : 1).map((point) => point.text),
      ];
      for (const sentence of started) expect(flat).toContain(unwrap(fillRounded(sentence, planned)));
    });
  },
);

describe('the summary', () => {
  it('shows the published numbers of the worked example', () => {
    const text = prose('extends: payments-ledger');
    expect(text).toContain('total ≥ 186,400');
    expect(text).toContain('rows 1,209,600,000 1,382,400,000 24 ');
    expect(text).toContain('size 145 GB 166 GB 2.88 kB');
  });

  it('sizes the six inputs with an assumed resend delay', () => {
    const text = prose(sixInputs);
    // 2,000 msg/s × 12 min × 1.1 until the next cleanup × 120 B
    expect(text).toContain('Overhead: 190 MB');
    expect(text).toContain('1 per partition 1,584,000');
    expect(text).toContain('Assumed: Callers resend for up to 10 min (producer.upstreamHorizon).');
    expect(text).toContain('On a queue: time-partitioned inbox, 166 GB');
    expect(text).not.toContain('Throughput:');
  });

  it('leads with the required change when nothing fits', () => {
    expect(prose(huge)).toMatch(
      /impact ✗ .* never drains.* Fix: Use consumers that process 300,000 msg\/s\. Recommended: .* Apply the fix first/,
    );
  });

  it('gives a low rate per minute', () => {
    expect(prose(tiny)).toContain(': 1 msg/min,');
  });

  it('explains an impossible design once', () => {
    expect(prose(impossible).match(/It requires/g)).toHaveLength(1);
  });

  it('marks the recommended tables and omits impossible ones', () => {
    expect(prose('extends: sqs-fifo-to-dynamodb')).toContain('Storage and writes → inbox with TTL rows');
    expect(prose('extends: redis-dedup-set')).toContain('Storage and writes → dedup keys claims rows');
    expect(prose('extends: sqs-to-postgres')).toContain('inbox table → time-partitioned rows');
    expect(prose('extends: outbox-to-broker')).toContain('→ stored offsets → dedup table → outbox rows');
  });

  it('marks assumptions', () => {
    const text = prose(bare);
    expect(text).toContain('5 msg/s, assumed: partitioned log, non-idempotent update, financial impact');
    expect(text).toContain('(row size assumed)');
    expect(text).toContain('Dedup window: 7 d (chosen)');
  });

  it('shows the most severe of forty findings and counts the rest', () => {
    const findings = Array.from({ length: 40 }, (_, index) => ({
      rule: `rule.number-${index}`,
      level: index < 2 ? ('failure' as const) : ('warning' as const),
      message: 'Something is wrong.',
      figures: [],
      advice: `Try ${index}.`,
    }));
    const text = summary(planFixture({ findings }));
    const hidden = 40 - (text.match(/rule\.number/g)?.length ?? 0);
    expect(linesOf(text).length).toBeLessThanOrEqual(45);
    expect(text).toContain(`Other findings (${hidden} warnings not shown)\n  ✗ Something is wrong.`);
    expect(text).toMatch(/^✗ Something is wrong\. \(rule\.number-0\)$/m);
  });

  it('omits empty sections', () => {
    expect(linesOf(summary(emptyPlan())).length).toBeLessThan(12);
  });

  it('has the same characters with and without colour', () => {
    const planned = ofYaml(huge);
    const colored = renderText(planned, { width: 80, color: new Chalk({ level: 1 }) });
    expect(colored).not.toBe(summary(planned));
    expect(stripVTControlCharacters(colored)).toBe(summary(planned));
  });
});

describe('the summary of keys in Redis', () => {
  const queue = 'workload: {throughput: 5/s}\nsource: {system: sqs}\n';
  const requires = (yaml: string): string => /^Requires:.*(?:\n .*)*/m.exec(summary(ofYaml(yaml)))?.[0] ?? '';

  it.each([
    `${queue}effect: {system: redis}`,
    `${queue}effect: {system: redis}\ninbox: {eviction: volatile-lru}`,
    `${queue}effect: {kind: external-call}\ninbox: {store: valkey}`,
    `${queue}effect: {system: stripe}\ninbox: {store: redis}\ndesign: provider-key\nhorizons: {deadLetter: none}`,
    'extends: payments-ledger\ninbox: {store: redis}\ndesign: stored-offsets',
  ])('requires noeviction: %j', (yaml) => {
    expect(requires(yaml)).toContain('noeviction');
  });

  it('does not once the profile confirms it', () => {
    expect(requires(`${queue}effect: {system: redis}\ninbox: {eviction: noeviction}`)).toBe(
      'Requires: the same key in every resend.',
    );
  });
});

it('says what stored offsets cost in code', () => {
  expect(prose('extends: payments-ledger')).toContain(
    'They need code for seeking on assignment, log ids, progress reports and dead letters.',
  );
  expect(prose('extends: payments-ledger\nproducer: {upstreamShare: 0%}')).toContain('log ids and dead letters.');
});

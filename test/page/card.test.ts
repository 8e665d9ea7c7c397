import { expect, it } from 'vitest';
import { presetNames } from '../../src/files/profile-files.ts';
import { plan, type Plan } from '../../src/model/index.ts';
import { presetSources } from '../../src/profile/embedded-presets.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { answerOf } from '../../src/report/answer/index.ts';
import { plainText } from '../../src/report/content.ts';
import { renderCard } from '../../src/report/html/card.ts';
import { type Html, html } from '../../src/report/html/markup.ts';
import { linkFields } from '../../src/report/html/field-links.ts';
import { renderSizeChart } from '../../src/report/html/size-chart.ts';
import { defineTerms } from '../../src/report/html/terms.ts';
import { renderTimeline } from '../../src/report/html/timeline.ts';
import type { Given } from '../model/given.ts';
import { readSourceKind, resolveKey } from '../../src/profile/short-names.ts';

function planPreset(preset: string, given: Given = {}): Plan {
  const flags = Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text }));
  return plan(loadProfile({ preset, flags }, presetSources));
}

const stripTags = ({ text }: Html): string => text.replaceAll(/<[^>]*>/g, '').replaceAll(/\s+/g, ' ');

const drawTimeline = (planned: Plan): string => stripTags(renderTimeline(planned, answerOf(planned)));

it.each(presetNames())('the card of %s has every sentence of the answer, in its order, without flags', (preset) => {
  const planned = planPreset(preset);
  const answer = answerOf(planned);
  const { text } = renderCard(planned, answer);
  const card = stripTags({ text: text.replaceAll(/<a [^>]*data-field="([^"]*)".*?<\/a>/g, '$1') });
  const labels = answer.parts.flatMap((part) => {
    if (part.kind === 'steps') return [...new Set(part.steps.map(({ owner }) => owner))];
    return part.kind === 'line' ? part.label.toLowerCase() : [];
  });
  expect(card).not.toContain('--');
  expect([...text.matchAll(/<dl class="line"> <dt>(.*?)</g)].map(([, label]) => label?.toLowerCase())).toEqual(labels);
  for (const sentence of answer.parts.flatMap((part) => {
    if (part.kind === 'table') return [];
    if (part.kind === 'steps') return part.steps.map((step) => step.text);
    return part.kind === 'line'
      ? part.offer
        ? [part.offer.text]
        : part.sentences
      : // The heading of the card has the name of the design.
        part.sentences;
  })) {
    const words = plainText(sentence)
      .replace(/^if /, '')
      .replaceAll(/(?<=--[\w-]+ \S+) (?=--)/g, ', ')
      .replaceAll(/--set ([\w.]+)=[^\s)]+/g, '$1')
      .replaceAll(/--([a-z-]+)(?: [a-z-]+(?:,[a-z-]+)?(?=[).,]|$)| \d\w+)?/g, (_flag, name: string) =>
        resolveKey(name, readSourceKind(planned.profile)),
      );
    expect(card).toContain(html`${words}`.text);
  }
});

it('the card opens with a warning and its fix', () => {
  const planned = planPreset('redis-dedup-set');
  expect(stripTags(renderCard(planned, answerOf(planned)))).toMatch(/Warning: Keys in Redis.*Fix: .*Recommended/);
});

it('a number that the fix changes does not open the formula of the stated plan', () => {
  const planned = planPreset('payments-ledger', { design: 'inbox-table', 'inbox.window': '1 d' });
  const { text } = renderCard(planned, answerOf(planned));
  expect(text).toMatch(/Delete ids in batches, after 9 d/);
  expect(text).toMatch(/window of <button[^>]*>1 d</);
});

const drawComparison = (planned: Plan): string =>
  /Design rows .*? (?:Why|Safe if) /.exec(
    stripTags({ text: renderCard(planned, answerOf(planned)).text.replaceAll(/<\/t[dh]>/g, ' ') }),
  )?.[0] ?? '';

it('a design without state has no comparison and no window', () => {
  const planned = planPreset('analytics-read-model');
  expect([drawComparison(planned), drawTimeline(planned), renderSizeChart(planned, answerOf(planned)).text]).toEqual([
    '',
    '',
    '',
  ]);
});

it("the comparison excludes the producer's outbox from every design", () => {
  const planned = planPreset('outbox-to-broker', { design: 'stored-offsets' });
  const words = drawComparison(planned);
  // 250 offset updates, and an insert and a delete of a key for each of 250 msg/s.
  expect(answerOf(planned).comparison.toBuild?.figures.writes?.value).toBe(750);
  // 250 msg/s × 1 d, and 12 offsets.
  expect(words).toMatch(/→ offsets \+ dedup table 21,600,012 5\.\d+ GB [\d,]+ all 1 d/);
  expect(words).not.toContain('outbox');
  expect(stripTags(renderCard(planned, answerOf(planned)))).toContain('Outbox 28,800,000 rows, 3.46 GB.');
});

it('keys that commit separately do not look safer than a claim', () => {
  expect(drawComparison(planPreset('redis-dedup-set'))).toMatch(
    /preset: .* 3 d\* .*claims .* 3 d\* \* Except in a crash/,
  );
});

it("the timeline for stored results shows no margin beyond the provider's idempotency key", () => {
  const words = drawTimeline(planPreset('pubsub-to-payment-api'));
  expect(words).toContain('key, which lasts 1 d');
  expect(words).not.toContain('to spare');
});

it('the size of an alternative opens its formula', () => {
  const planned = planPreset('payments-ledger');
  expect(renderCard(planned, answerOf(planned)).text).toMatch(/<button[^>]*>145 GB</);
});

it('the headline figures include the fix, and are labelled accordingly', () => {
  const planned = planPreset('payments-ledger', { design: 'inbox-table', 'inbox.window': '1 d' });
  // 2,000 msg/s × 9 d × 120 B
  expect(stripTags(renderCard(planned, answerOf(planned)))).toMatch(
    /Inbox table Your design, with the fix.*Duplicates 186,400 per day.*Size 187 GB.*Window 9 d.*Failure/,
  );
});

it('the timeline adds up the delays of one resend', () => {
  const given = { 'source.system': 'kinesis', 'producer.system': 'kinesis', 'horizons.producerRetry': '5 min' };
  expect(drawTimeline(planPreset('payments-ledger', given))).toMatch(/resend 10 min.*Delays added up 15 min/);
});

it.each([
  ['Set inbox.window to 5 d.', 'Set Inbox window to 5 d.'],
  ['Add --peak for more.', 'Add Peak factor for more.'],
  ['(--design time-partitioned-inbox)', '(time-partitioned inbox)'],
  ['(--effect insert)', '(What the handler does: inserts a row)'],
  ['Set max.poll.records in app.yaml (--from).', 'Set max.poll.records in app.yaml (--from).'],
])('"%s" reads "%s" next to the form', (text, words) => {
  expect(stripTags(linkFields(planPreset('telemetry'), text))).toBe(words);
});

it('a flag with a duration becomes a phrase that can be the subject of a sentence', () => {
  const saving = [{ code: '--window 4d' }, ' lowers the size.'];
  expect(stripTags(linkFields(planPreset('telemetry'), saving))).toBe('an inbox window of 4 d lowers the size.');
});

it('two flags of a saving become two phrases', () => {
  const flags = [{ code: '--design time-partitioned-inbox' }, ' ', { code: '--partition-interval 1h' }];
  expect(stripTags(linkFields(planPreset('telemetry'), flags))).toBe(
    'time-partitioned inbox, a partition length of 1 h',
  );
});

it('a term is defined once, and not inside a name, an attribute or a control', () => {
  const untouched = html`<p class="inbox"><a>inbox</a> <code>inbox</code> inbox.sql my_inbox ${'<b>'}</p>`;
  expect(defineTerms(html`${untouched} an inbox or the inbox</p>`).text.replace(/<button[^>]*>/, '<button>')).toBe(
    `${untouched.text} an <button>inbox</button> or the inbox</p>`,
  );
});

it.each(['kafka', 'sqs'])('the card of %s has no size without a throughput', (text) => {
  const planned = plan(loadProfile({ flags: [{ flag: '--source', path: 'source.system', text }] }, presetSources));
  expect(stripTags(renderCard(planned, answerOf(planned)))).toContain('Size unknown set Throughput');
});

it('the chart of a slow service counts messages per day', () => {
  const planned = planPreset('small-webhooks');
  expect(stripTags(renderSizeChart(planned, answerOf(planned)))).toMatch(
    /1k\s*10k\s*100k\s*1M\s*10M\s*100M messages per day/,
  );
});

it('the chart reaches ten times the rate', () => {
  const planned = planPreset('payments-ledger', { 'workload.throughput': '90000/s', 'consumer.drainRate': '300000/s' });
  expect(stripTags(renderSizeChart(planned, answerOf(planned)))).toContain('1M messages per second');
});

it('the chart shows every design of the comparison, including one whose window misses replays', () => {
  const values = { source: 'kafka', database: 'postgres', partitions: '12', throughput: '2000/s' };
  const planned = plan(loadProfile({ values: { ...values, 'row-size': '150B', window: '3d' } }, presetSources));
  const { text } = renderSizeChart(planned, answerOf(planned));
  // 2,000 msg/s × 150 B for 3 d, for 7 d and 1 d of a segment (an expired hour is below 1%), and for 1 d and a tenth; and 12 offsets.
  expect(stripTags({ text: /<ul.*<\/ul>/.exec(text)?.[0] ?? '' }).trim()).toBe(
    'Inbox table, your 3 d 77.8 GB Hourly partitioned inbox 363 GB Stored offsets alone 1.8 kB Offsets + dedup table 28.5 GB',
  );
  expect(text.match(/<circle/g)).toHaveLength(3);
});

import { expect, it } from 'vitest';
import { presetNames } from '../../src/files/profile-files.ts';
import { plan, type Plan } from '../../src/model/index.ts';
import { presetSources } from '../../src/page/presets.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { answerOf } from '../../src/report/answer/index.ts';
import { plainText } from '../../src/report/content.ts';
import { renderCard } from '../../src/report/html/card.ts';
import { renderComparison } from '../../src/report/html/comparison.ts';
import { type Html, html } from '../../src/report/html/markup.ts';
import { renderTimeline } from '../../src/report/html/timeline.ts';
import type { Given } from '../model/given.ts';

function planPreset(preset: string, given: Given = {}): Plan {
  const flags = Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text }));
  return plan(loadProfile({ preset, flags }, presetSources));
}

const stripTags = ({ text }: Html): string => text.replaceAll(/<[^>]*>/g, '').replaceAll(/\s+/g, ' ');

it.each(presetNames())('the card of %s has every sentence of the answer', (preset) => {
  const planned = planPreset(preset);
  const answer = answerOf(planned);
  const card = stripTags(renderCard(planned, answer));
  for (const sentence of answer.parts.flatMap((part) => (part.kind === 'table' ? [] : part.sentences))) {
    expect(card).toContain(html`${plainText(sentence)}`.text);
  }
});

it('the card opens with a warning and its fix', () => {
  const planned = planPreset('redis-dedup-set');
  expect(stripTags(renderCard(planned, answerOf(planned)))).toMatch(/Warning: Keys in Redis.*Fix: .*Recommended/);
});

it('a number that the fix changes does not lead to the formula of the stated plan', () => {
  const planned = planPreset('payments-ledger', { design: 'inbox-table', 'inbox.window': '1 d' });
  const { text } = renderCard(planned, answerOf(planned));
  expect(text).toMatch(/Keep keys for 9 d/);
  expect(text).toMatch(/window of <button[^>]*>1 d</);
});

it('a design without state has no comparison and no window', () => {
  const planned = planPreset('analytics-read-model');
  expect([renderComparison(planned).text, renderTimeline(planned).text]).toEqual(['', '']);
});

it("the comparison counts the producer's outbox for no design", () => {
  const planned = planPreset('outbox-to-broker');
  const words = stripTags(renderComparison(planned));
  // 250 offset updates, and an insert and a delete of a key for each of 250 msg/s.
  expect(words).toMatch(/dedup table Recommended Size 2\.\d+ GB Writes 750 rows\/s/);
  expect(words.match(/outbox/g)).toHaveLength(1);
});

it('keys that commit separately do not look safer than a claim', () => {
  expect(stripTags(renderComparison(planPreset('redis-dedup-set')))).toMatch(
    /Your design.*?0 msg\/day without a crash/,
  );
});

it("stored results claim no margin beyond the provider's key", () => {
  const words = stripTags(renderTimeline(planPreset('pubsub-to-payment-api')));
  expect(words).toContain('key, which lasts 1 d');
  expect(words).not.toContain('to spare');
});

it('the size of an alternative leads to its formula', () => {
  const planned = planPreset('payments-ledger');
  expect(renderCard(planned, answerOf(planned)).text).toMatch(/<button[^>]*>145 GB</);
});

import { expect, it } from 'vitest';
import { findQuestion, compareDesigns, plan, type Plan } from '../../src/model/index.ts';
import { fromFragment, toFragment } from '../../src/page/link.ts';
import { completeAnswer } from '../../src/page/own-answer.ts';
import type { Changes } from '../../src/page/edits.ts';
import { replan } from '../../src/page/replan.ts';
import { presetSources } from '../../src/profile/embedded-presets.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { answerOf } from '../../src/report/answer/index.ts';
import { renderCard } from '../../src/report/html/card.ts';
import { renderOffer } from '../../src/report/html/offer.ts';
import { byEffort } from '../effort.ts';
import { drawService } from '../model/soundness/services.ts';
import { printFlags } from '../model/soundness/suite.ts';

it('the button under "Decide" and its link give the design and the size that the question promises', () => {
  const facts = new Set<string>();
  for (let seed = 0; seed < byEffort(200, 1500); seed++) {
    const { bare, given } = drawService(seed);
    const values = seed % 2 === 0 ? bare : given;
    const planned = plan(loadProfile({ values }, presetSources), { details: false });
    const question = findQuestion(planned, compareDesigns(planned));
    const [, attribute] = /data-set="(.*?)"/.exec(renderCard(planned, answerOf(planned)).text) ?? [];
    expect(attribute === undefined, printFlags(values)).toBe(question === undefined);
    if (question === undefined || attribute === undefined) continue;
    facts.add(question.fact);
    const changes = new Map(new URLSearchParams(attribute.replaceAll('&amp;', '&')));
    const { profile } = planned;
    const linked = fromFragment(toFragment({ changes }, profile), profile);
    const again = linked && replan({ profile, sampling: undefined, markdown: undefined }, linked);
    const { name, figures } = (again?.ok && compareDesigns(again.plan).toBuild) || {};
    expect([name, figures?.size?.value], printFlags(values)).toEqual([
      question.outcome.name,
      question.outcome.figures.size?.value,
    ]);
  }
  expect(facts.size).toBeGreaterThanOrEqual(5);
}, 600_000);

it.each<[Record<string, string>, string]>([
  [{ 'producer.stableEventTime': 'false' }, 'Plan for resends that get a new event time'],
  [
    { 'horizons.replay': '1d', 'inbox.window': '1d' },
    'Plan with a maximum replay delay of 1 d and an inbox window of 1 d',
  ],
  [{ design: 'unique-key' }, 'Plan with the unique key design'],
])('the button for %j says what happens', (values, label) => {
  expect(renderOffer({ text: '', values }).text).toContain(`>${label}</button>`);
});

const replay = { 'horizons.replay': '1d', 'inbox.window': '1d' };
const redrive = { 'horizons.deadLetter': '14d' };
const inbox = { source: 'kafka', database: 'postgres', design: 'inbox-table' };

it.each<[Record<string, string>, Record<string, string>, string, readonly string[]]>([
  [inbox, replay, '24h', ['1d', '1d']],
  [inbox, replay, '30d', ['30d', '30d']],
  [inbox, replay, 'soon', ['soon']],
  [{ ...inbox, outage: '4h' }, replay, '1h', ['1h', '6h']],
  [inbox, replay, 'never', ['never', '1d']],
  [{ source: 'sqs', database: 'postgres' }, redrive, '5d', ['5d', '5d']],
  [{ source: 'sqs', database: 'postgres', window: '9d' }, redrive, '5d', ['5d']],
  [
    { source: 'kafka', database: 'bigquery' },
    { 'producer.upstreamHorizon': '1h', 'inbox.window': '2h' },
    '3h',
    ['3h', '4h'],
  ],
  [{ source: 'sqs', effect: 'call' }, { 'effect.idempotencyKeyWindow': '7d' }, 'no', ['no']],
])('for %j, in place of %j, the answer %s sets %j', (values, suggested, typed, expected) => {
  const profile = loadProfile({ values: { ...values, throughput: '100/s' } }, presetSources);
  const tryChanges = (changes: Changes): Plan | undefined => {
    const result = replan({ profile, sampling: undefined, markdown: undefined }, { changes });
    return result.ok ? result.plan : undefined;
  };
  expect([...completeAnswer(new Map(Object.entries(suggested)), typed, tryChanges).values()]).toEqual(expected);
});

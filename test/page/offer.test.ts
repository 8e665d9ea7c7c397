import { expect, it } from 'vitest';
import { findQuestion, compareDesigns, plan } from '../../src/model/index.ts';
import { fromFragment, toFragment } from '../../src/page/link.ts';
import { replan } from '../../src/page/replan.ts';
import { presetSources } from '../../src/profile/embedded-presets.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { answerOf } from '../../src/report/answer/index.ts';
import { renderCard } from '../../src/report/html/card.ts';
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
    const { name, figures } = (again?.ok && compareDesigns(again.plan).advised) || {};
    expect([name, figures?.size?.value], printFlags(values)).toEqual([
      question.outcome.name,
      question.outcome.figures.size?.value,
    ]);
  }
  expect(facts.size).toBeGreaterThanOrEqual(5);
}, 600_000);

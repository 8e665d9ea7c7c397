import type { Plan } from '../../model/index.ts';
import { answerOf, type FullAnswer } from '../answer/index.ts';
import { renderAppendix } from './appendix.ts';
import { renderCard } from './card.ts';
import { renderComparison } from './comparison.ts';
import { renderFlows } from './flow.ts';
import { renderHeading } from './heading.ts';
import { type Html, html, scopeTo } from './markup.ts';
import { renderPrintedInputs } from './printed-inputs.ts';
import { printScript, titleScript } from './script.ts';
import { renderTimeline } from './timeline.ts';
import { renderWindowTable } from './window-table.ts';

type RegionId =
  | 'heading'
  | 'answer'
  | 'flow'
  | 'side-by-side'
  | 'timeline'
  | 'printed-inputs'
  | 'script-title'
  | 'script'
  | 'window-table'
  | keyof ReturnType<typeof renderAppendix>;

/** The parts of the page that depend on the plan, by the id of the element that holds them. */
export function regions(plan: Plan, answer: FullAnswer = answerOf(plan)): Readonly<Record<RegionId, Html>> {
  return {
    heading: renderHeading(plan),
    answer: renderCard(plan, answer),
    flow: renderFlows(plan),
    'side-by-side': scopeTo(answer.plan, plan, renderComparison(answer.plan, plan)),
    timeline: renderTimeline(plan),
    'printed-inputs': renderPrintedInputs(plan, answer.assumptions),
    'script-title': html`${titleScript(plan)}`,
    script: html`${printScript(plan)}`,
    'window-table': renderWindowTable(plan),
    ...renderAppendix(plan, answer),
  };
}

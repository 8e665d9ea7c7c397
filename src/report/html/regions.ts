import type { Gate, Plan } from '../../model/index.ts';
import { answerOf, type FullAnswer } from '../answer/index.ts';
import { budgetsSection } from '../sections/budgets.ts';
import { renderAppendix } from './appendix.ts';
import { sectionHtml } from './blocks.ts';
import { renderCard, renderSkipLinks } from './card.ts';
import { renderFlows } from './flow.ts';
import { renderHeading } from './heading.ts';
import { renderBrief } from './key-figures.ts';
import { type Html, html, markIfAdvised } from './markup.ts';
import { renderPrintedInputs } from './printed-inputs.ts';
import { printScript, renderCommand, titleScript } from './script.ts';
import { renderSizeChart } from './size-chart.ts';
import { defineTerms } from './terms.ts';
import { renderTimeline } from './timeline.ts';

type RegionId =
  | 'skip-links'
  | 'heading'
  | 'brief'
  | 'answer'
  | 'scope'
  | 'size-chart'
  | 'flow'
  | 'timeline'
  | 'budget-results'
  | 'printed-inputs'
  | 'script-title'
  | 'script'
  | 'script-command'
  | 'download-command'
  | keyof ReturnType<typeof renderAppendix>;

interface RegionOptions {
  readonly gate?: Gate | undefined;
  /** Leaves out what takes long to compute. */
  readonly isDraft?: boolean;
}

/**
 * Renders the parts of the page that depend on the plan, keyed by the id of the element that contains each. `answer` is
 * the content of the summary. Its `plan` includes the advised changes, if there are any.
 */
export function renderRegions(
  plan: Plan,
  answer: FullAnswer = answerOf(plan),
  { gate, isDraft }: RegionOptions = {},
): Readonly<Record<RegionId, Html>> {
  const wrapAdvised = (part: Html): Html => markIfAdvised(answer.plan, plan, defineTerms(part));
  const command = renderCommand(plan);
  const budgets = budgetsSection(gate?.budgets ?? []);
  return {
    'skip-links': renderSkipLinks(answer),
    heading: renderHeading(plan),
    brief: renderBrief(plan, answer),
    answer: defineTerms(renderCard(plan, answer)),
    timeline: wrapAdvised(renderTimeline(plan, answer)),
    'size-chart': wrapAdvised(renderSizeChart(plan, answer, isDraft)),
    scope: html`${answer.plan === plan ? '' : 'The parts below include the fix only where they say so.'}`,
    flow: defineTerms(renderFlows(plan)),
    'budget-results': html`${budgets && sectionHtml(plan, budgets, 2)}`,
    'printed-inputs': renderPrintedInputs(plan, answer.assumptions),
    'script-title': html`${titleScript(plan)}`,
    script: html`${printScript(plan)}`,
    'script-command': command,
    'download-command': command,
    ...renderAppendix(plan, answer),
  };
}

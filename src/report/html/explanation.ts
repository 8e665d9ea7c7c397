import type { Plan } from '../../model/index.ts';
import type { Step } from '../explain/calculation.ts';
import { explainInput } from '../explain/input.ts';
import { buildWhiteboard, mostSteps } from '../explain/whiteboard.ts';
import { blockHtml } from './blocks.ts';
import { type Html, html, textHtml } from './markup.ts';

/** The content of the dialog that explains a metric or an input. */
export interface Explanation {
  readonly title: string;
  readonly body: Html;
}

/**
 * Explains how a metric is calculated, or what an input means and which metrics use it. Returns undefined for any other
 * id.
 */
export function buildExplanation(plan: Plan, id: string): Explanation | undefined {
  const explanationData = buildWhiteboard(plan, id) ?? explainInput(plan, id);
  if (explanationData === undefined) return undefined;
  const { steps, blocks } = explanationData.calculate(mostSteps);
  const body = html`<p><span class="value">${explanationData.value}</span> <code>${explanationData.subject}</code></p>
    ${explanationData.notes.map((note) => html`<p>${note}</p>`)} ${renderSteps(plan, steps)}
    ${blocks.map((block) => blockHtml(plan, block, 'Inputs and constants'))}`;
  return { title: explanationData.label, body };
}

/**
 * Renders a calculation as nested lists. A step's `head` is its label and result, `tail` its arithmetic, and `below`
 * the steps that compute its operands.
 */
function renderSteps(plan: Plan, steps: readonly Step[]): Html | undefined {
  const items = steps.map(
    ({ head, tail, below }) => html`<li>${textHtml(plan, [...head, ' ', ...tail])}${renderSteps(plan, below)}</li>`,
  );
  return items.length === 0
    ? undefined
    : html`<ul class="calculation">
        ${items}
      </ul>`;
}

import type { Plan } from '../../model/index.ts';
import { type Hop, type Stage, traceFlow } from '../diagram/flow.ts';
import { listSubjects } from '../diagram/subjects.ts';
import { type Html, html, markIfAdvised, textHtml } from './markup.ts';

/** The message flow diagrams. They are HTML rather than SVG so that text wraps and the boxes stack on narrow screens. */
export function renderFlows(statedPlan: Plan): Html {
  const isCaptioned =
    (statedPlan.review ?? statedPlan.corrected) !== undefined || statedPlan.recommendation.feasible === false;
  return html`${listSubjects(statedPlan).map(
    ({ title, verdict, plan }) =>
      html`<figure>
        <figcaption class="${isCaptioned ? '' : 'unseen'}">${title}</figcaption>
        ${markIfAdvised(plan, statedPlan, html`<div class="flow">${traceFlow(plan, verdict).map((stage) => renderStage(plan, stage))}</div>`)}
      </figure>`,
  )}`;
}

const renderStage = (plan: Plan, { id, title, details, hop, second }: Stage): Html =>
  html`<div class="stage ${id}">
      <strong>${title}</strong>
      ${details.map((detail) => html`<span>${textHtml(plan, detail)}</span> `)}${second && html`<strong>Then: ${second.title}</strong> ${second.details.map((detail) => html`<span>${textHtml(plan, detail)}</span> `)}`}
    </div>
    ${hop && renderHop(plan, hop)}`;

const renderHop = (plan: Plan, { title, total, notes }: Hop): Html =>
  html`<div class="arrow"></div>
    <div class="hop">
      <h3>${title}</h3>
      <p class="total">${textHtml(plan, total)}</p>
      ${notes.map(({ text, tone }) => html`<p class="${tone && `outcome ${tone}`}">${textHtml(plan, text)}</p>`)}
    </div>`;

import { levels } from '../../model/inputs.ts';
import type { DesignReview, Plan } from '../../model/index.ts';
import { describeScale, describeSize } from '../answer/headline.ts';
import { describeConditions } from '../answer/lists.ts';
import { describeWorkload } from '../answer/workload.ts';
import { amountOf, plainText, type Text, type Tone } from '../content.ts';
import { findRecommended, labelRecommendation } from '../diagram/subjects.ts';
import { printCost } from '../sections/cost.ts';
import { findingCounts } from '../sections/findings.ts';
import { describeProblem, findProblem } from '../sections/problem.ts';
import { recommendedName } from '../sections/recommendation.ts';
import { present, sentenceCase, templateText } from '../template.ts';
import { type Html, html, templateHtml, textHtml } from './markup.ts';

interface HeadlineNumber {
  readonly label: string;
  readonly text: Text;
}

const labelled = (label: string, text: Text | undefined): HeadlineNumber | undefined =>
  text === undefined ? undefined : { label, text };

const describeCost = ({ cost }: Plan): Text | undefined =>
  cost && { stated: printCost(cost.monthly), path: 'cost.monthly' };

/** The size of the problem and the overhead of the recommended design. */
function listHeadlineNumbers(plan: Plan): readonly HeadlineNumber[] {
  const design = findRecommended(plan);
  const duplicates = amountOf(plan, 'duplicates.total');
  const isUnknown = duplicates === undefined || (duplicates.value === 0 && duplicates.bound !== undefined);
  const writes = amountOf(plan, design?.figures.writesPerSecond ?? '');
  const isOwnCost = plan.assessment.key !== plan.recommendation.key;
  return present([
    labelled('Duplicates per day', isUnknown ? 'unknown' : { ...duplicates, bare: true }),
    labelled('Dedup storage', design && describeSize(plan, design)),
    labelled('Extra writes/s', writes && { ...writes, bare: true }),
    labelled(
      'Required window',
      plan.windowDesign.role === 'recommended' ? amountOf(plan, 'window.required') : undefined,
    ),
    labelled(isOwnCost ? 'Monthly cost of your design' : 'Monthly cost', describeCost(plan)),
  ]);
}

/** The first card of the page: what to build or change, its overhead, and any failures. */
export function renderDecision(plan: Plan): Html {
  const { headline } = plan.recommendation;
  const problem = describeProblem(plan).map(
    ({ label, text }) => html`<p class="lead"><strong>${label}:</strong> ${textHtml(plan, text)}</p>`,
  );
  const opening = html`<p class="kicker">${labelRecommendation(plan)}</p>
    <p class="answer">${sentenceCase(recommendedName(plan))}</p>
    <p class="lead">${templateHtml(plan, headline)}</p>
    ${describeScale(plan).map((text) => html`<p class="lead">${textHtml(plan, text)}</p>`)}`;
  const tiles = listHeadlineNumbers(plan).map(
    ({ label, text }) =>
      html`<div class="tile">
        <dt>${label}</dt>
        <dd>${textHtml(plan, text)}</dd>
      </div>`,
  );
  const conditions = describeConditions(plan);
  const severity = levels.findLast((level) => plan.findings.some((finding) => finding.level === level));
  return html`${problem}${opening}
    <dl class="tiles">${tiles}</dl>
    ${plan.review && renderReview(plan, plan.review)} ${renderFailures(plan)}
    ${conditions === undefined ? undefined : html`<p><strong>Requires:</strong> ${conditions}</p>`}
    <p class="counts">
      <span>Workload: ${textHtml(plan, describeWorkload(plan))}</span>
      <a class="level ${severity ?? 'none'}" href="#findings" data-go="findings">Findings: ${findingCounts(plan)}</a>
    </p>`;
}

const reviewTones: Readonly<Record<DesignReview['verdict'], Tone>> = {
  recommended: 'good',
  acceptable: 'info',
  weaker: 'warning',
  'over-capacity': 'failure',
  unsafe: 'failure',
  impossible: 'failure',
};

const renderReview = (plan: Plan, { name, verdict, headline }: DesignReview): Html =>
  html`<p id="review" class="outcome ${reviewTones[verdict]}">
    <strong>Your design: ${name}.</strong> ${templateHtml(plan, headline)}
  </p>`;

/** The failures after the one that opens the card. */
function renderFailures(plan: Plan): readonly Html[] {
  return plan.findings
    .filter((finding) => finding.level === 'failure' && finding !== findProblem(plan))
    .map(
      ({ message }) => html`<p class="outcome failure"><strong>Failure:</strong> ${templateHtml(plan, message)}</p>`,
    );
}

/** The decision as a screen reader announces it after an input has changed. */
export function announceDecision(plan: Plan): string {
  const { recommendation, review } = plan;
  const sentences = present<Text>([
    ...describeProblem(plan).map(({ label, text }) => `${label}: ${plainText(text)}`),
    recommendation.feasible === false ? templateText(recommendation.headline, plan) : undefined,
    `${labelRecommendation(plan)}: ${recommendedName(plan)}.`,
    ...listHeadlineNumbers(plan).map(({ label, text }) => `${label}: ${plainText(text)}.`),
    review && templateText(`Your design: ${review.name}. ${review.headline}`, plan),
    `Findings: ${findingCounts(plan)}.`,
  ]);
  return sentences.map(plainText).join(' ');
}

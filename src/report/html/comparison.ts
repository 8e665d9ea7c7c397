import {
  designOf,
  type DesignVerdict,
  hasTable,
  headlineDeclarations,
  type HeadlineId,
  omitOutbox,
  type Plan,
  publishesOnly,
  type Rejection,
  usesOutbox,
} from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { countMissed, qualifyMissed } from '../diagram/missed.ts';
import { findReviewed, labelRecommendation } from '../diagram/subjects.ts';
import { renderBar } from './bar.ts';
import { type Html, html, textHtml } from './markup.ts';
import { listDistinct, nameAlternative } from '../answer/alternatives.ts';
import { measureDesign, printHeadline } from '../headline.ts';

interface Reading {
  readonly value: number;
  readonly text: Text;
}

interface Metric {
  readonly id: string;
  readonly label: string;
  readonly read: (plan: Plan, design: DesignVerdict) => Reading;
}

const toMetric = (id: string, figure: HeadlineId): Metric => ({
  id,
  label: sentenceCase(headlineDeclarations[figure].label),
  read: (plan, design) => {
    const known = measureDesign(plan, designOf(design))[figure];
    // A lower bound would draw a misleadingly short bar.
    return { value: known?.bound === undefined ? (known?.value ?? 0) : 0, text: printHeadline(known) };
  },
});

function readMissed(plan: Plan, design: DesignVerdict): Reading {
  const missed = countMissed(plan, design);
  return { value: missed?.value ?? 0, text: missed === undefined ? 'unknown' : [missed, ...qualifyMissed(design)] };
}

const allMetrics: readonly Metric[] = [
  toMetric('storage', 'size'),
  toMetric('writes', 'writes'),
  { id: 'missed', label: 'Missed duplicates', read: readMissed },
  toMetric('cost', 'cost'),
];

const rejectionLabels: Readonly<Record<Rejection['step'], string>> = {
  possible: 'Not possible',
  correct: 'Weaker protection',
  capacity: 'Over capacity',
  cost: 'Alternative',
};

const mostCompared = 5;

/** The inbox is the usual baseline, so it stays in the comparison when its window is too short. */
const isComparable = ({ key, possible, rejection }: DesignVerdict): boolean =>
  rejection?.step !== 'possible' && (possible || hasTable(designOf({ key }), 'keys'));

/** Bars for the nearest designs that these systems can run. Empty if there is nothing to build and nothing to review. */
export function renderComparison(plan: Plan, stated: Plan = plan): Html {
  const reviewed = plan.designs.find(({ key }) => key === findReviewed(stated)?.key);
  if (publishesOnly(plan.profile)) return html``;
  if (reviewed === undefined && designOf(plan.recommendation).tables.length === 0) return html``;
  const metrics = allMetrics.filter(({ id }) => id !== 'cost' || plan.cost !== undefined);
  const nearest = listDistinct(plan, plan.designs.filter(isComparable)).slice(0, mostCompared);
  const compared = plan.designs.filter((design) => nearest.includes(design) || design === reviewed);
  const rows = compared.map(
    (design) =>
      html`<div class="design ${design.rejected === undefined ? 'chosen' : ''}">
        <p>${nameAlternative(plan, omitOutbox(plan, design))} ${renderBadges(plan, stated, design)}</p>
        ${metrics.map((metric) => renderMetric(plan, metric, design, compared))}
      </div>`,
  );
  return html`${plan === stated ? undefined : html`<p>All designs are shown with the fix.</p>`}${usesOutbox(plan.profile) ? html`<p>Every design also needs the producer's outbox, which is not counted here.</p>` : undefined}
    <div class="design heads" aria-hidden="true">
      <span></span>${metrics.map(({ label }) => html`<span>${label}</span>`)}
    </div>
    ${rows}`;
}

function renderBadges(plan: Plan, { review, corrected }: Plan, { key, rejection }: DesignVerdict): Html {
  const verdict = rejection === undefined ? labelRecommendation(plan) : rejectionLabels[rejection.step];
  const own =
    key === review?.key ? html`<span class="badge own">Your design${corrected && ', fixed'}</span>` : undefined;
  return html`<span class="badge">${verdict}</span> ${own}`;
}

function renderMetric(plan: Plan, metric: Metric, design: DesignVerdict, compared: readonly DesignVerdict[]): Html {
  const { value, text } = metric.read(plan, design);
  const largest = Math.max(...compared.map((other) => metric.read(plan, other).value));
  return html`<div class="metric ${metric.id}">
    <span class="metric-label">${metric.label}</span> <span>${textHtml(plan, text)}</span> ${renderBar(value / largest)}
  </div>`;
}

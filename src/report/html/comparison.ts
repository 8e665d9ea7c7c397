import type { DesignVerdict, Plan, Rejection } from '../../model/index.ts';
import { describeSize } from '../answer/headline.ts';
import { type Amount, amountOf, type Text } from '../content.ts';
import { countMissed, hasUnmetCondition } from '../diagram/missed.ts';
import { findReviewed, labelRecommendation } from '../diagram/subjects.ts';
import { printCost } from '../sections/cost.ts';
import { renderBar } from './bar.ts';
import { type Html, html, templateHtml, textHtml } from './markup.ts';

interface Reading {
  readonly value: number;
  readonly text: Text;
}

interface Metric {
  readonly id: string;
  readonly label: string;
  readonly read: (plan: Plan, design: DesignVerdict) => Reading;
}

const toReading = (amount: Amount | undefined, absent: string): Reading =>
  amount === undefined ? { value: 0, text: absent } : { value: amount.value, text: { ...amount, bare: true } };

function readStorage(plan: Plan, design: DesignVerdict): Reading {
  const bytes = amountOf(plan, design.figures.bytes ?? '');
  // A lower bound would draw a misleadingly short bar.
  const value = bytes === undefined || bytes.bound !== undefined ? 0 : bytes.value;
  return { value, text: describeSize(plan, design) ?? bytes ?? '–' };
}

function readMissed(plan: Plan, design: DesignVerdict): Reading {
  const missed = countMissed(plan, design);
  if (missed?.value === 0 && hasUnmetCondition(design)) return { value: 0, text: 'condition not met' };
  return toReading(missed, 'unknown');
}

function readCost({ provisioning }: Plan, { key }: DesignVerdict): Reading {
  const priced = provisioning?.designs.find((design) => design.key === key);
  if (priced?.monthly === undefined) return { value: 0, text: '–' };
  return { value: priced.monthly ?? 0, text: printCost(priced.monthly) };
}

const allMetrics: readonly Metric[] = [
  { id: 'storage', label: 'Storage', read: readStorage },
  {
    id: 'writes',
    label: 'Extra writes/s',
    read: (plan, { figures }) => toReading(amountOf(plan, figures.writesPerSecond ?? ''), '–'),
  },
  { id: 'missed', label: 'Missed duplicates/day', read: readMissed },
  { id: 'cost', label: 'Monthly cost', read: readCost },
];

const rejectionLabels: Readonly<Record<Rejection['step'], string>> = {
  possible: 'Not possible',
  correct: 'Weaker protection',
  capacity: 'Over capacity',
  cost: 'Alternative',
};

const mostCompared = 5;

/** The inbox is the usual baseline, so it stays in the comparison when its window is too short. */
const isComparable = ({ id, possible, rejection }: DesignVerdict): boolean =>
  rejection?.step !== 'possible' && (possible || id === 'keyed-inbox');

/** Bars for the nearest designs that these systems can run, then the reason for every rejection. */
export function renderComparison(plan: Plan): Html {
  const metrics = allMetrics.filter(({ id }) => id !== 'cost' || plan.cost !== undefined);
  const reviewed = findReviewed(plan);
  const nearest = plan.designs.filter(isComparable).slice(0, mostCompared);
  const compared = plan.designs.filter((design) => nearest.includes(design) || design === reviewed);
  const rows = compared.map(
    (design) =>
      html`<div class="design ${design.rejected === undefined ? 'chosen' : ''}">
        <p>${design.name} ${renderBadges(plan, design)}</p>
        ${metrics.map((metric) => renderMetric(plan, metric, design, compared))}
      </div>`,
  );
  return html`<div class="design heads" aria-hidden="true">
      <span></span>${metrics.map(({ label }) => html`<span>${label}</span>`)}
    </div>
    ${rows} ${renderRejections(plan)}`;
}

function renderBadges(plan: Plan, { key, rejection }: DesignVerdict): Html {
  const verdict = rejection === undefined ? labelRecommendation(plan) : rejectionLabels[rejection.step];
  const own = key === plan.review?.key ? html`<span class="badge own">Your design</span>` : undefined;
  return html`<span class="badge">${verdict}</span> ${own}`;
}

function renderMetric(plan: Plan, metric: Metric, design: DesignVerdict, compared: readonly DesignVerdict[]): Html {
  const { value, text } = metric.read(plan, design);
  const largest = Math.max(...compared.map((other) => metric.read(plan, other).value));
  return html`<div class="metric ${metric.id}">
    <span class="metric-label">${metric.label}</span> <span>${textHtml(plan, text)}</span> ${renderBar(value / largest)}
  </div>`;
}

function renderRejections(plan: Plan): Html {
  const items = plan.designs.flatMap((design) =>
    design.rejected === undefined
      ? []
      : html`<li>
          <strong>${design.name}</strong> ${renderBadges(plan, design)}
          <span class="about">${templateHtml(plan, design.rejected)}</span>
        </li>`,
  );
  return html`<details id="rejections" class="ruled-out">
    <summary>Reasons against the other designs (${items.length})</summary>
    <ul>
      ${items}
    </ul>
  </details>`;
}

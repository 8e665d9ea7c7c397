import type { Plan } from '../../model/index.ts';
import type { Section } from '../content.ts';
import { review } from '../review.ts';
import { formulasSection } from '../sections/figures.ts';
import { utilizationTitle } from '../sections/load.ts';
import { present } from '../template.ts';
import { foldSection, sectionHtml, sectionId } from './blocks.ts';
import { renderComparison } from './comparison.ts';
import { renderDecision } from './decision.ts';
import { renderFlows } from './flow.ts';
import { type Html, html } from './markup.ts';
import { renderTimeline } from './timeline.ts';
import { renderUtilization } from './utilization.ts';
import { renderWindowTable } from './window-table.ts';

type RegionId = 'answer' | 'flow' | 'side-by-side' | 'utilization' | 'timeline' | 'window-table' | 'plan';

const isCost = (section: Section): boolean => sectionId(section).split('-').includes('cost');

/** Cost and conclusions come before the calculations, and reference material last. */
function rankSection(section: Section): number {
  if (isCost(section)) return 0;
  if (['findings', 'accepted-findings', 'recommendation'].includes(sectionId(section))) return 1;
  return section.reference ? 3 : 2;
}

/** The parts of the page that depend on the plan, by the id of the element that holds them. */
export function regions(plan: Plan): Readonly<Record<RegionId, Html>> {
  const sections = present([...review(plan).sections, formulasSection(plan)])
    .filter(({ title }) => title !== utilizationTitle)
    .toSorted((a, b) => rankSection(a) - rankSection(b))
    .map((section) => (isCost(section) ? sectionHtml(plan, section) : foldSection(plan, section)));
  return {
    answer: renderDecision(plan),
    flow: renderFlows(plan),
    'side-by-side': renderComparison(plan),
    utilization: renderUtilization(plan),
    timeline: renderTimeline(plan),
    'window-table': renderWindowTable(plan),
    plan: html`${sections}`,
  };
}

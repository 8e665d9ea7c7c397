import type { Plan } from '../../model/index.ts';
import { figuresIn, type Section } from '../content.ts';
import { review } from '../plan/review.ts';
import { formulasSection } from '../sections/figures.ts';
import { utilizationTitle } from '../sections/load.ts';
import { labelledFigures } from '../template.ts';
import { sectionHtml, sectionId } from './blocks.ts';
import { type Html, html } from './markup.ts';
import { renderUtilization } from './utilization.ts';

/** The ids of the sections in each folded part, in reading order. All other sections are calculations. */
const reasons: readonly string[] = [
  'worst-problem',
  'findings',
  'accepted-findings',
  'recommendation',
  'open-inputs',
  'ranges',
];
const capacity: readonly string[] = ['monthly-cost', 'services', 'peak-load', 'provisioning', 'growth'];

/** A number opens its formula, so the page needs no table of formulas as long as it shows every metric somewhere. */
function withAllMetrics(plan: Plan, sections: readonly Section[]): readonly Section[] {
  const shown = new Set(sections.flatMap((section) => figuresIn({ ...section, tells: [] })));
  const all = formulasSection(plan);
  const table =
    all &&
    labelledFigures(
      plan,
      figuresIn(all).filter((id) => !shown.has(id)),
    );
  return table === undefined ? sections : [...sections, { title: 'Intermediate results', blocks: [table] }];
}

/** The full report, sorted into the parts that the page folds. */
export function renderAppendix(plan: Plan): Readonly<Record<'reasons' | 'capacity' | 'calculations', Html>> {
  const sections = withAllMetrics(plan, review(plan).sections);
  const render = (section: Section): Html => sectionHtml(plan, section, 3);
  const pick = (ids: readonly string[]): readonly Html[] =>
    ids.flatMap((id) => sections.filter((section) => sectionId(section) === id)).map(render);
  const others = sections.filter(
    (section) => section.title !== utilizationTitle && ![...reasons, ...capacity].includes(sectionId(section)),
  );
  return {
    reasons: html`${pick(reasons)}`,
    capacity: html`${renderUtilization(plan)}${pick(capacity)}`,
    calculations: html`${others.map(render)}`,
  };
}

import type { Gate, Plan } from '../../model/index.ts';
import { acceptedSection } from '../sections/accepted.ts';
import { budgetsSection } from '../sections/budgets.ts';
import { decisionsSection } from '../sections/decisions.ts';
import { findingsSection } from '../sections/findings.ts';
import type { Review, Section } from '../content.ts';
import { designsSection } from '../sections/designs.ts';
import { librarySection } from '../sections/library.ts';
import { problemSection } from '../sections/problem.ts';
import { recommendationSection } from '../sections/recommendation.ts';
import { duplicatesSection } from '../sections/duplicates.ts';
import {
  cleanupSection,
  inboxSection,
  observedSection,
  otherFiguresSection,
  trafficSection,
} from '../sections/figures.ts';
import { rangesSection } from '../sections/ranges.ts';
import { shortWindowSection } from '../sections/short-window.ts';
import { storesSection } from '../sections/storage.ts';
import { inputsSection } from '../sections/inputs.ts';
import { systemsSection } from '../sections/systems.ts';
import { watchSection } from '../sections/watch.ts';
import { windowSection } from '../sections/window.ts';
import { present } from '../template.ts';
import { costSection, servicesSection } from '../sections/cost.ts';
import { loadSection, utilizationSection } from '../sections/load.ts';
import { growthSection, provisioningSection } from '../sections/provisioning.ts';

type Builder = (plan: Plan) => Section | undefined;

/** Findings come before the recommendation, unless all of them are notes. */
const listOpening = ({ findings }: Plan): readonly Builder[] =>
  findings.some(({ level }) => level !== 'info')
    ? [problemSection, findingsSection, acceptedSection, recommendationSection]
    : [recommendationSection, findingsSection, acceptedSection];

/** What the design rests on, and what it takes. */
const conclusions: readonly Builder[] = [
  librarySection,
  decisionsSection,
  duplicatesSection,
  observedSection,
  shortWindowSection,
  windowSection,
  provisioningSection,
  loadSection,
  utilizationSection,
  growthSection,
  watchSection,
  costSection,
  servicesSection,
  rangesSection,
];

/** The calculations behind them. */
const calculations: readonly Builder[] = [designsSection, storesSection, inboxSection, cleanupSection, trafficSection];

const reference: readonly Builder[] = [systemsSection, inputsSection];

/**
 * A plan as a report reads, whatever the format; a section whose figures are all absent is left out.
 * @param gate The budgets that the plan was checked against.
 */
export function review(plan: Plan, gate?: Gate): Review {
  const build = (builders: readonly Builder[]): Section[] => present(builders.map((section) => section(plan)));
  const body = [
    ...build([...listOpening(plan), ...conclusions]),
    ...present([gate && budgetsSection(gate.budgets)]),
    ...build(calculations),
  ];
  const end = build(reference);
  const { name, description } = plan.profile;
  return {
    title: name ?? 'Deduplication plan',
    ...(description === undefined ? {} : { description }),
    sections: [...body, ...present([otherFiguresSection(plan, [...body, ...end])]), ...end],
  };
}

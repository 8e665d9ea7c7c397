import type { Gate, Plan } from '../model/index.ts';
import { acceptedSection } from './sections/accepted.ts';
import { budgetsSection } from './sections/budgets.ts';
import { decisionsSection } from './sections/decisions.ts';
import { findingsSection } from './sections/findings.ts';
import type { Review, Section } from './content.ts';
import { designsSection } from './sections/designs.ts';
import { problemSection } from './sections/problem.ts';
import { recommendationSection } from './sections/recommendation.ts';
import { duplicatesSection } from './sections/duplicates.ts';
import {
  cleanupSection,
  inboxSection,
  observedSection,
  otherFiguresSection,
  trafficSection,
} from './sections/figures.ts';
import { rangesSection } from './sections/ranges.ts';
import { shortWindowSection } from './sections/short-window.ts';
import { storesSection } from './sections/storage.ts';
import { inputsSection } from './sections/inputs.ts';
import { systemsSection } from './sections/systems.ts';
import { windowSection } from './sections/window.ts';
import { present } from './template.ts';
import { costSection, servicesSection } from './sections/cost.ts';
import { summarizeLoad, utilizationSection } from './sections/load.ts';
import { growthSection, provisioningSection } from './sections/provisioning.ts';

/** In the order in which a design review reads them. */
const inOrder: readonly ((plan: Plan) => Section | undefined)[] = [
  inputsSection,
  trafficSection,
  systemsSection,
  duplicatesSection,
  observedSection,
  storesSection,
  inboxSection,
  cleanupSection,
  shortWindowSection,
  windowSection,
];

const conclusions: readonly ((plan: Plan) => Section | undefined)[] = [
  problemSection,
  designsSection,
  recommendationSection,
  decisionsSection,
  provisioningSection,
  summarizeLoad,
  utilizationSection,
  growthSection,
  costSection,
  servicesSection,
  rangesSection,
  findingsSection,
  acceptedSection,
];

/**
 * A plan as a report reads, whatever the format; a section whose figures are all absent is left out.
 * @param gate The budgets that the plan was held against, told last.
 */
export function review(plan: Plan, gate?: Gate): Review {
  const numbers = present(inOrder.map((section) => section(plan)));
  const answer = present(conclusions.map((section) => section(plan)));
  const others = otherFiguresSection(plan, [...numbers, ...answer]);
  const { name, description } = plan.profile;
  return {
    title: name ?? 'Deduplication plan',
    ...(description === undefined ? {} : { description }),
    sections: [...numbers, ...present([others]), ...answer, ...present([gate && budgetsSection(gate.budgets)])],
  };
}

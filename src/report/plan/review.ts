import { type Gate, type Plan, planCorrected } from '../../model/index.ts';
import { qualifyTitle } from '../answer/after-fix.ts';
import type { FullAnswer } from '../answer/index.ts';
import type { Section } from '../content.ts';
import { budgetsSection } from '../sections/budgets.ts';
import { costSection, servicesSection } from '../sections/cost.ts';
import { findingsSection } from '../sections/findings.ts';
import { inputsSection } from '../sections/inputs.ts';
import { librarySection } from '../sections/library.ts';
import { growthSection, loadSection } from '../sections/provisioning.ts';
import { rangesSection } from '../sections/ranges.ts';
import {
  alternativesSection,
  conditionsSection,
  reasonsSection,
  thresholdsSection,
} from '../sections/recommendation.ts';
import { delaysSection } from '../sections/window.ts';
import { omitUndefined } from '../template.ts';

/** A section with the plan that its numbers come from. */
export interface PlanSection extends Section {
  readonly plan: Plan;
  readonly topic: 'reasons' | 'capacity' | 'inputs';
}

/**
 * Lists the sections that follow the summary in the full report. As in the summary, sections on what to build use the
 * plan with its fixes applied (`fixed`). Sections on problems and inputs use the plan without fixes (`stated`).
 */
export function listDetails(stated: Plan, answer: FullAnswer, gate?: Gate): readonly PlanSection[] {
  const fixed = planCorrected(stated, stated.cost !== undefined) ?? stated;
  const describe = (
    plan: Plan,
    topic: PlanSection['topic'],
    ...sections: readonly (Section | undefined)[]
  ): readonly PlanSection[] =>
    omitUndefined(sections).map((section) => ({
      ...section,
      title: qualifyTitle(section.title, stated, plan),
      plan,
      topic,
    }));
  return [
    ...describe(
      fixed,
      'reasons',
      reasonsSection(fixed),
      alternativesSection(fixed, answer.comparison),
      conditionsSection(fixed, answer.key, answer.quotedLimits),
    ),
    ...describe(stated, 'reasons', delaysSection(stated), thresholdsSection(stated), rangesSection(stated)),
    ...describe(
      fixed,
      'capacity',
      loadSection(fixed),
      growthSection(fixed),
      costSection(fixed, answer.savingInputs),
      servicesSection(fixed),
    ),
    ...describe(stated, 'reasons', findingsSection(stated), gate && budgetsSection(gate.budgets)),
    ...describe(stated, 'inputs', librarySection(stated), inputsSection(stated, answer)),
  ];
}

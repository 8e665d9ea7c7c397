import type { FigureDocument, InputDocument } from '../../documents/plan-parts.ts';
import type { PlanDocument } from '../../documents/plan.ts';
import {
  type Acceptance,
  type BudgetVerdict,
  type CostEstimate,
  type DesignIdentity,
  type Figure,
  type FigureRange,
  type Gate,
  type Plan,
  type Requirement,
  type SnapshotAcceptance,
  summarize,
  type Uncertainty,
  withUsedDefaults,
} from '../../model/index.ts';
import type { ResolvedInput } from '../../model/inputs.ts';
import { budgetSentence } from '../sections/budgets.ts';
import { fillTemplate, inputUnit } from '../template.ts';
import { printJson } from '../json.ts';

type BudgetDocument = NonNullable<PlanDocument['budgets']>[number];
type PercentilesDocument = NonNullable<FigureDocument['range']>;

/** Renders a plan as JSON that ends with a line break. `gate` has the results of its budget checks. */
export function renderJson(plan: Plan, version: string, gate?: Gate): string {
  return printJson(planDocument(plan, version, gate));
}

/**
 * The JSON document for a plan. Numbers are in base units, the placeholders in texts are filled in, and fields that do
 * not apply are omitted.
 */
export function planDocument(plan: Plan, version: string, gate?: Gate): PlanDocument {
  const { profile, recommendation, review, verdict } = plan;
  const { name, description, ignoredQueues } = profile;
  const fill = (text: string): string => fillTemplate(text, plan);
  return {
    schema: 'dedup-planner/plan/v2',
    version,
    summary: summarize(plan),
    assessment: identifyDesign(plan.selected),
    ...(review && { review: { verdict: review.verdict } }),
    recommendation: {
      ...identifyDesign(recommendation),
      feasible: recommendation.feasible,
      flipPoints: recommendation.flipPoints.map((each) => ({
        ...each,
        ...unitFieldOf(each.input),
        text: fill(each.text),
      })),
    },
    verdict: { ...verdict, requirements: verdict.requirements.map((each) => requirementDocument(plan, each)) },
    findings: plan.findings.map(({ rule, level, message, figures, advice, inputs, basis, fix, concerns }) => ({
      rule,
      level,
      message: fill(message),
      figures,
      advice: fill(advice),
      ...(inputs && { inputs }),
      ...(basis && { basis }),
      ...(fix && { fix: { options: fix.options, ...(fix.duplicates && { duplicates: fix.duplicates }) } }),
      ...(concerns && { concerns: { design: concerns.design, role: concerns.role } }),
    })),
    ...(plan.accepted && { accepted: plan.accepted.map((entry) => acceptanceDocument(plan, entry)) }),
    ...(plan.corrected && { corrected: plan.corrected }),
    ...(gate && gate.budgets.length > 0 && { budgets: gate.budgets.map(budgetDocument) }),
    designs: plan.designs.map(({ guarantee, rejected, ...design }) => ({
      ...identifyDesign(design),
      ...(guarantee && { guarantee }),
      ...(rejected !== undefined && { rejected: fill(rejected) }),
    })),
    ...(plan.cost && { cost: costDocument(plan.cost) }),
    ...(plan.uncertainty && { uncertainty: uncertaintyDocument(plan.uncertainty) }),
    missing: plan.missing,
    ...(ignoredQueues && { ignoredQueues }),
    profile: {
      ...(name !== undefined && { name }),
      ...(description !== undefined && { description }),
      inputs: Object.fromEntries(
        [...withUsedDefaults(plan).inputs].map(([path, input]) => [path, inputDocument(input)]),
      ),
    },
    figures: Object.fromEntries(
      [...plan.figures].flatMap(([id, figure]) =>
        Number.isFinite(figure.value) ? [[id, figureDocument(plan, figure)]] : [],
      ),
    ),
  };
}

export const identifyDesign = ({ design, parts, name }: DesignIdentity): DesignIdentity => ({ design, parts, name });

const requirementDocument = (plan: Plan, requirement: Requirement): Requirement => ({
  ...requirement,
  text: fillTemplate(requirement.text, plan),
  ...(requirement.problem !== undefined && { problem: fillTemplate(requirement.problem, plan) }),
  ...(requirement.limit !== undefined && { limit: fillTemplate(requirement.limit, plan) }),
});

const costDocument = ({ parts: _parts, ...cost }: CostEstimate): NonNullable<PlanDocument['cost']> => cost;

function acceptanceDocument(plan: Plan, { rule, reason, finding }: Acceptance): SnapshotAcceptance {
  if (finding === undefined) return { rule, reason };
  const [message, advice] = [fillTemplate(finding.message, plan), fillTemplate(finding.advice, plan)];
  return { rule, reason, finding: { rule, level: finding.level, message, advice } };
}

export const budgetDocument = <Verdict extends BudgetVerdict>(verdict: Verdict): Verdict & BudgetDocument => ({
  ...verdict,
  text: budgetSentence(verdict),
});

/** A metric's 5th, 50th and 95th percentiles. An unbounded one is omitted, because JSON cannot represent infinity. */
export const percentilesDocument = ({ low, likely, high }: FigureRange): PercentilesDocument =>
  keepFinite({ low, likely, high });

/** The results of sampling the input ranges. The percentiles are omitted here, because each metric has its own. */
const uncertaintyDocument = ({ figures: _figures, ...rest }: Uncertainty): Omit<Uncertainty, 'figures'> => rest;

export function inputDocument({ path, value, range, written, alias, origin }: ResolvedInput): InputDocument {
  return {
    value,
    ...unitFieldOf(path),
    written,
    ...(alias !== undefined && { alias }),
    ...(range && { range }),
    origin,
  };
}

function unitFieldOf(path: string): Pick<InputDocument, 'unit'> {
  const unit = inputUnit(path);
  return unit === undefined ? {} : { unit };
}

export function figureDocument(
  { uncertainty }: Plan,
  { id, value, unit, bound, without, grows }: Figure,
): FigureDocument {
  const range = uncertainty?.figures.get(id);
  return {
    value,
    unit,
    ...(bound && without && { bound, without, ...(grows && { grows }) }),
    ...(range && { range: percentilesDocument(range) }),
  };
}

/** Keeps only the properties that are finite numbers, because JSON cannot represent infinity or NaN. */
function keepFinite<Key extends string>(
  numbers: Readonly<Record<Key, number | undefined>>,
): Partial<Record<Key, number>> {
  const kept: Partial<Record<Key, number>> = {};
  for (const key in numbers) {
    const value = numbers[key];
    if (value !== undefined && Number.isFinite(value)) kept[key] = value;
  }
  return kept;
}

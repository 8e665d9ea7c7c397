import type {
  ConditionDocument,
  DesignDocument,
  FigureDocument,
  InputDocument,
  RecommendationDocument,
} from '../../documents/plan-parts.ts';
import type { PlanDocument } from '../../documents/plan.ts';
import {
  type Acceptance,
  type BudgetVerdict,
  type Condition,
  type CostEstimate,
  type DesignPart,
  type DesignReview,
  type DesignVerdict,
  type Feasibility,
  type FigureRange,
  type Gate,
  type Plan,
  type Recommendation,
  type Rejection,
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
  const { name, description } = plan.profile;
  return {
    schema: 'dedup-planner/plan/v1',
    version,
    summary: summarize(plan),
    profile: {
      ...(name !== undefined && { name }),
      ...(description !== undefined && { description }),
      inputs: inputDocuments(plan),
    },
    decisions: plan.decisions.map((decision) => ({
      ...decision,
      ...unitFieldOf(decision.input),
      text: fillTemplate(decision.text, plan),
      reason: fillTemplate(decision.reason, plan),
    })),
    figures: figureDocuments(plan),
    systems: plan.systems,
    designs: plan.designs.map((design) => designDocument(plan, design)),
    ...(plan.cure && { cure: { ...plan.cure, cause: fillTemplate(plan.cure.cause, plan) } }),
    ...(plan.corrected && { corrected: plan.corrected }),
    recommendation: recommendationDocument(plan, plan.recommendation),
    ...(plan.review && { review: reviewDocument(plan, plan.review) }),
    // JSON cannot represent infinity, so capacity checks with an infinite value are omitted.
    assessment: {
      ...plan.assessment,
      checks: plan.assessment.checks.filter(({ needed, available }) => Number.isFinite(needed + available)),
    },
    verdict: {
      ...plan.verdict,
      requirements: plan.verdict.requirements.map((each) => requirementDocument(plan, each)),
    },
    window: windowDocument(plan),
    ...(plan.shortWindow && { shortWindow: plan.shortWindow }),
    ...(plan.onQueue && { onQueue: plan.onQueue }),
    provisioning: plan.provisioning,
    ...(plan.cost && { cost: costDocument(plan.cost) }),
    findings: plan.findings.map(
      ({ rule, level, message, figures, advice, inputs: triggers, basis, fix, concerns }) => ({
        rule,
        level,
        message: fillTemplate(message, plan),
        figures,
        advice: fillTemplate(advice, plan),
        ...(triggers && { inputs: triggers }),
        ...(basis && { basis }),
        ...(fix && { fix: { options: fix.options, ...(fix.duplicates && { duplicates: fix.duplicates }) } }),
        ...(concerns && { concerns }),
      }),
    ),
    ...(plan.accepted && { accepted: plan.accepted.map((entry) => acceptanceDocument(plan, entry)) }),
    unknownCauses: plan.unknownCauses,
    ...(plan.unbounded.length > 0 && { unbounded: plan.unbounded }),
    missing: plan.missing,
    unused: plan.unused,
    ...(plan.profile.ignoredQueues && { ignoredQueues: plan.profile.ignoredQueues }),
    ...(gate && gate.budgets.length > 0 && { budgets: gate.budgets.map(budgetDocument) }),
    ...(gate?.replaced && { replacedBudgets: gate.replaced.map(budgetDocument) }),
    ...(plan.uncertainty && { uncertainty: uncertaintyDocument(plan.uncertainty) }),
  };
}

/** All inputs by path. A default that the plan does not use is kept and marked `unused`, because programs read it. */
function inputDocuments(plan: Plan): PlanDocument['profile']['inputs'] {
  const used = withUsedDefaults(plan).inputs;
  return Object.fromEntries(
    [...new Map([...plan.profile.inputs, ...used])].map(([path, input]) => [
      path,
      { ...inputDocument(input), ...(!used.has(path) && { unused: true }) },
    ]),
  );
}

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

/** The result of one budget check, for JSON. */
export function budgetDocument(verdict: BudgetVerdict): BudgetDocument {
  const { expression, level, outcome, message, reason, note, figures, measured, limit, baseline, origin } = verdict;
  return {
    expression,
    level,
    outcome,
    text: budgetSentence(verdict),
    ...(message !== undefined && { message }),
    ...(reason !== undefined && { reason }),
    ...(note !== undefined && { note }),
    figures,
    ...(measured && { measured }),
    ...(limit && { limit }),
    ...(baseline && { baseline }),
    origin,
  };
}

/** A metric's 5th, 50th and 95th percentiles. An unbounded one is omitted, because JSON cannot represent infinity. */
export const percentilesDocument = ({ low, likely, high }: FigureRange): PercentilesDocument =>
  keepFinite({ low, likely, high });

/** The results of sampling the input ranges. The percentiles are omitted here, because each metric has its own. */
const uncertaintyDocument = ({ figures: _figures, ...rest }: Uncertainty): Omit<Uncertainty, 'figures'> => rest;

export function inputDocument({ path, value, range, written, origin }: ResolvedInput): InputDocument {
  return { value, ...unitFieldOf(path), written, ...(range && { range }), origin };
}

function unitFieldOf(path: string): Pick<InputDocument, 'unit'> {
  const unit = inputUnit(path);
  return unit === undefined ? {} : { unit };
}

/** The metrics of a plan by id, or only those in `ids`. Unbounded metrics are omitted. */
export function figureDocuments(
  plan: Plan,
  ids: Iterable<string> = plan.figures.keys(),
): Record<string, FigureDocument> {
  const documents: Record<string, FigureDocument> = {};
  const figures = Array.from(ids).flatMap((id) => plan.figures.get(id) ?? []);
  for (const { id, value, unit, label, expression, reads, source, note, bound, without, grows } of figures) {
    const range = plan.uncertainty?.figures.get(id);
    const rangeField = range && { range: percentilesDocument(range) };
    // If the value is only a bound, `without` lists the unknown metrics that it leaves out. `grows` means that a table
    // is never cleaned up, and that the value is the one after a year.
    const boundFields = bound && without && { bound, without, ...(grows && { grows }) };
    if (Number.isFinite(value))
      documents[id] = { value, unit, label, expression, reads, source, note, ...boundFields, ...rangeField };
  }
  return documents;
}

function designDocument(plan: Plan, design: DesignVerdict): DesignDocument {
  const { rank, key, id, parts, name, summary, figures, where, window, covers, uncovered, costs, possible } = design;
  const { conditions, rejected, rejection, guarantee } = design;
  const readMetric = (part: DesignPart): number | undefined => plan.figures.get(figures[part] ?? '')?.value;
  const [low, high] = [readMetric('throughputLow'), readMetric('throughputHigh')];
  return {
    rank,
    key,
    id,
    parts,
    name,
    summary,
    // The duplicates that the design does not remove, on the producer side and the consumer side.
    leaves: keepFinite({ hop1: readMetric('hop1Left'), hop2: readMetric('hop2Left') }),
    ...keepFinite({ loses: readMetric('lost') }),
    stores: { ...keepFinite({ rows: readMetric('rows'), bytes: readMetric('bytes') }), where, window },
    ...keepFinite({
      writes: readMetric('writesPerSecond'),
      log: readMetric('walPerSecond'),
      pagesPerInsert: readMetric('pagesPerInsert'),
    }),
    ...(low !== undefined &&
      high !== undefined && { throughput: { low, high, constant: !plan.figures.has('overhead.transactionTime') } }),
    covers,
    uncovered,
    costs,
    conditions: conditions.map((condition) => conditionDocument(plan, condition)),
    possible,
    ...(rejected !== undefined && { rejected: fillTemplate(rejected, plan) }),
    ...(rejection && { rejection: rejectionDocument(plan, rejection) }),
    ...(guarantee && { guarantee }),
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

function conditionDocument(plan: Plan, { id, text, holds }: Condition): ConditionDocument {
  return { id, text: fillTemplate(text, plan), ...(holds !== undefined && { holds }) };
}

const rejectionDocument = (plan: Plan, rejection: Rejection): Rejection => ({
  ...rejection,
  reason: fillTemplate(rejection.reason, plan),
});

function feasibilityDocument(
  plan: Plan,
  { feasible, limits, changes, choices }: Feasibility,
): Pick<RecommendationDocument, keyof Feasibility> {
  return {
    feasible,
    limits: limits.map(({ rule, text }) => ({ rule, text: fillTemplate(text, plan) })),
    changes: changes.map((change) => ({ ...change, ...unitFieldOf(change.input) })),
    ...(choices && { choices }),
  };
}

function reviewDocument(
  plan: Plan,
  { objection: _inHeadline, ...review }: DesignReview,
): NonNullable<PlanDocument['review']> {
  return {
    ...review,
    headline: fillTemplate(review.headline, plan),
    ...feasibilityDocument(plan, review),
    conditions: review.conditions.map((condition) => conditionDocument(plan, condition)),
    ...(review.rejection && { rejection: rejectionDocument(plan, review.rejection) }),
  };
}

function windowDocument({ windowDesign, horizons, unknownDelays }: Plan): NonNullable<PlanDocument['window']> {
  // `horizons` compares each maximum delay with the dedup window. A proviso is a condition on which coverage depends.
  const proviso = (horizons.find(({ id }) => id === 'redelivery') ?? horizons[0])?.proviso;
  return {
    ...windowDesign,
    ...(horizons.length > 0 && { covered: horizons.every(({ covered }) => covered) }),
    ...(proviso !== undefined && { proviso }),
    ...(unknownDelays.length > 0 && { unknownDelays }),
  };
}

function recommendationDocument(plan: Plan, recommendation: Recommendation): RecommendationDocument {
  const { key, design, parts, name, headline, guarantee, price, reasons, decidedBy } = recommendation;
  const { conditions, rejected, flipPoints, uncovered } = recommendation;
  const fill = (text: string): string => fillTemplate(text, plan);
  return {
    key,
    design,
    parts,
    name,
    headline: fill(headline),
    guarantee,
    ...feasibilityDocument(plan, recommendation),
    ...(price !== undefined && { price: fill(price) }),
    reasons: reasons.map(fill),
    decidedBy,
    conditions: conditions.map((condition) => conditionDocument(plan, condition)),
    rejected: rejected.map((other) => ({ ...other, reason: fill(other.reason) })),
    flipPoints: flipPoints.map(({ input, value, side, text, changes }) => ({
      input,
      value,
      ...unitFieldOf(input),
      side,
      text: fill(text),
      changes,
    })),
    uncovered: uncovered.map(fill),
  };
}

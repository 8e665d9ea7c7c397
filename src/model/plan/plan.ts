import { toValues } from '../capacity/cure.ts';
import { evaluateDesign } from '../cost/quote.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { listUnknownDelays } from '../delivery/unknown-delays.ts';
import { isCandidate, nameDesign, nameSelected } from '../designs/choices.ts';
import { designFigure } from '../designs/design-figures.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { allDesigns, allTables, hasDedupTable } from '../designs/index.ts';
import { acceptFindings } from '../diagnosis/acceptance.ts';
import { correctPlan } from '../diagnosis/corrected.ts';
import { diagnose } from '../diagnosis/diagnosis.ts';
import { reportHidden } from '../diagnosis/hidden.ts';
import { listUnusedInputs } from '../diagnosis/unused.ts';
import { listMissingInputs, findUnknownCauses } from '../evaluation/causes.ts';
import { contextOf, type Evaluation } from '../evaluation/evaluation.ts';
import { assumedBy, inboxWindowLimit, judgeHorizons, unprotectedBy, withAssumptions } from '../evaluation/horizons.ts';
import { checkDedupTableWindow, listMissingDelays } from '../evaluation/dedup-table-window.ts';
import type { Figure } from '../formula/figure.ts';
import type { Profile } from '../inputs/profile.ts';
import { chooseToBuild, describesToday, designToBuild } from '../recommend/choice.ts';
import { configure } from '../recommend/decision.ts';
import { restate } from '../recommend/restate.ts';
import type { Configuration } from '../recommend/sizing.ts';
import { decide } from '../recommend/ranking.ts';
import { compareDeployed } from '../recommend/deployment.ts';
import { listDecisions } from '../recommend/parameters.ts';
import { reviewDesign } from '../recommend/review.ts';
import { judgeDesigns } from '../recommend/verdicts.ts';
import { designParts } from '../results/design.ts';
import type { CorrectedPlan, Plan } from '../results/plan.ts';
import type { RuleContext } from '../rules/rule.ts';
import { consumerOutboxTable } from '../tables/consumer-outbox.ts';
import { statedInbox } from '../tables/inbox.ts';
import { outboxTable } from '../tables/outbox.ts';
import { listRequirements } from '../verdict/requirements.ts';
import { reachVerdict } from '../verdict/verdict.ts';
import { estimateCost } from './cost-estimate.ts';
import { markGrowing } from './growing.ts';
import { recommendOnQueue } from './on-queue.ts';
import { once } from '../evaluation/once.ts';
import { markPartialLoad, markPartialSums } from './partial.ts';
import { listDroppedInputs, selectProducerFigures } from './producer.ts';
import { planProvisioning } from './provisioning.ts';
import { recommend } from './recommendation.ts';
import { findThresholds } from './thresholds.ts';

export interface PlanOptions {
  /** Whether to compare all designs. False also turns off `details`. Default: true. */
  readonly comparison?: boolean;
  /** The maximum number of thresholds. Default: 8. */
  readonly flipPoints?: number;
  /**
   * Whether to compute what only the full report shows: thresholds, savings, prices on other cloud services, and the
   * recommendation if the source were a queue. Default: true.
   */
  readonly details?: boolean;
  /** Whether to look for stated inputs that the plan ignores, which can take as long as the rest. Default: true. */
  readonly unused?: boolean;
  /** Whether the note on missing inputs says which of them could change the recommendation. Default: true. */
  readonly trials?: boolean;
}

/** For a plan that is not printed, of which only the metrics, the design and the problems are read. */
export const unprinted: PlanOptions = { comparison: false, unused: false, trials: false };

const mostFlipPoints = 8;

/**
 * Computes the metrics, the recommendation and the findings of a profile. The same profile gives the same plan.
 * `designs`, `corrected`, `provisioning`, `onQueue`, `recommendation.flipPoints`, `cost.services` and the outcomes
 * under `missing` are computed when they are first read.
 */
export const plan = (stated: Profile, options?: PlanOptions): Plan => describePlan(stated, configure(stated), options);

export const planBriefly = (profile: Profile): Plan => plan(profile, unprinted);

/**
 * The plan that `ddl` and `drill` build from. `practices.reliesOn` and `practices.marker` say what runs today, so a
 * design that only they select gives way to the one that the plan would have without them.
 */
export function planToBuild(planned: Plan): Plan {
  const { profile, review } = planned;
  if (!describesToday(review?.input)) return planned;
  const configuration = configure(profile);
  const choice = chooseToBuild(configuration.choice);
  const built = describePlan(profile, { ...configuration, choice }, { details: false });
  // The problems to report are still those of the service as stated.
  return { ...built, findings: planned.findings };
}

/** @param isDropped whether the plan leaves out a metric that has a value, and so also the steps that read it */
function listSteps(
  { figures, read }: Evaluation,
  ofLoad: readonly Figure[],
  isDropped: (id: string) => boolean,
): ReadonlyMap<string, Figure> {
  const own = figures
    .filter(({ id, isStep, reads }) => isStep && Number.isFinite(read(id)) && !reads.some(isDropped))
    .map((step) => ({ ...step, value: read(step.id) }));
  return new Map([...own, ...ofLoad.filter(({ isStep }) => isStep)].map((step) => [step.id, step]));
}

function describePlan(stated: Profile, configuration: Configuration, options: PlanOptions = {}): Plan {
  const { comparison = true, flipPoints = mostFlipPoints } = options;
  const details = comparison && options.details !== false;
  const { evaluation, choice } = configuration;
  const { profile } = configuration.context;
  const unknownCauses = findUnknownCauses(profile, evaluation);
  const all = new Map<string, Figure>();
  const stepValues = new Map<string, number>();
  const unbounded: string[] = [];
  evaluation.figures.forEach((declaration, position) => {
    const value = evaluation.results[position] ?? Number.NaN;
    if (declaration.isStep) {
      if (Number.isFinite(value)) stepValues.set(declaration.id, value);
      return;
    }
    if (value === Infinity && declaration.id.startsWith('duplicates.')) unbounded.push(declaration.id);
    if (!Number.isFinite(value)) return;
    const { id, label, unit, expression, note, source, reads } = declaration;
    // Fields are copied by name, because spreading each declaration would take longer than evaluating all formulas.
    // `bound` and `without` are set if the value is only a bound, because some metrics behind it are unknown.
    const { bound, without } = unknownCauses.of(id, value);
    const figure = { id, label, unit, expression, note, source, reads, value };
    all.set(id, bound === undefined || without === undefined ? figure : { ...figure, bound, without });
  });
  const isProducer = publishesOnly(profile);
  const horizons = isProducer
    ? []
    : withAssumptions(judgeHorizons(evaluation.read, unprotectedBy(profile)), profile, evaluation);
  const context: DesignContext = {
    profile,
    // Steps are not listed in `figures`, but the formulas of the load read them.
    value: (id) => all.get(id)?.value ?? stepValues.get(id),
    assumed: assumedBy(horizons),
  };
  const window = isProducer ? undefined : inboxWindowLimit(evaluation.read);
  const { recommended, selected } = choice;
  const missing = listMissingInputs(
    profile,
    evaluation,
    unknownCauses,
    [recommended, selected].flatMap((design) => (hasDedupTable(design) ? listMissingDelays(context) : [])),
    (tried) => decide(contextOf(profile, tried)) !== recommended,
  );
  const unused =
    options.unused === false
      ? []
      : [...listDroppedInputs(stated, profile), ...listUnusedInputs(profile, evaluation, choice)];
  const ruleContext: RuleContext = {
    ...context,
    read: evaluation.read,
    horizons,
    missing,
    trials: options.trials ?? true,
    unused,
    choice: () => choice,
  };
  const diagnosis = diagnose(ruleContext, reportHidden(ruleContext));
  const outcome = acceptFindings(profile, diagnosis);
  const { findings, accepted } = outcome;
  const verdict = reachVerdict(ruleContext, outcome);
  const requirements =
    recommended === selected ? verdict.requirements : listRequirements(ruleContext, recommended, diagnosis);
  const judged = allDesigns.filter((design) => isCandidate(context, design));
  const verdicts = once(() => judgeDesigns(context, comparison ? judged : [recommended], recommended, compareDeployed));
  const thresholds = once(() => (details ? findThresholds(context, recommended, evaluation, flipPoints) : []));
  const recommendation = recommend(context, recommended, thresholds, requirements);
  const corrected = once(() => correctPlan(configuration, findings));
  const onQueue = once(() => (details && !isProducer ? recommendOnQueue(profile) : undefined));
  const load = evaluateDesign(context, selected);
  const provisioning = once(() => planProvisioning(context, evaluation, selected, load, verdicts()));
  // The load and cost metrics describe only the selected design. They go into a copy of the map, because through
  // `context.value` they would be mistaken for those of another design.
  const figures = isProducer ? selectProducerFigures(all) : withoutUnjudged(all, judged);
  const ofLoad = load.listFigures().filter(({ value }) => Number.isFinite(value));
  for (const figure of ofLoad) if (!figure.isStep) figures.set(figure.id, figure);
  const steps = once(() => listSteps(evaluation, ofLoad, (id) => all.has(id) && !figures.has(id)));
  markGrowing(profile, figures);
  markPartialSums(judged, figures);
  markPartialLoad(profile, selected, figures);
  const dedupTableWindow =
    checkDedupTableWindow(context, selected) ?? checkDedupTableWindow(context, designToBuild(choice));
  return {
    profile,
    decisions: listDecisions(configuration),
    figures,
    get steps() {
      return steps();
    },
    horizons,
    unknownDelays: isProducer ? [] : listUnknownDelays(profile, context.value),
    ...(window && { window }),
    get designs() {
      return verdicts();
    },
    get corrected() {
      return corrected();
    },
    recommendation,
    selected: {
      ...nameDesign(profile, selected, nameSelected(profile, selected)),
      conditions: selected.conditions(context),
    },
    ...(choice.stated && { review: reviewDesign(context, choice.stated, recommended, verdict.requirements) }),
    verdict,
    ...(dedupTableWindow && { dedupTableWindow }),
    get onQueue() {
      return onQueue();
    },
    get provisioning() {
      return provisioning();
    },
    ...(profile.pricing && {
      cost: estimateCost(context, { profile, selected, ...outcome }, profile.pricing, details),
    }),
    findings,
    ...(accepted && { accepted }),
    unknownCauses: unknownCauses.causes,
    unbounded,
    missing,
    unused,
  };
}

/**
 * Caches `planCorrected`, which every report format calls. The key is `plan.corrected` rather than the plan, because a
 * plan is copied when ranges or regressions are added to it.
 */
const correctedPlans = new WeakMap<CorrectedPlan, Plan>();

/** Plans the same profile again with its fixes applied. Undefined if the plan has no fixes. */
export function planCorrected({ profile, corrected }: Plan, details = false): Plan | undefined {
  if (corrected === undefined) return undefined;
  const planned =
    (details ? undefined : correctedPlans.get(corrected)) ??
    plan(restate(profile, toValues(corrected.changes)), { details, unused: false, trials: false });
  if (!details) correctedPlans.set(corrected, planned);
  return planned;
}

/** Drops the metrics of designs that are not candidates here, and of tables that only those designs have. */
function withoutUnjudged(figures: ReadonlyMap<string, Figure>, judged: readonly Design[]): Map<string, Figure> {
  const ofDesigns = new Set(
    allDesigns
      .filter((design) => !judged.includes(design))
      .flatMap((design) => designParts.map((part) => designFigure(design, part))),
  );
  const used = new Set([statedInbox, outboxTable, consumerOutboxTable, ...judged.flatMap(({ tables }) => tables)]);
  const unused = allTables.filter((table) => !used.has(table)).map(({ key }) => `${key}.`);
  const kept = new Map<string, Figure>();
  figures.forEach((figure, id) => {
    if (!ofDesigns.has(id) && !unused.some((prefix) => id.startsWith(prefix))) kept.set(id, figure);
  });
  return kept;
}

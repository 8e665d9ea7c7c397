import { type Design, type DesignContext, designFigure } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { missingInputs, openCauses } from '../evaluation/causes.ts';
import { contextOf, evaluateProfile } from '../evaluation/evaluation.ts';
import {
  assumedBy,
  brokerWindowLimit,
  inboxWindowLimit,
  judgeHorizons,
  unprotectedBy,
  withAssumptions,
} from '../evaluation/horizons.ts';
import { checkShortWindow } from '../evaluation/resend-window.ts';
import type { Figure } from '../formula/figure.ts';
import type { Profile } from '../inputs/profile.ts';
import { roles } from '../inputs/system.ts';
import { isCandidate } from '../recommend/candidates.ts';
import { chooseDesigns, designToBuild } from '../recommend/choice.ts';
import { decide } from '../recommend/decide.ts';
import { judgeDesigns } from '../recommend/verdicts.ts';
import { designParts } from '../results/design.ts';
import { type Finding, levels } from '../results/finding.ts';
import type { Plan, SystemVerdict } from '../results/plan.ts';
import { rules } from '../rules/index.ts';
import type { RuleContext } from '../rules/rule.ts';
import { describeConcern, windowDesignOf } from '../rules/scope.ts';
import { judgeRule } from '../rules/unread-source.ts';
import { estimateCost, listCostFigures } from './cost-estimate.ts';
import { recommendOnQueue } from './on-queue.ts';
import { planProvisioning } from './provisioning.ts';
import { recommend, selectDesign } from './recommendation.ts';
import { findThresholds } from './thresholds.ts';

/** What a plan may leave out to be made sooner. */
export interface PlanOptions {
  /**
   * Whether to compare the designs and to solve for the inputs at which the answer changes; without it only the
   * recommended design has a verdict. Takes longer than all the rest.
   */
  readonly comparison?: boolean;
  /** How many inputs at which the answer changes are solved for; as a rule as many as a reviewer reads. */
  readonly flipPoints?: number;
}

const mostFlipPoints = 8;

/**
 * Plans the dedup capacity of a checked profile: figures in their declared units, horizons held against the window,
 * every design judged, one recommended, and findings. Pure: the same profile gives the same plan.
 */
export function plan(profile: Profile, { comparison = true, flipPoints = mostFlipPoints }: PlanOptions = {}): Plan {
  const evaluation = evaluateProfile(profile);
  const open = openCauses(profile, evaluation);
  const all = new Map<string, Figure>();
  for (const declaration of evaluation.figures) {
    const value = evaluation.read(declaration.id);
    if (!Number.isFinite(value)) continue;
    const { id, label, unit, expression, note, source, reads } = declaration;
    // Written out: with two hundred figures a plan, a spread of each takes longer than all the arithmetic.
    const { bound, without } = open.of(id, value);
    const figure = { id, label, unit, expression, note, source, reads, value };
    all.set(id, bound === undefined || without === undefined ? figure : { ...figure, bound, without });
  }
  const horizons = withAssumptions(judgeHorizons(evaluation.read, unprotectedBy(profile)), profile, evaluation);
  const context: DesignContext = { profile, value: (id) => all.get(id)?.value, assumed: assumedBy(horizons) };
  const window = inboxWindowLimit(evaluation.read);
  const brokerWindow = brokerWindowLimit(evaluation.read);
  const choice = chooseDesigns(context);
  const { recommended } = choice;
  const missing = missingInputs(
    profile,
    evaluation,
    open,
    (tried) => decide(contextOf(profile, tried)) !== recommended,
  );
  const ruleContext: RuleContext = { ...context, horizons, missing, choice: () => choice };
  const judged = Object.values<Design>(designs).filter((design) => isCandidate(context, design));
  const verdicts = judgeDesigns(context, comparison ? judged : [recommended], recommended);
  const thresholds = comparison ? findThresholds(context, recommended, evaluation, flipPoints) : [];
  const recommendation = recommend(context, recommended, verdicts, thresholds);
  const onQueue = comparison ? recommendOnQueue(profile) : undefined;
  const selected = designToBuild(context, choice);
  for (const figure of listCostFigures(context, selected)) all.set(figure.id, figure);
  const shortWindow = checkShortWindow(context, selected);
  return {
    profile,
    figures: withoutUnjudged(all, judged),
    horizons,
    ...(window && { window }),
    ...(brokerWindow && { brokerWindow }),
    systems: systemsOf(profile),
    designs: verdicts,
    recommendation,
    ...selectDesign(context, choice, recommendation),
    windowDesign: describeConcern(choice, windowDesignOf(ruleContext)),
    ...(shortWindow && { shortWindow }),
    ...(onQueue && { onQueue }),
    provisioning: planProvisioning(context, evaluation, selected, verdicts),
    ...(profile.pricing && { cost: estimateCost(context, selected, profile.pricing, comparison) }),
    findings: findingsOf(ruleContext),
    unknownCauses: open.causes,
    missing,
  };
}

/** The most severe first, each with only those figures that the plan has. */
function findingsOf(context: RuleContext): readonly Finding[] {
  return rules
    .flatMap((rule): readonly Finding[] => {
      const finding = judgeRule(rule, context);
      if (finding === undefined) return [];
      return [{ ...finding, figures: finding.figures.filter((id) => context.value(id) !== undefined) }];
    })
    .toSorted((a, b) => levels.indexOf(b.level) - levels.indexOf(a.level));
}

let figuresOfDesigns: ReadonlySet<string> | undefined;

/** Whether a figure is a number of a design. */
function isOfDesign(id: string): boolean {
  figuresOfDesigns ??= new Set(
    Object.values<Design>(designs).flatMap((design) => designParts.map((part) => designFigure(design, part))),
  );
  return figuresOfDesigns.has(id);
}

/** Numbers of combinations that make no sense here would only be noise. */
function withoutUnjudged(figures: ReadonlyMap<string, Figure>, judged: readonly Design[]): Plan['figures'] {
  const kept = new Set(judged.flatMap((design) => designParts.map((part) => designFigure(design, part))));
  return new Map([...figures].filter(([id]) => !isOfDesign(id) || kept.has(id)));
}

function systemsOf({ systems }: Profile): readonly SystemVerdict[] {
  return roles.flatMap((role): readonly SystemVerdict[] => {
    const system = systems?.[role];
    if (system === undefined) return [];
    const { id, name, hops, boundary, window } = system;
    return [{ role, id, name, hops, boundary, ...(window && { window }) }];
  });
}

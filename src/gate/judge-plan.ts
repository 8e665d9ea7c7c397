import { sampleFigures, defaultSampling } from '../model/explore.ts';
import {
  type BudgetVerdict,
  designOf,
  findKeyPlace,
  findUnselectedTable,
  type Gate,
  type Plan,
} from '../model/index.ts';
import { printSignificant } from '../units/index.ts';
import type { Budget } from './budget.ts';
import { prepareChoiceNote } from './choice-note.ts';
import { type Baseline, isPassingOutcome, judgeBudgets, noBaseline } from './judge.ts';
import { dependsOnDesign, describeScope } from './figure-scope.ts';
import { type Figures, readFigures } from './metric-lookup.ts';
import { nameFlagOrKey } from '../profile/input-names.ts';

/**
 * Random draws from the input ranges. This many give the rate at which a budget fails to about three percentage points,
 * and are fast enough for checking many profiles in one run.
 */
const samples = 1000;

/** Judges the budgets of a plan, with a note where the outcome alone would mislead. */
export function judgePlan(budgets: readonly Budget[], plan: Plan, baseline: Baseline): Gate {
  const gate = judgeBudgets(budgets, readFigures(plan), baseline);
  const ids = [...new Set(gate.budgets.flatMap(({ figures }) => figures))];
  const { seed } = plan.uncertainty ?? defaultSampling;
  const sampled = sampleFigures(plan.profile, ids, { samples, seed });
  const describeChoices = prepareChoiceNote(plan);
  const verdicts = gate.budgets.map((verdict, index) => {
    const notes = [
      describeUnselected(plan, verdict),
      describeRange(budgets[index], verdict, sampled),
      ...(verdict.outcome === 'unknown' ? [] : verdict.figures.flatMap((id) => describeScope(plan, id, ids))),
      describeUnknownCauses(plan, verdict),
      describeKeyLoad(plan, verdict),
      describeChoices(verdict),
    ].filter(Boolean);
    return notes.length === 0 ? verdict : { ...verdict, note: notes.join('. ') };
  });
  return { ...gate, budgets: verdicts };
}

/** A note for a budget on the metric of a table that the selected design does not have. */
function describeUnselected(plan: Plan, { figures }: BudgetVerdict): string | undefined {
  for (const id of figures) {
    const table = findUnselectedTable(plan, id);
    if (table === undefined) continue;
    const instead = plan.figures.get(id)?.unit === 'B' ? 'size' : 'a figure of the summary, such as rows or writes,';
    return `${id} describes the ${table.label}, but the selected design is ${plan.selected.name}; use ${instead} for that`;
  }
  return undefined;
}

/** Names the inputs to set if a budget on `duplicates` cannot be judged because some causes have no count. */
function describeUnknownCauses(
  { unknownCauses, profile }: Plan,
  { outcome, figures }: BudgetVerdict,
): string | undefined {
  const names = new Set(unknownCauses.flatMap(({ inputs }) => inputs).map((path) => nameFlagOrKey(path, profile)));
  return outcome === 'unknown' && figures.includes('duplicates') && names.size > 0
    ? `To count all duplicates, set ${[...names].join(', ')}; a rate can be 0`
    : undefined;
}

/**
 * Suggests another metric if a budget cannot be judged because the load of writing keys is not estimated. This applies
 * to designs that keep their keys in business rows or a stream processor's state store instead of a database table of
 * their own.
 */
function describeKeyLoad(plan: Plan, verdict: BudgetVerdict): string | undefined {
  const { profile, selected } = plan;
  const design = designOf(selected);
  if (verdict.outcome !== 'unknown' || verdict.limit === undefined) return undefined;
  const isPartial = verdict.figures.filter(dependsOnDesign).some((id) => readFigures(plan).get(id)?.bound);
  return isPartial && findKeyPlace(profile, design)
    ? `The load of writing the keys is not estimated for this design, so limit ${design.hasUniqueRow ? 'cost or ' : ''}size instead`
    : undefined;
}

/**
 * Says how often a budget fails when inputs that are ranges are sampled, unless every sample agrees with the outcome. A
 * limit relative to the baseline is not sampled, because the baseline has only the likely value of each range.
 */
function describeRange(
  budget: Budget | undefined,
  { outcome, expression, reason }: BudgetVerdict,
  sampled: readonly Figures[],
): string | undefined {
  if (budget?.rule.kind !== 'comparison' || reason !== undefined) return undefined;
  const failed = sampled.filter((figures) => judgeBudgets([budget], figures, noBaseline).worst !== undefined).length;
  if (failed === (isPassingOutcome(outcome) ? 0 : sampled.length)) return undefined;
  const share = printSignificant(failed / sampled.length, 'share', 2);
  return `${expression} is judged at the likely value of each range, and fails in ${share} of the samples`;
}

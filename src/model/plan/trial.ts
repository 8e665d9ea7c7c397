import { toValues } from '../capacity/cure.ts';
import { designOf } from '../designs/index.ts';
import { isStated, type Values } from '../inputs/profile.ts';
import { restate } from '../recommend/configuration.ts';
import type { Finding } from '../results/finding.ts';
import type { Plan } from '../results/plan.ts';
import { planAdvised } from './advised.ts';
import { type ComparedDesign, createSide, measureRow } from './compared-design.ts';
import { plan, unprinted } from './plan.ts';

/** Inputs that a summary offers, and what planning again with them gives. */
export interface Trial {
  readonly values: Values;
  /** The row that would then have the arrow. */
  readonly outcome: ComparedDesign;
}

/** Plans again with these values, and with the fix of a warning that they add. Undefined if a new problem remains. */
export function tryValues(stated: Plan, values: Values, canFix = true): Trial | undefined {
  const tried = plan(restate(stated.profile, values), unprinted);
  const isNew = ({ rule, level }: Finding): boolean =>
    level !== 'info' && !stated.findings.some((each) => each.rule === rule && each.level === level);
  if (!tried.findings.some(isNew) && tried.corrected === undefined) {
    const advised = planAdvised(tried);
    return { values, outcome: measureRow(createSide(advised, false), designOf(advised.assessment)) };
  }
  const [fix, ...others] = tried.corrected?.changes ?? [];
  // A fix must contradict neither the offer nor the user's facts. A window is a choice, and no fact.
  const isFree = (input: string): boolean =>
    !(input in values) && (input === 'inbox.window' || !isStated(stated.profile, input));
  const isUsable = canFix && fix !== undefined && others.length === 0 && isFree(fix.input);
  return isUsable ? tryValues(stated, { ...values, ...toValues([fix]) }, false) : undefined;
}

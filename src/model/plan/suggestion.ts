import { toValues } from '../capacity/cure.ts';
import { designOf } from '../designs/index.ts';
import { tryChange } from '../diagnosis/change.ts';
import { isStated, type Values } from '../inputs/profile.ts';
import type { Plan } from '../results/plan.ts';
import { type ComparedDesign, createSide, measureRow } from './compared-design.ts';
import { planBriefly } from './plan.ts';

/** Input values that a summary suggests to the user, and the result of planning again with them. */
export interface Suggestion {
  readonly values: Values;
  /** The design that would then be selected, with its figures, as a row of the comparison table. */
  readonly outcome: ComparedDesign;
}

/**
 * Undefined if the values add a problem, or their plan needs a fix.
 * @param canFix whether a fix that changes a single input may be added to the values, for one more attempt
 */
export function suggestValues(stated: Plan, values: Values, canFix = true): Suggestion | undefined {
  const { result: tried, added } = tryChange(stated, values, planBriefly);
  if (added.length === 0 && tried.corrected === undefined)
    return { values, outcome: measureRow(createSide(tried, false), designOf(tried.selected)) };
  const [fix, ...others] = tried.corrected?.changes ?? [];
  // The fix must change neither a suggested value nor an input that the user stated. `inbox.window` may change even if
  // it is stated, because it is a design choice and not a fact about the service.
  const isFree = (input: string): boolean =>
    !(input in values) && (input === 'inbox.window' || !isStated(stated.profile, input));
  const isUsable = canFix && fix !== undefined && others.length === 0 && isFree(fix.input);
  return isUsable ? suggestValues(stated, { ...values, ...toValues([fix]) }, false) : undefined;
}

import { type Assumption, type Design, type Plan, weighAssumptions, weighProblem } from '../../model/index.ts';
import type { Text } from '../content.ts';
import { templateText } from '../template.ts';
import { nameFlagOrKey } from '../../profile/input-names.ts';

/** An assumption in words, with the flag or key that states it. */
export interface ListedAssumption {
  readonly inputs: readonly string[];
  readonly text: Text;
}

const rate = ({ weight, isDetail }: Assumption): number => (isDetail === true ? 0 : Math.round(20 * weight));

function describe(plan: Plan, assumptions: readonly Assumption[]): readonly ListedAssumption[] {
  return assumptions
    .toSorted((one, other) => rate(other) - rate(one))
    .map(({ input, text }) => ({
      inputs: [input],
      text: [templateText(text, plan), ' (', { code: nameFlagOrKey(input, plan.profile) }, ').'].flat(),
    }));
}

/**
 * What the answer for a design assumes, the most influential first. Nearly equal weights keep their order.
 * @param stated the plan before its fixes, whose worst problem leads the answer
 */
export function listAssumptions(
  stated: Plan,
  plan: Plan,
  design: Design,
  withDetails = false,
): readonly ListedAssumption[] {
  const ofProblem = weighProblem(stated);
  const others = weighAssumptions(plan, design, withDetails).filter(({ input }) =>
    ofProblem.every((each) => each.input !== input),
  );
  return [...describe(stated, ofProblem), ...describe(plan, others)];
}

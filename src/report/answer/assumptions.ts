import {
  type Assumption,
  type Design,
  isDecisive,
  type Plan,
  weighAssumptions,
  weighProblem,
} from '../../model/index.ts';
import { isFromPreset, lowerFirst, printChoice } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { endSentence, withFlags, withInputs } from './input-hints.ts';

/** An assumption in words, with the flag or key that states it. */
export interface ListedAssumption {
  readonly inputs: readonly string[];
  readonly text: Text;
  /** Like `text`, but it names only a flag, never a profile key. */
  readonly brief: Text;
  readonly isDecisive: boolean;
  /** Present if the value comes from a preset: `text` and `brief` as clauses of the sentence "From the preset: …". */
  readonly ofPreset?: Pick<ListedAssumption, 'text' | 'brief'>;
}

/** The sort key of an assumption: its weight in steps of 0.05, so that nearly equal weights tie. */
const roundWeight = ({ weight, isDetail }: Assumption): number => (isDetail === true ? 0 : Math.round(20 * weight));

function describe(plan: Plan, assumptions: readonly Assumption[]): readonly ListedAssumption[] {
  return assumptions
    .toSorted((one, other) => roundWeight(other) - roundWeight(one))
    .map(({ input, text, weight, isReading }) => {
      const inputs = isReading ? [] : [input];
      // The name of a setting, such as VisibilityTimeout, keeps its capital.
      const clause = /^[A-Z][a-z]* /.test(text) ? lowerFirst(text) : text;
      return {
        inputs,
        text: endSentence(withInputs(plan, text, inputs)),
        brief: endSentence(withFlags(plan, text, inputs)),
        isDecisive: isDecisive({ weight }),
        ...(isFromPreset<string>(plan.profile, input) &&
          !isReading && {
            ofPreset: {
              text: withInputs(plan, clause, inputs),
              brief: withFlags(plan, clause, inputs),
            },
          }),
      };
    });
}

/**
 * Adds the value before the fix to the text, if the fix changes a system's default for the assumed input. The reader
 * needs both values, because the reported duplicates are counted without the fix.
 */
function addStatedValue(assumption: Assumption, stated: Plan, fixed: Plan): Assumption {
  const { input, text } = assumption;
  const [before, after] = [stated, fixed].map(({ profile }) => profile.inputs.get(input));
  return before?.origin.kind === 'system' && before.written !== after?.written
    ? { ...assumption, text: `${text} with the fix, and ${printChoice(input, before.written)} without it` }
    : assumption;
}

/**
 * What the answer for a design assumes, the most influential first. Nearly equal weights keep their order.
 * @param stated the plan before its fixes, whose worst problem leads the answer
 */
export function listAssumptions(
  stated: Plan,
  fixed: Plan,
  design: Design,
  withDetails = false,
): readonly ListedAssumption[] {
  const ofProblem = weighProblem(stated);
  const others = weighAssumptions(fixed, design, withDetails)
    .filter(({ input }) => ofProblem.every((each) => each.input !== input))
    .map((each) => addStatedValue(each, stated, fixed));
  return [...describe(stated, ofProblem), ...describe(fixed, others)];
}

/** One sentence for each assumption, and one for all the values of a preset. */
export function printAssumptions(assumptions: readonly ListedAssumption[], isFull: boolean): readonly Text[] {
  const length = isFull ? 'text' : 'brief';
  const clauses = assumptions.flatMap(({ ofPreset }) => (ofPreset ? [ofPreset[length]] : []));
  return [
    ...assumptions.filter(({ ofPreset }) => !ofPreset).map((each) => each[length]),
    ...(clauses.length === 0
      ? []
      : [endSentence(clauses.flatMap((clause, at) => [at === 0 ? 'From the preset: ' : '; ', clause].flat()))]),
  ];
}

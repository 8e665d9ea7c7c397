import type { SolveDocument } from '../documents/solve.ts';
import { InputError } from '../errors/input-error.ts';
import { copyProfile, type Profile, type QuantityPath } from '../model/inputs.ts';
import { rejectFormerPath } from '../profile/migration.ts';
import { solutionDocument } from '../report/explore/solution.ts';
import { version } from '../version.ts';
import { requireQuantityInput } from './arguments.ts';
import { type QuantityName, readSourceKind, resolveKey } from '../profile/short-names.ts';

/**
 * Finds the values of one input that satisfy a condition such as `size <= 50 GB`. Asynchronous because the
 * expression parser loads on first use.
 * @throws InputError if the input is not numeric or the condition is invalid.
 */
export async function solve(
  profile: Profile,
  input: QuantityName | QuantityPath,
  condition: string,
): Promise<SolveDocument> {
  rejectFormerPath('input', input);
  requireQuantityInput('input', resolveKey(input));
  const { readCondition, solveKey } = await import('../gate/index.ts');
  const reading = readCondition(condition, readSourceKind(profile));
  if (!reading.ok) throw new InputError([{ place: 'condition', given: condition, ...reading.problem }]);
  const solution = solveKey(copyProfile(profile), input, reading.condition);
  return solutionDocument(solution, solution.constraint.unit ?? '1', version);
}

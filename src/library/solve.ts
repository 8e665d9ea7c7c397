import type { SolveDocument } from '../documents/solve.ts';
import { InputError } from '../errors/input-error.ts';
import type { Profile, QuantityPath } from '../model/inputs.ts';
import { solve as solveConstraint } from '../model/explore.ts';
import { migratePath } from '../profile/migration.ts';
import { solutionDocument } from '../report/explore/solution.ts';
import { version } from '../version.ts';
import { requireQuantityInput } from './arguments.ts';

/**
 * Finds the values of one input that satisfy a condition such as `inbox.bytes <= 50 GB`. Asynchronous because the
 * expression parser loads on first use.
 * @throws InputError if the input is not numeric or the condition is invalid.
 */
export async function solve(profile: Profile, input: QuantityPath, condition: string): Promise<SolveDocument> {
  const path = migratePath(input);
  requireQuantityInput('input', path);
  const { readConstraint } = await import('../gate/index.ts');
  const reading = readConstraint(condition);
  if (!reading.ok) throw new InputError([{ place: 'condition', given: condition, ...reading.problem }]);
  const { constraint } = reading;
  return solutionDocument(solveConstraint(profile, path, constraint), constraint.unit ?? '1', version);
}

import type { Cure, Finding, Plan } from '../../model/index.ts';
import { type Amount, amountText, plainText, type Text } from '../content.ts';
import { omitUndefined, templateText } from '../template.ts';

/** One line about the problem that a report opens with. */
export interface ProblemLine {
  readonly label: 'Failure' | 'Warning' | 'Fix' | 'Result';
  readonly text: Text;
}

/** The worst finding, unless it is a note or only asks for an input. */
export function findProblem({ findings }: Plan): Finding | undefined {
  const [first] = findings;
  const isProblem = first?.level === 'failure' || first?.basis === 'stated' || first?.fix !== undefined;
  return isProblem ? first : undefined;
}

/**
 * The "Result" line: the duplicates per day before and after the fix.
 * @param cause the text of the "Failure" or "Warning" line. A count that it already has is not repeated.
 */
function describeResult({ case: kind, before, after }: NonNullable<Cure['duplicates']>, cause: Text): Text {
  const count = (value: number): Amount => ({ value, unit: 'msg/day', bare: true });
  const upTo = kind === 'worst' ? 'up to ' : '';
  const rest = after === 0 ? [] : [`, except for ${upTo}`, count(after), ' per day'];
  // The worst-case count assumes a whole day at the peak rate. It is omitted if `cause` already has an upper bound for
  // an average day, because the two numbers would seem to contradict each other.
  const isBounded = kind === 'worst' && /up to [\d,.]+ msg\/day/.test(plainText(cause));
  if (before === undefined || isBounded || plainText(cause).includes(`${amountText(count(before))} msg/day`))
    return ['This removes these duplicates', ...rest, '.'];
  if (after === 0) return [`This removes ${upTo}`, count(before), ' duplicates per day.'];
  return [`These duplicates fall from ${upTo}`, count(before), ' to ', count(after), ' per day.'];
}

/** The worst problem, its fix and the result. Empty if there is none. */
export function describeProblem(plan: Plan): readonly ProblemLine[] {
  const problem = findProblem(plan);
  if (problem === undefined) return [];
  const { rule, level, message, assumptions = [], advice, fix } = problem;
  // The fix's own `cause` is preferred to the finding's message, which would repeat the count of the "Result" line.
  const cause = templateText(
    fix?.rules[0] === rule && fix.cause !== message ? [fix.cause, ...assumptions].join(' ') : message,
    plan,
  );
  return omitUndefined<ProblemLine>([
    { label: level === 'failure' ? 'Failure' : 'Warning', text: cause },
    { label: 'Fix', text: templateText(advice, plan) },
    fix?.duplicates && { label: 'Result', text: describeResult(fix.duplicates, cause) },
  ]);
}

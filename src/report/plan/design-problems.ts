import { InputError } from '../../errors/input-error.ts';
import type { Plan } from '../../model/index.ts';
import { fillRounded } from '../template.ts';

/** The failures and warnings that apply to the design to build, one paragraph each. */
export function listDesignProblems(plan: Plan): readonly string[] {
  const { findings, selected } = plan;
  const problems = findings
    .filter(({ concerns }) => concerns === undefined || concerns.key === selected.key)
    .filter(({ level }) => level !== 'info')
    .map(
      ({ level, rule, message, advice }) =>
        `${level === 'failure' ? 'Failure' : 'Warning'} (${rule}): ${message} ${advice}`,
    );
  const ignored = plan.unused
    .filter(({ input }) => input === 'library')
    .map(({ reason }) => `Ignored: library (${reason}). The library does not use these tables.`);
  return [...problems, ...ignored].map((problem) => fillRounded(problem, plan));
}

/** @throws InputError if the systems of the profile cannot run the design to build. */
export function requirePossible(plan: Plan, place: string): Plan {
  if (plan.review?.verdict !== 'impossible') return plan;
  throw new InputError([{ place, message: fillRounded(plan.review.headline, plan) }]);
}

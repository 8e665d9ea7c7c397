import type { Plan } from '../model/index.ts';
import { fillRounded } from './template.ts';

/** The failures and warnings that apply to the design to build, one paragraph each. */
export function listDesignProblems(plan: Plan): readonly string[] {
  const { findings, selected } = plan;
  const problems = findings
    .filter(({ concerns }) => concerns === undefined || concerns.key === selected.key)
    // A default window that is too short fails no gate, but the SQL would use it.
    .filter(({ level, rule }) => level !== 'info' || rule === 'window.not-covered')
    .map(
      ({ level, rule, message, advice }) =>
        `${level === 'failure' ? 'Failure' : 'Warning'} (${rule}): ${message} ${advice}`,
    );
  return problems.map((problem) => fillRounded(problem, plan));
}

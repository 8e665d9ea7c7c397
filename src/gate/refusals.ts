import { type Finding, isRegression } from '../model/index.ts';
import type { FailurePolicy } from './fail-on.ts';

export type Objection = Pick<Finding, 'rule' | 'level'>;

/** The objections that make a run fail. */
export const listRefusals = (objections: readonly Objection[], policy: FailurePolicy): readonly Objection[] =>
  objections.filter(({ rule, level }) => (isRegression(rule) ? policy.regressions : policy.findings.includes(level)));

import { type Finding, isRegression } from '../model/index.ts';
import type { FailurePolicy } from './fail-on.ts';

/** A warning or failure that the profile has not accepted. */
export type Objection = Pick<Finding, 'rule' | 'level'>;

/** The objections that make the command exit with code 1 under the `--fail-on` policy. */
export const listRefusals = (objections: readonly Objection[], policy: FailurePolicy): readonly Objection[] =>
  objections.filter(({ rule, level }) => (isRegression(rule) ? policy.regressions : policy.findings.includes(level)));

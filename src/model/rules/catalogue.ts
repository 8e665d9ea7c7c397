import { rules } from './index.ts';
import type { Rule } from './rule.ts';

export type RuleDescription = Pick<Rule, 'id' | 'level' | 'when' | 'why'>;

/** These compare two plans, so `gate` judges them. */
export const baselineRules = [
  {
    id: 'baseline.weaker-guarantee',
    level: 'failure',
    when: 'The selected design gives a weaker guarantee than in the baseline.',
    why: 'A crash or a resend that was harmless now loses a message or applies it twice.',
  },
  {
    id: 'baseline.delay-not-covered',
    level: 'failure',
    when: 'A duplicate can arrive after the dedup window, and in the baseline it could not.',
    why: 'The store treats the late duplicate as a new message.',
  },
  {
    id: 'baseline.messages-at-risk',
    level: 'failure',
    when: 'Messages can be lost or applied twice in a new way, or a known risk grows by more than 10% at the same traffic.',
    why: 'The change exposes messages that the baseline protected.',
  },
] as const satisfies readonly RuleDescription[];

/** Every rule that a finding can name and a profile can accept. */
export const ruleCatalogue: readonly RuleDescription[] = [
  ...rules.map(({ id, level, when, why }) => ({ id, level, when, ...(why !== undefined && { why }) })),
  ...baselineRules,
];

export const isBaselineRule = (rule: string): boolean => baselineRules.some(({ id }) => id === rule);

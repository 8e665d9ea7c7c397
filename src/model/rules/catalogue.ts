import type { RuleId } from '../../generated/ids.ts';
import type { Profile } from '../inputs/profile.ts';
import { lowerFirst } from '../inputs/template.ts';
import type { Finding } from '../results/finding.ts';
import { rules } from './index.ts';
import { hasNoImpact } from './no-impact.ts';
import { readRisk, type RiskDeclaration } from './risks.ts';
import type { Rule } from './rule.ts';

export type RuleDescription = { readonly id: string } & Pick<Rule, 'level' | 'when' | 'why'>;

/** The ways in which a change protects messages less well than its baseline, or may do so. */
const regressionRules = [
  {
    id: 'baseline.weaker-guarantee',
    level: 'failure',
    when: 'The selected design gives a weaker guarantee than in the baseline.',
    why: 'A crash or a resend that was harmless now loses a message or applies it twice.',
  },
  {
    id: 'baseline.delay-not-covered',
    level: 'failure',
    when: 'A duplicate can arrive after the dedup window, and in the baseline it could not. Or a stated window is shortened while a redelivery, replay or redrive has no known limit.',
    why: 'The store treats the late duplicate as a new message.',
  },
  {
    id: 'baseline.messages-at-risk',
    level: 'failure',
    when: 'Messages can be lost or applied twice in a new way, a known risk grows by more than 10% at the same traffic, or a setting that it depends on gets worse.',
    why: 'The change exposes messages that the baseline protected.',
  },
  {
    id: 'baseline.setting-not-read',
    level: 'failure',
    when: 'A setting that was read in the baseline cannot be read, an unread setting replaces such a setting or a default of the queue, topic or function, or the window is shortened while a delay is not read.',
    why: 'The check cannot tell whether the change is safe, and would pass later edits to that setting.',
  },
  {
    id: 'baseline.table-removed',
    level: 'failure',
    when: "The change removes a table, and the new design is not the one that is recommended for the baseline's own facts. Other tables may replace a design that the new facts break, and a stronger design one that gave no protection.",
    why: 'A fact that the same change states, such as that nothing is resent, has not been reviewed yet.',
  },
  {
    id: 'baseline.not-deployed',
    level: 'failure',
    when: 'The plan has a table or a longer window that the baseline lacks, and the profile does not state it.',
    why: 'What the planner chooses is not installed, so the service keeps its old tables and window.',
  },
  {
    id: 'baseline.invalid',
    level: 'failure',
    when: 'The baseline of a profile cannot be read or planned, or a new profile may be one of several removed ones.',
    why: 'The change is compared with nothing, so a regression would pass.',
  },
] as const satisfies readonly RuleDescription[];

/**
 * The rules that compare a plan with its baseline. They are only described here; the code in src/gate evaluates them.
 */
const baselineRules: readonly RuleDescription[] = [
  ...regressionRules,
  {
    id: 'baseline.growth',
    level: 'failure',
    when: 'A budget with a baseline limit fails. The budget reports it, and this id accepts it for one change.',
    why: 'Intended growth should need a reason, not a looser budget.',
  },
];

/** Reports a broken requirement that no other rule has reported, so `diagnose` evaluates it last. */
export const requirementRule = {
  id: 'design.requirement-broken',
  level: 'failure',
  when: 'The profile contradicts a requirement of the selected design, and no other finding says so. It is a warning for a capacity, a practice that puts no message at risk, or keys that do not commit with the effect.',
  why: 'The guarantee of a design holds only if its requirements do.',
} as const satisfies RuleDescription;

/** Evaluating this rule calls `diagnose` a second time, so it cannot be in the list of rules that `diagnose` runs. */
export const hiddenRule = {
  id: 'settings.hidden',
  level: 'warning',
  when: 'A stated value overrides a setting in the configuration files, and with that setting the plan would fail or put messages at risk.',
  why: 'The plan uses the stated value, but the files are what is deployed.',
} as const satisfies RuleDescription;

/** Every rule that a finding can name and a profile can accept. */
export const ruleCatalogue: readonly RuleDescription[] = [
  ...rules.map(({ id, level, when, why }) => ({ id, level, when, ...(why !== undefined && { why }) })),
  requirementRule,
  hiddenRule,
  ...baselineRules,
];

/**
 * Whether a finding is from one of these rules. `rule` is a plain string, because a finding can come from another
 * release. Unlike a direct comparison, this function lets the compiler reject a misspelled id.
 */
export const isOfRule = ({ rule }: { readonly rule: string }, ...ids: readonly RuleId[]): boolean =>
  ids.some((id) => id === rule);

export const isBaselineRule = (rule: string): boolean => baselineRules.some(({ id }) => id === rule);

export const isRegression = (rule: string): boolean => regressionRules.some(({ id }) => id === rule);

const risks: ReadonlyMap<string, RiskDeclaration | undefined> = new Map(
  rules.map(({ id, risk }) => [id, risk && readRisk(risk)]),
);

export const findRisk = (rule: string): RiskDeclaration | undefined => risks.get(rule);

const byId: ReadonlyMap<string, Rule> = new Map(rules.map((rule) => [rule.id, rule]));

/** What a rule reports, as a clause without numbers. */
export const summarizeRule = (id: string): string =>
  findRisk(id)?.text ?? lowerFirst(ruleCatalogue.find((rule) => rule.id === id)?.when.replace(/\.(?: .*)?$/, '') ?? id);

/**
 * Whether a finding is a note from a rule that is downgraded when the design makes the problem harmless, or when the
 * profile's impact is `none`.
 */
export function isHarmlessNote({ rule: id, level }: Pick<Finding, 'rule' | 'level'>, profile: Profile): boolean {
  const rule = byId.get(id);
  return level === 'info' && rule !== undefined && (rule.harmless !== undefined || hasNoImpact(rule, profile));
}

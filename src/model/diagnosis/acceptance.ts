import type { Profile } from '../inputs/profile.ts';
import type { Finding } from '../results/finding.ts';
import type { Plan } from '../results/plan.ts';
import { listAcceptEntries } from '../rules/accept-entries.ts';
import { isBaselineRule } from '../rules/catalogue.ts';

/**
 * Moves the findings that the profile lists under `accept` from `findings` to `accepted`, so that they are not counted
 * and do not trigger `--fail-on`.
 */
export function acceptFindings(profile: Profile, all: readonly Finding[]): Pick<Plan, 'findings' | 'accepted'> {
  // Entries for rules that compare a plan with a baseline are skipped, because there is no baseline here.
  const entries = listAcceptEntries(profile).filter(({ rule }) => !isBaselineRule(rule));
  if (entries.length === 0) return { findings: all };
  return {
    findings: all.filter((finding) => !entries.some(({ rule }) => rule === finding.rule)),
    accepted: entries.map((entry) => {
      const finding = all.find(({ rule }) => rule === entry.rule);
      return { ...entry, ...(finding && { finding }) };
    }),
  };
}

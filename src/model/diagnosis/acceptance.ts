import type { Profile } from '../inputs/profile.ts';
import type { Acceptance, Finding } from '../results/finding.ts';
import type { Plan } from '../results/plan.ts';
import { isBaselineRule } from '../rules/catalogue.ts';
import { listRecords } from '../schema/declared-table.ts';

export const listAcceptEntries = (profile: Profile): readonly Pick<Acceptance, 'rule' | 'reason'>[] =>
  listRecords(profile.inputs.get('accept')?.value).map(({ rule = '', reason = '' }) => ({ rule, reason }));

/** Moves the accepted findings out of the list that counts and `--fail-on` read. */
export function acceptFindings(profile: Profile, all: readonly Finding[]): Pick<Plan, 'findings' | 'accepted'> {
  // Without a baseline, nothing can be said about an entry for one of its rules.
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

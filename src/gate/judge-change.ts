import {
  type Acceptance,
  type Finding,
  isRegression,
  listAcceptEntries,
  type PlanSnapshot,
  type Protection,
  type SnapshotAcceptance,
} from '../model/index.ts';
import type { Profile } from '../model/inputs.ts';
import { compareProtection } from './regressions.ts';

interface Version<Found> {
  readonly findings: readonly Found[];
  readonly accepted?: readonly Acceptance<Found>[];
  readonly protection?: Protection;
}

/**
 * The findings of a plan with its regressions first, and its protection under the impact and the delays of the baseline.
 * An entry under `accept` excuses only the change that adds it; otherwise it would excuse every later regression too.
 */
export function judgeAgainst<Found>(base: PlanSnapshot, head: Version<Found>): Version<Found | Finding> {
  const { findings, accepted = [] } = head;
  if (base.protection === undefined || head.protection === undefined)
    return { findings, ...(head.accepted && { accepted }) };
  const { protection, regressions } = compareProtection(base.protection, head.protection);
  const entries = listAcceptEntries(protection.profile)
    .filter(({ rule }) => isRegression(rule))
    .map((entry): Acceptance => {
      const finding = isListed(entry, base.profile) ? undefined : regressions.find(({ rule }) => rule === entry.rule);
      return { ...entry, ...(finding && { finding }) };
    });
  const open = regressions
    .filter((regression) => !entries.some(({ finding }) => finding === regression))
    .map((finding) =>
      entries.some(({ rule }) => rule === finding.rule) ? { ...finding, advice: spentAdvice } : finding,
    );
  const all = [...entries, ...accepted];
  return { findings: [...open, ...findings], ...(all.length > 0 && { accepted: all }), protection };
}

export const spentAdvice =
  'The entry under accept is already in the baseline, so it does not apply to this change. If the change is intended, give a new reason.';

export const isListed = ({ rule, reason }: SnapshotAcceptance, profile: Profile): boolean =>
  listAcceptEntries(profile).some((entry) => entry.rule === rule && entry.reason === reason);

export const judgeSnapshot = (base: PlanSnapshot, head: PlanSnapshot): PlanSnapshot => ({
  ...head,
  ...judgeAgainst(base, head),
});

/** What a reviewer is asked to approve: the accepted findings whose entries the baseline does not have. */
export const listNewlyAccepted = (
  base: Profile | undefined,
  accepted: readonly SnapshotAcceptance[] = [],
): readonly SnapshotAcceptance[] =>
  accepted.filter((entry) => entry.finding !== undefined && (base === undefined || !isListed(entry, base)));

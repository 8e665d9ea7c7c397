import {
  type Acceptance,
  assessProtection,
  type Finding,
  isRegression,
  listAcceptEntries,
  type Plan,
  type PlanSnapshot,
  type Protection,
  type SnapshotAcceptance,
  withFindings,
} from '../model/index.ts';
import type { Profile } from '../model/inputs.ts';
import { findRegressions } from './regressions.ts';

interface Judged<Found> {
  readonly findings: readonly Found[];
  readonly accepted?: readonly Acceptance<Found>[];
}

interface Version<Found> extends Judged<Found> {
  readonly protection?: Protection;
}

/**
 * The findings of a plan, with its regressions first. An entry under `accept` excuses only the change that adds it;
 * otherwise it would excuse every later regression of that service as well.
 */
export function judgeAgainst<Found>(base: PlanSnapshot, head: Version<Found>): Judged<Found | Finding> {
  const { protection, findings, accepted = [] } = head;
  if (base.protection === undefined || protection === undefined)
    return { findings, ...(head.accepted && { accepted }) };
  const regressions = findRegressions(base.protection, protection);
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
  return { findings: [...open, ...findings], ...(all.length > 0 && { accepted: all }) };
}

export const spentAdvice =
  'The entry under accept is already in the baseline, so it does not apply to this change. If the change is intended, give a new reason.';

export const isListed = ({ rule, reason }: SnapshotAcceptance, profile: Profile): boolean =>
  listAcceptEntries(profile).some((entry) => entry.rule === rule && entry.reason === reason);

export function withRegressions(plan: Plan, base: PlanSnapshot): Plan {
  const protection = assessProtection(plan);
  return withFindings(
    plan,
    judgeAgainst<Finding>(base, {
      findings: plan.findings,
      ...(plan.accepted && { accepted: plan.accepted }),
      protection,
    }),
  );
}

/** What a reviewer is asked to approve: the accepted findings whose entries the baseline does not have. */
export const listNewlyAccepted = (
  base: Profile | undefined,
  accepted: readonly SnapshotAcceptance[] = [],
): readonly SnapshotAcceptance[] =>
  accepted.filter((entry) => entry.finding !== undefined && (base === undefined || !isListed(entry, base)));

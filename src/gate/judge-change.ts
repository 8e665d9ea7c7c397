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

/** The results of the changed plan that a comparison with the baseline can alter. */
interface Version<Found> {
  readonly findings: readonly Found[];
  /** The entries of the profile's `accept` list, each with the finding that it excuses, if any. */
  readonly accepted?: readonly Acceptance<Found>[];
  /** How well the design protects the effect: its guarantee, its risks and the delays that it does not cover. */
  readonly protection?: Protection;
}

/**
 * Compares a changed plan with its baseline, and puts the regressions before the plan's own findings. The returned
 * `protection` is assessed with the baseline's impact and delays, so that editing those inputs excuses nothing.
 */
export function judgeAgainst<Found>(base: PlanSnapshot, head: Version<Found>): Version<Found | Finding> {
  if (base.protection === undefined || head.protection === undefined)
    return { findings: head.findings, ...(head.accepted && { accepted: head.accepted }) };
  const { protection, regressions } = compareProtection(base.protection, head.protection);
  return { ...addRegressions(head, regressions, protection.profile, listAcceptEntries(base.profile)), protection };
}

/**
 * An entry under `accept` excuses only the change that adds it; otherwise it would excuse every later regression too.
 * @param spent the entries of the baseline
 */
export function addRegressions<Found>(
  { findings, accepted = [] }: Version<Found>,
  regressions: readonly Finding[],
  profile: Profile,
  spent: readonly SnapshotAcceptance[],
): Version<Found | Finding> {
  const entries = listAcceptEntries(profile)
    .filter(({ rule }) => isRegression(rule))
    .map((entry): Acceptance => {
      const finding = isListed(entry, spent) ? undefined : regressions.find(({ rule }) => rule === entry.rule);
      return { ...entry, ...(finding && { finding }) };
    });
  const unaccepted = regressions
    .filter((regression) => !entries.some(({ finding }) => finding === regression))
    .map((finding) =>
      entries.some(({ rule }) => rule === finding.rule) ? { ...finding, advice: spentAdvice } : finding,
    );
  const all = [...entries, ...accepted];
  return { findings: [...unaccepted, ...findings], ...(all.length > 0 && { accepted: all }) };
}

/** The advice for a regression whose `accept` entry was added by an earlier change, and so no longer excuses it. */
export const spentAdvice =
  'The entry under accept is already in the baseline, so it does not apply to this change. If the change is intended, give a new reason.';

/** Whether an `accept` list has an entry with this rule and this reason. */
export const isListed = ({ rule, reason }: SnapshotAcceptance, entries: readonly SnapshotAcceptance[]): boolean =>
  entries.some((entry) => entry.rule === rule && entry.reason === reason);

/** What a reviewer is asked to approve: the accepted findings whose entries the baseline does not have. */
export const listNewlyAccepted = (
  base: Profile | undefined,
  accepted: readonly SnapshotAcceptance[] = [],
): readonly SnapshotAcceptance[] =>
  accepted.filter(
    (entry) => entry.finding !== undefined && (base === undefined || !isListed(entry, listAcceptEntries(base))),
  );

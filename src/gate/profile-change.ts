import {
  type DesignSummary,
  type InputChange,
  isOfRule,
  type PlanSnapshot,
  type ProfileChange,
  summarizeProtection,
} from '../model/index.ts';
import { needsMigration } from './deployment.ts';
import { compareFindings } from './diff.ts';
import { isBookkeeping, type Profile } from '../model/inputs.ts';
import { listInputChanges, isFromConfigFiles } from './input-changes.ts';
import { listNewlyAccepted } from './judge-change.ts';
import { findSettingEdit, listUnseenEdits } from './setting-edits.ts';

/** A plan, or only the findings of a service whose settings are checked without a throughput. */
export type ProfileVersion =
  PlanSnapshot | (Pick<PlanSnapshot, 'findings' | 'accepted'> & { readonly profile?: never });

/**
 * Compares two versions of a profile, either of which may not exist. Returns undefined if nothing changed.
 * @param head already judged against the base, so that its findings include the regressions
 */
export function compareVersions(
  profile: string,
  base: ProfileVersion | undefined,
  head: ProfileVersion | undefined,
  renamedFrom?: string,
): ProfileChange | undefined {
  if (base === undefined && head === undefined) return undefined;
  const [before, after] = [base, head].map((side) => (side?.profile === undefined ? undefined : side));
  const { came, went } = compareFindings(base ?? { findings: [] }, head ?? { findings: [] });
  const [oldPrices, newPrices] = [before?.profile.priceFile?.text, after?.profile.priceFile?.text];
  // Configuration edits that neither plan reflects, such as an edit to a setting that the planner cannot read.
  const unseen = before && after ? listUnseenEdits(before.profile, after.profile) : [];
  const change: ProfileChange = {
    profile,
    status: base === undefined ? 'added' : head === undefined ? 'removed' : 'changed',
    findings: { came, went },
    accepted: listNewlyAccepted(before?.profile, head?.accepted),
    inputs: before && after ? locateChanges(before.profile, after.profile) : [],
    ...(unseen.length > 0 && { unseen }),
    pricesChanged: oldPrices !== undefined && newPrices !== undefined && oldPrices !== newPrices,
    ...(before?.protection &&
      after?.protection &&
      needsMigration(before.protection, after.protection) && { needsMigration: true }),
    ...(before && { base: summarizeDesign(before) }),
    ...(after && { head: summarizeDesign(after) }),
    ...(renamedFrom !== undefined && { renamedFrom }),
  };
  return change.inputs.length > 0 || affectsPlan(change) ? change : undefined;
}

const locateChanges = (base: Profile, head: Profile): readonly InputChange[] =>
  listInputChanges(base, head).map((change) => {
    const edit = isFromConfigFiles(change) ? findSettingEdit(base, head, change.path) : undefined;
    return { ...change, ...(edit && { edit }) };
  });

const sortEntries = (input: InputChange['base']): string =>
  JSON.stringify(
    [input?.value ?? []]
      .flat()
      .map((entry) => JSON.stringify(entry, ['rule', 'reason']))
      .toSorted(),
  );

/**
 * Whether a changed input counts as a change of the plan. Budgets do not, and neither do the inputs that record what
 * was found in configuration files: both are compared elsewhere. Reordering accepted findings is no change either.
 */
function isPlanInput(change: InputChange): boolean {
  const { path, base, head } = change;
  if (path === 'accept') return sortEntries(base) !== sortEntries(head);
  return path !== 'budgets' && !(isBookkeeping(path) && isFromConfigFiles(change));
}

/** Whether anything but the budgets of a profile changed. */
export const affectsPlan = ({ status, renamedFrom, findings, inputs, unseen, base, head }: ProfileChange): boolean =>
  status !== 'changed' ||
  unseen !== undefined ||
  renamedFrom !== undefined ||
  [...findings.came, ...findings.went].some((finding) => !isOfRule(finding, 'inputs.unknown')) ||
  inputs.some(isPlanInput) ||
  describeOutcome(base) !== describeOutcome(head);

const describeOutcome = ({ selected, results, protection }: DesignSummary = {}): string =>
  JSON.stringify([selected?.name, results?.size?.value, results?.cost?.value, protection]);

function summarizeDesign({ selected, protection, headline, results }: PlanSnapshot): DesignSummary {
  return {
    selected,
    ...(headline && { headline }),
    ...(results && { results }),
    ...(protection && { protection: summarizeProtection(protection) }),
  };
}

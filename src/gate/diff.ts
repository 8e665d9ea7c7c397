import {
  assessProtection,
  type DesignIdentity,
  type FigureChange,
  type InputChange,
  type PlanDiff,
  type PlanSnapshot,
  type RecommendationCause,
  type SnapshotFinding,
} from '../model/index.ts';
import { applies, type Profile } from '../model/inputs.ts';
import { listInputChanges, copyInputs } from './input-changes.ts';
import { judgeAgainst } from './judge-change.ts';
import { planSavedAgain } from './saved-plan.ts';

/** Plans a profile and returns the `designKey` of its recommended design. */
export type Recommend = (profile: Profile) => string;

/**
 * Finds which of the changed inputs changed the recommendation, by planning again with some of them exchanged. Returns
 * the first kind of cause that applies:
 * - `tool`: this version recommends the same for both profiles, so the difference comes from the planner's version.
 * - `alone`: applying any one of these inputs to `base` gives the new recommendation.
 * - `needed`: reverting any one of these inputs in `head` loses the new recommendation.
 * - `together`: a set of inputs that gives the new recommendation, found by dropping unnecessary ones in turn.
 */
function findRecommendationCause(
  base: Profile,
  head: Profile,
  changedPaths: readonly string[],
  recommend: Recommend,
): RecommendationCause {
  const headDesign = recommend(head);
  if (recommend(base) === headDesign) return { kind: 'tool', inputs: [] };
  const sufficientPaths = changedPaths.filter((path) => recommend(copyInputs(base, head, [path])) === headDesign);
  if (sufficientPaths.length > 0) return { kind: 'alone', inputs: sufficientPaths };
  const necessaryPaths = changedPaths.filter((path) => recommend(copyInputs(head, base, [path])) !== headDesign);
  if (necessaryPaths.length > 0) return { kind: 'needed', inputs: necessaryPaths };
  let minimalPaths = [...changedPaths];
  for (const path of changedPaths) {
    const remainingPaths = minimalPaths.filter((other) => other !== path);
    if (recommend(copyInputs(base, head, remainingPaths)) === headDesign) minimalPaths = remainingPaths;
  }
  return { kind: 'together', inputs: minimalPaths };
}

/**
 * A saved plan names its cloud service but has no price list. To plan its profile again, borrow the prices of the other
 * profile, if that uses the same service.
 */
function borrowPrices(profile: Profile, { pricing, inputs }: Profile): Profile {
  const isSameService = profile.inputs.get('cost.service')?.value === inputs.get('cost.service')?.value;
  return pricing !== undefined && isSameService ? { pricing, ...profile } : profile;
}

/** Adds the regressions to a changed plan. A saved baseline is judged as this version plans it, as in `check`. */
export function judgeSnapshot(base: PlanSnapshot, head: PlanSnapshot): PlanSnapshot {
  const again = base.savedBy !== undefined && head.savedBy === undefined && planSavedAgain(base, head.profile);
  return { ...head, ...judgeAgainst(again ? { ...base, protection: assessProtection(again) } : base, head) };
}

/**
 * Lists what changed from one plan to another. The changed plan first gains any findings about regressions.
 * @param recommend Used to find the inputs that changed the recommendation.
 */
export function diffPlans(base: PlanSnapshot, headPlan: PlanSnapshot, recommend: Recommend): PlanDiff {
  const head = judgeSnapshot(base, headPlan);
  const inputs = listInputChanges(base.profile, head.profile);
  const hasNewRecommendation = designKey(base.recommendation) !== designKey(head.recommendation);
  return {
    base,
    head,
    inputs,
    figures: listFigureChanges(base, head),
    findings: compareFindings(base, head),
    ...(hasNewRecommendation
      ? {
          cause: findRecommendationCause(
            borrowPrices(base.profile, head.profile),
            borrowPrices(head.profile, base.profile),
            listApplicablePaths(inputs, head.profile),
            recommend,
          ),
        }
      : {}),
  };
}

/**
 * The changed inputs that still apply in `head`. If a choice, such as the source kind, makes an input irrelevant, then
 * that choice is the cause of a new recommendation, and the irrelevant input is not.
 */
function listApplicablePaths(changes: readonly InputChange[], head: Profile): string[] {
  return changes.filter(({ path }) => applies(head, path)).map(({ path }) => path);
}

/** A string that identifies a recommended design and its components, for equality tests. */
export const designKey = ({ name, design, parts }: DesignIdentity): string => JSON.stringify([name, design, ...parts]);

/** A relative difference up to this size is a rounding error, not a change. */
const relativeTolerance = 1e-12;

function listFigureChanges(base: PlanSnapshot, head: PlanSnapshot): FigureChange[] {
  const ids = new Set([...head.figures.keys(), ...base.figures.keys()]);
  return [...ids].flatMap((id): FigureChange[] => {
    const [before, after] = [base.figures.get(id), head.figures.get(id)];
    const figure = after ?? before;
    if (figure === undefined) return [];
    const { label, unit } = figure;
    const change = { id, label, ...(unit === undefined ? {} : { unit }) };
    if (before === undefined || after === undefined || before.unit !== after.unit) {
      const values = { ...(before && { base: before.value }), ...(after && { head: after.value }) };
      return [{ ...change, ...values }];
    }
    const absolute = after.value - before.value;
    if (Math.abs(absolute) <= relativeTolerance * Math.max(Math.abs(before.value), Math.abs(after.value))) return [];
    const relative = before.value === 0 ? {} : { relative: absolute / Math.abs(before.value) };
    return [{ ...change, base: before.value, head: after.value, absolute, ...relative }];
  });
}

type FindingLists = Pick<PlanSnapshot, 'findings' | 'accepted'>;

/**
 * Lists the findings that are new (`came`) or resolved (`went`), and counts the unchanged ones (`stayed`). A finding
 * whose severity changed is both resolved and new. A finding that the profile accepts is not counted as resolved.
 */
export function compareFindings(
  { findings: base }: FindingLists,
  { findings: head, accepted = [] }: FindingLists,
): PlanDiff['findings'] {
  const isAccepted = ({ rule }: SnapshotFinding): boolean => accepted.some(({ finding }) => finding?.rule === rule);
  const key = ({ rule, level }: SnapshotFinding): string => `${rule} ${level}`;
  const [before, after] = [new Set(base.map(key)), new Set(head.map(key))];
  const newFindings = head.filter((finding) => !before.has(key(finding)));
  return {
    came: newFindings,
    went: base.filter((finding) => !after.has(key(finding)) && !isAccepted(finding)),
    stayed: head.length - newFindings.length,
  };
}

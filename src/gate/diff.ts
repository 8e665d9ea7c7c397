// Compares two plans. `base` is the plan before a change, `head` is the plan after it, and "figures" are metrics.
import type {
  FigureChange,
  InputChange,
  PlanDiff,
  PlanSnapshot,
  RecommendationCause,
  SnapshotFinding,
  SnapshotRecommendation,
} from '../model/index.ts';
import { applies, type Profile } from '../model/inputs.ts';
import { inputChanges, swapped } from './input-changes.ts';
import { judgeSnapshot } from './judge-change.ts';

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
function causeOf(base: Profile, head: Profile, changed: readonly string[], recommend: Recommend): RecommendationCause {
  const answer = recommend(head);
  if (recommend(base) === answer) return { kind: 'tool', inputs: [] };
  const alone = changed.filter((path) => recommend(swapped(base, head, [path])) === answer);
  if (alone.length > 0) return { kind: 'alone', inputs: alone };
  const needed = changed.filter((path) => recommend(swapped(head, base, [path])) !== answer);
  if (needed.length > 0) return { kind: 'needed', inputs: needed };
  let together = [...changed];
  for (const path of changed) {
    const without = together.filter((other) => other !== path);
    if (recommend(swapped(base, head, without)) === answer) together = without;
  }
  return { kind: 'together', inputs: together };
}

/**
 * A saved plan names its cloud service but has no price list. To plan its profile again, borrow the prices of the other
 * profile, if that uses the same service.
 */
function withPricesOf(profile: Profile, { pricing, inputs }: Profile): Profile {
  const isSameService = profile.inputs.get('cost.service')?.value === inputs.get('cost.service')?.value;
  return pricing !== undefined && isSameService ? { pricing, ...profile } : profile;
}

/**
 * Lists what changed from one plan to another. The changed plan first gains any findings about regressions.
 * @param recommend Used to find the inputs that changed the recommendation.
 */
export function diffPlans(base: PlanSnapshot, planned: PlanSnapshot, recommend: Recommend): PlanDiff {
  const head = judgeSnapshot(base, planned);
  const inputs = inputChanges(base.profile, head.profile);
  const changed = designKey(base.recommendation) !== designKey(head.recommendation);
  return {
    base,
    head,
    inputs,
    figures: figureChanges(base, head),
    findings: findingChanges(base, head),
    ...(changed
      ? {
          cause: causeOf(
            withPricesOf(base.profile, head.profile),
            withPricesOf(head.profile, base.profile),
            countingPaths(inputs, head.profile),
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
function countingPaths(changes: readonly InputChange[], head: Profile): string[] {
  return changes.filter(({ path }) => applies(head, path)).map(({ path }) => path);
}

/** A string that identifies a recommended design and its components, for equality tests. */
export const designKey = ({ name, design, parts }: SnapshotRecommendation): string =>
  JSON.stringify([name, design, ...parts]);

/** A relative difference up to this size is a rounding error, not a change. */
const rounding = 1e-12;

function figureChanges(base: PlanSnapshot, head: PlanSnapshot): FigureChange[] {
  const ids = new Set([...head.figures.keys(), ...base.figures.keys()]);
  return [...ids].flatMap((id): FigureChange[] => {
    const [before, after] = [base.figures.get(id), head.figures.get(id)];
    const known = after ?? before;
    if (known === undefined) return [];
    const { label, unit } = known;
    const change = { id, label, ...(unit === undefined ? {} : { unit }) };
    if (before === undefined || after === undefined || before.unit !== after.unit) {
      const sides = { ...(before && { base: before.value }), ...(after && { head: after.value }) };
      return [{ ...change, ...sides }];
    }
    const absolute = after.value - before.value;
    if (Math.abs(absolute) <= rounding * Math.max(Math.abs(before.value), Math.abs(after.value))) return [];
    const relative = before.value === 0 ? {} : { relative: absolute / Math.abs(before.value) };
    return [{ ...change, base: before.value, head: after.value, absolute, ...relative }];
  });
}

type Judged = Pick<PlanSnapshot, 'findings' | 'accepted'>;

/**
 * Lists the findings that are new (`came`) or resolved (`went`), and counts the unchanged ones (`stayed`). A finding
 * whose severity changed is both resolved and new. A finding that the profile accepts is not counted as resolved.
 */
export function findingChanges(
  { findings: base }: Judged,
  { findings: head, accepted = [] }: Judged,
): PlanDiff['findings'] {
  const isAccepted = ({ rule }: SnapshotFinding): boolean => accepted.some(({ finding }) => finding?.rule === rule);
  const key = ({ rule, level }: SnapshotFinding): string => `${rule} ${level}`;
  const [before, after] = [new Set(base.map(key)), new Set(head.map(key))];
  const came = head.filter((finding) => !before.has(key(finding)));
  return {
    came,
    went: base.filter((finding) => !after.has(key(finding)) && !isAccepted(finding)),
    stayed: head.length - came.length,
  };
}

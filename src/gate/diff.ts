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

/** The design that is recommended for a profile, with its parts, as one word. */
export type Recommend = (profile: Profile) => string;

/**
 * Which of the changed inputs changed the recommendation, found by planning again with some of them swapped: one after
 * the other into the base, then out of the head, then as few as possible together.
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

/** A saved plan names its service but has no price list, so it is planned again with that of the other side. */
function withPricesOf(profile: Profile, { pricing, inputs }: Profile): Profile {
  const isSameService = profile.inputs.get('cost.service')?.value === inputs.get('cost.service')?.value;
  return pricing !== undefined && isSameService ? { pricing, ...profile } : profile;
}

/**
 * What changed from one plan to another.
 * @param recommend Plans a profile, to find the input that changed the recommendation.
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

/** What the choices of the head make moot did not change the answer; those choices did. */
function countingPaths(changes: readonly InputChange[], head: Profile): string[] {
  return changes.filter(({ path }) => applies(head, path)).map(({ path }) => path);
}

/** A design with its parts, as one word. */
export const designKey = ({ name, design, parts }: SnapshotRecommendation): string =>
  JSON.stringify([name, design, ...parts]);

/** Two numbers that differ by less than this share of the larger one differ by rounding. */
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

/** A rule that speaks at another level is another finding. */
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

// Tests whether an input affects a plan, by evaluating probes: copies of the profile in which only that input differs.
// An aspect is a part of the plan other than its metrics, such as the choice of design.
import { parseQuantity } from '../../units/index.ts';
import { evaluateProfile, type Evaluation } from '../evaluation/evaluation.ts';
import { domainOf } from '../evaluation/intervals.ts';
import { haveSameSheet } from '../evaluation/sheet.ts';
import { inputAt } from '../inputs/index.ts';
import { applies, type InputValue, type Profile, withValues } from '../inputs/profile.ts';
import { createRuleContext, type RuleContext } from '../rules/rule.ts';
import type { Aspect } from './aspects.ts';

/** An evaluated profile. `describe` gives an aspect as JSON, on demand, because aspects are far slower than metrics. */
export interface Result {
  readonly profile: Profile;
  readonly evaluation: Evaluation;
  readonly describe: (aspect: Aspect) => string;
}

export function createResult(profile: Profile, evaluation = evaluateProfile(profile)): Result {
  let context: RuleContext | undefined;
  const described = new Map<Aspect, string>();
  const describe = (aspect: Aspect): string => {
    context ??= createRuleContext(profile, evaluation.read);
    const text = described.get(aspect) ?? JSON.stringify([aspect(context, evaluation)]);
    described.set(aspect, text);
    return text;
  };
  return { profile, evaluation, describe };
}

function readExample(path: string): number | undefined {
  const declaration = inputAt(path);
  const parsed = declaration?.kind === 'quantity' ? parseQuantity(declaration.example, declaration.unit) : undefined;
  return parsed?.ok === true ? parsed.value : undefined;
}

/**
 * The factor by which a number is raised and lowered. It is large, because a small change rarely makes a check fail.
 */
const farOff = 1e4;

/** Other values of an input, or usual ones if it is not set. */
export function listValues({ inputs }: Profile, path: string): readonly (InputValue | undefined)[] {
  const [declaration, now] = [inputAt(path), inputs.get(path)?.value];
  if (declaration?.kind === 'choice') return declaration.choices.filter((word) => word !== now);
  if (declaration?.kind === 'switch') return [true, false].filter((value) => value !== now);
  if (declaration?.kind !== 'quantity') return [];
  if (typeof now !== 'number' || now === 0) return [readExample(path)];
  const { least, greatest, whole, withZero } = domainOf(declaration);
  const far = [Math.min(now * farOff, greatest), Math.max(now / farOff, whole ? 1 : least)];
  return [...far.map((value) => (whole ? Math.round(value) : value)), ...(withZero ? [0] : [])].filter(
    (value) => value !== now,
  );
}

/** The profile with other values of an input, and without it. */
function listProbes(profile: Profile, path: string): readonly Profile[] {
  const input = profile.inputs.get(path);
  if (input === undefined) return [];
  // The origin stays, because some rules judge only what a file or a flag states.
  const others = (applies(profile, path) ? listValues(profile, path) : []).flatMap((value) =>
    value === undefined ? [] : { ...profile, inputs: new Map(profile.inputs).set(path, { ...input, value }) },
  );
  // The last probe leaves the input unstated, because a plan can depend on whether it is stated at all. An input with a
  // default keeps its value and only changes its origin, because formulas rely on it having a value.
  const keepsValue = 'default' in (inputAt(path) ?? {});
  return [...others, withValues(profile, { [path]: keepsValue ? input.value : undefined }, 'default')];
}

function listChanged(
  { profile, evaluation: one }: Result,
  { profile: probe, evaluation: other }: Result,
): readonly string[] {
  const changed = haveSameSheet(profile, probe)
    ? one.figures.filter((_, at) => !Object.is(one.results[at], other.results[at]))
    : [...one.figures, ...other.figures].filter(({ id }) => !Object.is(one.read(id), other.read(id)));
  // A step can change without an effect, because the formula that reads it takes another branch.
  return changed.flatMap(({ id, isStep }) => (isStep ? [] : id));
}

/**
 * Whether some probe of the input at `path` changes the metrics or an aspect of the plan.
 * @param listAspects the aspects to compare if no change of metrics counts; it is told whether any metric changed
 * @param counts decides from the ids of the changed metrics whether the change counts; by default, any does
 */
export function changes(
  base: Result,
  path: string,
  listAspects: (changesMetrics: boolean) => readonly Aspect[] = () => [],
  counts = (ids: readonly string[]): boolean => ids.length > 0,
): boolean {
  const others: Result[] = [];
  let changesMetrics = false;
  for (const profile of listProbes(base.profile, path)) {
    const other = createResult(profile);
    const changed = listChanged(base, other);
    if (counts(changed)) return true;
    changesMetrics ||= changed.length > 0;
    others.push(other);
  }
  return listAspects(changesMetrics).some((aspect) =>
    others.some((other) => other.describe(aspect) !== base.describe(aspect)),
  );
}

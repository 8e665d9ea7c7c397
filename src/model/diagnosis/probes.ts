import { parseQuantity } from '../../units/index.ts';
import { runCheck } from '../capacity/check.ts';
import { listChecks } from '../capacity/checks.ts';
import { evaluateDesign } from '../cost/quote.ts';
import { listUnknownDelays } from '../delivery/unknown-delays.ts';
import { isCandidate } from '../designs/choices.ts';
import { listTables } from '../designs/design.ts';
import { allDesigns } from '../designs/index.ts';
import { openCauses } from '../evaluation/causes.ts';
import { evaluateProfile, type Evaluation } from '../evaluation/evaluation.ts';
import { domainOf } from '../evaluation/intervals.ts';
import { haveSameSheet } from '../evaluation/sheet.ts';
import { inputAt } from '../inputs/index.ts';
import { applies, type InputValue, type Profile, withValues } from '../inputs/profile.ts';
import { rules } from '../rules/index.ts';
import { createRuleContext } from '../rules/rule.ts';
import { applyRule } from '../rules/scope.ts';
import { placeTable } from '../tables/table.ts';

/** What a profile leads to. The verdict takes ten times as long as the metrics, so it is computed on demand. */
export interface Result {
  readonly profile: Profile;
  readonly evaluation: Evaluation;
  readonly judge: () => string;
}

function describeVerdict(profile: Profile, evaluation: Evaluation): string {
  const context = createRuleContext(profile, evaluation.read);
  const { recommended, selected } = context.choice();
  // The limits of the machine repeat their inputs, whether or not anything is compared with them.
  const load = evaluateDesign(context, selected)
    .listFigures()
    .filter(({ reads }) => reads.length > 0);
  return JSON.stringify([
    [recommended.key, selected.key],
    allDesigns
      .filter((design) => isCandidate(context, design))
      .map((design) => design.conditions(context).map(({ holds }) => holds)),
    listTables(profile, selected).map((table) =>
      table.layOut(placeTable(profile, table)).columns.map(({ name, sqlType }) => [name, sqlType]),
    ),
    // A rate of 0 or a delay of none answers a question.
    [openCauses(profile, evaluation).causes.map(({ figure }) => figure), listUnknownDelays(profile, context.value)],
    load.map(({ value }) => value),
    listChecks(profile, selected).map((check) => runCheck(context, check)),
    rules.map((rule) => applyRule(rule, context)),
  ]);
}

export function createResult(profile: Profile, evaluation = evaluateProfile(profile)): Result {
  let verdict: string | undefined;
  return { profile, evaluation, judge: () => (verdict ??= describeVerdict(profile, evaluation)) };
}

function readExample(path: string): number | undefined {
  const declaration = inputAt(path);
  const parsed = declaration?.kind === 'quantity' ? parseQuantity(declaration.example, declaration.unit) : undefined;
  return parsed?.ok === true ? parsed.value : undefined;
}

/** A check that passes changes nothing nearby, so a number is tried far off on both sides. */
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
  // Being stated can be all that matters. Formulas rely on a default, so an input that has one keeps a value.
  const keepsValue = 'default' in (inputAt(path) ?? {});
  return [...others, withValues(profile, { [path]: keepsValue ? input.value : undefined }, 'default')];
}

/** Whether any value of an input changes something in a result. */
export type Test = (base: Result, path: string) => boolean;

export const changesMetric: Test = ({ profile, evaluation: { results } }, path) =>
  listProbes(profile, path).some(
    (other) =>
      !haveSameSheet(profile, other) ||
      evaluateProfile(other).results.some((number, at) => !Object.is(number, results[at])),
  );

export const changesVerdict: Test = (base, path) =>
  listProbes(base.profile, path).some((other) => createResult(other).judge() !== base.judge());

export const matters: Test = (base, path) => changesMetric(base, path) || changesVerdict(base, path);

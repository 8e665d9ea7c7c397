import { parseQuantity } from '../../units/index.ts';
import { evaluateDesign } from '../cost/quote.ts';
import { type Design, type DesignContext, usesWindow } from '../designs/design.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { inputAt } from '../inputs/index.ts';
import {
  applies,
  drainInput,
  hasPresetLimit,
  type InputValue,
  isFromPreset,
  type Profile,
  type ResolvedInput,
  withValues,
} from '../inputs/profile.ts';
import type { Plan } from '../results/plan.ts';
import { measureTables, toSource } from './headline.ts';

/** Inputs that are never listed, because the summary already shows them or they are not amounts. */
const isDescribed =
  /^(?:workload\.throughput|inbox\.(?:window|store)|practices\..*|.*\.(?:system|kind|transactional))$/;

/** An input is decisive if its default would make a figure this many times larger or smaller. */
const decisiveRatio = 2;

function readDefault(path: string): InputValue | undefined {
  const declaration = inputAt(path);
  if (declaration?.kind !== 'quantity')
    return declaration && 'default' in declaration ? declaration.default : undefined;
  const parsed = parseQuantity(declaration.default ?? '', declaration.unit);
  return parsed.ok ? parsed.value : undefined;
}

function measure(context: DesignContext, design: Design): readonly number[] {
  const figures = measureTables(toSource(context.profile, evaluateDesign(context, design).read), design);
  return (['duplicates', 'size', 'disk', 'ram', 'iops', 'cost'] as const).map((id) => figures[id]?.value ?? Number.NaN);
}

/**
 * Whether the user's throughput affects this capacity of the preset: either the planner raised the capacity to match,
 * or it is an external service's rate limit, which stays as the preset has it.
 */
function meetsOtherRate(profile: Profile, design: Design, { path, value, growth }: ResolvedInput): boolean {
  // The cleanup job matters only for an inbox, and its time budget merely grows with its number of batches.
  if (path.startsWith('inbox.retention.') && (path.endsWith('.timeBudget') || !usesWindow(design))) return false;
  if (growth !== undefined) return value !== growth.least;
  return path === drainInput && hasPresetLimit(profile) && !isFromPreset(profile, 'workload.throughput');
}

/**
 * The paths of the preset's values that the user should check: the decisive ones, and those that throughput affects.
 */
export function listDecidingValues({ profile }: Plan, design: Design): readonly string[] {
  const candidates = [...profile.inputs.values()].filter(
    ({ path }) => isFromPreset(profile, path) && applies(profile, path) && !isDescribed.test(path),
  );
  const figures = candidates.length === 0 ? [] : measure(contextOf(profile), design);
  const decides = ({ path, value }: ResolvedInput): boolean => {
    const usual = readDefault(path);
    if (usual === value) return false;
    return measure(contextOf(withValues(profile, { [path]: usual }, 'default')), design)
      .map((other, at) => other / (figures[at] ?? Number.NaN))
      .some((ratio) => Math.max(ratio, 1 / ratio) >= decisiveRatio);
  };
  return candidates.filter((input) => meetsOtherRate(profile, design, input) || decides(input)).map(({ path }) => path);
}

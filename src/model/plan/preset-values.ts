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

/** What the heading and the steps of a summary already say, and what describes no amount. */
const isDescribed =
  /^(?:workload\.throughput|inbox\.(?:window|store)|practices\..*|.*\.(?:system|kind|transactional))$/;

/** A figure that is this many times larger or smaller is another answer. */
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

/** A capacity that has grown with the user's rate, or a limit that has not. */
function meetsOtherRate(profile: Profile, design: Design, { path, value, growth }: ResolvedInput): boolean {
  // The time budget only follows the batches, and the job concerns only an inbox.
  if (path.startsWith('inbox.retention.') && (path.endsWith('.timeBudget') || !usesWindow(design))) return false;
  if (growth !== undefined) return value !== growth.least;
  return path === drainInput && hasPresetLimit(profile) && !isFromPreset(profile, 'workload.throughput');
}

/** The values of a preset without which a printed figure would differ several times, and the capacities that the rate meets. */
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

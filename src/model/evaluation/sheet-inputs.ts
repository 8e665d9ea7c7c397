import type { Sheet } from '../formula/compile.ts';
import { inputAt } from '../inputs/index.ts';
import type { InputValue, Origin, Profile } from '../inputs/profile.ts';
import { inputNumber, withDerivedInputs } from './input-values.ts';

/**
 * The input values last derived from a profile, for reuse with similar profiles. A sheet is a compiled set of formulas.
 */
interface CachedInputs extends Pick<Profile, 'systems' | 'pricing'> {
  readonly sheet: Sheet;
  /** A copy of the profile's inputs, by path. A copy is needed because the `Variation` class changes them in place. */
  readonly stated: ReadonlyMap<string, readonly [InputValue, Origin]>;
  /** The value of each of `sheet.inputs`. */
  readonly numbers: readonly number[];
}

let last: CachedInputs | undefined;

/**
 * The input paths at which a profile differs from the cached one. Undefined if the cache cannot be reused, because the
 * sheet, the systems, the pricing or an input that is not a quantity differs.
 */
function listChanges(
  { inputs, systems, pricing }: Profile,
  sheet: Sheet,
  known: CachedInputs,
): readonly string[] | undefined {
  if (sheet !== known.sheet || systems !== known.systems || pricing !== known.pricing) return undefined;
  const changed = [...known.stated.keys()].filter((path) => !inputs.has(path));
  for (const { path, value, origin } of inputs.values()) {
    const before = known.stated.get(path);
    if (before?.[0] !== value || before[1] !== origin) changed.push(path);
  }
  return changed.every((path) => inputAt(path)?.kind === 'quantity') ? changed : undefined;
}

/**
 * The values of `sheet.inputs` for a profile. Deriving them takes several times as long as evaluating the formulas, and
 * one plan evaluates hundreds of profiles that differ in a few numbers. So the last full result is cached, and only the
 * inputs that depend on the changed numbers are derived again.
 */
export function readInputs(profile: Profile, sheet: Sheet): readonly number[] {
  const changed = last && listChanges(profile, sheet, last);
  if (last === undefined || changed === undefined) {
    const stated = new Map(Array.from(profile.inputs, ([path, { value, origin }]) => [path, [value, origin] as const]));
    const numbers = sheet.inputs.map((name) => inputNumber(profile, name));
    const { systems, pricing } = profile;
    last = { sheet, stated, numbers, ...(systems && { systems }), ...(pricing && { pricing }) };
    return numbers;
  }
  if (changed.length === 0) return last.numbers;
  const numbers = [...last.numbers];
  for (const name of withDerivedInputs(changed)) {
    const position = sheet.inputPositions.get(name);
    if (position !== undefined) numbers[position] = inputNumber(profile, name);
  }
  return numbers;
}

import { derivedInputs } from './derived.ts';
import { saysNone } from '../inputs/index.ts';
import { applies, type DerivedInput, type Profile } from '../inputs/profile.ts';

const derived: ReadonlyMap<string, DerivedInput> = new Map(Object.entries(derivedInputs));

/** The profile keys behind a name that a formula reads. */
export const derivedFrom = (name: string): readonly string[] => derived.get(name)?.from ?? [name];

/** These profile keys and every input derived from them. */
export function withDerivedInputs(paths: readonly string[]): readonly string[] {
  const names = new Set(paths);
  for (const [name, { from }] of derived) if (from.some((path) => paths.includes(path))) names.add(name);
  return [...names];
}

/** The value of an input as a formula reads it: NaN if it is not set or does not apply. */
export function inputNumber(profile: Profile, path: string): number {
  const computed = derived.get(path);
  if (computed !== undefined) return computed.value(profile);
  const value = applies(profile, path) ? profile.inputs.get(path)?.value : undefined;
  // `none` is stored as 0, but an event that never happens has no delay.
  if (typeof value === 'number') return value === 0 && saysNone(path) ? Number.NaN : value;
  return typeof value === 'boolean' ? Number(value) : Number.NaN;
}

import type { Checked, IdMap } from './ids.ts';
import type { Column } from './input.ts';
import {
  type ChoiceWord,
  type ChoicePath,
  inputAt,
  inputs,
  type QuantityPath,
  type SwitchPath,
  type TextPath,
  type InputPath,
} from './index.ts';
import type { QuantityRange, Unit } from '../../units/index.ts';
import type { NamedSystems } from './system.ts';
import type { Pricing } from './prices.ts';

/** Where a value came from. */
export type Origin =
  | { readonly kind: 'flag'; readonly flag: string }
  | {
      readonly kind: 'file';
      readonly file: string;
      readonly line: number;
      readonly column: number;
      /** What the value was counted in: `observe, 100,358,670 events, 2026-11-01 to 2026-11-07`. */
      readonly counted?: string;
      /** The comment that `measure` wrote next to the value: `measured 2026-06-01 on PostgreSQL 15.20: …`. */
      readonly measured?: string;
    }
  /** A setting of a configuration file, by its own name; `isDefault`: left out there, and its program's default counts. */
  | {
      readonly kind: 'setting';
      readonly setting: string;
      readonly file: string;
      readonly line: number;
      readonly isDefault?: true;
    }
  | { readonly kind: 'preset'; readonly preset: string; readonly line: number }
  | { readonly kind: 'system'; readonly system: string; readonly fact: string; readonly source: string }
  | { readonly kind: 'program' }
  | { readonly kind: 'default' };

/** What people call an input: the setting that gave it, with its place, or its path. */
export function nameOf<Path extends string>(profile: Profile, path: Checked<Path, InputPath>): string {
  const origin = profile.inputs.get<string>(path)?.origin;
  if (origin?.kind !== 'setting') return path;
  return `${origin.setting.replaceAll(/[{}]/g, '')} (${origin.file.replaceAll(/[{}]/g, '')}:${origin.line})`;
}

/** The same at the beginning of a sentence. */
export const subjectOf = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): string =>
  `${profile.inputs.get<string>(path)?.origin.kind === 'setting' ? 'Setting' : 'Input'} ${nameOf<string>(profile, path)}`;

/** A value in base units: a number, a word, yes or no, or a list. */
export type InputValue =
  | number
  | string
  | boolean
  | readonly number[]
  | readonly string[]
  | readonly Column[]
  | readonly (readonly string[])[]
  | readonly Readonly<Record<string, string>>[];

/** One input with its value in base units, the text it was written as, and where that text stands. */
export interface ResolvedInput {
  readonly path: string;
  readonly value: InputValue;
  /** What the value may be as well, when it was given as a range: then `value` is the likely one, or the middle. */
  readonly range?: QuantityRange;
  readonly written: string;
  readonly origin: Origin;
  /** The value was not stated, and is taken from the measurement at `origin`. */
  readonly isMeasured?: true;
}

/** A checked profile: every value resolved, defaults included. Made by `loadProfile`. */
export interface Profile {
  readonly name?: string;
  readonly description?: string;
  readonly inputs: IdMap<InputPath, ResolvedInput>;
  /** The systems of the catalogue that the profile names, by role. */
  readonly systems?: NamedSystems;
  /** Present if `cost.service` is set. */
  readonly pricing?: Pricing;
  /** The content of `cost.prices`, so that the profile can be loaded again without the file. */
  readonly priceFile?: { readonly name: string; readonly text: string };
}

/** The number at a path in its base unit; undefined when it was not given, has no default, or does not apply. */
export function quantity(profile: Profile, path: QuantityPath): number | undefined {
  const value = applies(profile, path) ? profile.inputs.get(path)?.value : undefined;
  return typeof value === 'number' ? value : undefined;
}

/** The yes or no at a path; undefined when it does not apply. */
export function flag(profile: Profile, path: SwitchPath): boolean | undefined {
  const value = applies(profile, path) ? profile.inputs.get(path)?.value : undefined;
  return typeof value === 'boolean' ? value : undefined;
}

/** The word chosen at a path that has a default, so that a checked profile always has one. */
export function choice<Path extends ChoicePath>(profile: Profile, path: Path): ChoiceWord<Path> {
  const value = profile.inputs.get<ChoicePath>(path)?.value;
  const words: readonly ChoiceWord<Path>[] = inputs[path].choices;
  const word = words.find((candidate) => candidate === value) ?? words[0];
  if (word === undefined) throw new Error(`${path} declares no words`);
  return word;
}

/** The word chosen at a path, or undefined where nobody said and nothing has a default. */
export function chosen<Path extends ChoicePath>(profile: Profile, path: Path): ChoiceWord<Path> | undefined {
  const value = profile.inputs.get<ChoicePath>(path)?.value;
  if (value === undefined) return undefined;
  const words: readonly ChoiceWord<Path>[] = inputs[path].choices;
  return words.find((candidate) => candidate === value);
}

/** The text at a path, or undefined. */
export function text(profile: Profile, path: TextPath): string | undefined {
  const value = profile.inputs.get(path)?.value;
  return typeof value === 'string' ? value : undefined;
}

/** Whether the input at a path counts under the choices of this profile. */
export function applies<Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean {
  const condition = inputAt(path)?.onlyWhen;
  if (condition === undefined) return true;
  const value = profile.inputs.get(condition.path)?.value;
  return typeof value === 'string' && condition.is.includes(value);
}

/** A number that a formula reads although no profile key holds it as such: a sum of a list, or a choice as 1 or 0. */
export interface DerivedInput {
  readonly label: string;
  readonly unit: Unit;
  readonly note: string;
  /** The keys it comes from. */
  readonly from: readonly InputPath[];
  /** NaN when it does not apply. */
  readonly value: (profile: Profile) => number;
}

/** How much a voice counts against the others: what this service says, what a preset says, what the catalogue knows. */
const weights: Readonly<Record<Origin['kind'], number>> = {
  flag: 3,
  program: 3,
  file: 3,
  setting: 3,
  preset: 2,
  system: 1,
  default: 0,
};

/** The weight of the voice that gave an input; 0 where nobody did. */
export function precedenceOf<Path extends string>(profile: Profile, path: Checked<Path, InputPath>): number {
  const origin = profile.inputs.get<string>(path)?.origin;
  return origin === undefined ? 0 : weights[origin.kind];
}

/** Whether an input that is given has to agree with others: each was stated, by a voice that counts as much or more. */
export function isHeldTo(profile: Profile, path: InputPath, others: readonly InputPath[]): boolean {
  const least = Math.max(precedenceOf(profile, path), weights.preset);
  return others.every((other) => applies(profile, other) && precedenceOf(profile, other) >= least);
}

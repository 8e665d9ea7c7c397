import type { Checked, IdMap } from './ids.ts';
import type { Applicability, Column } from './input.ts';
import {
  type ChoicePath,
  type ChoiceWord,
  inputAt,
  type InputPath,
  inputs,
  isDuration,
  type QuantityPath,
  type SwitchPath,
  type TextPath,
} from './index.ts';
import { printExact, type QuantityRange, type Unit } from '../../units/index.ts';
import { listMeanings } from './names.ts';
import type { Library } from './library.ts';
import { type NamedSystem, type NamedSystems } from './system.ts';
import type { Pricing } from './prices.ts';
import type { Evidence, Excerpt } from './evidence.ts';

/** Where a value came from. */
export type Origin =
  | { readonly kind: 'flag'; readonly flag: string }
  | {
      readonly kind: 'file';
      readonly file: string;
      readonly line: number;
      readonly column: number;
      /** The log that the value was measured in: `observe, 100,358,670 events, 2026-11-01 to 2026-11-07`. */
      readonly counted?: string;
      /** The comment that `measure` wrote next to the value: `measured 2026-06-01 on PostgreSQL 15.20: …`. */
      readonly measured?: string;
    }
  /** A setting in a configuration file. With `isDefault`, the file omits it and its default applies. */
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

/** The name and location of the setting behind an input, or else its path. */
export function nameOf<Path extends string>(profile: Profile, path: Checked<Path, InputPath>): string {
  const origin = profile.inputs.get<string>(path)?.origin;
  if (origin?.kind !== 'setting') return path;
  return `${origin.setting.replaceAll(/[{}]/g, '')} (${origin.file.replaceAll(/[{}]/g, '')}:${origin.line})`;
}

/** The same at the start of a sentence. Nobody typed the default of a system, so that has the system's own name. */
export function subjectOf<Path extends string>(profile: Profile, path: Checked<Path, InputPath>): string {
  const kind = profile.inputs.get<string>(path)?.origin.kind;
  const native = profile.systems?.source?.settings?.[path]?.name;
  if (kind === 'system') return `By default, ${native ?? path}`;
  return `${kind === 'setting' ? 'Setting' : 'Input'} ${nameOf<string>(profile, path)}`;
}

/** A value in base units. */
export type InputValue =
  | number
  | string
  | boolean
  | readonly number[]
  | readonly string[]
  | readonly Column[]
  | readonly (readonly string[])[]
  | readonly Readonly<Record<string, string>>[];

/** An input with its value in base units, its original text and its origin. */
export interface ResolvedInput {
  readonly path: string;
  readonly value: InputValue;
  /** Present for a range. `value` is then the likely value or the midpoint. */
  readonly range?: QuantityRange;
  readonly written: string;
  readonly origin: Origin;
  /** The product that the user named, if the value is the id of the system that it is planned as. */
  readonly alias?: string;
  /** The value was not stated, and is taken from the measurement at `origin`. */
  readonly isMeasured?: true;
  /** It was stated as `resend-window`, which `window` never replaces. */
  readonly outranksWindow?: true;
  /** It was not stated, and repeats `inbox.window`. */
  readonly followsWindow?: true;
  /** Present for a capacity that can grow with the throughput. */
  readonly growth?: Growth;
  /** For the value of a setting: the text that it was computed from. */
  readonly excerpts?: readonly Excerpt[];
  /** For a stated value: that of the configuration files, which it overrides. */
  readonly hides?: ResolvedInput | undefined;
}

/** A capacity of `factor` times the throughput in msg/s, and at least `least`. */
export interface Growth {
  readonly factor: number;
  readonly least: number;
}

/** The one capacity that is always in proportion to the throughput. Counts grow only when a check needs them to. */
export const drainInput = 'consumer.drainRate';

/** A multiple such as `3x` stays as the user wrote it. A preset's does not, because it stops at the preset's own value. */
export function withCapacity<Input extends ResolvedInput>(input: Input, value: number): Input {
  const declaration = inputAt(input.path);
  const isRewritten = input.growth?.least !== 0 && declaration?.kind === 'quantity';
  return { ...input, value, ...(isRewritten && { written: printExact(value, declaration.unit) }) };
}

/** The rounding keeps 14.4 times 1.2M/day at 200 msg/s. */
export const scaleCapacity = ({ factor, least }: Growth, throughput: number): number =>
  Number(Math.max(least, factor * throughput).toPrecision(12));

/** The input at this throughput. */
export const growTo = <Input extends ResolvedInput>(input: Input, throughput: number): Input =>
  input.growth === undefined ? input : withCapacity(input, scaleCapacity(input.growth, throughput));

/** A queue or consumer in the configuration files that belongs to another broker than the source. */
export interface IgnoredQueue {
  /** In words, such as `SQS queue`. */
  readonly kind: string;
  readonly name?: string;
  readonly file: string;
  readonly line: number;
}

/** A validated profile, including defaults. `loadProfile` creates it. */
export interface Profile {
  readonly name?: string;
  readonly description?: string;
  readonly inputs: IdMap<InputPath, ResolvedInput>;
  /** The systems of the catalogue that the profile names, by role. */
  readonly systems?: NamedSystems;
  /** What holds for any queue, if the source is one without a name. */
  readonly unnamedQueue?: NamedSystem;
  /** The record of `consumer.framework`, unless that of the source already describes the framework. */
  readonly framework?: NamedSystem;
  /** The defaults of the systems that depend on a choice, so that a fix of that choice can exchange them. */
  readonly variants?: readonly { readonly when: Applicability; readonly input: ResolvedInput }[];
  /** The record of `library`, unless the profile has a design that the library does not build. */
  readonly library?: Library | undefined;
  /** A library that the profile does not name, although it declares that library's table. */
  readonly likelyLibrary?: Library | undefined;
  /** What a fix adds to each row of the inbox, and `inbox.measured` therefore lacks. */
  readonly addedBytesPerRow?: number;
  /** The inherited lists that `budgets` replaced. */
  readonly replacedBudgets?: readonly ResolvedInput[];
  /** Absent if there are none. */
  readonly ignoredQueues?: readonly IgnoredQueue[];
  /** Present if configuration files were read. Its structure is not part of the public API. */
  readonly evidence?: Evidence | undefined;
  /** Present if `cost.service` is set. */
  readonly pricing?: Pricing;
  /** The content of `cost.prices`, so that the profile can be loaded again without the file. */
  readonly priceFile?: { readonly name: string; readonly text: string };
}

/** The number at a path in its base unit; undefined when it was not given, has no default, or does not apply. */
export function quantity(profile: Profile, path: QuantityPath): number | undefined {
  const value = profile.inputs.get(path)?.value;
  return typeof value === 'number' && applies(profile, path) ? value : undefined;
}

export function flag(profile: Profile, path: SwitchPath): boolean | undefined {
  const value = profile.inputs.get(path)?.value;
  return typeof value === 'boolean' && applies(profile, path) ? value : undefined;
}

/** The value of a choice that has a default. */
export function choice<Path extends ChoicePath>(profile: Profile, path: Path): ChoiceWord<Path> {
  const value = profile.inputs.get<ChoicePath>(path)?.value;
  const words: readonly ChoiceWord<Path>[] = inputs[path].choices;
  const word = words.find((candidate) => candidate === value) ?? words[0];
  if (word === undefined) throw new Error(`${path} declares no words`);
  return word;
}

/** The value of a choice, or undefined if it is not set. */
export function chosen<Path extends ChoicePath>(profile: Profile, path: Path): ChoiceWord<Path> | undefined {
  const value = profile.inputs.get<ChoicePath>(path)?.value;
  if (value === undefined) return undefined;
  const words: readonly ChoiceWord<Path>[] = inputs[path].choices;
  return words.find((candidate) => candidate === value);
}

export function text(profile: Profile, path: TextPath): string | undefined {
  const value = profile.inputs.get(path)?.value;
  return typeof value === 'string' ? value : undefined;
}

/** Whether the input at a path counts under the choices of this profile. */
export function applies<Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean {
  const condition = inputAt(path)?.onlyWhen;
  if (condition === undefined) return true;
  const value = profile.inputs.get(condition.path)?.value;
  if (typeof value !== 'string') return false;
  return (
    condition.is.includes(value.toLowerCase()) ||
    // A product stands for its engine.
    (condition.path === 'inbox.store' && listMeanings(value).some(({ system = '' }) => condition.is.includes(system)))
  );
}

/** A number that formulas read and that is computed from inputs, such as the sum of a list or a choice as 1 or 0. */
export interface DerivedInput {
  readonly label: string;
  readonly unit: Unit;
  readonly note: string;
  readonly from: readonly InputPath[];
  /** Some of those count only through a number that seldom changes, which saves sampling most of the work. */
  readonly through?: Intermediate | undefined;
  /** NaN when it does not apply. */
  readonly value: (profile: Profile) => number;
}

export type Intermediate = Pick<DerivedInput, 'from' | 'value'>;

/** The user's values override presets, which override system defaults. */
const precedences: Readonly<Record<Origin['kind'], number>> = {
  flag: 3,
  program: 3,
  file: 3,
  setting: 3,
  preset: 2,
  system: 1,
  default: 0,
};

/** 0 for a default or a missing input. */
export function precedenceOf<Path extends string>(profile: Profile, path: Checked<Path, InputPath>): number {
  const origin = profile.inputs.get<string>(path)?.origin;
  return origin === undefined ? 0 : precedences[origin.kind];
}

/** Whether neither the user, a preset nor a system gives this input, so that the planner may choose or assume it. */
export const isOpen = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  precedenceOf<string>(profile, path) === 0;

/** Whether an open input has a value, which is its built-in default or a choice of the planner. */
export const isDefault = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  profile.inputs.get<string>(path)?.origin.kind === 'default';

/** Whether only a named system or library gives this input. It is then neither open nor stated. */
export const isFromSystem = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  profile.inputs.get<string>(path)?.origin.kind === 'system';

export const isFromPreset = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  profile.inputs.get<string>(path)?.origin.kind === 'preset';

/** Whether that value is the catalogue's guess, as opposed to a fact about the source. */
export const isGuessed = (profile: Profile, path: InputPath): boolean =>
  isFromSystem(profile, path) && profile.systems?.source?.guesses?.some((each) => each === path) === true;

/** Whether the user or a preset gives this input, as opposed to a system or a default. */
export const isStated = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  precedenceOf<string>(profile, path) >= precedences.preset;

/** Whether this input itself is stated, as opposed to another one that it is calculated from. */
export const isExplicit = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  isStated<string>(profile, path) && !isDerived(profile.inputs.get<string>(path));

const isDerived = (input: ResolvedInput | undefined): boolean => (input?.isMeasured ?? input?.followsWindow) === true;

/** Whether the user wrote this value for the planner, as opposed to a preset, a configuration file or a measurement. */
export const isTyped = (input: ResolvedInput | undefined): boolean =>
  input !== undefined && ['flag', 'file', 'program'].includes(input.origin.kind) && !isDerived(input);

/** Whether one statement of the user sets the windows of both the inbox and the dedup table of stored offsets. */
export function hasOneWindow({ inputs: given }: Profile): boolean {
  const window = given.get('inbox.window');
  return isTyped(window) && window?.origin === given.get('inbox.shortWindow.length')?.origin;
}

/** Whether an input must agree with others, because each is stated with at least the same precedence. */
export function mustAgreeWith(profile: Profile, path: InputPath, others: readonly InputPath[]): boolean {
  const least = Math.max(precedenceOf(profile, path), precedences.preset);
  return others.every((other) => applies(profile, other) && precedenceOf(profile, other) >= least);
}

/** Whether the drain rate is the rate limit of a provider, as a preset gives it. More consumers do not raise it. */
export function hasPresetLimit(profile: Profile): boolean {
  const drain = profile.inputs.get(drainInput);
  return drain?.origin.kind === 'preset' && !drain.growth && choice(profile, 'effect.kind') === 'external-call';
}

/** Whether the consumer is a serverless function, which its framework or its timeout says. */
export const isFunction = (profile: Profile): boolean =>
  chosen(profile, 'consumer.framework') === 'lambda' || profile.inputs.has('consumer.functionTimeout');

/** The section of a profile that describes a table and its store. */
export type TableSection = 'inbox' | 'outbox';

/** The library whose table the inputs of a section describe. */
export const findOwner = ({ library }: Profile, section: TableSection = 'inbox'): Library | undefined =>
  library?.section === section ? library : undefined;

function printValue(path: string, value: InputValue): string {
  if (typeof value === 'object') return JSON.stringify(value);
  const hasUnit = typeof value === 'number' && isDuration(path);
  return hasUnit ? printExact(value, 's') : String(value);
}

/** Values by input path, in base units. Undefined removes an input. */
export type Values = Readonly<Record<string, InputValue | undefined>>;

/** A copy of the profile with these inputs set. */
export function withValues(profile: Profile, values: Values, kind: 'program' | 'default' = 'program'): Profile {
  const changed = new Map<string, ResolvedInput>(profile.inputs);
  for (const [path, value] of Object.entries(values)) {
    if (value === undefined) changed.delete(path);
    else changed.set(path, { path, value, written: printValue(path, value), origin: { kind } });
  }
  const [throughput, drain] = [values['workload.throughput'], changed.get(drainInput)];
  if (typeof throughput === 'number' && drain !== undefined) changed.set(drainInput, growTo(drain, throughput));
  return { ...profile, inputs: changed };
}

/** Reuses the last result while the inputs at `paths` are the same. A Variation changes values in place, so both are compared. */
export function memoize<Result>(
  paths: readonly string[],
  compute: (profile: Profile) => Result,
): (profile: Profile) => Result {
  let last: { sources: (ResolvedInput | undefined)[]; values: unknown[]; result: Result } | undefined;
  return (profile) => {
    const isSame = (path: string, at: number): boolean => {
      const input = profile.inputs.get(path);
      return input === last?.sources[at] && input?.value === last?.values[at];
    };
    if (last === undefined || !paths.every(isSame)) {
      const sources = paths.map((path) => profile.inputs.get(path));
      last = { sources, values: sources.map((input) => input?.value), result: compute(profile) };
    }
    return last.result;
  };
}

/** The value that the configuration files give an input, whether or not a stated one overrides it. */
export function findConfigured(profile: Profile, path: string): ResolvedInput | undefined {
  const input = profile.inputs.get(path);
  return input?.origin.kind === 'setting' ? input : input?.hides;
}

/** Whether the configuration files leave an input open, and nothing else sets it. */
export const isUnknown = (profile: Profile, path: string): boolean =>
  [profile.inputs.get('practices.unknown')?.value].flat().includes(path) && !profile.inputs.has(path);

const endlessInputs = ['source.retention', 'horizons.producerRetry'] as const;

/** Whether an input bounds a delay, so that "no limit" says more about it than "unknown". */
export const canBeUnlimited = (path: string): boolean => endlessInputs.some((each) => each === path);

export const isUnlimited = (profile: Profile, path: string): boolean =>
  [profile.inputs.get('practices.unlimited')?.value].flat().includes(path) && !profile.inputs.has(path);

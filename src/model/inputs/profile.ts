import type { InputLocation } from '../../errors/location.ts';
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
import { hasTrait, type NamedSystem, type NamedSystems } from './system.ts';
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
      /**
       * Describes the event log in which `observe` measured the value:
       * `observe, 100,358,670 events, 2026-11-01 to 2026-11-07`.
       */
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
  /** A default of a named system. `fact` identifies the catalogue fact that documents it. */
  | { readonly kind: 'system'; readonly system: string; readonly fact: string; readonly source: string }
  /** A value that was set in code, for example through `loadProfile({ values })`. */
  | { readonly kind: 'program' }
  | { readonly kind: 'default' };

/**
 * Names an input in a message: `max.poll.records (app.yml:4)` if it comes from a configuration file, or else its path.
 * Braces are removed, so that they are not read as template placeholders.
 */
export function nameOf<Path extends string>(profile: Profile, path: Checked<Path, InputPath>): string {
  const origin = profile.inputs.get<string>(path)?.origin;
  if (origin?.kind !== 'setting') return path;
  return `${origin.setting.replaceAll(/[{}]/g, '')} (${origin.file.replaceAll(/[{}]/g, '')}:${origin.line})`;
}

/**
 * Like `nameOf`, for the start of a sentence: "Setting …" or "Input …". A system's default reads "By default, …",
 * followed by the system's own name for the setting.
 */
export function subjectOf<Path extends string>(profile: Profile, path: Checked<Path, InputPath>): string {
  const origin = profile.inputs.get<string>(path)?.origin;
  const native = profile.systems?.source?.settings?.[path]?.name;
  if (origin?.kind === 'system') return `By default, ${native ?? path}`;
  const opening = isOmitted(profile.inputs.get<string>(path)) ? 'By default,' : 'Setting';
  return `${origin?.kind === 'setting' ? opening : 'Input'} ${nameOf<string>(profile, path)}`;
}

/** Whether a value is the default of a setting that the configuration files omit. */
export const isOmitted = (input: ResolvedInput | undefined): boolean =>
  input?.origin.kind === 'setting' && input.origin.isDefault === true;

/**
 * Whether a value from a configuration file can be taken as the deployed one. The default of an omitted client setting
 * cannot, because code often sets it. The default of a queue, topic (`source.*`) or function can, because its
 * definition is complete.
 */
export const isDeployed = ({ path, origin }: ResolvedInput): boolean =>
  origin.kind === 'setting' &&
  (origin.isDefault !== true || path.startsWith('source.') || path === 'consumer.functionTimeout');

/** The value of an input. Numbers are in base units, such as seconds, bytes and messages per second. */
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
  /** Present if the input is given as a range. `value` is then its likely value or its midpoint. */
  readonly range?: QuantityRange;
  readonly written: string;
  readonly origin: Origin;
  /**
   * The product that the user named, such as Amazon MSK, if `value` is the system that it is planned as, such as Kafka.
   */
  readonly alias?: string;
  /** The value was not stated, and is taken from the measurement at `origin`. */
  readonly isMeasured?: true;
  /** Marks a dedup table's window that was stated as `resend-window`. The short name `window` never overrides it. */
  readonly outranksWindow?: true;
  /** The value was not stated, and is a copy of `inbox.window`. */
  readonly followsWindow?: true;
  /** Present for a capacity that scales with the throughput, such as a drain rate of `3x`. */
  readonly growth?: Growth;
  /** For a value from configuration files: the text in those files that it was computed from. */
  readonly excerpts?: readonly Excerpt[];
  /** For a stated value: the value in the configuration files that it overrides. */
  readonly hides?: ResolvedInput | undefined;
  /** For `budgets`, whose items can come from several files: where each one is written. */
  readonly items?: readonly ItemSource[];
}

export interface ItemSource extends InputLocation {
  readonly origin: Origin;
}

/** A capacity of `factor` times the throughput in msg/s, and at least `least`. */
export interface Growth {
  readonly factor: number;
  readonly least: number;
}

/**
 * The drain rate is the only capacity that always scales with the throughput. A preset's counts, such as its partitions
 * and cleanup workers, grow only when a capacity check needs more.
 */
export const drainInput = 'consumer.drainRate';

/**
 * Returns the input with a new capacity as its value. A multiple that the user wrote, such as `3x`, keeps its `written`
 * text. A preset's multiple has a lower bound (`growth.least`), so its text is replaced with the new value.
 */
export function withCapacity<Input extends ResolvedInput>(input: Input, value: number): Input {
  const declaration = inputAt(input.path);
  const isRewritten = input.growth?.least !== 0 && declaration?.kind === 'quantity';
  return { ...input, value, ...(isRewritten && { written: printExact(value, declaration.unit) }) };
}

/**
 * The capacity at a throughput. Rounding removes floating-point error, so that 14.4 × 1.2M/day is exactly 200 msg/s.
 */
export const scaleCapacity = ({ factor, least }: Growth, throughput: number): number =>
  Number(Math.max(least, factor * throughput).toPrecision(12));

/** Scales an input to a throughput in msg/s. An input without `growth` is returned unchanged. */
export const scaleToThroughput = <Input extends ResolvedInput>(input: Input, throughput: number): Input =>
  input.growth === undefined ? input : withCapacity(input, scaleCapacity(input.growth, throughput));

/**
 * A queue or consumer in the configuration files that the plan ignores, because its broker is not the profile's source.
 */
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
  /** Replaces `name` in the headings of reports. Unlike `name`, it identifies nothing and is not in generated code. */
  readonly title?: string;
  readonly description?: string;
  readonly inputs: IdMap<InputPath, ResolvedInput>;
  /** The catalogue entries of the producer, source and effect systems that the profile names. */
  readonly systems?: NamedSystems;
  /**
   * For a handler with two effects: the entry of `effect.system`, if that is the service or broker of the call. If the
   * write comes first, `systems.effect` is then absent, because the write is in an unnamed database.
   */
  readonly callee?: NamedSystem;
  /** The catalogue entry of a generic queue. Present if the source is a queue and no broker is named. */
  readonly unnamedQueue?: NamedSystem;
  /** The catalogue entry of `consumer.framework`, unless the source's entry already describes the framework. */
  readonly framework?: NamedSystem;
  /**
   * System defaults that apply only for some values of a choice input. When a fix changes that input, the matching
   * defaults are taken from this list.
   */
  readonly variants?: readonly { readonly when: Applicability; readonly input: ResolvedInput }[];
  /**
   * The catalogue entry of the `library` input, unless the profile has a design that the library does not implement.
   */
  readonly library?: Library | undefined;
  /** A library that the profile does not name, but whose table matches the one that the profile declares. */
  readonly likelyLibrary?: Library | undefined;
  /** The library that the profile names, if it has no inbox for the profile's store. */
  readonly unsupportedLibrary?: Library | undefined;
  /** The bytes per inbox row of an index that a fix adds. The sizes under `inbox.measured` do not include them. */
  readonly addedBytesPerRow?: number;
  /**
   * The name of the challenger that has won the decision, such as time partitions. Finding it takes a bill for each
   * candidate, so it is done once, and every later choice of a design for this profile follows it.
   */
  readonly challenger?: string | undefined;
  /** Queues and consumers of other brokers in the configuration files; absent if there are none. */
  readonly ignoredQueues?: readonly IgnoredQueue[];
  /** What was found in the configuration files, if any were read. Its structure is not part of the public API. */
  readonly evidence?: Evidence | undefined;
  /** Present if `cost.service` is set. */
  readonly pricing?: Pricing;
  /** The content of `cost.prices`, so that the profile can be loaded again without the file. */
  readonly priceFile?: { readonly name: string; readonly text: string };
}

export const titleOf = ({ title, name }: Profile): string | undefined => title ?? name;

/** Reads a numeric input in its base unit. Returns undefined if it has no value or does not apply. */
export function quantity(profile: Profile, path: QuantityPath): number | undefined {
  const value = profile.inputs.get(path)?.value;
  return typeof value === 'number' && applies(profile, path) ? value : undefined;
}

/** Reads a boolean input. Returns undefined if it has no value or does not apply. */
export function flag(profile: Profile, path: SwitchPath): boolean | undefined {
  const value = profile.inputs.get(path)?.value;
  return typeof value === 'boolean' && applies(profile, path) ? value : undefined;
}

/** Reads a choice input that has a default. Falls back to the first declared choice. */
export function choice<Path extends ChoicePath>(profile: Profile, path: Path): ChoiceWord<Path> {
  const value = profile.inputs.get<ChoicePath>(path)?.value;
  const words: readonly ChoiceWord<Path>[] = inputs[path].choices;
  const word = words.find((candidate) => candidate === value) ?? words[0];
  if (word === undefined) throw new Error(`${path} declares no words`);
  return word;
}

/** Reads a choice input. Returns undefined if it is not set. */
export function readOptionalChoice<Path extends ChoicePath>(
  profile: Profile,
  path: Path,
): ChoiceWord<Path> | undefined {
  const value = profile.inputs.get<ChoicePath>(path)?.value;
  if (value === undefined) return undefined;
  const words: readonly ChoiceWord<Path>[] = inputs[path].choices;
  return words.find((candidate) => candidate === value);
}

export function text(profile: Profile, path: TextPath): string | undefined {
  const value = profile.inputs.get(path)?.value;
  return typeof value === 'string' ? value : undefined;
}

/** Whether an input applies to this profile: it has no `onlyWhen` condition, or the profile meets that condition. */
export function applies<Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean {
  const condition = inputAt(path)?.onlyWhen;
  if (condition === undefined) return true;
  const other = condition.orPath && profile.inputs.get(condition.orPath)?.value;
  if (typeof other === 'string' && condition.is.includes(other)) return true;
  const value = profile.inputs.get(condition.path)?.value;
  if (typeof value !== 'string') return false;
  return (
    condition.is.includes(value.toLowerCase()) ||
    // A product, such as a hosted database, also matches a condition on the engine that it runs.
    (condition.path === 'inbox.store' && listMeanings(value).some(({ system = '' }) => condition.is.includes(system)))
  );
}

/** A number that formulas read and that is computed from inputs, such as the sum of a list or a choice as 1 or 0. */
export interface DerivedInput {
  readonly label: string;
  readonly unit: Unit;
  readonly note: string;
  /** The inputs that the value is computed from. */
  readonly from: readonly InputPath[];
  /**
   * An intermediate number through which some of the inputs in `from` act, such as the partition length. It seldom
   * changes, and sampling does not recompute `value` while it stays the same.
   */
  readonly through?: Intermediate | undefined;
  /** Computes the number. Returns NaN if it does not apply. */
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

/** The precedence of an input's origin, where a higher number wins. 0 for a built-in default or a missing input. */
export function precedenceOf<Path extends string>(profile: Profile, path: Checked<Path, InputPath>): number {
  const origin = profile.inputs.get<string>(path)?.origin;
  return origin === undefined ? 0 : precedences[origin.kind];
}

/**
 * Whether an input is open: neither the user, a preset nor a system sets it, so the planner may choose or assume it.
 */
export const isOpen = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  precedenceOf<string>(profile, path) === 0;

/** Whether the value of an input is its built-in default or was chosen by the planner. */
export const isDefault = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  profile.inputs.get<string>(path)?.origin.kind === 'default';

/**
 * Whether the value of an input is a default of a named system or library. The input is then neither open nor stated.
 */
export const isFromSystem = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  profile.inputs.get<string>(path)?.origin.kind === 'system';

export const isFromPreset = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  profile.inputs.get<string>(path)?.origin.kind === 'preset';

/** Whether the value of an input is a default of the source system that the catalogue marks as a guess. */
export const isGuessed = (profile: Profile, path: InputPath): boolean =>
  isFromSystem(profile, path) && profile.systems?.source?.guesses?.some((each) => each === path) === true;

/** Whether the user or a preset sets this input, as opposed to a system or a built-in default. */
export const isStated = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  precedenceOf<string>(profile, path) >= precedences.preset;

/** Whether this input itself is stated, and not derived from a stated measurement or from `inbox.window`. */
export const isExplicit = <Path extends string>(profile: Profile, path: Checked<Path, InputPath>): boolean =>
  isStated<string>(profile, path) && !isDerived(profile.inputs.get<string>(path));

const isDerived = (input: ResolvedInput | undefined): boolean => (input?.isMeasured ?? input?.followsWindow) === true;

/** Whether the user wrote this value for the planner, as opposed to a preset, a configuration file or a measurement. */
export const isUserEntered = (input: ResolvedInput | undefined): boolean =>
  input !== undefined && ['flag', 'file', 'program'].includes(input.origin.kind) && !isDerived(input);

/** Whether a single value from the user sets both the inbox window and the dedup table's window. */
export function hasOneWindow({ inputs: resolvedInputs }: Profile): boolean {
  const window = resolvedInputs.get('inbox.window');
  return isUserEntered(window) && window?.origin === resolvedInputs.get('inbox.shortWindow.length')?.origin;
}

/**
 * Whether the input at `path` must be consistent with `others`. That is so if all of them apply, and are stated with at
 * least its precedence.
 */
export function mustAgreeWith(profile: Profile, path: InputPath, others: readonly InputPath[]): boolean {
  const least = Math.max(precedenceOf(profile, path), precedences.preset);
  return others.every((other) => applies(profile, other) && precedenceOf(profile, other) >= least);
}

/** Whether the drain rate is an external provider's rate limit, taken from a preset. More consumers do not raise it. */
export function hasPresetLimit(profile: Profile): boolean {
  const drain = profile.inputs.get(drainInput);
  return drain?.origin.kind === 'preset' && !drain.growth && choice(profile, 'effect.kind') === 'external-call';
}

/** Whether the consumer is a serverless function: its framework is Lambda, or it has a function timeout. */
export const isFunction = (profile: Profile): boolean =>
  readOptionalChoice(profile, 'consumer.framework') === 'lambda' || profile.inputs.has('consumer.functionTimeout');

/** The section of a profile that describes a table and its store. */
export type TableSection = 'inbox' | 'outbox';

/** The profile's library, if it owns the table that this section describes. */
export const findOwningLibrary = ({ library }: Profile, section: TableSection = 'inbox'): Library | undefined =>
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
  if (typeof throughput === 'number' && drain !== undefined)
    changed.set(drainInput, scaleToThroughput(drain, throughput));
  return { ...profile, inputs: changed };
}

/** The value that the configuration files give an input, whether or not a stated one overrides it. */
export function findConfigured(profile: Profile, path: string): ResolvedInput | undefined {
  const input = profile.inputs.get(path);
  return input?.origin.kind === 'setting' ? input : input?.hides;
}

/** Whether the configuration files set an input to a value that could not be resolved, and nothing else sets it. */
export const isUnknown = (profile: Profile, path: string): boolean =>
  [profile.inputs.get('practices.unknown')?.value].flat().includes(path) && !profile.inputs.has(path);

const unlimitableInputs = ['source.retention', 'horizons.producerRetry'] as const;

/**
 * Whether an input limits how late a duplicate can arrive, so that an unlimited value must not be treated as unknown.
 */
export const canBeUnlimited = (path: string): boolean => unlimitableInputs.some((each) => each === path);

/** Whether the configuration files or the source's defaults set an input to "no limit", and nothing else sets it. */
export function isUnlimited(profile: Profile, path: string): boolean {
  if (profile.inputs.has(path)) return false;
  if ([profile.inputs.get('practices.unlimited')?.value].flat().includes(path)) return true;
  return path === 'source.retention' && hasTrait(profile, 'source', 'unlimited-retention') && !isUnknown(profile, path);
}

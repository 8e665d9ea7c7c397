import { readResult, type Sheet, type SheetFigure } from '../formula/compile.ts';
import { findDependencies, findDependents } from '../formula/dependencies.ts';
import { narrowToReads } from '../formula/on-demand.ts';
import { expireInput } from '../inputs/memoize.ts';
import {
  drainInput,
  type InputValue,
  type Intermediate,
  type Profile,
  type ResolvedInput,
  scaleCapacity,
} from '../inputs/profile.ts';
import { shareWindow, dedupTableWindowPath } from '../tables/shared-window.ts';
import { findInputReader, findIntermediate, inputNumber, readInputs, withDerivedInputs } from './input-values.ts';
import { sheetFor } from './sheet.ts';
import { isOfSelectedDesign } from '../results/headline.ts';

type VariedInput = Omit<ResolvedInput, 'value'> & { value: InputValue };

function assign(input: VariedInput, value: number): void {
  input.value = value;
  expireInput(input.path);
}

/** A changing input of the sheet, which is the profile's compiled set of formulas. */
interface Update {
  readonly name: string;
  readonly index: number;
  readonly read: (profile: Profile) => number;
  /**
   * An intermediate number, such as the partition length, through which alone the varied inputs affect this one. This
   * input is recomputed only when that number changes.
   */
  readonly through: Intermediate | undefined;
}

/** An input whose value follows from a varied one. */
interface Follower {
  readonly input: VariedInput;
  /** The index of the varied input. */
  readonly leader: number;
  readonly follow: (value: number) => number;
}

function listFollowers(inputs: Profile['inputs'], paths: readonly string[]): readonly Follower[] {
  const [drain, dedupTableWindow] = [inputs.get(drainInput), inputs.get(dedupTableWindowPath)];
  const followers: Follower[] = [];
  const add = (input: ResolvedInput, path: string, follow: Follower['follow']): void => {
    if (paths.includes(path)) followers.push({ input: { ...input }, leader: paths.indexOf(path), follow });
  };
  const growth = drain?.growth;
  if (drain && growth) add(drain, 'workload.throughput', (rate) => scaleCapacity(growth, rate));
  if (dedupTableWindow?.followsWindow) add(dedupTableWindow, 'inbox.window', (seconds) => seconds);
  return followers;
}

/** The input values already read from a profile, in the order of its sheet. */
interface KnownInputs {
  readonly sheet: Sheet;
  readonly inputs: readonly number[];
  readonly results?: Float64Array;
}

/**
 * Re-evaluates the formulas while some inputs change. The threshold search, the `solve` and `sweep` commands and Monte
 * Carlo sampling all use this class. They evaluate up to millions of times, so it updates in place: call `set`, then
 * `evaluate`, then read.
 */
export class Variation {
  /** A copy of the profile with the current values. */
  readonly profile: Profile;
  readonly sheet: Sheet;
  readonly figures: readonly SheetFigure[];
  /** The results of the last evaluation, in the order of `figures`: NaN if not applicable, Infinity if unbounded. */
  readonly numbers: Float64Array;
  /** The varied inputs and those derived from them. */
  readonly changingInputs: readonly string[];
  readonly #varied: readonly VariedInput[];
  readonly #followers: readonly Follower[];
  readonly #knownResults: Float64Array | undefined;
  readonly #inputs: number[];
  readonly #updates: readonly Update[];
  /** By index, the intermediate value at which an input was last read. */
  readonly #lastSeen: number[] = [];
  #readMetric = (id: string): number | undefined => readResult(this.sheet, this.numbers, id);

  /**
   * @param paths The inputs to vary. `set` refers to them by index.
   * @param known Saves reading the unchanged inputs again.
   */
  constructor(
    profile: Profile,
    paths: readonly string[],
    sheetOf: (profile: Profile) => Sheet = sheetFor,
    known?: KnownInputs,
  ) {
    this.#varied = paths.map((path): VariedInput => {
      const given = profile.inputs.get(path);
      // A value from a range keeps the precedence of that range. Any other value counts as set by the user.
      const origin = given?.range === undefined ? ({ kind: 'program' } as const) : given.origin;
      return { path, value: given?.value ?? Number.NaN, written: given?.written ?? '', origin };
    });
    const inputs = new Map<string, ResolvedInput>(profile.inputs);
    for (const input of this.#varied) inputs.set(input.path, input);
    const shared = paths.includes('inbox.window') ? shareWindow({ ...profile, inputs }).inputs : inputs;
    this.#followers = listFollowers(shared, paths);
    for (const { input } of this.#followers) inputs.set(input.path, input);
    this.profile = { ...profile, inputs };
    // Setting an input can select other formulas: inbox.rowSize replaces the store's row model.
    const sheet = sheetOf(this.profile);
    this.sheet = sheet;
    this.figures = sheet.figures;
    this.numbers = new Float64Array(sheet.figures.length);
    this.changingInputs = withDerivedInputs([...paths, ...this.#followers.map(({ input }) => input.path)]);
    this.#inputs = known?.sheet === sheet ? [...known.inputs] : readInputs(this.profile, sheet);
    this.#knownResults = known?.sheet === sheet ? known.results : undefined;
    this.#updates = this.changingInputs
      .map((name) => ({
        name,
        read: findInputReader(name),
        index: sheet.inputPositions.get(name) ?? -1,
        through: findIntermediate(name, paths),
      }))
      .filter(({ index }) => index >= 0);
  }

  /** Sets a varied input, in its base unit. */
  set(index: number, value: number): void {
    const input = this.#varied[index];
    if (input !== undefined) assign(input, value);
    for (const follower of this.#followers)
      if (follower.leader === index) assign(follower.input, follower.follow(value));
  }

  /** The current value of a varied input, or NaN if it is not set. */
  input(index: number): number {
    const value = this.#varied[index]?.value;
    return typeof value === 'number' ? value : Number.NaN;
  }

  evaluate(): void {
    this.#updateInputs();
    this.sheet.evaluate(this.#inputs, this.numbers);
  }

  /** Returns a faster `evaluate` that updates only these metrics and their dependencies. */
  evaluatorOf(figureIds: readonly string[]): () => void {
    if (this.#knownResults === undefined) this.evaluate();
    else this.numbers.set(this.#knownResults);
    // Skipping the metrics that need an unset input takes time to prepare. That pays off over many samples, but not in
    // a short search that starts from known results.
    const absent = this.#knownResults === undefined ? this.#listAbsentInputs() : [];
    const evaluate = this.sheet.narrowed(figureIds, findDependents(this.figures, this.changingInputs), absent);
    const needed = findDependencies(this.figures, figureIds);
    // Any input can change which design is selected, so cost, provisioning and headline metrics need every update.
    const updates = figureIds.some(isOfSelectedDesign)
      ? this.#updates
      : this.#updates.filter(({ name }) => needed.has(name));
    return () => {
      this.#updateInputs(updates);
      evaluate(this.#inputs, this.numbers);
    };
  }

  /** Like `evaluatorOf`, but `metric` and `read` also give any other metric, which is then evaluated on demand. */
  openEvaluatorOf(figureIds: readonly string[]): () => void {
    this.evaluate();
    const changing = findDependents(this.figures, this.changingInputs);
    const evaluate = narrowToReads(this.sheet, figureIds, changing, this.#listAbsentInputs());
    return () => {
      this.#updateInputs();
      this.#readMetric = evaluate(this.#inputs, this.numbers);
    };
  }

  /** The metrics that depend on the varied inputs, with their indexes in `numbers`. */
  reached(): readonly (readonly [id: string, position: number])[] {
    const names = findDependents(this.figures, this.changingInputs);
    return this.figures.flatMap(({ id }, position) => (names.has(id) ? [[id, position] as const] : []));
  }

  /** The index of a metric in `numbers`, or undefined if this profile has no such metric. */
  position(figureId: string): number | undefined {
    return this.sheet.positions.get(figureId);
  }

  /** The current value of a metric, or undefined if this profile has no such metric. */
  metric(id: string): number | undefined {
    return this.#readMetric(id);
  }

  /** The current value of a metric or input. */
  read(id: string): number {
    return this.#readMetric(id) ?? inputNumber(this.profile, id);
  }

  #listAbsentInputs(): readonly string[] {
    return this.sheet.inputs.filter(
      (name, index) => Number.isNaN(this.#inputs[index]) && !this.changingInputs.includes(name),
    );
  }

  #updateInputs(updates = this.#updates): void {
    // The inputs of one table are adjacent and share their intermediate value.
    let current: Intermediate | undefined;
    let value = Number.NaN;
    for (const { index, read, through } of updates) {
      if (through !== undefined) {
        if (through !== current) value = through.value(this.profile);
        current = through;
        if (Object.is(this.#lastSeen[index], value)) continue;
        this.#lastSeen[index] = value;
      }
      this.#inputs[index] = read(this.profile);
    }
  }
}

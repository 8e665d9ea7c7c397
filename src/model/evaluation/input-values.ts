import type { DesignContext } from '../designs/design.ts';
import type { Sheet, SheetFigure } from '../formula/compile.ts';
import { findDependencies } from '../formula/dependencies.ts';
import { oncePer } from '../formula/once-per.ts';
import { isInputPath } from '../inputs/ids.ts';
import { acceptsNone } from '../inputs/index.ts';
import { memoize } from '../inputs/memoize.ts';
import { applies, type Intermediate, type Profile } from '../inputs/profile.ts';
import { derivedInputs } from './derived.ts';

/** The profile keys that these metrics depend on. */
export function listInputsBehind(figures: readonly SheetFigure[], ids: readonly string[]): readonly string[] {
  const paths = [...findDependencies(figures, ids)].flatMap((name) => derivedInputs.get(name)?.from ?? name);
  return [...new Set(paths)].filter(isInputPath);
}

const derivedNames = [...derivedInputs.keys()];
const sources = [...derivedInputs.values()].map(({ from }): readonly string[] => from);

const readers = new Map<string, readonly string[]>();

function listReaders(path: string): readonly string[] {
  const names = readers.get(path) ?? derivedNames.filter((_name, index) => sources[index]?.includes(path));
  readers.set(path, names);
  return names;
}

/** These profile keys and every input derived from them. */
export function withDerivedInputs(paths: readonly string[]): readonly string[] {
  const names = new Set(paths);
  for (const path of paths) for (const name of listReaders(path)) names.add(name);
  return [...names];
}

/**
 * The intermediate number of the derived input `name`, such as the partition length, provided that `paths` affect the
 * input only through that number. A caller that varies `paths` need not recompute the input until the number changes.
 */
export function findIntermediate(name: string, paths: readonly string[]): Intermediate | undefined {
  const { from = [], through } = derivedInputs.get(name) ?? {};
  return from.every((path) => !paths.includes(path) || through?.from.includes(path) === true) ? through : undefined;
}

/** Reads a metric or an input: NaN if it is unknown. */
export const readerOf =
  ({ profile, value }: DesignContext) =>
  (id: string): number =>
    value(id) ?? inputNumber(profile, id);

function readStated(profile: Profile, path: string): number {
  const value = profile.inputs.get(path)?.value;
  if (value === undefined || !applies(profile, path)) return Number.NaN;
  // `none` is stored as 0, but an event that never happens has no delay.
  if (typeof value === 'number') return value === 0 && acceptsNone(path) ? Number.NaN : value;
  return typeof value === 'boolean' ? Number(value) : Number.NaN;
}

type InputReader = (profile: Profile) => number;

const inputReaders = new Map<string, InputReader>();

const readAbsent: InputReader = () => Number.NaN;

/** Deriving all inputs takes many times as long as evaluating the formulas, so each is memoized. */
function createInputReader(name: string): InputReader {
  const derived = derivedInputs.get(name);
  if (derived === undefined && !isInputPath(name)) return readAbsent;
  const read = memoize(derived?.value ?? ((profile) => readStated(profile, name)));
  inputReaders.set(name, read);
  return read;
}

export const findInputReader = (name: string): InputReader => inputReaders.get(name) ?? createInputReader(name);

/** The value of an input as a formula reads it: NaN if it is not set or does not apply. */
export const inputNumber = (profile: Profile, name: string): number => findInputReader(name)(profile);

const listInputReaders = oncePer(({ inputs }: Sheet) => inputs.map(findInputReader));

/** The values of `sheet.inputs` for a profile. */
export const readInputs = (profile: Profile, sheet: Sheet): number[] =>
  listInputReaders(sheet).map((read) => read(profile));

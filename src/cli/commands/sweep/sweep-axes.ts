import { applies, inputAt, type Profile, printCondition } from '../../../model/inputs.ts';
import {
  chooseRoundSteps,
  maxSweepCells,
  roundSteps,
  type SweepAxis,
  type SweepScale,
  listSweepSteps,
  chooseDefaultScale,
} from '../../../model/explore.ts';
import { type Fault, type FlagValue, InputError, readAssignment } from '../../../profile/index.ts';
import { scalar } from '../../../profile/tree.ts';
import { readValue } from '../../../profile/value.ts';
import { isBareNumber, isRangeText, printExact } from '../../../units/index.ts';
import { splitValues } from '../../parsing/value-list.ts';
import { readWholeNumber } from '../../parsing/whole-numbers.ts';
import { rejectFormerPath } from '../../../profile/migration.ts';
import { mayBeSameInput, resolveKey } from '../../../profile/short-names.ts';
import { listPathsSet } from '../../../profile/short-values.ts';

const flag = '--vary';
const example = 'window=1h..30d';
const expected = `an input and a range, KEY=LOW..HIGH, or a list in quotes, 'KEY=A, B, C'`;

/** The flags that control how the range of a varied input (an axis of the sweep) is divided into values. */
interface AxisArguments {
  readonly scale?: SweepScale | undefined;
  readonly steps?: string | undefined;
}

export interface VariedInput extends FlagValue {
  /** The values in base units, if they were given as a list. `text` is then the range that they span. */
  readonly listValues?: readonly number[];
}

/**
 * Parses the `--vary` arguments into flag values, so that the profile loader validates them like any other range.
 * @throws InputError if there are none or more than two, or if an input cannot be varied.
 */
export function readVariedInputs(varyArguments: readonly string[]): readonly VariedInput[] {
  if (varyArguments.length === 0) throw createError({ place: 'sweep', message: '--vary is required' });
  if (varyArguments.length > 2)
    throw createError({ place: flag, message: `given ${varyArguments.length} times; at most two inputs can vary` });
  const inputs = varyArguments.map((argument) => readAssignment(flag, argument, example)).map(readList);
  for (const { path } of inputs) rejectFormerPath(flag, path);
  const faults = inputs.flatMap((input) => findVaryError(input) ?? []);
  const [first, second] = inputs;
  if (first && second && mayBeSameInput(first.path, second.path)) {
    faults.push({ place: `${flag} ${first.path}`, message: 'the same input is varied twice' });
  }
  if (faults.length > 0)
    throw new InputError(faults.map((fault) => ({ expected, example: `${flag} ${example}`, ...fault })));
  return inputs;
}

/**
 * Parses a value such as `1d,3d,7d` into a list of numbers. An input whose value is not a list is returned unchanged.
 */
function readList(input: FlagValue): VariedInput {
  const { path: key, text } = input;
  const [path, parts, place] = [resolveKey(key), splitValues(text), `${flag} ${key}`];
  const declaration = inputAt(path);
  if (declaration?.kind !== 'quantity' || isRangeText(text) || parts.length < 2) return input;
  const reject = (fault: Omit<Fault, 'place'>): InputError =>
    createError({ place, given: text, example: `${flag} 'window=1d,3d,7d'`, ...fault });
  // Require a unit on every value or on none. Otherwise `1,10,100msg` could be read as the two values 1 and 10,100.
  const unitlessValue = parts.find((part) => isBareNumber(part) && part !== '0');
  if (unitlessValue !== undefined && parts.some((part) => /\d/.test(part) && !isBareNumber(part)))
    throw reject({ message: `"${unitlessValue}" has no unit`, expected: 'a unit for each value of the list' });
  const listValues = parts.map((part) => {
    const parseResult = readValue(path, declaration, scalar(part));
    if (parseResult.ok) return Number(parseResult.value);
    const [problem] = parseResult.problems;
    throw reject({ message: problem?.message ?? '', expected: problem?.expected ?? expected });
  });
  // Reject an unordered list instead of sorting it, because it may contain a comma meant as a thousands separator.
  if (listValues.some((value, index) => value <= (listValues[index - 1] ?? -Infinity)))
    throw reject({ message: `the values ${parts.join(', ')} do not increase`, expected: 'a list in ascending order' });
  const bounds = [Math.min(...listValues), Math.max(...listValues)].map((value) => printExact(value, declaration.unit));
  return { ...input, text: bounds.join('..'), listValues };
}

/**
 * The error for an input that cannot be varied, if any. Unknown paths and invalid values are left for the profile
 * loader to report.
 */
function findVaryError({ path, text }: FlagValue): Fault | undefined {
  const declaration = inputAt(resolveKey(path));
  const place = `${flag} ${path}`;
  if (declaration === undefined) return undefined;
  if (declaration.kind !== 'quantity') {
    return { place, given: text, message: `is not numeric; run a plan for each value instead` };
  }
  if (!isRangeText(text)) {
    // Leave a range with the wrong separator, such as `1h-2h`, to the profile loader, whose error explains the syntax.
    return /\d.*(?:[-–—…~]|\bto\b).*\d/.test(text)
      ? undefined
      : { place, given: text, message: `"${text}" is a single value, but a sweep needs a range or a list` };
  }
  return text.split('..').length > 2
    ? { place, given: text, message: `"${text}" has three values, but a sweep takes only two bounds` }
    : undefined;
}

/**
 * Builds the axis of each varied input, which has the values at which the plan is evaluated.
 * @throws InputError if an input does not apply to the profile, or if there are too many combinations of values.
 */
export function buildAxes(
  { scale, steps: requestedSteps }: AxisArguments,
  inputs: readonly VariedInput[],
  profile: Profile,
  defaultSteps: readonly number[],
) {
  const ranges = inputs.filter(({ listValues }) => listValues === undefined);
  const steps = parseSteps(requestedSteps, ranges.length);
  const axes = inputs.map((input, index) =>
    buildAxis(profile, input, steps?.[ranges.indexOf(input)] ?? defaultSteps[index] ?? 2, scale),
  );
  const combinations = axes.reduce((product, { values }) => product * values.length, 1);
  if (combinations <= maxSweepCells) return axes;
  const message = `${combinations.toLocaleString('en')} combinations exceed the limit of ${maxSweepCells.toLocaleString('en')}`;
  throw new InputError([{ place: '--steps', message, expected: 'fewer steps', example: "--steps '50,20'" }]);
}

/** The maximum number of values between the bounds of an axis: 12 for a single axis, or 4 and 2 for two axes. */
const maxInnerValues = [[12], [4, 2]];

/** Replaces the values of each range with round numbers, such as 100, 200 and 500. `--steps` still sets their count. */
export const roundAxes = (axes: readonly SweepAxis[], { steps }: AxisArguments): readonly SweepAxis[] =>
  axes.map((axis, index) => {
    if (axis.scale === 'list') return axis;
    const input = inputAt(axis.path);
    const [maxValues = 0, isWhole] = [
      maxInnerValues[axes.length - 1]?.[index],
      input?.kind === 'quantity' && input.whole === true,
    ];
    return { ...axis, values: steps === undefined ? chooseRoundSteps(axis, maxValues, isWhole) : roundSteps(axis) };
  });

/** Parses `--steps` into a number of values for each of `count` ranges. A single number applies to all of them. */
function parseSteps(text: string | undefined, count: number): readonly number[] | undefined {
  if (text === undefined) return undefined;
  const parts = text
    .split(',')
    .map((part) =>
      readWholeNumber(part, { name: 'steps', least: 2, most: maxSweepCells, example: count === 1 ? '20' : "'20,5'" }),
    );
  const [all = 2] = parts;
  if (parts.length === 1) return Array.from({ length: count }, () => all);
  if (parts.length === count) return parts;
  const message = `has ${parts.length} numbers for ${count === 1 ? 'one input' : `${count} inputs`} with a range`;
  throw new InputError([
    { place: '--steps', given: text, message, expected: 'one number, or one for each range', example: '--steps 20' },
  ]);
}

function buildAxis(
  profile: Profile,
  { path: key, text, listValues }: VariedInput,
  steps: number,
  requestedScale: SweepScale | undefined,
): SweepAxis {
  // One key can set several inputs: `window` can also set the dedup table's window. `linked` has the additional paths.
  const [path, ...linked] = listPathsSet(key, profile);
  const declaration = inputAt(path);
  const range = profile.inputs.get(path)?.range;
  const place = `${flag} ${key}`;
  if (declaration?.kind !== 'quantity') throw new Error(`${path} was loaded and is no quantity`);
  if (range === undefined) throw createError({ place, given: text, message: 'the lower and upper bounds are equal' });
  if (!applies(profile, path)) {
    const { onlyWhen } = declaration;
    const condition = onlyWhen === undefined ? '' : `: only with ${onlyWhen.path} ${printCondition(onlyWhen)}`;
    throw createError({ place, message: `does not apply to this profile${condition}` });
  }
  const { label, unit, whole } = declaration;
  if (listValues !== undefined) return { path, linked, label, unit, scale: 'list', values: listValues };
  const { low, high } = range;
  if (requestedScale === 'log' && low === 0) {
    throw createError({
      place: '--scale log',
      message: `${key} starts at zero, but a logarithmic scale needs a positive lower bound`,
    });
  }
  const scale = requestedScale ?? chooseDefaultScale(low, high);
  return { path, linked, label, unit, scale, values: listSweepSteps(low, high, steps, scale, whole) };
}

const createError = (fault: Fault): InputError =>
  new InputError([{ expected, example: `${flag} ${example}`, ...fault }]);

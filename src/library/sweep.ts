import type { SweepDocument } from '../documents/sweep.ts';
import { InputError } from '../errors/input-error.ts';
import { profileSources } from '../files/profile-files.ts';
import type { PublicFigureId } from '../generated/ids.ts';
import { copyProfile, applies, type Profile, type QuantityPath, spellClearly } from '../model/inputs.ts';
import {
  maxSweepCells,
  headlineSheetFor,
  type SweepAxis,
  sweepProfile,
  type SweepScale,
  sweepScales,
  listSweepSteps,
  chooseDefaultScale,
} from '../model/explore.ts';
import { loadProfile } from '../profile/index.ts';
import { rejectFormerPath } from '../profile/migration.ts';
import { sweepDocument } from '../report/explore/sweep/index.ts';
import { version } from '../version.ts';
import { requireOneOf, requireQuantityInput } from './arguments.ts';
import type { QuantityName } from '../profile/short-names.ts';
import { resolveKey } from '../profile/short-names.ts';
import { listPathsSet } from '../profile/short-values.ts';
import type { HeadlineId } from '../model/index.ts';

export interface SweepRange {
  readonly input: QuantityName | QuantityPath;
  /** Written as in a profile, such as `1h..30d`. */
  readonly range: string;
  /** The number of values, including both ends. Default: 20 for the first input, 5 for the second. */
  readonly steps?: number;
  /** Default: `log` if the ends differ by a factor of 10 or more. */
  readonly scale?: SweepScale;
}

export interface SweepOptions {
  /** One or two inputs. */
  readonly vary: readonly SweepRange[];
  /** Default: the headline figures, such as `size`. */
  readonly show?: readonly (HeadlineId | PublicFigureId)[];
}

/**
 * Evaluates a profile across a range of one or two inputs.
 * @throws InputError for an invalid input, range, step count or metric.
 */
export function sweep(base: Profile, { vary, show }: SweepOptions): SweepDocument {
  for (const { input } of vary) rejectFormerPath('vary', input);
  const [first, second] = vary.map(({ input }) => listPathsSet(input, base)[0]);
  if (vary.length > 2 || first === undefined || first === second)
    reject('vary', 'must list one or two different inputs');
  // The loader validates the ranges and updates the defaults that depend on these inputs.
  const flags = vary.map(({ input, range }, index) => ({
    flag: `vary[${index}]`,
    path: input,
    text: spellClearly(resolveKey(input), range),
  }));
  const profile = loadProfile({ base: copyProfile(base), flags }, profileSources(process.cwd()));
  const axes = vary.map((range, index) => createAxis(profile, range, index));
  const points = axes.reduce((product, axis) => product * axis.values.length, 1);
  if (points > maxSweepCells) reject('vary', `${points} points exceed the limit of ${maxSweepCells}. Use fewer steps`);
  const known = headlineSheetFor(profile).figures.map(({ id }) => id);
  const ids = show?.map((id) => requireOneOf('show', id, known, 'a metric of this plan'));
  return sweepDocument(sweepProfile(profile, axes, ids), version);
}

function createAxis(profile: Profile, options: SweepRange, index: number): SweepAxis {
  const place = `vary[${index}]`;
  const [path, ...linked] = listPathsSet(options.input, profile);
  const { steps = index === 0 ? 20 : 5 } = options;
  const { label, unit, whole } = requireQuantityInput(`${place}.input`, path);
  if (!applies(profile, path)) reject(`${place}.input`, `${path} does not apply to this profile`);
  const { low, high } =
    profile.inputs.get(path)?.range ?? reject(`${place}.range`, 'must have two different ends, such as 1h..30d');
  if (!Number.isInteger(steps) || steps < 2 || steps > maxSweepCells)
    reject(`${place}.steps`, `must be an integer from 2 to ${maxSweepCells}`);
  const scale = requireOneOf(`${place}.scale`, options.scale ?? chooseDefaultScale(low, high), sweepScales);
  if (scale === 'log' && low === 0) reject(`${place}.scale`, 'a log scale cannot start at 0. Use linear');
  return { path, linked, label, unit, scale, values: listSweepSteps(low, high, steps, scale, whole) };
}

function reject(place: string, message: string): never {
  throw new InputError([{ place, message }]);
}

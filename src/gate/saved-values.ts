import type { SavedPlanDocument } from '../documents/saved-plan.ts';
import { inputAt } from '../model/inputs.ts';
import { findKnownFigure } from '../model/index.ts';
import { valuesToTree } from '../profile/input-tree.ts';
import { formerUnits } from '../profile/migration.ts';
import { readValue } from '../profile/value.ts';
import { isUnit } from '../units/index.ts';
import { canBeNegative } from './signed-figures.ts';

/** The tolerance for negative values. Rounding can leave the difference of two equal numbers slightly below zero. */
const roundingError = 1e-6;

/**
 * Finds the first value that has the right JSON type but that no release can have written, as `path: problem`.
 * Unknown ids are accepted, because a later release may add them.
 */
export function findInvalidValue({ figures, profile }: SavedPlanDocument): string | undefined {
  return [
    ...Object.entries(figures).map(([id, figure]) => locate(`figures.${id}`, checkFigure(id, figure))),
    ...Object.entries(profile.inputs).map(([path, input]) => locate(`profile.inputs.${path}`, checkInput(path, input))),
  ].find((problem) => problem !== undefined);
}

const locate = (path: string, problem: string | undefined): string | undefined => problem && `${path}: ${problem}`;

function checkFigure(id: string, { value, unit, range }: SavedPlanDocument['figures'][string]): string | undefined {
  if (!isUnit(unit)) return `unknown unit "${unit}"`;
  if (!Number.isFinite(value)) return 'the value is not a finite number';
  const declared = findKnownFigure(id)?.unit;
  if (declared === undefined) return undefined;
  if (unit !== declared && unit !== formerUnits.get(id)) return `the unit must be ${declared}, not "${unit}"`;
  return canBeNegative(id) ? undefined : checkSigns(value, range?.low, range?.likely, range?.high);
}

function checkInput(
  path: string,
  { value, unit, range }: SavedPlanDocument['profile']['inputs'][string],
): string | undefined {
  if (unit !== undefined && !isUnit(unit)) return `unknown unit "${unit}"`;
  const declaration = inputAt(path);
  if (declaration === undefined) return undefined;
  if (declaration.kind === 'quantity') {
    // Apply only the limits that every release has had. An older plan may violate newer ones, such as "above zero".
    if (unit !== undefined && unit !== declaration.unit) return `the unit must be ${declaration.unit}, not "${unit}"`;
    if (typeof value !== 'number' || !Number.isFinite(value)) return 'the value is not a finite number';
    if (declaration.unit === 'share' && value > 1) return `${value} is above 100%`;
    if (range !== undefined && range.low > range.high) return 'the lower bound of the range is above the upper bound';
    return checkSigns(value, range?.low, range?.likely);
  }
  const reading = readValue(path, declaration, valuesToTree(value));
  return reading.ok ? undefined : reading.problems[0]?.message;
}

function checkSigns(...values: readonly (number | undefined)[]): string | undefined {
  const negative = values.find((value) => value !== undefined && value < -roundingError);
  return negative === undefined ? undefined : `${negative} is negative`;
}

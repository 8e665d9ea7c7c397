// Finds the file and line at which to report a finding or a budget, for example in a CI annotation.
import type { BudgetVerdict, FilePlace, Plan } from '../model/index.ts';
import type { Origin } from '../model/inputs.ts';
import { listMetrics } from './metric-lookup.ts';

/** The file position of a value that came from a YAML file (`file`) or a service's configuration file (`setting`). */
export function placeOf(origin: Origin | undefined): FilePlace | undefined {
  if (origin?.kind === 'setting') return { file: origin.file, line: origin.line };
  if (origin?.kind !== 'file') return undefined;
  const { file, line, column } = origin;
  return { file, line, column };
}

/**
 * Returns the position of the input that most directly determines the given metrics ("figures") or inputs. Searches
 * breadth-first through the values that their formulas read, and stops at the first input that a file sets.
 */
export function findMetricPosition({ figures, profile }: Plan, ids: readonly string[]): FilePlace | undefined {
  const visited = new Set<string>();
  let frontier = ids;
  while (frontier.length > 0) {
    for (const id of frontier) {
      const place = placeOf(profile.inputs.get(id)?.origin);
      if (place !== undefined) return place;
      visited.add(id);
    }
    frontier = frontier.flatMap((id) => figures.get(id)?.reads ?? []).filter((id) => !visited.has(id));
  }
  return undefined;
}

/**
 * Returns the budget's own position if it is in the file `profile`. For a budget from elsewhere, such as a shared file,
 * prefers the position of the input that determines its metrics.
 */
export function findBudgetPosition(
  plan: Plan,
  profile: string,
  { origin, figures }: BudgetVerdict,
): FilePlace | undefined {
  const budgetPlace = placeOf(origin);
  return budgetPlace?.file === profile
    ? budgetPlace
    : (findMetricPosition(plan, listMetrics(plan, figures)) ?? budgetPlace);
}

import { InputError } from '../errors/input-error.ts';
import { readSavedPlan } from '../gate/saved-plan.ts';
import type { Plan, PlanSnapshot } from '../model/index.ts';
import { snapshotPlan, snapshotSavedPlan } from '../report/plan/snapshot.ts';

/** A plan, or the JSON text of a plan saved by `renderJson` or `plan --format json`. */
export type PlanSource = Plan | string;

export function readPlanSource(name: string, source: PlanSource): PlanSnapshot {
  if (typeof source !== 'string') return snapshotPlan(name, source);
  const reading = readSavedPlan(source);
  if (reading?.ok === true) return snapshotSavedPlan(name, reading.document);
  const message = reading?.message ?? 'is not a saved plan';
  throw new InputError([{ place: name, message, expected: 'a plan, or the text that renderJson returns' }]);
}

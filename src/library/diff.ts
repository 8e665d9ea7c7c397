import type { DiffDocument } from '../documents/diff.ts';
import { designKey, diffPlans } from '../gate/diff.ts';
import { plan } from '../model/index.ts';
import { diffDocument } from '../report/diff/json.ts';
import { version } from '../version.ts';
import { type PlanSource, readPlanSource } from './plan-source.ts';

/**
 * Compares the inputs, metrics, findings and recommendations of two plans.
 * @throws InputError if a saved plan is invalid.
 */
export function diff(base: PlanSource, head: PlanSource): DiffDocument {
  const changes = diffPlans(readPlanSource('base', base), readPlanSource('head', head), (profile) =>
    designKey(plan(profile).recommendation),
  );
  return diffDocument(changes, version);
}

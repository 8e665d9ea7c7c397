import { planSavedAgain, type SavedPlan } from '../../gate/saved-plan.ts';
import {
  assessProtection,
  type Finding,
  type Plan,
  type PlanSnapshot,
  readHeadline,
  readResults,
  type SnapshotFinding,
} from '../../model/index.ts';
import type { Profile } from '../../model/inputs.ts';
import { fillRounded } from '../template.ts';

/** One side of a diff, with the numbers filled into its findings. */
export function snapshotPlan(name: string, plan: Plan, protection = assessProtection(plan)): PlanSnapshot {
  const { profile, figures, recommendation, selected, accepted } = plan;
  const fill = ({ rule, level, message, advice }: Finding): SnapshotFinding => ({
    rule,
    level,
    message: fillRounded(message, plan),
    advice: fillRounded(advice, plan),
  });
  return {
    name,
    profile,
    figures,
    recommendation,
    selected,
    headline: readHeadline(plan),
    results: readResults(plan),
    findings: plan.findings.map(fill),
    ...(accepted && {
      accepted: accepted.map(({ finding, ...entry }) => ({ ...entry, ...(finding && { finding: fill(finding) }) })),
    }),
    protection,
  };
}

export function snapshotSavedPlan(name: string, { version, ...saved }: SavedPlan): PlanSnapshot {
  return { ...saved, name, savedBy: version };
}

/**
 * The baseline as this version plans it, so that upgrading the planner fails no budget. `diff` does not use this,
 * because it shows what an upgrade changed.
 */
export function renewBaseline(base: PlanSnapshot, head: Profile): PlanSnapshot {
  const again = base.savedBy === undefined ? undefined : planSavedAgain(base, head);
  return again === undefined ? base : snapshotPlan(base.name, again);
}

import type { PlanDocument } from '../../../src/documents/plan.ts';
import { profileSources } from '../../../src/files/profile-files.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { planDocument } from '../../../src/report/plan/json.ts';
import type { Given } from '../given.ts';

/** The JSON plan for these `--set` values, on top of a preset if one is named. */
export function planned(given: Given, preset?: string): PlanDocument {
  const flags = Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text }));
  return planDocument(
    plan(loadProfile({ flags, ...(preset !== undefined && { preset }) }, profileSources('.'))),
    'test',
  );
}

export const findingOf = ({ findings }: PlanDocument, rule: string) => findings.find((each) => each.rule === rule);

export const failuresOf = ({ findings }: PlanDocument): readonly string[] =>
  findings.filter(({ level }) => level === 'failure').map(({ rule }) => rule);

export const rejectionOf = ({ recommendation }: PlanDocument, name: string) =>
  recommendation.rejected.find((each) => each.name === name);

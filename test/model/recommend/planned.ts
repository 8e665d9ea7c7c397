import type { PlanDocument } from '../../../src/documents/plan.ts';
import { profileSources } from '../../../src/files/profile-files.ts';
import type { Plan } from '../../../src/model/index.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { planDocument } from '../../../src/report/plan/json.ts';
import { fillTemplate } from '../../../src/report/template.ts';
import type { Given } from '../given.ts';
import { listRejections } from '../inspect.ts';

/** The JSON plan for these `--set` values, on top of a preset if one is named, and the `model` that it prints. */
export function planned(given: Given, preset?: string): PlanDocument & { readonly model: Plan } {
  const flags = Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text }));
  const model = plan(loadProfile({ flags, ...(preset !== undefined && { preset }) }, profileSources('.')));
  return { ...planDocument(model, 'test'), model };
}

export const findingOf = ({ findings }: PlanDocument, rule: string) => findings.find((each) => each.rule === rule);

export const failuresOf = ({ findings }: PlanDocument): readonly string[] =>
  findings.filter(({ level }) => level === 'failure').map(({ rule }) => rule);

export function rejectionOf({ model }: { readonly model: Plan }, name: string) {
  const rejection = listRejections(model).find((each) => each.name === name);
  return rejection && { ...rejection, reason: fillTemplate(rejection.reason, model) };
}

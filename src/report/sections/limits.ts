// Prints the requirements of a design that are open (not verified) or broken. The `limit` of an open requirement is the
// sentence that a report prints under "Safe if". `key` identifies a design.
import { findRequirements, listOpenLimits, type Plan, type Requirement } from '../../model/index.ts';
import { endSentence, withInputs } from '../answer/input-hints.ts';
import type { Text } from '../content.ts';
import { templateText } from '../template.ts';

/** The inputs of all open requirements whose sentence is `limit`. */
export const listLimitInputs = (open: readonly Requirement[], limit: string): readonly string[] =>
  open.flatMap((each) => (each.limit === limit ? each.inputs : []));

/**
 * The sentence of every open requirement, with the inputs that would verify it. Minor requirements come last.
 * @param quoted the ids of requirements to omit, because the report already prints them in the same words
 */
export function listOtherLimits(plan: Plan, key: string, quoted: readonly string[]): readonly Text[] {
  const open = listOpenLimits(plan, key).toSorted(
    (one, other) => Number(one.minor ?? false) - Number(other.minor ?? false),
  );
  const limits = open.filter(({ id }) => !quoted.includes(id)).map(({ limit = '' }) => limit);
  return [...new Set(limits)].map((limit) => endSentence(withInputs(plan, limit, listLimitInputs(open, limit))));
}

/** A requirement that is not met, in the words of its finding: what goes wrong, and not what should hold. */
function describeUnmet(plan: Plan, key: string, { rule, problem, text }: Requirement): Text {
  const findings = [...plan.findings, ...(plan.accepted ?? []).flatMap(({ finding }) => finding ?? [])];
  const own = findings.find((finding) => finding.rule === rule && (finding.concerns?.key ?? key) === key);
  return templateText(own?.message ?? problem ?? text, plan);
}

/** The unmet conditions of the selected or the recommended design. Those with the same finding are given once. */
export const listUnmet = (plan: Plan, key: string): readonly Text[] =>
  findRequirements(plan, key)
    .filter(({ kind, state }) => kind === 'condition' && state === 'broken')
    .filter(({ rule }, at, all) => rule === undefined || all.findIndex((each) => each.rule === rule) === at)
    .map((requirement) => describeUnmet(plan, key, requirement));

import {
  designOf,
  findRequirements,
  listMainLimits,
  listOpenLimits,
  listSetup,
  type Plan,
  type Requirement,
} from '../../model/index.ts';
import type { Text } from '../content.ts';
import { templateText } from '../template.ts';
import { describeDelays } from './delay-limit.ts';
import { endSentence, hasFlag, withFlags, withInputs } from './input-hints.ts';

/** The inputs of all requirements that share a sentence. */
const listInputs = (open: readonly Requirement[], limit: string): readonly string[] =>
  open.flatMap((each) => (each.limit === limit ? each.inputs : []));

/** Every open limit with its inputs, unless the summary has it in the same words. The minor ones come last. */
export function listOtherLimits(plan: Plan, key: string): readonly Text[] {
  const open = listOpenLimits(plan, key).toSorted(
    (one, other) => Number(one.minor ?? false) - Number(other.minor ?? false),
  );
  const { shown } = summarizeLimits(plan, key);
  const limits = open.filter(({ id }) => !shown.includes(id)).map(({ limit = '' }) => limit);
  return [...new Set(limits)].map((limit) => endSentence(withInputs(plan, limit, listInputs(open, limit))));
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

/** The limits of a summary. */
export interface SafeIf {
  readonly sentences: readonly Text[];
  /** The ids of the requirements to which the full report has nothing to add. */
  readonly shown: readonly string[];
  /** The inputs of its delays and capacities, which need not be given as assumptions too. */
  readonly inputs: readonly string[];
}

const usualCount = 3;

/** The limits that are not minor, the most likely to be exceeded first. */
export function summarizeLimits(plan: Plan, key: string): SafeIf {
  const open = listMainLimits(plan, key);
  const delays = open.filter(({ seconds }) => seconds !== undefined);
  const distinct = open.filter((each) =>
    delays.includes(each) ? each === delays[0] : open.find(({ limit }) => limit === each.limit) === each,
  );
  // Of four limits, the least likely goes: "No outage outlasts the retention of 7 d", or else the number of handlers.
  const isOutageLast = open.at(-1) === delays[0] && delays[0]?.id === 'delay.outage';
  const least = isOutageLast ? delays[0] : distinct.find(({ id }) => id === 'consumers-keep-up');
  // RabbitMQ alone has two requirements. If those counted, none of its plans would give the number of handlers.
  const setup = new Set(listSetup(plan.profile, designOf({ key })).map(({ id }) => id));
  const count = distinct.filter(({ id }) => isOutageLast || !setup.has(id)).length;
  const delay = describeDelays(plan, designOf({ key }), delays);
  const describe = (requirement: Requirement): Text => {
    const { limit = '' } = requirement;
    return requirement === delays[0] ? delay.text : endSentence(withFlags(plan, limit, listInputs(open, limit)));
  };
  const printed = distinct.filter((each) => count <= usualCount || each !== least);
  const isWhole = ({ id, limit = '', seconds }: Requirement): boolean =>
    (seconds === undefined
      ? printed.some((each) => each.limit === limit)
      : printed.some((each) => each === delays[0]) && delay.quoted.includes(id)) &&
    (setup.has(id) || listInputs(open, limit).every((input) => hasFlag(plan, input)));
  return {
    sentences: printed.map(describe),
    shown: open.filter(isWhole).map(({ id }) => id),
    inputs: [...delays, ...printed.filter(({ kind }) => kind === 'delay' || kind === 'capacity')].flatMap(
      ({ inputs }) => inputs,
    ),
  };
}

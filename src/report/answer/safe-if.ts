import { inputDelays, nameBriefly, type Plan, type Requirement } from '../../model/index.ts';
import { printCount } from '../../units/index.ts';
import { type Inline, joinedByCommas, type Text } from '../content.ts';
import { templateText } from '../template.ts';
import { nameFlagOrKey } from '../../profile/input-names.ts';

/** The requirements of the selected or the recommended design. */
export const findRequirements = ({ verdict, recommendation }: Plan, key: string): readonly Requirement[] =>
  key === verdict.key ? verdict.requirements : recommendation.requirements;

/** Open requirements that share a sentence, because they have the same limit. */
type Group = readonly Requirement[];

function groupLimits(requirements: readonly Requirement[]): readonly Group[] {
  const open = requirements.filter(({ state, limit }) => state === 'open' && limit !== undefined);
  const isShared = (limit: string | undefined): boolean => open.filter((each) => each.limit === limit).length > 1;
  const limitOf = ({ seconds, limit }: Requirement): unknown => (isShared(limit) ? limit : (seconds ?? limit));
  return [...new Set(open.map(limitOf))].map((limit) => open.filter((each) => limitOf(each) === limit));
}

const listInputs = (group: Group): readonly string[] => [...new Set(group.flatMap(({ inputs }) => inputs))];

function nameInputs({ profile }: Plan, inputs: readonly string[]): readonly Inline[] {
  const names = inputs.map((input) => ({ code: nameFlagOrKey(input, profile) }));
  return names.length === 0 ? [] : [' (', ...joinedByCommas(names), ')'];
}

/** A sentence that several conditions of a design share is for a code review, which needs no input names. */
const isForReview = (group: Group): boolean => group.length > 1 && group.every(({ kind }) => kind === 'condition');

/** The other delays with the same limit, each with its inputs if those are wanted. */
function nameCauses(plan: Plan, group: Group, inputsOf: (group: Group) => readonly string[]): readonly Inline[] {
  const pluralOf = ({ inputs }: Requirement): string =>
    inputDelays
      .filter(({ input }) => input === inputs[0])
      .map(nameBriefly)
      .join();
  return [...new Set(group.map(pluralOf))].flatMap((plural, at, all) => [
    `${at === 0 ? '' : at === all.length - 1 ? ' and ' : ', '}${plural}`,
    ...nameInputs(plan, inputsOf(group.filter((each) => pluralOf(each) === plural))),
  ]);
}

function writeLimit(plan: Plan, group: Group, withInputs = true, inputsOfOthers = listInputs): Text {
  const limit = group[0]?.limit ?? '';
  const others = group.filter((each) => each.limit !== limit);
  const own = withInputs ? listInputs(group.filter((each) => !others.includes(each))) : [];
  const rest = others.length === 0 ? [] : [' The same goes for ', ...nameCauses(plan, others, inputsOfOthers), '.'];
  return [templateText(limit, plan), nameInputs(plan, own), '.', rest].flat();
}

const mostLimits = 3;

/** The open limits that the summary has no room for, the minor ones last. */
export function listOtherLimits(plan: Plan, key: string): readonly Text[] {
  const group = (isMinor: boolean): readonly Group[] =>
    groupLimits(findRequirements(plan, key).filter(({ minor = false }) => minor === isMinor));
  return [...group(false).slice(mostLimits), ...group(true)].map((each) => writeLimit(plan, each));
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

/** The limits that a summary has room for. */
export interface SafeIf {
  readonly sentences: readonly Text[];
  /** The inputs of its delays, which need not be given as assumptions too. */
  readonly delays: readonly string[];
}

/**
 * The limits that are most likely to be exceeded.
 * @param namesOthers whether to add the inputs of the others that are not minor, as a tick requires
 */
export function summarizeLimits(plan: Plan, key: string, namesOthers: boolean): SafeIf {
  const groups = groupLimits(findRequirements(plan, key).filter(({ minor }) => minor !== true));
  const [shown, rest] = [groups.slice(0, mostLimits), groups.slice(mostLimits)];
  const more = [
    `The full report has ${printCount(rest.length, 'more condition')}`,
    ...nameInputs(plan, listInputs(rest.flat())),
    '.',
  ];
  const inputsOfOthers = (group: Group): readonly string[] =>
    group.flatMap(({ inputs }) => inputs.slice(0, Number(namesOthers)));
  return {
    sentences: [
      ...shown.map((group) => writeLimit(plan, group, !isForReview(group), inputsOfOthers)),
      ...(namesOthers && rest.length > 0 ? [more] : []),
    ],
    delays: listInputs(shown.flat().filter(({ kind }) => kind === 'delay')),
  };
}

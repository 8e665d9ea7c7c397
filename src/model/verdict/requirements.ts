import type { RuleId } from '../../generated/ids.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { type Design, oncePerDesign } from '../designs/design.ts';
import { constants } from '../formula/constants.ts';
import { lowerFirst } from '../inputs/template.ts';
import type { Finding } from '../results/finding.ts';
import type { Requirement } from '../results/verdict.ts';
import { findRisk, isHarmlessNote, requirementRule } from '../rules/catalogue.ts';
import { isHarmful, type RuleContext } from '../rules/rule.ts';
import { describeConcern } from '../rules/scope.ts';
import { unreadRule } from '../rules/unread-settings.ts';
import { listCapacityNeeds, listConsumerNeeds } from './capacities.ts';
import { listDesignNeeds } from './conditions.ts';
import { listDelayNeeds } from './delays.ts';
import { type Need, requireAction } from './need.ts';

const likelyFirst: readonly Need['kind'][] = ['rule', 'delay', 'condition', 'capacity', 'guarantee'];

/**
 * The sort position of a requirement. An outage of a day or more comes last: it is less likely than a coding mistake.
 */
const rank = ({ id, kind, seconds = 0, isSetup }: Need): number =>
  id === 'delay.outage' && seconds >= constants.oneDay.value
    ? likelyFirst.length
    : likelyFirst.indexOf(isSetup ? 'rule' : kind);

/**
 * The requirements of a design, those most likely to fail first. A `Need` is a requirement before the rules have run.
 */
const listNeeds = oncePerDesign((context: RuleContext, design): readonly Need[] =>
  [
    ...(publishesOnly(context.profile)
      ? []
      : [...listDelayNeeds(context, design), ...listConsumerNeeds(context, design)]),
    ...listDesignNeeds(context, design),
    ...listCapacityNeeds(context, design),
  ].toSorted((one, other) => rank(one) - rank(other)),
);

/**
 * Rules that report a design as unsuitable for the service. One such finding stands for all broken requirements of that
 * design, except those on capacity.
 */
export const unsuitableRules: ReadonlySet<string> = new Set<RuleId>([
  'design.unsuitable',
  'effect.not-idempotent',
  'effect.second-unguarded',
  'reliance.nothing',
  'reliance.position-on-a-queue',
  'reliance.offsets-not-comparable',
  'reliance.call-outside-the-inbox',
  'provider.no-key',
  'broker.dedup-is-not-exactly-once',
  'producer.idempotence-is-not-exactly-once',
  'transaction.effect-outside',
]);

/** The failure or warning that reports a broken requirement of a design. */
function findReport(
  { id, kind, inputs, reportedBy }: Need,
  design: Design,
  findings: readonly Finding[],
): Finding | undefined {
  const own = findings.filter(
    ({ rule, level, concerns }) =>
      level !== 'info' && rule !== unreadRule.id && (concerns?.key ?? design.key) === design.key,
  );
  const reports = (finding: Finding): boolean =>
    reportedBy?.some((rule) => rule === finding.rule) ?? inputs.some((input) => finding.inputs?.includes(input));
  return (
    own.find(({ rule }) => rule === id) ??
    own.find(reports) ??
    own.find(({ rule }) => (kind !== 'capacity' && unsuitableRules.has(rule)) || rule === requirementRule.id)
  );
}

/** If duplicates have no impact, a missing safeguard is a valid choice. */
const isOptional = ({ profile }: RuleContext, { kind }: Need): boolean => kind !== 'capacity' && !isHarmful(profile);

/**
 * Whether a rule has noted that this broken requirement is harmless in this plan. A condition is matched to the note by
 * its inputs, and any other requirement by its id.
 */
const isExcused = ({ profile }: RuleContext, { id, kind, inputs }: Need, findings: readonly Finding[]): boolean =>
  findings.some(
    (finding) =>
      isHarmlessNote(finding, profile) &&
      (kind === 'condition' ? inputs.some((input) => finding.inputs?.includes(input)) : finding.rule === id),
  );

/** One finding for the broken requirements of the selected design that no rule reports. */
export function reportRequirements(context: RuleContext, findings: readonly Finding[]): readonly Finding[] {
  const { selected } = context.choice();
  const broken = listNeeds(context, selected).filter(
    (need) =>
      need.state === 'broken' &&
      !isOptional(context, need) &&
      !isExcused(context, need, findings) &&
      !findReport(need, selected, findings),
  );
  if (broken.length === 0) return [];
  const inputs = [...new Set(broken.flatMap((need) => need.inputs))];
  const isUnsafe = broken.some(({ kind, unreported }) => kind !== 'capacity' && unreported?.level !== 'warning');
  const problems = broken.map(({ problem }) => problem).join(' ');
  return [
    {
      rule: requirementRule.id,
      level: isUnsafe ? 'failure' : 'warning',
      message: `The design ${isUnsafe ? 'is not safe' : 'has a weakness'} as configured: ${lowerFirst(problems)}`,
      figures: [],
      advice:
        broken[0]?.unreported?.advice ??
        `Correct this, or add ${requirementRule.id} and a reason under accept in the profile.`,
      inputs: inputs.length > 0 ? inputs : ['design'],
      basis: 'stated',
      concerns: describeConcern(context, selected),
    },
  ];
}

/**
 * Links a requirement to the finding that reports it. If that is a warning based on an assumption, the requirement is
 * open instead of broken.
 */
function attach({ limit, ...need }: Requirement, { rule, level, basis }: Finding): Requirement {
  const isOpen = level === 'warning' && basis === 'assumed';
  // A condition that no rule knows about counts as a risk, because nothing says that it is harmless.
  const isUnrated = rule === requirementRule.id && need.kind === 'condition';
  const risk = findRisk(rule)?.text ?? need.risk ?? (isUnrated ? 'a condition of the design is not met' : undefined);
  return {
    ...need,
    state: isOpen ? 'open' : 'broken',
    ...(isOpen && limit !== undefined && { limit }),
    ...(risk !== undefined && { risk }),
    rule,
    level: level === 'failure' ? level : 'warning',
  };
}

/** What a design requires, with the finding that reports each broken requirement. */
export function listRequirements(
  context: RuleContext,
  design: Design,
  findings: readonly Finding[],
): readonly Requirement[] {
  return listNeeds(context, design).flatMap((need): Requirement | readonly Requirement[] => {
    const { reportedBy: _rules, unreported: _finding, isSetup: _isSetup, doubtedBy, ...requirement } = need;
    if (doubtedBy !== undefined) {
      const isWarning = findings.some(({ rule, level }) => rule === doubtedBy && level === 'warning');
      return { ...requirement, rule: doubtedBy, ...(isWarning && { level: 'warning' }) };
    }
    if (need.state !== 'broken')
      return need.limit !== undefined && isOptional(context, need) ? { ...requirement, minor: true } : requirement;
    const finding = findReport(need, design, findings);
    if (finding !== undefined) return attach(requirement, finding);
    return isOptional(context, need) || isExcused(context, need, findings) ? [] : requirement;
  });
}

/**
 * Adds a requirement for each failure or warning that is not linked to one yet. An unlinked note adds an open
 * requirement if its risk has a `limit`: what the user must do for the design to be safe.
 */
export function addFindings(
  requirements: readonly Requirement[],
  findings: readonly Finding[],
): readonly Requirement[] {
  const others = findings
    .filter(({ rule }) => requirements.every((each) => each.rule !== rule))
    .flatMap((finding) => {
      const { rule: id, level, message: problem, inputs = [] } = finding;
      const heading = { id, kind: 'rule', inputs } as const;
      if (level !== 'info')
        return attach({ ...heading, state: 'broken', text: `The rule ${id} passes.`, problem }, finding);
      const risk = findRisk(id);
      return risk?.limit === undefined ? [] : { ...requireAction(heading, risk.limit), risk: risk.text };
    });
  return [...others, ...requirements];
}

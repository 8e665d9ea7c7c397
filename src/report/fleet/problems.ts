// Describes the failures that a change to a profile introduces, for the report of the `check` command.
import {
  type BudgetVerdict,
  type Cause,
  type CheckedChange,
  findRisk,
  type FixStep,
  type FleetFinding,
  type FleetRow,
  isBaselineRule,
  isOfRule,
  isRegression,
  lateDuplicateRules,
} from '../../model/index.ts';
import { type Inline, joinSentences, type Text } from '../content.ts';
import { describeResult } from '../sections/budgets.ts';
import { inputText } from '../template.ts';
import { listNewFailures } from './changes.ts';
import { shorten } from './remarks.ts';

/** The findings that one fix removes (a `Cause`), worded for the reviewer of a change. */
export interface Problem {
  /** The main finding, whose text starts `message`. */
  readonly lead: FleetFinding;
  readonly findings: readonly FleetFinding[];
  readonly message: string;
  /** The rules whose words are in the message. */
  readonly quoted: readonly string[];
  readonly fix: Text;
  /** How to let it pass without a fix. */
  readonly waiver: Text;
}

const joinWithAnd = (parts: readonly Text[]): readonly Inline[] =>
  parts.flatMap((part, at) => [at === 0 ? [] : at === parts.length - 1 ? ' and ' : ', ', part].flat());

function describeEdit({ kind, path, key, value, text }: FixStep): Text {
  if (text !== undefined) return text;
  if (value === undefined) return ['remove ', { code: key }];
  if (typeof value === 'object') return ['restore ', { code: key }];
  return ['set ', { code: key }, `${kind === 'restore' ? ' back' : ''} to ${shorten(inputText({ path, value }))}`];
}

/** A step names its file if that is not the profile itself. */
const describeSteps = (steps: readonly FixStep[], profile: string): readonly Inline[] =>
  joinWithAnd(
    steps.map((step) =>
      [describeEdit(step), step.file === undefined || step.file === profile ? [] : ` in ${step.file}`].flat(),
    ),
  );

const isRevert = ({ fix }: Cause): boolean => fix.some(({ kind }) => kind !== 'set');

function describeExcess({ note: _note, ...budget }: BudgetVerdict): Text {
  const remedy: Text =
    budget.baseline === undefined
      ? 'Raise the budget too.'
      : ['To allow the growth, add ', { code: 'baseline.growth' }, ' with a reason under ', { code: 'accept' }, '.'];
  const result = describeResult(budget).replace(/\.?$/, '.');
  return joinSentences([`That exceeds the budget "${budget.expression}": ${result}`, remedy]);
}

function describeFix(cause: Cause, failures: readonly FleetFinding[], { profile }: FleetRow): Text {
  const { fix, alternative, notes, budgets } = cause;
  if (fix.length === 0)
    return joinSentences([...new Set(failures.flatMap(({ rule, advice = [] }) => (isRegression(rule) ? [] : advice)))]);
  const other = alternative.length === 0 ? [] : [', or ', ...describeSteps(alternative, profile)];
  const isStating = !isRevert(cause) && failures.some((finding) => isOfRule(finding, 'baseline.not-deployed'));
  return joinSentences([
    ['Fix: ', ...describeSteps(fix, profile), ...other, '.'],
    ...(isStating ? ['The service must run what the profile states.'] : []),
    ...notes,
    ...budgets.map(describeExcess),
  ]);
}

/** Whether the message of `other` already says what this finding says. */
function isRestated(finding: FleetFinding, other: FleetFinding): boolean {
  if (finding === other || isOfRule(finding, 'design.unsuitable', 'design.requirement-broken')) return true;
  if (isLate(other)) return isOfRule(finding, 'baseline.messages-at-risk', ...lateDuplicateRules);
  return isRegression(other.rule) && (isOfRule(finding, ...lateDuplicateRules) || findRisk(finding.rule) !== undefined);
}

export const isLate = (finding: FleetFinding): boolean => isOfRule(finding, 'baseline.delay-not-covered');

function describeWaiver(
  findings: readonly FleetFinding[],
  { accepted = [], printed }: FleetRow,
  lead = 'If this is intended',
): Text {
  const rules = [
    ...new Set(findings.filter(({ refused, rule }) => refused || isRegression(rule)).map(({ rule }) => rule)),
  ];
  // Settings that were checked without a plan have no profile to accept a finding in.
  if (rules.length === 0 || printed === undefined) return [];
  const isAlreadyAccepted = accepted.some(({ rule }) => rules.includes(rule));
  return [
    `${lead}, add `,
    ...joinWithAnd(rules.map((code) => ({ code }))),
    ' with a reason under ',
    { code: 'accept' },
    ' in the profile.',
    ...(isAlreadyAccepted ? [' An entry that is already in the baseline does not apply, so give a new reason.'] : []),
  ];
}

function describeCause(cause: Cause, row: FleetRow): readonly Problem[] {
  const findings = row.findings.filter(({ rule }) => cause.rules.includes(rule));
  const lead = findings.find(isLate) ?? findings[0];
  if (lead === undefined) return [];
  const failures = findings.filter(({ level }) => level === 'failure');
  // One edit can cause several distinct failures. Show each, so that a reviewer does not accept one without seeing it.
  const shown = [lead];
  for (const finding of isRevert(cause) || cause.fix.length === 0 ? failures : [])
    if (!shown.some((other) => isRestated(finding, other))) shown.push(finding);
  const message = shown.map((each) => shorten(each.message)).join(' ');
  const quoted = shown.map(({ rule }) => rule);
  return [
    {
      lead,
      findings,
      message,
      quoted,
      fix: describeFix(cause, failures, row),
      waiver: describeWaiver(findings, row, cause.budgets.length > 0 ? 'To keep the risk instead' : undefined),
    },
  ];
}

/** A regression without a tested fix is still one problem with the findings that it restates, which have the advice. */
function groupUnfixed(findings: readonly FleetFinding[]): readonly Cause[] {
  const regressions = findings.filter(({ rule }) => isRegression(rule));
  const restated = findings.filter(
    (finding) => !regressions.includes(finding) && regressions.some((other) => isRestated(finding, other)),
  );
  const rules = [...regressions, ...restated].map(({ rule }) => rule);
  return restated.length === 0 ? [] : [{ rules, fix: [], alternative: [], notes: [], budgets: [] }];
}

/** The new failures of a profile. One without a tested fix keeps the advice of its rule. */
export function listProblems(change: CheckedChange, row: FleetRow): readonly Problem[] {
  const { causes = [] } = change;
  const failures = listNewFailures(change, row);
  const unfixed = row.findings
    .filter(({ rule, level }) => failures.some((each) => each.rule === rule && each.level === level))
    .filter(({ rule }) => !causes.some(({ rules }) => rules.includes(rule)));
  const isCompared = !unfixed.some((finding) => isOfRule(finding, 'baseline.invalid'));
  const grouped = [...causes, ...(isCompared ? groupUnfixed(unfixed) : [])].flatMap((cause) =>
    describeCause(cause, row),
  );
  const single = unfixed
    .filter((finding) => !grouped.some(({ findings }) => findings.includes(finding)))
    .map((lead): Problem => ({
      lead,
      findings: [lead],
      quoted: [lead.rule],
      message: shorten(lead.message),
      fix: shorten(lead.advice ?? ''),
      waiver: isBaselineRule(lead.rule) ? [] : describeWaiver([lead], row),
    }));
  return [...grouped, ...single];
}

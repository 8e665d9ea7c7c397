import { type FailOn, refusedBudgetLevels, refusedFindingLevels } from '../gate/fail-on.ts';
import type { DrillDocument } from '../documents/drill.ts';
import { hasFailed } from '../drill/failure.ts';
import { type BudgetVerdict, type Finding, type Gate, isBaselineRule } from '../model/index.ts';

/** What the exit code of a run says; the numbers are documented and do not change. */
export const exitCodes = {
  /** The run did what it was asked to do. */
  fine: 0,
  /** The plan has findings that `--fail-on` does not accept. */
  limitBroken: 1,
  /** The arguments, a profile or an output file are wrong: the user's to mend. */
  inputWrong: 2,
  /** The world outside failed: a store that cannot be measured, an output that breaks while it is written. */
  storeFailed: 3,
  /** The user cancelled a measurement (128 and the number of SIGINT); what it had created was removed. */
  cancelled: 130,
  /** The tool failed: ours to mend (EX_SOFTWARE of sysexits.h). */
  toolFailed: 70,
} as const;

/** One of the exit codes. */
export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** What a run comes to: its exit code, and the reason in words for the log of a build, each on a line. */
export interface Verdict {
  readonly code: ExitCode;
  readonly says?: readonly string[];
}

/** The findings that `--fail-on` does not accept. */
export function refusedFindings(findings: readonly Finding[], failOn: FailOn | undefined): readonly Finding[] {
  return findings.filter(({ level }) => refusedFindingLevels(failOn).includes(level));
}

/** The budgets that make a run fail: those that do not hold, of the levels that `--fail-on` does not accept. */
function refusedBudgets(gate: Gate | undefined, failOn: FailOn | undefined): readonly BudgetVerdict[] {
  const levels = refusedBudgetLevels(failOn);
  return (gate?.budgets ?? []).filter(
    ({ outcome, level }) => (outcome === 'broken' || outcome === 'unknown') && levels.includes(level),
  );
}

/** The verdict on one plan and the budgets that it was held against. */
export function planVerdict(findings: readonly Finding[], gate: Gate | undefined, failOn: FailOn | undefined): Verdict {
  const regressions = failOn === 'never' ? [] : findings.map(({ rule }) => rule).filter(isBaselineRule);
  const refused = refusedFindings(findings, failOn).flatMap(({ rule }) => (isBaselineRule(rule) ? [] : rule));
  const broken = refusedBudgets(gate, failOn).map(({ expression }) => expression);
  const says = [
    ...(regressions.length > 0 ? [`Less safe than the baseline: ${regressions.join(', ')}`] : []),
    ...(refused.length > 0 ? [`Findings at or above --fail-on ${failOn}: ${refused.join(', ')}`] : []),
    ...(broken.length > 0 ? [`Failed budgets: ${broken.join(', ')}`] : []),
  ];
  return { code: says.length === 0 ? exitCodes.fine : exitCodes.limitBroken, says };
}

/** A single duplicate or loss fails the drill. */
export function drillVerdict({ design, repeat }: Pick<DrillDocument, 'design' | 'repeat'>): Verdict {
  if (!hasFailed(design)) return { code: exitCodes.fine };
  const { appliedTwice, lost, claims } = design;
  const harm =
    claims === undefined
      ? `${appliedTwice} applied twice, ${lost} lost`
      : `${appliedTwice - claims.interrupted} applied twice without an interruption, ${lost} lost, ${claims.unfenced} changed by a stalled worker`;
  const says = [`The drill failed: ${harm}.`, `To repeat it: ${repeat}`];
  return { code: exitCodes.limitBroken, says };
}

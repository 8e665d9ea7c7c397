import { type Correction, type Finding, type Gate, isBaselineRule, isOfRule, type Plan } from '../../model/index.ts';
import { budgetSentence, isBroken } from '../sections/budgets.ts';
import { levelMarks } from '../sections/findings.ts';
import { describeProblem, findProblem } from '../sections/problem.ts';
import { omitUndefined, templateText } from '../template.ts';
import type { Statement } from './parts.ts';
import { shortenPaths } from '../../profile/input-names.ts';

function stateWorst(plan: Plan, { level }: Finding): Statement {
  const [cause = '', advice = '', result] = describeProblem(plan).map(({ text }) => text);
  const sentences = [cause, [{ strong: 'Fix: ' }, advice, result === undefined ? [] : [' ', result].flat()].flat()];
  return { kind: 'statement', topic: 'problem', mark: levelMarks[level], tone: level, sentences };
}

function stateOther(plan: Plan, { level, message }: Finding, advice?: string): Statement {
  const text = templateText(omitUndefined([message, advice]).join(' '), plan);
  return { kind: 'statement', topic: 'problem', mark: levelMarks[level], tone: level, sentences: [text] };
}

/** The failures and warnings of a plan, the worst first. */
const listRanked = ({ findings }: Plan): readonly Finding[] => findings.filter(({ level }) => level !== 'info');

/**
 * Whether a finding compares the plan with logs or table statistics. Those were collected without the fix, so such a
 * finding is not reported for the fixed plan.
 */
const comparesObservation = (finding: Finding): boolean =>
  isOfRule(
    finding,
    'observed.unexplained',
    'inputs.rows-disagree',
    'table.cleanup-behind',
    'table.retention-below-window',
  );

/** The corrections that no finding proposes: one fix can expose the next problem, or need more of the same remedy. */
function listFurtherChanges({ findings, corrected }: Plan): readonly Correction[] {
  const proposed = findings.flatMap(({ fix }) => fix?.options[0] ?? []);
  const isProposed = ({ input, value }: Correction): boolean =>
    proposed.some((each) => each.input === input && each.value === value);
  return corrected?.changes.filter((change) => !isProposed(change)) ?? [];
}

function stateChanges({ profile }: Plan, changes: readonly Correction[]): readonly Statement[] {
  const texts = [...new Set(changes.map(({ text }) => shortenPaths(text, profile)))].join(', and ');
  return texts === '' ? [] : [{ kind: 'statement', topic: 'problem', sentences: [`After that, also ${texts}.`] }];
}

/** Names the worst failed budget, and counts the others. */
function stateBudgets(gate: Gate | undefined): Statement | undefined {
  const broken = gate?.budgets.filter(isBroken) ?? [];
  const worst = broken.find(({ level }) => level === 'failure') ?? broken[0];
  if (worst === undefined) return undefined;
  const more = broken.length === 1 ? '' : ` ${broken.length - 1} more failed.`;
  const sentences = [`Failed budget ${budgetSentence(worst).replace(/\.$/, '')}.${more}`];
  return { kind: 'statement', topic: 'problem', mark: levelMarks[worst.level], tone: worst.level, sentences };
}

/**
 * The worst problem with its fix and result, and then the other failures and warnings in brief. A failed budget comes
 * first, unless a finding is as bad.
 * @param fixed the plan after its fixes, which decides what remains to be said
 */
export function listProblems(stated: Plan, fixed: Plan, gate: Gate | undefined): readonly Statement[] {
  const [findings, budget] = [stateFindings(stated, fixed), stateBudgets(gate)];
  if (budget === undefined) return findings;
  return budget.tone === 'failure' && findings[0]?.tone !== 'failure' ? [budget, ...findings] : [...findings, budget];
}

function stateFindings(stated: Plan, fixed: Plan): readonly Statement[] {
  const worst = findProblem(stated);
  const [ranked, remaining] = [listRanked(stated), listRanked(fixed)];
  const further = listFurtherChanges(stated);
  const isApplied = ({ fix }: Finding): boolean =>
    fix?.options[0]?.every(({ input }) => stated.corrected?.changes.some((each) => each.input === input)) === true;
  const statedProblems = ranked.flatMap((finding, index) => {
    const { rule, level, advice } = finding;
    if (finding === worst) return stateWorst(stated, finding);
    const isAdvised = ranked.slice(0, index).some((each) => each.advice === advice || each.fix?.rules.includes(rule));
    // The fixed plan is not compared with the baseline, so a baseline finding that it lacks does not count as gone.
    const isGone = !isApplied(finding) && !isBaselineRule(rule) && remaining.every((each) => each.rule !== rule);
    if (level === 'warning' && (isAdvised || isGone)) return [];
    const isSuperseded = finding.fix?.options[0]?.some(({ input }) => further.some((each) => each.input === input));
    if (isSuperseded === true) return stateOther(stated, finding);
    const isCovered = isAdvised || (isSuperseded ?? isGone);
    return stateOther(stated, finding, isCovered ? 'The fix above covers this.' : advice);
  });
  const exposed = remaining
    .filter((finding) => !comparesObservation(finding) && ranked.every(({ rule }) => rule !== finding.rule))
    .map((finding): Statement => {
      // Omit the failure or warning mark: like the exit code, marks reflect only the profile as the user stated it.
      const { kind, topic, sentences } = stateOther(
        fixed,
        { ...finding, message: `After the fix: ${finding.message}` },
        finding.advice,
      );
      return { kind, topic, sentences };
    });
  return [...statedProblems, ...stateChanges(stated, further), ...exposed];
}

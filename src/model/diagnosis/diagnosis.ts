import { isOpen } from '../inputs/profile.ts';
import { type Finding, levels } from '../results/finding.ts';
import { judgeRule } from '../rules/assumptions.ts';
import { findRisk, isHarmlessNote, isOfRule } from '../rules/catalogue.ts';
import { deadlineRules } from '../rules/deadlines.ts';
import { rules } from '../rules/index.ts';
import type { Rule, RuleContext } from '../rules/rule.ts';
import { type Judged } from '../rules/scope.ts';
import { lateDuplicateRules } from '../verdict/delays.ts';
import { reportRequirements } from '../verdict/requirements.ts';
import { describeMissingFacts } from './facts.ts';
import { findFix, type FixTest, prepareFixTest } from './fixes.ts';
import { listTriggers } from './reads.ts';

/** Adds the triggering inputs and the fix to a failure or warning. */
function complete(judged: Judged, rule: Rule, context: RuleContext, test: FixTest): Finding {
  const { proposed = {}, assumed = [], question, ...found } = judged;
  const finding = { ...found, figures: found.figures.filter((id) => context.value(id) !== undefined) };
  if (finding.level === 'info')
    return isHarmlessNote(finding, context.profile) ? { inputs: Object.keys(proposed), ...finding } : finding;
  const { profile } = context;
  const triggers = listTriggers(finding, Object.keys(proposed), rule, context);
  const hasOnlyUnsetTriggers = finding.level === 'warning' && triggers.every((path) => isOpen<string>(profile, path));
  const { fix, advice: remedy = finding.advice } = findFix(judged, context, test) ?? {};
  const facts = describeMissingFacts(rule.id, context);
  const advice = facts === undefined ? remedy : `${remedy} ${facts}`;
  const namesAssumedInputs = assumed.every((path) => advice.includes(`(${path})`));
  return {
    ...finding,
    advice: question === undefined || namesAssumedInputs ? advice : `${advice} ${question}`,
    inputs: [...new Set([...triggers, ...assumed])],
    basis: hasOnlyUnsetTriggers || assumed.length > 0 ? 'assumed' : 'stated',
    ...(fix && { fix }),
  };
}

/** Metrics with duplicates or lost messages per day. */
const perDay = /^(?:duplicates\.(?!share)|loss\.atMostOnce)/;

function countDuplicates({ fix, figures }: Finding, { value }: RuleContext): number {
  if (fix?.duplicates !== undefined) return fix.duplicates.before ?? Number.MAX_VALUE;
  return Math.max(0, ...figures.filter((id) => perDay.test(id)).map((id) => value(id) ?? 0));
}

/** The rules about duplicates that need not declare a risk. */
const duplicateRules = [...lateDuplicateRules, ...deadlineRules.map(({ id }) => id)];

/**
 * The sort key of a finding; higher values come first. All notes have the same key, so they keep the order of the
 * rules. The last element puts the main finding first among those that one fix removes.
 */
const computeSortKey = (finding: Finding, context: RuleContext): readonly number[] =>
  finding.level === 'info'
    ? [0]
    : [
        levels.indexOf(finding.level),
        Number(finding.basis === 'stated'),
        countDuplicates(finding, context),
        Number(findRisk(finding.rule) !== undefined || isOfRule(finding, ...duplicateRules)),
        Number(finding.fix?.rules[0] === finding.rule),
      ];

/**
 * Runs every rule and returns the findings, the worst first: by level, then those based on stated inputs before those
 * based on assumptions, then by duplicates per day, then risks to the data before all other problems.
 * @param others findings from outside the rules, to be sorted with the rest
 */
export function diagnose(context: RuleContext, others: readonly Finding[] = []): readonly Finding[] {
  const judged = rules.flatMap((rule) => {
    const finding = judgeRule(rule, context);
    return finding === undefined ? [] : { rule, finding };
  });
  const test = prepareFixTest(
    context,
    judged.map(({ finding }) => finding),
  );
  const found = judged.map(({ rule, finding }) => complete(finding, rule, context, test));
  return [...others, ...found, ...reportRequirements(context, found)]
    .map((finding) => ({ finding, rating: computeSortKey(finding, context) }))
    .toSorted((one, other) => other.rating.map((part, at) => part - (one.rating[at] ?? 0)).find(Boolean) ?? 0)
    .map(({ finding }) => finding);
}

import {
  type DesignComparison,
  findLargeSaving,
  findRival,
  compareDesigns,
  designOf,
  type DesignVerdict,
  type Finding,
  type Gate,
  isKept,
  once,
  type Plan,
  planAdvised,
  publishesOnly,
} from '../../model/index.ts';
import { joinSentences } from '../content.ts';
import { awaitsLibrary, describeLibrary } from '../sections/library.ts';
import { findProblem } from '../sections/problem.ts';
import { present } from '../template.ts';
import { markFixed } from './after-fix.ts';
import { type ListedAssumption, listAssumptions, printAssumptions } from './assumptions.ts';
import { tabulateDesigns } from './comparison.ts';
import { summarizeDuplicates } from './duplicates.ts';
import { summarizeKey } from './key.ts';
import { listSettings } from './limits.ts';
import { isHeavy, isNegligible, summarizeCost, summarizeGrowth, summarizeLoad, summarizeOutbox } from './load.ts';
import { listNotes } from './notes.ts';
import { type Answer, type LabelledLine, labelLine } from './parts.ts';
import { listProblems } from './problems.ts';
import { listRecommendations } from './recommendation.ts';
import { summarizeLimits } from './safe-if.ts';
import { describeSaving } from './saving.ts';
import { describeTradeOff } from './trade-off.ts';
import { describeMerge, describeSizes } from './sizes.ts';
import { describeWorkload } from './workload.ts';
import { stateLoneOutbox } from './lone-outbox.ts';

const mostAssumed = 3;

/** An answer, and what a longer note needs in order to describe the same configuration. */
export interface FullAnswer extends Answer {
  /** The plan after its fixes, with the recommended partition interval. */
  readonly plan: Plan;
  /** The design that the labelled lines describe. */
  readonly key: string;
  readonly comparison: DesignComparison;
  /** The design that the trade-off weighs. */
  readonly rivalKey: string | undefined;
  readonly savingInput: string | undefined;
  /** Those that are neither details nor under "Safe if". The line "Assumed" has the first few. */
  readonly mainAssumptions: readonly ListedAssumption[];
  /** All of them, weighed when they are first read. */
  readonly assumptions: readonly ListedAssumption[];
}

/** The design that the labelled lines describe: the user's own if they can keep it. */
function findSubject({ designs, review, recommendation }: Plan): DesignVerdict | undefined {
  const { key } = review !== undefined && isKept(review) ? review : recommendation;
  return designs.find((verdict) => verdict.key === key);
}

/** Load and price are those of the user's design, which the label says where the summary has two. */
const attribute = (plan: Plan, label: string): string =>
  plan.review?.rejection === undefined || isKept(plan.review) ? label : `Your ${label.toLowerCase()}`;

/** Whether the result of a fix already gives the duplicates of the plan. */
function countsAll({ figures }: Plan, problem: Finding | undefined): boolean {
  const fixed = problem?.fix?.duplicates;
  return fixed !== undefined && (figures.get('duplicates.total')?.value ?? 0) <= 1.01 * (fixed.before ?? Infinity);
}

/** The size in a line. A load that needs no planning is a remark on it. */
function summarizeSize(plan: Plan, isSmall: boolean, isFull: boolean): LabelledLine | undefined {
  const sizes = describeSizes(plan, isFull);
  return labelLine('size', 'Size', isSmall ? [joinSentences([...sizes, 'The added load is negligible.'])] : sizes);
}

/**
 * The summary of a plan. Problems and duplicates are those of the profile as stated. Everything else describes the
 * profile after its fixes, because the numbers of a configuration that must change would contradict the advice.
 * @param isFull whether to add what is much the same for every service
 */
export function answerOf(stated: Plan, gate?: Gate, isFull = false): FullAnswer {
  const fixed = planAdvised(stated);
  const problem = findProblem(stated);
  const subject = findSubject(fixed);
  const design = designOf(subject ?? fixed.recommendation);
  const limits = summarizeLimits(fixed, design.key);
  // "Safe if" does not say that a limit follows from the preset.
  const isLimit = ({ inputs, ofPreset, isDecisive }: ListedAssumption): boolean =>
    !(ofPreset && isDecisive) && inputs.some((input) => limits.inputs.includes(input));
  const assumed = listAssumptions(stated, fixed, design).filter((each) => !isLimit(each));
  const readings = assumed.filter(({ inputs }) => inputs.length === 0).length;
  // Without its library, a table has no known design to compare with others.
  const comparison = { ...compareDesigns(stated), ...(awaitsLibrary(stated) && { rows: [], advised: undefined }) };
  const rival = fixed.figures.has('traffic.perSecond') ? findRival(comparison) : undefined;
  const other = rival?.problem === undefined ? rival?.row : undefined;
  const table = tabulateDesigns(stated, fixed, comparison, other, isFull);
  const column = table && comparison.load;
  const saving = findLargeSaving(comparison, other);
  // A new price must follow the present one.
  const [savingText, isOfKey] = [
    saving && describeSaving(saving, other),
    saving?.change.input === 'inbox.key.order' && fixed.cost === undefined,
  ];
  const isSmall = table === undefined && fixed.assessment.tables.length === 1 && isNegligible(fixed);
  const afterFix = (describe: (each: Plan) => LabelledLine | undefined): LabelledLine | undefined =>
    markFixed(stated, fixed, describe);
  const isAsked = publishesOnly(fixed.profile) || fixed.provisioning.spare !== undefined;
  const hasLoad =
    !isSmall && (problem === undefined || isHeavy(fixed) || isAsked) && subject?.key === fixed.assessment.key;
  const parts = present([
    ...listProblems(stated, fixed, gate),
    stateLoneOutbox(stated),
    ...listRecommendations(stated, fixed),
    // Without a named broker, the comparison of causes is the question.
    countsAll(stated, problem)
      ? undefined
      : summarizeDuplicates(stated, problem !== undefined && stated.systems.length > 0),
    table,
    // The comparison has no size for keys in a warehouse.
    table && !fixed.figures.has('warehouse.monthBytes')
      ? undefined
      : afterFix((each) => summarizeSize(each, isSmall, isFull)),
    labelLine('trade-off', table ? 'Trade-off' : 'Alternative', describeTradeOff(fixed, comparison, rival)),
    summarizeKey(fixed, subject, isOfKey ? savingText : undefined),
    afterFix((each) => labelLine('note', attribute(each, 'Load'), hasLoad ? summarizeLoad(each, isFull, column) : [])),
    afterFix((each) => labelLine('note', 'MERGE', describeMerge(each, design))),
    afterFix((each) => labelLine('note', 'Outbox', summarizeOutbox(each, table === undefined))),
    afterFix((each) => labelLine('note', attribute(each, 'Growth'), summarizeGrowth(each))),
    afterFix((each) => labelLine('note', attribute(each, 'Cost'), summarizeCost(each, column))),
    labelLine('note', 'Saving', isOfKey ? [] : present([savingText])),
    labelLine('note', 'Library', describeLibrary(fixed)),
    labelLine('note', 'Configure', subject ? listSettings(fixed, subject, isFull) : []),
    labelLine('safe-if', 'Safe if', limits.sentences),
    labelLine(
      'assumed',
      'Assumed',
      printAssumptions(
        assumed.filter(({ isDecisive }, at) => isDecisive || at < mostAssumed + readings),
        isFull,
      ),
    ),
    ...listNotes(stated, fixed, gate, isFull),
  ]);
  const listAll = once(() => listAssumptions(stated, fixed, design, true));
  return {
    name: stated.profile.name,
    workload: describeWorkload(stated),
    parts,
    plan: fixed,
    key: design.key,
    comparison,
    rivalKey: rival?.row.design.key,
    savingInput: saving?.change.input,
    mainAssumptions: assumed,
    get assumptions() {
      return listAll();
    },
  };
}

import {
  designOf,
  type DesignVerdict,
  type Finding,
  type Gate,
  hasTable,
  isKept,
  once,
  type Plan,
  planCorrected,
  publishesOnly,
} from '../../model/index.ts';
import { describeLibrary } from '../sections/library.ts';
import { findProblem } from '../sections/problem.ts';
import { present } from '../template.ts';
import { markFixed } from './after-fix.ts';
import { type ListedAssumption, listAssumptions } from './assumptions.ts';
import { summarizeDuplicates } from './duplicates.ts';
import { summarizeKey } from './key.ts';
import { listSettings } from './limits.ts';
import { isHeavy, isNegligible, summarizeCost, summarizeGrowth, summarizeLoad, summarizeOutbox } from './load.ts';
import { listNotes } from './notes.ts';
import { type Answer, labelLine, labelRanked, type Part } from './parts.ts';
import { listProblems } from './problems.ts';
import { listRecommendations } from './recommendation.ts';
import { summarizeLimits } from './safe-if.ts';
import { summarizeSizes } from './sizes.ts';
import { summarizeWatch } from './watch.ts';
import { describeWorkload } from './workload.ts';
import { stateLoneOutbox } from './lone-outbox.ts';

const mostAssumed = 3;

/** An answer, and what a longer note needs in order to describe the same configuration. */
export interface FullAnswer extends Answer {
  /** The plan after its fixes. */
  readonly plan: Plan;
  /** The design that the labelled lines describe. */
  readonly key: string;
  /** All of them, weighed when they are first read. The line "Assumed" has the first three that are no details. */
  readonly assumptions: readonly ListedAssumption[];
}

/** The design that the labelled lines describe: the user's own if they can keep it. */
function findSubject({ designs, review, recommendation }: Plan): DesignVerdict | undefined {
  const { key } = review !== undefined && isKept(review) ? review : recommendation;
  return designs.find((verdict) => verdict.key === key);
}

/** Load and price are those of the user's design, which the label says where the summary has two. */
const attribute = ({ review }: Plan, label: string): string =>
  review?.rejection === undefined ? label : `Your ${label.toLowerCase()}`;

/** Whether the result of a fix already gives the duplicates of the plan. */
function countsAll({ figures }: Plan, problem: Finding | undefined): boolean {
  const fixed = problem?.fix?.duplicates;
  return fixed !== undefined && (figures.get('duplicates.total')?.value ?? 0) <= 1.01 * (fixed.before ?? Infinity);
}

function addRemark(size: Part | undefined, remark: string): Part | undefined {
  return size?.kind === 'line'
    ? { ...size, sentences: [[...size.sentences.flatMap((sentence) => [sentence, ' ']), remark].flat()] }
    : size;
}

/**
 * The summary of a plan. Problems and duplicates are those of the profile as stated. Everything else describes the
 * profile after its fixes, because the numbers of a configuration that must change would contradict the advice.
 */
export function answerOf(stated: Plan, gate?: Gate): FullAnswer {
  const plan = planCorrected(stated) ?? stated;
  const problem = findProblem(stated);
  const subject = findSubject(plan);
  const design = designOf(subject ?? plan.recommendation);
  const assumptions = listAssumptions(stated, plan, design);
  const limits = summarizeLimits(plan, (subject ?? plan.recommendation).key, stated.verdict.safe);
  const isLimit = ({ inputs }: ListedAssumption): boolean => inputs.some((input) => limits.delays.includes(input));
  const assumed = assumptions.filter((each) => !isLimit(each)).slice(0, mostAssumed);
  // A summary that is short of room has only the first of them.
  const assumedInputs = new Set([
    ...[...assumed.slice(0, 1), ...assumptions.filter(isLimit)].flatMap(({ inputs }) => inputs),
    ...(plan.shortWindow?.missing.filter((input) => limits.delays.includes(input)) ?? []),
  ]);
  // Without a named broker, the comparison of causes and designs is the question.
  const isBrief = problem !== undefined && stated.systems.length > 0;
  const withAlternative = !isBrief || hasTable(designOf(plan.recommendation), 'offsets');
  const size = summarizeSizes(stated, plan, withAlternative);
  const isSmall = size?.kind === 'line' && plan.assessment.tables.length === 1 && isNegligible(plan);
  const afterFix = (describe: (each: Plan) => Part | undefined, part = describe(plan)): Part | undefined =>
    stated === plan ? part : markFixed(part, describe(stated));
  const markedSize = size && afterFix((each) => summarizeSizes(each, each, withAlternative), size);
  const hasLoad =
    !isSmall &&
    (problem === undefined || isHeavy(plan) || publishesOnly(plan.profile)) &&
    subject?.key === plan.assessment.key;
  // Thresholds matter once the problems are fixed, and not for a load that needs no planning.
  const isWatched = problem === undefined && !isNegligible(plan) && subject?.key === plan.selected.key;
  const parts = present([
    ...listProblems(stated, plan),
    stateLoneOutbox(stated),
    ...listRecommendations(stated, plan, assumedInputs),
    summarizeKey(plan, subject),
    countsAll(stated, problem) ? undefined : summarizeDuplicates(stated, isBrief),
    isSmall ? addRemark(markedSize, 'The added load is negligible.') : markedSize,
    afterFix((each) =>
      labelRanked(
        isHeavy(each) || each.provisioning.spare ? 'heavy-load' : 'load',
        attribute(each, 'Load'),
        hasLoad ? summarizeLoad(each, assumedInputs) : [],
      ),
    ),
    afterFix((each) => labelLine('outbox', 'Outbox', summarizeOutbox(each, size?.kind !== 'table'))),
    afterFix((each) => labelLine('request', attribute(each, 'Growth'), summarizeGrowth(each))),
    afterFix((each) => labelLine('cost', attribute(each, 'Cost'), summarizeCost(each, size?.kind !== 'table'))),
    labelRanked('configure', 'Library', describeLibrary(plan)),
    labelLine('configure', 'Configure', subject ? listSettings(subject) : []),
    labelLine('safe-if', 'Safe if', limits.sentences),
    labelRanked(
      'assumed',
      'Assumed',
      assumed.map(({ text }) => text),
    ),
    ...listNotes(stated, plan, gate),
    labelLine('watch', 'Watch', isWatched ? summarizeWatch(plan) : []),
  ]);
  const listAll = once(() => listAssumptions(stated, plan, design, true));
  return {
    name: stated.profile.name,
    workload: describeWorkload(stated),
    parts,
    plan,
    key: design.key,
    get assumptions() {
      return listAll();
    },
  };
}

import {
  compareDesigns,
  type DesignComparison,
  designOf,
  type Design,
  findLargeSaving,
  findQuestion,
  type Finding,
  type Gate,
  keepsOwnDesign,
  listRivals,
  once,
  type Plan,
  planAdvised,
  publishesOnly,
} from '../../model/index.ts';
import { joinSentences, type Text } from '../content.ts';
import { awaitsLibrary, describeLibrary } from '../sections/library.ts';
import { findProblem } from '../sections/problem.ts';
import { omitUndefined } from '../template.ts';
import { markFixed } from './after-fix.ts';
import { type ListedAssumption, listAssumptions, printAssumptions, selectAssumptions } from './assumptions.ts';
import { type LabelledRow, labelRow, tabulateDesigns } from './comparison.ts';
import { describeQuestion } from './decide.ts';
import { summarizeDuplicates } from './duplicates.ts';
import { type Depth, form, type LabelledTopic, selectFacts, type Selection, toFacts } from './form.ts';
import { stateLoneOutbox } from './lone-outbox.ts';
import { listNotes, suggestLibrary } from './notes.ts';
import { type Answer, labelLine, type Part } from './parts.ts';
import { listProblems } from './problems.ts';
import { describeOwnWrites, isNegligible, listNeeds, listPrices, summarizeGrowth } from './provision.ts';
import { listRecommendations } from './recommendation.ts';
import { listConditions } from './safe-if.ts';
import { describeSaving, describeShorterMerge } from './saving.ts';
import { describeMerge, describeOutbox, describeSizes } from './sizes.ts';
import { listSteps, nameRemedies } from './steps.ts';
import { listReasons } from './why.ts';
import { describeWorkload } from './workload.ts';

/** An answer, and what a longer note needs in order to describe the same configuration. */
export interface FullAnswer extends Answer {
  /** The plan after its fixes, with the recommended partition interval. */
  readonly plan: Plan;
  /** The design that the steps and the labelled lines describe. */
  readonly key: string;
  readonly comparison: DesignComparison;
  /** The rows that the table has room for, or else the design of the line "Size". */
  readonly rows: readonly LabelledRow[];
  /** The design that "Why" compares it with. */
  readonly rivalKey: string | undefined;
  readonly savingInput: string | undefined;
  /** The ids of the requirements that "Safe if" has in their own words. */
  readonly quotedLimits: readonly string[];
  /** Its conditions one by one, which a terminal may have to join. */
  readonly conditions: readonly Text[];
  /** The ids of all requirements that it states. */
  readonly statedLimits: readonly string[];
  /** What these parts have no room for. */
  readonly omitted: Readonly<Record<'why' | 'provision' | 'assumed', readonly Text[]>>;
  /** All assumptions, weighed when they are first read. */
  readonly assumptions: readonly ListedAssumption[];
}

/** Whether the result of a fix already gives the duplicates of the plan. */
function countsAll({ figures }: Plan, problem: Finding | undefined): boolean {
  const fixed = problem?.fix?.duplicates;
  return fixed !== undefined && (figures.get('duplicates.total')?.value ?? 0) <= 1.01 * (fixed.before ?? Infinity);
}

/** "Safe if" and "Assumed", which must not repeat each other or the question. */
function listCaveats(
  stated: Plan,
  fixed: Plan,
  design: Design,
  depth: Depth,
  asked: readonly string[],
): Pick<FullAnswer, 'parts' | 'conditions' | 'quotedLimits' | 'statedLimits'> & Pick<Selection, 'omitted'> {
  const isAsked = asked.includes('producer.upstreamHorizon');
  const { inputs: limited, namesResendDelay } = listConditions(fixed, design, depth);
  // Of its other limits, "Safe if" does not say that they follow from the preset.
  const isRepeated = ({ inputs }: ListedAssumption): boolean =>
    namesResendDelay && inputs.includes('producer.upstreamHorizon');
  const mainAssumptions = listAssumptions(stated, fixed, design).filter(
    (each) =>
      !isRepeated(each) &&
      ((each.ofPreset && each.isDecisive) || !each.inputs.some((input) => limited.includes(input))),
  );
  const selected = selectAssumptions(mainAssumptions);
  // Another kind of effect would be repeated, so this one is never left out.
  const displaced = mainAssumptions.filter((each) => each.inputs.includes('effect.kind') && !selected.includes(each));
  const conditions = listConditions(
    fixed,
    design,
    depth,
    isAsked,
    displaced.map(({ brief }) => brief),
  );
  const others = mainAssumptions.filter((each) => !selected.includes(each) && !displaced.includes(each));
  return {
    parts: omitUndefined([
      labelLine('safe-if', conditions.sentences),
      labelLine('assumed', printAssumptions(selected, depth === 'full')),
    ]),
    conditions: conditions.items,
    quotedLimits: conditions.quoted,
    statedLimits: conditions.stated,
    omitted: [...conditions.omitted, ...printAssumptions(others, false)],
  };
}

const topics = Object.keys(form);

/**
 * The summary of a plan. Problems and duplicates are those of the profile as stated. Everything else describes the
 * profile after its fixes, because the numbers of a configuration that must change would contradict the advice.
 */
export function answerOf(stated: Plan, gate?: Gate, depth: Depth = 'summary'): FullAnswer {
  const fixed = planAdvised(stated);
  const problem = findProblem(stated);
  const { key } = keepsOwnDesign(stated) ? fixed.assessment : fixed.recommendation;
  const design = designOf({ key });
  // Without its library, a table has no known design to describe or to compare with others.
  const isKnown = !awaitsLibrary(stated);
  const comparison = { ...compareDesigns(stated), ...(!isKnown && { rows: [], advised: undefined }) };
  const { advised, load } = comparison;
  const steps = isKnown ? listSteps(stated, fixed, key) : [];
  const question = findQuestion(stated, comparison);
  const table = tabulateDesigns(stated, fixed, comparison, depth, question?.row);
  const why = selectFacts(listReasons(stated, fixed, design, comparison, question), depth, form.why.lines);
  const saving = findLargeSaving(comparison, question?.row ? {} : question?.values);
  const isSmall = table === undefined && fixed.assessment.tables.length === 1 && isNegligible(fixed);
  const remarkOnSize = (sizes: readonly Text[]): readonly Text[] =>
    isSmall ? [joinSentences([...sizes, 'The added load is negligible.'])] : sizes;
  const [isProducer, outbox] = [publishesOnly(fixed.profile), describeOutbox(stated, fixed)];
  const isSelected = key === fixed.assessment.key;
  // Price and growth are those of the user's design, even if another one is to be built.
  const owner = toFacts('required', isSelected ? undefined : 'For your design:');
  const provide = (plan: Plan): Selection => {
    const facts = [
      ...(isSelected && !isSmall ? listNeeds(plan, depth) : []),
      ...toFacts('required', isSelected ? describeOwnWrites(plan) : undefined),
      ...listPrices(plan, table && load, depth),
    ];
    // Room is kept for the words that say that these figures follow the fix.
    const opening = stated.corrected && 'With the fix:';
    return selectFacts(facts.length === 0 ? [] : [...owner, ...facts], depth, form.provision.lines, opening);
  };
  const provision = provide(fixed);
  const afterFix = (topic: LabelledTopic, describe: (plan: Plan) => readonly Text[]): Part | undefined =>
    markFixed(stated, fixed, (plan) => labelLine(topic, describe(plan)));
  const caveats = listCaveats(stated, fixed, design, depth, Object.keys(question?.values ?? {}));
  const parts = omitUndefined([
    ...listProblems(stated, fixed, gate),
    stateLoneOutbox(stated),
    ...listRecommendations(stated, fixed, steps),
    // Without a named broker, the comparison of causes is the question.
    countsAll(stated, problem)
      ? undefined
      : summarizeDuplicates(
          stated,
          problem !== undefined && stated.systems.length > 0,
          nameRemedies(fixed, design, steps),
        ),
    table,
    // The comparison has no size for keys in a warehouse.
    isProducer || (table && !fixed.figures.has('warehouse.monthBytes'))
      ? undefined
      : afterFix('size', (plan) => remarkOnSize(describeSizes(plan, depth))),
    labelLine('why', why.sentences),
    question && advised && describeQuestion(question, advised, load),
    afterFix('provision', (plan) => (plan === fixed ? provision : provide(plan)).sentences),
    afterFix('merge', (plan) => describeMerge(plan, design)),
    isProducer ? labelLine('size', remarkOnSize(outbox)) : labelLine('outbox', outbox),
    afterFix('growth', (plan) =>
      summarizeGrowth(plan).map((text) => joinSentences([...owner.map((each) => each.text), text])),
    ),
    labelLine('saving', omitUndefined([saving ? describeSaving(saving) : describeShorterMerge(fixed)])),
    labelLine('library', [...describeLibrary(fixed), ...suggestLibrary(stated)]),
    ...caveats.parts,
    ...listNotes(stated, fixed, gate, depth),
  ]);
  const listAll = once(() => listAssumptions(stated, fixed, design, true));
  return {
    name: stated.profile.name,
    workload: describeWorkload(stated),
    parts: parts.toSorted((one, other) => topics.indexOf(one.topic) - topics.indexOf(other.topic)),
    plan: fixed,
    key,
    comparison,
    rows: table?.rows ?? (advised ? [{ ...advised, label: labelRow(advised) }] : []),
    rivalKey: (question?.row ?? listRivals(comparison)[0])?.design.key,
    savingInput: saving?.change.input,
    conditions: caveats.conditions,
    quotedLimits: caveats.quotedLimits,
    statedLimits: caveats.statedLimits,
    omitted: { why: why.omitted, provision: provision.omitted, assumed: caveats.omitted },
    get assumptions() {
      return listAll();
    },
  };
}

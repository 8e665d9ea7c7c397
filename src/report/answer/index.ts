// Assembles the summary of a plan, which the code calls the answer. Quoted names such as "Why" and "Safe if" are the
// labels of its parts. `form` lists the parts in order.
import {
  type ComparedDesign,
  compareDesigns,
  type Design,
  type DesignComparison,
  designOf,
  findQuestion,
  type Gate,
  keepsOwnDesign,
  findRival,
  listLargeSavings,
  listOffers,
  listTables,
  once,
  type Plan,
  planCorrected,
  publishesOnly,
  consumerOutboxTable,
  readHeadline,
} from '../../model/index.ts';
import { isOpen, titleOf } from '../../model/inputs.ts';
import { joinSentences, type Text } from '../content.ts';
import { nameReviewed } from '../design-owner.ts';
import { awaitsLibrary, describeLibrary } from '../sections/library.ts';
import { listSteps } from '../steps/index.ts';
import { omitUndefined } from '../template.ts';
import { markFixed } from './after-fix.ts';
import { type ListedAssumption, listAssumptions, printAssumptions } from './assumptions.ts';
import { type LabelledRow, labelRow, tabulateDesigns } from './comparison.ts';
import { type Conditions, listConditions } from './conditions.ts';
import { describeQuestion } from './decide.ts';
import { nameRemedies, summarizeDuplicates } from './duplicates.ts';
import { type Depth, form, type LabelledTopic, selectFacts, type Selection, toFacts } from './form.ts';
import { stateLoneOutbox } from './lone-outbox.ts';
import { listNotes, suggestLibrary } from './notes.ts';
import { type Answer, labelLine, type LabelledLine, type Part } from './parts.ts';
import { listProblems } from './problems.ts';
import {
  describeOwnWrites,
  isNegligible,
  listNeeds,
  listPrices,
  summarizeGrowth,
  describeStatedMemory,
} from './provision.ts';
import { listRecommendations, writeHeadline } from './recommendation.ts';
import { describeOffer, describeSaving, describeShorterMerge } from './saving.ts';
import { describeMerge, describeOutbox, describeSizes } from './sizes.ts';
import { listReasons } from './why.ts';
import { explainRetention } from './window-reason.ts';
import { describeWorkload } from './workload.ts';

/**
 * The summary, with the data that longer reports need to describe the same configuration without repeating the summary.
 */
export interface FullAnswer extends Answer {
  /** The plan after its fixes. */
  readonly plan: Plan;
  /**
   * The key of the design that the summary describes: the user's if they can keep it, otherwise the recommended one.
   */
  readonly key: string;
  readonly comparison: DesignComparison;
  /** The rows that the comparison table shows. Without a table, the one design that "Size" describes. */
  readonly rows: readonly LabelledRow[];
  /** The alternative design that "Why" compares with. */
  readonly rival: ComparedDesign | undefined;
  /** The inputs that "Saving" suggests changing. */
  readonly savingInputs: readonly string[];
  /** The ids of the requirements that the summary prints in full, so that the full report need not repeat them. */
  readonly quotedLimits: readonly string[];
  /** The details that the summary leaves out of "Why", "Provision" and "Safe if". */
  readonly omitted: Readonly<Record<'why' | 'provision' | 'conditions', readonly Text[]>>;
  /** All assumptions, including minor ones. They are ranked on first access. */
  readonly assumptions: readonly ListedAssumption[];
}

/** Builds "Safe if" and "Assumed", which must not repeat each other. */
function listCaveats(
  stated: Plan,
  fixed: Plan,
  design: Design,
  depth: Depth,
  { inputs: limited, namesResendDelay, facts }: Conditions,
): Pick<FullAnswer, 'parts' | 'quotedLimits'> {
  // An assumption is dropped if "Safe if" has a limit on the same input. A decisive value of a preset stays, because
  // "Safe if" names the preset only for the resend delay.
  const isRepeated = ({ inputs }: ListedAssumption): boolean =>
    namesResendDelay && inputs.includes('producer.upstreamHorizon');
  const assumptions = listAssumptions(stated, fixed, design).filter(
    (each) =>
      !isRepeated(each) &&
      ((each.ofPreset && each.isDecisive) || !each.inputs.some((input) => limited.includes(input))),
  );
  // If the assumed kind of effect is wrong, the effect can be applied twice, so it is a condition.
  const ofEffect = assumptions.filter(({ inputs }) => inputs.includes('effect.kind'));
  const others = assumptions.filter((each) => !ofEffect.includes(each));
  return {
    parts: omitUndefined([
      labelLine('safe-if', [...ofEffect.map(({ brief }) => brief), ...facts]),
      labelLine('assumed', printAssumptions(others, depth === 'full')),
    ]),
    // The assumed effect says that the handler calls no service.
    quotedLimits: isOpen(fixed.profile, 'effect.kind') && ofEffect.length > 0 ? ['no-other-effect'] : [],
  };
}

const topics = Object.keys(form);

export const sortParts = (parts: readonly Part[]): readonly Part[] =>
  parts.toSorted((one, other) => topics.indexOf(one.topic) - topics.indexOf(other.topic));

/**
 * The summary of a plan. Problems and duplicates are those of the profile as stated. Everything else describes the
 * profile after its fixes, because the numbers of a configuration that must change would contradict the advice.
 */
export function answerOf(stated: Plan, gate?: Gate, depth: Depth = 'summary'): FullAnswer {
  const fixed = planCorrected(stated) ?? stated;
  const { key } = keepsOwnDesign(stated) ? fixed.selected : fixed.recommendation;
  const design = designOf({ key });
  // If the user's table seems to belong to a library that they have not named, its design is unknown. There are then no
  // steps and no comparison.
  const isKnown = !awaitsLibrary(stated);
  const comparison = { ...compareDesigns(stated), ...(!isKnown && { rows: [], unlisted: [], toBuild: undefined }) };
  const { toBuild, load } = comparison;
  const question = findQuestion(stated, comparison);
  const retention = explainRetention(stated, fixed, design);
  const isAsked = 'producer.upstreamHorizon' in (question?.values ?? {});
  const conditions = listConditions(fixed, design, depth, isAsked, retention);
  const steps = isKnown ? listSteps(fixed, design) : [];
  const rival = fixed.figures.has('traffic.perSecond') ? (question?.row ?? findRival(comparison)) : undefined;
  const table = tabulateDesigns(stated, fixed, comparison, depth, rival);
  const reasons = isKnown ? listReasons(stated, fixed, design, comparison, rival) : [];
  const why = selectFacts(reasons, depth);
  const offers = listOffers(comparison, question?.outcome);
  const offered = toBuild ? offers.map((offer, at) => describeOffer(offer, toBuild, at === 0)) : [];
  const offeredInputs = offers.flatMap(({ values }) => Object.keys(values));
  const savings = listLargeSavings(comparison, [
    ...offeredInputs,
    ...Object.keys(question?.row ? {} : (question?.values ?? {})),
  ]);
  const isSmall =
    table === undefined &&
    listTables(fixed.profile, designOf(fixed.selected)).filter((each) => each !== consumerOutboxTable).length === 1 &&
    isNegligible(fixed);
  const remarkOnSize = (sizes: readonly Text[]): readonly Text[] =>
    isSmall ? [joinSentences([...sizes, 'The added load is negligible.'])] : sizes;
  const [isProducer, outbox] = [publishesOnly(fixed.profile), describeOutbox(stated, fixed)];
  const isSelected = key === fixed.selected.key;
  // Price and growth are those of the user's design, even if another one is to be built.
  const owner = toFacts('summary', isSelected ? undefined : `For ${nameReviewed(stated)}:`);
  const readRam = (plan: Plan): number | undefined => readHeadline(plan).ram?.value;
  const showsStatedRam = isSelected && !isSmall && readRam(stated) === readRam(fixed);
  const shownSizes = (table?.rows.map(({ figures }) => figures) ?? [readHeadline(fixed)]).map(
    ({ size }) => size?.value,
  );
  const memory = showsStatedRam ? undefined : describeStatedMemory(stated, shownSizes);
  const provide = (plan: Plan): Selection => {
    const facts = [
      ...(isSelected && !isSmall ? listNeeds(plan, depth) : []),
      ...toFacts('summary', isSelected ? describeOwnWrites(plan) : undefined),
      ...listPrices(plan, depth),
    ];
    return selectFacts(facts.length === 0 ? [] : [...owner, ...facts], depth);
  };
  const provision = provide(fixed);
  const afterFix = (topic: LabelledTopic, describe: (plan: Plan) => readonly Text[]): LabelledLine | undefined =>
    markFixed(stated, fixed, (plan) => labelLine(topic, describe(plan)));
  // The sizes are left out if the comparison table shows them. It has none for keys that get no index of their own.
  const isUnsized = fixed.figures.has('warehouse.monthBytes') || (toBuild?.isRecommended && !toBuild.figures.size);
  const sizes =
    isProducer || (table && !isUnsized)
      ? undefined
      : afterFix('size', (plan) => remarkOnSize(describeSizes(plan, depth)));
  const caveats = listCaveats(stated, fixed, design, depth, conditions);
  const parts = omitUndefined<Part>([
    ...listProblems(stated, fixed, gate),
    stateLoneOutbox(stated),
    ...listRecommendations(stated, fixed, writeHeadline(fixed, design, conditions, retention)),
    summarizeDuplicates(stated, isKnown ? nameRemedies(fixed, design) : undefined),
    table,
    labelLine('size', omitUndefined([memory, ...(sizes?.sentences ?? [])])),
    labelLine('why', why.sentences),
    question && toBuild && describeQuestion(question, toBuild, load),
    afterFix('provision', (plan) => (plan === fixed ? provision : provide(plan)).sentences),
    afterFix('merge', (plan) => describeMerge(plan, design)),
    isProducer ? labelLine('size', remarkOnSize(outbox)) : labelLine('outbox', outbox),
    afterFix('growth', (plan) =>
      summarizeGrowth(plan).map((text) => joinSentences([...owner.map((each) => each.text), text])),
    ),
    labelLine('saving', [
      ...offered,
      ...savings.map((saving) => describeSaving(saving, fixed)),
      ...omitUndefined([describeShorterMerge(fixed)]),
    ]),
    labelLine('library', [...describeLibrary(fixed), ...suggestLibrary(stated)]),
    ...caveats.parts,
    ...listNotes(stated, fixed, gate, depth),
    steps.length === 0 ? undefined : { kind: 'steps', topic: 'steps', steps },
  ]);
  const listAll = once(() => listAssumptions(stated, fixed, design, true));
  return {
    name: titleOf(stated.profile),
    workload: describeWorkload(stated),
    parts: sortParts(parts),
    plan: fixed,
    key,
    comparison,
    rows: table?.rows ?? (toBuild ? [{ ...toBuild, label: labelRow(toBuild) }] : []),
    rival,
    savingInputs: [...offeredInputs, ...savings.map(({ change }) => change.input)],
    quotedLimits: [...conditions.quoted, ...caveats.quotedLimits],
    omitted: { why: why.omitted, provision: provision.omitted, conditions: conditions.omitted },
    get assumptions() {
      return listAll();
    },
  };
}

import {
  type DesignComparison,
  designFigure,
  designOf,
  type DesignVerdict,
  findKeyTable,
  findRequirements,
  hasTable,
  haveSameTables,
  isSimpler,
  measureDesign,
  nameAlternative,
  type Plan,
  planToBuild,
  type QueueAlternative,
} from '../../model/index.ts';
import { joinWords, sentenceCase } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { listGains, nameInProse } from '../answer/why.ts';
import { nameReviewed } from '../design-owner.ts';
import { describeInapplicable, findObstacle, listRejected } from './inapplicable.ts';
import { listOtherLimits, listUnmet } from './limits.ts';
import { type ListItem, plainText, type Section, type Text } from '../content.ts';
import { groupBy } from '../group-by.ts';
import { printHeadline } from '../headline.ts';
import { inputText, listOf, sectionOf, templateText, toItem } from '../template.ts';
import { nameKey, writeValues } from '../../profile/input-names.ts';

const describeOnQueue = ({ name, bytes }: QueueAlternative): Text => [
  `On a queue, the recommendation would be: ${name}`,
  ...(bytes === undefined ? [] : [', ', { value: bytes, unit: 'B' } as const]),
  '.',
];

const listBuildable = (plan: Plan): readonly DesignVerdict[] =>
  listRejected(plan).filter((verdict) => findObstacle(verdict) === undefined);

/** Why the planner recommends this design, and the values that it chose. */
export function reasonsSection(plan: Plan): Section | undefined {
  const isOwn = planToBuild(plan).selected.key !== plan.recommendation.key;
  const chosen = plan.decisions
    // The summary already gives the reason for the shards of the recommended design.
    .filter(({ kind, input }) => kind === 'chosen' && (isOwn || input !== 'provision.shards'))
    .map(({ text, reason }) => `${isOwn ? `For ${nameReviewed(plan)}: ` : ''}${text} ${reason}`);
  // "Alternatives" follows this section, and gives the reason against each other design that could be built.
  const rejections = listBuildable(plan).flatMap(({ rejected }) => rejected ?? []);
  const own = plan.recommendation.reasons.filter((reason) => !rejections.some((text) => reason.endsWith(text)));
  const reasons = [...own, ...chosen].map((text) => templateText(text, plan));
  return sectionOf(
    isOwn ? 'Reasons for the recommendation' : 'Reasons',
    listOf(undefined, [...reasons, ...(plan.onQueue ? [describeOnQueue(plan.onQueue)] : [])].map(toItem)),
  );
}

/**
 * A sentence on the advantages of the recommended design over a correct alternative, or an empty string. It follows the
 * alternative's size, which alone does not explain the choice.
 */
function explainLoss({ rows, toBuild, load }: DesignComparison, verdict: DesignVerdict): string {
  const recommended = rows.find(({ isRecommended }) => isRecommended);
  if (recommended === undefined) return '';
  const lost = designOf(verdict);
  const row = rows.find(({ design, isFixed }) => haveSameTables(design, lost) && isFixed === recommended.isFixed);
  const gains = row
    ? joinWords(listGains(recommended, row, load))
    : isSimpler(recommended.design, lost) && 'is simpler';
  const name = toBuild === recommended ? 'the recommended design' : nameInProse(recommended);
  return gains ? ` ${sentenceCase(name)} ${gains}.` : '';
}

/** The reason against a design, without its name. */
function describeAlternative(plan: Plan, comparison: DesignComparison, verdict: DesignVerdict): ListItem {
  const { rejection, rejected = '', conditions } = verdict;
  const design = designOf(verdict);
  const isCorrect = rejection?.step === 'cost' && conditions.every(({ holds }) => holds !== false);
  // If the comparison table shows the design at another window or partition interval, use the same figures.
  const row = comparison.rows.find((each) => each.design === design && each.values && !each.isShortened);
  const { size, writes } = row?.figures ?? measureDesign(plan, design);
  const lostOnSize =
    rejection?.figure === designFigure(design, 'bytes') &&
    rejection.limit === undefined &&
    findKeyTable(design) &&
    !hasTable(design, 'claims');
  // The planner's own reason compares rows at peak, which would contradict the row counts in the summary. For a design
  // that lost on size, print its headline figures instead.
  const reason =
    isCorrect && lostOnSize && size && writes
      ? [
          'Stores ',
          printHeadline(size),
          ' and writes ',
          printHeadline(writes),
          row?.values ? [' with ', { code: writeValues(row.values) }] : [],
          `.${explainLoss(comparison, verdict)}`,
        ].flat()
      : templateText(rejected, plan);
  // A correct alternative gets a bullet instead of ✓, because the rules were not run for it.
  return { mark: isCorrect ? '•' : '✗', text: reason };
}

/** Each other design that could be built, with the reason against it. Designs with the same reason share it. */
export function listAlternatives(plan: Plan, comparison: DesignComparison): readonly ListItem[] {
  const items = listBuildable(plan).map((verdict) => ({
    ...describeAlternative(plan, comparison, verdict),
    name: nameAlternative(plan.recommendation, verdict),
  }));
  return groupBy(items, ({ text }) => plainText(text)).map((same) => ({
    mark: same[0].mark,
    text: [{ strong: `${same.map(({ name }) => name).join('; ')}: ` }, same[0].text].flat(),
  }));
}

export const alternativesSection = (plan: Plan, comparison: DesignComparison): Section | undefined =>
  sectionOf('Alternatives', [...listOf(undefined, listAlternatives(plan, comparison)), ...describeInapplicable(plan)]);

/**
 * The section on the conditions, limits and remaining risks of the design with this key.
 * @param quoted the ids of the requirements that the summary already prints in full, which "Other limits" leaves out
 */
export function conditionsSection(plan: Plan, key: string, quoted: readonly string[]): Section | undefined {
  const fill = (text: string): ListItem => toItem(templateText(text, plan));
  // Skip a condition whose text equals its `limit` sentence, which the summary or "Other limits" already prints.
  const open = findRequirements(plan, key).filter(
    ({ kind, state, text, limit }) => kind === 'condition' && state === 'open' && text !== `${limit}.`,
  );
  const isRecommended = key === plan.recommendation.key;
  return sectionOf(isRecommended ? 'Conditions' : `Conditions of ${nameReviewed(plan)}`, [
    ...listOf(
      'Not met',
      listUnmet(plan, key).map((text) => ({ mark: '✗', text })),
    ),
    ...listOf(
      'To verify in a code review',
      open.map(({ text }) => fill(text)),
    ),
    ...listOf('Other limits', listOtherLimits(plan, key, quoted).map(toItem)),
    ...listOf('Remaining risks', isRecommended ? plan.recommendation.uncovered.map(fill) : []),
  ]);
}

export function thresholdsSection(plan: Plan): Section | undefined {
  const items = plan.recommendation.flipPoints.map(({ input, value, side, text }) =>
    toItem(
      [
        { code: nameKey(input, plan.profile) },
        ` ${side} ${inputText({ path: input, value }, printEstimate)}: `,
        templateText(text, plan),
      ].flat(),
    ),
  );
  return sectionOf('Thresholds', listOf(undefined, items));
}

import {
  type DesignComparison,
  designFigure,
  designOf,
  findKeyTable,
  hasTable,
  findRequirements,
  haveSameTables,
  isSimpler,
  type DesignVerdict,
  measureDesign,
  nameAlternative,
  type Plan,
  type QueueAlternative,
} from '../../model/index.ts';
import { joinWords, sentenceCase } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { listGains, nameInProse } from '../answer/why.ts';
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

/** Why the planner recommends this design, and the values that it chose. */
export function reasonsSection(plan: Plan): Section | undefined {
  const isOwn = plan.selected.key !== plan.recommendation.key;
  const chosen = plan.decisions
    .filter(({ kind }) => kind === 'chosen')
    .map(({ text, reason }) => `${isOwn ? 'For your design: ' : ''}${text} ${reason}`);
  const reasons = [...plan.recommendation.reasons, ...chosen].map((text) => templateText(text, plan));
  return sectionOf(
    isOwn ? 'Reasons for the recommendation' : 'Reasons',
    listOf(undefined, [...reasons, ...(plan.onQueue ? [describeOnQueue(plan.onQueue)] : [])].map(toItem)),
  );
}

/** A size alone does not say why a correct design lost. */
function explainLoss({ rows, advised, load }: DesignComparison, verdict: DesignVerdict): string {
  const recommended = rows.find(({ isRecommended }) => isRecommended);
  if (recommended === undefined) return '';
  const lost = designOf(verdict);
  const row = rows.find(({ design, isFixed }) => haveSameTables(design, lost) && isFixed === recommended.isFixed);
  const gains = row
    ? joinWords(listGains(recommended, row, load))
    : isSimpler(recommended.design, lost) && 'is simpler';
  const name = advised === recommended ? 'the recommended design' : nameInProse(recommended);
  return gains ? ` ${sentenceCase(name)} ${gains}.` : '';
}

/** The reason against a design, without its name. */
function describeAlternative(plan: Plan, comparison: DesignComparison, verdict: DesignVerdict): ListItem {
  const { rejection, rejected = '', conditions } = verdict;
  const design = designOf(verdict);
  const isCorrect = rejection?.step === 'cost' && conditions.every(({ holds }) => holds !== false);
  // The comparison can have the design at another window or interval.
  const row = comparison.rows.find((each) => each.design === design && each.values && !each.isShortened);
  const { size, writes } = row?.figures ?? measureDesign(plan, design);
  const lostOnSize =
    rejection?.figure === designFigure(design, 'bytes') &&
    rejection.limit === undefined &&
    findKeyTable(design) &&
    !hasTable(design, 'claims');
  // The model compares peak rows, which would contradict the rows in the summary.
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
  // No rule was run for another design, so none gets a tick.
  return { mark: isCorrect ? '•' : '✗', text: reason };
}

/** Each other design that could be built, with the reason against it. Designs with the same reason share it. */
export function listAlternatives(plan: Plan, comparison: DesignComparison): readonly ListItem[] {
  const items = listRejected(plan)
    .filter((verdict) => findObstacle(verdict) === undefined)
    .map((verdict) => ({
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

/** What the design with this key rests on, beyond the limits in the summary. */
export function conditionsSection(plan: Plan, key: string, quoted: readonly string[]): Section | undefined {
  const fill = (text: string): ListItem => toItem(templateText(text, plan));
  // A condition that is its own limit is printed as that.
  const open = findRequirements(plan, key).filter(
    ({ kind, state, text, limit }) => kind === 'condition' && state === 'open' && text !== `${limit}.`,
  );
  const isRecommended = key === plan.recommendation.key;
  return sectionOf(isRecommended ? 'Conditions' : 'Conditions of your design', [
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

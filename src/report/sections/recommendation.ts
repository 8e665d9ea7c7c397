import {
  type DesignComparison,
  designFigure,
  designOf,
  findKeyTable,
  hasTable,
  findRequirements,
  haveSameTables,
  isSimpler,
  omitOutbox,
  type DesignVerdict,
  measureDesign,
  nameBeside,
  type Plan,
  type QueueAlternative,
} from '../../model/index.ts';
import { findOwner, joinWords, lowerFirst, sentenceCase } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { listGains, nameInProse } from '../answer/why.ts';
import { listOtherLimits, listUnmet } from './limits.ts';
import type { ListItem, Section, Text } from '../content.ts';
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

/** The outbox is the producer's, so a design with it and the same one without it are one choice. */
const listDistinct = (plan: Plan): readonly DesignVerdict[] =>
  plan.designs.filter(
    (design, at, all) => all.findIndex((other) => omitOutbox(plan, other) === omitOutbox(plan, design)) === at,
  );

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
  return {
    mark: isCorrect ? '•' : '✗',
    text: [{ strong: `${nameBeside(plan.recommendation, verdict)}: ` }, reason].flat(),
  };
}

/**
 * Each other design with the reason against it. A library leaves no choice.
 * @param withConditions whether to say what each impossible design needs, for a reader who does not know the inputs
 */
export function listAlternatives(
  plan: Plan,
  comparison: DesignComparison,
  withConditions = false,
): readonly ListItem[] {
  const distinct = listDistinct(plan);
  const others = findOwner(plan.profile) ? [] : distinct.filter(({ rejected }) => rejected !== undefined);
  const obstacleOf = ({ rejection, conditions }: DesignVerdict): string | undefined => {
    const { text = '', instead } = conditions.find(({ id }) => id === rejection?.condition) ?? {};
    const isExplained = withConditions && !instead?.startsWith('not supported');
    return instead && `Ruled out (${instead}).${isExplained ? ` Possible only if ${lowerFirst(text)}` : ''}`;
  };
  const impossible = [...new Set(others.flatMap((verdict) => obstacleOf(verdict) ?? []))].map((obstacle): ListItem => {
    const names = others.filter((verdict) => obstacleOf(verdict) === obstacle).map(({ name }) => name);
    const plain = names.filter((name) => !name.split(' + ').some((part) => part !== name && names.includes(part)));
    return {
      mark: '✗',
      text: [{ strong: `${plain.join('; ')}: ` }, templateText(obstacle, plan)].flat(),
    };
  });
  const possible = others.filter((verdict) => obstacleOf(verdict) === undefined);
  return [...possible.map((verdict) => describeAlternative(plan, comparison, verdict)), ...impossible];
}

export const alternativesSection = (plan: Plan, comparison: DesignComparison): Section | undefined =>
  sectionOf('Alternatives', listOf(undefined, listAlternatives(plan, comparison)));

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

import {
  type ComparedDesign,
  describeBillGap,
  describeGains,
  type DesignComparison,
  type LoadMeasure,
  type Plan,
  type Rival,
  hasTable,
  isOnlySimpler,
  weighRival,
} from '../../model/index.ts';
import { joinWords, sentenceCase } from '../../model/inputs.ts';
import { joinSentences, plainText, type Text } from '../content.ts';
import { templateText } from '../template.ts';
import { labelRow } from './comparison.ts';
import { writeValue } from '../../profile/input-names.ts';

export const nameRival = (row: ComparedDesign): string =>
  hasTable(row.design, 'keys')
    ? `the ${row.isShortened ? 'shorter ' : ''}${labelRow(row)}`
    : `the ${hasTable(row.design, 'offsets') ? 'offset' : row.name} design`;

function weigh(advised: ComparedDesign, rival: Rival, load: LoadMeasure): readonly Text[] {
  const { row, plan, problem, values } = rival;
  const [gains, losses] = [describeGains(advised, row, load), describeGains(row, advised, load)];
  const name = sentenceCase(nameRival(row));
  const ours = gains && `${advised.isOwn ? 'Your' : 'This'} design ${gains}.`;
  if (problem !== undefined) return [ours, `${name} has a problem.`, plainText(templateText(problem.message, plan))];
  const theirs = losses && `${name} ${losses}.`;
  const conditions = weighRival(advised, rival, load);
  if (conditions === undefined) return [ours, theirs, advised.isRecommended ? '' : 'You can keep yours.'];
  const flags = Object.entries(values).flatMap(([input, value]) => [' ', { code: writeValue(input, value) }]);
  const opening = conditions.length === 0 ? 'To use it,' : `If ${joinWords(conditions)},`;
  const choose = (words: string): Text => [plainText(templateText(opening, plan)), words, ...flags, '.'];
  return isOnlySimpler(row, advised, load) && conditions.length > 0
    ? [ours, choose(' choose the simpler')]
    : [ours, theirs, choose(' choose')];
}

/** What the advised design gains and gives up, and when to choose its rival. */
export function describeTradeOff(
  fixed: Plan,
  { advised, load }: DesignComparison,
  rival: Rival | undefined,
): readonly Text[] {
  const reason = advised?.isRecommended === false ? undefined : fixed.recommendation.reason;
  const weighed = advised && rival ? [...weigh(advised, rival, load), describeBillGap(advised, rival.row, load)] : [];
  const sentences = [...weighed, templateText(reason ?? '', fixed)].filter((sentence) => sentence !== '');
  return sentences.length === 0 ? [] : [joinSentences(sentences)];
}

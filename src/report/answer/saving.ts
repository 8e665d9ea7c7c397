import {
  type ComparedDesign,
  headlineDeclarations,
  intervalInput,
  type LargeSaving,
  type Measure,
} from '../../model/index.ts';
import { printEstimate } from '../../units/index.ts';
import { plainText, type Text } from '../content.ts';
import { printExpense } from '../headline.ts';
import { writeValue } from '../../profile/input-names.ts';
import { nameRival } from './trade-off.ts';

const nameMeasure = (measure: Measure): string =>
  measure === 'bill' ? 'bill' : measure === 'cost' ? 'price' : headlineDeclarations[measure].label;

/** The rival's figure is given too, because the change can undo the difference between the two. */
export function describeSaving(
  { change, measure, result, rival }: LargeSaving,
  other: ComparedDesign | undefined,
): Text {
  const [ours, theirs] = [result, rival].map((each) => each && plainText(printExpense(each, measure)));
  const effect = `lowers the ${nameMeasure(measure)} to ${ours}${theirs && other ? `, or to ${theirs} with ${nameRival(other)}` : ''}`;
  if (change.input === 'inbox.key.order')
    return `Each random id rewrites an index page. A time-ordered id (UUIDv7) ${effect}.`;
  if (change.input === intervalInput)
    return ['Partitioning by hour (', { code: writeValue(change.input, change.value) }, `) ${effect}.`];
  if (change.input === 'cost.service')
    return ['Another billing mode (', { code: writeValue(change.input, change.value) }, `) ${effect}.`];
  if (change.input === 'inbox.messagesPerTransaction')
    return `Committing ${change.value} messages per transaction ${effect}.`;
  const late = `${change.input === 'inbox.window' ? 'redrive, resend or outage delays a duplicate beyond' : 'resend comes after'} ${printEstimate(Number(change.value), 's')}`;
  return [`If no ${late}, `, { code: writeValue(change.input, change.value) }, ` ${effect}.`];
}

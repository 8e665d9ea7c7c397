// Sentences that suggest a change of one input which would make the same design much smaller or cheaper.
import {
  findBaseBill,
  findShorterMerge,
  headlineDeclarations,
  intervalInput,
  type LargeSaving,
  type Measure,
  type Plan,
} from '../../model/index.ts';
import { writeValue, writeValues } from '../../profile/input-names.ts';
import { printEstimate } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import { plainText, type Text } from '../content.ts';
import { printExpense } from '../headline.ts';
import { nameInProse } from './why.ts';

const nameMeasure = (measure: Measure): string => (measure === 'bill' ? 'bill' : headlineDeclarations[measure].label);

export function describeSaving({ change, measure, result, rival, baseBill }: LargeSaving, plan: Plan): Text {
  // Without the new baseline, the design could seem to cost less than no dedup at all.
  const isBaseLower = measure === 'bill' && baseBill !== undefined && baseBill < 0.9 * (findBaseBill(plan) ?? 0);
  const base = isBaseLower ? ` (${printMoney(baseBill)} without dedup)` : '';
  const other = rival ? `, and for ${nameInProse(rival)} to ${plainText(printExpense(rival, measure))}` : '';
  const effect = `lowers the ${nameMeasure(measure)} to ${plainText(printExpense(result, measure))}${base}${other}.`;
  const flag = { code: writeValue(change.input, change.value) };
  if (change.input === 'inbox.key.order') return ['A UUIDv7 as the id (', flag, `) ${effect}`];
  if (change.input === intervalInput) return ['Partitioning by hour (', flag, `) ${effect}`];
  if (change.input === 'cost.service') return ['Another billing mode (', flag, `) ${effect}`];
  if (change.input === 'inbox.messagesPerTransaction')
    return `Committing ${change.value} messages per transaction ${effect}`;
  const late = change.input === 'inbox.window' ? 'redrive, resend or outage exceeds' : 'resend comes after';
  return [`If no ${late} ${printEstimate(Number(change.value), 's')}, `, flag, ` ${effect}`];
}

/** Suggests a shorter dedup window for a data warehouse, if its MERGE statement would then scan much less data. */
export function describeShorterMerge(plan: Plan): Text | undefined {
  const trial = findShorterMerge(plan);
  const bytes = trial?.outcome.plan.figures.get('warehouse.mergeBytes')?.value;
  if (trial === undefined || bytes === undefined) return undefined;
  return [
    { code: writeValues(trial.values) },
    ` covers your resends, and each MERGE then reads ${printEstimate(bytes, 'B')}.`,
  ];
}

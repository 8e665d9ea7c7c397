import {
  type Expenses,
  isPerShard,
  type Measure,
  type Headline,
  headlineDeclarations,
  type HeadlineFigure,
  type HeadlineId,
} from '../model/index.ts';
import { toDaily } from '../units/index.ts';
import { type Amount, type Cell, approximateDigits, isTrivialBound, type TableColumn } from './content.ts';
import { printCost } from './sections/cost.ts';

function toAmount({ value, unit, bound, metrics: [figure, ...others] }: HeadlineFigure): Amount {
  // The metrics without a unit, such as vCPUs and IOPS, are rough estimates, so they get two significant digits.
  if (unit === '1' && value > 0)
    return { value: value < 10 ? Math.max(value, 0.01) : Math.ceil(value), unit, digits: 2, ...(bound && { bound }) };
  return { value, unit, ...(bound && { bound }), ...(figure !== undefined && others.length === 0 && { figure }) };
}

/** Prints a metric that appears next to its label. A row count omits its unit, which the label already gives. */
export const printBesideLabel = (figure: HeadlineFigure | undefined): Cell =>
  printHeadline(figure, (amount) => (amount.unit === 'row' ? { ...amount, bare: true } : amount));

/** Prints `value`, a sampled percentile of this metric. It is approximate, so it is rounded unless it is a duration. */
export function printPercentile({ label, unit }: HeadlineFigure, value: number): Cell {
  if (!Number.isFinite(value)) return 'unbounded';
  return printBesideLabel({
    label,
    unit,
    metrics: [],
    value: unit === 's' ? value : Number(value.toPrecision(approximateDigits)),
  });
}

/** @param scale converts the amount to the unit in the head of its column */
export function printHeadline(figure: HeadlineFigure | undefined, scale = (amount: Amount): Amount => amount): Cell {
  if (figure === undefined) return '–';
  const { bound: _bound, ...reached } = figure;
  if (figure.unit === 'USD') return printCost(figure.value, figure.bound === 'at-least');
  if (figure.grows) return figure.unit === 's' ? 'unlimited' : [scale(toAmount(reached)), ' in a year'];
  if (isTrivialBound(figure)) return 'unknown';
  return [scale(toAmount(figure)), figure.basis === undefined ? '' : ` ${figure.basis}`];
}

/** A load that is spread over shards is given as a product, so that designs with different counts compare. */
export function printExpense({ figures, shards }: Expenses, measure: Measure): Cell {
  const isSpread = shards > 1 && figures[measure] !== undefined && isPerShard(measure);
  return [isSpread ? `${shards}×` : '', printHeadline(figures[measure])].flat();
}

export interface HeadlineColumn extends TableColumn {
  readonly print: (headline: Partial<Headline>) => Cell;
}

/** A column for each of these figures, with the unit of a count or a rate in its head. */
export function listHeadlineColumns(
  ids: readonly HeadlineId[],
  headlines: readonly Partial<Headline>[],
): readonly HeadlineColumn[] {
  return ids.map((id) => {
    const { label, unit } = headlineDeclarations[id];
    const isDaily =
      unit === 'row/s' &&
      headlines.every((each) => (each[id]?.value ?? 0) < 1) &&
      headlines.some((each) => each[id]?.value);
    const period = unit === 'msg/day' ? ' per day' : isDaily ? '/day' : unit === 'row/s' ? '/s' : '';
    const scale = (amount: Amount): Amount => ({ ...(isDaily ? toDaily(amount) : amount), bare: true });
    return {
      head: label + period,
      align: 'right',
      print: (headline) => printHeadline(headline[id], period !== '' || unit === 'row' ? scale : undefined),
    };
  });
}

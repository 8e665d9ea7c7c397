import { plot } from 'asciichart';
import type { Sweep, SweepAxis, SweepCell, SweepFigure } from '../../../model/explore.ts';
import { printRounded } from '../../content.ts';
import { displayWidth, type Layout, wrap, wrapBeside } from '../../text/wrap.ts';
import { changesLegend, changeText, scaleWords, sweepTitle, verdictText } from './review.ts';
import { nameKey } from '../../../profile/input-names.ts';

const height = 10;
const indent = 2;
const narrowest = 20;

/** If the maximum is at least this many times the minimum, the axis is logarithmic, so small values stay visible. */
const farApart = 100;

/**
 * Renders a sweep, which replans over a range of one or two inputs, as one ASCII chart per metric. With two inputs, a
 * metric gets a chart for each value of the second. A cell has the results for one combination of input values. The
 * text ends with a line break.
 */
export function renderSweepChart(sweep: Sweep, layout: Layout): string {
  const { axes, figures, cells } = sweep;
  const [first, second] = axes;
  if (first === undefined) return '';
  const length = first.values.length;
  const curves = (second?.values ?? [undefined]).map((value, index) => ({
    title:
      value === undefined || second === undefined
        ? ''
        : ` at ${nameKey(second.path)} ${printRounded(value, second.unit)}`,
    cells: cells.slice(index * length, (index + 1) * length),
  }));
  const parts = figures.flatMap((figure, index) => {
    const all = cells.map(({ numbers }) => numbers[index] ?? Number.NaN);
    return curves.map(({ title, cells: own }) => [
      layout.color.bold(('headlines' in sweep ? figure.label : `${figure.id} (${figure.label})`) + title),
      ...chart(axisOf(figure, all), index, own, first, layout),
    ]);
  });
  const verdicts = curves.map(({ title, cells: own }) => verdictLines(sweep, title, own, first, layout));
  return `${[[layout.color.bold(sweepTitle(sweep))], ...parts, ...verdicts].map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

/** The vertical axis that all charts of one metric share. If it is logarithmic, its limits are logarithms. */
interface VerticalAxis {
  readonly isLogarithmic: boolean;
  readonly least: number;
  readonly most: number;
  readonly labels: (height: number) => string;
  readonly width: number;
}

function axisOf({ unit }: SweepFigure, values: readonly number[]): VerticalAxis | undefined {
  const finite = values.filter(Number.isFinite);
  if (finite.length === 0) return undefined;
  const [low, largest] = [Math.min(...finite), Math.max(...finite)];
  // asciichart does not terminate if the ends of an axis differ only by rounding error, so treat those as equal.
  const high = largest - low > Math.abs(largest) * 1e-9 ? largest : low;
  const isLogarithmic = low > 0 && high / low >= farApart;
  const [least, most] = isLogarithmic ? [Math.log10(low), Math.log10(high)] : [low, high];
  const text = (at: number): string => printRounded(isLogarithmic ? 10 ** at : Math.max(at, 0), unit, 3);
  const labels = Array.from({ length: height + 1 }, (_, row) => text(least + ((most - least) * row) / height));
  const width = Math.max(...labels.map(displayWidth));
  return { isLogarithmic, least, most, width, labels: (at) => text(at).padStart(width) };
}

function chart(
  axis: VerticalAxis | undefined,
  index: number,
  cells: readonly SweepCell[],
  across: SweepAxis,
  layout: Layout,
): string[] {
  if (axis === undefined) return wrap('undefined or unbounded at every step', layout.width, indent);
  const numbers = cells.map((cell) => cell.numbers[index] ?? Number.NaN);
  const heights = numbers.map((value) => {
    if (!Number.isFinite(value)) return axis.most;
    return axis.isLogarithmic ? Math.log10(value) : value;
  });
  const room = layout.width - indent - axis.width - 2;
  const curve = stretched(heights, Math.max(narrowest, room));
  const margin = ' '.repeat(indent);
  const drawn =
    axis.least === axis.most
      ? [`${axis.labels(axis.least)} ┼${'─'.repeat(curve.length - 1)}`]
      : plot([...curve], { height, min: axis.least, max: axis.most, offset: 2, format: axis.labels }).split('\n');
  const gap = ' '.repeat(indent + axis.width + 1);
  const low = printRounded(across.values[0] ?? 0, across.unit);
  const high = printRounded(across.values.at(-1) ?? 0, across.unit);
  const line = [low, high.padStart(Math.max(curve.length - low.length, high.length + 1))].join('');
  const endless = numbers.filter((value) => !Number.isFinite(value)).length;
  return [
    ...drawn.map((text) => (margin + text).trimEnd()),
    `${gap}${marks(cells, curve.length)}`.trimEnd(),
    `${gap}${line}`,
    ...wrap(
      `across: ${nameKey(across.path)}, ${scaleWords[across.scale]}; upwards: ${axis.isLogarithmic ? 'logarithmic' : 'linear'}`,
      layout.width,
      gap.length,
    ),
    ...(endless === 0
      ? []
      : wrap(
          `${endless} of ${numbers.length} steps have no finite value and are drawn at the top`,
          layout.width,
          gap.length,
        )),
  ];
}

/** Stretches a curve to one point per terminal column, by linear interpolation. */
function stretched(heights: readonly number[], room: number): readonly number[] {
  const points = heights.length;
  if (points >= room) return heights;
  return Array.from({ length: room }, (_, column) => {
    const place = (column * (points - 1)) / (room - 1);
    const before = Math.floor(place);
    const from = heights[before] ?? 0;
    const to = heights[before + 1] ?? from;
    return from + (to - from) * (place - before);
  });
}

/** A line with ▲ below each step at which the recommendation or the findings change. */
function marks(cells: readonly SweepCell[], width: number): string {
  const line = Array.from({ length: width }, () => ' ');
  for (const [index, { changes }] of cells.entries()) {
    const column = Math.round((index * (width - 1)) / Math.max(cells.length - 1, 1));
    if (changes.length > 0) line[column] = '▲';
  }
  return line.join('');
}

/** Describes the verdict (the recommendation, failures and warnings) at the first step, and each later change. */
function verdictLines(
  { verdicts }: Sweep,
  title: string,
  cells: readonly SweepCell[],
  { values, unit }: SweepAxis,
  layout: Layout,
): string[] {
  const start = verdicts[cells[0]?.verdict ?? 0];
  const changing = cells.flatMap(({ changes }, index) =>
    changes.length === 0 ? [] : [`${printRounded(values[index] ?? 0, unit)}: ${changes.map(changeText).join(', ')}`],
  );
  const opening = changing.length === 0 ? 'At every step' : 'At the first step';
  return [
    layout.color.bold(`Recommendation and findings${title}`),
    ...(start === undefined ? [] : wrap(`${opening}: ${verdictText(start)}.`, layout.width, indent)),
    ...changing.flatMap((text) => wrapBeside('▲', text, layout.width, indent)),
    ...(changing.length === 0 ? [] : wrap(changesLegend, layout.width, indent)),
  ];
}

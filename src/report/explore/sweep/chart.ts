import { plot } from 'asciichart';
import type { Sweep, SweepAxis, SweepCell, SweepFigure } from '../../../model/explore.ts';
import { printRounded } from '../../content.ts';
import { displayWidth, type Layout, wrap, wrapAfterBullet } from '../../text/wrap.ts';
import { changesLegend, changeText, scaleLabels, sweepTitle, verdictText } from './review.ts';
import { nameKey } from '../../../profile/input-names.ts';

const height = 10;
const indent = 2;
const minChartWidth = 20;

/** If the maximum is at least this many times the minimum, the axis is logarithmic, so small values stay visible. */
const logScaleRatio = 100;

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
    return curves.map(({ title, cells: curveCells }) => [
      layout.color.bold(('headlines' in sweep ? figure.label : `${figure.id} (${figure.label})`) + title),
      ...drawChart(axisOf(figure, all), index, curveCells, first, layout),
    ]);
  });
  const verdicts = curves.map(({ title, cells: curveCells }) => verdictLines(sweep, title, curveCells, first, layout));
  return `${[[layout.color.bold(sweepTitle(sweep))], ...parts, ...verdicts].map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

/** The vertical axis that all charts of one metric share. If it is logarithmic, its limits are logarithms. */
interface VerticalAxis {
  readonly isLogarithmic: boolean;
  readonly min: number;
  readonly max: number;
  readonly formatLabel: (height: number) => string;
  readonly width: number;
}

function axisOf({ unit }: SweepFigure, values: readonly number[]): VerticalAxis | undefined {
  const finite = values.filter(Number.isFinite);
  if (finite.length === 0) return undefined;
  const [low, largest] = [Math.min(...finite), Math.max(...finite)];
  // asciichart does not terminate if the ends of an axis differ only by rounding error, so treat those as equal.
  const high = largest - low > Math.abs(largest) * 1e-9 ? largest : low;
  const isLogarithmic = low > 0 && high / low >= logScaleRatio;
  const [min, max] = isLogarithmic ? [Math.log10(low), Math.log10(high)] : [low, high];
  const text = (at: number): string => printRounded(isLogarithmic ? 10 ** at : Math.max(at, 0), unit, 3);
  const labels = Array.from({ length: height + 1 }, (_, row) => text(min + ((max - min) * row) / height));
  const width = Math.max(...labels.map(displayWidth));
  return { isLogarithmic, min, max, width, formatLabel: (at) => text(at).padStart(width) };
}

function drawChart(
  axis: VerticalAxis | undefined,
  index: number,
  cells: readonly SweepCell[],
  horizontalAxis: SweepAxis,
  layout: Layout,
): string[] {
  if (axis === undefined) return wrap('undefined or unbounded at every step', layout.width, indent);
  const numbers = cells.map((cell) => cell.numbers[index] ?? Number.NaN);
  const heights = numbers.map((value) => {
    if (!Number.isFinite(value)) return axis.max;
    return axis.isLogarithmic ? Math.log10(value) : value;
  });
  const availableWidth = layout.width - indent - axis.width - 2;
  const curve = interpolate(heights, Math.max(minChartWidth, availableWidth));
  const margin = ' '.repeat(indent);
  const plotLines =
    axis.min === axis.max
      ? [`${axis.formatLabel(axis.min)} ┼${'─'.repeat(curve.length - 1)}`]
      : plot([...curve], { height, min: axis.min, max: axis.max, offset: 2, format: axis.formatLabel }).split('\n');
  const gap = ' '.repeat(indent + axis.width + 1);
  const low = printRounded(horizontalAxis.values[0] ?? 0, horizontalAxis.unit);
  const high = printRounded(horizontalAxis.values.at(-1) ?? 0, horizontalAxis.unit);
  const line = [low, high.padStart(Math.max(curve.length - low.length, high.length + 1))].join('');
  const nonFiniteCount = numbers.filter((value) => !Number.isFinite(value)).length;
  return [
    ...plotLines.map((text) => (margin + text).trimEnd()),
    `${gap}${drawChangeMarks(cells, curve.length)}`.trimEnd(),
    `${gap}${line}`,
    ...wrap(
      `across: ${nameKey(horizontalAxis.path)}, ${scaleLabels[horizontalAxis.scale]}; upwards: ${axis.isLogarithmic ? 'logarithmic' : 'linear'}`,
      layout.width,
      gap.length,
    ),
    ...(nonFiniteCount === 0
      ? []
      : wrap(
          `${nonFiniteCount} of ${numbers.length} steps have no finite value and are drawn at the top`,
          layout.width,
          gap.length,
        )),
  ];
}

/** Stretches a curve to one point per terminal column, by linear interpolation. */
function interpolate(heights: readonly number[], availableWidth: number): readonly number[] {
  const points = heights.length;
  if (points >= availableWidth) return heights;
  return Array.from({ length: availableWidth }, (_, column) => {
    const position = (column * (points - 1)) / (availableWidth - 1);
    const before = Math.floor(position);
    const from = heights[before] ?? 0;
    const to = heights[before + 1] ?? from;
    return from + (to - from) * (position - before);
  });
}

/** A line with ▲ below each step at which the recommendation or the findings change. */
function drawChangeMarks(cells: readonly SweepCell[], width: number): string {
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
  const changeLines = cells.flatMap(({ changes }, index) =>
    changes.length === 0 ? [] : [`${printRounded(values[index] ?? 0, unit)}: ${changes.map(changeText).join(', ')}`],
  );
  const opening = changeLines.length === 0 ? 'At every step' : 'At the first step';
  return [
    layout.color.bold(`Recommendation and findings${title}`),
    ...(start === undefined ? [] : wrap(`${opening}: ${verdictText(start)}.`, layout.width, indent)),
    ...changeLines.flatMap((text) => wrapAfterBullet('▲', text, layout.width, indent)),
    ...(changeLines.length === 0 ? [] : wrap(changesLegend, layout.width, indent)),
  ];
}

// An SVG chart of storage size against throughput, with one line for each design in the comparison table.
import { type DesignChange, type SizeCurve, traceRecommendation, traceSizes } from '../../model/explore.ts';
import type { Plan } from '../../model/index.ts';
import { quantity, sentenceCase } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import type { LabelledRow } from '../answer/comparison.ts';
import type { FullAnswer } from '../answer/index.ts';
import { printHeadline } from '../headline.ts';
import { scaleLogarithmically, toPercent } from './bar.ts';
import { type Html, html, textHtml } from './markup.ts';

const decades = 5;

/** The period of the rate axis, and the power of ten at which it usually starts. */
const choosePeriod = (rate: number): { readonly name: string; readonly seconds: number; readonly start: number } =>
  rate < 1 ? { name: 'day', seconds: 86_400, start: 3 } : { name: 'second', seconds: 1, start: 0 };

/**
 * The ticks of the throughput axis, in msg/s. The axis shifts from its usual range only as far as needed to include
 * `rate` and ten times `rate`, so that it mostly stays still while the user drags the throughput slider.
 */
function listRateTicks(rate: number): readonly number[] {
  const { seconds, start } = choosePeriod(rate);
  const exponent = Math.log10(rate * seconds);
  const first = Math.max(Math.min(start, Math.floor(exponent)), Math.ceil(exponent) + 1 - decades);
  return Array.from({ length: decades + 1 }, (_, index) => 10 ** (first + index) / seconds);
}

/** Powers of ten within a range, at most six. */
function listSizeTicks([least, most]: readonly [number, number]): readonly number[] {
  const [low, high] = [Math.ceil(Math.log10(least)), Math.floor(Math.log10(most))];
  const stride = Math.ceil((high - low + 1) / 6);
  return Array.from({ length: Math.floor((high - low) / stride) + 1 }, (_, index) => 10 ** (low + index * stride));
}

function scaleTo(ticks: readonly number[], isUpward = false): (value: number) => string {
  const scale = scaleLogarithmically(Math.min(...ticks), Math.max(...ticks));
  return (value) => toPercent(isUpward ? 1 - scale(value) : scale(value));
}

const printRate = (rate: number): string => printEstimate(Number(rate.toPrecision(3)), 'msg/s');
const printTick = (rate: number): string => rate.toLocaleString('en', { notation: 'compact' }).replace('K', 'k');

/** The line of one design. `style` numbers its CSS class, and is 0 for the design that the report advises. */
interface Series {
  readonly row: LabelledRow;
  readonly style: number;
  readonly sizes: SizeCurve;
}

const listSizes = ({ sizes }: Series): readonly number[] => sizes.flatMap((size) => size || []);

/**
 * Leaves out a line that stays below all those that grow with the rate, such as that of stored offsets. Its few kB would
 * stretch the axis, and press the other lines together.
 */
function selectPlotted(series: readonly Series[]): readonly Series[] {
  const growing = series.map(listSizes).filter((sizes) => Math.max(...sizes) > 10 * Math.min(...sizes));
  const least = growing.length === 0 ? 0 : Math.min(...growing.flat());
  return series.filter((each) => Math.max(...listSizes(each)) >= least);
}

function describeChanges([first, ...changes]: readonly DesignChange[], isFixed: boolean): string {
  const scope = isFixed ? 'With the fix, the' : 'The';
  if (changes.length === 0) return `${scope} recommendation is the same at every rate shown.`;
  const later = changes.map(({ rate, recommended }) => `to ${recommended} at about ${printRate(rate)}`);
  return `${scope} recommendation changes from ${first?.recommended ?? ''} ${later.join(', and ')}.`;
}

/** The caption that says what the lines assume, and why a line may stop early. */
const describeLines = (series: readonly Series[], plotted: readonly Series[]): string =>
  [
    plotted.length < series.length && 'A design without a line is too small to draw.',
    series.some(({ row }) => row.figures.window) && "Each line keeps today's window, unless a backlog needs more.",
    series.some(({ sizes }) => sizes.includes(undefined)) && 'A line stops where it exceeds a limit of the store.',
  ]
    .filter(Boolean)
    .join(' ');

/**
 * A legend entry, with the design's size at the current throughput. The size is a button that shows its calculation,
 * unless it comes from another plan than `plan`. A bar compares it with the `largest` size, because the logarithmic axis
 * puts the lines of similar sizes on top of each other.
 */
function renderEntry(plan: Plan, { row, style }: Series, largest: number, isPlotted: boolean): Html {
  const { size } = row.figures;
  return html`<li class="series series-${style}">
    <svg aria-hidden="true">${isPlotted ? html`<line y1="50%" x2="100%" y2="50%" />` : undefined}</svg>
    <span>${sentenceCase(row.label)}</span>
    <span>${textHtml(plan, printHeadline(size && row.plan !== plan ? { ...size, metrics: [] } : size))}</span>
    <svg class="share" aria-hidden="true">
      <rect width="${toPercent((size?.value ?? 0) / largest)}" height="100%" />
    </svg>
  </li>`;
}

/** The coordinates are percentages, so that the drawing fills any width and its text keeps its size. */
function renderPlot(
  series: readonly Series[],
  rates: readonly number[],
  changes: readonly DesignChange[],
  now: number,
): Html {
  const [rateTicks, period] = [listRateTicks(now), choosePeriod(now)];
  const all = series.flatMap(listSizes);
  // The range includes a tick even if all sizes are equal.
  const range = [Math.min(...all) / 2, Math.max(1.5 * Math.max(...all), 6 * Math.min(...all))] as const;
  const [x, y] = [scaleTo(rateTicks), scaleTo(range, true)];
  const renderSeries = ({ row, style, sizes }: Series): Html => {
    const segments = rates.flatMap((rate, at) => {
      const [next, from, to] = [rates[at + 1], sizes[at], sizes[at + 1]];
      return next && from && to ? html`<line x1="${x(rate)}" y1="${y(from)}" x2="${x(next)}" y2="${y(to)}" />` : [];
    });
    return html`<g class="series series-${style}">
      ${segments}<circle cx="${x(now)}" cy="${y(row.figures.size?.value ?? 0)}" r="4" />
    </g>`;
  };
  // Labels of close thresholds would overlap, and the caption has them all.
  const [nearest] = changes.toSorted((a, b) => Math.abs(Math.log(a.rate / now)) - Math.abs(Math.log(b.rate / now)));
  const renderMarker = (kind: string, rate: number, height: number, label?: string): Html => {
    const place = Math.log10(rate / (rateTicks[0] ?? 1)) / decades;
    // A label points away from the other marker where it has room.
    const isRight = place > 0.52 || (place > 0.42 && rate < Math.max(now, nearest?.rate ?? 0));
    return html`<g class="${kind}">
      <line x1="${x(rate)}" x2="${x(rate)}" y1="${height - 10}" y2="100%" />
      ${label && html`<text x="${x(rate)}" y="${height}" dx="${isRight ? -5 : 5}" text-anchor="${isRight ? 'end' : 'start'}">${label}</text>`}
    </g>`;
  };
  return html`<div class="plot">
    <svg role="img" aria-label="Size by throughput on logarithmic axes. The list below has the sizes at your rate.">
      ${listSizeTicks(range).map(
        (tick) =>
          html`<line class="tick" x2="100%" y1="${y(tick)}" y2="${y(tick)}" />
            <text x="-6" y="${y(tick)}" dy="0.3em" text-anchor="end">${printEstimate(tick, 'B')}</text>`,
      )}
      ${rateTicks.map((tick) => html`<text x="${x(tick)}" y="100%" dy="1.5em" text-anchor="middle">${printTick(tick * period.seconds)}</text>`)}
      <text x="50%" y="100%" dy="2.8em" text-anchor="middle">messages per ${period.name}</text>
      ${renderMarker('now', now, -22, `Now: ${printEstimate(now, 'msg/s')}`)}
      ${changes.map((change) => renderMarker('change', change.rate, -6, change === nearest ? `Change at ${printRate(change.rate)}` : undefined))}
      ${series.map(renderSeries)}
    </svg>
  </div>`;
}

/**
 * The size of each row of the comparison by throughput. Empty if none stores anything.
 * @param isDraft leaves out the rates at which the recommendation changes, which take many plans to find
 */
export function renderSizeChart(
  stated: Plan,
  { plan, rows, comparison: { toBuild } }: FullAnswer,
  isDraft = false,
): Html {
  const rate = quantity(plan.profile, 'workload.throughput');
  const drawn = rows.filter(({ figures }) => (figures.size?.value ?? 0) > 0);
  if (!rate || drawn.length === 0) return html``;
  const steps = listRateTicks(rate).flatMap((tick, index) => (index === 0 ? tick : [tick / 5, tick / 2, tick]));
  const rates = [...new Set([...steps, rate])].toSorted((a, b) => a - b);
  const curves = traceSizes(drawn, rates);
  const isAdvised = ({ figures }: LabelledRow): number => Number(figures === toBuild?.figures);
  const byStyle = drawn.toSorted((one, other) => isAdvised(other) - isAdvised(one));
  const series = drawn.map((row, at) => ({ row, style: byStyle.indexOf(row), sizes: curves[at] ?? [] }));
  const recommended = isDraft ? [] : traceRecommendation(plan.profile, rates);
  const plotted = selectPlotted(series);
  const largest = Math.max(...drawn.map(({ figures }) => figures.size?.value ?? 0));
  return html`${renderPlot(plotted, rates, recommended.slice(1), rate)}
    <ul class="legend">
      ${series.map((each) => renderEntry(plan, each, largest, plotted.includes(each)))}
    </ul>
    <p>
      ${isDraft ? 'Calculating at which rates the recommendation changes…' : describeChanges(recommended, stated.corrected !== undefined)}
      <span class="aside">${describeLines(series, plotted)}</span>
    </p>`;
}

import { scaleLinear, scaleLog, scaleUtc } from 'd3-scale';
import { area, line } from 'd3-shape';
import type { ObserveDocument } from '../document.ts';
import { printSignificant } from '../../../units/index.ts';
import { type Html, html } from '../../../report/html/markup.ts';

/**
 * The dimensions of a chart. Each chart is drawn for a wide and for a narrow screen, so that its labels keep their
 * size, and the style sheet shows one of the two.
 */
class Frame {
  readonly name: 'wide' | 'narrow';
  readonly width: number;
  readonly height: number;
  /** The SVG coordinates of the left and right end of the x axis. */
  readonly across: [number, number];
  /** The SVG coordinates of the bottom and top of the y axis. */
  readonly upwards: [number, number];

  constructor(name: Frame['name'], width: number, height: number) {
    this.name = name;
    this.width = width;
    this.height = height;
    this.across = [56, width - 14];
    this.upwards = [height - 30, 14];
  }
}

const frames = [new Frame('wide', 760, 250), new Frame('narrow', 350, 200)];

const printRate = (value: number): string => printSignificant(value, 'share', 2);

interface Tick {
  /** The SVG coordinate along the axis. */
  readonly at: number;
  readonly text: string;
}

interface Drawing {
  readonly xTicks: readonly Tick[];
  readonly yTicks: readonly Tick[];
  readonly content: Html;
}

/** Renders a chart with its axes, its caption and a description for screen readers. */
const renderChart = (title: string, description: string, draw: (frame: Frame) => Drawing): Html =>
  html`<figure>
    <figcaption>${title}</figcaption>
    ${frames.map((frame) => {
      const { name, width, height, across, upwards } = frame;
      const { xTicks, yTicks, content } = draw(frame);
      return html`<svg class="${name}" viewBox="0 0 ${width} ${height}" role="img" aria-label="${description}">
        ${yTicks.map(
          ({ at, text }) =>
            html`<line class="grid" x1="${across[0]}" x2="${across[1]}" y1="${at}" y2="${at}" />
              <text x="${across[0] - 8}" y="${at + 4}" text-anchor="end">${text}</text>`,
        )}
        ${content}
        <line class="axis" x1="${across[0]}" x2="${across[1]}" y1="${upwards[0]}" y2="${upwards[0]}" />
        ${xTicks.map(({ at, text }) => html`<text x="${at}" y="${height - 10}" text-anchor="middle">${text}</text>`)}
      </svg>`;
    })}
  </figure>`;

const durationLabels: readonly (readonly [seconds: number, text: string])[] = [
  [1, '1 s'],
  [10, '10 s'],
  [60, '1 min'],
  [600, '10 min'],
  [3600, '1 h'],
  [21_600, '6 h'],
  [86_400, '1 d'],
  [259_200, '3 d'],
  [604_800, '7 d'],
  [2_592_000, '30 d'],
  [31_536_000, '1 y'],
];

/** The minimum distance between axis labels, in SVG units, so that they do not overlap. */
const minTickSpacing = 42;

function listDurationTicks(scale: (seconds: number) => number, last: number): readonly Tick[] {
  const ticks: Tick[] = [];
  for (const [seconds, text] of durationLabels) {
    const at = scale(seconds);
    if (seconds <= last && at - (ticks.at(-1)?.at ?? -Infinity) >= minTickSpacing) ticks.push({ at, text });
  }
  return ticks;
}

/**
 * Charts the rate of missed duplicates (`escaping`) by window length, with its 95% confidence interval and a marker at
 * the user's `--window`.
 */
export function windowChartHtml({ curve, window }: ObserveDocument): Html {
  const last = curve.at(-1)?.seconds ?? 1;
  const maxValue = Math.max(...curve.map(({ escaping }) => escaping.high));
  return renderChart(
    'Missed duplicates per message, by window length',
    `Falls from ${printRate(curve[0]?.escaping.likely ?? 0)} at one second to ${printRate(curve.at(-1)?.escaping.likely ?? 0)}; the table has the numbers`,
    ({ across, upwards }) => {
      const x = scaleLog([1, Math.max(last, 2)], across);
      const y = scaleLinear([0, maxValue], upwards).nice(4);
      const areaPath = area<ObserveDocument['curve'][number]>(
        ({ seconds }) => x(seconds),
        ({ escaping }) => y(escaping.low),
        ({ escaping }) => y(escaping.high),
      )([...curve]);
      const linePath = line<ObserveDocument['curve'][number]>(
        ({ seconds }) => x(seconds),
        ({ escaping }) => y(escaping.likely),
      )([...curve]);
      return {
        xTicks: listDurationTicks(x, last),
        yTicks: y.ticks(4).map((at) => ({ at: y(at), text: printRate(at) })),
        content: html`<path class="band" d="${areaPath ?? ''}" /><path class="curve" d="${linePath ?? ''}" />${
            window === null || window < 1 || window > last ? undefined : renderMarker(x(window), across, upwards)
          }`,
      };
    },
  );
}

/** A vertical line at the user's window, labelled on the side that has room. */
function renderMarker(at: number, across: Frame['across'], upwards: Frame['upwards']): Html {
  const isLeft = at > across[1] - 90;
  return html`<line class="marker" x1="${at}" x2="${at}" y1="${upwards[1]}" y2="${upwards[0]}" />
    <text
      class="marked"
      x="${isLeft ? at - 6 : at + 6}"
      y="${upwards[1] + 10}"
      text-anchor="${isLeft ? 'end' : 'start'}"
      >your window</text
    >`;
}

/**
 * A histogram of duplicate delays, with one bar per doubling. The first bar also includes all shorter delays, and the
 * last bar all longer ones.
 */
export function delayChart({ curve, duplicates: { share: all } }: ObserveDocument): Html {
  const first = curve[0]?.seconds ?? 1;
  const last = curve.at(-1)?.seconds ?? first;
  // The rate of duplicates that arrive later than each bar boundary. A bar is the difference between two of these.
  const laterRates = [all.likely, ...curve.map(({ escaping }) => escaping.likely), 0];
  const boundaries = [first / 2, ...curve.map(({ seconds }) => seconds), 2 * last];
  const columns = boundaries.slice(1).map((to, index) => ({
    from: boundaries[index] ?? 0,
    to,
    duplicates: Math.max(0, (laterRates[index] ?? 0) - (laterRates[index + 1] ?? 0)),
  }));
  const maxValue = Math.max(...columns.map(({ duplicates }) => duplicates), 1e-9);
  const largest = columns.find(({ duplicates }) => duplicates === maxValue);
  return renderChart(
    'Duplicates per message, by delay (the last bar includes all longer delays)',
    `The most common delay is ${printSignificant(largest?.from ?? 0, 's', 2)} to ${printSignificant(largest?.to ?? 0, 's', 2)} after the original`,
    ({ across, upwards }) => {
      const x = scaleLog([first / 2, 2 * last], across);
      const y = scaleLinear([0, maxValue], upwards).nice(4);
      return {
        xTicks: listDurationTicks(x, last),
        yTicks: y.ticks(4).map((at) => ({ at: y(at), text: printRate(at) })),
        content: html`${columns.map(({ from, to, duplicates }) =>
          renderBar('column', x(from) + 1, Math.max(x(to) - x(from) - 2, 1), y(duplicates), upwards),
        )}`,
      };
    },
  );
}

const renderBar = (name: string, at: number, width: number, top: number, [floor]: Frame['upwards']): Html =>
  top >= floor
    ? html``
    : html`<rect
        class="${name}"
        x="${roundCoordinate(at)}"
        width="${roundCoordinate(width)}"
        y="${roundCoordinate(top)}"
        height="${roundCoordinate(floor - top)}"
      />`;

/** Rounds an SVG coordinate to two decimals. More precision would not be visible. */
const roundCoordinate = (value: number): number => Math.round(100 * value) / 100;

/** Charts duplicates per hour, and highlights the hours with bursts. */
export function hoursChart({ hours, to }: ObserveDocument): Html {
  const maxValue = Math.max(...hours.map(({ duplicates }) => duplicates), 1);
  const bursts = hours.filter(({ isBurst }) => isBurst).length;
  return renderChart(
    `Duplicates per hour (UTC)${bursts === 0 ? '' : ', hours with bursts in red'}`,
    `${bursts} of ${hours.length} hours have bursts; the largest has ${maxValue.toLocaleString('en')} duplicates`,
    ({ across, upwards, width }) => {
      const x = scaleUtc([new Date(hours[0]?.from ?? to), new Date(to)], across);
      const y = scaleLinear([0, maxValue], upwards).nice(4);
      const step = (across[1] - across[0]) / Math.max(hours.length, 1);
      return {
        xTicks: x
          .ticks(width / 110)
          .map((at) => ({ at: x(at), text: printTimeTick(at) }))
          .filter(({ at }) => at < across[1] - 10),
        yTicks: y
          .ticks(4)
          .filter((at) => Number.isInteger(at))
          .map((at) => ({ at: y(at), text: at.toLocaleString('en') })),
        content: html`${hours.map(({ from, duplicates, isBurst }) =>
          renderBar(isBurst ? 'burst' : 'column', x(new Date(from)), Math.max(step - 0.5, 0.5), y(duplicates), upwards),
        )}`,
      };
    },
  );
}

/** An axis label: the date at midnight UTC, and otherwise the time of day. */
const printTimeTick = (time: Date): string =>
  time.getUTCHours() === 0 && time.getUTCMinutes() === 0
    ? time.toLocaleDateString('en', { month: 'short', day: 'numeric', timeZone: 'UTC' })
    : time.toISOString().slice(11, 16);

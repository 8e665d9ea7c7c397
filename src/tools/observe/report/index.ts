import { plot } from 'asciichart';
import type { ObserveDocument } from '../document.ts';
import { printSignificant } from '../../../units/index.ts';
import { markdownSections } from '../../../report/markdown/blocks.ts';
import { renderSection } from '../../../report/text/blocks.ts';
import { type Layout, wrap } from '../../../report/text/wrap.ts';
import { observeSections, observeTitle } from './sections.ts';
import { printJson } from '../../../report/json.ts';

/** The dimensions of the chart, in terminal lines and columns. */
const height = 8;
const indent = 2;
const maxWidth = 100;

/**
 * A terminal chart of missed duplicates per message (`escaping`) by window length, with a marker at the user's
 * `--window`. Returns no lines if there is nothing to plot.
 */
export function windowChart({ curve, window }: ObserveDocument, { width }: Layout): readonly string[] {
  const maxRate = Math.max(...curve.map(({ escaping }) => escaping.likely));
  const [first] = curve;
  const last = curve.at(-1);
  if (first === undefined || last === undefined || first === last || maxRate <= 0) return [];
  const label = (value: number): string => printSignificant(Math.max(value, 0), 'share', 3);
  const gutter = Math.max(...Array.from({ length: height + 1 }, (_, row) => label((maxRate * row) / height).length));
  const columns = Math.max(20, Math.min(width, maxWidth) - indent - gutter - 3);
  // The window length doubles from each point of `curve` to the next, so even spacing gives a logarithmic axis.
  const points = Array.from({ length: columns }, (_, column) => {
    const position = (column * (curve.length - 1)) / (columns - 1);
    const from = curve[Math.floor(position)]?.escaping.likely ?? 0;
    const to = curve[Math.ceil(position)]?.escaping.likely ?? from;
    return from + (to - from) * (position % 1);
  });
  const chart = plot(points, {
    height,
    min: 0,
    max: maxRate,
    offset: 2,
    format: (value) => label(value).padStart(gutter),
  });
  const margin = ' '.repeat(indent + gutter + 1);
  const columnOf = (seconds: number): number =>
    Math.round(((columns - 1) * Math.log(seconds / first.seconds)) / Math.log(last.seconds / first.seconds));
  const isInside = window !== null && window >= first.seconds && window <= last.seconds;
  return [
    ...chart.split('\n').map((line) => (' '.repeat(indent) + line).trimEnd()),
    ...(isInside ? [margin + renderMarker('your window', columnOf(window), columns)] : []),
    margin + renderAxis(columns, columnOf, last.seconds),
    ...wrap('missed duplicates per message, by window length', width, margin.length),
  ];
}

/** An arrow that points up at `column`, labelled on the side that has room. */
const renderMarker = (label: string, column: number, columns: number): string =>
  column + label.length + 2 > columns ? `${label} ▲`.padStart(column + 1) : `${' '.repeat(column)}▲ ${label}`;

const ticks: readonly (readonly [seconds: number, text: string])[] = [
  [1, '1 s'],
  [10, '10 s'],
  [60, '1 min'],
  [600, '10 min'],
  [3600, '1 h'],
  [21_600, '6 h'],
  [86_400, '1 d'],
  [604_800, '7 d'],
  [2_592_000, '30 d'],
  [31_536_000, '1 y'],
];

/** The labels of the x axis, omitting any that would overlap. The axis starts at 1.023 s, the curve's first window. */
function renderAxis(columns: number, columnOf: (seconds: number) => number, last: number): string {
  let line = '';
  for (const [seconds, text] of ticks) {
    const column = columnOf(Math.max(seconds, 1.023));
    if (seconds > last || column + text.length > columns || (line !== '' && column <= line.length)) continue;
    line = line.padEnd(column) + text;
  }
  return line;
}

/** The renderers of the `observe` report, by output format. Each output ends with a newline. */
export const observeFormats = {
  text: (document, layout) => {
    const { lead, setAside, window, rest } = observeSections(document);
    const parts = [
      [layout.color.bold(observeTitle(document))],
      ...lead.map((section) => renderSection(section, layout)),
      windowChart(document, layout),
      ...[...setAside, window, ...rest].map((section) => renderSection(section, layout)),
    ];
    return `${parts
      .filter((lines) => lines.length > 0)
      .map((lines) => lines.join('\n'))
      .join('\n\n')}\n`;
  },
  json: printJson,
  markdown: (document) => {
    const { lead, setAside, window, rest } = observeSections(document);
    return markdownSections(observeTitle(document), [...lead, ...setAside, window, ...rest]);
  },
} as const satisfies Record<string, (document: ObserveDocument, layout: Layout) => string>;

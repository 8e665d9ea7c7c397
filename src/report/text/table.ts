import type { ChalkInstance } from 'chalk';
import Drawing from 'cli-table3';
import { type Piece, printTable, type Table } from '../content.ts';
import { displayWidth, type Layout, measureWords, linesOf, toSingleLine, type Word, wordsOf, wrap } from './wrap.ts';

/** Spaces between two columns. */
const gap = 2;
/** The width to which a label column may shrink. A label that does not fit is printed on a line above its row. */
const minLabelWidth = 14;
const minProseWidth = 24;

type Words = readonly Word[];

interface FittedColumn {
  readonly width: number;
  readonly align: 'left' | 'right';
}

/**
 * Renders a table for a terminal. Optional columns that do not fit are dropped, and cells wrap if necessary. If the
 * table is still too wide, each row prints as its first cell with the other cells below it. A `title` replaces the
 * first column's header, and the rows are indented below it.
 */
export function renderTable(table: Table, { width, color }: Layout, indent: number, title?: string): string[] {
  const printed = printTable(table);
  const heads = printed.heads.map((head, index) =>
    title !== undefined && index === 0 ? colorWords(title, color.bold) : colorWords(head, color.dim),
  );
  // In a row that starts with an arrow, the arrow takes the place of the indent.
  const isIndented = (label: readonly Piece[]): boolean => title !== undefined && !hasArrow(label);
  const rows = printed.rows.map((row) =>
    row.map((pieces, index) => [...(index === 0 && isIndented(pieces) ? rowIndent : []), ...wordsOf(pieces, color)]),
  );
  const omitted = listOmitted(table, heads, rows, width - indent);
  if (omitted.length > 0) {
    const isKept = (_: unknown, index: number): boolean => !omitted.includes(index);
    const narrower = {
      ...table,
      columns: table.columns.filter(isKept),
      rows: table.rows.map((row) => row.filter(isKept)),
    };
    return renderTable(narrower, { width, color }, indent, title);
  }
  const columns = fitColumns(table, heads, rows, width - indent, title !== undefined);
  if (columns === undefined) {
    const head = title === undefined ? [] : [color.bold(title)];
    return [
      ...head,
      ...rows.flatMap((row) => renderStackedRow(row, printed.heads, width, indent, title === undefined ? 2 : 4)),
    ];
  }
  const labelWidth = isLabelled(table) ? (columns[0]?.width ?? 0) : Infinity;
  const body = rows.flatMap(([label = [], ...cells]) => {
    if (measureWords(label) <= labelWidth) return [[label, ...cells]];
    // A long label goes above its row, so that the numbers stay aligned.
    return [[label], [[], ...cells]];
  });
  const head = heads.every((words) => words.length === 0) ? [] : [heads];
  return draw([...head, ...body], columns, title !== undefined).map((line) => (' '.repeat(indent) + line).trimEnd());
}

const hasArrow = ([first]: readonly Piece[]): boolean => first?.text === '→ ';

/** Indents a row by two characters: this blank word and the space that follows every word. */
const rowIndent: Words = [{ shown: ' ', width: 1 }];

const colorWords = (text: string, paint: ChalkInstance): Words =>
  wordsOf([{ kind: 'words', text }], paint).map(({ shown, width }) => ({ shown: paint(shown), width }));

/**
 * Draws rows in columns without borders. A row with only one cell spans all columns. With `isTitled`, the header row is
 * aligned at the bottom, so that the title stays directly above the rows if another header wraps.
 */
function draw(rows: readonly (readonly Words[])[], columns: readonly FittedColumn[], isTitled: boolean): string[] {
  const drawing = new Drawing({
    chars: noBorders,
    // By default, cli-table3 colours headers red and borders grey, even if the output is piped.
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 0 },
    colWidths: columns.map(({ width }) => width),
    colAligns: columns.map(({ align }) => align),
  });
  // The width of a cell that spans all columns. cli-table3 counts each gap between them as one character.
  const spanWidth = sum(columns.map(({ width }) => width)) + columns.length - 1;
  // Each line is a row of its own, because cli-table3 takes cubic time in the number of lines of a cell.
  for (const row of rows) {
    if (row.length > 1) {
      const cells = columns.map(({ width }, index) => linesOf(row[index] ?? [], width));
      const height = Math.max(...cells.map(({ length }) => length));
      const isAtBottom = isTitled && row === rows[0];
      for (let at = 0; at < height; at++)
        drawing.push(cells.map((lines) => lines.at(isAtBottom ? at - height : at) ?? ''));
      continue;
    }
    const [words = []] = row;
    const inset = measureWords(words) > spanWidth ? hangingIndent : '';
    for (const [at, line] of linesOf(words, spanWidth - inset.length).entries())
      drawing.push([{ content: at === 0 ? line : inset + line, colSpan: columns.length, hAlign: 'left' }]);
  }
  return drawing.toString().split('\n');
}

/** The indent of the continuation lines of a cell that spans all columns. */
const hangingIndent = '    ';

const noBorders = {
  top: '',
  'top-mid': '',
  'top-left': '',
  'top-right': '',
  bottom: '',
  'bottom-mid': '',
  'bottom-left': '',
  'bottom-right': '',
  left: '',
  'left-mid': '',
  mid: '',
  'mid-mid': '',
  right: '',
  'right-mid': '',
  middle: ' '.repeat(gap),
} as const;

/** Whether the first column holds row labels, which is assumed if every other column is right-aligned or prose. */
const isLabelled = ({ columns }: Table): boolean =>
  columns.slice(1).every(({ align, prose }) => align === 'right' || prose);

const measureLongestWord = (words: Words): number => Math.max(0, ...words.map(({ width }) => width));

/** The indexes of the optional columns to drop, because they would make a row wrap. Headers are allowed to wrap. */
function listOmitted(
  { columns }: Table,
  heads: readonly Words[],
  rows: readonly (readonly Words[])[],
  width: number,
): readonly number[] {
  const priorities = columns.map(({ priority = Infinity }, index) => ({ priority, index }));
  const omitted: number[] = [];
  let spare = width + gap;
  for (const { priority, index } of priorities.toSorted((one, other) => other.priority - one.priority)) {
    const needed =
      gap + Math.max(measureLongestWord(heads[index] ?? []), ...rows.map((row) => measureWords(row[index] ?? [])));
    if (needed > spare && priority < Infinity) omitted.push(index);
    else spare -= needed;
  }
  return omitted;
}

/**
 * Divides `width` among the columns; undefined if even their minimum widths do not fit. For each column, `narrowest`
 * starts as the minimum width and grows as spare width is assigned. `body` is the width at which no cell wraps, and
 * `natural` the width at which the header does not wrap either.
 */
function fitColumns(
  table: Table,
  heads: readonly Words[],
  rows: readonly (readonly Words[])[],
  width: number,
  isTitled: boolean,
): FittedColumn[] | undefined {
  const sizes = table.columns.map(({ align, prose = false }, index) => {
    const cells = rows.map((row) => row[index] ?? []);
    const head = heads[index] ?? [];
    const natural = Math.max(0, measureWords(head), ...cells.map(measureWords));
    const unbreakable = prose
      ? Math.min(natural, minProseWidth)
      : Math.max(measureLongestWord(head), ...cells.map(measureLongestWord));
    const narrowest = index === 0 && isLabelled(table) ? Math.min(minLabelWidth, natural) : unbreakable;
    return { align, prose, narrowest, natural, body: Math.max(0, ...cells.map(measureWords)) };
  });
  let spare = width - gap * (sizes.length - 1) - sum(sizes.map(({ narrowest }) => narrowest));
  if (spare < 0) return undefined;
  // A narrow label column adds a line to each row, but a wrapped header adds only one. So widen the label column first.
  const [label] = isLabelled(table) ? sizes : [];
  if (label !== undefined && label.natural - label.narrowest <= spare) {
    spare -= label.natural - label.narrowest;
    label.narrowest = label.natural;
  }
  // Unwrap cells before headers. Start with the columns that need least, so that one long cell does not wrap the rest.
  for (const goal of ['body', 'natural'] as const) {
    const measureShortfall = (size: (typeof sizes)[number]): number => Math.max(0, size[goal] - size.narrowest);
    const nonProseColumns = sizes
      .filter(({ prose }) => !prose)
      .toSorted((one, other) => measureShortfall(one) - measureShortfall(other));
    // If some header must wrap anyway, widening the other headers saves no line.
    if (goal === 'natural' && isTitled && sum(nonProseColumns.map(measureShortfall)) > spare) break;
    for (const [at, size] of nonProseColumns.entries()) {
      const added = Math.min(measureShortfall(size), Math.floor(spare / (nonProseColumns.length - at)));
      size.narrowest += added;
      spare -= added;
    }
  }
  // Prose gets the width that the other columns leave.
  return sizes.map(({ align, prose, narrowest, natural }) => ({
    align,
    width: prose ? Math.min(natural, narrowest + spare) : narrowest,
  }));
}

/** The fallback for a table that is too wide: a row's first cell, with "header: value · header: value" below it. */
function renderStackedRow(
  [first = [], ...others]: readonly Words[],
  [, ...heads]: readonly string[],
  width: number,
  indent: number,
  inset: number,
) {
  const details = others.flatMap((words, index): Words => {
    if (words.length === 0) return [];
    const head = toSingleLine(heads[index] ?? '');
    const label = head === '' ? [] : [{ shown: `${head}:`, width: displayWidth(head) + 1 }];
    return [{ shown: '·', width: 1 }, ...label, ...words];
  });
  return [...wrap(first, width, indent), ...wrap(details.slice(1), width, indent + inset)];
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

// Builds the comparison table of a summary. The design to build is the user's own if it is correct, and
// otherwise the recommended one.
import {
  type ComparedDesign,
  type DesignComparison,
  designOf,
  findResources,
  hasTable,
  type HeadlineFigure,
  isPartitioned,
  isQueue,
  listRivals,
  metricOf,
  needsEventTime,
  type Plan,
  toFigure,
  usesWindow,
  measureConsumerOutbox,
} from '../../model/index.ts';
import { isFromPreset, isStated, isUserEntered, joinWords, namePartition, quantity } from '../../model/inputs.ts';
import { printEstimate, SECONDS } from '../../units/index.ts';
import { type Cell, plainText, printTable, type Table, type TableColumn } from '../content.ts';
import { listHeadlineColumns, printExpense, printHeadline } from '../headline.ts';
import { listRowDetails } from '../sections/row-details.ts';
import { omitUndefined } from '../template.ts';
import { type Depth, form, formWidth } from './form.ts';
import { type Comparison, labelLine, type LabelledLine } from './parts.ts';
import { boundsMerge } from './sizes.ts';
import { explainWriteUnits, listWriteUnits } from './write-units.ts';

const arrow = '→ ';

/**
 * The name of a design in the table. That of a partitioned inbox is shortened, so that the last column fits the screen.
 */
export const labelRow = (row: ComparedDesign): string =>
  isPartitioned(row) && !row.isFilter ? 'partitioned inbox' : row.name;

/** A row with the words of its first cell, without the arrow. */
export interface LabelledRow extends ComparedDesign {
  readonly label: string;
}

/** The row with the dedup window that the user entered. Undefined if the design to build has that window too. */
export function findTypedRow(stated: Plan, { rows, toBuild }: DesignComparison): ComparedDesign | undefined {
  const hasWindow = ({ design, plan }: ComparedDesign): boolean =>
    usesWindow(design) && quantity(plan.profile, 'inbox.window') === quantity(stated.profile, 'inbox.window');
  return isUserEntered(stated.profile.inputs.get('inbox.window')) && !(toBuild && hasWindow(toBuild))
    ? rows.find(hasWindow)
    : undefined;
}

/**
 * Selects up to `most` rows in this priority: the design to build, what the user has or asked for, the row that the text
 * mentions (`named`), and then the others. The result lists inboxes first.
 */
function selectRows(
  stated: Plan,
  comparison: DesignComparison,
  most: number,
  named?: ComparedDesign,
): readonly ComparedDesign[] {
  const { rows, toBuild } = comparison;
  const ranked = new Set([
    ...omitUndefined([
      toBuild,
      ...rows.filter(({ isOwn, isFilter }) => isOwn || isFilter),
      findTypedRow(stated, comparison),
      named,
    ]),
    ...listRivals(comparison).slice(0, 1),
    ...rows.filter(({ isRecommended }) => isRecommended),
    ...rows,
  ]);
  const selected = [...ranked].slice(0, most);
  const isInbox = ({ design }: ComparedDesign): number => Number(hasTable(design, 'keys'));
  return rows.filter((row) => selected.includes(row)).toSorted((one, other) => isInbox(other) - isInbox(one));
}

/**
 * The prefix of a row's label. It marks the design to build, the user's own, and rows that differ in having the fixes.
 */
function introduce(row: ComparedDesign, { rows, toBuild }: DesignComparison): string {
  const isOwnFixed = rows.some(({ isOwn, isFixed }) => isOwn && !isFixed);
  if (row === toBuild) return arrow;
  if (row.isOwn) return isOwnFixed && row.isFixed ? 'fixed: ' : 'yours: ';
  if ((row.isFixed === toBuild?.isFixed || isOwnFixed) && !row.isFilter) return '';
  // "as stated" is only for a window or filter that the user gave. Whatever the planner chose is labelled "as is".
  const { profile } = row.plan;
  const isGiven = usesWindow(row.design) && isStated(profile, 'inbox.window') && !isFromPreset(profile, 'inbox.window');
  return isGiven || row.isFilter ? 'as stated: ' : 'as is: ';
}

function writeLabel(row: ComparedDesign, stated: Plan, comparison: DesignComparison, isBrief: boolean): Cell {
  const hourly = isBrief ? 'inbox, hourly' : `hourly ${labelRow(row)}`;
  const usual = isBrief ? labelRow(row).replace('inbox table with', 'inbox with') : labelRow(row);
  const [prefix, name] = [introduce(row, comparison), row.interval === SECONDS.hour && !row.isFilter ? hourly : usual];
  // A table that is never cleaned keeps growing, so the label says that its size is the one after a year.
  if (row.figures.size?.grows) return [prefix, `${name} in a year`];
  const window = prefix === '' && row === findTypedRow(stated, comparison) && quantity(stated.profile, 'inbox.window');
  return window ? `${name}, your ${printEstimate(window, 's')}` : [prefix, name];
}

/** The suffix of a metric that is not a total, such as "/30 d". It is abbreviated, so that the last column fits. */
function printBasis({ basis, unit }: HeadlineFigure, partition: string): string {
  if (basis === 'per partition') return unit === 'row' ? `/${partition}` : '/row';
  return basis === 'after 30 d' ? ` ${basis}` : basis === undefined ? '' : '/30 d';
}

const hasFlaw = ({ misses }: ComparedDesign, ...ids: readonly string[]): boolean =>
  misses.some(({ kind, id }) => kind === 'flaw' && ids.includes(id));

/**
 * Caveats on the duplicates that a design catches. If `limits` is true for a row, its "catches" cells get a `*`, and
 * `sentence` goes into the footnote. With `isOfResends`, the cell for replays gets no `*`.
 */
const provisos = [
  {
    sentence: 'Except in a crash, which can repeat or lose a message.',
    limits: (row: ComparedDesign) => hasFlaw(row, 'crash'),
  },
  { sentence: 'A filter also drops some new messages.', limits: ({ isFilter }: ComparedDesign) => isFilter === true },
  { sentence: "Only if a resend keeps the event's time.", limits: needsEventTime, isOfResends: true },
];

function nameFlaw(row: ComparedDesign): string | undefined {
  if (hasFlaw(row, 'impossible')) return 'unusable';
  return hasFlaw(row, 'unsafe') || (hasFlaw(row, 'loss') && !row.isFilter) ? 'unsafe' : undefined;
}

/** A "catches" cell: how late a duplicate can arrive, in `seconds`, and still be caught. */
function printReach(row: ComparedDesign, seconds: number, isOfResends: boolean, within = ''): string {
  const flaw = nameFlaw(row);
  if (flaw !== undefined) return flaw;
  if (seconds === 0) return 'none';
  if (Number.isNaN(seconds)) return 'unknown';
  const isMarked = provisos.some((each) => each.limits(row) && (isOfResends || each.isOfResends !== true));
  return `${seconds === Infinity ? 'all' : within + printEstimate(seconds, 's')}${isMarked ? '*' : ''}`;
}

/** A queue has no replays, so one cell has whichever duplicate is caught for the shorter time. */
function printCatches(row: ComparedDesign, isOnQueue: boolean): readonly string[] {
  const { replays, resends } = row.reach;
  if (!isOnQueue) return [printReach(row, replays, false), printReach(row, resends, true)];
  if (resends === 0 && replays > 0) return ['redeliveries'];
  return [printReach(row, Math.min(replays, resends), true, 'within ')];
}

function tabulate(
  title: string,
  rows: readonly ComparedDesign[],
  stated: Plan,
  comparison: DesignComparison,
  isBrief: boolean,
): Table {
  const { load } = comparison;
  const units = listWriteUnits(rows);
  const ids = ['rows', 'size', ...(units && load !== 'bill' ? [] : [load])] as const;
  const columns = listHeadlineColumns(
    ids,
    rows.map(({ figures }) => figures),
  );
  const printFigures = (row: ComparedDesign): readonly Cell[] =>
    ids.map((id, at) => {
      // A dash would read as free.
      if (id === 'bill' && row.figures.bill === undefined) return 'unknown';
      if (id === 'iops' || id === 'bill') return printExpense(row, load);
      const { figures } = row;
      const figure = figures[id];
      // The label says when a growing table reaches its size.
      const isQualified = figure?.basis !== undefined || figure?.grows === true;
      const cell =
        columns[at]?.print(isQualified ? { [id]: toFigure(id, figure.value, figure.metrics) } : figures) ?? '';
      return isQualified ? [cell, printBasis(figure, namePartition(stated.profile))].flat() : cell;
    });
  const isOnQueue = isQueue(stated.profile);
  // Write units follow the size, because the bill follows from both.
  const addUnits = <Item>(items: readonly Item[], item: Item): readonly Item[] =>
    units ? items.toSpliced(2, 0, item) : items;
  return {
    kind: 'table',
    columns: [
      { head: title, align: 'left' },
      ...addUnits<TableColumn>(columns, { head: 'write units/s', align: 'right' }),
      ...(isOnQueue ? ['catches duplicates'] : ['catches replays', 'catches resends']).map(
        (head) => ({ head, align: 'right' }) as const,
      ),
    ],
    rows: rows.map((row, at) => [
      writeLabel(row, stated, comparison, isBrief),
      ...addUnits(printFigures(row), units?.[at] ?? ''),
      ...printCatches(row, isOnQueue),
    ]),
  };
}

/**
 * Whether the table fits the width of a summary. Headers after the first may wrap between words. The arrow is not
 * counted, because it takes the place of the gap before the first column.
 */
function fitsWidth(table: Table): boolean {
  const { heads, rows } = printTable(table);
  const widths = heads.map((head, at) =>
    Math.max(
      ...(at === 0 ? [head] : head.split(' ')).map(({ length }) => length),
      ...rows.map((row) => (row[at] ?? []).reduce((sum, { text }) => sum + (text === arrow ? 0 : text.length), 0)),
    ),
  );
  return widths.reduce((sum, width) => sum + width + 2, 0) <= formWidth;
}

/**
 * Cells in a summary do not wrap. A table that is too wide gets shorter labels or, failing that, loses the row count.
 */
function fitWidth(whole: Table, draw: (isBrief: boolean) => Table): Table {
  if (fitsWidth(whole)) return whole;
  const brief = draw(true);
  if (fitsWidth(brief)) return brief;
  const { columns, rows } = whole;
  return { kind: 'table', columns: columns.toSpliced(1, 1), rows: rows.map((row) => row.toSpliced(1, 1)) };
}

/** The messages per transaction of each row that writes, because batching lowers the load. */
const listBatches = (rows: readonly ComparedDesign[]): readonly (readonly [batch: number, label: string])[] =>
  rows
    .filter(({ figures }) => figures.writes)
    .map((row) => [findResources(row.plan, row.design)?.batch ?? 1, labelRow(row)]);

/** The title of the table. It names the batch that all rows share, and says if they all have the fix. */
function titleTable(rows: readonly ComparedDesign[], isFixed: boolean): string {
  const [batch = 1, ...others] = new Set(listBatches(rows).map(([size]) => size));
  if (isFixed) return 'Design, with the fix';
  return batch > 1 && others.length === 0 ? `Design, batches of ${batch}` : 'Design';
}

/** A footnote for batches that the title does not name. */
function explainBatches(rows: readonly ComparedDesign[], title: string): string | undefined {
  const batches = listBatches(rows);
  const sizes = [...new Set(batches.map(([size]) => size))];
  if (sizes.every((size) => size === 1) || title.includes('batches')) return undefined;
  const name = (size: number): string =>
    joinWords([...new Set(batches.flatMap(([each, label]) => (each === size ? label : [])))]);
  // The most common size needs no list of its rows.
  const count = (size: number): number => batches.filter(([each]) => each === size).length;
  const [usual, ...others] = sizes.toSorted((one, other) => count(other) - count(one));
  return `Messages per transaction: ${usual}${others.map((size) => `, but ${size} for ${name(size)}`).join('')}.`;
}

/** The consumer's outbox is the same under every design that can have it, so the labels do not name it. */
function describeIncludedOutbox(toBuild: ComparedDesign | undefined): string | undefined {
  const size = toBuild && measureConsumerOutbox(toBuild.plan, toBuild.design)?.size;
  return size && `The figures include the consumer outbox, which takes ${printEstimate(size.value, 'B')}.`;
}

/**
 * The designs side by side. Undefined if there is only one size to give.
 * @param named a row that the text below refers to
 * @param most the most rows of a summary
 */
export function tabulateDesigns(
  stated: Plan,
  fixed: Plan,
  comparison: DesignComparison,
  depth: Depth,
  named?: ComparedDesign,
  most: number = form.size.rows,
): (Comparison & { readonly rows: readonly LabelledRow[] }) | undefined {
  const isGrowing = designOf(stated.selected).tables.some(
    (table) => table.role !== 'outbox' && stated.figures.get(metricOf(table, 'bytes'))?.grows,
  );
  const isSummary = depth === 'summary';
  // If the design to build is a warehouse MERGE, its row already shows the user's window. Impossible designs, such as an
  // inbox with that window, are then left out unless they are the user's own.
  const hasMerge = comparison.toBuild !== undefined && boundsMerge(fixed, comparison.toBuild.design);
  const rows = selectRows(stated, comparison, isSummary ? most : Infinity, named).filter(
    (row) => row.isOwn || !(hasMerge && hasFlaw(row, 'impossible')),
  );
  const isSized = rows.some(({ figures }) => figures.size !== undefined) && fixed.figures.has('traffic.perSecond');
  if (rows.length === 0 || (!isGrowing && (rows.length < 2 || !isSized))) return undefined;
  const title = titleTable(rows, !isGrowing && rows.every(({ isFixed }) => isFixed));
  const draw = (isBrief: boolean): Table => tabulate(title, rows, stated, comparison, isBrief);
  const sentences = provisos
    .filter(({ limits }) => rows.some((row) => limits(row) && nameFlaw(row) === undefined))
    .map(({ sentence }) => sentence);
  const footnote = omitUndefined([
    sentences.length === 0 ? undefined : `* ${sentences.join(' ')}`,
    isGrowing ? describeToday(stated) : undefined,
    describeIncludedOutbox(comparison.toBuild),
    explainBatches(
      rows.filter(({ isFixed }) => isFixed === comparison.toBuild?.isFixed),
      title,
    ),
    explainWriteUnits(rows, comparison.toBuild),
    nameFormerService(fixed, rows),
  ]).join(' ');
  const details = isSummary ? [] : listRowDetails(stated, fixed, comparison);
  const notes = [footnote, ...details].filter((note) => note !== '');
  const table = draw(false);
  const labelled = rows.map((row, at) => ({ ...row, label: plainText(table.rows[at]?.[0] ?? '').replace(arrow, '') }));
  return {
    kind: 'table',
    topic: 'size',
    table,
    notes,
    rows: labelled,
    ...(isSummary && { fit: () => fitWidth(table, draw) }),
    shorten: () =>
      rows.filter(({ isOwn }) => !isOwn).length > 2
        ? tabulateDesigns(stated, fixed, comparison, depth, named, rows.length - 1)
        : (describeInLine(comparison.toBuild, rows) ?? tabulateDesigns(stated, fixed, comparison, depth, named, most)),
  };
}

/** The size of the design to build alone, which can replace a table that has no other design of the user's. */
function describeInLine(
  toBuild: ComparedDesign | undefined,
  rows: readonly ComparedDesign[],
): LabelledLine | undefined {
  if (toBuild?.figures.size === undefined || rows.some((row) => row.isOwn && row !== toBuild)) return undefined;
  const outbox = measureConsumerOutbox(toBuild.plan, toBuild.design) ? ', with the consumer outbox' : '';
  return labelLine('size', [[printHeadline(toBuild.figures.size), `${outbox}.`].flat()]);
}

function describeToday({ profile, figures }: Plan): string | undefined {
  const rows = quantity(profile, 'inbox.measured.rows') ?? quantity(profile, 'inbox.rowsToday');
  const bytes = quantity(profile, 'inbox.measured.bytes') ?? figures.get('inbox.bytesToday')?.value;
  return rows === undefined || bytes === undefined
    ? undefined
    : `Today your table has ${printEstimate(rows, 'row')} and takes ${printEstimate(bytes, 'B')}.`;
}

/**
 * A footnote for a fix that moves the keys to another cloud service. The "Provision" part of the summary names only the
 * new service, so this names the one that the bill before the fix is for.
 */
function nameFormerService({ cost }: Plan, rows: readonly ComparedDesign[]): string | undefined {
  const former = rows.find((row) => !row.isFixed && row.figures.bill !== undefined)?.plan.cost?.serviceName;
  return cost && former && former !== cost.serviceName ? `The bill before the fix is for ${former} alone.` : undefined;
}

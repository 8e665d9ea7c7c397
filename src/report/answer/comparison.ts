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
  metricOf,
  needsEventTime,
  type Plan,
  storeOf,
  toFigure,
  usesWindow,
  measureConsumerOutbox,
} from '../../model/index.ts';
import { isFromPreset, isStated, isUserEntered, joinWords, namePartition, quantity } from '../../model/inputs.ts';
import { printEstimate, SECONDS } from '../../units/index.ts';
import { type Cell, plainText, type Table, type TableColumn } from '../content.ts';
import { labelReviewed } from '../design-owner.ts';
import { listHeadlineColumns, printExpense } from '../headline.ts';
import { listRowDetails } from '../sections/row-details.ts';
import { boundsMerge } from '../steps/handler.ts';
import { omitUndefined } from '../template.ts';
import type { Depth } from './form.ts';
import type { Comparison } from './parts.ts';
import { noteExpired } from './sizes.ts';
import { explainWriteUnits, listWriteUnits } from './write-units.ts';

const arrow = '→ ';

/** The name of a design in the table. */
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
 * The prefix of a row's label. It marks the design to build, the user's own, and rows that differ in having the fixes.
 */
function introduce(row: ComparedDesign, stated: Plan, { rows, toBuild }: DesignComparison): string {
  const isOwnFixed = rows.some(({ isOwn, isFixed }) => isOwn && !isFixed);
  if (row === toBuild) return arrow;
  if (row.isOwn) return isOwnFixed && row.isFixed ? 'fixed: ' : labelReviewed(stated);
  if ((row.isFixed === toBuild?.isFixed || isOwnFixed) && !row.isFilter) return '';
  // "as stated" is only for a window or filter that the user gave. Whatever the planner chose is labelled "as is".
  const { profile } = row.plan;
  const isGiven = usesWindow(row.design) && isStated(profile, 'inbox.window') && !isFromPreset(profile, 'inbox.window');
  return isGiven || row.isFilter ? 'as stated: ' : 'as is: ';
}

function writeLabel(row: ComparedDesign, stated: Plan, comparison: DesignComparison): Cell {
  const prefix = introduce(row, stated, comparison);
  const name = `${row.interval === SECONDS.hour && !row.isFilter ? 'hourly ' : ''}${labelRow(row)}`;
  // A table that is never cleaned keeps growing, so the label says that its size is the one after a year.
  const lacksTtl = row.design.parts.includes('ttl') && storeOf(row.plan.profile).medium === 'disk';
  if (row.figures.size?.grows) return [prefix, `${lacksTtl ? 'inbox table' : name} in a year`];
  const window = prefix === '' && row === findTypedRow(stated, comparison) && quantity(stated.profile, 'inbox.window');
  return window ? `${name}, your ${printEstimate(window, 's')}` : [prefix, name];
}

/** The suffix of a metric that is not a total, such as "/partition". */
const printBasis = ({ basis, unit }: HeadlineFigure, partition: string): string =>
  basis === undefined ? '' : `/${unit === 'row' ? partition : 'row'}`;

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

function tabulate(title: string, rows: readonly ComparedDesign[], stated: Plan, comparison: DesignComparison): Table {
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
      // With both write units and a bill, a terminal may have no room for the row count.
      ...addUnits<TableColumn>(
        columns.map((column, at) =>
          ids[at] === 'rows' && units && load === 'bill' ? { ...column, priority: 1 } : column,
        ),
        { head: 'write units/s', align: 'right' },
      ),
      ...(isOnQueue ? ['catches duplicates'] : ['catches replays', 'catches resends']).map(
        (head) => ({ head, align: 'right' }) as const,
      ),
    ],
    rows: rows.map((row, at) => [
      writeLabel(row, stated, comparison),
      ...addUnits(printFigures(row), units?.[at] ?? ''),
      ...printCatches(row, isOnQueue),
    ]),
  };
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

/** The designs side by side, inboxes first. Undefined if there is only one size to give. */
export function tabulateDesigns(
  stated: Plan,
  fixed: Plan,
  comparison: DesignComparison,
  depth: Depth,
  rival: ComparedDesign | undefined,
): (Comparison & { readonly rows: readonly LabelledRow[] }) | undefined {
  const isGrowing = designOf(stated.selected).tables.some(
    (table) => table.role !== 'outbox' && stated.figures.get(metricOf(table, 'bytes'))?.grows,
  );
  // If the design to build is a warehouse MERGE, its row already shows the user's window. Impossible designs, such as an
  // inbox with that window, are then left out unless they are the user's own.
  const hasMerge = comparison.toBuild !== undefined && boundsMerge(fixed, comparison.toBuild.design);
  const isInbox = ({ design }: ComparedDesign): number => Number(hasTable(design, 'keys'));
  // On a log, even a rival that saves little has a row.
  const unlisted = isQueue(stated.profile) ? [] : comparison.unlisted.filter((row) => row === rival);
  const rows = [...comparison.rows, ...unlisted]
    .filter((row) => row.isOwn || !(hasMerge && hasFlaw(row, 'impossible')))
    // Time partitions are only a contender, so they need no row to show that they would be unsafe.
    .filter((row) => row.isOwn || row === comparison.toBuild || !isPartitioned(row) || nameFlaw(row) === undefined)
    .toSorted((one, other) => isInbox(other) - isInbox(one));
  const isSized = rows.some(({ figures }) => figures.size !== undefined) && fixed.figures.has('traffic.perSecond');
  if (rows.length === 0 || (!isGrowing && (rows.length < 2 || !isSized))) return undefined;
  const title = titleTable(rows, !isGrowing && rows.every(({ isFixed }) => isFixed));
  const sentences = provisos
    .filter(({ limits }) => rows.some((row) => limits(row) && nameFlaw(row) === undefined))
    .map(({ sentence }) => sentence);
  const units = explainWriteUnits(rows, comparison.toBuild);
  const remarks = omitUndefined([
    // The other two say how many rows have expired.
    depth === 'summary' && units === undefined ? noteExpired(rows) : undefined,
    isGrowing ? describeToday(stated) : undefined,
    describeIncludedOutbox(comparison.toBuild),
    explainBatches(
      rows.filter(({ isFixed }) => isFixed === comparison.toBuild?.isFixed),
      title,
    ),
    units,
    nameFormerService(fixed, rows),
  ]).join(' ');
  const footnote = sentences.length === 0 ? '' : `* ${sentences.join(' ')}`;
  const details = depth === 'summary' ? [] : listRowDetails(stated, fixed, comparison);
  const notes = [footnote, remarks, ...details].filter((note) => note !== '');
  const table = tabulate(title, rows, stated, comparison);
  const labelled = rows.map((row, at) => ({ ...row, label: plainText(table.rows[at]?.[0] ?? '').replace(arrow, '') }));
  return { kind: 'table', topic: 'size', table, notes, rows: labelled };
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

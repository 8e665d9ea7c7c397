import {
  type ComparedDesign,
  designOf,
  findResources,
  hasTable,
  type HeadlineFigure,
  type DesignComparison,
  type Expenses,
  type LoadMeasure,
  partitionedTable,
  listOwnTables,
  metricOf,
  type Miss,
  outboxTable,
  type Plan,
  shortenInbox,
  toFigure,
  usesWindow,
} from '../../model/index.ts';
import { isFromPreset, isStated, lowerFirst, namePartition, quantity } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { type Cell, plainText, type Table, type Text } from '../content.ts';
import { listHeadlineColumns, printExpense, printHeadline } from '../headline.ts';
import { present } from '../template.ts';
import { explainRows } from './added-rows.ts';
import { isHourly } from './interval.ts';
import { describeKeysOnly } from './key-only.ts';
import type { Comparison } from './parts.ts';
import { type Footprint, measureOutbox } from './sizes.ts';

interface Row extends Expenses {
  readonly label: Text;
  readonly misses?: Cell;
}

/** A table that is never cleaned has no window, but a time at which it reaches its size. */
function nameWithWindow({ name, figures: { window, size } }: Footprint): Text {
  if (size?.grows) return `${name} in a year`;
  return window === undefined ? name : [`${name}, `, printHeadline(window)].flat();
}

/** The daily count of the causes that a design ignores, or else their names. A retry is one kind of resend. */
function printIgnored(ignored: readonly Miss[]): readonly string[] {
  const perDay = ignored.reduce((sum, miss) => sum + (miss.perDay ?? 0), 0);
  if (perDay >= 1) return [`${printEstimate(Math.round(perDay), '1')}/day`];
  const hasResends = ignored.some(({ id }) => id === 'upstreamResend');
  const names = ignored.filter(({ id }) => !(hasResends && id === 'producerRetry')).map(({ text }) => text);
  return names.length === 1 ? [`all ${names[0]}`] : names;
}

/** Of the late duplicates, the latest are named, and the latest that need no operator or outage. */
function printMisses({ misses, expiry }: ComparedDesign): Cell {
  const select = (wanted: Miss['kind']): readonly Miss[] => misses.filter(({ kind }) => kind === wanted);
  const late = select('late');
  const automatic = late.find(({ id }) => id === 'upstream' || id === 'redelivery');
  const others = present([late[0], automatic, ...select('flaw'), expiry]).map(({ text }) => text);
  return [...new Set([...printIgnored(select('ignored')), ...others])].join(', ') || 'nothing';
}

/** The full name would push the last column off the screen. */
export const labelRow = ({ name }: ComparedDesign): string =>
  name === partitionedTable.label ? 'partitioned inbox' : name;

/** The inboxes come first, and an arrow marks what to build. */
function listDesignRows({ rows, advised }: DesignComparison): readonly Row[] {
  const isOwnFixed = rows.some(({ isOwn, isFixed }) => isOwn && !isFixed);
  const introduce = (row: ComparedDesign): string => {
    if (row === advised) return '→ ';
    if (row.isOwn) return isOwnFixed && row.isFixed ? 'fixed: ' : 'yours: ';
    if ((row.isFixed === advised?.isFixed || isOwnFixed) && !row.isFilter) return '';
    // The planner chose the offsets, and any window that the user did not give.
    const { profile } = row.plan;
    const isGiven =
      usesWindow(row.design) && isStated(profile, 'inbox.window') && !isFromPreset(profile, 'inbox.window');
    return isGiven || row.isFilter ? 'as stated: ' : 'before the fix: ';
  };
  const isInbox = ({ design }: ComparedDesign): number => Number(hasTable(design, 'keys'));
  return rows
    .toSorted((one, other) => isInbox(other) - isInbox(one))
    .map((row) => ({
      ...row,
      label: [introduce(row), nameWithWindow({ ...row, name: isHourly(row) ? 'inbox, hourly' : labelRow(row) })].flat(),
      misses: printMisses(row),
    }));
}

/** The outbox after the fixes, and before them if it is never cleaned. */
function listOutboxRows(stated: Plan, fixed: Plan): readonly Row[] {
  const [before, after] = [measureOutbox(stated), measureOutbox(fixed)];
  const isFixed = before?.figures.size?.grows && after && !after.figures.size?.grows;
  return present(isFixed ? [before, { ...after, name: `fixed: ${after.name}` }] : [after]).map((outbox) => ({
    label: nameWithWindow(outbox),
    figures: outbox.figures,
    shards: 1,
    bill: fixed.provisioning.outbox?.totalMonthly ?? undefined,
  }));
}

/** The full words would push the last column off the screen. */
function printBasis({ basis, unit }: HeadlineFigure, partition: string): string {
  if (basis === 'per partition') return unit === 'row' ? `/${partition}` : '/row';
  return basis === undefined ? '' : '/30 d';
}

function tabulate(title: string, rows: readonly Row[], load: LoadMeasure, partition: string): Table {
  const ids = ['rows', 'size', load === 'bill' ? 'cost' : load] as const;
  const columns = listHeadlineColumns(
    ids,
    rows.map(({ figures }) => figures),
  );
  const printFigures = (row: Row): readonly Cell[] =>
    ids.map((id, at) => {
      if (id === 'iops' || id === 'cost') return printExpense(row, load);
      const { figures } = row;
      const figure = figures[id];
      // The label says when a growing table reaches its size.
      const isQualified = figure?.basis !== undefined || figure?.grows === true;
      const cell =
        columns[at]?.print(isQualified ? { [id]: toFigure(id, figure.value, figure.metrics) } : figures) ?? '';
      return isQualified ? [cell, printBasis(figure, partition)].flat() : cell;
    });
  const hasMisses = rows.some(({ misses }) => misses !== undefined);
  return {
    kind: 'table',
    columns: [
      { head: title, align: 'left' },
      ...columns.map((column, at) =>
        ids[at] === 'cost' ? { ...column, head: load === 'bill' ? 'bill' : 'per month' } : column,
      ),
      ...(hasMisses ? [{ head: 'misses', align: 'left', prose: true, terse: true } as const] : []),
    ],
    rows: rows.map((row) => [row.label, ...printFigures(row), ...(hasMisses ? [row.misses ?? ''] : [])]),
  };
}

/** A batch lowers the load, so the reader must know which rows have another one than the steps give. */
function explainBatches({ rows, advised }: DesignComparison): string | undefined {
  const findBatch = ({ plan, design }: ComparedDesign): number => findResources(plan, design)?.batch ?? 1;
  const others = rows
    .filter((row) => row.isFixed === advised?.isFixed && row.figures.writes && findBatch(row) !== findBatch(advised))
    .map((row) => `${findBatch(row)} for ${labelRow(row)}`);
  if (others.length > 0) return `Messages per transaction: ${[...new Set(others)].join(', ')}.`;
  const rejected = rows.filter((row) => row !== advised && hasTable(row.design, 'offsets') && findBatch(row) === 1);
  return rejected.length > 1 && advised?.figures.iops === undefined
    ? 'Each message updates its offset; a batch would save most of those writes.'
    : undefined;
}

/** The rows have different windows, so a reviewer asks what the inbox needs with the shorter one. */
function compareEqualWindows(offsets: ComparedDesign, inbox: ComparedDesign, load: LoadMeasure): string | undefined {
  const shortened = shortenInbox(offsets, inbox);
  if (shortened === undefined) return undefined;
  const [size, other] = (['size', load] as const).map((measure) => plainText(printExpense(shortened, measure)));
  const more = load === 'writes' ? '' : ` and ${other}${load === 'iops' ? ' IOPS' : ''}`;
  return `If no replay or redrive goes back more than ${plainText(printHeadline(offsets.figures.window))}, the ${labelRow(inbox)} can use that window too, and needs ${size}${more}.`;
}

/** The cost line names only the service after the fix, which can move the keys away from another one. */
function nameFormerService(plan: Plan, compared: readonly ComparedDesign[]): string | undefined {
  const former = compared.find((row) => !row.isFixed && row.figures.cost !== undefined)?.plan.cost?.serviceName;
  return former === undefined || former === plan.cost?.serviceName
    ? undefined
    : `The price before the fix is for ${former}.`;
}

function describeToday({ profile, figures }: Plan): string | undefined {
  const rows = quantity(profile, 'inbox.measured.rows') ?? quantity(profile, 'inbox.rowsToday');
  const bytes = quantity(profile, 'inbox.measured.bytes') ?? figures.get('inbox.bytesToday')?.value;
  return rows === undefined || bytes === undefined
    ? undefined
    : `Today your table has ${printEstimate(rows, 'row')} and takes ${printEstimate(bytes, 'B')}.`;
}

/** The designs side by side. Undefined if there is only one size to give. */
export function tabulateDesigns(
  stated: Plan,
  fixed: Plan,
  comparison: DesignComparison,
  rival: ComparedDesign | undefined,
  isFull: boolean,
): Comparison | undefined {
  const { rows: compared, advised, load } = comparison;
  const growing = [...designOf(stated.assessment).tables, outboxTable].find(
    (table) => stated.figures.get(metricOf(table, 'bytes'))?.grows,
  );
  const isSized = compared.some(({ figures }) => figures.size !== undefined) && fixed.figures.has('traffic.perSecond');
  if (growing === undefined && (compared.length < 2 || !isSized)) return undefined;
  const outboxes = listOutboxRows(stated, fixed);
  const tables = compared.flatMap(({ isFixed, design, plan, isShortened }) =>
    isFixed === advised?.isFixed && !isShortened ? listOwnTables(design).map((table) => ({ table, plan })) : [],
  );
  const isAllFixed = growing === undefined && compared.every(({ isFixed }) => isFixed);
  return {
    kind: 'table',
    topic: 'size',
    table: tabulate(
      isAllFixed ? 'Design, with the fix' : 'Design',
      [...listDesignRows(comparison), ...outboxes],
      load,
      namePartition(stated.profile),
    ),
    notes: present([
      growing && growing !== outboxTable ? describeToday(stated) : undefined,
      ...explainRows(
        fixed,
        outboxes.length === 0 ? tables : [...tables, { table: outboxTable, plan: fixed }],
        isFull,
      ).map((note) => (stated.corrected === undefined || isAllFixed ? note : `With the fix, ${lowerFirst(note)}`)),
      explainBatches(comparison),
      // A row at another window already shows what the window costs.
      rival && advised && !compared.some(({ values }) => values?.['inbox.window'] !== undefined)
        ? (compareEqualWindows(advised, rival, load) ?? compareEqualWindows(rival, advised, load))
        : undefined,
      fixed.cost && nameFormerService(fixed, compared),
      growing && describeKeysOnly(stated, fixed, growing),
    ]),
  };
}

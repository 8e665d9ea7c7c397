import {
  type ComparedDesign,
  designOf,
  findResources,
  hasTable,
  type HeadlineFigure,
  type HeadlineFigures,
  isOwnPreferred,
  listOwnTables,
  metricOf,
  type Miss,
  outboxTable,
  type Plan,
  toFigure,
} from '../../model/index.ts';
import { lowerFirst, quantity } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import type { Cell, Table, Text } from '../content.ts';
import { listHeadlineColumns, printHeadline } from '../headline.ts';
import { present } from '../template.ts';
import { explainRows } from './added-rows.ts';
import { describeKeysOnly } from './key-only.ts';
import type { Comparison } from './parts.ts';
import { type Footprint, measureOutbox } from './sizes.ts';

interface Row {
  readonly label: Text;
  readonly figures: HeadlineFigures;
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
  return ignored.filter(({ id }) => !(hasResends && id === 'producerRetry')).map(({ text }) => text);
}

/** Of the late duplicates, the latest are named, and the latest that need no operator or outage. */
function printMisses({ misses }: ComparedDesign): Cell {
  const select = (wanted: Miss['kind']): readonly Miss[] => misses.filter(({ kind }) => kind === wanted);
  const late = select('late');
  const automatic = late.find(({ id }) => id === 'upstream' || id === 'redelivery');
  const others = present([late[0], automatic, ...select('flaw')]).map(({ text }) => text);
  return [...new Set([...printIgnored(select('ignored')), ...others])].join(', ') || 'nothing';
}

/** An arrow marks what to build. */
function listDesignRows(plan: Plan, compared: readonly ComparedDesign[]): readonly Row[] {
  const advised = compared.findLast(({ isOwn, isRecommended }) => (isOwnPreferred(plan) ? isOwn : isRecommended));
  const isOwnFixed = compared.some((row) => row.isOwn && row.plan !== plan);
  const introduce = (row: ComparedDesign): string => {
    if (row === advised) return '→ ';
    if (row.isOwn) return isOwnFixed && row.plan === plan ? 'fixed: ' : 'yours: ';
    return row.plan === plan ? '' : 'as stated: ';
  };
  return compared.map((row) => ({
    label: [introduce(row), nameWithWindow(row)].flat(),
    figures: row.figures,
    misses: printMisses(row),
  }));
}

/** The outbox after the fixes, and before them if it is never cleaned. */
function listOutboxRows(stated: Plan, plan: Plan): readonly Row[] {
  const [before, after] = [measureOutbox(stated), measureOutbox(plan)];
  const isFixed = before?.figures.size?.grows && after && !after.figures.size?.grows;
  return present(isFixed ? [before, { ...after, name: `fixed: ${after.name}` }] : [after]).map((outbox) => ({
    label: nameWithWindow(outbox),
    figures: outbox.figures,
  }));
}

/** The full words would push the last column off the screen. */
function printBasis({ basis, unit }: HeadlineFigure): string {
  if (basis === 'per partition') return unit === 'row' ? '/partition' : '/row';
  return basis === undefined ? '' : '/30 d';
}

/** A terminal has no room for both the writes and the price. */
function tabulate(title: string, rows: readonly Row[], isPriced: boolean): Table {
  const ids = ['rows', 'size', isPriced ? 'cost' : 'writes'] as const;
  const columns = listHeadlineColumns(
    ids,
    rows.map(({ figures }) => figures),
  );
  const printFigures = ({ figures }: Row): readonly Cell[] =>
    ids.map((id, at) => {
      const figure = figures[id];
      // The label says when a growing table reaches its size.
      const isQualified = figure?.basis !== undefined || (figure?.grows === true && id !== 'cost');
      const cell =
        columns[at]?.print(isQualified ? { [id]: toFigure(id, figure.value, figure.metrics) } : figures) ?? '';
      return isQualified ? [cell, printBasis(figure)].flat() : cell;
    });
  const hasMisses = rows.some(({ misses }) => misses !== undefined);
  return {
    kind: 'table',
    columns: [
      { head: title, align: 'left' },
      ...columns.map((column, at) => (ids[at] === 'cost' ? { ...column, head: 'per month' } : column)),
      ...(hasMisses ? [{ head: 'misses', align: 'left', prose: true, terse: true } as const] : []),
    ],
    rows: rows.map((row) => [row.label, ...printFigures(row), ...(hasMisses ? [row.misses ?? ''] : [])]),
  };
}

/** Otherwise the writes of the offsets would not add up across the rows. */
function explainWrites(compared: readonly ComparedDesign[]): string | undefined {
  const batches = compared
    .filter(({ design }) => hasTable(design, 'offsets'))
    .map(({ plan, design }) => findResources(plan, design)?.batch);
  return new Set(batches).size > 1
    ? 'Each design has its own batch size, which changes the writes of its offsets.'
    : undefined;
}

/** The cost line names only the service after the fix, which can move the keys away from another one. */
function nameFormerService(plan: Plan, compared: readonly ComparedDesign[]): string | undefined {
  const former = compared.find((row) => row.plan !== plan && row.figures.cost !== undefined)?.plan.cost?.serviceName;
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

/**
 * The designs side by side. Undefined if there is only one size to give.
 * @param plan the plan after its fixes, or `stated` itself if it has none
 */
export function tabulateDesigns(
  stated: Plan,
  plan: Plan,
  compared: readonly ComparedDesign[],
  isFull: boolean,
): Comparison | undefined {
  const growing = [...designOf(stated.assessment).tables, outboxTable].find(
    (table) => stated.figures.get(metricOf(table, 'bytes'))?.grows,
  );
  const isSized = compared.some(({ figures }) => figures.size !== undefined) && plan.figures.has('traffic.perSecond');
  if (growing === undefined && (compared.length < 2 || !isSized)) return undefined;
  const outboxes = listOutboxRows(stated, plan);
  const tables = compared.flatMap((row) => (row.plan === plan ? listOwnTables(row.design) : []));
  const isAllFixed = growing === undefined && compared.every((row) => row.plan !== stated);
  return {
    kind: 'table',
    topic: 'size',
    table: tabulate(
      isAllFixed ? 'Design, with the fix' : 'Design',
      [...listDesignRows(plan, compared), ...outboxes],
      plan.cost !== undefined,
    ),
    notes: present([
      growing && growing !== outboxTable ? describeToday(stated) : undefined,
      ...explainRows(plan, outboxes.length === 0 ? tables : [...tables, outboxTable], isFull).map((note) =>
        plan === stated || isAllFixed ? note : `With the fix, ${lowerFirst(note)}`,
      ),
      plan.cost === undefined ? explainWrites(compared) : nameFormerService(plan, compared),
      growing && describeKeysOnly(stated, plan, growing),
    ]),
  };
}

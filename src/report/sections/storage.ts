import type { Plan } from '../../model/index.ts';
import type { Cell, Section, TableColumn } from '../content.ts';
import { figureRow, fillRounded, present, sentence, tableOf } from '../template.ts';

/** A line and its figures; `unless` names a figure whose number it may only repeat. */
interface Line {
  readonly label: string;
  readonly inbox?: string;
  readonly day?: string;
  readonly position?: string;
  readonly unless?: string;
}

const lines: readonly Line[] = [
  { label: 'rows', inbox: 'inbox.rows', day: 'inbox.dayRows', position: 'position.rows' },
  { label: 'size', inbox: 'inbox.bytes', day: 'inbox.dayBytes', position: 'position.bytes' },
  { label: 'bytes per row', inbox: 'inbox.bytesPerRow', day: 'inbox.bytesPerRow' },
  { label: 'peak rows', inbox: 'inbox.peakRows', unless: 'inbox.rows' },
  { label: 'peak size', inbox: 'inbox.peakBytes', unless: 'inbox.bytes' },
  { label: 'peak rows, time-partitioned', inbox: 'inbox.partitionedPeakRows', unless: 'inbox.peakRows' },
  { label: 'peak size, time-partitioned', inbox: 'inbox.partitionedPeakBytes', unless: 'inbox.peakBytes' },
  { label: 'inserts', inbox: 'inbox.insertsPerSecond', day: 'inbox.insertsPerSecond' },
  {
    label: 'inserts at peak',
    inbox: 'inbox.peakInsertsPerSecond',
    day: 'inbox.peakInsertsPerSecond',
    unless: 'inbox.insertsPerSecond',
  },
  { label: 'deletes', inbox: 'inbox.deletesPerSecond', day: 'inbox.deletesPerSecond' },
  { label: 'updates, per transaction', position: 'position.updatesPerSecond' },
  { label: 'updates, per commit interval', position: 'position.batchedUpdatesPerSecond' },
  { label: 'maximum throughput', position: 'position.ceiling' },
];

const stores = ['inbox', 'day', 'position'] as const;

/** The figures of the comparison. */
export const comparedFigures: ReadonlySet<string> = new Set(
  lines.flatMap((line) => [line.inbox, line.day, line.position].filter((id) => id !== undefined)),
);

/** The inbox table and stored offsets side by side, with the inbox at the requested window and at 24 h. */
export function storesSection(plan: Plan): Section | undefined {
  const shown = stores.filter((store) => isShown(plan, store));
  const heads = {
    inbox: plan.figures.has('window.requested') ? fillRounded('inbox, {window.requested}', plan) : 'inbox',
    day: 'inbox, 24 h',
    position: 'stored offsets',
  };
  const columns: TableColumn[] = shown.map((store) => ({ head: heads[store], align: 'right' }));
  const rows = lines.map((line): Cell[] | undefined =>
    repeats(plan, line)
      ? undefined
      : figureRow(
          plan,
          line.label,
          shown.map((store) => line[store] ?? ''),
        ),
  );
  const blocks = present([
    tableOf([{ head: '', align: 'left' }, ...columns], rows),
    sentence(plan, [
      'Compared with stored offsets, the inbox has {comparison.rowsRatio} times the rows and {comparison.bytesRatio} times the size',
    ]),
    sentence(plan, [
      'A dedup table adds {narrowCheck.rows} ({narrowCheck.bytes}) to the offsets, and writes {narrowCheck.writesPerSecond}',
    ]),
    sentence(plan, ['Just before a cleanup, that table reaches {narrowCheck.peakRows} ({narrowCheck.peakBytes})']),
  ]);
  return blocks.length === 0 ? undefined : { title: 'Storage and writes', blocks, tells: [...comparedFigures] };
}

/** With 24 h asked for, a column at 24 h says nothing new. */
function isShown(plan: Plan, store: (typeof stores)[number]): boolean {
  const rows = (id: string) => plan.figures.get(id)?.value;
  if (store === 'day' && rows('inbox.rows') === rows('inbox.dayRows')) return false;
  return lines.some((line) => plan.figures.has(line[store] ?? ''));
}

function repeats(plan: Plan, { inbox, unless }: Line): boolean {
  if (inbox === undefined || unless === undefined) return false;
  return plan.figures.get(inbox)?.value === plan.figures.get(unless)?.value;
}

import { capabilitiesOf, type DesignVerdict, type Plan, rowSizeBasis } from '../../model/index.ts';
import { amountOf, type Cell, type Section, type TableColumn } from '../content.ts';
import { present, tableOf } from '../template.ts';
import { isAssumed } from './workload.ts';

const labels = ['rows', 'size', 'inserts/s', 'updates/s', 'deletes/s'] as const;

/** One table of dedup state. */
interface Column {
  readonly head: string;
  readonly isRecommended: boolean;
  readonly cells: Readonly<Partial<Record<(typeof labels)[number], Cell | undefined>>>;
}

const inboxes = [
  { head: 'inbox table', name: 'keyedInbox' },
  { head: 'time-partitioned', name: 'keyedInboxPartitioned' },
  { head: 'inbox with TTL', name: 'keyedInboxExpiring' },
] as const;

const rowSizeNotes = {
  assumed: ' (row size assumed)',
  measured: ' (row size measured)',
  modelled: '',
  stated: '',
} as const;

/** The tables that these systems allow, side by side. An arrow marks those of the recommended design. */
export function summarizeStorage(plan: Plan): Section | undefined {
  const columns = [...inboxColumns(plan), ...offsetColumns(plan)];
  const heads = columns.map(({ head, isRecommended }): TableColumn => ({
    head: isRecommended ? `→ ${head}` : head,
    align: 'right',
  }));
  const rows = labels
    .filter((label) => columns.some(({ cells }) => cells[label] !== undefined))
    .map((label) => [label, ...columns.map(({ cells }) => cells[label] ?? '–')]);
  const table = tableOf([{ head: '', align: 'left' }, ...heads], rows);
  return table && { title: `Storage and writes${rowSizeNotes[rowSizeBasis(plan.profile)]}`, blocks: [table] };
}

function cellOf(plan: Plan, id: string, suffix = ''): Cell | undefined {
  const amount = amountOf(plan, id);
  return amount === undefined || amount.value === 0 ? undefined : [{ ...amount, bare: true }, suffix];
}

/** Whether a design deletes rows in batches on a store that has a TTL, although neither plan nor user chose that. */
export function isNeedlessCleanup({ profile, review }: Plan, { id, parts, name, rejected }: DesignVerdict): boolean {
  const isUnchosen = rejected !== undefined && name !== review?.name;
  return id === 'keyed-inbox' && parts.length === 0 && isUnchosen && capabilitiesOf(profile).ttl !== undefined;
}

/** The design with this figure name, unless the systems rule it out. */
const findPossible = ({ designs }: Plan, name: string): DesignVerdict | undefined =>
  designs.find(({ figures, rejection }) => figures.rows === `design.${name}.rows` && rejection?.step !== 'possible');

function inboxColumns(plan: Plan): readonly Column[] {
  const { design, parts } = plan.recommendation;
  const possible = inboxes.flatMap((inbox) => {
    const verdict = findPossible(plan, inbox.name);
    return verdict === undefined || isNeedlessCleanup(plan, verdict)
      ? []
      : [{ ...inbox, isPart: verdict.parts.every((part) => parts.includes(part)) }];
  });
  // The plain inbox has no parts and always matches, so a later match wins.
  const recommended = design === 'keyed-inbox' ? possible.findLast(({ isPart }) => isPart) : undefined;
  const inserts = cellOf(plan, 'inbox.insertsPerSecond');
  return possible.map(({ head, name }) => ({
    head: name === 'keyedInboxExpiring' && capabilitiesOf(plan.profile).inMemory ? 'dedup keys' : head,
    isRecommended: name === recommended?.name,
    cells: {
      rows: cellOf(plan, `design.${name}.rows`),
      size: cellOf(plan, `design.${name}.bytes`),
      'inserts/s': inserts,
      'updates/s': cellOf(plan, 'inbox.updatesPerSecond'),
      'deletes/s': name === 'keyedInbox' ? inserts : undefined,
    },
  }));
}

function offsetColumns(plan: Plan): readonly Column[] {
  if (findPossible(plan, 'storedPosition') === undefined) return [];
  const { design, parts } = plan.recommendation;
  const isRecommended = design === 'stored-position';
  const size = isAssumed(plan, 'source.partitions')
    ? {
        rows: cellOf(plan, 'position.rowsPerPartition', ' per partition'),
        size: cellOf(plan, 'position.bytesPerPartition', '/partition'),
      }
    : { rows: cellOf(plan, 'position.rows'), size: cellOf(plan, 'position.bytes') };
  const cells = { ...size, 'updates/s': cellOf(plan, 'position.updatesPerSecond') };
  const needsKeys = !isRecommended || parts.includes('narrow-key-check');
  return present([
    { head: 'stored offsets', isRecommended, cells },
    needsKeys ? dedupTableColumn(plan, isRecommended) : undefined,
  ]);
}

/** The short-window dedup table; given as a rate if its window is unknown. */
function dedupTableColumn(plan: Plan, isRecommended: boolean): Column | undefined {
  const size = plan.figures.has('narrowCheck.rows')
    ? { rows: cellOf(plan, 'narrowCheck.peakRows'), size: cellOf(plan, 'narrowCheck.peakBytes') }
    : {
        rows: cellOf(plan, 'narrowCheck.rowsPerMinute', '/min'),
        size: cellOf(plan, 'narrowCheck.bytesPerMinute', '/min'),
      };
  if (size.rows === undefined) return undefined;
  const writes = {
    'inserts/s': cellOf(plan, 'narrowCheck.insertsPerSecond'),
    'deletes/s': cellOf(plan, 'narrowCheck.deletesPerSecond'),
  };
  return { head: 'dedup table', isRecommended, cells: { ...size, ...writes } };
}

import type { Unit } from '../../units/index.ts';
import type { KeyTable } from '../designs/key-table.ts';
import type { FigureDeclaration } from '../formula/figure.ts';

/** What a design keeps in the dedup store, and how the store holds it. Equal footprints have the same formulas. */
export interface Footprint {
  readonly table: KeyTable | undefined;
  readonly hasOffsets: boolean;
  readonly medium: (typeof media)[number];
}

const media = ['disk', 'memory', 'items'] as const;

export const defaultHeadroom = 0.2;

export type Declarations = Readonly<Record<string, FigureDeclaration>>;

interface TableExpressions {
  readonly bytes: string;
  /** The size of the index that receives the inserts. */
  readonly index: string;
  readonly inserts: string;
  readonly updates?: string;
  readonly deletes?: string;
  readonly duplicates: string;
}

const inbox = {
  index: 'inbox.rows * inbox.treeBytesPerRow',
  inserts: 'inbox.insertsPerSecond',
  updates: 'inbox.updatesPerSecond',
  duplicates: 'duplicates.total',
};

const tables: ReadonlyMap<KeyTable | undefined, TableExpressions> = new Map<KeyTable, TableExpressions>([
  [
    'plain',
    {
      ...inbox,
      bytes: 'longest(inbox.plainBytes, inbox.deletesRows * inbox.peakRows * inbox.bytesPerRow)',
      index: 'inbox.rows * either(plainTable.treeBytesPerRow, inbox.treeBytesPerRow)',
      deletes: 'inbox.insertsPerSecond',
    },
  ],
  [
    'partitioned',
    {
      ...inbox,
      bytes: 'inbox.partitionedPeakBytes',
      index:
        'inbox.insertsPerSecond * shortest(window.requested, inbox.partitionLength) * either(partitionedTable.treeBytesPerRow, inbox.treeBytesPerRow)',
    },
  ],
  ['expiring', { ...inbox, bytes: 'inbox.expiringPeakBytes' }],
  [
    'call-results',
    { ...inbox, bytes: 'longest(inbox.bytes, inbox.peakRows * inbox.bytesPerRow)', deletes: 'inbox.deletesPerSecond' },
  ],
  [
    'short-window',
    {
      // Without a resend delay the size is unknown. The plan marks the results as lower bounds.
      bytes: 'either(narrowCheck.outageBytes, 0 * narrowCheck.bytesPerMinute)',
      index: 'either(narrowCheck.rows, 0 * oneRow) * either(shortTable.treeBytesPerRow, inbox.treeBytesPerRow)',
      inserts: 'narrowCheck.insertsPerSecond',
      deletes: 'narrowCheck.deletesPerSecond',
      duplicates: 'duplicates.hop1',
    },
  ],
]);

/** Every footprint, for the formula generator. */
export const listFootprints = (): readonly Footprint[] =>
  [undefined, ...tables.keys()].flatMap((table) =>
    media.flatMap((medium) => [false, true].map((hasOffsets) => ({ table, hasOffsets, medium }))),
  );

const sum = (...terms: readonly (string | false | undefined)[]): string => terms.filter(Boolean).join(' + ') || '0';

function declare(label: string, unit: Unit, expression: string, note: string): FigureDeclaration {
  return { label, unit, expression, note, source: 'docs/cost.md#provisioning' };
}

/** The resources that a design needs, whatever they cost. */
export function declareProvisioning({ table: kind, hasOffsets, medium }: Footprint): Declarations {
  const table = tables.get(kind);
  return {
    'provision.dataBytes': declare(
      'peak dedup data',
      'B',
      sum(table?.bytes, hasOffsets && 'position.bytes'),
      'The tables of the design just before cleanup, including keys that wait for TTL removal and the growth of a short-window table during an outage.',
    ),
    'provision.writesPerSecond': declare(
      'writes to the dedup store',
      'row/s',
      sum(table?.inserts, table?.updates, table?.deletes, hasOffsets && 'position.updatesPerSecond'),
      'Inserts, updates and explicit deletes at the mean rate.',
    ),
    'provision.rejectedPerSecond': declare(
      'rejected inserts',
      'row/s',
      sum(table && `either(${table.duplicates}, noneLost) / secondsPerDay * workload.handlers * rowPerMessage`),
      'Duplicates that fail the key check. Causes with an unknown rate are not counted.',
    ),
    ...(medium === 'items' ? declareWriteUnits(table, hasOffsets) : declareServers(table, medium)),
  };
}

function declareServers(table: TableExpressions | undefined, medium: 'disk' | 'memory'): Declarations {
  const hotIndex =
    table &&
    `given(${table.index}) * shortest(provision.dataBytes, ${table.index}, inbox.touchedPages < inbox.leafPages ? inbox.touchedBytes : provision.dataBytes)`;
  return {
    'provision.nodes': declare(
      'nodes per shard',
      '1',
      '1 + either(provision.replicas, 1)',
      'The primary and its replicas.',
    ),
    'provision.memoryBytes': declare(
      'RAM per node',
      'B',
      medium === 'memory' ? 'provision.dataBytes * provision.rehashFactor' : sum(hotIndex),
      medium === 'memory'
        ? 'All keys, with room for the hash table to grow.'
        : 'The index pages that inserts touch: the whole active index with random keys, a few pages with ordered keys.',
    ),
    ...(medium === 'disk' && {
      'provision.diskBytes': declare(
        'disk per node',
        'B',
        `provision.dataBytes * (1 + either(provision.headroom, ${defaultHeadroom}))`,
        'The peak size plus headroom.',
      ),
    }),
  };
}

/** Write units are a plain number, so a rate of rows is multiplied by one second. */
export const countPerSecond = (rate: string): string => (rate === '0' ? rate : `(${rate}) * oneMinute / 60 / oneRow`);

function declareWriteUnits(table: TableExpressions | undefined, hasOffsets: boolean): Declarations {
  const puts =
    table &&
    `(${sum(table.inserts, table.updates, 'provision.rejectedPerSecond')}) * inbox.writeUnitsPerRow * (1 + provision.inTransaction) + ${table.inserts} * either(dynamodb.indexes, 0)`;
  const deletes = table?.deletes && `${table.deletes} * (inbox.writeUnitsPerRow + either(dynamodb.indexes, 0))`;
  return {
    'provision.writeUnits': declare(
      'write units per second',
      '1',
      countPerSecond(sum(puts, deletes, hasOffsets && '2 * position.updatesPerSecond')),
      'A transaction doubles each write, except to an index. Failed conditions and explicit deletes are billed; TTL deletes are free.',
    ),
    'provision.peakWriteUnits': declare(
      'write units per second at peak',
      '1',
      'provision.writeUnits * workload.peakFactor',
      'The write capacity that the table needs.',
    ),
  };
}

import type { Unit } from '../../units/index.ts';
import type { Design } from '../designs/design.ts';
import { recognizesNewEvents } from '../designs/design.ts';
import { allDesigns, designs } from '../designs/index.ts';
import type { KeyPlace } from '../designs/key-place.ts';
import { type Declarations, type FigureDeclaration, step } from '../formula/figure.ts';
import { countRows } from '../stores/load.ts';
import type { Store } from '../stores/store.ts';
import { isOutbox } from '../stores/store.ts';
import { consumerOutboxTable } from '../tables/consumer-outbox.ts';
import { metricOf } from '../tables/metric-ids.ts';
import { sectionOf, type TableSpec } from '../tables/table.ts';

export const defaultHeadroom = 0.2;

const sum = (...terms: readonly (string | false | undefined)[]): string => terms.filter(Boolean).join(' + ') || '0';

function declare(label: string, unit: Unit, expression: string, note: string): FigureDeclaration {
  return { label, unit, expression, note, source: 'docs/cost.md#provisioning' };
}

const withoutOffsets = (tables: readonly TableSpec[]): readonly TableSpec[] =>
  tables.filter(({ role }) => role !== 'offsets');

/**
 * The tables of a design in the dedup store. Offsets and the consumer's outbox stay in the effect's database if the
 * keys are elsewhere. A producer's outbox is in its own database, which is the store only if there is no consumer.
 * @param outbox the consumer's outbox, if it has one
 */
export function selectStored(design: Design, isSeparate: boolean, outbox: readonly TableSpec[]): readonly TableSpec[] {
  if (design === designs.outboxAlone) return design.tables;
  const tables = isSeparate ? withoutOffsets(design.tables) : [...design.tables, ...outbox];
  return tables.filter((table) => sectionOf(table) === 'inbox');
}

export const joinKeys = (tables: readonly TableSpec[]): string => tables.map(({ key }) => key).join();

/** Every set of tables that a design can have in the dedup store. */
export function listTableSets(): readonly (readonly TableSpec[])[] {
  const sets = [
    // Of two formulas with one id, the reference shows the later.
    ...allDesigns.filter(recognizesNewEvents).map((design) => selectStored(design, false, [consumerOutboxTable])),
    ...allDesigns.flatMap((design) => [selectStored(design, true, []), selectStored(design, false, [])]),
  ];
  return [...new Map(sets.map((tables) => [joinKeys(tables), tables])).values()];
}

const keySizes: Readonly<Record<KeyPlace, string>> = {
  'unique-index': 'uniqueKey.rows * either(uniqueKey.bytesPerRow, uniqueKey.length)',
  'written-row': 'uniqueKey.rows * uniqueKey.length',
  'state-store': 'narrowCheck.bytes',
};

const addHeadroom = (bytes: string): string =>
  `(${bytes}) / load.shards * (1 + either(provision.headroom, ${defaultHeadroom}))`;

type Space = Record<'data' | 'disk' | 'memory', string>;

/** @param others the space of the tables beside the keys, if there are any */
const sizeKeys = (place: KeyPlace, medium: Store['medium'], others: Space | undefined): Space => ({
  data: sum(keySizes[place], others?.data),
  disk: { disk: addHeadroom('provision.dataBytes'), memory: '0', items: 'provision.dataBytes' }[medium],
  memory: medium === 'memory' ? 'provision.dataBytes / load.shards' : (others?.memory ?? '0'),
});

/**
 * Declares the metrics for the storage and writes that these tables need together. Prices play no part in them.
 * @param medium what the store provisions: a disk, memory for all keys, or write units for `items`, as in DynamoDB
 * @param place where a design without tables keeps its keys. They are sized in addition to `tables`.
 */
export function declareDemand(tables: readonly TableSpec[], medium: Store['medium'], place?: KeyPlace): Declarations {
  const keyed = withoutOffsets(tables);
  const add = (name: string, among = tables): string => sum(...among.map((table) => metricOf(table, name)));
  const duplicates = keyed[0]?.role === 'dedup-table' ? 'duplicates.hop1' : 'duplicates.total';
  const ofTables = {
    disk: {
      data: add('maxBytes'),
      disk: tables.length === 0 ? '0' : addHeadroom(add('weekdayBytes')),
      memory: `(${add('hotBytes', keyed)})${keyed.length === 0 ? '' : ' / load.shards'}`,
    },
    memory: {
      data: `(${add('maxBytes')}) / provision.rehashFactor`,
      disk: '0',
      memory: `(${add('maxBytes')}) / load.shards`,
    },
    items: { data: add('maxBytes'), disk: 'provision.dataBytes', memory: '0' },
  }[medium];
  const { data, disk, memory } =
    place === undefined ? ofTables : sizeKeys(place, medium, tables.length > 0 ? ofTables : undefined);
  return {
    'provision.dataBytes': declare(
      'peak dedup data',
      'B',
      data,
      'The tables of the selected design in the dedup store, at their largest. Without tables, the keys in your own rows or in a state store.',
    ),
    'provision.diskBytes': declare(
      'disk per node',
      'B',
      disk,
      'The peak size on weekdays plus headroom. Storage that is billed by use needs no headroom, and an in-memory store no disk.',
    ),
    'provision.memoryBytes': declare(
      'RAM per node',
      'B',
      memory,
      'The index pages that inserts touch; those outside the cache cost IOPS. In an in-memory store, all keys with room for a rehash.',
    ),
    'provision.writesPerSecond': declare(
      'writes to the dedup store',
      'row/s',
      place === 'state-store' ? 'narrowCheck.writesPerSecond' : add('writesPerSecond'),
      'Inserts, updates and explicit deletes at the mean rate.',
    ),
    'provision.rejectedPerSecond': declare(
      'rejected inserts',
      'row/s',
      sum(
        keyed.some(({ role }) => !isOutbox(role)) &&
          `either(${duplicates}, noneLost) / secondsPerDay * workload.handlers * rowPerMessage`,
      ),
      'Duplicates that fail the key check. Causes with an unknown rate are not counted.',
    ),
    ...(medium === 'items' ? declareWriteUnits(tables) : nodes),
  };
}

const nodes = {
  'provision.nodes': declare(
    'nodes per shard',
    '1',
    '1 + either(provision.replicas, 1)',
    'The primary and its replicas.',
  ),
};

function countBilledWrites(table: TableSpec): string {
  const [inserts, updates, deletes] = ['insert', 'update', 'delete'].map((kind) =>
    metricOf(table, `${kind}sPerSecond`),
  );
  if (table.role === 'offsets') return `2 * ${updates}`;
  // Only the insert of an event is in a transaction.
  if (isOutbox(table.role)) return `2 * ${inserts} + ${updates} + ${deletes}`;
  return `(${inserts} + provision.rejectedPerSecond) * (provision.keyInTransaction ? 2 : 1) + ${updates} * (provision.inTransaction ? 2 : 1) + ${deletes}`;
}

function listWriteSteps(table: TableSpec): readonly (readonly [string, FigureDeclaration])[] {
  const own = (name: string): string => metricOf(table, name);
  const ofIndexes = `(${own('insertsPerSecond')} + ${own('deletesPerSecond')}) * either(${own('dynamodb.indexes')}, 0)`;
  const items = [
    `provision.${table.key}.writes`,
    step(`${table.label}: billed writes`, 'row/s', countBilledWrites(table)),
  ] as const;
  return table.role === 'offsets'
    ? [items]
    : [items, [`provision.${table.key}.indexWrites`, step(`${table.label}: index writes`, 'row/s', ofIndexes)]];
}

const countWriteUnits = (table: TableSpec): readonly string[] =>
  table.role === 'offsets'
    ? [`provision.${table.key}.writes`]
    : [`provision.${table.key}.writes * ${metricOf(table, 'writeUnitsPerRow')}`, `provision.${table.key}.indexWrites`];

/** The write units per second that the effect takes by itself, if it shares a transaction with the design. */
export const effectWriteUnits = `when(provision.inTransaction, either(cost.effectWriteUnits, 1)) * ${countRows('inbox.insertsPerSecond')}`;

const declareWriteUnits = (tables: readonly TableSpec[]): Declarations => ({
  ...Object.fromEntries(tables.flatMap(listWriteSteps)),
  'provision.writeUnits': declare(
    'write units per second',
    '1',
    tables.length === 0 ? '0' : countRows(sum(...tables.flatMap(countWriteUnits))),
    'A transaction doubles each write, except to an index. Failed conditions and explicit deletes are billed; TTL deletes are free.',
  ),
  'provision.totalWriteUnits': declare(
    "write units per second, with the effect's writes",
    '1',
    `provision.writeUnits + 2 * ${effectWriteUnits}`,
    "The effect's own writes count only if they join the transaction, which doubles them.",
  ),
  'provision.peakWriteUnits': declare(
    'write units per second at peak',
    '1',
    'provision.writeUnits * workload.peakFactor',
    'The write capacity that the table needs.',
  ),
});

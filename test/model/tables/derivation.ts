import type { SizeBasis } from '../../../src/model/tables/scope.ts';
import type { TableRole } from '../../../src/model/stores/store.ts';
import { atLeastZero, firstGiven, type Inputs, longestOf, onlyWith, read, shortestOf } from '../absence.ts';

/** Reads a number of the table by its name without `table.`, or any other number by its id. */
export type Reader = (name: string) => number;

/** What the derivation of a store knows about a table. */
export type Table = ReturnType<typeof describeTable>;

/** The measured costs of a database engine, for the load on a machine. */
export interface Engine {
  /** The CPU units and log bytes of the effect. */
  readonly perMessage: { readonly cpu: number; readonly log: number };
  readonly perTransaction: { readonly cpu: number; readonly log: number };
  readonly bytesPerRead: number;
  readonly bytesPerWrite: number;
  readonly hasVacuum: boolean;
}

export interface StoreDerivation {
  readonly size: (table: Table) => Inputs;
  /** Page reads and WAL. They come second because the hot index cannot exceed the whole table. */
  readonly load?: (table: Table, sizes: Inputs, maxBytes: number) => Inputs;
  readonly engine?: (of: Reader) => Engine;
}

export interface Sizing {
  readonly basis: SizeBasis;
  readonly model?: StoreDerivation | undefined;
}

/** The metrics of any one table, by their names without `table.`, from the manual and the notes. */
export function deriveTable(of: Reader, role: TableRole, sizing: Sizing): Inputs {
  if (role !== 'consumer-outbox') return deriveMetrics(of, role, sizing);
  const own = describeConsumerOutbox(of);
  return { ...own, ...deriveMetrics((name) => own[name] ?? of(name), role, sizing) };
}

/** Rows are marked, and stay for a day. A worker polls for each call, a relay for 100 events, and both at least each second. */
function describeConsumerOutbox(of: Reader): Inputs {
  const inserts = of('insertsPerSecond');
  return {
    window: onlyWith(inserts, 86_400),
    rows: inserts * 86_400,
    rowSize: onlyWith(inserts, of('consumerOutbox.payload') + 200),
    pollsPerSecond: longestOf(1, of('leasesRows') > 0 ? inserts : inserts / 100),
    relayPolls: onlyWith(inserts, 1),
    deletesAtOnce: onlyWith(inserts, 0),
    heapOnlyUpdates: onlyWith(inserts, 0),
  };
}

function deriveMetrics(of: Reader, role: TableRole, { basis, model }: Sizing): Inputs {
  const table = describeTable(of, role);
  const { rows, inserts, updates, deletes } = table;
  const store = basis === 'inbox' ? undefined : model;
  const sizes = store?.size(table) ?? {};
  const isModelled = basis.endsWith('model') && store !== undefined;
  const modelled = read(sizes, 'bytesPerRow');
  const flat = basis === 'inbox' ? onlyWith(inserts, of('inbox.bytesPerRow')) : of('rowSize');
  const estimate = isModelled ? modelled : longestOf(flat, basis.endsWith('columns') ? of('leastRowSize') : flat);
  const measured = of('measured.bytesPerRow');
  const isMeasured = basis.startsWith('measured');
  const bytesPerRow = isMeasured
    ? correctRowSize(estimate, measured + of('measured.addedBytesPerRow'), of('inbox.leanBytesPerRow'))
    : estimate;
  const bloat = read(sizes, 'heapBytesPerRow') / read(sizes, 'freshHeapBytesPerRow');
  const undeclared = firstGiven(atLeastZero(bytesPerRow - modelled) / bloat, 0);
  const size = (name: string): number => (isModelled ? read(sizes, name) + undeclared : bytesPerRow);
  const growth = inserts * size('freshBytesPerRow');

  const overdue = inserts * firstGiven(table.partition, of('ttlLag'), of('retention.interval'), 0);
  const peakRows = role === 'offsets' || role === 'dedup-table' ? of('peakRows') : rows + overdue;
  const counted = of('rowSizeIncludesExpired') === 1 ? rows : peakRows;
  const special = deriveRole(table);
  const backlogRows =
    role === 'dedup-table' ? of('backlogRows') : (special['backlogRows'] ?? inserts * of('horizons.outage'));
  const spacePerRow = bytesPerRow * of('spaceFactor');
  const [peak, perDay] = [of('workload.peakFactor'), inserts * 86_400];
  const held = peakRows + firstGiven(backlogRows, 0);
  const heldDays = held / perDay;
  const maxRows = held >= perDay || !(peak > 1) ? held : Math.min(held * peak, firstGiven(perDay, Infinity));
  const inRowSize = of('rowSizeIncludesExpired') === 1 ? overdue : 0;
  // On PostgreSQL, a further row lies between a fresh and a bloated one.
  const bloated = Math.min(
    1,
    longestOf(of('vacuumLag'), 0.2) / (table.expiredShare + read(sizes, 'postgres.deadShare')),
  );
  const further = bloated * bytesPerRow + ((1 - bloated) * growth) / inserts;
  const growing =
    isModelled && 'postgres.deadShare' in sizes
      ? counted * spacePerRow + firstGiven((maxRows - peakRows) * further, 0) * of('spaceFactor')
      : (maxRows - inRowSize) * spacePerRow;
  const maxBytes = role === 'offsets' ? counted * spacePerRow : growing;
  const weekdayBytes = maxBytes + longestOf(0, (countBusiestDays(heldDays, peak) * perDay - maxRows) * spacePerRow);
  const allSizes = {
    ...sizes,
    bytesPerRow,
    itemSize: size('itemSize'),
    ...(store && { undeclaredBytesPerRow: undeclared }),
  };
  const load = store?.load?.(table, allSizes, maxBytes) ?? {};
  return {
    bytes: rows * bytesPerRow,
    ...(isMeasured && { leanBytesPerRow: estimate, leanBytes: rows * estimate }),
    'measured.rowSizeRatio': measured / estimate,
    peakRows,
    peakBytes: counted * bytesPerRow,
    maxBytes,
    ...(role !== 'offsets' && { backlogRows, maxRows, heldDays, weekdayBytes }),
    shortfallBytes: inserts * atLeastZero(of('window.required') - of('window')) * spacePerRow,
    growthPerSecond: growth,
    timeToFull: of('freeDisk') / growth,
    updatesPerSecond: updates,
    deletesPerSecond: deletes,
    writesPerSecond: inserts + updates + deletes,
    deadRows: deletes * of('effect.longestTransaction'),
    throughputLow: slowDown(table, of('overhead.inboxLow'), read(load, 'insertLossHigh')),
    throughputHigh: slowDown(table, of('overhead.inboxHigh'), read(load, 'insertLossLow')),
    ...deriveCleanup(table),
    ...allSizes,
    ...special,
    ...load,
  };
}

/** A payload is as large in every layout. A table that is smaller than its estimate is so in proportion. */
const correctRowSize = (own: number, measured: number, estimated: number): number =>
  measured > estimated ? own + (measured - estimated) : (own * measured) / estimated;

function describeTable(of: Reader, role: TableRole) {
  const rows = of('rows');
  const inserts = role === 'offsets' ? onlyWith(rows, 0) : of('insertsPerSecond');
  const removesSingleRows = of('deletesRows') + of('expires') >= 1;
  const shortPartition = removesSingleRows || of('narrowCheck.isUncleaned') === 1 ? Number.NaN : of('window') / 10;
  return {
    of,
    role,
    rows,
    inserts,
    updates: role === 'offsets' ? of('updatesPerSecond') : inserts * of('updatesPerRow'),
    deletes: inserts * of('deletesRows'),
    isDeleting: of('deletesRows') === 1,
    isOutbox: role.endsWith('outbox'),
    isDeletedAtOnce: role === 'outbox' && of('deletesAtOnce') === 1,
    isRandom: of('hasRandomKeys') === 1,
    partition: role === 'dedup-table' ? shortPartition : of('droppedPartition'),
    expiredShare: findExpiredShare(of, role),
  };
}

/** Offsets never expire, and the dedup table counts its expired keys as rows. */
function findExpiredShare(of: Reader, role: TableRole): number {
  if (role === 'offsets') return onlyWith(of('rows'), 0);
  if (role === 'dedup-table') return onlyWith(of('sizedRows'), 0);
  const expired = of('retention.interval') * of('insertsPerSecond');
  return firstGiven(
    expired / of('rows'),
    of('retention.interval') / of('window'),
    of('retention.batch') / of('rows'),
    0,
  );
}

/** An insert lengthens only the transactions that have one, and cache misses lengthen the insert. */
function slowDown({ of, inserts }: Table, withEveryInsert: number, lostToMisses: number): number {
  const insertTime = (1 - withEveryInsert) / withEveryInsert / (1 - firstGiven(lostToMisses, 0));
  return 1 / (1 + insertTime * firstGiven(inserts / of('inbox.insertsPerSecond'), 1));
}

/** Batches are not rounded. A run that exceeds its interval delays the next, so continuous deletes are the limit. */
function deriveCleanup({ of, inserts }: Table): Inputs {
  const [interval, batchTime] = [of('retention.interval'), of('retention.batchTime')];
  const batches = shortestOf(of('retention.batchesPerRun'), Math.max(1, of('retention.timeBudget') / batchTime));
  const rowsAtOnce = of('retention.workers') * of('retention.batch');
  const capacity = shortestOf((rowsAtOnce * batches) / interval, rowsAtOnce / batchTime);
  return {
    'cleanup.rowsPerRun': inserts * interval,
    'cleanup.batchesPerRun': batches,
    'cleanup.fullRunTime': batches * batchTime,
    'cleanup.ceilingBackToBack': rowsAtOnce / batchTime,
    'cleanup.ceiling': capacity,
    'cleanup.utilisation': inserts / capacity,
  };
}

/** An empty poll has nothing to commit, and a lease commits before the mark. A library commits row by row. */
export const countRelayCommits = (of: Reader, events: number): number =>
  of('ownCommits') > 0 ? events * of('ownCommits') : shortestOf(events, of('pollsPerSecond')) * 2 ** of('leasesRows');

/** Walks through a week whose busiest days come first, each with its traffic as early as the peak allows. In mean days. */
function countBusiestDays(span: number, peak: number): number {
  const rest = span % 7;
  let traffic = 0;
  for (let day = 0; day < rest; day += 1) traffic += Math.min(1.25, peak * Math.min(1, rest - day), 7 - traffic);
  return span - rest + traffic;
}

function deriveRole({ of, role, rows, inserts, updates, deletes, partition, expiredShare }: Table): Inputs {
  if (role === 'dedup-table') return { dueShare: expiredShare, droppedPartition: partition };
  if (role === 'offsets') {
    return {
      insertsPerSecond: inserts,
      dueShare: expiredShare,
      pagesPerInsert: onlyWith(rows, 0),
      throughputLow: onlyWith(rows, of('overhead.offsetLow')),
      throughputHigh: onlyWith(rows, of('overhead.offsetHigh')),
    };
  }
  if (role === 'consumer-outbox') return { commitsPerSecond: countRelayCommits(of, inserts) };
  if (role !== 'outbox') return {};
  // Nothing is reclaimed while a transaction is open. A HOT update leaves no entry in the indexes.
  const open = firstGiven(of('longestTransaction'), of('effect.longestTransaction'));
  return {
    commitsPerSecond: countRelayCommits(of, inserts),
    backlogRows: (updates + deletes) * open,
    deadRows: (updates + deletes) * open,
    deadEntries: (deletes + updates * (1 - of('heapOnlyUpdates'))) * open,
    'slot.walPerSecond': of('slotted') * of('databaseWal'),
  };
}

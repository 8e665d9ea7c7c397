import { firstGiven, type Inputs, longestOf, onlyWith, read, shortestOf, sumOf } from '../../absence.ts';
import type { StoreDerivation, Table } from '../../tables/derivation.ts';
import { countStreams, deriveCache, interpolateFill } from './b-tree.ts';
import { countCommits, deriveOffsetLoad } from './load.ts';
import { derivePages } from './postgres-pages.ts';
import { addUpRow, growBy } from './row-parts.ts';

const page = 8192;
const indexSpace = page - 24 - 16;
const linePointer = 4;

const pad = (bytes: number): number => 8 * Math.ceil(bytes / 8);
const heapTuple = (data: number): number => 24 + pad(data) + linePointer;
const indexTuple = (data: number): number => 8 + pad(data) + linePointer;

/** Only whole tuples fit in a page. Above 2,032 bytes a tuple moves to TOAST chunks, which add 2.61%. */
const sizeHeap = (tuple: number): number =>
  tuple - linePointer > 2032 ? 1.0261 * tuple : page / Math.floor((page - 24) / tuple);

const sizeLeaves = (tuples: number, fill: number): number => (page * tuples) / (fill * indexSpace);

/** Each leaf has an entry in an inner page, and those are 70% full. */
function sizeIndexes(tuples: number, fill: number, indexes = 1): number {
  const fanout = Math.floor((0.7 * indexSpace) / (tuples / indexes)) || 1;
  return sizeLeaves(tuples, fill) + sizeLeaves(tuples, fill) / fanout;
}

/** Autovacuum starts at its threshold plus the scale factor, and at most once per minute. */
function countUnvacuumed({ of, deletes }: Table): number {
  if (of('waitsForVacuum') !== 1) return onlyWith(of('sizedRows'), 0);
  const trigger = of('retention.vacuumThreshold') + of('sizedRows') * of('vacuumLag');
  return longestOf(trigger * of('deletesRows'), 60 * deletes);
}

function size(table: Table): Inputs {
  const { of, rows, deletes, isDeleting, isRandom, expiredShare } = table;
  const unvacuumed = countUnvacuumed(table);
  const garbage = expiredShare + unvacuumed / of('sizedRows');
  const withDeletes = { heap: 1 + garbage, ascending: 1 + 2.5 * garbage, random: 1.188 + 1.25 * garbage };
  const bloat = isDeleting ? withDeletes : { heap: 1, ascending: 1, random: 1 };

  // One stream fills its pages to 90%. The others leave theirs half full.
  const last = 1 / countStreams(table);
  const interleaved = of('postgres.keepsStreamsApart') === 1 ? 0.9 : 1 / (last / 0.9 + (1 - last) / 0.5);
  const jittered = interpolateFill(table, [0.9, 0.54, 0.73, 0.69]);
  const fill = isRandom ? 0.69 : shortestOf(interleaved, jittered);

  const [row, key] = [heapTuple(of('postgres.rowData')), indexTuple(of('postgres.keyData'))];
  const heap = growBy(sizeHeap(row), bloat.heap);
  const unique = growBy(
    sizeIndexes(key, fill) * of('postgres.uniqueIndexes'),
    isRandom ? bloat.random : bloat.ascending,
  );

  // Up to 200 rows of a transaction share one timestamp entry, with a 6-byte address each.
  const sharing = of('ownCommits') > 0 ? 1 : Math.min(200, of('messagesPerTransaction'));
  const time = sharing > 1 ? indexTuple(8 + 6 * sharing) / sharing : indexTuple(8);
  const ordered =
    sizeIndexes(time, 0.9) * of('postgres.timestampIndexes') + sizeLeaves(of('postgres.orderedIndexTuples'), 0.9);
  const unordered = sizeIndexes(of('postgres.otherIndexTuples'), 0.69, of('postgres.otherIndexes'));

  const pairHeap = growBy(sizeHeap(heapTuple(of('postgres.integerKeyRowData'))), bloat.heap);
  const pairIndex = growBy(sizeIndexes(indexTuple(16), 0.9), bloat.ascending);
  const saved = (state: 0 | 1): number => heap[state] + unique[state] - pairHeap[state] - pairIndex[state];
  return {
    ...addUpRow(table, {
      heap,
      unique,
      secondary: [ordered + unordered, ordered * bloat.ascending + unordered * bloat.random],
      cleanup: sizeIndexes(time, 0.9) * withDeletes.ascending,
    }),
    dueShare: expiredShare,
    deadRows: sumOf(unvacuumed, deletes * of('effect.longestTransaction')),
    'postgres.deadUntilVacuum': unvacuumed,
    'postgres.deadShare': unvacuumed / of('sizedRows'),
    'postgres.heapTuple': row,
    'postgres.indexTuple': key,
    'postgres.timestampTuple': time,
    'postgres.interleavedFill': interleaved,
    'postgres.jitterFill': jittered,
    'postgres.leafFill': fill,
    'postgres.timestampIndexBytesPerRow': ordered,
    'postgres.otherIndexBytesPerRow': unordered,
    'integerKey.heapBytesPerRow': pairHeap[0],
    'integerKey.indexBytesPerRow': pairIndex[0],
    'integerKey.savedPerRow': saved(0),
    'integerKey.saved': rows * saved(1),
  };
}

const hotUpdate = 124;
const commitRecord = 37.4;

/** Scales the measured insert: 302 B with 40 B of columns and a 32-byte key, including the commit record. */
function deriveRecords({ of }: Table, sizes: Inputs) {
  const undeclared = read(sizes, 'undeclaredBytesPerRow');
  const tuple = read(sizes, 'postgres.heapTuple') + undeclared;
  const chunks = tuple > 2036 ? Math.ceil(tuple / 2036) : 0;
  const commit = commitRecord / firstGiven(of('messagesPerTransaction'), 1);
  const entries =
    16 * of('postgres.timestampIndexes') + of('postgres.otherIndexTuples') + of('postgres.orderedIndexTuples');
  const insert = sumOf(
    302 +
      (of('postgres.rowData') + undeclared + 127 * chunks - 40) +
      (pad(of('postgres.keyData')) - 32) -
      (commitRecord - commit),
    entries + 48 * (of('postgres.timestampIndexes') + of('postgres.otherIndexes')),
  );
  // A delete logs 85 B, or 149 B with the entry in the cleanup index.
  const removal = 85 * of('deletesRows') * (chunks + 1) + (149 - 85) * of('lacksTimeIndex');
  return { chunks, commit, insert, plain: insert - (302 - 253), removal, perKey: insert + removal - commit };
}

/** Only the commits that the table makes on its own count as its WAL. */
function deriveWrites(table: Table, sizes: Inputs, hotBytes: number): Inputs {
  const { role, inserts, updates } = table;
  const { chunks, commit, insert, plain, removal, perKey } = deriveRecords(table, sizes);
  const pages = derivePages(table, { ...sizes, chunks }, hotBytes, perKey);
  const images = read(pages, 'fullPageImagesPerRow');
  const perRow = sumOf(perKey, images + page * read(pages, 'postgres.revisitedPages'));
  const commits = countCommits(table);
  return {
    ...pages,
    'postgres.toastChunks': chunks,
    'postgres.recordBytes': perKey,
    walPerInsert: insert,
    walPerPlainInsert: plain,
    walPerDelete: removal,
    walPerRow: perRow,
    walPerSecond: perRow * inserts + (plain - commit) * updates + commitRecord * commits,
    commitsPerSecond: commits,
    cpuUnitsPerSecond: countCpuUnits(table, read(pages, 'pageReadsPerSecond') + read(pages, 'pageWritesPerSecond')),
    ...(role === 'offsets' && deriveOffsetLoad(table, 90, 0.12)),
    ...(table.isOutbox && { ...deriveOutbox(table), ...deriveRelay(table, { ...sizes, ...pages, chunks, perRow }) }),
  };
}

/** A key costs 0.1 units, a statement 0.05, a transaction 0.38 and a page 0.08. Unknown pages are left out. */
function countCpuUnits(table: Table, pages: number): number {
  const keys = table.inserts + table.updates;
  const statements = keys / table.of('messagesPerTransaction');
  return (10 * keys + 5 * statements + 38 * countCommits(table) + 8 * firstGiven(pages, 0)) / 100;
}

/** Dead row versions wait for the longest transaction, and then for the next vacuum. */
function deriveOutbox({ of, rows, updates, deletes }: Table): Inputs {
  const trigger = rows * of('vacuumLag') + firstGiven(of('retention.vacuumThreshold'), 0);
  const vacuumDelay = longestOf(60, trigger / (updates + deletes));
  const lifetime = vacuumDelay + firstGiven(of('longestTransaction'), of('effect.longestTransaction'), 0);
  return {
    vacuumDelay,
    deadRows: lifetime * (updates + deletes),
    deadEntries: lifetime * (deletes + updates * (1 - of('heapOnlyUpdates'))),
  };
}

/** A relay locks each row (56 B), and an update appends a new version with 230 B of headers and index entries. */
function deriveRelay(table: Table, known: Inputs): Inputs {
  const { of, inserts, updates, deletes } = table;
  const chunks = read(known, 'chunks');
  const version = onlyWith(
    chunks,
    chunks === 0 ? read(known, 'postgres.heapTuple') + read(known, 'undeclaredBytesPerRow') : 160,
  );
  const update = of('heapOnlyUpdates') === 1 ? hotUpdate : version + of('postgres.keyData') + 230;
  const walPerMessage = read(known, 'perRow') - (302 - 253) + 56 * of('relayPolls') + update * of('updatesPerRow');
  const walPerSecond = walPerMessage * inserts + commitRecord * countCommits(table);
  // The pages of one minute are reused until the checkpoint writes them.
  const reused = of('deletesAtOnce') * (1 - Math.min(1, 60 / of('checkpointInterval')));
  const appended = inserts * read(known, 'postgres.sequentialPages');
  const writes = read(known, 'pageWritesPerSecond') + (updates * version) / page - reused * appended;
  const statements = inserts + updates + deletes * of('deletesAtOnce');
  const transactions = of('pollsPerSecond') * 2 ** of('leasesRows');
  const pages = firstGiven(writes + read(known, 'pageReadsPerSecond'), 0);
  return {
    'postgres.versionBytes': version,
    walPerMessage,
    walPerSecond,
    pageWritesPerSecond: writes,
    cpuUnitsPerSecond: (12 * statements + 2 * chunks * inserts + 38 * transactions + 8 * pages) / 100,
    'slot.walPerSecond': sumOf(walPerSecond, of('databaseWal')) * of('slotted'),
  };
}

export const postgres: StoreDerivation = {
  size,
  load(table, sizes, maxBytes) {
    const cache = deriveCache(table, maxBytes, read(sizes, 'uniqueIndexBytesPerRow'), page);
    return { ...cache, ...deriveWrites(table, sizes, read(cache, 'hotBytes')) };
  },
  // The effect logs 187 B on its own, and 88 B in batches of 100.
  engine: () => ({
    perMessage: { cpu: 0.08, log: 87 },
    perTransaction: { cpu: 0.38, log: 100 },
    bytesPerRead: page,
    bytesPerWrite: page,
    hasVacuum: true,
  }),
};

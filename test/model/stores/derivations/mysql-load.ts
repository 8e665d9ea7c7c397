import { atLeastZero, firstGiven, type Inputs, longestOf, read, shortestOf, sumOf } from '../../absence.ts';
import type { Engine, Reader, Table } from '../../tables/derivation.ts';
import { countCommits, deriveOffsetLoad } from './load.ts';

const page = 16_384;
const GiB = 2 ** 30;
const update = { redo: 130, cpu: 0.24 };

const findServer = (isMariadb: number) =>
  isMariadb === 1
    ? { commit: 180, usedRedo: 0.7, dirty: 0.75, cpu: 1 }
    : { commit: 510, usedRedo: 0.1, dirty: 0.9, cpu: 1.6 };

export function describeInnodb(of: Reader): Engine {
  const { commit, cpu } = findServer(of('inbox.mysql.isMariadb'));
  return {
    perMessage: { cpu: 0.16 * cpu, log: 80 },
    perTransaction: { cpu: 0.48, log: commit },
    bytesPerRead: page,
    bytesPerWrite: page + page,
    hasVacuum: false,
  };
}

/** The row is logged once, and again when its page splits or merges. Each undo record has the key. */
function deriveRedoPerKey({ of, role }: Table, sizes: Inputs, row: number, offPage: number): number {
  const key = of('mysql.keyData');
  const overflow = offPage + (offPage > 0 ? 3000 - 3000 * of('mysql.isMariadb') : 0);
  const entries = sumOf(read(sizes, 'freshSecondaryIndexBytesPerRow'), read(sizes, 'cleanupIndexBytesPerRow'));
  const insert = 22 + row + overflow + key + entries + of('hasRandomKeys') * 0.85 * row;
  const removal = 130 + key + key + of('hasRandomKeys') * 1.5 * Math.min(row, 280);
  return (
    insert +
    of('deletesRows') * removal +
    of('updatesPerRow') * (update.redo + (role.endsWith('outbox') ? 1.2 * row : 0))
  );
}

/** A relay reads and locks each row, and a delete of its own costs as much as an update. */
function describeRelay({ of, isOutbox, inserts }: Table): { readonly work: number; readonly polls: number } {
  if (!isOutbox) return { work: 0, polls: 0 };
  return { work: inserts * (0.1 * of('relayPolls') + update.cpu * of('deletesAtOnce')), polls: of('pollsPerSecond') };
}

/** Redo, pages and CPU. `sizes` has the row sizes, the hot index and the size of the table. */
export function deriveInnodbLoad(table: Table, sizes: Inputs): Inputs {
  const { of, inserts, deletes, updates } = table;
  const server = findServer(of('mysql.isMariadb'));
  const batch = firstGiven(of('messagesPerTransaction'), 1);
  const added = read(sizes, 'mysql.addedInPage');
  const row = read(sizes, 'mysql.recordBytes') + added * read(sizes, 'mysql.pageFill');
  const offPage = of('mysql.offPageData') + read(sizes, 'undeclaredBytesPerRow') - added;
  const redoPerKey = deriveRedoPerKey(table, sizes, row, offPage) + (235 - 235 * of('mysql.isMariadb')) / batch;

  const trees = longestOf(1, of('hasRandomKeys') + of('mysql.otherIndexes'));
  const changedPages = 1.1 * (trees + trees * of('deletesRows'));
  const hot = read(sizes, 'hotBytes');
  const otherRatio =
    firstGiven(read(sizes, 'mysql.otherIndexBytesPerRow'), 0) / (read(sizes, 'mysql.pageBytesPerRow') + added);
  const changedBytes = hot + hot * otherRatio * of('hasRandomKeys');

  const cache = of('cacheBytes') * of('shards');
  // Half a GiB per vCPU, with 6 GiB of cache each.
  const defaultGib = shortestOf(16, longestOf(1, of('cacheBytes') / (6 * GiB) / 2));
  const capacity = firstGiven(of('walLimit'), defaultGib * GiB * of('shards'));
  // After its first change, a page stays dirty while this many keys arrive. It is then clean until the next change.
  const keysWhileDirty = (server.usedRedo * capacity) / (redoPerKey + 80 + server.commit / batch);
  const keysWhileClean = changedBytes / page / changedPages;
  const clean = longestOf(
    keysWhileClean / (keysWhileClean + keysWhileDirty),
    1 - (cache / changedBytes) * server.dirty,
  );

  const oldPages = (deletes * read(sizes, 'bytesPerRow')) / page;
  const isOutgrown = Number(read(sizes, 'maxBytes') > cache);
  const reads = inserts * changedPages * atLeastZero(1 - cache / changedBytes) + isOutgrown * oldPages;
  const unused = read(sizes, 'mysql.offPageBytesPerRow') - of('mysql.offPageData');
  const writes =
    inserts * changedPages * clean +
    (inserts * (redoPerKey + unused)) / page +
    deletes * shortestOf(1, (offPage + (1 - of('hasRandomKeys')) * read(sizes, 'bytesPerRow')) / page);
  const commits = countCommits(table);
  const work = 0.15 * inserts + 0.04 * deletes + update.cpu * updates + 0.06 * firstGiven(reads + writes, 0);
  const relay = describeRelay(table);
  return {
    'mysql.loggedInPage': row,
    'mysql.loggedOffPage': offPage,
    'mysql.redoPerKey': redoPerKey,
    'mysql.changedPages': changedPages,
    'mysql.changedBytes': changedBytes,
    'mysql.redoCapacity': capacity,
    'mysql.changesPerFlush': keysWhileDirty / keysWhileClean,
    'mysql.cleanShare': clean,
    walPerSecond: inserts * redoPerKey,
    pageReadsPerSecond: reads,
    pageWritesPerSecond: writes,
    commitsPerSecond: commits,
    cpuUnitsPerSecond: server.cpu * (work + relay.work) + 0.48 * (commits + relay.polls),
    ...(table.role === 'offsets' && deriveOffsetLoad(table, update.redo, server.cpu * update.cpu)),
  };
}

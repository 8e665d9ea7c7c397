import { read } from '../../absence.ts';
import type { StoreDerivation } from '../../tables/derivation.ts';
import { deriveCache } from './b-tree.ts';
import { addUpRow, growBy } from './row-parts.ts';

const [page, cell, time, rowid] = [4096, 4, 7, 4];

const inPages = (bytes: number, fill: number): number => (page * bytes) / (fill * (page - 8));

export const sqlite: StoreDerivation = {
  size(table) {
    const { of, isRandom, isDeleting, expiredShare } = table;
    const fill = isRandom ? 0.895 : 0.87;
    const entry = cell + of('sqlite.keyData');
    const row = entry + time + of('sqlite.furtherData');
    const growth = isDeleting ? 1 + expiredShare : 1;
    return {
      ...addUpRow(table, {
        heap: growBy(inPages(row, fill), growth),
        secondary: growBy(inPages(entry * of('sqlite.indexes') + of('sqlite.indexData'), 0.87), growth),
        cleanup: inPages(entry + time, 0.87) * (1 + expiredShare),
      }),
      dueShare: expiredShare,
      'sqlite.pageFill': fill,
      // Rows are appended to full pages, and the key is repeated in an index.
      'sqlite.rowidBytesPerRow': inPages(row + rowid, 1) + inPages(entry + rowid, fill),
    };
  },
  load: (table, sizes, maxBytes) => deriveCache(table, maxBytes, read(sizes, 'heapBytesPerRow'), page),
};

import { firstGiven, read } from '../../absence.ts';
import type { StoreDerivation } from '../../tables/derivation.ts';
import { addUpRow, growBy } from './row-parts.ts';

/** It counts for storage, but not for write units. */
const itemOverhead = 100;
/** A number takes one byte per two digits, and one more. */
const unixTime = 10 / 2 + 1;

export const dynamodb: StoreDerivation = {
  size(table) {
    const { of } = table;
    const key = 'message_key'.length + 'expires_at'.length + of('dynamodb.keyData');
    const attributes = key + unixTime + of('dynamodb.furtherData');
    const projected = (key + itemOverhead) * of('dynamodb.indexes') + of('dynamodb.indexData');
    return {
      ...addUpRow(table, { heap: growBy(attributes + itemOverhead, 1), secondary: growBy(projected, 1) }),
      itemSize: attributes,
      'dynamodb.attributeBytes': attributes,
      expiryLag: firstGiven(of('ttlLag'), 0),
    };
  },
  load: (_, sizes) => ({
    'dynamodb.itemSize': read(sizes, 'itemSize'),
    writeUnitsPerRow: Math.ceil(read(sizes, 'itemSize') / 1024),
  }),
};

import type { Store } from '../../../src/model/stores/store.ts';
import { DAY, firstGiven, type Inputs, read } from '../absence.ts';
import { idIn } from '../tables/derived-tables.ts';

const sumOver = (tables: readonly string[], term: (table: string) => number): number =>
  tables.reduce((sum, table) => sum + term(table), 0);

/** What the tables of a design need from their store, from docs/cost.md. */
export function deriveDemand(inputs: Inputs, tables: readonly string[], medium: Store['medium']): Inputs {
  const of = (table: string, name: string): number => read(inputs, idIn(table, name));
  const withKeys = tables.filter((table) => table !== 'offsetsTable');
  const peak = sumOver(tables, (table) => of(table, 'maxBytes'));
  const hotIndexes = sumOver(withKeys, (table) => of(table, 'hotBytes'));
  // Stored offsets remove the redeliveries before they reach a dedup table.
  const rejected = sumOver(withKeys, (table) => {
    if (table === 'outbox') return 0;
    const perDay = read(inputs, table === 'shortTable' ? 'duplicates.hop1' : 'duplicates.total');
    return (firstGiven(perDay, 0) * read(inputs, 'workload.handlers')) / DAY;
  });
  const writeUnits = sumOver(tables, (table) => {
    // An offset is one small item, always written in a transaction.
    if (table === 'offsetsTable') return of(table, 'updatesPerSecond') * 2;
    const [units, indexes] = [of(table, 'writeUnitsPerRow'), firstGiven(of(table, 'dynamodb.indexes'), 0)];
    if (table === 'outbox')
      return (
        of(table, 'insertsPerSecond') * (units + units + indexes) +
        of(table, 'updatesPerSecond') * units +
        of(table, 'deletesPerSecond') * (units + indexes)
      );
    const byPut = units * (read(inputs, 'provision.keyInTransaction') === 1 ? 2 : 1);
    return (
      of(table, 'insertsPerSecond') * (byPut + indexes) +
      rejected * byPut +
      of(table, 'updatesPerSecond') * units * (read(inputs, 'provision.inTransaction') === 1 ? 2 : 1) +
      of(table, 'deletesPerSecond') * (units + indexes)
    );
  });
  const perShard = (bytes: number): number => bytes / read(inputs, 'load.shards');
  const busiest = sumOver(tables, (table) => of(table, table === 'offsetsTable' ? 'maxBytes' : 'weekdayBytes'));
  const headroom = busiest * firstGiven(read(inputs, 'provision.headroom'), 0.2);
  return {
    'provision.dataBytes': medium === 'memory' ? peak / read(inputs, 'provision.rehashFactor') : peak,
    'provision.diskBytes': { disk: tables.length === 0 ? 0 : perShard(busiest + headroom), memory: 0, items: peak }[
      medium
    ],
    'provision.memoryBytes': {
      disk: withKeys.length === 0 ? 0 : perShard(hotIndexes),
      memory: perShard(peak),
      items: 0,
    }[medium],
    'provision.writesPerSecond': sumOver(tables, (table) => of(table, 'writesPerSecond')),
    'provision.rejectedPerSecond': rejected,
    'provision.nodes': firstGiven(read(inputs, 'provision.replicas') + 1, 2),
    'provision.writeUnits': writeUnits,
    'provision.totalWriteUnits':
      writeUnits +
      2 *
        read(inputs, 'provision.inTransaction') *
        read(inputs, 'inbox.insertsPerSecond') *
        firstGiven(read(inputs, 'cost.effectWriteUnits'), 1),
    'provision.peakWriteUnits': writeUnits * read(inputs, 'workload.peakFactor'),
  };
}

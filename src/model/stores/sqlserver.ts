import { cite, step } from '../formula/figure.ts';
import { dueShareFormula, readLayout } from './key-order.ts';
import { cleanupIndex, rowBytes } from './row-bytes.ts';
import { layOutSqlserver } from './sqlserver-layout.ts';
import { type LayoutInput, relational, type Store } from './store.ts';

const read = readLayout(layOutSqlserver);

const derived = {
  'table.sqlserver.hasRandomKeys': {
    label: 'the clustered key is random',
    unit: '1',
    note: '1 for random keys and for time-ordered UUIDs, which SQL Server sorts by their last bytes. Otherwise 0.',
    value: read('hasRandomKeys'),
  },
  'table.sqlserver.rowData': {
    label: 'data row',
    unit: 'B/row',
    note: 'The header, columns, null bitmap, column offsets and slot.',
    value: read('rowData'),
  },
  'table.sqlserver.keyData': {
    label: 'non-leaf row of the clustered index',
    unit: 'B/row',
    note: 'The header, primary key, child page pointer and slot.',
    value: read('keyData'),
  },
  'table.sqlserver.orderedIndexData': {
    label: 'rows of ascending nonclustered indexes',
    unit: 'B/row',
    note: 'Each repeats the primary key.',
    value: read('orderedIndexData'),
  },
  'table.sqlserver.randomIndexData': {
    label: 'rows of random nonclustered indexes',
    unit: 'B/row',
    note: 'Each repeats the primary key.',
    value: read('randomIndexData'),
  },
  'table.sqlserver.cleanupIndexData': {
    label: 'row of the cleanup index',
    unit: 'B/row',
    note: 'It repeats the primary key.',
    value: read('cleanupIndexData'),
  },
} as const satisfies Record<string, LayoutInput>;

const source = "calculated from Microsoft's documented row and index layout";
// Factors for the formulas below: `page` adds the page overhead, and `churned`
// the free space that deletes of random keys leave.
const page = 'sqlserverPageBytes / sqlserverPageUsable';
const churned = '(table.deletesRows ? randomChurnBase : 1)';

/**
 * The formula for the bytes per row of the clustered index, given the page fill. A page split leaves at least one row
 * on a page, so `fill` applies only to the other rows. A row larger than a page continues on other pages.
 */
const sizeLeaves = (fill: string): string =>
  `longest(sqlserverPageBytes / (rowPerPage + ${fill} * positive(table.sqlserver.rowsPerPage - rowPerPage)), table.sqlserver.rowData * ${page})`;
const addInnerPages = (leaves: string, fill: string): string =>
  `${leaves} * (1 + table.sqlserver.keyData * rowPerPage / sqlserverPageUsable / ${fill})`;

const sizeSecondary = (random: string): string => `(table.sqlserver.orderedIndexData + ${random}) * ${page}`;

const bytes = cite(source, {
  'table.sqlserver.rowsPerPage': {
    label: 'rows in a full page',
    unit: 'row/page',
    expression: 'floor(sqlserverPageUsable / table.sqlserver.rowData / rowPerPage) * rowPerPage',
    note: 'Rows do not span pages.',
    isIntermediate: true,
  },
  'table.sqlserver.pageFill': {
    label: 'page fill of the clustered index',
    unit: 'share',
    expression:
      'table.sqlserver.hasRandomKeys ? fillRandom : table.key.streams > 1 ? fillRandom : table.key.jitter > 10 * oneRow ? fillRandom : 1',
    note: 'Appended rows fill their pages. Any other order splits them.',
    isIntermediate: true,
  },
  'table.sqlserver.steadyFill': {
    label: 'page fill of the clustered index with deletes',
    unit: 'share',
    expression: `table.sqlserver.pageFill / (table.sqlserver.hasRandomKeys ? ${churned} : 1)`,
    note: 'Deletes of random keys leave pages emptier, because pages do not merge.',
    isIntermediate: true,
  },
  'table.sqlserver.freshLeaves': step('leaf pages per new row', 'B/row', sizeLeaves('table.sqlserver.pageFill')),
  'table.freshHeapBytesPerRow': {
    label: 'bytes per row in the clustered index, fresh',
    unit: 'B/row',
    expression: addInnerPages('table.sqlserver.freshLeaves', 'table.sqlserver.pageFill'),
    note: 'The leaf pages and the level above them.',
  },
  'table.freshSecondaryIndexBytesPerRow': {
    label: 'nonclustered index bytes per row, fresh',
    unit: 'B/row',
    expression: sizeSecondary('table.sqlserver.randomIndexData / fillRandom'),
    note: 'The leaf pages.',
  },
  'table.sqlserver.steadyLeaves': step(
    'leaf pages per row after deletes',
    'B/row',
    sizeLeaves('table.sqlserver.steadyFill'),
  ),
  'table.sqlserver.withExpired': step(
    'factor for the rows that await cleanup',
    '1',
    'table.deletesRows ? 1 + table.dueShare : 1',
  ),
  'table.heapBytesPerRow': {
    label: 'bytes per row in the clustered index',
    unit: 'B/row',
    expression: `${addInnerPages('table.sqlserver.steadyLeaves', 'table.sqlserver.steadyFill')} * table.sqlserver.withExpired`,
    note: 'Includes expired rows and the free space that deletes leave.',
  },
  'table.sqlserver.churnedIndexes': step(
    'random indexes per row after deletes',
    'B/row',
    `table.sqlserver.randomIndexData / fillRandom * ${churned}`,
  ),
  'table.secondaryIndexBytesPerRow': {
    label: 'nonclustered index bytes per row',
    unit: 'B/row',
    expression: `${sizeSecondary('table.sqlserver.churnedIndexes')} * table.sqlserver.withExpired`,
    note: 'Includes expired rows and the free space that deletes leave.',
  },
});

/** SQL Server at its default fill factor, without compression or row versioning. */
export const sqlserver: Store = {
  ...relational,
  id: 'sqlserver',
  name: 'SQL Server',
  aliases: ['sql-server', 'mssql'],
  partitionLimit: 15_000,
  model: {
    figures: {
      ...dueShareFormula,
      ...bytes,
      ...cleanupIndex(`table.sqlserver.cleanupIndexData * ${page} * table.sqlserver.withExpired`),
      ...rowBytes(['SecondaryIndex'], ['table.cleanupIndexBytesPerRow'], 'table.sqlserver.rowData'),
    },
    derived,
    isCalculated: true,
  },
};

// Turns the generic `table.*` formulas into the metrics of one table: for the outbox, `table.bytes` is `outbox.bytes`.
import type { Declarations, ScopedDeclaration } from '../formula/figure.ts';
import { listReads } from '../formula/shape.ts';
import type { Profile } from '../inputs/profile.ts';
import { storeOf, writesByScript } from '../stores/index.ts';
import { loadMetrics } from '../stores/load.ts';
import type { SizeModel, Store, TableRole } from '../stores/store.ts';
import { isOutbox } from '../stores/store.ts';
import { metricOf } from './metric-ids.ts';
import { outboxCache } from './outbox.ts';
import { declareThroughput } from './overhead.ts';
import { hasFlatRowSize, shapeOverridesRowSize, usesMeasuredSize } from './row-size-basis.ts';
import {
  columnSizeFigures,
  comparisonFigures,
  declareMeasuredSize,
  statedSizeFigures,
  tableFigures,
} from './table-figures.ts';
import { sectionOf, type TableSpec } from './table.ts';

const everyTable = ['bytes', 'peakBytes', 'maxBytes', 'weekdayBytes', 'writesPerSecond', 'walPerSecond'];
const rowParts = ['freshBytesPerRow', 'steadyBytesPerRow', 'cleanupIndexBytesPerRow', 'treeBytesPerRow'];
const load = Object.keys(loadMetrics);
const inDedupStore = [
  ...everyTable,
  ...load,
  ...rowParts,
  'leanBytes',
  'itemSize',
  'writeUnitsPerRow',
  'readsPerSecond',
];
/** The metrics for the throughput that is lost by writing dedup keys. */
const slowdown = ['insertLossLow', 'insertLossHigh', 'throughputLow', 'throughputHigh'];

/**
 * For each table role, the metrics that checks, cost estimates and reports read. Only these, their dependencies and the
 * formulas of the table itself are declared.
 */
const results: Readonly<Record<TableRole, readonly string[]>> = {
  keys: [...inDedupStore, ...slowdown, 'timeToFull', 'shortfallBytes'],
  'dedup-table': [...inDedupStore, ...slowdown, 'timeToFull'],
  'call-results': [...inDedupStore, 'insertLossLow', 'insertLossHigh', 'timeToFull'],
  claims: [...inDedupStore, 'insertLossLow', 'insertLossHigh', 'timeToFull', 'shortfallBytes'],
  offsets: [...everyTable, ...load],
  'consumer-outbox': [...everyTable, ...load, 'itemSize', 'hotBytes', 'writeUnitsPerRow'],
  outbox: [
    ...everyTable,
    ...load,
    'hotBytes',
    'writeUnitsPerRow',
    'walPerRow',
    'walPerPlainInsert',
    'timeToFull',
    'cleanup.rowsPerRun',
    'cleanup.utilisation',
  ],
};

/** How a table gets its row size: from the store model, from `rowSize`, or from its columns if there is no model. */
type Estimate = 'model' | 'stated' | 'columns';

/**
 * The source of a row size: an estimate, or a measurement that replaces that estimate. `inbox` means that the table
 * cannot exist in this profile, and borrows the row size of the inbox for comparison.
 */
export type SizeBasis = Estimate | `measured ${Estimate}` | 'inbox';

function findEstimate(profile: Profile, table: TableSpec): Estimate {
  const section = sectionOf(table);
  // The inputs of the section describe the table of keys.
  if (table.role === 'consumer-outbox') return findModel(table, storeOf(profile)) ? 'model' : 'stated';
  if (hasFlatRowSize(profile, section)) return 'stated';
  // Offsets stay with the effect, so the model of a separate cache does not size them.
  const isElsewhere = table.role === 'offsets' && storeOf(profile).scripts === true && !writesByScript(profile);
  if (!isElsewhere && findModel(table, storeOf(profile, section)) !== undefined) return 'model';
  return shapeOverridesRowSize(profile, section) ? 'columns' : 'stated';
}

export function findSizeBasis(profile: Profile, table: TableSpec): SizeBasis {
  if (table.appliesTo?.(profile) === false) return 'inbox';
  const estimate = findEstimate(profile, table);
  const holdsKeys = table.role !== 'offsets' && !isOutbox(table.role);
  return holdsKeys && usesMeasuredSize(profile) ? `measured ${estimate}` : estimate;
}

/**
 * The store's size model, if the store can hold the table. Outbox rows and offsets commit together with a business
 * change, so they need a store with transactions. For offsets, a script is enough.
 */
const findModel = ({ role }: TableSpec, { model, transactions, scripts }: Store): SizeModel | undefined =>
  transactions || (role === 'offsets' ? scripts : !isOutbox(role)) ? model : undefined;

/** The `table.*` formulas that apply to one table. Later, more specific formulas override those of the same name. */
export function listTableFormulas(table: TableSpec, store: Store, basis: SizeBasis): Declarations {
  const model = basis === 'inbox' ? undefined : findModel(table, store);
  const formulas: Declarations = {
    ...tableFigures,
    ...declareThroughput(model?.figures['table.missShare'] !== undefined),
    ...model?.figures,
    ...((!basis.endsWith('model') || model === undefined) && statedSizeFigures),
    ...(basis.endsWith('columns') && columnSizeFigures),
    ...(basis === 'inbox' && comparisonFigures),
    ...table.figures,
    ...(isOutbox(table.role) && model?.figures['table.leafPages'] && outboxCache),
    ...model?.roles?.[table.role],
  };
  const estimate = basis.startsWith('measured') ? formulas['table.bytesPerRow'] : undefined;
  return estimate === undefined ? formulas : { ...formulas, ...declareMeasuredSize(estimate) };
}

const prefix = 'table.';

export const resolveName = (table: TableSpec, name: string): string =>
  name.startsWith(prefix) ? metricOf(table, name.slice(prefix.length)) : name;

/**
 * The label of a metric for one table. A one-word table label fills the `<table>` placeholder in `words`. Otherwise the
 * table label becomes a prefix, except for the inbox.
 */
export function labelFor({ key, label }: TableSpec, words: string): string {
  if (words.includes('<table>') && !label.includes(' ')) return words.replace('<table>', label);
  return key === 'inbox' ? words : `${label}: ${words.replace('<table> ', '')}`;
}

type TableMetrics = ReadonlyMap<string, ScopedDeclaration>;

/** Profiles with different stores or row sizes still share most of their tables. */
const declaredTables = new WeakMap<TableSpec, Map<string, TableMetrics>>();

/** The metrics of one table, by id. The table with the key `inbox` gets every formula, not only those in `results`. */
export function declareTable(table: TableSpec, store: Store, basis: SizeBasis): TableMetrics {
  const [known, key] = [declaredTables.get(table) ?? new Map<string, TableMetrics>(), store.id + basis];
  const metrics = known.get(key) ?? collectMetrics(table, store, basis);
  declaredTables.set(table, known.set(key, metrics));
  return metrics;
}

function collectMetrics(table: TableSpec, store: Store, basis: SizeBasis): TableMetrics {
  const formulas = listTableFormulas(table, store, basis);
  const declared = new Map<string, ScopedDeclaration>();
  // Many formulas read the same names, and compiling a sheet asks for each again.
  const ids = new Map<string, string>();
  const scope = (name: string): string => {
    const id = ids.get(name) ?? resolveName(table, name);
    ids.set(name, id);
    return id;
  };
  const declare = (name: string): void => {
    const formula = formulas[name];
    if (formula === undefined || name.slice(prefix.length) in table.bindings || declared.has(scope(name))) return;
    declared.set(scope(name), { scope, ...formula, label: labelFor(table, formula.label) });
    for (const read of listReads(formula)) declare(read);
  };
  for (const name of results[table.role]) declare(prefix + name);
  for (const name of Object.keys(table.key === 'inbox' ? formulas : (table.figures ?? {}))) declare(name);
  return declared;
}

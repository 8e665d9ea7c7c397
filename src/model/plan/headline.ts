// Computes the headline figures of a design, such as its size and cost, from the metrics of a plan.
import type { Unit } from '../../units/index.ts';
import {
  type Design,
  findKeyTable,
  reliesOnWindow,
  usesWindow,
  listConsumerOutbox,
  listConsumerTables,
} from '../designs/design.ts';
import { designOf, designs, hasDedupTable } from '../designs/index.ts';
import { inputNumber } from '../evaluation/input-values.ts';
import { isDefault } from '../inputs/profile.ts';
import { type Headline, type HeadlineFigure, type HeadlineId, headlineIds } from '../results/headline.ts';
import type { PlanSnapshot } from '../results/diff.ts';
import type { Plan } from '../results/plan.ts';
import { storeOf } from '../stores/index.ts';
import { consumerOutboxTable } from '../tables/consumer-outbox.ts';
import { expiringTable } from '../tables/inbox.ts';
import { metricOf } from '../tables/metric-ids.ts';
import { offsetsTable } from '../tables/offsets.ts';
import { dedupTable } from '../tables/dedup-table.ts';
import type { TableSpec } from '../tables/table.ts';

/** A plan, what was saved of one, or only the values of its metrics. */
export interface Source extends Pick<PlanSnapshot, 'profile'> {
  readonly figures: Pick<ReadonlyMap<string, Pick<HeadlineFigure, 'value' | 'bound' | 'grows'>>, 'get'>;
}

/** A source from the bare values of the metrics. */
export const toSource = (profile: Source['profile'], read: (id: string) => number | undefined): Source => ({
  profile,
  figures: {
    get: (id) => {
      const value = read(id) ?? Number.NaN;
      return Number.isFinite(value) ? { value } : undefined;
    },
  },
});

/** Some or all of the tables of a design. */
interface Subject extends Source {
  readonly design: Design;
  readonly tables: readonly TableSpec[];
}

interface Declaration {
  readonly label: string;
  readonly unit: Unit;
  /** The ids of the metrics that add up to the figure. Empty if the figure does not apply. */
  readonly select: (subject: Subject) => readonly string[];
}

/** Sizes print with three digits, so a difference below 1% is ignored. */
const noticeable = 0.01;

/** Whether expired rows that await cleanup make a table noticeably larger than its steady size. */
export function keepsExpired({ figures }: Source, table: TableSpec): boolean {
  const [peak = 0, steady = 0] = ['peakBytes', 'bytes'].map((name) => figures.get(metricOf(table, name))?.value);
  return peak > (1 + noticeable) * steady;
}

/** Whether `table` holds stored offsets and the number of partitions is not set, so that its total size is unknown. */
const isUncounted = ({ profile }: Source, table: TableSpec): boolean =>
  table === offsetsTable && isDefault(profile, 'source.partitions');

const isPerPartition = (subject: Subject): boolean =>
  subject.tables.length === 1 && subject.tables.every((table) => isUncounted(subject, table));

/** Whether the subject includes a unique key in the user's own rows. Beside an outbox, one without a size is left out. */
const isUniqueKey = ({ design, tables, figures }: Subject): boolean =>
  design.hasUniqueRow === true &&
  tables.every((table) => table === consumerOutboxTable && figures.get('uniqueKey.totalBytes') !== undefined);

/** The key is written with the user's own row, so it adds no write. */
const uniqueKeyMetrics = { rows: ['uniqueKey.rows'], bytes: ['uniqueKey.totalBytes'], writesPerSecond: [] } as const;

function selectState(subject: Subject, name: 'rows' | 'bytes' | 'writesPerSecond'): readonly string[] {
  const { design, tables } = subject;
  const ofKey = isUniqueKey(subject) ? uniqueKeyMetrics[name] : [];
  // A stream processor keeps the keys in its own state.
  if (tables.length === 0) return hasDedupTable(design) ? [`narrowCheck.${name}`] : ofKey;
  if (name === 'writesPerSecond') return tables.map((table) => metricOf(table, name));
  if (isPerPartition(subject)) return [`position.${name}PerPartition`];
  const ofTables = tables
    .filter((table) => !isUncounted(subject, table))
    .map((table) => metricOf(table, name === 'bytes' && keepsExpired(subject, table) ? 'peakBytes' : name));
  return [...ofKey, ...ofTables];
}

function selectWindow({ design, figures }: Subject): readonly string[] {
  if (design === designs.outboxAlone) return ['outbox.rowRetention'];
  if (hasDedupTable(design)) return ['narrowCheck.window'];
  return usesWindow(design)
    ? ['window.effective']
    : ['keys.window', 'broker.window'].filter((id) => reliesOnWindow(design, id) && figures.get(id) !== undefined);
}

/**
 * Selects a metric for a resource of the dedup store, such as disk or vCPUs. Selects nothing if the design has no
 * tables, or if `medium` is given and the store uses the other one.
 */
const selectDemand =
  (id: string, medium?: 'disk' | 'memory'): Declaration['select'] =>
  ({ profile, tables }) =>
    tables.length > 0 && (medium === undefined || storeOf(profile).medium === medium) ? [id] : [];

/** A unique key is written with the user's own rows, which are not priced. */
const selectPrice =
  (id: string): Declaration['select'] =>
  (subject) =>
    subject.design.hasUniqueRow && subject.tables.length === 0 ? [] : [id];

/** What every command reports of a design, unless the user names other metrics. */
export const headlineDeclarations: Readonly<Record<HeadlineId, Declaration>> = {
  duplicates: { label: 'duplicates', unit: 'msg/day', select: () => ['duplicates.total'] },
  window: { label: 'window', unit: 's', select: selectWindow },
  rows: { label: 'rows', unit: 'row', select: (subject) => selectState(subject, 'rows') },
  size: { label: 'size', unit: 'B', select: (subject) => selectState(subject, 'bytes') },
  disk: { label: 'disk', unit: 'B', select: selectDemand('provision.diskBytes', 'disk') },
  ram: { label: 'RAM', unit: 'B', select: selectDemand('provision.memoryBytes', 'memory') },
  writes: { label: 'writes', unit: 'row/s', select: (subject) => selectState(subject, 'writesPerSecond') },
  vcpus: { label: 'vCPUs', unit: '1', select: selectDemand('provision.vcpus') },
  iops: { label: 'IOPS', unit: '1', select: selectDemand('provision.iops') },
  cost: { label: 'added cost per month', unit: 'USD', select: selectPrice('cost.monthly') },
  bill: { label: 'monthly bill', unit: 'USD', select: selectPrice('cost.total') },
};

function readFigure(
  subject: Subject,
  id: HeadlineId,
  metrics = headlineDeclarations[id].select(subject),
): HeadlineFigure | undefined {
  const { label, unit } = headlineDeclarations[id];
  const read = (metric: string): number => subject.figures.get(metric)?.value ?? inputNumber(subject.profile, metric);
  // A sum with an unknown term is unknown.
  if (metrics.length === 0 || !metrics.every((metric) => Number.isFinite(read(metric)))) return undefined;
  const { bound, grows } = metrics.map((metric) => subject.figures.get(metric)).find((each) => each?.bound) ?? {};
  const basis = (id === 'rows' || id === 'size') && isPerPartition(subject) ? 'per partition' : undefined;
  const value = metrics.reduce((sum, metric) => sum + read(metric), 0);
  return { label, unit, metrics, value, ...(bound && { bound }), ...(grows && { grows }), ...(basis && { basis }) };
}

/** Names a design after what it stores, such as "unique key". This name is short enough for a table in a report. */
function nameState({ profile, design, tables }: Subject): string {
  if (design.hasUniqueRow) return 'unique key';
  const own = tables.filter((table) => table !== consumerOutboxTable);
  const names = own.map((table) => {
    if (table === offsetsTable && own.length > 1) return 'offsets';
    const isKeys = storeOf(profile).medium === 'memory' && (table === expiringTable || table === dedupTable);
    return isKeys ? 'dedup keys' : table.label;
  });
  return names.join(' + ') || design.name;
}

/**
 * The headline figures of a design, or of some of its tables. Disk, RAM, vCPUs, IOPS and prices always describe the
 * design that the plan selected, whatever `design` is.
 */
export function measureTables(
  { profile, figures }: Source,
  design: Design,
  tables: readonly TableSpec[] = design === designs.outboxAlone ? design.tables : listConsumerTables(profile, design),
  ids: readonly HeadlineId[] = headlineIds,
): Headline {
  const subject = { profile, figures, design, tables };
  const known: Partial<Record<HeadlineId, HeadlineFigure>> = {};
  for (const id of ids) {
    const figure = readFigure(subject, id);
    if (figure !== undefined) known[id] = figure;
  }
  return { design: nameState(subject), ...known };
}

const filters = [
  { name: 'Bloom filter', metric: 'bloom.bytes' },
  { name: 'cuckoo filter', metric: 'cuckoo.bytes' },
] as const;

/**
 * The headline figures of a Bloom or cuckoo filter that the service uses in place of the design's table of exact keys.
 * Undefined if there is no filter. The load of a filter is not modelled.
 */
export function measureFilter({ profile, figures }: Source, design: Design): Headline | undefined {
  const filter = filters.find(({ metric }) => figures.get(metric) !== undefined);
  if (filter === undefined || findKeyTable(design) === undefined) return undefined;
  const read = (id: HeadlineId, metric: string): HeadlineFigure | undefined =>
    readFigure({ profile, figures, design, tables: [] }, id, [metric]);
  const [window, rows, size] = [
    read('window', 'window.effective'),
    read('rows', 'memory.rows'),
    read('size', filter.metric),
  ];
  return { design: filter.name, ...(window && { window }), ...(rows && { rows }), ...(size && { size }) };
}

/** The headline figures of the consumer's outbox alone. Undefined if it has none under this design. */
export const measureConsumerOutbox = (source: Source, design: Design): Headline | undefined =>
  listConsumerOutbox(source.profile, design).length === 0
    ? undefined
    : measureTables(source, designs.atLeastOnce, [consumerOutboxTable]);

/** The headline of the service that runs this design. Figures that are not among `ids` may be left out. */
export const measureHeadline = (source: Source, design: Design, ids?: readonly HeadlineId[]): Headline => ({
  ...measureTables(source, design, undefined, ids),
  ...measureFilter(source, design),
});

/** The headline of the user's design, or else of the recommended one, without any fix. */
export const readHeadline = (plan: Plan): Headline => measureHeadline(plan, designOf(plan.selected));

import {
  countShards,
  type DesignResources,
  headlineDeclarations,
  type HeadlineId,
  type Plan,
  planToBuild,
  type Resources,
  storeName,
  toFigure,
} from '../../model/index.ts';
import { printCount, printEstimate, type Unit } from '../../units/index.ts';
import type { Amount, Cell, Section, Table, TableColumn, Text } from '../content.ts';
import { labelReviewed } from '../design-owner.ts';
import { listOf, paragraph, omitUndefined, sectionOf, toItem } from '../template.ts';
import { printCost } from './cost.ts';
import {
  describeBasis,
  describeDrain,
  describeStoreLoad,
  describeProducer,
  labelResources,
  listUtilized,
  printUtilization,
  resourceLabels,
} from './load.ts';
import { findOwningLibrary } from '../../model/inputs.ts';
import { printHeadline } from '../headline.ts';
import { listWatched } from './watch.ts';

interface ResourceColumn {
  readonly head: string;
  readonly read: (resources: Resources) => Cell | undefined;
}

const toAmount = (value: number | undefined, unit: Unit): Amount | undefined =>
  value === undefined ? undefined : { value, unit };

function toColumn(id: HeadlineId, select: (resources: Resources) => number | undefined): ResourceColumn {
  const { label } = headlineDeclarations[id];
  const print = (value: number | undefined): Cell | undefined =>
    value === undefined ? undefined : printHeadline(toFigure(id, value));
  return { head: label, read: (resources) => print(select(resources)) };
}

const columns: readonly ResourceColumn[] = [
  toColumn('disk', ({ diskBytes }) => diskBytes),
  toColumn('ram', ({ diskBytes, memoryBytes }) => (diskBytes === undefined ? memoryBytes : undefined)),
  { head: 'peak size', read: ({ dataBytes, peakWriteUnits: units }) => toAmount(units && dataBytes, 'B') },
  { head: 'write units/s', read: ({ peakWriteUnits: units }) => toAmount(units && Math.ceil(units), '1') },
  { head: 'WAL', read: ({ walPerSecond }) => toAmount(walPerSecond, 'B/s') },
  toColumn('vcpus', ({ vcpus }) => vcpus),
  toColumn('iops', ({ iops }) => iops),
  {
    head: headlineDeclarations.cost.label,
    read: ({ monthly }) => (monthly === undefined ? undefined : printCost(monthly)),
  },
];

function tabulate(head: string, rows: readonly (readonly [Cell, Resources])[]): Table {
  const shown = columns.filter(({ read }) => rows.some(([, resources]) => read(resources) !== undefined));
  return {
    kind: 'table',
    columns: [{ head, align: 'left' }, ...shown.map((each): TableColumn => ({ head: each.head, align: 'right' }))],
    rows: rows.map(([label, resources]) => [label, ...shown.map(({ read }) => read(resources) ?? '–')]),
  };
}

/** How much of its machine the selected design takes. */
function describeUtilization(plan: Plan, design: DesignResources): Text {
  const { designs, resources } = listUtilized(plan);
  if (!designs.includes(design)) return `The write capacity of ${storeName(plan.profile)} was not checked.`;
  if (plan.provisioning.machine === undefined) return ['At peak: ', describeStoreLoad(plan) ?? ''].flat();
  // A database reads what its cache does not hold, so its memory is no limit.
  const limits = resources.filter((name) => name !== 'memory');
  const shares = limits.map((name) => `${resourceLabels[name]} ${printUtilization(design, name)}`);
  return `${describeBasis(plan).slice(0, -1)}: ${shares.join(', ')}.`;
}

/** What the selected design and the equally safe ones need of the store. */
export function loadSection(plan: Plan): Section | undefined {
  const { profile, provisioning, recommendation } = plan;
  const isCompared = ({ weaker, key }: DesignResources): boolean =>
    key === recommendation.key || (!weaker && !findOwningLibrary(profile));
  const designs = provisioning.designs.filter(
    (each) => each.dataBytes !== undefined && (each.selected || isCompared(each)),
  );
  const selected = designs.find((each) => each.selected);
  const producer = describeProducer(plan);
  if (selected === undefined) return sectionOf('Load', [producer === undefined ? undefined : paragraph(producer)]);
  const { diskBytes, memoryBytes = 0, replicas } = selected;
  const shards = countShards(profile) > 1 ? ` in each of ${countShards(profile)} shards` : '';
  const watched = listWatched(planToBuild(plan));
  const notes = omitUndefined([
    describeUtilization(plan, selected),
    describeDrain(plan),
    diskBytes === undefined || memoryBytes === 0
      ? undefined
      : `Inserts touch ${printEstimate(memoryBytes, 'B')} of index; what the cache does not hold costs IOPS.`,
    replicas === undefined
      ? undefined
      : `Each node needs this space: a primary and ${printCount(replicas, 'replica')}${shards}.`,
    watched.length === 0 ? undefined : `Alert on ${watched.join('; ')}.`,
    plan.cost === undefined ? 'Add --cost aws for prices.' : undefined,
  ]);
  const rows = designs.map((each): [Cell, Resources] => [
    `${each.selected && plan.review?.rejection ? labelReviewed(plan) : ''}${labelResources(plan, each)}`,
    each,
  ]);
  return {
    title: 'Load',
    blocks: [tabulate('', rows), ...listOf(undefined, omitUndefined([...notes, producer]).map(toItem))],
  };
}

/**
 * A table of the resources needed today and at each projected month. The growth rate and the first limit that is
 * reached are left out, because the summary has them.
 */
export function growthSection(plan: Plan): Section | undefined {
  const today = plan.provisioning.designs.find(({ selected }) => selected);
  if (today?.growth === undefined) return undefined;
  const later = today.growth.projections.map((projection): [Cell, Resources] => [
    [`${projection.month} months, `, { value: projection.throughput, unit: 'msg/s', digits: 3 }],
    projection,
  ]);
  return { title: 'Growth', blocks: [tabulate('', [['today', today], ...later])] };
}

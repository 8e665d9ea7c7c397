import {
  countShards,
  designOf,
  type DesignResources,
  holdsEffect,
  measureTables,
  type Plan,
  publishesOnly,
  type ResourceName,
  resourceNames,
  statesDatabase,
  storeOf,
} from '../../model/index.ts';
import { findOwningLibrary } from '../../model/inputs.ts';
import { printCount, printEstimate, printPercent, printSignificant } from '../../units/index.ts';
import { type Amount, amountText, type Inline, type Text } from '../content.ts';
import { omitUndefined } from '../template.ts';
import { printCost } from './cost.ts';

export const resourceLabels: Readonly<Record<ResourceName, string>> = {
  cpu: 'CPU',
  iops: 'IOPS',
  bandwidth: 'bandwidth',
  memory: 'memory',
  disk: 'disk',
  commands: 'commands',
  item: 'offset item',
  quota: 'table quota',
};

/** The load is a rough estimate, so it has fewer digits than the metric. */
function roughly({ figures }: Plan, id: string): Amount | undefined {
  const figure = figures.get(id);
  return figure && { value: figure.value, unit: figure.unit, digits: 2 };
}

/** Whole vCPUs, because the estimate is no finer than that. */
function printVcpus(low: number, high = low): string {
  if (high < 1) return 'under 1 vCPU';
  const [from, to] = [low, high].map((count) => printSignificant(Math.max(1, Math.round(count)), '1', 2));
  return from === to ? `about ${to} vCPU${to === '1' ? '' : 's'}` : `${from}–${to} vCPUs`;
}

/** An estimate that was within this fraction of every measurement is given as one number. */
const goodEnough = 0.3;

const joinRange = (low: Amount, high: Amount): readonly Inline[] =>
  amountText(low) === amountText(high) ? [high] : [low, '–', high];

function describeIops({ profile }: Plan, iops: Amount): readonly Inline[] {
  const [low, high] = storeOf(profile).load?.ioRange ?? [1, 1];
  if (Math.max(1 - low, high - 1) <= goodEnough) return [{ ...iops, value: Math.ceil(iops.value) }, ' IOPS'];
  const scale = (factor: number): Amount => ({ value: Math.ceil(iops.value * factor), unit: '1', digits: 2 });
  return [...joinRange(scale(low), scale(high)), ' IOPS'];
}

/** The IOPS and vCPUs of each database server, if they were estimated. */
export function describeServerLoad(plan: Plan): readonly Text[] | undefined {
  const { machine } = plan.provisioning;
  const [low, high, iops] = ['vcpusLow', 'vcpusHigh', 'iops'].map((name) => roughly(plan, `provision.${name}`));
  if (machine === undefined || low === undefined || high === undefined || iops === undefined) return undefined;
  const scope = holdsEffect(plan.profile) ? `, including ${nameEffect(plan)}` : ', for dedup alone';
  const vcpus = `${printVcpus(low.value, high.value)} at peak${scope}`;
  return machine.iops === undefined ? [vcpus] : [describeIops(plan, iops), vcpus];
}

/** Only where draining needs more than the peak. */
export function describeDrain(plan: Plan): string | undefined {
  const [drain, peak] = [roughly(plan, 'provision.drainVcpus'), roughly(plan, 'provision.vcpus')];
  const isHigher = drain !== undefined && drain.value >= 1 && drain.value > (peak?.value ?? Infinity);
  return isHigher ? `Draining a backlog takes ${printVcpus(drain.value)}.` : undefined;
}

/** What the user's database has left, and the rate at which that runs out. */
export function describeSpare({ provisioning: { spare } }: Plan): readonly string[] {
  if (spare === undefined) return [];
  const [resource, rate] = [resourceLabels[spare.resource], printSignificant(spare.maxThroughput, 'msg/s', 2)];
  const state =
    spare.fraction < 0
      ? `needs ${printPercent(1 - spare.fraction)} of its ${resource}`
      : `has ${printPercent(spare.fraction)} of its ${resource} to spare`;
  const bound = spare.isUpperBound
    ? ' That is an upper bound, which contention on one table can put far out of reach.'
    : '';
  return [`Your database ${state}.`, `It reaches its limit at a mean of about ${rate}.${bound}`];
}

/** The load at peak on a cache or a serverless table, if it was checked. */
export function describeStoreLoad(plan: Plan): Text | undefined {
  const { isLoadChecked, designs } = plan.provisioning;
  const perShard = countShards(plan.profile) === 1 ? '' : ' per shard';
  const selected = designs.find((design) => design.selected);
  if (selected === undefined || !isLoadChecked) return undefined;
  const { commands, quota, item } = selected.utilization ?? {};
  const rate = roughly(plan, 'provision.commands');
  if (rate !== undefined && commands !== undefined) {
    const count = rate.value < 1 ? ['under 1 command'] : [rate, ' commands'];
    // A serverless cache has no nodes to compare with.
    if (plan.profile.pricing?.service.billing === 'cache-serverless') return [...count, `/s${perShard}.`];
    return [...count, `/s${perShard}, ${printPercent(commands)} of a typical node's limit.`];
  }
  const clauses = omitUndefined([
    quota === undefined ? undefined : `${printPercent(quota)} of the default table quota`,
    item === undefined ? undefined : `${printPercent(item)} of the per-item write limit on each offset`,
  ]);
  return clauses.length === 0 ? undefined : `${clauses.join(' and ')}.`;
}

const nameEffect = ({ profile }: Plan): string => (publishesOnly(profile) ? 'your transactions' : 'your writes');

/** What the load covers, as the start of a sentence. */
const introduceLoad = (plan: Plan): string =>
  plan.provisioning.machine && holdsEffect(plan.profile) ? `At peak, with ${nameEffect(plan)}` : 'At peak';

/** A design's batch and shards, where they differ from those of the selected design. */
function listScaleDifferences({ provisioning }: Plan, { batch = 1, shards = 1 }: DesignResources): readonly string[] {
  const selected = provisioning.designs.find((design) => design.selected);
  return omitUndefined([
    batch === (selected?.batch ?? 1) ? undefined : batch === 1 ? 'no batch' : `batches of ${batch}`,
    shards === (selected?.shards ?? 1) ? undefined : printCount(shards, 'shard'),
  ]);
}

/** The label of a design in a table that compares resources. */
export function labelResources(plan: Plan, design: DesignResources): string {
  const notes = [...(design.weaker ? ['weaker'] : []), ...listScaleDifferences(plan, design)];
  const name = measureTables(plan, designOf(design)).design;
  return notes.length === 0 ? name : `${name} (${notes.join(', ')})`;
}

/** The second database, which has the outbox. */
export function describeProducer(plan: Plan): Text | undefined {
  const { outbox } = plan.provisioning;
  if (outbox?.vcpus === undefined || outbox.walPerSecond === undefined) return undefined;
  const count = (value: number): Amount => ({ value, unit: '1', digits: 2 });
  const iops: readonly Inline[] = outbox.iops === undefined ? [] : [', ', count(Math.ceil(outbox.iops)), ' IOPS'];
  const price =
    outbox.monthly === undefined ? '' : ` The added cost of the outbox is ${printCost(outbox.monthly)} per month.`;
  return [
    `${findOwningLibrary(plan.profile, 'outbox')?.name ?? 'Producer'}'s database: ${printVcpus(outbox.vcpus)}`,
    ...iops,
    ' and ',
    { value: outbox.walPerSecond, unit: 'B/s', digits: 2 },
    ` of WAL.${price}`,
  ];
}

/** The designs whose utilization is known, and the resources that any of them uses. */
export function listUtilized({ provisioning }: Plan): {
  readonly designs: readonly DesignResources[];
  readonly resources: readonly ResourceName[];
} {
  const designs = provisioning.isLoadChecked ? provisioning.designs.filter(({ utilization }) => utilization) : [];
  const isUsed = (name: ResourceName): boolean => designs.some(({ utilization }) => (utilization?.[name] ?? 0) > 0);
  return { designs, resources: resourceNames.filter(isUsed) };
}

export function printUtilization({ utilization }: DesignResources, name: ResourceName): string {
  const fraction = utilization?.[name];
  return fraction === undefined ? '–' : printPercent(fraction);
}

/** The machine that the percentages refer to. */
export function describeBasis(plan: Plan): string {
  const {
    provisioning: { machine },
    profile,
  } = plan;
  if (machine === undefined) return 'At peak, relative to the limits of the store.';
  const stated = statesDatabase(profile);
  const limits = omitUndefined([
    printCount(machine.vcpus, 'vCPU'),
    machine.iops === undefined ? undefined : `${printSignificant(machine.iops, '1', 6)} IOPS`,
    `${printEstimate(machine.cacheBytes, 'B')} of cache`,
  ]);
  return `${introduceLoad(plan)}, on ${machine.name} (${limits.join(', ')})${stated ? ' with its present load' : ''}.`;
}

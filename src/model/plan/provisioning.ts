import { isExceeded, makesInfeasible, runCheck } from '../capacity/check.ts';
import { listChecks } from '../capacity/checks.ts';
import { joinKeys } from '../capacity/demand-figures.ts';
import { listStoredTables } from '../capacity/demand.ts';
import { listLoadChecks } from '../capacity/load-checks.ts';
import { findTargetUtilization, findUtilization, type Load, prepareLoad, sizeLoad } from '../capacity/load.ts';
import { toMachine } from '../capacity/machines.ts';
import { canRaise } from '../capacity/remedies.ts';
import { namePlacement } from '../cost/instance-choice.ts';
import { listAmounts, type Quote, quoteDesign } from '../cost/quote.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { designFigure } from '../designs/design-figures.ts';
import {
  type Design,
  type DesignContext,
  hasPartitionedInbox,
  hasSeparateKeys,
  listConsumerTables,
  scriptsOffsets,
} from '../designs/design.ts';
import { designOf, designs } from '../designs/index.ts';
import { findKeyPlace } from '../designs/key-place.ts';
import { contextOf, type Evaluation } from '../evaluation/evaluation.ts';
import { isDatabaseServer } from '../inputs/prices.ts';
import { quantity, withValues } from '../inputs/profile.ts';
import { narrowToProducer } from '../recommend/restate.ts';
import { deployDesign } from '../recommend/deployment.ts';
import { weaknessOf } from '../recommend/guarantee.ts';
import { batchInput } from '../recommend/scale.ts';
import { type DesignResources, type Provisioning } from '../results/cost.ts';
import type { DesignVerdict } from '../results/plan.ts';
import { storeOf } from '../stores/index.ts';
import { partitionLength } from '../tables/inbox.ts';
import { countShards } from '../tables/load-settings.ts';
import { measureTables, toSource } from './headline.ts';
import { compareOn, describeMachine, findSpareCapacity } from './utilization.ts';
import type { Growth, Resources } from '../results/resources.ts';

const projectedMonths = [12, 24, 36];
const searchedMonths = 120;

/**
 * Sizes the selected design and every possible one, each with its own batch and shards.
 * Of several with the same tables, only the best is listed.
 * @param load that of the selected design, on whose machine the others are compared
 */
export function planProvisioning(
  context: DesignContext,
  evaluation: Evaluation,
  selected: Design,
  load: Load,
  verdicts: readonly DesignVerdict[],
): Provisioning {
  const { profile } = context;
  const ranked = verdicts.filter(({ rejection }) => rejection?.step !== 'possible').map(designOf);
  const [recommended = selected] = ranked;
  const sized = new Map<string, DesignResources>();
  for (const design of [selected, ...ranked]) {
    const tables = joinKeys(listStoredTables(profile, design));
    if (tables === '' || sized.has(tables)) continue;
    const { context: own, evaluation: evaluated = evaluation } = deployDesign(context, design);
    const growth = projectGrowth(own, evaluated, design);
    sized.set(tables, {
      key: design.key,
      name: design.name,
      selected: design === selected,
      weaker: hasSeparateKeys(profile, design) || weaknessOf(context, design) > weaknessOf(context, recommended),
      ...describeScale(own, design),
      ...listResources(own, design),
      ...compareOn(load.machine, own, design),
      ...(growth && { growth }),
    });
  }
  const store = storeOf(profile);
  // A disk store without a load model is checked only for its commit rate, which is too little to count as checked.
  const isLoadChecked =
    (store.load !== undefined || store.medium !== 'disk') &&
    listLoadChecks(profile, selected).some((check) => runCheck(context, check) !== undefined);
  const isDatabase = isLoadChecked && store.load !== undefined;
  const spare = isDatabase ? findSpareCapacity(context, evaluation, selected) : undefined;
  const outbox = sizeProducer(context);
  return {
    isLoadChecked,
    ...(isDatabase && { machine: describeMachine(load.machine) }),
    ...(spare && { spare }),
    designs: [...sized.values()],
    ...(outbox && { outbox }),
  };
}

function describeScale(
  { profile, value }: DesignContext,
  design: Design,
): Pick<DesignResources, 'batch' | 'shards' | 'partitionInterval' | 'bytes' | 'writesPerSecond'> {
  const [batch, shards] = [quantity(profile, batchInput) ?? 1, countShards(profile)];
  const { size, writes } = measureTables(toSource(profile, value), design, listConsumerTables(profile, design));
  const [bytes, writesPerSecond] = [
    (size?.basis === 'per partition' ? value('position.bytes') : size?.value) ?? 0,
    writes?.value ?? 0,
  ];
  return {
    ...(batch > 1 && !scriptsOffsets(profile, design) && { batch }),
    ...(shards > 1 && { shards }),
    ...(hasPartitionedInbox(design) && { partitionInterval: partitionLength(profile) }),
    ...(bytes > 0 && { bytes }),
    ...(writesPerSecond > 0 && { writesPerSecond }),
  };
}

/** The paths of the inputs that describe the consumer's database, and so do not apply to the producer's. */
const ofConsumerDatabase =
  /^(?:provision\.(?:existing\.|shards$)|cost\.existing\.|inbox\.(?:memory|maxWalSize)$|effect\.cpuUnits$)/;

/** The outbox that feeds a consumer is in a second database, which is planned as that of a producer alone. */
function sizeProducer({ profile, value }: DesignContext): Resources | undefined {
  if (publishesOnly(profile) || value('outbox.bytes') === undefined || storeOf(profile, 'outbox').load === undefined)
    return undefined;
  const others = [...profile.inputs.keys()].filter((path) => ofConsumerDatabase.test(path));
  // The size of the outbox has to be the one that the plan reports, so no payload is assumed.
  const values = {
    ...Object.fromEntries(others.map((path) => [path, undefined])),
    'outbox.payload': quantity(profile, 'outbox.payload') ?? 0,
  };
  return listResources(contextOf(narrowToProducer(withValues(profile, values))), designs.outboxAlone);
}

function listResources(context: DesignContext, design: Design): Resources {
  const service = context.profile.pricing?.service;
  const quote = service && quoteDesign(context, design, service);
  const { read, machine } = quote ?? sizeLoad(context, design, findKeyPlace(context.profile, design));
  const { medium } = storeOf(context.profile);
  const amounts = {
    dataBytes: read('provision.dataBytes'),
    diskBytes: medium === 'disk' ? read('provision.diskBytes') : Number.NaN,
    memoryBytes: medium === 'items' ? Number.NaN : read('provision.memoryBytes'),
    walPerSecond: read(designFigure(design, 'walPerSecond')),
    peakWriteUnits: read('provision.peakWriteUnits'),
    totalWriteUnits: read('provision.totalWriteUnits'),
    vcpus: read('provision.vcpus'),
    iops: machine.iops === Infinity ? Number.NaN : read('provision.iops'),
    replicas: service?.billing === 'cache-capacity' ? Number.NaN : read('provision.nodes') - 1,
  };
  return {
    ...Object.fromEntries(Object.entries(amounts).filter(([, amount]) => Number.isFinite(amount))),
    ...(quote?.placement && { instance: namePlacement(quote.placement, read('load.shards')) }),
    ...(quote && listAmounts(quote)),
  };
}

function projectGrowth({ profile }: DesignContext, evaluation: Evaluation, design: Design): Growth | undefined {
  const path = 'workload.throughput';
  const [perYear, today] = [quantity(profile, 'workload.growth'), quantity(profile, path)];
  if (perYear === undefined || today === undefined) return undefined;
  const evaluate = evaluation.vary([path]);
  const throughputIn = (month: number): number => today * (1 + perYear) ** (month / 12);
  const contextIn = (month: number): DesignContext =>
    contextOf(withValues(profile, { [path]: throughputIn(month) }), evaluate(throughputIn(month)));
  const firstLimit = findFirstLimit(contextIn, design);
  return {
    perYear,
    projections: projectedMonths.map((month) => ({
      month,
      throughput: throughputIn(month),
      ...listResources(contextIn(month), design),
    })),
    ...(firstLimit && { firstLimit }),
  };
}

/** Why the size that is bought today is no longer enough, if that is so. */
function findOutgrown(context: DesignContext, design: Design, { service, placement, read }: Quote): string | undefined {
  if (placement === undefined) return undefined;
  const { profile } = context;
  const [machine, name] = [toMachine(service, placement.instance), namePlacement(placement, read('load.shards'))];
  const load = prepareLoad(context, design)(machine);
  if (isDatabaseServer(service) && storeOf(profile).load !== undefined) {
    const isOutgrown = findUtilization(machine, load) > findTargetUtilization(profile);
    return isOutgrown ? `the load exceeds the target utilization of ${name}` : undefined;
  }
  return load.read('provision.memoryBytes') > placement.capacity ? `the RAM needed exceeds that of ${name}` : undefined;
}

const limitNames: readonly (readonly [rules: RegExp, name: string])[] = [
  [/^position\./, 'the commit rate of the partitions'],
  [/^store\.(?:overloaded|near-capacity)/, 'the capacity of the store'],
  [/memory/, 'memory'],
  [/disk/, 'free disk'],
  [/cleanup/, 'the speed of cleanup'],
  [/relay/, 'the speed of the outbox relay'],
  [/below-load|drain/, 'the capacity of the consumers'],
  [/^broker\./, "the broker's quota"],
  [/item-too-large/, 'the item size'],
];

/** Names the limit that a rule checks. The rules that `limitNames` does not match all check a timeout. */
const nameLimit = (rule: string): string => limitNames.find(([rules]) => rules.test(rule))?.[1] ?? 'a timeout';

function findFirstLimit(contextIn: (month: number) => DesignContext, design: Design): Growth['firstLimit'] {
  const today = contextIn(0);
  const service = today.profile.pricing?.service;
  const quote = service && quoteDesign(today, design, service);
  for (let month = 0; month <= searchedMonths; month++) {
    const context = contextIn(month);
    const exceeded = listChecks(today.profile, design).filter((check) => isExceeded(context, check));
    const first = exceeded.find((check) => makesInfeasible(context, check)) ?? exceeded[0];
    if (first?.rule === 'store.index-exceeds-memory') {
      return { month, limit: 'inbox.memory', text: 'the hot index exceeds inbox.memory' };
    }
    if (first !== undefined) {
      const { rule } = first;
      const raisedBy = first.raisedBy.filter((path) => canRaise(today.profile, path));
      const words = nameLimit(rule);
      return { month, limit: rule, text: raisedBy.length === 0 ? words : `${words}; raise ${raisedBy.join(' or ')}` };
    }
    const text = quote && findOutgrown(context, design, quote);
    if (text !== undefined) return { month, limit: 'instance', text };
  }
  return undefined;
}

import { printCount, printEstimate, printPercent, printSignificant } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import { findTargetUtilization, findUtilization, placeLoad, prepareLoad } from '../capacity/load.ts';
import { hasAssumedLimits, toMachine } from '../capacity/machines.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { type Instance, isDatabaseServer, usableFraction } from '../inputs/prices.ts';
import type { InstanceChoice } from '../results/bill.ts';
import { storeOf } from '../stores/index.ts';
import { countCommandShards, findCommandThreads, listUpgrades, type Placement, placeMemory } from './instances.ts';
import type { Quote } from './quote.ts';

/** The report mentions a neighbouring instance size if this much more or less load or memory would select it. */
const stepMargin = 0.15;

const printBytes = (bytes: number): string => printSignificant(bytes, 'B', 3);

/**
 * Names an instance size with its total number of shards.
 * @param copies the number of shards that the profile states. Each needs all the machines of the placement.
 */
export function namePlacement({ instance, shards }: Placement, copies: number): string {
  return shards * copies === 1 ? instance.name : `${shards * copies} shards of ${instance.name}`;
}

export function describeMemory({ service, read }: Quote): string {
  const subject = isDatabaseServer(service) ? 'hot index needs' : 'keys need';
  return `${subject} ${printBytes(read('provision.memoryBytes'))} of RAM`;
}

/** Names the chosen instance size, and explains which limit (CPU, IOPS or memory) required it. */
export function explainInstance(context: DesignContext, design: Design, quote: Quote): InstanceChoice | undefined {
  const { service, placement, read } = quote;
  if (placement === undefined) return undefined;
  const isByLoad = isDatabaseServer(service) && storeOf(context.profile).load !== undefined;
  const { reason, nearStep } = isByLoad
    ? explainServer(context, design, quote, placement.instance)
    : explainMemory(quote, placement, findCommandThreads(context.profile, quote));
  return { name: namePlacement(placement, read('load.shards')), reason, ...(nearStep !== undefined && { nearStep }) };
}

interface Explanation {
  readonly reason: string;
  /** A sentence on the change in load or data that selects another size, if that change is within `stepMargin`. */
  readonly nearStep: string | undefined;
}

function explainServer(context: DesignContext, design: Design, quote: Quote, instance: Instance): Explanation {
  const { service, read } = quote;
  const [loadOn, target] = [prepareLoad(context, design), findTargetUtilization(context.profile)];
  /** The load relative to what an instance carries at the target utilization. */
  const measureRelativeLoad = (size: Instance): number => {
    const machine = toMachine(service, size);
    return findUtilization(machine, loadOn(machine)) / target;
  };
  const { vcpus, iops } = toMachine(service, instance);
  const use = placeLoad(toMachine(service, instance), quote).read;
  const disk =
    iops === Infinity
      ? ''
      : ` and ${printPercent(use('provision.iopsUtilization'))} of its ${printEstimate(iops, '1')} IOPS`;
  // The instance that the effect's own writes need without dedup.
  const base = quote.base?.placement?.instance;
  const cheaper = [...listUpgrades(context.profile, service, undefined)].filter(
    ({ hourly }) => hourly.amount < instance.hourly.amount,
  );
  const smallest = base === instance ? cheaper.find((size) => measureRelativeLoad(size) <= 1) : undefined;
  const sentences = [
    Number.isFinite(read('provision.vcpus')) &&
      `The peak uses ${printPercent(use('provision.cpuUtilization'))} of its ${printCount(vcpus, 'vCPU')}${disk}; the target is ${printPercent(target)}.`,
    hasAssumedLimits(service, instance) &&
      'The price file lacks its vcpu or iops, so typical values for its memory are assumed.',
    base &&
      `The effect is assumed to need ${base === instance ? 'this size' : base.name} anyway (cost.existing.instance).`,
    smallest && `This load alone would fit ${smallest.name}.`,
  ];
  const below = cheaper.find(
    (size) =>
      size.memory >= (base?.memory ?? 0) &&
      measureRelativeLoad(size) > 1 &&
      measureRelativeLoad(size) * (1 - stepMargin) <= 1,
  );
  const isFull = measureRelativeLoad(instance) * (1 + stepMargin) > 1;
  return {
    reason: sentences.filter(Boolean).join(' '),
    nearStep: isFull
      ? `${printPercent(1 / measureRelativeLoad(instance) - 1)} more load exceeds the target on this size.`
      : below && `${printPercent(1 - 1 / measureRelativeLoad(below))} less load fits ${below.name}.`,
  };
}

function explainMemory(quote: Quote, placement: Placement, threads: number): Explanation {
  const { service } = quote;
  const usable =
    service.billing === 'cache-capacity'
      ? describeBand(quote, placement)
      : `; ${printBytes(placement.capacity)} is usable (${printPercent(usableFraction(service))} of memory)`;
  const shards = countCommandShards(service, placement.instance, threads);
  const commands = shards > 1 ? ` The commands need ${shards * quote.read('load.shards')} shards of this size.` : '';
  return {
    reason: `The ${describeMemory(quote)}${usable}.${commands}`,
    nearStep: isDatabaseServer(service) ? undefined : describeStep(quote, placement, threads),
  };
}

/**
 * Some services bill per GiB, at a rate that falls from one range of sizes (a band) to the next. Returns a clause that
 * explains why a larger band was chosen although the keys fit in the previous one, or else an empty string.
 */
function describeBand({ service, read }: Quote, { instance }: Placement): string {
  const previous = service.instances[service.instances.indexOf(instance) - 1];
  return previous !== undefined && read('provision.memoryBytes') <= previous.memory * usableFraction(service)
    ? `, but ${read('billing.minimumGiB')} GiB in this band costs less than that size in ${previous.name}`
    : '';
}

function describeStep({ service, read }: Quote, current: Placement, threads: number): string | undefined {
  const [needed, copies] = [read('provision.memoryBytes'), read('load.shards')];
  const describe = (other: Placement): string => {
    const hourly = other.shards * other.instance.hourly.amount - current.shards * current.instance.hourly.amount;
    const monthly = hourly * copies * read('provision.nodes') * service.hoursPerMonth;
    return service.billing === 'cache-capacity' || Number.isNaN(monthly)
      ? namePlacement(other, copies)
      : `${namePlacement(other, copies)} (${monthly > 0 ? '+' : ''}${printMoney(monthly)} per month)`;
  };
  if (needed * (1 + stepMargin) > current.capacity) {
    const larger = placeMemory(service, current.capacity + 1, threads);
    const outcome = larger === undefined ? 'exceeds the largest size' : `needs ${describe(larger)}`;
    return `${printPercent(current.capacity / needed - 1)} more data ${outcome}.`;
  }
  const smaller = placeMemory(service, needed * (1 - stepMargin), threads);
  return smaller === undefined || smaller.capacity >= needed
    ? undefined
    : `${printPercent(1 - smaller.capacity / needed)} less data fits ${describe(smaller)}.`;
}

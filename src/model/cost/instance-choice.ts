import { printSignificant } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import { type Placement, placeMemory, usableFraction } from './instances.ts';
import { isDatabaseServer } from '../inputs/prices.ts';
import type { Quote } from './quote.ts';
import type { InstanceChoice } from '../results/cost.ts';

/** A size is near a step if this much more or less memory selects another one. */
const stepMargin = 0.15;

const printBytes = (bytes: number): string => printSignificant(bytes, 'B', 3);
const printPercent = (fraction: number): string => printSignificant(fraction, 'share', 2);

export const namePlacement = ({ instance, shards }: Placement): string =>
  shards === 1 ? instance.name : `${shards} shards of ${instance.name}`;

export function describeDemand({ service, read }: Quote): string {
  const subject = isDatabaseServer(service) ? 'hot index needs' : 'keys need';
  return `${subject} ${printBytes(read('provision.memoryBytes'))} of RAM`;
}

/** The instance size and the limit that chose it. */
export function explainInstance(quote: Quote): InstanceChoice | undefined {
  const { service, placement, base } = quote;
  if (placement === undefined) return undefined;
  const usable =
    service.billing === 'cache-capacity'
      ? describeBand(quote, placement)
      : `; ${printBytes(placement.capacity)} is usable (${printPercent(usableFraction(service))} of memory)`;
  const baseName = base === placement.instance ? 'this size' : base?.name;
  const anyway =
    baseName === undefined ? '' : ` The effect is taken to need ${baseName} anyway (cost.existing.instance).`;
  const nearStep = describeStep(quote, placement);
  return {
    name: namePlacement(placement),
    reason: `The ${describeDemand(quote)}${usable}.${anyway}`,
    ...(nearStep !== undefined && { nearStep }),
  };
}

function describeBand({ service, read }: Quote, { instance }: Placement): string {
  const previous = service.instances[service.instances.indexOf(instance) - 1];
  return previous !== undefined && read('provision.memoryBytes') <= previous.memory * usableFraction(service)
    ? `, but ${read('billing.minimumGiB')} GiB in this band costs less than that size in ${previous.name}`
    : '';
}

function describeStep({ service, base, read }: Quote, current: Placement): string | undefined {
  const needed = read('provision.memoryBytes');
  const describe = (other: Placement): string => {
    const hourly = other.shards * other.instance.hourly.amount - current.shards * current.instance.hourly.amount;
    const monthly = hourly * read('provision.nodes') * service.hoursPerMonth;
    return service.billing === 'cache-capacity' || Number.isNaN(monthly)
      ? namePlacement(other)
      : `${namePlacement(other)} (${monthly > 0 ? '+' : ''}${printMoney(monthly)} per month)`;
  };
  if (needed * (1 + stepMargin) > current.capacity) {
    const larger = placeMemory(service, current.capacity + 1, base);
    const outcome = larger === undefined ? 'exceeds the largest size' : `needs ${describe(larger)}`;
    return `${printPercent(current.capacity / needed - 1)} more data ${outcome}.`;
  }
  const smaller = placeMemory(service, needed * (1 - stepMargin), base);
  return smaller === undefined || smaller.capacity >= needed
    ? undefined
    : `${printPercent(1 - smaller.capacity / needed)} less data fits ${describe(smaller)}.`;
}

import { printSignificant } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import { listStoredTables } from '../capacity/demand.ts';
import { billing } from '../cost/billing-figures.ts';
import { describeMemory, explainInstance } from '../cost/instance-choice.ts';
import { evaluateDesign, listAmounts, type Quote, quoteDesign } from '../cost/quote.ts';
import { usesOutbox } from '../delivery/relay.ts';
import { type Design, type DesignContext, hasSeparateKeys } from '../designs/design.ts';
import { isOfSelectedDesign } from '../evaluation/worksheet.ts';
import type { Figure } from '../formula/figure.ts';
import { inputAt } from '../inputs/index.ts';
import { GiB, isDatabaseServer, type Price, type Pricing } from '../inputs/prices.ts';
import type { Profile } from '../inputs/profile.ts';
import { configure } from '../recommend/configuration.ts';
import { components, type CostEstimate, type CostLine, knownOrNull } from '../results/cost.ts';
import { compareServices, findSaving } from './savings.ts';

/** A metric of the selected design, even if its value is unknown. */
export function findCostFigure(profile: Profile, id: string): Figure | undefined {
  if (!isOfSelectedDesign(id) || inputAt(id) !== undefined) return undefined;
  const { context, choice } = configure(profile);
  return evaluateDesign(context, choice.selected)
    .listFigures()
    .find((figure) => figure.id === id);
}

/** @param comparison whether to search for savings and to price the provider's other services */
export function estimateCost(
  context: DesignContext,
  design: Design,
  pricing: Pricing,
  comparison: boolean,
): CostEstimate {
  const { profile } = context;
  const { service } = pricing;
  const quote = quoteDesign(context, design, service);
  const hasState = listStoredTables(profile, design).length > 0;
  const instance = hasState ? explainInstance(context, design, quote) : undefined;
  const saving = comparison ? findSaving(context, design, quote) : undefined;
  return {
    service: service.id,
    serviceName: service.name,
    design: design.name,
    currency: 'USD',
    basis: describeBasis(quote),
    ...listAmounts(quote),
    isLowerBound: false,
    weaker: hasSeparateKeys(profile, design),
    lines: hasState ? listLines(quote) : [],
    ...(!Number.isFinite(quote.monthly) && { problem: `${pricing.place}: ${explainUnknown(quote)}` }),
    ...(instance && { instance }),
    ...(saving && { saving }),
    notes: hasState
      ? [...listNotes(quote), ...describeUnusedPrices(quote)]
      : ['This design stores nothing in this service.'],
    notSized: [
      ...(isDatabaseServer(service) && !Number.isFinite(quote.read('provision.vcpus')) ? ['CPU', 'IOPS'] : []),
      'data transfer',
      'backups',
      ...(usesOutbox(profile) ? ["the producer's outbox"] : []),
    ],
    services: comparison ? compareServices(profile, pricing) : [],
  };
}

function listLines({ service, read, base }: Quote): readonly CostLine[] {
  return components.flatMap((component): CostLine[] => {
    const charge = billing[service.billing][component];
    const quantity = knownOrNull(read(`cost.${component}Quantity`));
    const isOptional = component === 'effectSurcharge' || component === 'iops';
    if (charge === undefined || (isOptional && (quantity === 0 || read(charge.price) === 0))) return [];
    // Whether a faster volume is needed is unknown while the storage is.
    if (component === 'iops' && Number.isNaN(read('cost.storage'))) return [];
    const isWholeServer = component === 'instance' && isDatabaseServer(service) && base === undefined;
    return [
      {
        component,
        label: isWholeServer ? 'Instance' : charge.label,
        quantity,
        unit: charge.unit,
        unitPrice: knownOrNull(read(charge.price)),
        monthly: knownOrNull(read(`cost.${component}`)),
      },
    ];
  });
}

function listNotes({ service, read }: Quote): readonly string[] {
  const notes: string[] = [];
  const [low, high] = [read('cost.usageLow'), read('cost.usageHigh')];
  if (low >= 1 && printMoney(low) !== printMoney(high)) {
    notes.push(`With the low and high estimates of the load, the share is ${printMoney(low)} to ${printMoney(high)}.`);
  }
  if (read('cost.writes') >= 1 && read('cost.writesLow') > 0 && Number.isFinite(read('cost.monthly'))) {
    const least = printMoney(read('cost.writesLow'));
    notes.push(`Write I/O is the high estimate. It falls to ${least} if concurrent commits fill every log write.`);
  }
  if (read('cost.effectSurcharge') > 0) {
    notes.push(
      "The transaction also doubles the effect's own writes. That surcharge is in addition to the price of the dedup.",
    );
  }
  return service.note === undefined ? notes : [...notes, service.note];
}

function describeBasis({ service, placement }: Quote): string {
  const prices = [...Object.values(service.prices), ...(placement ? [placement.instance.hourly] : [])];
  const listRegions = (among: readonly Price[]): readonly string[] => [
    ...new Set(among.flatMap(({ region = service.region }) => region ?? [])),
  ];
  const [region = service.region, otherRegion] = listRegions(prices);
  const parts = [true, false].flatMap((isList) => {
    const group = prices.filter(({ isListPrice }) => isListPrice === isList);
    const dates = group.flatMap(({ date }) => date ?? []).toSorted();
    const where = otherRegion === undefined ? '' : ` for ${listRegions(group).join(' and ')}`;
    const asOf = dates.length === 0 ? '' : ` as of ${[...new Set([dates[0], dates.at(-1)])].join(' to ')}`;
    return group.length === 0 ? [] : [`${isList ? 'list' : 'your'} prices${where}${asOf}`];
  });
  return [parts.join(' and ') || 'no prices', otherRegion === undefined && region].filter(Boolean).join(', ');
}

/** A note and not an error, because a service can inherit prices from one with another billing model. */
function describeUnusedPrices({ service, listFigures }: Quote): readonly string[] {
  const used = new Set(listFigures().map(({ id }) => id));
  if (used.has('price.instance')) used.add('price.vcpu').add('price.memory');
  return Object.entries(service.prices)
    .filter(([name, { isListPrice }]) => !isListPrice && !used.has(`price.${name}`))
    .map(
      ([name]) =>
        `Your price for ${name} is not used: ${service.id} has "${service.billing}" billing, which has no such charge.`,
    );
}

function explainUnknown(quote: Quote): string {
  const { service, placement, read } = quote;
  if (!Number.isFinite(read('provision.dataBytes') + read('provision.writesPerSecond'))) {
    return 'the size of the design is unknown. Set workload.throughput.';
  }
  if (quote.excessiveBytes !== undefined) {
    const [needed, limit] = [quote.excessiveBytes, (service.rules.maximumGiB ?? 0) * GiB].map((bytes) =>
      printSignificant(bytes, 'B', 3),
    );
    return `no size of ${service.id} is large enough. The data needs ${needed} of storage, and the limit is ${limit}. Shorten the window, or split the workload with provision.shards.`;
  }
  const largest = service.instances.at(-1);
  if (placement === undefined && largest !== undefined) {
    const lead = `no instance of ${service.id} is large enough.`;
    const larger = 'or add a larger size with --prices.';
    if (isDatabaseServer(service) && Number.isFinite(read('provision.vcpus'))) {
      const [vcpus, iops] = [read('provision.vcpus'), read('provision.iops')].map((count) =>
        printSignificant(count, '1', 3),
      );
      return `${lead} The peak needs ${vcpus} vCPUs${service.billing === 'instance' ? ` and ${iops} IOPS` : ''} plus headroom, and the largest size is ${largest.name}. Batch messages, set provision.shards, ${larger}`;
    }
    return Number.isNaN(read('provision.memoryBytes'))
      ? 'the size of the hot index is unknown for this store, so no instance can be chosen.'
      : `${lead} The ${describeMemory(quote)}, and the largest size is ${largest.name}. Shorten the window, set provision.shards, ${larger}`;
  }
  const missing = listLines(quote).filter(
    ({ monthly, component }) => monthly === null && component !== 'effectSurcharge',
  );
  return `${service.id} has no price for ${missing.map(({ component }) => component).join(' and ')}. Add it with --prices.`;
}

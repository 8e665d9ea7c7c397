import { printSignificant } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import { listStoredTables } from '../capacity/demand.ts';
import { billing } from '../cost/billing-figures.ts';
import { describeMemory, explainInstance } from '../cost/instance-choice.ts';
import { evaluateDesign, listAmounts, type Quote, quoteDesign } from '../cost/quote.ts';
import { publishesOnly, usesOutbox } from '../delivery/relay.ts';
import { nameSelected } from '../designs/choices.ts';
import { type Design, type DesignContext, hasSeparateKeys } from '../designs/design.ts';
import { designOf } from '../designs/index.ts';
import { lacksRowRetention } from '../designs/key-place.ts';
import type { Outcome } from '../diagnosis/change.ts';
import { isOfSelectedDesign } from '../results/headline.ts';
import type { Figure } from '../formula/figure.ts';
import { inputAt } from '../inputs/index.ts';
import { GiB, isDatabaseServer, type Price, type Pricing } from '../inputs/prices.ts';
import type { Profile } from '../inputs/profile.ts';
import { configure } from '../recommend/decision.ts';
import type { CostEstimate, CostLine, PriceSource, Unpriced } from '../results/bill.ts';
import { components, knownOrNull } from '../results/cost.ts';
import { once } from '../evaluation/once.ts';
import { lacksKeyLoad } from './partial.ts';
import { compareServices, findSaving } from './savings.ts';

/** Finds a cost or provisioning metric of the selected design, even if its value is unknown. */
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
  outcome: Outcome,
  pricing: Pricing,
  comparison: boolean,
): CostEstimate {
  const design = designOf(outcome.selected);
  const { profile } = context;
  const { service } = pricing;
  const quote = quoteDesign(context, design, service);
  const hasState = listStoredTables(profile, design).length > 0;
  const instance = hasState ? explainInstance(context, design, quote) : undefined;
  const saving = comparison ? findSaving(context, outcome, quote) : undefined;
  const { sources, region } = findBasis(quote);
  const unpriced = Number.isFinite(quote.monthly) ? undefined : explainUnknown(quote, design);
  const listServices = once(() => (comparison ? compareServices(profile, pricing) : []));
  return {
    service: service.id,
    serviceName: service.name,
    design: nameSelected(profile, design) ?? null,
    name: design.name,
    currency: 'USD',
    basis: [sources.map(describeSource).join(' and ') || 'no prices', region ?? []].flat().join(', '),
    ...listAmounts(quote),
    isLowerBound: lacksKeyLoad(profile, design),
    weaker: hasSeparateKeys(profile, design),
    lines: hasState || design.hasUniqueRow ? listLines(quote) : [],
    ...(unpriced && {
      problem: [`${pricing.place}:`, unpriced.reason, unpriced.detail ?? [], unpriced.fix ?? []].flat().join(' '),
    }),
    parts: { sources, ...(unpriced && { unpriced }) },
    ...(instance && { instance }),
    ...(saving && { saving }),
    notes: hasState ? [...listNotes(quote), ...describeUnusedPrices(quote)] : [describeWithoutTables(profile, design)],
    notSized: [
      ...(isDatabaseServer(service) && !Number.isFinite(quote.read('provision.vcpus')) ? ['CPU', 'IOPS'] : []),
      'data transfer',
      'backups',
      ...(usesOutbox(profile) && !publishesOnly(profile) ? ["the producer's outbox"] : []),
    ],
    get services() {
      return listServices();
    },
  };
}

function describeWithoutTables(profile: Profile, design: Design): string {
  if (!design.hasUniqueRow) return 'This design stores nothing in this service.';
  const when = lacksRowRetention(profile, design) ? ' after one year' : '';
  return `This is only the storage that the key takes in your own rows${when}.`;
}

function listLines({ service, read, base }: Quote): readonly CostLine[] {
  return components.flatMap((component): CostLine[] => {
    const charge = billing[service.billing][component];
    const quantity = knownOrNull(read(`cost.${component}Quantity`));
    const isOptional = component === 'effectSurcharge' || component === 'iops';
    if (charge === undefined || (isOptional && (quantity === 0 || read(charge.price) === 0))) return [];
    // Omit the IOPS line if the storage is unknown, because it is then also unknown whether a faster volume is needed.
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
  if (read('cost.effectSurcharge') > 0)
    notes.push("The surcharge is for the effect's own writes, which the transaction doubles.");
  return service.note === undefined ? notes : [...notes, service.note];
}

/** Where the prices come from: the provider's list, the user, or both. `region` is set if all prices share one. */
function findBasis({ service, placement }: Quote): {
  readonly sources: readonly PriceSource[];
  readonly region?: string;
} {
  const prices = [...Object.values(service.prices), ...(placement ? [placement.instance.hourly] : [])];
  const listRegions = (among: readonly Price[]): readonly string[] => [
    ...new Set(among.flatMap(({ region = service.region }) => region ?? [])),
  ];
  const [region = service.region, otherRegion] = listRegions(prices);
  const sources = [true, false].flatMap((isList): readonly PriceSource[] => {
    const group = prices.filter(({ isListPrice }) => isListPrice === isList);
    const dates = group.flatMap(({ date }) => date ?? []).toSorted();
    const source: PriceSource = {
      owner: isList ? 'list' : 'your',
      ...(otherRegion !== undefined && { regions: listRegions(group).join(' and ') }),
      ...(dates.length > 0 && { dates: [...new Set([dates[0], dates.at(-1)])].join(' to ') }),
    };
    return group.length === 0 ? [] : [source];
  });
  return { sources, ...(region !== undefined && otherRegion === undefined && { region }) };
}

const describeSource = ({ owner, regions, dates }: PriceSource): string =>
  `${owner} prices${regions === undefined ? '' : ` for ${regions}`}${dates === undefined ? '' : ` as of ${dates}`}`;

/**
 * A note for each price of the user's that the service never charges. This is not an error, because a cloud service can
 * inherit prices from another service with a different billing model.
 */
function describeUnusedPrices({ service, listFigures }: Quote): readonly string[] {
  const own = Object.entries(service.prices).filter(([, { isListPrice }]) => !isListPrice);
  if (own.length === 0) return [];
  const used = new Set(listFigures().map(({ id }) => id));
  if (used.has('price.instance')) used.add('price.vcpu').add('price.memory');
  return own
    .filter(([name]) => !used.has(`price.${name}`))
    .map(
      ([name]) =>
        `Your price for ${name} is not used: ${service.id} has "${service.billing}" billing, which has no such charge.`,
    );
}

function explainUnknown(quote: Quote, { hasUniqueRow }: Design): Unpriced {
  const { service, placement, read } = quote;
  if (!Number.isFinite(read('provision.dataBytes') + read('provision.writesPerSecond'))) {
    return { reason: 'the size of the design is unknown.', fix: 'Set workload.throughput.' };
  }
  if (quote.excessiveBytes !== undefined) {
    const [needed, limit] = [quote.excessiveBytes, (service.rules.maximumGiB ?? 0) * GiB].map((bytes) =>
      printSignificant(bytes, 'B', 3),
    );
    return {
      reason: `no size of ${service.id} is large enough.`,
      detail: `The data needs ${needed} of storage, and the limit is ${limit}.`,
      fix: `${hasUniqueRow ? 'Keep the rows for less time (inbox.rowRetention)' : 'Shorten the window'}, or split the workload with provision.shards.`,
    };
  }
  const largest = service.instances.at(-1);
  if (placement === undefined && largest !== undefined) {
    const reason = `no instance of ${service.id} is large enough.`;
    const larger = 'or add a larger size with --prices.';
    if (isDatabaseServer(service) && Number.isFinite(read('provision.vcpus'))) {
      const [vcpus, iops] = [read('provision.vcpus'), read('provision.iops')].map((count) =>
        printSignificant(count, '1', 3),
      );
      return {
        reason,
        detail: `The peak needs ${vcpus} vCPUs${service.billing === 'instance' ? ` and ${iops} IOPS` : ''} plus headroom, and the largest size is ${largest.name}.`,
        fix: `Batch messages, set provision.shards, ${larger}`,
      };
    }
    return Number.isNaN(read('provision.memoryBytes'))
      ? { reason: 'the size of the hot index is unknown for this store, so no instance can be chosen.' }
      : {
          reason,
          detail: `The ${describeMemory(quote)}, and the largest size is ${largest.name}.`,
          fix: `Shorten the window, set provision.shards, ${larger}`,
        };
  }
  const missing = listLines(quote).filter(
    ({ monthly, component }) => monthly === null && component !== 'effectSurcharge',
  );
  return {
    reason: `${service.id} has no price for ${missing.map(({ component }) => component).join(' and ')}.`,
    fix: 'Add it with --prices.',
  };
}

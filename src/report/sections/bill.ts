import {
  type CostEstimate,
  findBaseBill,
  findStatedNode,
  type Plan,
  publishesOnly,
  sharesCache,
} from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { shortenPaths } from '../../profile/input-names.ts';
import { omitUndefined } from '../template.ts';
import { nameService, printCost } from './cost.ts';

/** The replicas are named because the bill includes them. */
function nameNodes({ profile, provisioning }: Plan, placement: string): string {
  if (profile.pricing?.service.billing === 'cache-capacity')
    return placement.replace(/^(?:\d+ shards of )?/, '$&capacity tier ');
  const { replicas = 0 } = provisioning.designs.find(({ selected }) => selected) ?? {};
  if (placement.includes(' shards of ')) return replicas === 0 ? placement : `${placement} with replicas`;
  return `a ${placement}${replicas === 0 ? '' : replicas === 1 ? ' and its replica' : ` and ${replicas} replicas`}`;
}

/**
 * The utilization from which a resource determines the instance size: half the instance would exceed the usual target.
 */
const limitingUtilization = 0.35;

/** A remark for an instance that is sized by I/O, which would otherwise look too large for the vCPUs that it needs. */
function explainSize({ provisioning }: Plan): string | undefined {
  const { cpu = 0, iops = 0, bandwidth = 0 } = provisioning.designs.find(({ selected }) => selected)?.utilization ?? {};
  return cpu < limitingUtilization && Math.max(iops, bandwidth) >= limitingUtilization
    ? 'The I/O decides the instance.'
    : undefined;
}

/** The monthly bill, what it pays for, and the bill without deduplication. */
function describeTotal(plan: Plan, cost: CostEstimate): string {
  const [bill, base] = [printCost(cost.totalMonthly, cost.isLowerBound), findBaseBill(plan)];
  if (sharesCache(plan)) {
    const stated = findStatedNode(plan.profile);
    return `A cache for the keys alone would cost ${bill} a month, but they fit in ${stated ? `your ${stated}` : 'one that you already run'}.`;
  }
  const isJoined = cost.lines.some(({ component, monthly }) => component === 'effectSurcharge' && monthly);
  const place = cost.instance ? `for ${nameNodes(plan, cost.instance.name)}` : `on ${nameService(cost)}`;
  const opening = `The bill is ${bill} a month ${place}${isJoined ? ', including your writes' : ''}`;
  const part = publishesOnly(plan.profile) ? 'the outbox' : 'dedup';
  if (base === undefined) return `${opening}.`;
  if (base < 0.005) return `${opening}, all of it for ${part}.`;
  return printCost(base) === bill
    ? `${opening}, with or without ${part}.`
    : `${opening}, and ${printCost(base)} without ${part}.`;
}

/** Returns a sentence on the bill, followed by remarks. Empty if no cloud service is priced. */
export function describeBill(plan: Plan): readonly string[] {
  const { cost } = plan;
  if (cost === undefined) return [];
  const { unpriced } = cost.parts;
  if (unpriced !== undefined && cost.monthly === null) {
    const { reason, fix } = unpriced;
    return omitUndefined([reason.startsWith(cost.service) ? reason : sentenceCase(reason), fix]).map((each) =>
      shortenPaths(each),
    );
  }
  if (cost.lines.length === 0) return [`This design stores nothing in ${cost.serviceName}.`];
  return omitUndefined([describeTotal(plan, cost), cost.instance && explainSize(plan)]);
}

/** The price lists of the bill, with their dates. */
export function describePriceLists({ cost }: Plan): string | undefined {
  if (cost === undefined || cost.lines.length === 0 || cost.parts.sources.length === 0) return undefined;
  const lists = cost.parts.sources.map(({ owner, dates }) => omitUndefined([`${owner} prices`, dates]).join(', '));
  return `Basis: ${cost.instance ? `${nameService(cost)}, ` : ''}${lists.join(' and ')}.`;
}

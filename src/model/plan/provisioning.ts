import { exceededLimits } from '../capacity/checks.ts';
import { defaultHeadroom } from '../capacity/demand-figures.ts';
import { footprintKey, footprintOf, isStateless, isUnsized, sizeResources } from '../capacity/demand.ts';
import { namePlacement } from '../cost/instance-choice.ts';
import { quoteDesign } from '../cost/quote.ts';
import { type Design, type DesignContext, designFigure } from '../designs/design.ts';
import { hasSeparateKeys } from '../designs/key-table.ts';
import { contextOf, type Evaluation, withQuantity } from '../evaluation/evaluation.ts';
import { quantity } from '../inputs/profile.ts';
import { simplestFirst } from '../recommend/candidates.ts';
import { weaknessOf } from '../recommend/guarantee.ts';
import { type DesignResources, type Growth, knownOrNull, type Provisioning, type Resources } from '../results/cost.ts';
import type { DesignVerdict } from '../results/plan.ts';

const projectedMonths = [12, 24, 36];
const searchedMonths = 120;

/** Sizes the selected design and every possible one. Of several with the same tables, only the best is listed. */
export function planProvisioning(
  context: DesignContext,
  evaluation: Evaluation,
  selected: Design,
  verdicts: readonly DesignVerdict[],
): Provisioning {
  const { profile } = context;
  const ranked = verdicts
    .filter(({ rejection }) => rejection?.step !== 'possible')
    .flatMap(({ id, name }) => simplestFirst.find((design) => design.id === id && design.name === name) ?? []);
  const [recommended = selected] = ranked;
  const designs = new Map<string, DesignResources>();
  for (const design of [selected, ...ranked]) {
    const footprint = footprintOf(profile, design);
    if (isStateless(footprint) || designs.has(footprintKey(footprint))) continue;
    const growth = projectGrowth(context, evaluation, design);
    designs.set(footprintKey(footprint), {
      name: design.name,
      selected: design === selected,
      weaker: hasSeparateKeys(profile, design) || weaknessOf(context, design) > weaknessOf(context, recommended),
      ...listResources(context, design),
      ...(growth && { growth }),
    });
  }
  return { headroom: quantity(profile, 'provision.headroom') ?? defaultHeadroom, designs: [...designs.values()] };
}

function listResources(context: DesignContext, design: Design): Resources {
  const service = context.profile.pricing?.service;
  const quote = service && quoteDesign(context, design, service);
  const { read } = quote ?? sizeResources(context, design);
  const amounts = {
    dataBytes: read('provision.dataBytes'),
    diskBytes: read('provision.diskBytes'),
    memoryBytes: read('provision.memoryBytes'),
    walPerSecond: read(designFigure(design, 'walPerSecond')),
    peakWriteUnits: read('provision.peakWriteUnits'),
    replicas: service?.billing === 'cache-capacity' ? Number.NaN : read('provision.nodes') - 1,
  };
  return {
    ...Object.fromEntries(Object.entries(amounts).filter(([, amount]) => Number.isFinite(amount))),
    ...(quote?.placement && { instance: namePlacement(quote.placement) }),
    ...(quote && { monthly: knownOrNull(quote.monthly) }),
    isLowerBound: isUnsized(context, design),
  };
}

function projectGrowth({ profile }: DesignContext, evaluation: Evaluation, design: Design): Growth | undefined {
  const path = 'workload.throughput';
  const [perYear, today] = [quantity(profile, 'workload.growth'), quantity(profile, path)];
  if (perYear === undefined || today === undefined) return undefined;
  const evaluate = evaluation.vary([path]);
  const throughputIn = (month: number): number => today * (1 + perYear) ** (month / 12);
  const contextIn = (month: number): DesignContext =>
    contextOf(withQuantity(profile, path, throughputIn(month)), evaluate(throughputIn(month)));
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

function findFirstLimit(contextIn: (month: number) => DesignContext, design: Design): Growth['firstLimit'] {
  const today = contextIn(0);
  const service = today.profile.pricing?.service;
  const placement = service && quoteDesign(today, design, service).placement;
  const memory = quantity(today.profile, 'inbox.memory') ?? Infinity;
  for (let month = 0; month <= searchedMonths; month++) {
    const context = contextIn(month);
    const [exceeded] = exceededLimits(context, design);
    if (exceeded !== undefined) {
      const { rule, raisedBy } = exceeded;
      return { month, limit: rule, text: raisedBy.length === 0 ? rule : `${rule}; raise ${raisedBy.join(' or ')}` };
    }
    const needed = sizeResources(context, design).read('provision.memoryBytes');
    if (needed > memory) return { month, limit: 'inbox.memory', text: 'the RAM needed exceeds inbox.memory' };
    if (placement !== undefined && needed > placement.capacity) {
      return { month, limit: 'instance', text: `the RAM needed exceeds that of ${namePlacement(placement)}` };
    }
  }
  return undefined;
}

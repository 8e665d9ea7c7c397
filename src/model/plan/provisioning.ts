import { isExceeded } from '../capacity/check.ts';
import { listChecks, listFailedChecks } from '../capacity/checks.ts';
import { defaultHeadroom, joinKeys } from '../capacity/demand-figures.ts';
import { isUnsized, listStoredTables, sizeDemand } from '../capacity/demand.ts';
import { namePlacement } from '../cost/instance-choice.ts';
import { quoteDesign } from '../cost/quote.ts';
import { designFigure } from '../designs/design-figures.ts';
import { type Design, type DesignContext, hasSeparateKeys } from '../designs/design.ts';
import { designOf } from '../designs/index.ts';
import { contextOf, type Evaluation } from '../evaluation/evaluation.ts';
import { quantity, withValues } from '../inputs/profile.ts';
import { weaknessOf } from '../recommend/guarantee.ts';
import { type DesignResources, type Growth, knownOrNull, type Provisioning, type Resources } from '../results/cost.ts';
import type { DesignVerdict } from '../results/plan.ts';
import { storeOf } from '../stores/index.ts';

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
  const ranked = verdicts.filter(({ rejection }) => rejection?.step !== 'possible').map(designOf);
  const [recommended = selected] = ranked;
  const designs = new Map<string, DesignResources>();
  for (const design of [selected, ...ranked]) {
    const tables = joinKeys(listStoredTables(profile, design));
    if (tables === '' || designs.has(tables)) continue;
    const growth = projectGrowth(context, evaluation, design);
    designs.set(tables, {
      key: design.key,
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
  const { read } = quote ?? sizeDemand(context, design);
  const { medium } = storeOf(context.profile);
  const amounts = {
    dataBytes: read('provision.dataBytes'),
    diskBytes: medium === 'disk' ? read('provision.diskBytes') : Number.NaN,
    memoryBytes: medium === 'items' ? Number.NaN : read('provision.memoryBytes'),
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

function findFirstLimit(contextIn: (month: number) => DesignContext, design: Design): Growth['firstLimit'] {
  const today = contextIn(0);
  const service = today.profile.pricing?.service;
  const placement = service && quoteDesign(today, design, service).placement;
  for (let month = 0; month <= searchedMonths; month++) {
    const context = contextIn(month);
    const exceeded =
      listFailedChecks(context, design)[0] ??
      listChecks(today.profile, design).find((check) => isExceeded(context, check));
    if (exceeded?.isAdvisory) return { month, limit: 'inbox.memory', text: 'the RAM needed exceeds inbox.memory' };
    if (exceeded !== undefined) {
      const { rule, raisedBy } = exceeded;
      return { month, limit: rule, text: raisedBy.length === 0 ? rule : `${rule}; raise ${raisedBy.join(' or ')}` };
    }
    const needed = sizeDemand(context, design).read('provision.memoryBytes');
    if (placement !== undefined && needed > placement.capacity) {
      return { month, limit: 'instance', text: `the RAM needed exceeds that of ${namePlacement(placement)}` };
    }
  }
  return undefined;
}

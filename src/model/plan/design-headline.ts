import { joinKeys } from '../capacity/demand-figures.ts';
import { type Design, listConsumerTables } from '../designs/design.ts';
import { designOf } from '../designs/index.ts';
import { findKeyPlace } from '../designs/key-place.ts';
import type { DesignResources } from '../results/cost.ts';
import type { Headline, HeadlineFigure, HeadlineId } from '../results/headline.ts';
import type { Plan } from '../results/plan.ts';
import { headlineDeclarations, measureTables, type Source } from './headline.ts';
import { lacksKeyLoad } from './partial.ts';

/** The resources that a design needs. Designs with the same tables share one entry, so the lookup compares tables. */
export function findResources({ profile, provisioning }: Plan, design: Design): DesignResources | undefined {
  const joinTables = (each: Design): string => joinKeys(listConsumerTables(profile, each));
  return provisioning.designs.find((each) => joinTables(designOf(each)) === joinTables(design));
}

/** The monthly bill without deduplication. Undefined if the plan has no bill. */
export function findBaseBill({ figures }: Source): number | undefined {
  const [total, added] = [figures.get('cost.total'), figures.get('cost.monthly')];
  return total && added && total.value - added.value;
}

/** A headline figure with a value that was computed elsewhere. */
export function toFigure(id: HeadlineId, value: number, metrics: readonly string[] = []): HeadlineFigure {
  const { label, unit } = headlineDeclarations[id];
  return { label, unit, value, metrics };
}

/**
 * The headline figures of any design. The plan's metrics describe only `plan.selected`, the stated or recommended
 * design. Another design has its own batch size and shard count, so its values come from `findResources`.
 */
export function measureDesign(plan: Plan, design: Design): Headline {
  const { design: name, ...figures } = measureTables(plan, design);
  const own = findResources(plan, design);
  if (design.key === plan.selected.key || own?.selected === true) return { design: name, ...figures };
  const hasTables = listConsumerTables(plan.profile, design).length > 0;
  const isPriced = plan.cost !== undefined && (hasTables || design.hasUniqueRow !== true);
  const price = hasTables ? own?.monthly : 0;
  const values: readonly (readonly [HeadlineId, number | undefined])[] = [
    ['size', (design.hasUniqueRow || figures.size?.basis ? undefined : own?.bytes) ?? figures.size?.value],
    ['writes', own?.writesPerSecond ?? figures.writes?.value],
    ['disk', own?.diskBytes],
    ['ram', own?.diskBytes === undefined ? own?.memoryBytes : undefined],
    ['vcpus', own?.vcpus],
    ['iops', own?.iops],
    ['cost', isPriced ? (price ?? undefined) : undefined],
    [
      'bill',
      hasTables
        ? (own?.totalMonthly ?? undefined)
        : findKeyPlace(plan.profile, design)
          ? undefined
          : findBaseBill(plan),
    ],
  ];
  for (const [id, value] of values) {
    if (value === undefined) delete figures[id];
    else if (value !== figures[id]?.value) figures[id] = toFigure(id, value);
  }
  // The load of writing keys into the user's own rows is not modelled, so the cost is only a lower bound.
  if (figures.cost && lacksKeyLoad(plan.profile, design)) figures.cost = { ...figures.cost, bound: 'at-least' };
  return { design: name, ...figures };
}

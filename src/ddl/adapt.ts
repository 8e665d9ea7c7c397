import {
  commitsWithEffect,
  designOf,
  findStore,
  hasTable,
  isUncleaned,
  keepsKeysForever,
  partitionedTable,
  type Plan,
  plan as planProfile,
  storeOf,
} from '../model/index.ts';
import { readOptionalChoice, withValues } from '../model/inputs.ts';
import { keysOwnRow, listSpecs } from './design.ts';
import type { DdlOptions } from './schema.ts';
import { chooseTarget, type DdlTarget } from './targets.ts';

/** The plan to print, and the one whose findings apply to it. */
export interface AdaptedPlan {
  readonly printed: Plan;
  readonly judged: Plan;
}

function planAgain({ profile: { pricing: _pricing, ...profile } }: Plan, values: Record<string, string>): Plan {
  return planProfile(withValues(profile, values));
}

/**
 * Earlier releases gave an insert the tables of an update, and those are what an upgrade finds. Redis has no rows, so it
 * needs dedup keys of its own.
 */
function adaptRow(plan: Plan, requested: DdlTarget | undefined, options: DdlOptions): AdaptedPlan {
  const isOpen =
    designOf(plan.selected).hasUniqueRow === true && readOptionalChoice(plan.profile, 'design') === undefined;
  if (!isOpen || (options.upgrade !== true && requested !== 'redis')) return { printed: plan, judged: plan };
  const { printed, judged } = adaptPlan(planAgain(plan, { 'effect.kind': 'relative' }), requested, options);
  return { printed: { ...printed, recommendation: plan.recommendation }, judged };
}

/** Says which tables the upgrade of an insert is for. */
export function explainUpgrade(plan: Plan, printed: Plan, { upgrade }: DdlOptions): readonly string[] {
  if (upgrade !== true || !keysOwnRow(plan)) return [];
  return [
    keysOwnRow(printed)
      ? 'This design has no dedup table to upgrade. If you have one, name it: --design inbox-table, time-partitioned-inbox or stored-offsets.'
      : `This upgrades the tables that an earlier release printed for an insert: ${printed.selected.name}. If you have none, use --design natural-idempotence.`,
  ];
}

/** Printed code always has a cleanup, whose window is not the year for which an uncleaned table is sized. */
function addCleanup(plan: Plan): Plan {
  const { profile, selected } = plan;
  if (!keepsKeysForever(profile) && !isUncleaned(profile, 'outbox')) return plan;
  const [design] =
    selected.chosenBy === 'user' && !profile.inputs.has('design') ? (designOf(selected).choices ?? []) : [];
  return planAgain(plan, {
    'practices.expiry': 'each-key',
    ...(readOptionalChoice(profile, 'outbox.retention.kind') === 'none' && { 'outbox.retention.kind': 'delete' }),
    ...(design !== undefined && { design }),
  });
}

/** Plans again where the output retains keys in another way than the plan does. */
export function adaptPlan(plan: Plan, requested: DdlTarget | undefined, options: DdlOptions): AdaptedPlan {
  const cleaned = addCleanup(plan);
  if (cleaned !== plan) return { ...adaptPlan(cleaned, requested, options), judged: plan };
  if (keysOwnRow(plan)) return adaptRow(plan, requested, options);
  const { profile, selected } = plan;
  const design = designOf(selected);
  const { id, choices = [] } = design;
  const stated = readOptionalChoice(profile, 'design');
  const specs = listSpecs(plan, 'consumer');
  // A short script has no partitions. If the user asked for them, that is an error instead.
  if (options.short === true && specs.includes(partitionedTable) && !choices.includes(stated ?? '')) {
    const plain = planAgain(plan, { design: 'inbox-table' });
    return { printed: plain, judged: plain };
  }
  const store = findStore(chooseTarget(plan, requested, 'consumer'));
  if (store === undefined || store === storeOf(profile)) return { printed: plan, judged: plan };
  if (store.ttl === undefined) {
    const conditions = selected.conditions.filter((condition) => condition.id !== 'keys-are-not-evicted');
    return { printed: { ...plan, selected: { ...selected, conditions } }, judged: plan };
  }
  // A TTL does not wait for consumers, so it needs a longer window than a cleanup that does.
  const moved = planAgain(plan, {
    'inbox.store': store.id,
    ...(specs.some((spec) => commitsWithEffect(plan.profile, spec)) && { 'effect.system': store.id }),
    design: hasTable(design, 'keys') ? 'inbox-table' : (stated ?? choices[0] ?? id),
  });
  const { figures, shortWindow } = moved;
  const required = { ...selected, conditions: moved.selected.conditions };
  return { printed: { ...plan, figures, ...(shortWindow && { shortWindow }), selected: required }, judged: moved };
}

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
  planToBuild,
  storeOf,
  hasSecondEffect,
} from '../model/index.ts';
import { readOptionalChoice, withValues } from '../model/inputs.ts';
import { keysOwnRow, listSpecs } from './design.ts';
import type { DdlOptions } from './schema.ts';
import { chooseTarget, type DdlTarget } from './targets.ts';

/** The plan from which `ddl` generates a script (`printed`), and the plan whose problems it reports (`judged`). */
export interface AdaptedPlan {
  readonly printed: Plan;
  readonly judged: Plan;
  /** For a script for another store than the profile's: the same design in that store, whose steps it prints. */
  readonly instructed?: Plan;
}

function planAgain({ profile: { pricing: _pricing, ...profile } }: Plan, values: Record<string, string>): Plan {
  return planToBuild(planProfile(withValues(profile, values), { trials: false }));
}

/** Redis has no row that could hold the key, so a unique key that the planner chose gives way to dedup keys. */
function adaptKeyInRow(plan: Plan, requested: DdlTarget | undefined, options: DdlOptions): AdaptedPlan {
  const isChosenUniqueKey =
    designOf(plan.selected).hasUniqueRow === true && readOptionalChoice(plan.profile, 'design') === undefined;
  if (!isChosenUniqueKey || requested !== 'redis' || hasSecondEffect(plan.profile))
    return { printed: plan, judged: plan };
  const adapted = adaptPlan(planAgain(plan, { 'effect.kind': 'relative' }), requested, options);
  return { ...adapted, printed: { ...adapted.printed, recommendation: plan.recommendation } };
}

/** A note for `--upgrade` if the key is in the row that the handler inserts, because the user may run a table too. */
export const explainUpgrade = (printed: Plan, { upgrade }: DdlOptions): readonly string[] =>
  upgrade === true && keysOwnRow(printed)
    ? [
        'This design has no dedup table to upgrade. If you have one, name it: --design inbox-table, time-partitioned-inbox or stored-offsets.',
      ]
    : [];

/**
 * Plans again with cleanup enabled if the profile has a table without it, because a script always includes a cleanup
 * job. Such a table is sized for one year of rows, and the job must not use that year as its window.
 */
function addCleanup(plan: Plan): Plan {
  const { profile, selected, review } = plan;
  if (!keepsKeysForever(profile) && !isUncleaned(profile, 'outbox')) return plan;
  const [design] = review !== undefined && !profile.inputs.has('design') ? (designOf(selected).choices ?? []) : [];
  return planAgain(plan, {
    'practices.expiry': 'each-key',
    ...(readOptionalChoice(profile, 'outbox.retention.kind') === 'none' && { 'outbox.retention.kind': 'delete' }),
    ...(design !== undefined && { design }),
  });
}

/** Plans again if the script will retain keys differently from the plan, as when it is for another dedup store. */
export function adaptPlan(plan: Plan, requested: DdlTarget | undefined, options: DdlOptions): AdaptedPlan {
  const adapted = adaptRetention(plan, requested, options);
  // Planning again can set a design, which is then still the planner's choice.
  const { review: _review, ...chosen } = adapted.printed;
  return { ...adapted, printed: { ...chosen, ...(plan.review && { review: plan.review }) } };
}

function adaptRetention(plan: Plan, requested: DdlTarget | undefined, options: DdlOptions): AdaptedPlan {
  const cleaned = addCleanup(plan);
  if (cleaned !== plan) return { ...adaptPlan(cleaned, requested, options), judged: plan };
  if (keysOwnRow(plan)) return adaptKeyInRow(plan, requested, options);
  const { profile, selected } = plan;
  const design = designOf(selected);
  const { id, choices = [] } = design;
  const stated = readOptionalChoice(profile, 'design');
  const specs = listSpecs(plan, 'consumer');
  // A `--short` script has no time partitions, so it gets a plain inbox. If the user stated the partitioned design, the
  // plan is not changed, and the combination is reported as an error.
  if (options.short === true && specs.includes(partitionedTable) && !choices.includes(stated ?? '')) {
    const plain = planAgain(plan, { design: 'inbox-table' });
    return { printed: plain, judged: plain };
  }
  const store = findStore(chooseTarget(plan, requested, 'consumer'));
  if (store === undefined || store === storeOf(profile)) return { printed: plan, judged: plan };
  const move = (values: Record<string, string>): Plan =>
    planAgain(plan, {
      'inbox.store': store.id,
      ...(specs.some((spec) => commitsWithEffect(plan.profile, spec)) && { 'effect.system': store.id }),
      design: stated ?? choices[0] ?? id,
      ...values,
    });
  if (store.ttl === undefined)
    return {
      printed: plan,
      judged: plan,
      ...(storeOf(profile).id !== '' && { instructed: { ...move({}), figures: plan.figures } }),
    };
  // A TTL does not wait for consumers, so it needs a longer window than a cleanup that does.
  const moved = move(hasTable(design, 'keys') ? { design: 'inbox-table' } : {});
  const { figures, dedupTableWindow } = moved;
  return {
    printed: { ...plan, figures, ...(dedupTableWindow && { dedupTableWindow }) },
    judged: moved,
    instructed: moved,
  };
}

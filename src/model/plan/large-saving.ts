import { chooseWindow } from '../capacity/covering-window.ts';
import { evaluateDesign } from '../cost/quote.ts';
import { type Design, type DesignContext } from '../designs/design.ts';
import { limitsResends } from '../designs/warehouse.ts';
import { runRules, tryChange } from '../diagnosis/change.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { flag, type Profile, quantity } from '../inputs/profile.ts';
import { clearlyBelow, matters, type Measure } from '../recommend/clear-saving.ts';
import { configureFor } from '../recommend/decision.ts';
import { batchInput } from '../recommend/scale.ts';
import { chooseInterval } from '../recommend/time-partitions.ts';
import type { Correction } from '../results/cure.ts';
import type { Plan } from '../results/plan.ts';
import { countShards } from '../tables/load-settings.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import type { ComparedDesign } from './compared-design.ts';
import type { DesignComparison } from './comparison.ts';
import { findBaseBill } from './design-headline.ts';
import { type Expenses, type LoadMeasure, needsFarLess, needsLess, readExpense } from './expense.ts';
import { measureTables, toSource } from './headline.ts';
import { findRival } from './rival.ts';
import { applySaving, listChanges, listModes } from './savings.ts';
import { type Suggestion, suggestValues } from './suggestion.ts';
import { dedupTableWindowPath } from '../tables/shared-window.ts';

/** A change within a design that saves enough for the summary. */
export interface LargeSaving {
  readonly change: Correction;
  readonly measure: Measure;
  readonly result: Expenses;
  /** The monthly bill without dedup after the change, which can lower it too. */
  readonly baseBill?: number | undefined;
  /** The strongest rival with the same change, if that alters which of the two needs less. */
  readonly rival?: ComparedDesign;
}

function measureExpenses(context: DesignContext, design: Design): Expenses & Pick<LargeSaving, 'baseBill'> {
  const { profile, value } = context;
  const { read } = evaluateDesign(context, design);
  const source = toSource(profile, (id) => value(id) ?? read(id));
  return { figures: measureTables(source, design), shards: countShards(profile), baseBill: findBaseBill(source) };
}

/** The size, load and cost of a compared design after a change. */
const measureChanged = (row: ComparedDesign, change: Correction): ReturnType<typeof measureExpenses> =>
  measureExpenses(configureFor(applySaving(row.plan.profile, change), row.design).context, row.design);

const addsNoProblem = (plan: Plan, change: Correction): boolean =>
  tryChange(plan, (profile) => applySaving(profile, change), runRules).added.length === 0;

/**
 * Whether the summary may suggest a change. Partitioning is not suggested, because the comparison table already shows
 * it. Time-ordered ids are not suggested if the sender chooses the ids, as with webhooks.
 */
function isOffered(profile: Profile, { input }: Correction): boolean {
  if (input === 'inbox.key.order')
    return flag(profile, 'source.pushes') !== true && profile.systems?.source?.ids?.stable === undefined;
  return input === batchInput || input === 'inbox.window' || input === dedupTableWindowPath;
}

/** The size, load and cost of a compared design with time-ordered ids, if the user can choose the ids. */
export function measureOrderedIds(row: ComparedDesign): Expenses | undefined {
  const { profile } = row.plan;
  const change = listChanges(contextOf(profile), row.design).find(({ input }) => input === 'inbox.key.order');
  return change && isOffered(profile, change) ? measureChanged(row, change) : undefined;
}

/**
 * For each load column of the comparison, the measures to try in order. The first one with a large saving is reported.
 */
const measures: Readonly<Record<LoadMeasure, readonly Measure[]>> = {
  bill: ['bill'],
  iops: ['iops', 'vcpus'],
  writes: ['ram', 'size'],
};

/**
 * The saving from hourly partitions in the user's own inbox. It takes precedence over other savings, because the
 * planner would choose that interval and the producer need not change.
 */
function findIntervalSaving(row: ComparedDesign, load: LoadMeasure): LargeSaving | undefined {
  const value = chooseInterval({ context: contextOf(row.plan.profile), design: row.design });
  if (value === undefined || value === row.interval) return undefined;
  const change = { input: intervalInput, value, text: 'Use hourly partitions' };
  if (!addsNoProblem(row.plan, change)) return undefined;
  const result = measureChanged(row, change);
  const isBilled = load === 'bill' && needsLess(result, row, 'bill');
  return { change, result, measure: isBilled ? 'bill' : 'iops' };
}

/**
 * Finds the change to the design to build that saves most, and the cheapest other billing mode, if they save much.
 * @param taken the inputs that the summary already suggests elsewhere, which are not suggested again
 */
export function listLargeSavings(comparison: DesignComparison, taken: readonly string[] = []): readonly LargeSaving[] {
  const { rows, toBuild: row, load } = comparison;
  if (row === undefined) return [];
  const { design, plan } = row;
  const interval = taken.includes(intervalInput) ? undefined : findIntervalSaving(row, load);
  if (interval !== undefined) return [interval];
  const wanted = measures[load];
  // No change saves more of the bill than the design adds to it.
  const isWorthSearching = wanted.some((measure) =>
    matters(measure === 'bill' ? (row.figures.cost?.value ?? 0) : readExpense(row, measure), measure),
  );
  if (design.tables.length === 0 || design.key !== plan.selected.key || !isWorthSearching) return [];
  const tried = listChanges(contextOf(plan.profile), design)
    .filter((change) => isOffered(plan.profile, change) && !taken.includes(change.input))
    .filter(({ input }) => input !== 'inbox.window' || !rows.some(({ isShortened }) => isShortened))
    .concat(listModes(plan.profile))
    .map((change) => ({ change, result: measureChanged(row, change) }));
  const large = wanted.flatMap((measure) =>
    tried
      .filter(({ result }) => needsFarLess(result, row, measure))
      .toSorted((one, other) => readExpense(one.result, measure) - readExpense(other.result, measure))
      .map((each) => ({ ...each, measure, baseBill: each.result.baseBill })),
  );
  // A billing mode needs no change to any code, so a larger saving does not take its place.
  return [true, false]
    .flatMap(
      (isMode) =>
        large.find(({ change }) => (change.input === 'cost.service') === isMode && addsNoProblem(plan, change)) ?? [],
    )
    .map((saving) => applyToRival(saving, findRival(comparison)));
}

function applyToRival(saving: LargeSaving, rival: ComparedDesign | undefined): LargeSaving {
  const { change, measure, result } = saving;
  if (
    rival === undefined ||
    !listChanges(contextOf(rival.plan.profile), rival.design).some(({ input }) => input === change.input)
  )
    return saving;
  const changed = measureChanged(rival, change);
  return readExpense(result, measure) < readExpense(rival, measure) && needsLess(changed, result, measure)
    ? { ...saving, rival: { ...rival, ...changed, figures: { ...rival.figures, ...changed.figures } } }
    : saving;
}

/**
 * Tries a shorter window for a warehouse MERGE, if that clearly reduces the bytes scanned. The window need only cover
 * resends, because any other duplicate, such as a replayed one, keeps its event time.
 */
export function findShorterMerge(plan: Plan): Suggestion | undefined {
  const seconds = quantity(plan.profile, 'producer.upstreamHorizon');
  if (!seconds || !plan.figures.has('warehouse.mergeBytes')) return undefined;
  const context = contextOf(plan.profile);
  if (!limitsResends(context)) return undefined;
  const window = chooseWindow(context, [{ id: 'upstream', seconds }]);
  const [bytes = 0, longer = 0] = [context.value('warehouse.mergeBytes'), context.value('window.configured')];
  return (bytes * window) / longer <= clearlyBelow(bytes, 'size')
    ? suggestValues(plan, { 'inbox.window': window }, false)
    : undefined;
}

import { hasStableEventTime } from '../delivery/resends.ts';
import { nameChoice } from '../designs/choices.ts';
import {
  type Design,
  dropsKeyPartitions,
  findKeyTable,
  hasPartitionedInbox,
  hasTable,
  listOwnTables,
} from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import { findKeyPlace } from '../designs/key-place.ts';
import { evaluateProfile } from '../evaluation/evaluation.ts';
import { configureFor } from '../recommend/decision.ts';
import { restate } from '../recommend/restate.ts';
import { estimateBill } from '../recommend/price.ts';
import { type Headline, headlineIds } from '../results/headline.ts';
import type { Plan } from '../results/plan.ts';
import type { Miss } from '../results/summary.ts';
import { createRuleContext, type RuleContext } from '../rules/rule.ts';
import { partitionLength } from '../tables/inbox.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import { findResources, measureDesign } from './design-headline.ts';
import type { Expenses } from './expense.ts';
import { findExpiry, listMisses, measureReach, type Reach } from './misses.ts';
import { plan as planProfile, unprinted } from './plan.ts';

/** A design with its headline figures: one row of the summary's table of designs. */
export interface ComparedDesign extends Expenses {
  readonly design: Design;
  /** The plan from which the figures come: that of the profile as stated, or with its fixes applied. */
  readonly plan: Plan;
  /** Short enough for a table, and without the window. */
  readonly name: string;
  readonly figures: Headline;
  /** The duplicates that the design lets through, and its other flaws. */
  readonly misses: readonly Miss[];
  /** The duplicates that would be missed after the window, even if no known delay is that long. */
  readonly expiry: Miss | undefined;
  /** How late a replay and a resend can arrive and still be detected. */
  readonly reach: Reach;
  /** Whether its figures include a fix. */
  readonly isFixed: boolean;
  readonly isRecommended: boolean;
  /** Whether the user stated this design. */
  readonly isOwn: boolean;
  /** The row is the probabilistic filter that the service has in place of this design's keys. */
  readonly isFilter?: true;
  /** The row is an inbox with a shorter window than the planner chose. */
  readonly isShortened?: true;
  /** Seconds per partition of a time-partitioned inbox. */
  readonly interval: number | undefined;
  /** The inputs, besides the design and the interval, that give it these figures. */
  readonly values?: Readonly<Record<string, number>>;
}

export const isPartitioned = ({ design }: Pick<ComparedDesign, 'design'>): boolean => hasPartitionedInbox(design);

/**
 * Whether the design detects a resend only in the time partition of its event time, and the profile does not say that a
 * resend keeps the original's event time.
 */
export const needsEventTime = ({ design, plan: { profile } }: ComparedDesign): boolean =>
  dropsKeyPartitions(profile, design) && !hasStableEventTime(profile);

function nameRow(design: Design, figures: Headline): string {
  if (hasTable(design, 'offsets') && findKeyTable(design) === undefined)
    return design.components === undefined ? `${design.name} alone` : `offsets + ${design.components[0]?.name}`;
  if (listOwnTables(design).length > 0 || design.hasUniqueRow) return figures.design;
  return hasDedupTable(design) ? 'state store' : (design.briefName ?? design.name);
}

/** One version of a plan: for the profile as stated, or with its fixes applied (`isFixed`). */
export interface Side {
  readonly plan: Plan;
  readonly context: RuleContext;
  readonly isFixed: boolean;
}

export function createSide(plan: Plan, isFixed: boolean): Side {
  const { profile } = plan;
  return { plan, context: createRuleContext(profile, evaluateProfile(profile).read), isFixed };
}

export function measureRow({ plan, context, isFixed }: Side, design: Design): ComparedDesign {
  const figures = measureDesign(plan, design);
  const misses = listMisses(plan, context, design);
  return {
    design,
    plan,
    name: nameRow(design, figures),
    figures,
    shards: findResources(plan, design)?.shards ?? 1,
    interval: findResources(plan, design)?.partitionInterval,
    isStateless: design.tables.length === 0 && findKeyPlace(plan.profile, design) === undefined,
    misses,
    expiry: findExpiry(context, design, figures, misses),
    reach: measureReach(context, design, figures),
    isFixed,
    isRecommended: false,
    isOwn: false,
  };
}

/** The monthly bill of a row: at the profile's prices, or else at the AWS list prices. Undefined if it has none. */
export function estimateRowBill({ plan, design, figures }: ComparedDesign): number | undefined {
  if (figures.bill !== undefined) return figures.bill.value;
  if (design.tables.length === 0 && findKeyPlace(plan.profile, design) !== undefined) return undefined;
  const bill = estimateBill(configureFor(plan.profile, design).context, design);
  return bill === Infinity ? undefined : bill;
}

/** Plans again with these input values, and returns the row of the same design with its new figures. */
export function measureWith(row: ComparedDesign, values: NonNullable<ComparedDesign['values']>): ComparedDesign {
  const { design, plan, isFixed, isOwn, isRecommended } = row;
  // A stated design keeps its default interval, so that of a recommended inbox with these values is stated too.
  const changed = restate(plan.profile, values);
  const interval = isPartitioned(row) && partitionLength(configureFor(changed, design).context.profile);
  const layout = { design: nameChoice(design), ...(interval && { [intervalInput]: interval }) };
  const planned = planProfile(restate(changed, layout), unprinted);
  const measured = measureRow(createSide(planned, isFixed), design);
  // Remove the metric ids from the figures. A report would look them up in the original plan, where their values
  // differ.
  const figures = { ...measured.figures };
  for (const id of headlineIds) if (figures[id] !== undefined) figures[id] = { ...figures[id], metrics: [] };
  return { ...row, ...measured, figures, isOwn, isRecommended, values: { ...row.values, ...values } };
}

import { printEstimate } from '../../units/index.ts';
import { type Check, isExceeded, makesInfeasible } from '../capacity/check.ts';
import { listChecks } from '../capacity/checks.ts';
import { holdsEffect, sizeLoadAtLimit } from '../capacity/load.ts';
import { statesDatabase } from '../capacity/machines.ts';
import { canRaise, countDelivered, findLargestBatch, findUsualBatch } from '../capacity/remedies.ts';
import { isCall } from '../delivery/effects.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { type Design, type DesignContext, hasTable } from '../designs/design.ts';
import { findKeyPlace } from '../designs/key-place.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { flag, isOpen, type Profile, quantity, type Values, withValues } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import { countShards } from '../tables/load-settings.ts';
import { chooseDesigns } from './choice.ts';
import { clearlyBelow } from './clear-saving.ts';
import { recountPartitions } from './partitions.ts';
import { batchFactors, bytesPerWriteUnit, leastRateToBatch, mostShards } from './thresholds.ts';

export const batchInput = 'inbox.messagesPerTransaction';
export const shardInput = 'provision.shards';

/** The batch size and the shards that a load needs. */
export interface Scale {
  readonly values: Values;
  /** Why each value is needed, by input path. Each text is a template with `{id}` placeholders. */
  readonly reasons: Readonly<Record<string, string>>;
}

/** One batch size and shard count, with the design that they lead to. */
interface Trial {
  readonly batch: number;
  readonly shards: number;
  readonly context: DesignContext;
  readonly design: Design;
  /** The exceeded checks that a batch or shards can relieve, the failures first. */
  readonly exceeded: readonly Check[];
  /** 0 if none is exceeded. A failure weighs more than all warnings. */
  readonly penalty: number;
}

const isScalable = ({ raisedBy }: Check): boolean => raisedBy.includes(batchInput) || raisedBy.includes(shardInput);

function judge(context: DesignContext, design: Design, batch: number, shards: number): Trial {
  const { profile } = context;
  const checks = listChecks(profile, design).filter(isScalable);
  const near = checks.filter((check) => isExceeded(context, check));
  const failed = near.filter((check) => makesInfeasible(context, check));
  const exceeded = [...new Set([...failed, ...near])];
  return { batch, shards, context, design, exceeded, penalty: checks.length * failed.length + exceeded.length };
}

const listValues = ({ batch, shards }: Pick<Trial, 'batch' | 'shards'>): Values => ({
  ...(batch > 1 && { [batchInput]: batch }),
  ...(shards > 1 && { [shardInput]: shards }),
});

type TryScale = (batch: number, shards: number) => Trial;

/** Only a transaction can hold several messages. */
const canBatch = ({ profile }: Pick<DesignContext, 'profile'>, design: Design): boolean =>
  holdsEffect(profile) &&
  flag(profile, 'effect.transactional') === true &&
  !isCall(profile) &&
  !hasTable(design, 'claims');

/** The sizes to try, up to what the source delivers at once and the store commits at once. */
function listBatches({ profile }: Pick<DesignContext, 'profile'>): readonly number[] {
  if (!isOpen(profile, batchInput) || !canRaise(profile, batchInput)) return [];
  const most = Math.floor(Math.min(findLargestBatch(profile), countDelivered(profile)));
  const sizes = batchFactors.map((factor) => Math.min(most, factor * findUsualBatch(profile)));
  return [...new Set(sizes)].filter((size) => size > 1);
}

/** The usual batch, or twice the present one if that is more. Undefined if the handler cannot commit a larger one. */
export function findLargerBatch(profile: Profile, design: Design): number | undefined {
  const [now, usual] = [quantity(profile, batchInput) ?? 1, findUsualBatch(profile)];
  const batch = Math.floor(Math.min(now < usual ? usual : 2 * now, findLargestBatch(profile), countDelivered(profile)));
  return canBatch({ profile }, design) && canRaise(profile, batchInput) && now < batch ? batch : undefined;
}

/**
 * Inputs that describe a server that the user already has. If one is set, the planner does not add shards by itself,
 * and only proposes them as a fix.
 */
const serverInputs = ['inbox.memory', 'inbox.freeDisk', 'cost.existing.instance', 'cost.existing.storage'] as const;

const describesServer = (profile: Profile): boolean =>
  statesDatabase(profile) || serverInputs.some((path) => !isOpen(profile, path));

const canShard = (profile: Profile): boolean => isOpen(profile, shardInput) && !describesServer(profile);

/** The inputs that the planner could have raised for this design, and has left at 1. */
export function listUnitScale(profile: Profile, design: Design): readonly string[] {
  if (publishesOnly(profile)) return [];
  const raised = new Set(listChecks(profile, design).flatMap(({ raisedBy }) => raisedBy));
  const mayBatch =
    (raised.has(batchInput) || design.tables.length > 0) &&
    canBatch({ profile }, design) &&
    listBatches({ profile }).length > 0;
  const mayShard = raised.has(shardInput) && canShard(profile) && findKeyPlace(profile, design) !== 'state-store';
  return [
    ...(mayBatch && quantity(profile, batchInput) === 1 ? [batchInput] : []),
    ...(mayShard && countShards(profile) === 1 ? [shardInput] : []),
  ];
}

const needsShards = ({ exceeded }: Trial): boolean => exceeded.some(({ raisedBy }) => raisedBy.includes(shardInput));

/** Whether this design needs more shards than it has, and the planner may add them. */
export const wantsShards = (context: DesignContext, design: Design): boolean =>
  canShard(context.profile) && needsShards(judge(context, design, 1, 1));

/** The trial with the smallest power of two up to `most` that is enough, if there is one. */
function addShards(tryScale: TryScale, unsharded: Trial, most: number): Trial {
  if (most < 2 || !canShard(unsharded.context.profile) || !needsShards(unsharded)) return unsharded;
  let [tooFew, enough] = [1, tryScale(unsharded.batch, most)];
  if (needsShards(enough)) return unsharded;
  while (enough.shards > 2 * tooFew) {
    const trial = tryScale(unsharded.batch, 2 ** Math.round(Math.log2(tooFew * enough.shards) / 2));
    if (needsShards(trial)) tooFew = trial.shards;
    else enough = trial;
  }
  return enough;
}

/** Searches for the trial with the fewest exceeded checks, then the fewest shards, then the smallest batch. */
function relieve(tryScale: TryScale, start: Trial): Trial {
  const trials = [start];
  for (const batch of canBatch(start.context, start.design) ? listBatches(start.context) : []) {
    const trial = tryScale(batch, 1);
    if (trial.penalty === 0) return trial;
    trials.push(trial);
  }
  let best = start;
  for (const unsharded of trials) {
    // Once the checks pass, only fewer shards are an improvement.
    const trial = addShards(tryScale, unsharded, best.penalty === 0 ? best.shards / 2 : mostShards);
    if ((trial.penalty - best.penalty || trial.shards - best.shards) < 0) best = trial;
  }
  return best;
}

export const isBusy = ({ value }: Pick<DesignContext, 'value'>): boolean =>
  (value('traffic.peakPerSecond') ?? 0) > leastRateToBatch;

/**
 * The clear disadvantage of not batching, as a clause such as `needs much more CPU`. Only amounts that are proportional
 * to the throughput are compared. The size and price of a database server are not proportional, so a batch that
 * depended on them would come and go as the load rises.
 */
function describeSaving(single: Trial, batched: Trial): string | undefined {
  const { profile } = single.context;
  const { load, medium } = storeOf(profile);
  const before = sizeLoadAtLimit(single.context, single.design).read;
  const after = sizeLoadAtLimit(batched.context, batched.design).read;
  const saves = (measure: (read: typeof before) => number): boolean => measure(after) < clearlyBelow(measure(before));
  if (load !== undefined) return saves((read) => read('provision.vcpus')) ? 'needs much more CPU' : undefined;
  if (medium === 'items')
    return saves((read) => read('provision.writeUnits') + read('provision.dataBytes') / bytesPerWriteUnit)
      ? 'costs clearly more'
      : undefined;
  // If the batch leads to a design that stores less, the reason is still the writes: without a batch, that design
  // writes too much to be selected.
  const isSmaller = saves((read) => read('provision.dataBytes'));
  return isSmaller || saves((read) => read('provision.writesPerSecond')) ? 'needs many more writes' : undefined;
}

const countAssumedPartitions = ({ context, design }: Trial): number => recountPartitions(context.profile, design);

const describeFewerPartitions = (single: Trial, batched: Trial): string | undefined =>
  countAssumedPartitions(batched) < clearlyBelow(countAssumedPartitions(single)) ? 'needs more partitions' : undefined;

/**
 * Whether the batched trial exceeds a limit that the unbatched trial does not. The two can select different designs.
 * All checks of the unbatched design are searched, because its `exceeded` omits a quota that no batch can relieve.
 */
const addsProblem = ({ context, design }: Trial, batched: Trial): boolean =>
  batched.exceeded.some(
    ({ rule }) =>
      !listChecks(context.profile, design).some((check) => check.rule === rule && isExceeded(context, check)),
  );

/** Adds a batch that no capacity check requires, if it clearly saves resources. The shard count stays the same. */
function findSaving(
  tryScale: TryScale,
  single: Trial,
): { readonly batched: Trial; readonly reason: string } | undefined {
  const { context, design } = single;
  const [batch] = single.batch === 1 && isBusy(context) && canBatch(context, design) ? listBatches(context) : [];
  if (batch === undefined) return undefined;
  const batched = tryScale(batch, single.shards);
  const isWorse = batched.penalty > single.penalty && addsProblem(single, batched);
  const saving = isWorse ? undefined : (describeSaving(single, batched) ?? describeFewerPartitions(single, batched));
  if (saving === undefined) return undefined;
  return { batched, reason: `At this load, a commit for each message ${saving}.` };
}

/**
 * The problem of a trial that has no batch or no shards, as a clause. The throughput limits of stored offsets
 * (`{position.*}`) are filled in here, because the final plan has different values for them.
 */
function describeLack({ context, exceeded }: Trial, input: typeof batchInput | typeof shardInput): string {
  const check = exceeded.find(({ raisedBy }) => raisedBy.includes(input)) ?? exceeded[0];
  if (check === undefined) return 'the load does not fit';
  const problem = (check.briefProblem ?? check.problem(context)).replaceAll(
    /\{(position\.\w+)\}/g,
    (_match, id: string) => printEstimate(context.value(id) ?? Number.NaN, 'msg/s'),
  );
  return check.rule === 'store.near-capacity' ? `too little headroom is left: ${problem}` : problem;
}

/**
 * A batch and shards where a check needs them, or a batch where it saves much. Undefined if the plan needs neither.
 * @param choose selects the design again for each batch size and shard count
 */
export function chooseScale(context: DesignContext, design: Design, choose = chooseDesigns): Scale | undefined {
  const tryScale: TryScale = (batch, shards) => {
    const scaled = contextOf(withValues(context.profile, listValues({ batch, shards }), 'default'));
    return judge(scaled, choose(scaled).selected, batch, shards);
  };
  const start = judge(context, design, 1, 1);
  const needed = start.penalty === 0 ? start : relieve(tryScale, start);
  const saving = findSaving(tryScale, needed);
  const best = saving?.batched ?? needed;
  if (best === start) return undefined;
  const hasBoth = best.batch > 1 && best.shards > 1;
  const unbatched = hasBoth ? tryScale(1, best.shards) : start;
  const unsharded = hasBoth ? tryScale(best.batch, 1) : start;
  return {
    values: listValues(best),
    reasons: {
      [batchInput]: saving?.reason ?? `Without a batch, ${describeLack(unbatched, batchInput)}.`,
      [shardInput]: `On one node, ${describeLack(unsharded, shardInput)}.`,
    },
  };
}

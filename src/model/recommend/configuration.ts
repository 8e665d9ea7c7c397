import { findPricedService, runsStore } from '../cost/services.ts';
import { publishesOnly } from '../delivery/relay.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { contextOf, evaluateProfile, type Evaluation } from '../evaluation/evaluation.ts';
import { constants } from '../formula/constants.ts';
import { isDefault, isOpen, isStated, type Profile, text, type Values, withValues } from '../inputs/profile.ts';
import { addJobIndexes } from '../tables/cleanup-index.ts';
import { usesMeasuredSize } from '../tables/row-size-basis.ts';
import { chooseDesigns, recommendDesign, selectOnly, type DesignChoice } from './choice.ts';
import { fitToServer } from './fitting-window.ts';
import { countPartitions, partitionInput } from './partitions.ts';
import { growCounts, resetCounts } from './preset-counts.ts';
import { dropConsumer } from './producer.ts';
import { batchInput, type Scale, shardInput } from './scale.ts';
import { followsWindow, shareWindow, dedupTableWindowPath, unshareWindow } from '../tables/shared-window.ts';

/** A profile with the planner's choices in it, evaluated. Everything that follows reads this one configuration. */
export interface Configuration {
  readonly evaluation: Evaluation;
  readonly context: DesignContext;
  readonly choice: DesignChoice;
  readonly scale?: Scale | undefined;
}

const unchosen: Values = {
  [batchInput]: 1,
  [shardInput]: undefined,
  [dedupTableWindowPath]: undefined,
  [partitionInput]: 1,
  'inbox.window': constants.usualWindow.value,
};

/** The profile of a plan holds its choices as defaults. They are made anew, because other inputs may have changed. */
export function reopen(profile: Profile): Profile {
  if (publishesOnly(profile)) return narrowToProducer(profile);
  const earlier = Object.entries(unchosen).filter(
    ([path, value]) => isDefault(profile, path) && profile.inputs.get(path)?.value !== value,
  );
  const open = earlier.length === 0 ? profile : withValues(profile, Object.fromEntries(earlier), 'default');
  return shareWindow(resetCounts(open));
}

type Choose = typeof chooseDesigns;

function evaluate(profile: Profile, choose: Choose): Configuration {
  const evaluation = evaluateProfile(profile);
  const context = contextOf(profile, evaluation.read);
  return { evaluation, context, choice: choose(context) };
}

/**
 * The windows and the claim expiry are formulas, and the cleanup method is part of the design, so only the batch, the
 * shards and the fit to a stated server need a search.
 */
function complete(open: Configuration, choose: Choose): Configuration {
  const { profile } = open.context;
  const scale = fitToServer(open.context, open.choice.selected, choose);
  const window = open.evaluation.read('window.configured');
  const isLonger = isOpen(profile, 'inbox.window') && window !== constants.usualWindow.value;
  if (scale === undefined && !isLonger) return open;
  const values = { ...scale?.values, ...(isLonger && { 'inbox.window': window }) };
  return { ...evaluate(withValues(profile, values, 'default'), choose), scale };
}

/** Chooses or assumes what the profile leaves open. */
export function configure(stated: Profile): Configuration {
  const open = reopen(stated);
  if (!followsWindow(open)) return configureOpen(open);
  const { choice } = configureOpen(unshareWindow(open));
  return configureBy(open, () => choice);
}

function configureOpen(stated: Profile): Configuration {
  const own = configureBy(stated, chooseDesigns);
  if (own.choice.stated === undefined) return own;
  // A batch or shards can decide between designs, so those of the user's design must not.
  const { recommended } = configureBy(stated, (context) => selectOnly(recommendDesign(context))).choice;
  return { ...own, choice: { ...own.choice, recommended } };
}

/** The same for one design, whether or not the planner would select it. */
export const configureFor = (profile: Profile, design: Design): Configuration =>
  configureBy(reopen(profile), () => selectOnly(design));

/** A batch comes before more partitions than a preset has, so its counts grow last. */
function configureBy(stated: Profile, choose: Choose): Configuration {
  const configured = chooseValues(stated, choose);
  const grown = growCounts(configured.context, configured.choice.selected);
  return grown === undefined ? configured : { ...evaluate(grown, choose), scale: configured.scale };
}

function chooseValues(stated: Profile, choose: Choose): Configuration {
  const withPartitions = ({ context }: Configuration, count: number): Configuration =>
    evaluate(withValues(context.profile, { [partitionInput]: count }, 'default'), choose);
  const open = evaluate(stated, choose);
  if (publishesOnly(open.context.profile)) return open;
  const most = countPartitions(open.context, open.choice.selected);
  if (most === 1) return complete(open, choose);
  const completed = complete(withPartitions(open, most), choose);
  if (completed.scale === undefined) return completed;
  // A batch that the load needs anyway also saves partitions.
  const single = withPartitions(completed, 1);
  return {
    ...withPartitions(single, countPartitions(single.context, completed.choice.selected)),
    scale: completed.scale,
  };
}

/** A value can select another variant of a system, as exactly-once in Kafka Streams brings a shorter commit interval. */
function selectDefaults(profile: Profile, values: Values): Profile {
  const selected = (profile.variants ?? [])
    .filter(({ when, input }) => when.is.some((word) => word === values[when.path]) && !isStated(profile, input.path))
    .map(({ input }) => [input.path, input] as const);
  return selected.length === 0 ? profile : { ...profile, inputs: new Map([...profile.inputs, ...selected]) };
}

const estimateRow = (profile: Profile): number => evaluateProfile(profile).read('inbox.leanBytesPerRow');

/** The profile with these values, and with the index of a cleanup job that they add. */
export function restate(stated: Profile, values: Values): Profile {
  const changed = applyValues(stated, values);
  const indexed = addJobIndexes(stated, changed);
  if (indexed === changed || !usesMeasuredSize(changed)) return indexed;
  const added = estimateRow(indexed) - estimateRow(changed);
  return added > 0 ? { ...indexed, addedBytesPerRow: added } : indexed;
}

/** Keys in another store have a price only if a named service or provider runs it. */
function applyValues(stated: Profile, values: Values): Profile {
  const profile = selectDefaults(stated, values);
  const { pricing, ...unpriced } = profile;
  const store = values['inbox.store'];
  if (typeof store !== 'string' || pricing === undefined) return withValues(profile, values);
  const service = findPricedService(pricing, store);
  return service === undefined
    ? withValues(unpriced, { ...values, 'cost.service': undefined })
    : withValues({ ...profile, pricing: { ...pricing, service } }, values);
}

/** The producer alone. Its database has a price only if a named service or provider runs it. */
export function narrowToProducer(stated: Profile): Profile {
  const profile = dropConsumer(stated);
  const [store, service] = [text(profile, 'outbox.store'), profile.pricing?.service];
  return store === undefined || service === undefined || runsStore(service, store)
    ? profile
    : restate(profile, { 'inbox.store': store });
}

/** Plans again with these values, as if the user had stated them. */
export const reconfigure = (profile: Profile, values: Values): Configuration => configure(restate(profile, values));

// Changes a profile so that it can be decided again: removes the planner's earlier choices, or states other values.
import { SECONDS } from '../../units/index.ts';
import { findPricedService, runsStore } from '../cost/services.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { evaluateProfile } from '../evaluation/evaluation.ts';
import { constants } from '../formula/constants.ts';
import { isDefault, isStated, type Profile, text, type Values, withValues } from '../inputs/profile.ts';
import { addJobIndexes } from '../tables/cleanup-index.ts';
import { usesMeasuredSize } from '../tables/row-size-basis.ts';
import { shareWindow } from '../tables/shared-window.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import { partitionInput } from './partitions.ts';
import { resetCounts } from './preset-counts.ts';
import { dropConsumer } from './producer.ts';
import { batchInput, shardInput } from './scale.ts';

/** The inputs that the planner may choose, with the values that they have before it does. */
const unchosen: Values = {
  [batchInput]: 1,
  [shardInput]: undefined,
  [intervalInput]: SECONDS.day,
  [partitionInput]: 1,
  'inbox.window': constants.usualWindow.value,
};

/**
 * Resets the values that an earlier plan chose, which its profile stores as defaults. They must be chosen again,
 * because other inputs may have changed.
 */
export function reopen(profile: Profile): Profile {
  if (publishesOnly(profile)) return narrowToProducer(profile);
  const earlier = Object.entries(unchosen).filter(
    ([path, value]) => isDefault(profile, path) && profile.inputs.get(path)?.value !== value,
  );
  const open = earlier.length === 0 ? profile : withValues(profile, Object.fromEntries(earlier), 'default');
  return shareWindow(resetCounts(open.challenger === undefined ? open : { ...open, challenger: undefined }));
}

/**
 * Applies the system defaults that depend on the new `values`, except to stated inputs. For example, enabling
 * exactly-once in Kafka Streams shortens its default commit interval.
 */
function selectDefaults(profile: Profile, values: Values): Profile {
  const selected = (profile.variants ?? [])
    .filter(({ when, input }) => when.is.some((word) => word === values[when.path]) && !isStated(profile, input.path))
    .map(({ input }) => [input.path, input] as const);
  return selected.length === 0 ? profile : { ...profile, inputs: new Map([...profile.inputs, ...selected]) };
}

const estimateRow = (profile: Profile): number => evaluateProfile(profile).read('inbox.leanBytesPerRow');

/** The profile with these values stated. If they add a cleanup job, the index that the job needs is added too. */
export function restate(stated: Profile, values: Values): Profile {
  const changed = applyValues(stated, values);
  const indexed = addJobIndexes(stated, changed);
  if (indexed === changed || !usesMeasuredSize(changed)) return indexed;
  const added = estimateRow(indexed) - estimateRow(changed);
  return added > 0 ? { ...indexed, addedBytesPerRow: added } : indexed;
}

/**
 * Sets the values. If they change the dedup store, prices switch to a cloud service that runs the new store, or are
 * removed if the profile names no such service or provider.
 */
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

/**
 * The profile without its consumer. Prices are kept only if the named cloud service or provider runs the outbox's
 * database.
 */
export function narrowToProducer(stated: Profile): Profile {
  const profile = dropConsumer(stated);
  const [store, service] = [text(profile, 'outbox.store'), profile.pricing?.service];
  return store === undefined || service === undefined || runsStore(service, store)
    ? profile
    : restate(profile, { 'inbox.store': store });
}

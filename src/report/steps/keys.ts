// The steps on the dedup key: who creates it, and where it is stored.
import {
  adviseKey,
  countShards,
  describeShards,
  type Design,
  dropsKeyPartitions,
  findKeyTable,
  findRequirements,
  findResources,
  hasSeparateKeys,
  hasTable,
  idempotentProducer,
  type Plan,
  readsKafka,
  storeName,
  storeOf,
} from '../../model/index.ts';
import { findOwningLibrary, flag, hasTrait, namePartition, type Profile, quantity } from '../../model/inputs.ts';
import { SECONDS } from '../../units/index.ts';
import { type Step, type Template, writeStep } from './step.ts';

export const nameKey = (profile: Profile): string =>
  hasTrait(profile, 'source', 'answers-callers') ? "the request's idempotency key" : "the event's id";

const needsKey = (plan: Plan, { key }: Design): boolean =>
  findRequirements(plan, key).some(
    ({ id, kind, inputs }) => kind === 'condition' && (inputs.includes('practices.key') || id === 'effect-has-a-key'),
  );

function describeResend({ profile }: Plan, design: Design): Template {
  // A sender that pushes is somebody else's code.
  if (flag(profile, 'source.pushes') === true) return undefined;
  const hasTime = dropsKeyPartitions(profile, design);
  if (!adviseKey(profile).isUnknown) return hasTime ? "Keep the event's time in a resend." : undefined;
  return `Retry until the broker confirms an event, and keep its unique id${hasTime ? ' and its time' : ''} in every resend.`;
}

function describeIdempotence({ profile }: Plan, { components }: Design): Template {
  if (components?.includes(idempotentProducer) !== true) return undefined;
  if (flag(profile, 'producer.idempotent')) return 'Keep idempotence on.';
  return readsKafka(profile) ? 'Set enable.idempotence=true.' : 'Enable the idempotent producer.';
}

const namePeriod = (seconds: number | undefined): string =>
  seconds === SECONDS.hour ? 'event hour' : seconds === SECONDS.day ? 'event day' : 'event time slot';

/** Where the key is unique. Another service that shared the keys would skip the events that this one has seen. */
function describePlace(plan: Plan, design: Design): Template {
  const { profile } = plan;
  const key = adviseKey(profile).isUnknown ? nameKey(profile) : 'the dedup key';
  if (findOwningLibrary(profile)) return undefined;
  if (design.hasUniqueRow)
    return storeOf(profile).rowId ? undefined : `Store ${key} in the inserted row, with a unique index.`;
  if (findKeyTable(design) === undefined)
    return adviseKey(profile).isUnknown ? `Use ${key} as the dedup key.` : undefined;
  if (storeOf(profile).medium === 'memory') return `Name each key after this service and ${key}.`;
  // Such a database keeps the keys among the user's data, as a requirement of its own says.
  if (hasTrait(profile, 'effect', 'holds-keys')) return `Make ${key} the primary key.`;
  if (!dropsKeyPartitions(profile, design)) return `Make ${key} the primary key, in this service's own table.`;
  const period = namePeriod(findResources(plan, design)?.partitionInterval);
  return `Make (${period}, event id) the primary key, in this service's own table. Take both from the payload.`;
}

/** Which id is the key, and then where it is stored. */
function describeKey(plan: Plan, design: Design): readonly Template[] {
  const { use, id, isUnknown, avoid } = adviseKey(plan.profile);
  const place = describePlace(plan, design);
  if (isUnknown) return [place, avoid];
  return [id === undefined ? `Dedup key: ${use}` : `As the dedup key, use ${id}.`, avoid, place];
}

function countHandlers({ profile }: Plan, design: Design): Template {
  const handlers = quantity(profile, 'workload.handlers') ?? 1;
  return handlers > 1 && findKeyTable(design) ? `Give each of the ${handlers} handlers its own keys.` : undefined;
}

/** Shards share no keys or offsets, so a duplicate must reach the shard of its original. */
function describeSharding(plan: Plan, design: Design): readonly Template[] {
  const { profile } = plan;
  const shards = findResources(plan, design)?.shards ?? (design.hasUniqueRow ? countShards(profile) : 1);
  if (shards === 1) return [];
  const isScripted = storeOf(profile).scripts === true && hasTable(design, 'keys') && !hasSeparateKeys(profile, design);
  const routed = hasTable(design, 'offsets')
    ? `all records of a ${namePartition(profile)}, and every duplicate of them,`
    : 'a message and every duplicate of it';
  return [
    describeShards(shards, storeName(profile)),
    `Send ${routed} to the same shard.`,
    isScripted ? 'Give the key and your data the same hash tag, because a script runs on one shard.' : undefined,
  ];
}

export function listKeySteps(plan: Plan, design: Design): readonly Step[] {
  const hasKey = needsKey(plan, design);
  const owner = findKeyTable(design) || design.hasUniqueRow ? 'table' : 'handler';
  const relay =
    hasTable(design, 'outbox') && design.tables.length > 1
      ? 'Commit each event with its business change, and let the relay mark it only after publishing it.'
      : undefined;
  return [
    ...(hasKey ? writeStep(plan, 'producer', describeResend(plan, design)) : []),
    ...writeStep(plan, 'producer', describeIdempotence(plan, design)),
    ...writeStep(plan, 'producer', relay),
    ...(hasKey ? writeStep(plan, owner, ...describeKey(plan, design)) : []),
    ...writeStep(plan, 'table', countHandlers(plan, design)),
    ...writeStep(plan, 'table', ...describeSharding(plan, design)),
  ];
}

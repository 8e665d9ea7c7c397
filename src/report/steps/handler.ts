// The steps of the code that applies one message.
import { describeWait } from '../../ddl/replies.ts';
import {
  contextOf,
  countBatch,
  describeBatch,
  type Design,
  findKeyPlace,
  findResources,
  hasDedupTable,
  hasSeparateKeys,
  hasTable,
  limitsResends,
  listInstructions,
  nameEffect,
  type Plan,
  publishesOnly,
  reliesOnWindow,
  scriptsOffsets,
  storeName,
  storeOf,
  writesAfterCall,
} from '../../model/index.ts';
import { findOwningLibrary, hasTrait, isOpen, type Profile, quantity } from '../../model/inputs.ts';
import { listSecondEffectSteps } from './second-effect.ts';
import { type Step, type Template, writeStep } from './step.ts';

/** In PostgreSQL, a duplicate key error would abort the transaction. */
const phraseInsert = (profile: Profile): string =>
  storeOf(profile).id === 'postgres' ? 'with ON CONFLICT DO NOTHING' : 'unless it exists';

/** A key that outlasted a failed write would make the retry look like a duplicate. */
const describeSeparateKey = (profile: Profile): string =>
  `Record the id in ${storeName(profile)} unless it exists, and apply the message only if it was new. Delete the id again if that fails.`;

const checkFirst =
  'Run one script per message. It cannot roll back, so first check your input and every key that you will change';

function describeResponse(profile: Profile): Template {
  if (!hasTrait(profile, 'source', 'answers-callers')) return undefined;
  return quantity(profile, 'inbox.responseSize') === 0
    ? 'For a duplicate, rebuild the first response from your data.'
    : 'Store the response with the key, and return it for a duplicate.';
}

function describeInbox(profile: Profile, design: Design): string {
  if (hasSeparateKeys(profile, design)) return describeSeparateKey(profile);
  return storeOf(profile).scripts === true
    ? `${checkFirst}. Stop if the id exists. Then make your writes, and set the id last.`
    : `In one transaction: insert the id ${phraseInsert(profile)}, and make your writes only if it was new.`;
}

function describeOffsets(profile: Profile, design: Design): readonly Template[] {
  const isSeparate = hasSeparateKeys(profile, design);
  const hasIds = hasDedupTable(design) && !isSeparate;
  const ofKeys = isSeparate ? describeSeparateKey(profile) : undefined;
  if (scriptsOffsets(profile, design)) {
    const writes = hasIds ? 'Unless the id exists, make your writes and then set the id.' : 'Then make your writes.';
    return [
      `${checkFirst}. Stop unless the stored offset is that of the previous record. ${writes} Set the offset last.`,
      ofKeys,
    ];
  }
  const writes = hasIds
    ? `insert the id ${phraseInsert(profile)}; make your writes only if it was new`
    : 'make your writes';
  return [
    `In one transaction: update the offset, and roll back unless it was that of the previous record; ${writes}.`,
    ofKeys,
  ];
}

function describeUniqueRow(profile: Profile): string {
  const { rowId, id } = storeOf(profile);
  if (rowId !== undefined) return rowId;
  return id === 'postgres'
    ? 'Insert the row with ON CONFLICT DO NOTHING on that index.'
    : 'Skip the event if that index rejects the row, but after no other error.';
}

/** Whether the design writes to a warehouse with a MERGE that has to read only the keys of one dedup window. */
export const boundsMerge = ({ profile, figures }: Plan, design: Design): boolean =>
  figures.has('warehouse.mergeBytes') && findKeyPlace(profile, design) === 'written-row';

/** What the handler does with a message, for every design without claims. */
function describeHandler(plan: Plan, design: Design): readonly Template[] {
  const { profile } = plan;
  if (hasTable(design, 'offsets')) return describeOffsets(profile, design);
  if (hasTable(design, 'keys')) return [describeInbox(profile, design), describeResponse(profile)];
  if (design.hasUniqueRow) return [describeUniqueRow(profile)];
  // One bound is safe for both live batches and replays. With stable event times, the design gives a cheaper one.
  if (boundsMerge(plan, design) && limitsResends(contextOf(profile)))
    return [
      profile.systems?.effect?.upsert,
      "Partition or cluster the target by event time. Limit each MERGE to the target rows that are at most {window.configured} older than the batch's oldest event.",
    ];
  return listInstructions(contextOf(profile), design);
}

function listClaimSteps(plan: Plan, second: readonly Step[]): readonly Step[] {
  const { profile, figures } = plan;
  const effect = nameEffect(profile);
  const [wait] = describeWait(plan, Math.ceil(figures.get('claim.expiry')?.value ?? 0));
  const write = (...sentences: readonly Template[]): readonly Step[] => writeStep(plan, 'handler', ...sentences);
  return [
    ...write(
      `Before the ${effect}, claim the id in ${storeName(profile)} atomically, with a random token, or take over an expired claim.`,
      "Skip a completed event. Finish within the claim's {claim.expiry}.",
      effect === 'publish' ? 'Put the id in the output, so that its consumers can deduplicate.' : undefined,
    ),
    ...second,
    // A write after the call completes the claim.
    ...(writesAfterCall(profile) ? [] : write(`After the ${effect}, complete the claim if it still has your token.`)),
    ...write(`Release the claim only if the ${effect} has certainly failed, and so not after a timeout.`),
    ...writeStep(plan, 'consumer', 'If another worker holds the claim, retry only after it expires.', wait),
  ];
}

/** A provider forgets an idempotency key, and then makes a repeated call again. */
function describeLookup({ profile, figures }: Plan, design: Design): Template {
  if (!reliesOnWindow(design, 'keys.window')) return undefined;
  const call = figures.has('keys.window') ? 'older than {keys.window}' : 'whose key may have expired';
  const isNeeded = figures.has('keys.window') || design.guarantee?.(profile) === 'reconciled';
  return isNeeded ? `Before you repeat a call ${call}, look it up at the provider.` : undefined;
}

function describeBatching(plan: Plan, design: Design): readonly Template[] {
  // The profile has the batch of the selected design, and the planner chooses that of another.
  const isChosen = design.key !== plan.selected.key && isOpen(plan.profile, 'inbox.messagesPerTransaction');
  const batch = isChosen ? (findResources(plan, design)?.batch ?? 1) : countBatch(plan.profile, design);
  return batch > 1 ? [describeBatch(batch), 'Retry a failed batch one by one.'] : [];
}

function listOwnSteps(plan: Plan, design: Design): readonly Step[] {
  const { profile } = plan;
  const second = listSecondEffectSteps(plan, design);
  if (findOwningLibrary(profile, publishesOnly(profile) ? 'outbox' : 'inbox')) return second;
  if (hasTable(design, 'claims')) return listClaimSteps(plan, second);
  return [
    ...writeStep(plan, publishesOnly(profile) ? 'producer' : 'handler', ...describeHandler(plan, design)),
    ...second,
  ];
}

export const listHandlerSteps = (plan: Plan, design: Design): readonly Step[] => [
  ...listOwnSteps(plan, design),
  ...writeStep(plan, 'handler', describeLookup(plan, design)),
  ...writeStep(plan, 'handler', ...describeBatching(plan, design)),
];

import { printEstimate } from '../../units/index.ts';
import { findLaterCall, hasSecondEffect, keysLaterCall, nameEffect } from '../delivery/effects.ts';
import { type Design, hasTable, listConsumerOutbox, recognizesNewEvents } from '../designs/design.ts';
import { type Profile, quantity } from '../inputs/profile.ts';
import { writeJoinsCompletion } from '../stores/index.ts';
import { publishesThroughLibrary, scheduleCalls } from '../tables/consumer-outbox.ts';

const keyClause = " with the event's id as the idempotency key";
const forNewEvent = 'In the same transaction, and only for a new event,';

function describeWorkers(profile: Profile): readonly string[] {
  const window = keysLaterCall(profile) ? quantity(profile, 'effect.idempotencyKeyWindow') : undefined;
  const [key, deadline] =
    window === undefined ? ['', ''] : [keyClause, ` within the provider's ${printEstimate(window, 's')}`];
  return [
    `${forNewEvent} record the call in an outbox table.`,
    `Let workers take one row each, make the call${key}, and then mark the row.`,
    `Park a row for review after ${scheduleCalls(profile).attempts} attempts${deadline}.`,
  ];
}

function describeLaterWrite(profile: Profile, design: Design): readonly string[] {
  const call = nameEffect(profile);
  if (!hasTable(design, 'claims') && !hasTable(design, 'call-results')) return [`Write after the ${call}.`];
  const complete = hasTable(design, 'claims') ? 'complete the claim' : 'store the result';
  return writeJoinsCompletion(profile)
    ? [`After the ${call}, use one transaction: first ${complete}, and make your write only if that changed one row.`]
    : [`After the ${call}, make your write, and only then ${complete}.`];
}

/** What the handler does about its second effect under a design, as sentences. Empty if it has only one. */
export function describeSecondEffect(profile: Profile, design: Design): readonly string[] {
  if (!hasSecondEffect(profile)) return [];
  const call = findLaterCall(profile);
  if (call === undefined) return describeLaterWrite(profile, design);
  if (publishesThroughLibrary(profile) && recognizesNewEvents(design))
    return [`${forNewEvent} publish through the outbox of ${profile.library?.name}.`];
  if (listConsumerOutbox(profile, design).length === 0)
    return [
      `Write first, and ${call}${keysLaterCall(profile) ? keyClause : ''} before you ${hasTable(design, 'claims') ? 'complete the claim' : 'acknowledge the message'}.`,
    ];
  return call === 'call'
    ? describeWorkers(profile)
    : [
        `${forNewEvent} record the output in an outbox table.`,
        "Let one relay publish the rows in order, with the event's id, and mark each after the broker has confirmed it.",
      ];
}

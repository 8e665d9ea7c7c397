// The steps for a handler that makes a call or publishes, and also writes.
import {
  type Design,
  findLaterCall,
  hasSecondEffect,
  hasTable,
  keysLaterCall,
  listConsumerOutbox,
  nameEffect,
  type Plan,
  publishesThroughLibrary,
  recognizesNewEvents,
  scheduleCalls,
  writeJoinsCompletion,
} from '../../model/index.ts';
import type { Profile } from '../../model/inputs.ts';
import { type Step, writeStep } from './step.ts';

const phraseKey = (profile: Profile): string =>
  keysLaterCall(profile) ? " with the event's id as the idempotency key" : '';

function describeWorkers(profile: Profile): string {
  if (findLaterCall(profile) === 'publish')
    return "Let one relay publish the rows in order, with the event's id, and mark each after the broker has confirmed it.";
  const deadline = keysLaterCall(profile) ? ", which must end within the provider's {effect.idempotencyKeyWindow}" : '';
  return `Lease one row at a time, make the call${phraseKey(profile)}, and then mark the row. Retry it when the lease ends, and park it for review after ${scheduleCalls(profile).attempts} attempts${deadline}.`;
}

function describeLaterWrite(profile: Profile, design: Design): string {
  const call = nameEffect(profile);
  if (!hasTable(design, 'claims') && !hasTable(design, 'call-results')) return `Write after the ${call}.`;
  const complete = hasTable(design, 'claims')
    ? 'complete the claim if it still has your token'
    : 'store the result unless one exists';
  return writeJoinsCompletion(profile)
    ? `After the ${call}, in one transaction: ${complete}, and make your write only if that changed one row.`
    : `After the ${call}, make your write, and only then ${complete}.`;
}

export function listSecondEffectSteps(plan: Plan, design: Design): readonly Step[] {
  const { profile } = plan;
  if (!hasSecondEffect(profile)) return [];
  const write = (text: string): readonly Step[] => writeStep(plan, 'handler', text);
  const forNewEvent = 'In the same transaction, and only for a new event,';
  const call = findLaterCall(profile);
  if (call === undefined) return write(describeLaterWrite(profile, design));
  if (publishesThroughLibrary(profile) && recognizesNewEvents(design))
    return write(`${forNewEvent} publish through the outbox of ${profile.library?.name}.`);
  if (listConsumerOutbox(profile, design).length === 0) {
    const end = hasTable(design, 'claims') ? 'complete the claim' : 'acknowledge the message';
    return write(`Write first, and ${call}${phraseKey(profile)} before you ${end}.`);
  }
  return [
    ...write(`${forNewEvent} record the ${call === 'call' ? 'call' : 'output'} in an outbox table.`),
    ...writeStep(plan, 'worker', describeWorkers(profile)),
    ...writeStep(plan, 'cleanup', 'Delete an outbox row 1 d after it is marked, and never before.'),
  ];
}

import { readsKafka } from '../model/index.ts';
import { choice, flag, type Profile, quantity } from '../model/inputs.ts';

/** A sender of webhooks has no backlog that its receiver could ask about. */
export const hidesBacklog = (profile: Profile): boolean =>
  flag(profile, 'source.pushes') === true && quantity(profile, 'source.retention') === undefined;

export const highWatermarkNote =
  'Use Admin.listOffsets with its default isolation level, READ_UNCOMMITTED. Do not use consumer.endOffsets: with read_committed it stops at an open transaction, and keys would expire while their resends wait behind it.';

export const describeBacklogEnd = (profile: Profile): readonly string[] =>
  readsKafka(profile) ? [`Messages are waiting up to the high watermark. ${highWatermarkNote}`] : [];

/** The time from which cleanup counts the window back, where no stored offset gives it. */
export function describeProgress(profile: Profile): string {
  if (hidesBacklog(profile)) return "Pass the current time. The window must cover the sender's retries.";
  return [
    'Pass the publish time of the oldest message that any handler has yet to acknowledge. Pass the current time only if no message is waiting, or the keys of a backlog would expire. If you do not know, pass NULL: nothing expires.',
    ...describeBacklogEnd(profile),
    ...(choice(profile, 'source.kind') === 'queue' && profile.systems?.source === undefined
      ? ['A receiver of webhooks always passes the current time.']
      : []),
  ].join(' ');
}

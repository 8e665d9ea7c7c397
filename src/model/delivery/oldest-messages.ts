// How old a replayed or redriven message can be if the profile does not say. The planner chooses windows that cover
// these ages. A stated window is judged by the delays in `delays.ts`, because an operator can keep to a shorter limit.
import { constants } from '../formula/constants.ts';
import { cite } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { type DerivedInput, flag, isUnknown, isUnlimited, type Profile, quantity } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import { isQueue } from './deliveries.ts';
import { limit } from './redelivery.ts';

const day = constants.oneDay.value;

/** The inputs that `findOldestRecord` reads. */
export const oldestRecordPaths = ['source.kind', 'source.retention', 'source.segmentTime'] as const;

/** The metric `assumed.replay`, even if the profile limits replays. Undefined if it is not known. */
export function findOldestRecord(profile: Profile): number | undefined {
  const age =
    (quantity(profile, 'source.retention') ?? Number.NaN) + (quantity(profile, 'source.segmentTime') ?? Number.NaN);
  return Number.isNaN(age) ? undefined : Math.ceil(age / day) * day;
}

/** Whether failed messages may be kept for a redrive, and the profile does not say for how long. */
const hasOpenRedrive = (profile: Profile): boolean =>
  isQueue(profile) &&
  !hasTrait(profile, 'source', 'no-dead-letter-queue') &&
  flag(profile, 'source.deadLetters') !== false &&
  !profile.inputs.has('horizons.deadLetter') &&
  !profile.inputs.has('source.deadLetterRetention');

const redrivePaths = [
  'source.kind',
  'source.system',
  'source.deadLetters',
  'horizons.deadLetter',
  'source.deadLetterRetention',
  'source.deliveries',
] as const;

/** Whether the configuration files declare a queue without a redrive policy. */
const lacksRedrivePolicy = (profile: Profile): boolean =>
  isUnknown(profile, 'source.deliveries') && !isUnknown(profile, 'source.deadLetterRetention');

/** Whether the source may have dead letters, and nothing says how late they are redriven. A log has them only if stated. */
export const mayRedriveLate = (profile: Profile): boolean =>
  isQueue(profile)
    ? hasOpenRedrive(profile) && !(hasLongestRetention(profile) && lacksRedrivePolicy(profile))
    : flag(profile, 'source.deadLetters') === true &&
      !profile.inputs.has('horizons.deadLetter') &&
      !profile.inputs.has('source.deadLetterRetention');

const hasLongestRetention = (profile: Profile): boolean => hasTrait(profile, 'source', 'dead-letters-last-14-days');

const endlessPaths = ['horizons.replay', 'source.retentionBytes', 'source.retentionCount'] as const;

/** Whether a replay can be of any age, because the log deletes nothing and the profile does not limit replays. */
export const replaysWithoutEnd = (profile: Profile): boolean =>
  !isQueue(profile) &&
  isUnlimited(profile, 'source.retention') &&
  !endlessPaths.some((path) => profile.inputs.has(path));

export const oldestMessageInputs = {
  'replay.withoutEnd': {
    label: 'replay of a log that deletes nothing',
    unit: 's',
    note: 'Unbounded if the retention is unlimited and horizons.replay is not set. Otherwise absent.',
    from: ['source.kind', 'source.system', 'source.retention', ...endlessPaths],
    value: (profile) => (replaysWithoutEnd(profile) ? Infinity : Number.NaN),
  },
  'deadLetter.longestRetention': {
    label: 'longest dead-letter retention of the broker',
    unit: 's',
    note: '14 d if dead letters go to SQS, unless the profile limits redrives or the queue has no dead-letter queue.',
    from: redrivePaths,
    value: (profile) =>
      hasLongestRetention(profile) && hasOpenRedrive(profile) && !lacksRedrivePolicy(profile) ? 14 * day : Number.NaN,
  },
  'deadLetter.followsRetries': {
    label: 'a redrive can follow the last retry',
    unit: '1',
    note: '1 if a queue gives up on a message, and nothing limits how late it can be redriven. Otherwise absent.',
    from: [...redrivePaths, 'horizons.redelivery'],
    value: (profile) => {
      const givesUp = limit(profile) < Infinity || profile.inputs.has('horizons.redelivery');
      return givesUp && hasOpenRedrive(profile) && !hasLongestRetention(profile) ? 1 : Number.NaN;
    },
  },
} as const satisfies Record<string, DerivedInput>;

export const oldestMessages = cite(sections.window, {
  'assumed.replay': {
    label: 'assumed replay',
    unit: 's',
    expression: 'ceil((replay.reach + source.segmentTime) / oneDay) * oneDay',
    note: 'Kafka deletes a segment only when its newest record has expired, so records outlive the retention. A quiet partition does not fill its segment, so the rate plays no part. In whole days.',
    isIntermediate: true,
  },
  'assumed.deadLetter': {
    label: 'assumed redrive',
    unit: 's',
    expression: 'deadLetter.longestRetention + either(deadLetter.before, horizon.redelivery, noTime)',
    note: 'The age of a dead letter that is kept for as long as the broker allows.',
    isIntermediate: true,
  },
  'assumed.redelivery': {
    label: 'retries and the time for a redrive',
    unit: 's',
    expression:
      'horizon.redelivery >= oneDay ? when(deadLetter.followsRetries, floor(horizon.redelivery / oneDay) * oneDay + usualWindow) : absent',
    note: 'The whole days of the retries, and then the usual 7 d in which an operator can redrive a failed message.',
    isIntermediate: true,
  },
});

/** The delays that the planner may assume to be longer, each with the metric of that length. A source has at most one. */
export const assumedDelays = [
  { id: 'replay', metric: 'assumed.replay' },
  { id: 'deadLetter', metric: 'assumed.deadLetter' },
  { id: 'redelivery', metric: 'assumed.redelivery' },
] as const;

export type AssumedDelay = (typeof assumedDelays)[number] & { readonly seconds: number };

export const findAssumedDelay = (value: (metric: string) => number | undefined): AssumedDelay | undefined =>
  assumedDelays.map((delay) => ({ ...delay, seconds: value(delay.metric) ?? 0 })).find(({ seconds }) => seconds > 0);

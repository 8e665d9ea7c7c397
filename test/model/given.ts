import { plan } from '../../src/model/plan/plan.ts';
import type { Plan } from '../../src/model/results/plan.ts';
import type { Profile } from '../../src/model/inputs/profile.ts';
import { loadProfile, type ProfileSources } from '../../src/profile/index.ts';

/** Values of a profile by path, as a person would write them. */
export type Given = Readonly<Record<string, string>>;

export const nothing: ProfileSources = {
  preset: () => undefined,
  presetNames: () => [],
  file: (path) => {
    throw new Error(`no test reads ${path}`);
  },
};

/** What nobody states is unknown; these tests are about plans in which every rate of trouble is known. */
const calm: Given = { 'producer.retryRate': '0%', 'producer.upstreamRetryRate': '0%', 'outbox.restartRate': '0/day' };
const calmQueue: Given = { 'consumer.crashRate': '0/day', 'consumer.slowShare': '0%' };

/** A profile of a queue at 100 msg/s on which nothing goes wrong, with these values. */
export function profileOf(given: Given): Profile {
  const isLog = given['source.kind'] === 'log';
  const base: Given = { 'workload.throughput': '100/s', 'source.kind': 'queue', ...calm, ...(isLog ? {} : calmQueue) };
  const values: Given = { ...base, ...given };
  const flags = Object.entries(values).map(([path, text]) => ({ flag: '--set', path, text }));
  return loadProfile({ flags }, nothing);
}

/** The plan of such a profile. */
export const planOf = (given: Given): Plan => plan(profileOf(given));

/** Keeps the planner from avoiding a limit with a batch or shards. */
export const unscaled: Given = { 'inbox.messagesPerTransaction': '1', 'provision.shards': '1' };

/** What makes the source a log. */
export const log: Given = { 'source.kind': 'log', 'consumer.rebalanceRate': '10/day', 'source.partitions': '12' };

/** A log where the systems of the profile say so: `source.kind` comes from them. */
export const withoutKind = (given: Given): Profile => {
  const flags = Object.entries({
    'workload.throughput': '100/s',
    'consumer.rebalanceRate': '10/day',
    ...calm,
    ...given,
  });
  return loadProfile({ flags: flags.map(([path, text]) => ({ flag: '--set', path, text })) }, nothing);
};

// Alert limits: the values beyond which a running service no longer matches its plan. The summary and the alert rules
// both take their limits from here.
import {
  cleanupOf,
  countShards,
  defaultHeadroom,
  markedBy,
  type Plan,
  publishesOnly,
  type TableSpec,
} from '../../model/index.ts';
import { quantity } from '../../model/inputs.ts';
import { listSpecs, readClaimSeconds } from '../design.ts';
import { dayInSeconds, readMetric } from '../schedule.ts';

/** A limit prints with three digits, and the rule must compare with the printed value. */
const round = (value: number): number => Number(value.toPrecision(3));

/** Without a margin, a service that runs exactly as planned would raise alerts. */
const readHeadroom = ({ profile }: Plan): number =>
  Math.max(0.1, quantity(profile, 'provision.headroom') ?? defaultHeadroom);

export const countDatabases = ({ profile }: Plan, { role }: TableSpec): number =>
  role === 'outbox' && !publishesOnly(profile) ? 1 : countShards(profile);

/** Half of the outage that the plan allows for, in seconds. Undefined if the plan allows for none. */
export function limitOutage({ profile }: Plan): number | undefined {
  const outage = quantity(profile, 'horizons.outage') ?? 0;
  return outage > 0 ? Math.ceil(outage / 2) : undefined;
}

/**
 * Seconds for which a backup may delay dropping an expired partition before an alert fires. A backup can be scheduled
 * between two daily drops, but not between hourly ones. The delay is capped so that the table uses at most a quarter of
 * its headroom, and so that a stopped cleanup job is still reported within a day.
 * @param lengthSeconds the time span of one partition
 */
export const limitDropDelay = (plan: Plan, windowSeconds: number, lengthSeconds: number): number =>
  Math.min(dayInSeconds - lengthSeconds, Math.round((windowSeconds * readHeadroom(plan)) / 4));

const assumedLagSeconds = 900;
/** Consumers report their progress as seldom as once per minute. */
const leastLagSeconds = 120;

/**
 * The consumer lag, in seconds, above which an alert fires. Undefined unless the design has both stored offsets and a
 * dedup table, because only then does the database record how far consumers have read.
 */
export function limitLag(plan: Plan): number | undefined {
  const roles = listSpecs(plan).map(({ role }) => role);
  if (!roles.includes('offsets') || !roles.includes('dedup-table')) return undefined;
  return Math.max(leastLagSeconds, limitOutage(plan) ?? assumedLagSeconds);
}

/** Below this, the size depends on pages and vacuum more than on rows, and it threatens no disk. */
const leastBytes = 1e8;

/** Whether the outbox SQL that `ddl` prints retains published events in a way that the plan's size does not cover. */
const isUnsized = ({ profile }: Plan, spec: TableSpec): boolean =>
  spec.role === 'outbox' &&
  markedBy(profile) !== 'delete' &&
  (!profile.inputs.has('outbox.rowRetention') || cleanupOf(profile, spec) === 'drop-partitions');

/**
 * The size limit of a table, in bytes per database: the data size that the disk is planned for, plus half of the
 * headroom.
 */
export function limitSize(plan: Plan, spec: TableSpec): number | undefined {
  const [most, factor = 1] = ['weekdayBytes', 'spaceFactor'].map((name) => readMetric(plan, spec, name));
  if (spec.role === 'offsets' || most === undefined || !Number.isFinite(most) || isUnsized(plan, spec))
    return undefined;
  const bytes = (most / factor) * (1 + readHeadroom(plan) / 2);
  return round(Math.max(leastBytes, bytes / countDatabases(plan, spec)));
}

/** Rates below 10,000 messages per day get no limit, because chance alone moves their daily mean. */
const leastRate = 10_000 / 86_400;

/** A planned rate per second with its headroom. */
export const limitRate = (plan: Plan, planned: number): number | undefined =>
  planned < leastRate ? undefined : round(planned * (1 + readHeadroom(plan)));

/**
 * The age limit of an unpublished outbox row, in seconds: twice the longest usual wait for a polling relay. Undefined
 * if published rows are not marked, as with a change data capture connector, because the table then does not show which
 * rows are waiting.
 */
export function limitOutboxAge(plan: Plan): number | undefined {
  const { profile } = plan;
  if (listSpecs(plan, 'producer').length === 0 || markedBy(profile) === undefined) return undefined;
  const waits = (['outbox.restartTime', 'outbox.oldestUnpublished', 'outbox.claimLease'] as const).map(
    (path) => quantity(profile, path) ?? 0,
  );
  return Math.ceil(2 * Math.max(60, ...waits));
}

/** Seconds until a claim has expired and the next delivery should have taken it over. */
export function limitClaimAge(plan: Plan, spec: TableSpec): number | undefined {
  const { profile } = plan;
  if (!spec.steps(profile).includes('claim-key')) return undefined;
  const expiry = spec.role === 'claims' ? readClaimSeconds(plan) : (quantity(profile, 'inbox.claim.expiry') ?? 0);
  return Math.ceil(expiry + (quantity(profile, 'source.lease') ?? expiry));
}

// Lists the capacity requirements (`Need`) of a design: consumer throughput, timeouts and database load.
// `leaveOpen` makes a requirement that the profile does not confirm. Its `limit` is the sentence for the summary's
// "Safe if". It is minor if it is much the same for every service, or rarely violated.
import { printCount, printEstimate } from '../../units/index.ts';
import { type Check, isExceeded, listNeeded, runCheck } from '../capacity/check.ts';
import { listChecks } from '../capacity/checks.ts';
import { listLoadChecks } from '../capacity/load-checks.ts';
import { findTargetUtilization, sizeLoadAtLimit } from '../capacity/load.ts';
import { statesDatabase } from '../capacity/machines.ts';
import { isReadByLambda } from '../delivery/commits.ts';
import { bufferOf, findHandlerLimit, handlersPerPartition } from '../delivery/deliveries.ts';
import { publishesOnly, usesOutbox } from '../delivery/relay.ts';
import { listRuns } from '../delivery/runs.ts';
import { type Design, type DesignContext, hasTable } from '../designs/design.ts';
import { readerOf } from '../evaluation/input-values.ts';
import { applies, isOpen, isStated } from '../inputs/profile.ts';
import { leaveOpen, type Need, requireAction } from './need.ts';
import { namePartition } from '../inputs/system.ts';

/** In msg/s. One handler reaches this rate without any tuning. */
const easyRate = 20;

/** In seconds. Few handlers take longer. */
const longWork = 60;

/** In messages. Few clients prefetch more. */
const largePrefetch = 10_000;

/** The open requirement that the consumers keep up, if their number or their processing time is unknown. */
function requireHandlers({ profile, value }: DesignContext): readonly Need[] {
  const [peak, busyTime] = [value('traffic.peakPerSecond'), value('consumer.busyTime')];
  const isLog = applies(profile, 'source.partitions');
  const [most, each] = [findHandlerLimit(profile), handlersPerPartition(profile)];
  const open = (inputs: readonly string[], limit: string, isMinor: boolean): readonly Need[] => [
    leaveOpen({ id: 'consumers-keep-up', kind: 'capacity', inputs }, limit, isMinor),
  ];
  if (peak === undefined) return [];
  if (busyTime !== undefined) {
    // No number of instances makes up for too few partitions, which a finding reports.
    if (peak * busyTime > (most ?? Infinity)) return [];
    const target = findTargetUtilization(profile);
    const wanted = Math.floor((peak * busyTime) / target) + 1;
    const needed = Math.min(wanted, most ?? Infinity);
    const margin = needed === wanted && needed > 1 ? `, each under ${printEstimate(target, 'share')} busy` : '';
    const counts = isLog ? (['consumer.instances', 'source.partitions'] as const) : (['consumer.instances'] as const);
    // Lambda scales by itself, so the user is not asked for its number of instances.
    const inputs = counts.filter((path) => isOpen(profile, path) && !(path === counts[0] && isReadByLambda(profile)));
    const limit = inputs.includes('consumer.instances')
      ? `You run at least ${printCount(needed, 'handler')}`
      : `The log has at least ${printCount(Math.ceil(needed / each), namePartition(profile))}`;
    return inputs.length === 0 ? [] : open(inputs, limit + margin, needed <= 1);
  }
  if (most === undefined) {
    const inputs = ['consumer.workTime', ...(isLog ? ['source.partitions'] : [])];
    return open(inputs, 'The consumers keep up with {traffic.peakPerSecond}', true);
  }
  const limit = `You can process ${printEstimate(peak / most, 'msg/s')} per ${each === 1 ? namePartition(profile) : 'handler'}`;
  return open(['consumer.workTime'], limit, peak / most < easyRate || value('position.ceiling') !== undefined);
}

/**
 * The open requirement that processing ends before a timeout. It quotes the shortest timeout if the usual or the slow
 * processing time is unknown, and the processing time if the visibility timeout is unknown.
 */
function requireDeadline(context: DesignContext, design: Design): readonly Need[] {
  const { profile } = context;
  const read = readerOf(context);
  const heading = { id: 'handler-meets-its-deadline', kind: 'capacity' } as const;
  const isTimed = profile.inputs.has('consumer.workTime');
  if (isTimed && applies(profile, 'source.lease') && Number.isNaN(read('lease.firstInterval'))) {
    const limit = 'The source waits longer than {consumer.workTime} before it redelivers';
    return [leaveOpen({ ...heading, inputs: ['source.lease'] }, limit, read('consumer.workTime') < 1)];
  }
  if (profile.inputs.has('consumer.slowTime')) return [];
  const messageTimeouts = [read('lease.firstInterval'), hasTable(design, 'claims') ? read('claim.expiry') : Number.NaN];
  const batchTimeouts = listRuns(profile).map(({ limit, size }) => (isTimed ? limit : limit / size));
  const shortest = Math.min(...[...messageTimeouts, ...batchTimeouts].filter((seconds) => seconds > 0));
  if (shortest === Infinity) return [];
  // Only a short timeout with claims is a major risk: an expired claim repeats the effect, whereas a transaction or an
  // idempotent effect absorbs the redelivery.
  const isRepeated = hasTable(design, 'claims') && shortest <= longWork;
  const inputs = [
    ...(isTimed ? [] : ['consumer.workTime']),
    ...(isTimed || profile.inputs.has('consumer.slowShare') ? ['consumer.slowTime'] : []),
  ];
  const run = isTimed ? undefined : listRuns(profile).find(({ limit, size }) => size > 1 && limit / size === shortest);
  const subject = run === undefined ? 'A message' : `A batch of ${printEstimate(run.size, '1')}`;
  const limit = `${subject} is processed within ${printEstimate(run?.limit ?? shortest, 's')}`;
  return [leaveOpen({ ...heading, inputs }, limit, isTimed || !isRepeated)];
}

/**
 * The open requirement that the prefetch is small enough, if it is unlimited only by the broker's default. That is not
 * treated as a violation, because most clients set a prefetch of their own.
 */
function requirePrefetch({ profile, value }: DesignContext): readonly Need[] {
  const safe = value('lease.safePrefetch');
  if (safe === undefined || bufferOf(profile) !== Infinity || isStated(profile, 'consumer.prefetch')) return [];
  const limit = 'Keep the prefetch below {lease.safePrefetch}, so that no message times out while it waits';
  return [
    requireAction(
      { id: 'prefetch-is-limited', kind: 'capacity', inputs: ['consumer.prefetch'] },
      limit,
      safe > largePrefetch,
    ),
  ];
}

export const listConsumerNeeds = (context: DesignContext, design: Design): readonly Need[] => [
  ...requireHandlers(context),
  ...requireDeadline(context, design),
  ...requirePrefetch(context),
];

/**
 * The open requirement that the database has enough spare vCPUs and IOPS, if the profile does not give its capacity.
 * The load checks then compare only with the largest available machine.
 */
function requireDatabase(context: DesignContext, design: Design): readonly Need[] {
  if (statesDatabase(context.profile) || listLoadChecks(context.profile, design).length === 0) return [];
  const { read } = sizeLoadAtLimit(context, design);
  const [vcpus, iops] = [Math.ceil(read('provision.vcpusHigh')), Math.ceil(read('provision.iops'))];
  if (!(vcpus > 0 && iops > 0)) return [];
  const limit = `The database has ${printCount(vcpus, 'vCPU')} and ${printEstimate(iops, '1')} IOPS to spare`;
  const inputs = ['provision.existing.vcpus', 'provision.existing.iops'];
  return [leaveOpen({ id: 'database-takes-the-load', kind: 'capacity', inputs }, limit, true)];
}

/** Whether the service has the outbox or the consumer that a check is about. Checks are declared regardless of that. */
const hasSubject = ({ profile }: DesignContext, { rule }: Check): boolean =>
  rule.startsWith('outbox.') ? usesOutbox(profile) : !publishesOnly(profile);

/**
 * Converts a capacity check to a requirement. If the profile does not give the capacity, the requirement is open and
 * minor, because the summary already says what to provision.
 */
function requireCheck(context: DesignContext, check: Check, all: readonly Check[]): readonly Need[] {
  const { rule: id, related = [], raisedBy: inputs, ifUnknown } = check;
  const outcome = runCheck(context, check);
  if (outcome === undefined) {
    const isNeeded = (context.value(listNeeded(check)[0] ?? '') ?? 0) > 0 && hasSubject(context, check);
    return ifUnknown && isNeeded
      ? [leaveOpen({ id, kind: 'capacity', inputs: [ifUnknown.input] }, ifUnknown.limit, true)]
      : [];
  }
  const heading = { id, kind: 'capacity', text: `The check ${id} passes.`, inputs } as const;
  // Without an instance count, the partition count is only an upper bound on the handlers. It can show that this check
  // fails, but not that it passes.
  const isBound = id === 'consumer.below-load' && !context.profile.inputs.has('consumer.instances');
  if (!outcome.exceeded) return isBound ? [] : [{ state: 'met', ...heading }];
  const stronger = all.filter(({ implies }) => implies === id).map(({ rule }) => rule);
  const problem = `It does not fit: ${check.problem(context)}.`;
  return [{ state: 'broken', ...heading, problem, reportedBy: [id, ...related, ...stronger] }];
}

/** One requirement for the checks of each rule. */
export function listCapacityNeeds(context: DesignContext, design: Design): readonly Need[] {
  const checks = listChecks(context.profile, design);
  const deciding = [...new Set(checks.map(({ rule }) => rule))].flatMap((rule) => {
    const own = checks.filter((check) => check.rule === rule);
    return own.find((check) => isExceeded(context, check)) ?? own.slice(0, 1);
  });
  return [...requireDatabase(context, design), ...deciding.flatMap((check) => requireCheck(context, check, checks))];
}

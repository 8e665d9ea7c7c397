import { printQuantity } from '../../units/index.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { inputs, type QuantityPath } from '../inputs/index.ts';
import { applies, type Profile, quantity, withValues } from '../inputs/profile.ts';
import type { Change, Feasibility } from '../results/plan.ts';
import { storeOf } from '../stores/index.ts';
import { type Check, isExceeded, runCheck } from './check.ts';
import { listFailedChecks, throughputChecks } from './checks.ts';

/** Whether a design keeps up and fits and, if not, the smallest changes that remove each exceeded limit. */
export function checkFeasibility(context: DesignContext, design: Design): Feasibility {
  const exceeded = listFailedChecks(context, design);
  // Without a processing time, "keeps up" would be a guess.
  const isTimed = throughputChecks.some((check) => runCheck(context, check) !== undefined);
  if (exceeded.length === 0) return { feasible: isTimed ? true : null, limits: [], changes: [] };
  return {
    feasible: false,
    limits: exceeded.map(({ rule, problem }) => ({ rule, text: problem(context) })),
    changes: exceeded.flatMap((limit) => [
      ...limit.raisedBy.flatMap((input) => raiseCapacity(context, limit, input) ?? []),
      ...shortenWindow(context, limit),
    ]),
  };
}

const removes = (profile: Profile, limit: Check, input: QuantityPath, value: number): boolean =>
  !isExceeded(contextOf(withValues(profile, { [input]: value })), limit);

/** At this multiple of the throughput, a backlog takes twice as long to drain as it took to build up. */
const drainHeadroom = 1.5;

/** Capacity is proportional to these inputs until another bound takes over, so each estimate is checked by planning it. */
function raiseCapacity(context: DesignContext, limit: Check, input: QuantityPath): Change | undefined {
  const { profile } = context;
  if (!applies(profile, input)) return undefined;
  const { needed = 1, available = 1 } = runCheck(context, limit) ?? {};
  const now = quantity(profile, input) ?? 1;
  // A running table adds its own size to the free disk, and a capacity of zero cannot be scaled.
  const estimate =
    input === 'inbox.freeDisk' || available === 0 ? now + needed - available : now * (needed / available);
  const target = input === 'consumer.drainRate' ? estimate * drainHeadroom : estimate;
  const { unit } = inputs[input];
  const step = unit === 'B' || unit === 'msg/s' ? 10 ** (Math.floor(Math.log10(target)) - 2) : 1;
  const steps = Math.ceil(Number((target / step).toPrecision(12)));
  const value = [steps, steps + 1]
    .map((count) => Number((count * step).toPrecision(12)))
    .find((candidate) => candidate <= maximumOf(profile, input) && removes(profile, limit, input, candidate));
  return value === undefined ? undefined : changeOf(limit, input, value);
}

function maximumOf(profile: Profile, input: QuantityPath): number {
  const { transactionItems = Infinity } = storeOf(profile);
  // Each message writes an effect and a key, and the batch writes one offset.
  return input === 'inbox.messagesPerTransaction' ? (transactionItems - 1) / 2 : Infinity;
}

/** A shorter window is offered only if it still covers every known delay. */
function shortenWindow({ profile, value }: DesignContext, limit: Check): readonly Change[] {
  const required = value('window.required') ?? 0;
  const isEnough =
    required > 0 && required < (value('window.requested') ?? 0) && removes(profile, limit, 'inbox.window', required);
  return isEnough ? [changeOf(limit, 'inbox.window', required)] : [];
}

const phrases: Readonly<Partial<Record<QuantityPath, (amount: string) => string>>> = {
  'inbox.messagesPerTransaction': (count) => `${count} messages per transaction`,
  'consumer.instances': (count) => `${count} consumer instances`,
  'consumer.concurrency': (count) => `${count} concurrent handlers per instance`,
  'consumer.drainRate': (rate) => `consumers that process ${rate}`,
  'producer.sendBatch': (count) => `${count} messages per send`,
  'outbox.relays': (count) => `${count} outbox relays`,
  'outbox.retention.workers': (count) => `${count} outbox cleanup workers`,
  'inbox.retention.workers': (count) => `${count} cleanup workers`,
  'inbox.freeDisk': (size) => `${size} of free disk`,
  'outbox.freeDisk': (size) => `${size} of free disk for the outbox`,
  'inbox.memory': (size) => `${size} of memory`,
  'inbox.window': (length) => `a window of ${length}`,
};

function changeOf({ rule }: Check, input: QuantityPath, value: number): Change {
  const amount = printQuantity(value, inputs[input].unit);
  return { input, value, limit: rule, text: phrases[input]?.(amount) ?? amount };
}

/** A template that continues "does not fit:" with each exceeded limit and what would remove it. */
export function describeLimits({ limits, changes }: Feasibility): string {
  const sentences = limits.map(({ rule, text }) => {
    const options = changes.filter(({ limit }) => limit === rule).map((change) => change.text);
    return `${text}. ${options.length === 0 ? 'No single setting fixes this' : `This needs ${options.join(', or ')}`}.`;
  });
  return sentences.join(' Also, ');
}

import type { FigureId } from '../../generated/ids.ts';
import { findHandlerLimit, groupHandlersOf, handlersPerPartition } from '../delivery/deliveries.ts';
import {
  choice,
  readOptionalChoice,
  hasPresetLimit,
  isFromSystem,
  isOpen,
  type Profile,
  quantity,
} from '../inputs/profile.ts';
import { reportCheck } from './report-check.ts';
import { includeIfKnown, type Rule } from './rule.ts';
import { namePartition } from '../inputs/system.ts';
import { printCount } from '../../units/index.ts';

export const describePresetLimit = (profile: Profile): string =>
  hasPresetLimit(profile)
    ? " The preset takes {consumer.drainRate} as the provider's rate limit; state yours as consumer.drainRate."
    : '';

export const consumerRules: readonly Rule[] = [
  reportCheck({
    id: 'consumer.below-load',
    level: 'failure',
    needsConsumer: true,
    when: 'The load exceeds consumer capacity.',
    why: 'The backlog and the processing delay keep growing, and prefetch buffers stay full.',
    describe: ({ isFailure }, { profile, value }) => {
      const copies = (value('lease.copies') ?? 1) > 1 ? ', including redeliveries' : '';
      const grows = (figure: FigureId): string =>
        (value(figure) ?? 0) > 0 ? `the backlog grows by {${figure}} per hour` : 'the backlog does not drain';
      const isLog = choice(profile, 'source.kind') === 'log';
      const isBound = groupHandlersOf(profile) === findHandlerLimit(profile);
      const each = handlersPerPartition(profile);
      const assumesOneHandler =
        !isBound && profile.inputs.has('consumer.instances') && isOpen(profile, 'consumer.concurrency');
      const assumptions = assumesOneHandler ? ['This assumes one handler per instance (consumer.concurrency).'] : [];
      const reasons = isBound
        ? [
            `A ${namePartition(profile)} feeds ${each === 1 ? 'one handler' : printCount(each, 'handler')}, and the source has ${printCount(groupHandlersOf(profile) / each, namePartition(profile))}.`,
          ]
        : assumptions;
      if (isFailure)
        return {
          message: [
            `The load is {consumer.utilisation} of consumer capacity${copies}, so ${grows('consumer.backlogPerHour')}.`,
            ...reasons,
          ].join(' '),
          assumptions,
          figures: ['consumer.utilisation', 'consumer.backlogPerHour', 'consumer.handlersNeeded'],
          advice: isLog
            ? `Shorten the processing time (consumer.workTime) or move the work to a queue, because it takes {consumer.handlersNeeded} handlers${each === 1 ? ' and as many partitions' : ''}.`
            : 'Run {consumer.handlersNeeded} handlers in total.',
        };
      return {
        message: `The peak load is {consumer.peakUtilisation} of consumer capacity${copies}, so ${grows('consumer.peakBacklogPerHour')} until the peak ends.`,
        figures: ['consumer.peakUtilisation', 'consumer.peakBacklogPerHour'],
        advice: 'Add handlers for the peak, or accept a backlog. Prefetch buffers stay full until it drains.',
      };
    },
  }),
  {
    id: 'consumer.batch-above-prefetch',
    level: 'failure',
    needsConsumer: true,
    when: 'The acknowledgement batch is larger than the prefetch limit.',
    why: 'The batch never fills, so the consumer acknowledges nothing and stalls until its messages are redelivered.',
    applies: ({ profile }) => {
      const batch = quantity(profile, 'consumer.batch');
      const prefetch = quantity(profile, 'consumer.prefetch');
      return (
        readOptionalChoice(profile, 'consumer.acknowledge') === 'batch' &&
        batch !== undefined &&
        prefetch !== undefined &&
        prefetch > 0 &&
        batch > prefetch
      );
    },
    message:
      'The consumer acknowledges in batches of {consumer.batch} but prefetches at most {consumer.prefetch}. The batch never fills, so nothing is acknowledged.',
    advice: 'Prefetch at least one batch per handler, or also acknowledge on a timer.',
  },
  {
    id: 'consumer.idle-handlers',
    level: 'warning',
    needsConsumer: true,
    when: 'An instance has more handlers than its prefetch limit.',
    why: 'The prefetch limit caps concurrency, so the extra handlers are idle.',
    applies: ({ profile }) => {
      const prefetch = quantity(profile, 'consumer.prefetch') ?? 0;
      const handlers = quantity(profile, 'consumer.concurrency') ?? 1;
      return prefetch > 0 && handlers > prefetch;
    },
    message:
      'Each instance has {consumer.concurrency} handlers but prefetches only {consumer.prefetch}, so some handlers are idle.',
    advice: 'Prefetch at least one message per handler.',
  },
  {
    id: 'commit.taken-as-backlog',
    level: 'info',
    needsConsumer: true,
    when: 'The client commits after each fetch, and the commit time is not set.',
    why: 'Fetches are small while the group keeps up, and full during a backlog.',
    applies: ({ value }) =>
      value('commit.ofBacklog') !== undefined &&
      value('commit.fetched') === undefined &&
      (value('duplicates.rebalance') ?? 0) + (value('duplicates.consumerCrash') ?? 0) > 0,
    message:
      'The size of a fetch is estimated, and gives {rebalance.replayMean} per crash. During a backlog, a crash repeats half of a full fetch on average ({commit.ofBacklog}).',
    figures: ['commit.ofBacklog', 'rebalance.replayMean'],
    advice: 'Set consumer.acknowledgeTime (one commit plus the next poll), consumer.workTime and consumer.instances.',
  },
  {
    id: 'crash.spends-deliveries',
    level: 'info',
    needsConsumer: true,
    when: 'A crash loop can exhaust the delivery limit of unprocessed messages.',
    why: 'A crash increments the delivery count of every prefetched message, even those that never reached a handler.',
    check: (context) => {
      const { profile } = context;
      const prefetch = quantity(profile, 'consumer.prefetch') ?? 0;
      return !isFromSystem(profile, 'source.deliveries') &&
        quantity(profile, 'source.deliveries') !== undefined &&
        prefetch > (quantity(profile, 'consumer.concurrency') ?? 1)
        ? {
            message: `Each crash counts as a delivery of every prefetched message${includeIfKnown(context, 'crash.redeliveredAfter', ' (redelivered after {crash.redeliveredAfter})')}. After {source.deliveries} crashes in a row, up to {consumer.prefetch} are dropped or dead-lettered without being processed.`,
            figures: context.value('crash.redeliveredAfter') === undefined ? [] : ['crash.redeliveredAfter'],
            advice:
              'Keep the prefetch small if consumers can crash repeatedly, and inspect dead letters before discarding them.',
          }
        : undefined;
    },
  },
  reportCheck({
    id: 'outbox.relay-too-slow',
    level: 'failure',
    when: 'The outbox relays publish no faster than events are written.',
    why: 'The outbox and the publishing delay grow without limit.',
    describe: ({ isFailure }, { value }) => {
      const grows = (value('outbox.backlogPerHour') ?? 0) >= 1;
      const remedy = {
        inputs: ['outbox.publishTime', 'outbox.relays'] as const,
        advice: 'Publish in batches. Further relays help only if they claim separate rows.',
      };
      return isFailure
        ? {
            ...remedy,
            message: `The relays publish at most {outbox.relayCapacity} of {traffic.perSecond}, so ${grows ? 'the outbox grows by {outbox.backlogPerHour} per hour' : 'a backlog never drains'}.`,
            figures: ['outbox.relayCapacity', grows ? 'outbox.backlogPerHour' : 'traffic.perSecond'],
          }
        : {
            ...remedy,
            message:
              'The relays publish at most {outbox.relayCapacity}, so they fall behind at the peak of {traffic.peakPerSecond}.',
            figures: ['outbox.relayCapacity', 'traffic.peakPerSecond'],
          };
    },
  }),
  reportCheck({
    id: 'consumer.drain-too-slow',
    level: 'failure',
    needsConsumer: true,
    when: 'The drain rate of the consumers does not exceed the mean throughput.',
    why: 'Consumer lag grows without limit, even without an outage.',
    describe: (_excess, { profile }) => ({
      message: `The consumers process at most {consumer.drainRate} of {traffic.perSecond}, so their lag grows without limit.${describePresetLimit(profile)}`,
      figures: ['drain.rate', 'traffic.perSecond'],
      inputs: ['consumer.drainRate'],
      advice: 'Add consumers or batch their work until the drain rate is well above the throughput.',
    }),
  }),
];

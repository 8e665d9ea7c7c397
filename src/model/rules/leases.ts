import { printQuantity } from '../../units/index.ts';
import { choosePrefetch } from '../capacity/corrections.ts';
import { bufferOf } from '../delivery/deliveries.ts';
import { lateCounts, neverSettles } from '../delivery/leases.ts';
import { redeliversWithoutEnd } from '../delivery/redelivery.ts';
import { isStated, type Profile, quantity } from '../inputs/profile.ts';
import { findNativeSetting, markAssumed, nameSetting } from '../inputs/setting-names.ts';
import { reportCheck } from './report-check.ts';
import { includeIfKnown, type Rule } from './rule.ts';

/** A processing time within this fraction of a multiple of the visibility timeout can vary the deliveries by one. */
const nearWhole = 0.05;

const hasBackoffSchedule = (profile: Profile): boolean => profile.inputs.has('source.backoff');

export const leaseRules: readonly Rule[] = [
  {
    id: 'lease.never-settles',
    level: 'failure',
    needsConsumer: true,
    when: 'Processing exceeds the visibility timeout, late acknowledgements are rejected, and there is no delivery limit.',
    why: 'No acknowledgement succeeds, so the message is reprocessed until the broker deletes it.',
    check: ({ profile, value }) => {
      if (!neverSettles(profile)) return undefined;
      const kept =
        value('retention.effective') === undefined
          ? 'the broker deletes it'
          : 'the retention of {retention.effective} ends';
      return {
        message: `Processing exceeds the visibility timeout by {lease.overlap}, and the broker rejects late acknowledgements. With no delivery limit, the message is reprocessed until ${kept}.`,
        figures: [
          'lease.overlap',
          ...(value('retention.effective') === undefined ? [] : (['retention.effective'] as const)),
        ],
        inputs: ['source.lease'],
        advice:
          'Set the timeout above the longest processing time, or extend it during processing. Also set a delivery limit.',
      };
    },
  },
  {
    id: 'lease.applied-and-given-up',
    level: 'warning',
    needsConsumer: true,
    when: 'A message reaches its delivery limit before processing finishes.',
    why: 'Every delivery is processed, yet the broker treats the message as failed.',
    risk: 'early-redelivery',
    applies: ({ value }) => value('lease.deadLetteredPerDay') !== undefined,
    message:
      'Processing outlasts all {source.deliveries} allowed deliveries. {lease.deadLetteredPerDay} are processed that many times and still dropped or dead-lettered.',
    figures: ['lease.deadLetteredPerDay'],
    inputs: ['source.deliveries', 'source.lease'],
    advice:
      'Raise or renew the visibility timeout. Before redriving these dead letters, check whether they were already applied.',
  },
  {
    id: 'lease.copies-jump',
    level: 'info',
    needsConsumer: true,
    when: 'The processing time is close to a multiple of the visibility timeout.',
    why: 'A small change in processing time adds or removes a whole delivery.',
    check: ({ profile, value }) => {
      const work = quantity(profile, 'consumer.slowTime') ?? quantity(profile, 'consumer.workTime');
      const overlap = value('lease.overlap');
      if (
        work === undefined ||
        overlap === undefined ||
        hasBackoffSchedule(profile) ||
        value('lease.copies') === undefined
      )
        return undefined;
      const leases = overlap > 0 ? work / (work - overlap) : 0;
      const distanceFromWhole = Math.abs(leases - Math.round(leases));
      return overlap > 0 && distanceFromWhole > 0 && distanceFromWhole < nearWhole * leases
        ? {
            message: `Processing takes about ${Math.round(leases)} times the visibility timeout, so a small change adds or removes one of the {lease.copies} deliveries.`,
            figures: ['lease.copies'],
            advice: 'Allow for one extra delivery.',
          }
        : undefined;
    },
  },
  {
    id: 'lease.work-varies',
    level: 'info',
    needsConsumer: true,
    when: 'Only the mean processing time is set, and it exceeds a fifth of the visibility timeout.',
    why: 'Tail latency can exceed the timeout even if the mean does not.',
    applies: ({ value }) => value('lease.repeatsIfVaried') !== undefined && value('lease.copies') === 1,
    message:
      'The mean processing time of {consumer.workTime} is more than a fifth of the visibility timeout. If it varies widely, expect {lease.repeatsIfVaried} redeliveries per message.',
    figures: ['lease.repeatsIfVaried'],
    advice: "Set consumer.slowShare and consumer.slowTime from the handler's tail latency.",
  },
  reportCheck({
    id: 'lease.buffer-outlives-lease',
    level: 'warning',
    needsConsumer: true,
    when: 'Processing a full prefetch buffer takes longer than the visibility timeout.',
    why: 'The timeout starts on delivery, so messages expire while they wait in the client.',
    risk: 'early-redelivery',
    describe: (_excess, context) => {
      const { profile } = context;
      const held = bufferOf(profile);
      const buffer =
        held === Infinity ? 'An unbounded prefetch buffer' : `A prefetch buffer of ${printQuantity(held, 'msg')}`;
      const prefetch = choosePrefetch(context);
      const copies = includeIfKnown(context, 'lease.bufferCopies', ', with up to {lease.bufferCopies} deliveries each');
      return {
        message: `${buffer}${markAssumed(profile, 'consumer.prefetch')} ${held === Infinity ? 'can outlast' : 'outlasts'} ${findNativeSetting(profile, 'source.lease')?.name ?? 'the visibility timeout'}: only {lease.safePrefetch} can be processed in time. During a ${held === Infinity ? 'larger ' : ''}backlog, {lease.lateShare} of messages are redelivered${copies}${lateCounts(profile) ? '' : '. The broker rejects their late acknowledgements'}.`,
        figures: ['lease.safePrefetch', 'lease.lateShare', ...(copies === '' ? [] : (['lease.bufferCopies'] as const))],
        inputs: ['source.lease', 'consumer.prefetch'],
        fix: { 'consumer.prefetch': prefetch },
        advice: `Set ${nameSetting(profile, 'consumer.prefetch')} to ${prefetch}.`,
      };
    },
  }),
  {
    id: 'lease.backlog-feeds-itself',
    level: 'failure',
    needsConsumer: true,
    when: 'Redeliveries from a full prefetch buffer prevent the backlog from draining.',
    why: 'After one outage fills the buffers, the consumers spend most of their time on duplicates.',
    applies: ({ value }) => (value('duplicates.bufferExpiry') ?? 0) > 0 && value('duplicates.fullBufferWorst') !== 0,
    message:
      'At {consumer.utilisation} utilization, the consumers cannot absorb the redeliveries from a full prefetch buffer. After one outage the backlog never drains, and {duplicates.bufferExpiry} are redelivered.',
    figures: ['duplicates.bufferExpiry', 'consumer.utilisation', 'lease.safePrefetch'],
    advice: 'Limit the prefetch to half of {lease.safePrefetch} or less.',
  },
  {
    id: 'lease.slow-blocks-buffer',
    level: 'warning',
    needsConsumer: true,
    when: 'A slow message exceeds the visibility timeout while others wait behind it in the prefetch buffer.',
    why: 'The waiting messages also time out and are redelivered.',
    risk: 'early-redelivery',
    check: (context) => {
      const { profile, value } = context;
      const prefetch = quantity(profile, 'consumer.prefetch') ?? 0;
      // For some clients, a prefetch of 0 is no limit.
      const held = prefetch === 0 && isStated(profile, 'consumer.prefetch') ? bufferOf(profile) : prefetch;
      const waits = held > (quantity(profile, 'consumer.concurrency') ?? 1);
      return waits && profile.inputs.has('consumer.slowTime') && (value('lease.overlap') ?? 0) > 0
        ? {
            message: `A message that takes {consumer.slowTime} blocks the prefetch buffer${prefetch > 0 ? ' of {consumer.prefetch}' : ''}, so the waiting messages also time out${includeIfKnown(context, 'duplicates.leaseExpiry', '. The estimate of {duplicates.leaseExpiry} is a lower bound')}.`,
            figures: value('duplicates.leaseExpiry') === undefined ? ['lease.overlap'] : ['duplicates.leaseExpiry'],
            inputs: ['source.lease', 'consumer.prefetch'],
            advice: 'Prefetch one message per handler, or route slow messages to a separate queue.',
          }
        : undefined;
    },
  },
  {
    id: 'lease.renewal-too-late',
    level: 'warning',
    needsConsumer: true,
    when: 'The renewal interval is at least as long as the visibility timeout.',
    why: 'The message is redelivered before the first renewal.',
    risk: 'early-redelivery',
    applies: ({ profile }) => {
      const every = quantity(profile, 'consumer.renewEvery');
      const lease = quantity(profile, 'source.lease');
      return every !== undefined && lease !== undefined && every >= lease;
    },
    message:
      'The visibility timeout of {source.lease} is renewed only every {consumer.renewEvery}, so it expires first and the message is redelivered.',
    advice: 'Renew after a third of the timeout, to leave room for worker pauses.',
  },
  {
    id: 'lease.deliveries-unlimited',
    level: 'info',
    needsConsumer: true,
    when: 'Neither a delivery limit nor a source retention is set.',
    why: 'A poison message is redelivered until the broker deletes it, possibly long after the dedup window ends.',
    applies: ({ profile }) => redeliversWithoutEnd(profile),
    message: 'The maximum redelivery delay is unknown, because neither a delivery limit nor a source retention is set.',
    inputs: ['source.deliveries', 'source.retention'],
    advice: 'Set source.deliveries (the delivery limit) or source.retention.',
  },
];

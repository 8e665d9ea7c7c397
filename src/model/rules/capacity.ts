import { printQuantity } from '../../units/index.ts';
import { capabilitiesOf } from '../stores/capabilities.ts';
import { quantity } from '../inputs/profile.ts';
import type { Rule } from './rule.ts';

/** Rules about a relay, consumer or store that cannot take the load. */
export const capacityRules: readonly Rule[] = [
  {
    id: 'inbox.item-too-large',
    level: 'failure',
    when: 'A row exceeds the item size limit of the dedup store.',
    why: 'The store rejects the write, so the message can never be recorded as processed.',
    check: ({ profile, value }) => {
      const { name, itemSizeLimit = Infinity } = capabilitiesOf(profile);
      if ((value('inbox.itemSize') ?? 0) <= itemSizeLimit) return undefined;
      return {
        message: `An item of {inbox.itemSize} exceeds the ${name} limit of ${printQuantity(itemSizeLimit, 'B')}.`,
        figures: ['inbox.itemSize'],
        advice: 'Store the payload or response elsewhere and keep only a reference to it in the item.',
      };
    },
  },
  {
    id: 'outbox.relay-too-slow',
    level: 'failure',
    when: 'The outbox relays publish more slowly than events are written.',
    why: 'The outbox and the publishing delay grow without limit.',
    check: ({ value }) => {
      if ((value('traffic.peakPerSecond') ?? 0) <= (value('outbox.relayCapacity') ?? Infinity)) return undefined;
      const remedy = {
        inputs: ['outbox.publishTime', 'outbox.relays'] as const,
        advice: 'Publish in batches, or add relays that claim separate rows.',
      };
      return (value('outbox.backlogPerHour') ?? 0) > 0
        ? {
            ...remedy,
            message:
              'The relays publish at most {outbox.relayCapacity} of {traffic.perSecond}, so the outbox grows by {outbox.backlogPerHour} per hour.',
            figures: ['outbox.relayCapacity', 'outbox.backlogPerHour'],
          }
        : {
            ...remedy,
            level: 'warning',
            message:
              'The relays publish at most {outbox.relayCapacity}, so they fall behind at the peak of {traffic.peakPerSecond}.',
            figures: ['outbox.relayCapacity', 'traffic.peakPerSecond'],
          };
    },
  },
  {
    id: 'consumer.drain-too-slow',
    level: 'failure',
    when: 'The drain rate of the consumers is below the mean throughput.',
    why: 'Consumer lag grows without limit, even without an outage.',
    check: ({ profile, value }) => {
      // With an outage, drain.never-ends reports the same problem.
      if ((quantity(profile, 'horizons.outage') ?? 0) > 0) return undefined;
      if ((quantity(profile, 'consumer.drainRate') ?? Infinity) >= (value('traffic.perSecond') ?? 0)) return undefined;
      return {
        message:
          'The consumers process at most {consumer.drainRate} of {traffic.perSecond}, so their lag grows without limit.',
        figures: ['drain.rate', 'traffic.perSecond'],
        inputs: ['consumer.drainRate'],
        advice: 'Add consumers or batch their work until the drain rate is well above the throughput.',
      };
    },
  },
];

import { reportCheck } from './report-check.ts';
import type { Rule } from './rule.ts';

export const capacityRules: readonly Rule[] = [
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
    when: 'The drain rate of the consumers does not exceed the mean throughput.',
    why: 'Consumer lag grows without limit, even without an outage.',
    describe: () => ({
      message:
        'The consumers process at most {consumer.drainRate} of {traffic.perSecond}, so their lag grows without limit.',
      figures: ['drain.rate', 'traffic.perSecond'],
      inputs: ['consumer.drainRate'],
      advice: 'Add consumers or batch their work until the drain rate is well above the throughput.',
    }),
  }),
];

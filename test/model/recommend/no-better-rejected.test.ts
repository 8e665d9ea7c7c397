import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { plan } from '../../../src/model/plan/plan.ts';
import type { DesignVerdict, Plan } from '../../../src/model/results/plan.ts';
import { type Given, profileOf } from '../given.ts';
import { byEffort } from '../../effort.ts';
import { conditionsOf } from '../inspect.ts';

/** A key that is written apart from its effect counts the messages at risk as lost, although they may be repeated instead. */
const left = ({ figures }: Plan, verdict: DesignVerdict): number =>
  ['hop1Left', 'hop2Left', 'lost']
    .flatMap((part) => Object.entries(verdict.figures).find(([name]) => name === part)?.[1] ?? [])
    .reduce((sum, id) => sum + (figures.get(id)?.value ?? 0), 0);

const seconds = fc.constantFrom('1 s', '1 min', '5 min', '1 h', '1 d', '7 d', '30 d');
const shares = fc.constantFrom('0%', '0.01%', '1%');

/** Workloads of every kind whose duplicates cost money, each part given or not. */
const workloads: fc.Arbitrary<Given> = fc
  .record(
    {
      'source.kind': fc.constantFrom('log', 'queue'),
      'consumer.rebalanceRate': fc.constantFrom('0/day', '10/day'),
      'source.singleOwner': fc.constantFrom('yes', 'no'),
      'consumer.crashRate': fc.constantFrom('0/day', '10/day'),
      'consumer.unacked': fc.constantFrom('0 msg', '100 msg'),
      'source.lease': seconds,
      'consumer.slowTime': seconds,
      'consumer.slowShare': shares,
      'producer.retryRate': shares,
      'producer.idempotent': fc.constantFrom('yes', 'no'),
      'producer.upstreamRetryRate': shares,
      'producer.upstreamHorizon': seconds,
      'producer.brokerWindow': seconds,
      'producer.brokerCountLimit': fc.constantFrom('100 msg', '1M msg'),
      'outbox.restartRate': fc.constantFrom('0/day', '4/day'),
      'outbox.restartTime': seconds,
      'effect.kind': fc.constantFrom('absolute', 'versioned', 'relative', 'append', 'external-call', 'broker-write'),
      'effect.transactional': fc.constantFrom('yes', 'no'),
      'effect.idempotencyKeyWindow': seconds,
      'inbox.window': seconds,
      'inbox.rowRetention': seconds,
      'inbox.retention.kind': fc.constantFrom('delete', 'drop-partitions', 'ttl'),
      'horizons.producerRetry': seconds,
      'horizons.redelivery': seconds,
      'horizons.outage': seconds,
      'horizons.replay': seconds,
      'practices.publishes': fc.constantFrom('outbox', 'after-commit'),
    },
    { requiredKeys: ['consumer.rebalanceRate'] },
  )
  .map((given) => ({ ...given, 'effect.harm': 'financial' }));

test('no rejected design that meets its conditions misses fewer harmful duplicates than the recommended one', () => {
  fc.assert(
    fc.property(workloads, (given) => {
      const first = plan(profileOf(given));
      // An inbox is recommended together with the window that it needs.
      const isShort = conditionsOf(first).some(({ step, holds }) => step === 'sizing' && holds === false);
      const longer = { 'inbox.window': '1000 d', 'inbox.rowRetention': '1000 d' };
      const planned = isShort ? plan(profileOf({ ...given, ...longer })) : first;
      const [recommended, ...rejected] = planned.designs;
      if (recommended === undefined) throw new Error('nothing is recommended');
      for (const verdict of rejected.filter(({ possible }) => possible)) {
        expect(left(planned, recommended), `${recommended.name} against ${verdict.name}`).toBeLessThanOrEqual(
          left(planned, verdict),
        );
      }
    }),
    { numRuns: byEffort(40, 300), seed: 1 },
  );
});

import { expect, test } from 'vitest';
import { planOf } from '../given.ts';
import { ruleCases } from './cases.ts';

/** Rules that report duplicates or lost messages. */
const countingRules = [
  'broker.dedup-is-not-exactly-once',
  'broker.dedup-not-switched-on',
  'broker.window-too-short',
  'delivery.not-retried',
  'design.keys-in-another-store',
  'effect.order-without-version',
  'fence.missing',
  'inbox.check-then-apply',
  'inbox.duplicate-not-acknowledged',
  'inbox.marker-after-effect',
  'inbox.marker-before-effect',
  'key.broker-assigned',
  'key.random-per-attempt',
  'lease.backlog-feeds-itself',
  'lease.shorter-than-work',
  'lease.slow-blocks-buffer',
  'outage.exceeds-broker-window',
  'outage.exceeds-retries',
  'outbox.marked-before-published',
  'producer.acks-with-idempotence',
  'producer.idempotence-is-not-exactly-once',
  'producer.too-many-in-flight',
  'progress.auto-commit-hands-off',
  'progress.on-receipt',
  'provider.no-key',
  'provider.results-dropped',
  'reliance.call-outside-the-inbox',
  'reliance.nothing',
  'transaction.effect-outside',
];
const counts = /^(?:duplicates|loss|escape|keys\.escaping|window\.escaping|(?:outage|inbox)\.atRisk|rebalance\.replay)/;

const plans = ruleCases.map(({ speaks }) => planOf(speaks));

test.each(countingRules)('%s names a positive count of duplicates or losses', (rule) => {
  const largestCounts = plans.flatMap(({ findings, figures }) =>
    findings
      .filter((finding) => finding.rule === rule)
      .map((finding) => finding.figures.filter((id) => counts.test(id)))
      // This rule also warns if the inputs are not enough to count redeliveries.
      .filter((ids) => ids.length > 0 || rule !== 'lease.shorter-than-work')
      .map((ids) => Math.max(...ids.map((id) => figures.get(id)?.value ?? 0))),
  );
  expect(largestCounts).not.toEqual([]);
  expect(Math.min(...largestCounts)).toBeGreaterThan(0);
});

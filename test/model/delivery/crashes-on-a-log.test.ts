import { expect, test } from 'vitest';
import { loadProfile, plan, renderText } from '../../../src/index.ts';
import type { Given } from '../given.ts';

const planWith = (values: Given) => plan(loadProfile({ values: { source: 'kafka', throughput: '20/s', ...values } }));

function count(values: Given) {
  const { figures, unused } = planWith(values);
  expect(unused).toEqual([]);
  return ['consumerCrash', 'rebalance', 'worst'].map((id) => Math.round(figures.get(`duplicates.${id}`)?.value ?? 0));
}

// At 20 msg/s and a commit every 5 s, a stop without a commit repeats 50 messages, and 100 at worst.
test.each<[Given, number[]]>([
  [{ 'rebalance-rate': '10/day' }, [0, 500, 1000]],
  [{ 'crash-rate': '2/day' }, [100, 0, 200]],
  [{ 'rebalance-rate': '10/day', 'crash-rate': '2/day' }, [100, 0, 1000]],
  [{ 'rebalance-rate': '10/day', 'crash-rate': '0/day' }, [0, 0, 1000]],
  [{ 'rebalance-rate': '10/day', 'crash-rate': '12/day' }, [600, 0, 1200]],
  [{ 'rebalance-rate': '10/day', 'crash-rate': '2/day', 'consumer.gracefulShare': '0%' }, [100, 400, 1000]],
  [{ 'rebalance-rate': '10/day', 'crash-rate': '2/day', 'consumer.gracefulShare': '50%' }, [100, 150, 500]],
  [{ 'rebalance-rate': '10/day', 'crash-rate': '2/day', 'consumer.gracefulShare': '100%' }, [100, 0, 200]],
])('each event counts once with %j', (values, expected) => {
  expect(count(values)).toEqual(expected);
});

test('the summary says which rebalances it treats as crashes', () => {
  const rebalances = { 'rebalance-rate': '10/day' };
  expect(renderText(planWith(rebalances))).toContain('A rebalance repeats as many messages as a crash (--crash-rate)');
  expect(renderText(planWith({ ...rebalances, 'crash-rate': '1/day' }))).toContain('The other rebalances are graceful');
});

// Real consumers at this rate repeated 0.7 messages per kill while they kept up, and 264 in a backlog.
test('Spring Kafka repeats a full poll only at worst, or half of one if it cannot keep up', () => {
  const spring = { source: 'spring-kafka', 'crash-rate': '1/day' };
  expect(count(spring)).toEqual([1, 0, 500]);
  expect(count({ ...spring, instances: '1', 'processing-time': '150ms' })).toEqual([250, 0, 500]);
});

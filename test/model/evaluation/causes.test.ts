import { expect, test } from 'vitest';
import { plan } from '../../../src/model/plan/plan.ts';
import { withoutKind } from '../given.ts';

/** A queue with a back-off, of which nobody says how slow its work can be. */
const backingOff = {
  'source.kind': 'queue',
  'source.backoff': '60 s, 5 min',
  'producer.retryRate': '1%',
  'consumer.crashRate': '0/day',
};

test('a backoff replaces the visibility timeout, which is then not listed as missing', () => {
  const planned = plan(withoutKind(backingOff));
  expect(planned.unknownCauses.map(({ inputs }) => inputs)).toEqual([['consumer.slowShare', 'consumer.slowTime']]);
  expect(planned.missing.map(({ input }) => input)).not.toContain('source.lease');
});

test('if an unknown cause could be unbounded, every metric that reads it is a lower bound', () => {
  const { figures } = plan(withoutKind({ ...backingOff, 'source.lateAcknowledgement': 'refused' }));
  for (const id of ['duplicates.total', 'duplicates.shareOfUnique', 'duplicates.shareOfDeliveries']) {
    expect(figures.get(id)?.bound, id).toBe('at-least');
  }
});

import { describe, expect, test } from 'vitest';
import { fillTemplate } from '../../../src/report/template.ts';
import { type Given, log, planOf } from '../given.ts';

const valueOf = (given: Given, id: string): number | undefined => planOf(given).figures.get(id)?.value;

const notCovered = (given: Given): string => {
  const planned = planOf(given);
  const finding = planned.findings.find(({ rule }) => rule === 'window.not-covered');
  return finding === undefined ? '' : fillTemplate(finding.message, planned);
};

/** A drill on a log read into PostgreSQL: 40 messages a second, consumed at 490 a second while catching up. */
const drill: Given = { 'workload.throughput': '40/s', 'consumer.drainRate': '490/s' };

describe('a replay', () => {
  const late: Given = { ...drill, 'inbox.window': '5 s', 'horizons.replay': '20 s' };

  test('drains while new messages arrive, which delays its duplicates further: 653 were measured', () => {
    expect(valueOf(late, 'escape.replay')).toBeCloseTo(653, 0);
  });

  test('has no missed duplicates within the window', () => {
    expect(valueOf({ ...late, 'inbox.window': '20 s' }, 'escape.replay')).toBe(0);
  });

  test('is applied twice in full if the consumer cannot catch up', () => {
    expect(valueOf({ ...late, 'consumer.drainRate': '40/s' }, 'escape.replay')).toBe(800);
    expect(valueOf({ ...late, 'consumer.drainRate': '41/s' }, 'escape.replay')).toBe(800);
  });

  test('drains at the capacity of the consumers if no drain rate is set', () => {
    const { 'consumer.drainRate': _, ...unsaid } = late;
    // 49 handlers of 100 ms are the 490 a second of the drill.
    const given = { ...unsaid, 'consumer.instances': '49', 'consumer.workTime': '100 ms' };
    expect(valueOf(given, 'escape.replay')).toBeCloseTo(653, 0);
    expect(notCovered(given)).not.toContain('at least');
  });

  test('is counted as a lower bound if the drain rate is unknown', () => {
    const given = { 'workload.throughput': '40/s', 'inbox.window': '5 s', 'horizons.replay': '20 s' };
    expect(valueOf(given, 'escape.replay')).toBe(600);
    expect(notCovered(given)).toContain('at least 600 msg would be applied twice');
  });
});

describe('the messages of a crashed consumer', () => {
  const crashing: Given = {
    'inbox.window': '30 min',
    'source.deliveries': '10',
    'consumer.crashRate': '10/day',
    'consumer.unacked': '20 msg',
  };

  test('are redelivered after one visibility timeout, even if the window is shorter than ten of them', () => {
    const given = { ...crashing, 'source.lease': '10 min' };
    expect(valueOf(given, 'horizon.redelivery')).toBe(6000);
    expect(valueOf(given, 'escape.redelivery')).toBe(0);
    expect(valueOf({ ...given, 'source.lease': '40 min' }, 'escape.redelivery')).toBe(100);
  });

  test('are redelivered at once by a broker that detects the crash', () => {
    const given = { ...crashing, 'source.system': 'rabbitmq', 'source.lease': '40 min' };
    expect(valueOf(given, 'escape.redelivery')).toBe(0);
  });
});

describe('a provider whose idempotency keys expire', () => {
  const call: Given = {
    'effect.kind': 'external-call',
    'effect.transactional': 'no',
    'effect.idempotencyKeyWindow': '1 d',
  };

  test('is called again for the replayed messages whose keys have expired', () => {
    // The oldest four days, worked off at twice the rate at which messages still arrive.
    const given = { ...call, 'horizons.replay': '14 d', 'consumer.drainRate': '200/s' };
    expect(valueOf({ ...given, 'effect.idempotencyKeyWindow': '10 d' }, 'keys.escaping')).toBe(100 * 86_400 * 4 * 2);
    expect(valueOf({ ...given, 'effect.idempotencyKeyWindow': '14 d' }, 'keys.escaping')).toBe(0);
  });

  test.each(['horizons.deadLetter', 'horizons.outage'])('is not called again for all messages by %s', (path) => {
    const planned = planOf({ ...call, [path]: '14 d' });
    expect(planned.figures.has('keys.escaping')).toBe(false);
    const finding = planned.findings.find(({ rule }) => rule === 'provider.key-window-too-short');
    expect(fillTemplate(finding?.message ?? '', planned)).toMatch(/(?:redrive|outage) can be 14 d late\.$/);
  });
});

describe('with dropped partitions', () => {
  const dropped: Given = {
    ...drill,
    'inbox.window': '60 s',
    'horizons.replay': '150 s',
    'inbox.retention.kind': 'drop-partitions',
    'inbox.retention.partition': '60 s',
  };

  test('nothing of a replay is applied twice, and the database rejects the expired part: 3,062 were measured', () => {
    const { figures } = planOf(dropped);
    expect(figures.get('escape.replay')?.value).toBe(0);
    const [least, most] = ['refused.replayLeast', 'refused.replayMost'].map(
      (id) => figures.get(id)?.value ?? Number.NaN,
    );
    // 40 a second for 150 s less the window, and less the partition that may still stand.
    expect([least, most]).toEqual([40 * (150 - 60 - 60), 3600]);
    expect(notCovered(dropped)).toContain('1,200 msg to 3,600 msg would be rejected');
    expect(notCovered(dropped)).not.toContain('would be applied twice');
  });

  test('by arrival time, an old message lands in a current partition and is applied twice', () => {
    const given = { ...dropped, 'inbox.retention.partitionBy': 'arrival-time' };
    expect(valueOf(given, 'escape.replay')).toBeCloseTo((3600 * 490) / 450, 6);
    expect(valueOf(given, 'refused.replayMost')).toBeUndefined();
  });
});

describe('an outage', () => {
  const outage: Given = {
    ...log,
    'workload.throughput': '2,000/s',
    'consumer.drainRate': '6,000/s',
    'consumer.commitInterval': '5 s',
    'consumer.movedShare': '50%',
    'horizons.outage': '2 h',
  };

  test('repeats the messages that were applied but unacknowledged when it began, not the whole backlog', () => {
    expect(valueOf({ ...outage, 'inbox.window': '1 h' }, 'escape.outage')).toBe(5000);
  });

  test('on a log repeats those messages first, so a window slightly longer than the outage covers them', () => {
    const covered = { ...outage, 'inbox.window': '2.5 h' };
    expect(valueOf(covered, 'escape.outage')).toBe(0);
    expect(notCovered(covered)).toBe('');
  });

  test('on an unordered queue can repeat those messages until the backlog is drained', () => {
    const queue: Given = {
      'workload.throughput': '2,000/s',
      'consumer.drainRate': '6,000/s',
      'consumer.unacked': '250 msg',
      'horizons.outage': '2 h',
    };
    expect(valueOf({ ...queue, 'inbox.window': '2.5 h' }, 'escape.outage')).toBe(250);
    expect(valueOf({ ...queue, 'inbox.window': '3 h' }, 'escape.outage')).toBe(0);
  });
});

test('retries are missed if their delay exceeds the window', () => {
  const given = { 'workload.throughput': '1,000,000/day', 'producer.retryRate': '1%', 'horizons.producerRetry': '4 h' };
  // Delays spread evenly over 4 h: a quarter of 10,000 a day is later than 3 h.
  expect(valueOf({ ...given, 'inbox.window': '3 h' }, 'escape.producerRetry')).toBeCloseTo(2500, 6);
  expect(valueOf({ ...given, 'inbox.window': '4 h' }, 'escape.producerRetry')).toBe(0);
});

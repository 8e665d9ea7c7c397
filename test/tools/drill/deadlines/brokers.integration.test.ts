import { beforeAll, describe, test, vi } from 'vitest';
import type { Given } from '../../../model/given.ts';
import { consumeJetstream } from './jetstream.ts';
import { mostPolls, openKafka } from './kafka.ts';
import { mostRuns, openRabbitmq } from './rabbitmq.ts';
import { countRuns, listCures, listMessages, planScenario } from './scenario.ts';

// Plain consumers overrun a deadline, and then run again with each option of the plan's cure. The handlers only
// sleep, so all brokers share this file and all tests run at once. No asserted count changes unless a consumer or
// its broker stalls for 2 s or more.
vi.setConfig({ maxConcurrency: 100, testTimeout: 300_000 });

const secondsPerDay = 86_400;
const repeat = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value);
const countDuplicates = (runs: readonly number[]): number => runs.reduce((sum, count) => sum + count - 1, 0);

const oneMember: Given = {
  'workload.throughput': '0.5/s',
  'source.kind': 'log',
  'source.partitions': '1',
  'consumer.instances': '1',
  'consumer.rebalanceRate': '0/day',
  'consumer.workTime': '1 s',
  'horizons.outage': '1 h',
};

const planPoll = (commitBy: string, given: Given = {}) =>
  planScenario({
    ...oneMember,
    'source.system': 'kafka',
    'consumer.pollInterval': '7 s',
    'consumer.fetch': '10',
    'consumer.commitBy': commitBy,
    ...given,
  });

const planSession = (given: Given) =>
  planScenario({ ...oneMember, 'source.system': 'kafkajs', 'consumer.sessionTimeout': '6 s', ...given });

const planQueue = (given: Given) =>
  planScenario({ 'workload.throughput': '1/min', 'consumer.instances': '1', 'consumer.concurrency': '1', ...given });

function planRabbitmq(given: Given) {
  const base: Given = { 'source.system': 'rabbitmq', 'source.lease': '4 s', ...given };
  return {
    classic: planQueue({ ...base, 'source.queueType': 'classic' }),
    quorum: planQueue({ ...base, 'source.queueType': 'quorum', 'source.deliveries': '3' }),
  };
}

// Both are cured by the same consumer_timeout, which saves a server.
const slowDelivery = planRabbitmq({ 'consumer.workTime': '12 s', 'consumer.prefetch': '1' });
const fullPrefetch = planRabbitmq({ 'consumer.workTime': '1 s', 'consumer.prefetch': '15' });

let kafka: Awaited<ReturnType<typeof openKafka>>;
let rabbitmq: Awaited<ReturnType<typeof openRabbitmq>>;

beforeAll(async () => {
  const scenarios = [slowDelivery, fullPrefetch].flatMap((each) => Object.values(each));
  const profiles = scenarios.flatMap((each) => [each, ...each.cures]).map(({ profile }) => profile);
  [rabbitmq, kafka] = await Promise.all([openRabbitmq(profiles), openKafka()]);
  return async () => {
    rabbitmq.close();
    await kafka.close();
  };
}, 300_000);

// The group protocol is classic. With the consumer protocol (KIP-848), a group that its only member has left accepts
// some late commits, so the counts vary from run to run.
describe.concurrent('a poll of the Java client outlasts max.poll.interval.ms', () => {
  describe.for([
    { commitBy: 'fetch', rejected: mostPolls },
    // A failed auto-commit throws nothing.
    { commitBy: 'timer', rejected: 0 },
  ])('commit by $commitBy', ({ commitBy, rejected }) => {
    const scenario = planPoll(commitBy);
    const backlog = 20;

    test('the consumer processes nothing but its first poll', async ({ expect }) => {
      const outcome = await kafka.consumeWithJava(scenario.profile, backlog);
      expect(outcome).toMatchObject({ polls: repeat(mostPolls, listMessages(10)), rejected, committed: 0 });
      expect(scenario.rule).toBe('consumer.poll-interval-below-work');
      expect(scenario.predict('run.started')).toBe(outcome.polls[0]?.length);
      // Every run of the handler is a repeat, and it takes 1 s.
      expect(scenario.predict('duplicates.lateRunWorst')).toBe(secondsPerDay);
    });

    test.for(listCures(scenario))('no duplicate remains: $fix', async ({ profile }, { expect }) => {
      const { polls, ...commits } = await kafka.consumeWithJava(profile, backlog, { polls: backlog });
      expect(polls.flat()).toEqual(listMessages(backlog));
      expect(commits).toMatchObject({ rejected: 0, committed: backlog });
    });
  });

  describe('commit after each record', () => {
    const scenario = planPoll('each');
    const backlog = 10;

    test('the records after the deadline are repeated once', async ({ expect }) => {
      const { polls, rejected, committed } = await kafka.consumeWithJava(scenario.profile, backlog);
      expect(rejected).toBeGreaterThan(0);
      expect(rejected).toBeLessThan(backlog);
      expect(polls).toEqual([listMessages(backlog), listMessages(backlog).slice(-rejected)]);
      expect(committed).toBe(backlog);
      expect(scenario.predict('run.retries')).toBe(polls.length - 1);
    });

    test('a loop that abandons the poll at the first rejected commit repeats one record', async ({ expect }) => {
      const { polls, ...commits } = await kafka.consumeWithJava(scenario.profile, backlog, { onRejection: 'abandon' });
      expect(commits).toMatchObject({ rejected: 1, committed: backlog });
      expect(countRuns(polls.flat(), backlog).toSorted((a, b) => a - b)).toEqual([...repeat(backlog - 1, 1), 2]);
    });

    test('a poll of more than two intervals repeats its last record twice', async ({ expect }) => {
      const { polls } = await kafka.consumeWithJava(planPoll('each', { 'consumer.fetch': '18' }).profile, 18);
      const runs = countRuns(polls.flat(), 18);
      expect([runs[0], runs.at(-1)]).toEqual([1, 3]);
    });

    test.for(listCures(scenario))('no duplicate remains: $fix', async ({ profile }, { expect }) => {
      const { polls, ...commits } = await kafka.consumeWithJava(profile, backlog, { polls: backlog });
      expect(polls.flat()).toEqual(listMessages(backlog));
      expect(commits).toMatchObject({ rejected: 0, committed: backlog });
    });
  });
});

describe.concurrent('the session timeout of KafkaJS spans one message', () => {
  const slow = planSession({ 'workload.throughput': '1/min', 'consumer.workTime': '10 s' });

  test('a batch of quick messages may take twice as long', async ({ expect }) => {
    const quick = planSession({});
    expect(await kafka.consumeWithKafkajs(quick.profile, 12)).toEqual({ processed: listMessages(12), committed: 12 });
    expect(quick.predict('duplicates.lateRunWorst')).toBe(0);
  });

  test('a slow message is never committed', async ({ expect }) => {
    expect(await kafka.consumeWithKafkajs(slow.profile, 1)).toEqual({ processed: repeat(mostPolls, 0), committed: 0 });
    expect(slow.rule).toBe('consumer.run-exceeds-limit');
    expect(slow.predict('duplicates.lateRunWorst')).toBe(secondsPerDay / 10);
  });

  test.for(listCures(slow))('no duplicate remains: $fix', async ({ profile }, { expect }) => {
    expect(await kafka.consumeWithKafkajs(profile, 2)).toEqual({ processed: [0, 1], committed: 2 });
  });
});

describe.concurrent('the consumer timeout of RabbitMQ', () => {
  const timedOut = /PRECONDITION_FAILED - delivery acknowledgement on channel \d+ timed out/;

  test('a slow message runs until the delivery limit of a quorum queue', async ({ expect }) => {
    const { profile, rule, predict } = slowDelivery.quorum;
    const outcome = await rabbitmq.consume(profile, 1);
    const errors = repeat(3, expect.stringMatching(timedOut));
    expect(outcome).toEqual({ runs: [3], acknowledged: [], deadLettered: [0], errors });
    expect(rule).toBe('lease.shorter-than-work');
    expect([predict('lease.copies')]).toEqual(outcome.runs);
  });

  test('a slow message never leaves a classic queue', async ({ expect }) => {
    const { profile, rule, predict } = slowDelivery.classic;
    expect(await rabbitmq.consume(profile, 1)).toMatchObject({ runs: [mostRuns], acknowledged: [], deadLettered: [] });
    expect(rule).toBe('lease.shorter-than-work');
    // A plan omits a metric that is unbounded.
    expect(predict('lease.copies')).toBeUndefined();
  });

  test('the late messages of a full buffer run until the delivery limit of a quorum queue', async ({ expect }) => {
    const { profile, rule, predict } = fullPrefetch.quorum;
    const { runs, deadLettered, errors } = await rabbitmq.consume(profile, 15);
    const inTime = runs.lastIndexOf(1) + 1;
    expect(runs).toEqual([...repeat(inTime, 1), ...repeat(15 - inTime, 3)]);
    expect(deadLettered.toSorted((a, b) => a - b)).toEqual(listMessages(15).slice(inTime));
    expect(errors).toEqual(repeat(3, expect.stringMatching(timedOut)));
    expect(rule).toBe('lease.buffer-outlives-lease');
    expect(predict('lease.bufferCopies')).toBe(runs.at(-1));
    // The first message is 3 s early, and the one at twice the safe prefetch is 4 s late.
    expect(inTime).toBeGreaterThan(0);
    expect(inTime).toBeLessThan(2 * (predict('lease.safePrefetch') ?? 0));
  });

  test('the late messages of a full buffer never leave a classic queue', async ({ expect }) => {
    const { profile, rule, predict } = fullPrefetch.classic;
    const { runs, acknowledged } = await rabbitmq.consume(profile, 15);
    expect([runs[0], Math.max(...runs)]).toEqual([1, mostRuns]);
    expect(acknowledged.length).toBeLessThan(2 * (predict('lease.safePrefetch') ?? 0));
    expect(rule).toBe('lease.buffer-outlives-lease');
    expect(predict('lease.bufferCopies')).toBeUndefined();
  });

  describe('a client that discards the buffer of a closed channel', () => {
    test('drains a classic queue, and repeats only what it was processing', async ({ expect }) => {
      const { runs, acknowledged, errors } = await rabbitmq.consume(fullPrefetch.classic.profile, 15, 'discard');
      expect(new Set(acknowledged)).toEqual(new Set(listMessages(15)));
      expect(countDuplicates(runs)).toBeGreaterThan(0);
      // The message in the handler, and one whose acknowledgement crossed the closing of the channel.
      expect(countDuplicates(runs)).toBeLessThanOrEqual(2 * errors.length);
    });

    test('lets a quorum queue dead-letter messages that never ran', async ({ expect }) => {
      const { profile } = planRabbitmq({ 'consumer.workTime': '1 s', 'consumer.prefetch': '30' }).quorum;
      const { runs, deadLettered } = await rabbitmq.consume(profile, 30, 'discard');
      expect(runs.slice(20)).toEqual(repeat(10, 0));
      expect(deadLettered).toEqual(expect.arrayContaining(listMessages(30).slice(20)));
    });
  });

  describe.for([
    { name: 'a slow message in a classic queue', scenario: slowDelivery.classic, backlog: 2 },
    { name: 'a slow message in a quorum queue', scenario: slowDelivery.quorum, backlog: 2 },
    { name: 'a full buffer of a classic queue', scenario: fullPrefetch.classic, backlog: 15 },
    { name: 'a full buffer of a quorum queue', scenario: fullPrefetch.quorum, backlog: 15 },
  ])('$name', ({ scenario, backlog }) => {
    test.for(listCures(scenario))('no duplicate remains: $fix', async ({ profile }, { expect }) => {
      expect(await rabbitmq.consume(profile, backlog)).toEqual({
        runs: repeat(backlog, 1),
        acknowledged: listMessages(backlog),
        deadLettered: [],
        errors: [],
      });
    });
  });
});

// test/tools/drill/lease.integration.test.ts covers the delivery limit, and a buffer that is refilled continuously.
describe.concurrent('the AckWait of JetStream', () => {
  const fetching: Given = { 'source.system': 'jetstream', 'consumer.receive': 'whole' };

  describe('a slow message', () => {
    // It is delivered at 0, 6 and 12 s, and acknowledged at 15 s. The fourth instance stays idle.
    const scenario = planQueue({
      ...fetching,
      'source.lease': '6 s',
      'consumer.workTime': '15 s',
      'consumer.instances': '4',
      'consumer.prefetch': '1',
    });

    test('runs once per AckWait', async ({ expect }) => {
      const runs = await consumeJetstream(scenario.profile, 1);
      expect(runs).toEqual([3]);
      expect([scenario.predict('lease.copies')]).toEqual(runs);
      expect(scenario.rule).toBe('lease.shorter-than-work');
    });

    test.for(listCures(scenario))('no duplicate remains: $fix', async ({ profile }, { expect }) => {
      expect(await consumeJetstream(profile, 1)).toEqual([1]);
    });
  });

  describe('a fetched buffer', () => {
    // Its messages are acknowledged at 6, 12, 18 and 24 s.
    const planBuffer = (prefetch: number, instances: number) =>
      planQueue({
        ...fetching,
        'source.lease': '15 s',
        'consumer.workTime': '6 s',
        'consumer.slowTime': '6 s',
        'consumer.instances': `${instances}`,
        'consumer.prefetch': `${prefetch}`,
      });

    test.for([
      { prefetch: 2, expected: [1, 1] },
      { prefetch: 3, expected: [1, 1, 2] },
      { prefetch: 4, expected: [1, 1, 2, 2] },
    ])('of $prefetch repeats the messages beyond the safe prefetch', async ({ prefetch, expected }, { expect }) => {
      const { profile, predict } = planBuffer(prefetch, 2);
      const runs = await consumeJetstream(profile, prefetch);
      expect(runs).toEqual(expected);
      expect(predict('lease.safePrefetch')).toBe(runs.lastIndexOf(1) + 1);
      expect(predict('lease.bufferRepeats')).toBeCloseTo(countDuplicates(runs) / prefetch);
    });

    test('stays below the planned repeats if no other instance has room', async ({ expect }) => {
      const { profile, predict } = planBuffer(4, 1);
      expect(await consumeJetstream(profile, 4)).toEqual([1, 1, 1, 1]);
      expect(predict('lease.bufferRepeats')).toBeGreaterThan(0);
    });

    test.for(listCures(planBuffer(4, 2)))('no duplicate remains: $fix', async ({ profile }, { expect }) => {
      expect(await consumeJetstream(profile, 4)).toEqual([1, 1, 1, 1]);
    });
  });
});

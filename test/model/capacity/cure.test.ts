import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { plan } from '../../../src/model/plan/plan.ts';
import type { Cure } from '../../../src/model/results/cure.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { fillRounded } from '../../../src/report/template.ts';
import { type Given, nothing } from '../given.ts';
import { byEffort } from '../../effort.ts';
import { firstFix, listLimits, listRemedies, readInstructions } from '../inspect.ts';

function planOf(given: Given): Plan {
  const flags = Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text }));
  return plan(loadProfile({ flags }, nothing), { comparison: false, unused: false });
}

const valueOf = ({ figures }: Plan, id: string) => figures.get(id)?.value;
const failuresOf = ({ findings }: Plan) => findings.filter(({ level }) => level === 'failure').map(({ rule }) => rule);
const textsOf = (planned: Plan) => firstFix(planned)?.options.map((option) => option.map(({ text }) => text));

/** The advice as a user would enter it. */
function follow(given: Given, option: Cure['options'][number]): Given {
  const entered = option.map(({ input, value }) => {
    const isCount = /batch$|fetch|prefetch|retry|deliveries|instances|concurrency|partitions/.test(input);
    return [input, isCount ? String(value) : input === 'source.backoff' ? `[${value} s]` : `${value} s`];
  });
  // The two are one setting, and a profile should state only one of them.
  const { 'source.consumerTimeout': _timeout, ...others } = given;
  return { ...(option.some(({ input }) => input === 'source.lease') ? others : given), ...Object.fromEntries(entered) };
}

const sqs = { 'source.system': 'sqs-standard', 'workload.throughput': '1/s' };
const slowJobs = { ...sqs, 'source.deliveries': '3', 'consumer.instances': '60', 'consumer.workTime': '45 s' };
const lambda = { ...sqs, 'source.lease': '180 s', 'consumer.batch': '50', 'consumer.functionTimeout': '30 s' };
const kafka = {
  'source.system': 'kafka',
  'workload.throughput': '2/s',
  'source.partitions': '3',
  'consumer.instances': '3',
  'consumer.workTime': '1 s',
};

describe('a visibility timeout below the processing time', () => {
  test('is corrected, instead of being hidden by more consumers', () => {
    const planned = planOf(slowJobs);
    // Each of 86,400 jobs would run three times, but 60 handlers complete only 1,920 runs each.
    expect(firstFix(planned)?.duplicates).toEqual({ case: 'mean', before: expect.closeTo(60 * 1920), after: 0 });
    expect(textsOf(planned)).toEqual([['set VisibilityTimeout to 120 (2 min)']]);
    expect(new Set(listRemedies(planned).map(({ input }) => input))).toEqual(new Set(['source.lease']));
    expect(planned.findings.map(({ advice }) => advice).join()).not.toMatch(/handlers in total/);
  });

  test('still fails with enough consumers for the redeliveries', () => {
    const planned = planOf({ ...slowJobs, 'consumer.instances': '136' });
    expect([planned.recommendation.feasible, failuresOf(planned)]).toEqual([false, ['lease.shorter-than-work']]);
    expect(firstFix(planned)?.duplicates?.before).toBe(2 * 86_400);
  });

  test('sizes the consumers for one delivery per message', () => {
    const changes = listRemedies(planOf({ ...slowJobs, 'consumer.instances': '10' }));
    // 45 jobs run at any time, at a target utilization of 70%: 65, rounded up.
    expect(changes.find(({ input }) => input === 'consumer.instances')).toMatchObject({
      value: 80,
      with: { 'source.lease': 120 },
    });
  });

  test('is only a warning for a few slow messages whose late acknowledgement counts', () => {
    const planned = planOf({
      'source.system': 'jetstream',
      'workload.throughput': '1/s',
      'consumer.prefetch': '1',
      'consumer.workTime': '1 s',
      'consumer.slowTime': '45 s',
      'consumer.slowShare': '1%',
    });
    expect(failuresOf(planned)).toEqual([]);
    expect(firstFix(planned)?.duplicates).toEqual({ case: 'mean', before: 864, after: 0 });
  });

  test('leads as the first warning, and counts only its own duplicates if other causes are far larger', () => {
    const planned = planOf({
      'source.kind': 'queue',
      'workload.throughput': '1/s',
      'source.lease': '30 s',
      'consumer.slowTime': '45 s',
      'consumer.slowShare': '0.01%',
      'producer.upstreamRetryRate': '5%',
    });
    expect(planned.findings[0]).toMatchObject({ rule: 'lease.shorter-than-work', level: 'warning' });
    // 0.01% of 86,400 messages run twice. The 4,320 upstream resends cause no finding.
    expect(firstFix(planned)?.duplicates).toEqual({ case: 'mean', before: expect.closeTo(8.64), after: 0 });
    expect(planned.findings.find(({ rule }) => rule === 'lease.shorter-than-work')?.advice).toMatch(
      /source.lease to 2 min/,
    );
  });

  test('is renewed where the lock has a maximum of five minutes', () => {
    const planned = planOf({
      'source.system': 'service-bus',
      'workload.throughput': '10/h',
      'consumer.workTime': '350 s',
    });
    expect(textsOf(planned)).toEqual([['set MaxAutoLockRenewalDuration to 15 min']]);
  });

  test('is renewed in a share group', () => {
    const given = { 'source.system': 'kafka-share-group', 'workload.throughput': '2/min', 'consumer.workTime': '90 s' };
    expect(textsOf(planOf(given))).toEqual([[expect.stringContaining('AcknowledgeType.RENEW')]]);
  });

  test('is extended by a Pub/Sub client, but not by a push endpoint', () => {
    const given = {
      'source.system': 'pubsub',
      'workload.throughput': '1/min',
      'consumer.workTime': '3 s',
      'consumer.slowTime': '90 s',
    };
    expect(firstFix(planOf({ ...given, 'source.pushes': 'false' }))).toBeUndefined();
    for (const stated of [{}, { 'consumer.leaseRenewal': '1 h' }]) {
      const planned = planOf({ ...given, ...stated, 'source.pushes': 'true' });
      expect(planned.findings[0]).toMatchObject({ rule: 'lease.shorter-than-work', level: 'failure' });
      expect(textsOf(planned)).toEqual([['set ackDeadlineSeconds to 180 (3 min)']]);
    }
  });

  test('cannot be raised by the receiver of a webhook', () => {
    const planned = planOf({ 'source.system': 'slack', 'workload.throughput': '1/s', 'consumer.workTime': '10 s' });
    expect(valueOf(planned, 'lease.copies')).toBe(4);
    expect(textsOf(planned)).toEqual([[expect.stringMatching(/your own job queue, finish the handler within 300 ms/)]]);
  });

  test('does not concern a handler that acknowledges first', () => {
    expect(firstFix(planOf({ ...slowJobs, 'practices.progress': 'on-receipt' }))?.rules).toEqual([
      'progress.on-receipt',
    ]);
  });

  test('counts the batching window and the rest of the batch', () => {
    const batched = { ...sqs, 'consumer.workTime': '2 s', 'consumer.batch': '10', 'consumer.acknowledge': 'batch' };
    expect(firstFix(planOf(batched))).toBeUndefined();
    const planned = planOf({ ...batched, 'consumer.batchWindow': '15 s' });
    expect([valueOf(planned, 'lease.held'), planned.recommendation.feasible]).toEqual([35, false]);
  });
});

test("RabbitMQ's consumer timeout and the visibility timeout are one value", () => {
  const jobs = {
    'source.system': 'rabbitmq',
    'workload.throughput': '1/h',
    'consumer.instances': '2',
    'consumer.prefetch': '1',
    'consumer.workTime': '45 min',
  };
  const [native, generic] = ['source.consumerTimeout', 'source.lease'].map((path) =>
    planOf({ ...jobs, [path]: '2 h' }),
  );
  expect(native?.figures).toEqual(generic?.figures);
  expect(native && failuresOf(native)).toEqual([]);
  expect(textsOf(planOf(jobs))).toEqual([['set consumer_timeout to 7200000 (2 h)']]);
  expect(firstFix(planOf(jobs))?.cause).toContain('only before RabbitMQ 4.3');
  expect(firstFix(planOf({ ...jobs, 'source.queueType': 'quorum' }))?.cause).not.toContain('only before RabbitMQ 4.3');
});

test('a handler that blocks for more than two AMQP heartbeat timeouts needs a thread or a longer timeout', () => {
  const given = {
    'source.system': 'rabbitmq',
    'workload.throughput': '10/h',
    'consumer.prefetch': '1',
    'consumer.heartbeat': '60 s',
    'consumer.workTime': '350 s',
  };
  expect(textsOf(planOf(given))).toEqual([
    [expect.stringContaining('another thread')],
    ['set heartbeat to 600 (10 min) on both the client and the server'],
  ]);
  const spared: readonly Given[] = [
    { 'consumer.workTime': '110 s' },
    { 'consumer.heartbeat': '0 s' },
    { 'practices.handsOff': 'true' },
    { 'source.system': 'celery', 'practices.progress': 'after-effect' },
  ];
  expect(spared.filter((change) => firstFix(planOf({ ...given, ...change })) !== undefined)).toEqual([]);
  expect(failuresOf(planOf({ ...given, 'practices.progress': 'on-receipt' }))).toEqual(['progress.on-receipt']);
});

test('a shutdown timeout below the processing time leads as a warning, and its fix removes its duplicates', () => {
  const planned = planOf({
    ...slowJobs,
    'source.lease': '10 min',
    'consumer.crashRate': '18/day',
    'consumer.shutdownTimeout': '30 s',
  });
  expect(planned.findings[0]).toMatchObject({ rule: 'consumer.shutdown-below-work', level: 'warning' });
  expect(textsOf(planned)).toEqual([['set consumer.shutdownTimeout to 2 min']]);
  // An instance is busy for 45 s of each minute, and a job is at risk for its first 15 s.
  expect(firstFix(planned)?.duplicates).toEqual({ case: 'mean', before: expect.closeTo(18 / 4), after: 0 });
});

test('an unlimited prefetch fails only with a backlog that outlasts the timeout, and gets a usual value', () => {
  const given = {
    'source.system': 'rabbitmq',
    'workload.throughput': '50/s',
    'consumer.instances': '4',
    'consumer.workTime': '40 ms',
  };
  expect(firstFix(planOf({ ...given, 'horizons.outage': '10 min' }))).toBeUndefined();
  const planned = planOf({ ...given, 'horizons.outage': '8 h' });
  expect(textsOf(planned)).toEqual([['set the prefetch count (basic.qos) to 100']]);
  // Four handlers repeat 25 messages a second each.
  expect(firstFix(planned)?.duplicates).toEqual({ case: 'worst', before: 100 * 86_400, after: 0 });
});

describe('a batch that outlasts its function', () => {
  const planned = planOf({ ...lambda, 'source.deliveries': '4', 'consumer.workTime': '1.5 s' });

  test('repeats the 20 messages that each attempt reaches', () => {
    expect(valueOf(planned, 'run.started')).toBe(20);
    expect(valueOf(planned, 'duplicates.lateRun')).toBeCloseTo((86_400 / 50) * 20 * 3);
    expect([planned.recommendation.feasible, failuresOf(planned)]).toEqual([false, ['consumer.run-exceeds-limit']]);
  });

  test('needs a smaller batch, or a longer timeout with a visibility timeout six times as long', () => {
    expect(textsOf(planned)).toEqual([
      ['set BatchSize to 10'],
      ['set the function Timeout to 180 (3 min)', 'set VisibilityTimeout to 1080 (18 min)'],
    ]);
  });
});

describe('a poll that outlasts the poll interval', () => {
  test('keeps every consumer busy with repeats until the records expire', () => {
    const planned = planOf({ ...kafka, 'horizons.outage': '1 h' });
    expect(valueOf(planned, 'duplicates.lateRunWorst')).toBe(3 * 86_400);
    expect(valueOf(planned, 'horizon.redelivery')).toBe(7 * 86_400);
    expect(planned.recommendation.feasible).toBe(false);
    expect(textsOf(planned)?.[0]).toEqual(['set max.poll.records to 150']);
  });

  test('gets one interval further with each repetition if every record is committed', () => {
    // Kafka 4.2 delivered the records 0 to 17, 6 to 17 and 12 to 17.
    const given = { ...kafka, 'consumer.commitBy': 'each', 'consumer.fetch': '18', 'consumer.pollInterval': '7 s' };
    expect(valueOf(planOf(given), 'run.retries')).toBe(2);
  });

  test('needs a longer interval, not polls of one record, if one rare message is slow', () => {
    const given = {
      ...kafka,
      'consumer.workTime': '5 ms',
      'consumer.slowTime': '8 min',
      'consumer.slowShare': '0.001%',
    };
    expect(textsOf(planOf(given))).toEqual([['set max.poll.interval.ms to 1200000 (20 min)']]);
  });

  test.each<Given>([{}, { 'consumer.fetch': '100' }])('can be caused by a batch that is larger than %j', (fetch) => {
    const planned = planOf({ ...kafka, ...fetch, 'consumer.workTime': '200 ms', 'consumer.batch': '2000' });
    expect([valueOf(planned, 'run.time'), failuresOf(planned)]).toEqual([400, ['consumer.poll-interval-below-work']]);
    expect(textsOf(planned)?.[0]).toEqual(['set consumer.batch to 750']);
  });

  test('cannot happen if the topic never holds that many records', () => {
    expect(failuresOf(planOf({ ...kafka, 'workload.throughput': '10/day' }))).toEqual([]);
  });

  test('does not concern a consumer that hands its records to other threads', () => {
    expect(firstFix(planOf({ ...kafka, 'practices.handsOff': 'true' }))).toBeUndefined();
  });
});

test.each<[string, Given, string]>([
  ['a task time limit', { ...sqs, 'source.lease': '1 h', 'consumer.timeLimit': '1 min' }, 'consumer.run-exceeds-limit'],
  [
    'the session timeout of KafkaJS',
    { ...kafka, 'source.system': 'kafkajs', 'workload.throughput': '1/h' },
    'consumer.run-exceeds-limit',
  ],
  [
    'an idle transaction timeout',
    { ...sqs, 'source.lease': '1 h', 'inbox.idleTransactionTimeout': '1 min' },
    'consumer.run-exceeds-limit',
  ],
  [
    'a Kafka transaction timeout',
    {
      ...kafka,
      'workload.throughput': '1/h',
      'consumer.fetch': '1',
      'effect.kind': 'broker-write',
      'producer.transactionTimeout': '1 min',
    },
    'transaction.open-beyond-timeout',
  ],
  ['a claim', { ...sqs, 'source.lease': '1 h', 'inbox.claim.expiry': '1 min' }, 'claim.shorter-than-work'],
])('%s spans the processing of a message', (_name, given, rule) => {
  const [within, beyond] = ['20 s', '70 s'].map((time) => planOf({ ...given, 'consumer.workTime': time }));
  expect(within && listLimits(within)).toEqual([]);
  expect(beyond && listLimits(beyond)).toEqual([rule]);
  expect(beyond && firstFix(beyond)?.rules).toContain(rule);
});

describe('handler errors', () => {
  const stream = {
    'source.system': 'kinesis',
    'workload.throughput': '100/s',
    'consumer.batch': '100',
    'consumer.poisonBatch': 'until-expiry',
  };

  test('are unknown without a rate, with the repeats of one retry', () => {
    const planned = planOf(stream);
    expect(planned.unknownCauses.map(({ figure }) => figure)).toContain('duplicates.handlerError');
    expect(planned.figures.has('duplicates.handlerError')).toBe(false);
    expect(fillRounded(firstFix(planned)?.cause ?? '', planned)).toMatch(/49\.5 messages on average and 99 at worst/);
  });

  test('are unbounded without a retry limit, and last until the records expire', () => {
    const planned = planOf({ ...stream, 'consumer.errorRate': '0.0001%' });
    expect(planned.unbounded).toContain('duplicates.total');
    expect(valueOf(planned, 'horizon.redelivery')).toBe(86_400);
  });

  test('repeat half a batch per retry, and nothing if only the item is retried', () => {
    const given = {
      ...stream,
      'consumer.poisonBatch': 'bounded',
      'consumer.errorRate': '0.0001%',
      'consumer.retryLimit': '3',
    };
    // 8.64 failures a day, almost all in a batch of their own.
    expect(valueOf(planOf(given), 'duplicates.handlerError')).toBeCloseTo(8.64 * 3 * 49.5, 0);
    expect(valueOf(planOf({ ...given, 'consumer.retryScope': 'item' }), 'duplicates.handlerError')).toBe(0);
  });

  test('repeat a call that was made before the error', () => {
    const planned = planOf({
      ...sqs,
      'effect.kind': 'external-call',
      'source.deliveries': '5',
      'consumer.errorRate': '1%',
    });
    expect(valueOf(planned, 'duplicates.handlerError')).toBeCloseTo(864 * 4);
    expect(planned.recommendation.key).toBe('claim');
  });
});

test('standby relays add no capacity, so the remedy is to publish in batches', () => {
  const planned = planOf({
    'source.system': 'rabbitmq',
    'workload.throughput': '100/s',
    'outbox.relays': '6',
    'outbox.claim': 'single',
    'outbox.publishTime': '50 ms',
  });
  expect(valueOf(planned, 'outbox.relayCapacity')).toBe(20);
  expect(listRemedies(planned).map(({ input, value }) => [input, value])).toEqual([['outbox.publishTime', 0.005]]);
});

test('the idempotent producer is advised only if it is not enabled', () => {
  const [off, on] = ['false', 'true'].map((enabled) =>
    readInstructions(planOf({ 'workload.throughput': '2000/s', 'producer.idempotent': enabled })),
  );
  expect(off).toContain('Set enable.idempotence=true');
  expect(on).toContain('Keep idempotence on');
});

const seconds = (...values: number[]) => fc.constantFrom(...values.map((value) => `${value} s`));
const counts = (...values: number[]) => fc.constantFrom(...values.map(String));

const work = {
  'workload.throughput': fc.constantFrom('10/h', '1/s', '200/s'),
  'consumer.workTime': seconds(0.02, 0.7, 4, 45, 400, 2000),
};
const tail = fc.oneof(
  fc.constant({}),
  fc.record({ 'consumer.slowTime': seconds(2500, 9000), 'consumer.slowShare': fc.constantFrom('0.1%', '5%') }),
);
const record = (required: Record<string, fc.Arbitrary<string>>, optional: Record<string, fc.Arbitrary<string>>) =>
  fc
    .tuple(fc.record({ ...work, ...required }), fc.record(optional, { requiredKeys: [] }), tail)
    .map((parts): Given =>
      Object.fromEntries(parts.flatMap((part) => Object.entries(part)).map(([path, text]) => [path, String(text)])),
    );

const queues = ['sqs-standard', 'sqs-fifo', 'rabbitmq', 'pubsub', 'service-bus', 'jetstream', 'slack', 'stripe'];
const profiles = fc.oneof(
  record(
    { 'source.system': fc.constantFrom(...queues) },
    { 'consumer.prefetch': counts(1, 20, 500), 'consumer.instances': counts(2, 50), 'horizons.outage': seconds(3600) },
  ),
  record(
    { 'source.system': fc.constant('sqs-standard'), 'consumer.functionTimeout': seconds(3, 30, 300) },
    { 'consumer.batch': counts(1, 10, 100), 'consumer.batchWindow': seconds(5, 60), 'source.lease': seconds(60, 1800) },
  ),
  record(
    { 'source.kind': fc.constant('queue'), 'source.lease': seconds(5, 120) },
    {
      'source.backoff': fc.constant('[1 s, 10 s]'),
      'consumer.timeLimit': seconds(60, 3600),
      'inbox.claim.expiry': seconds(30),
    },
  ),
  record(
    { 'source.system': fc.constantFrom('kafka', 'librdkafka', 'kafkajs', 'spring-kafka') },
    { 'consumer.fetch': counts(10, 2000), 'consumer.errorRate': fc.constant('0.01%'), 'consumer.batch': counts(50) },
  ),
);

test('planning again with any option of a cure removes its cause', () => {
  const numRuns = byEffort(40, 200);
  const followed = fc.sample(profiles, { seed: 33, numRuns }).flatMap((given) => {
    const planned = planOf(given);
    const cure = firstFix(planned);
    const overruns = listLimits(planned).filter(
      (rule) => rule !== 'consumer.below-load' && !rule.startsWith('broker.'),
    );
    expect(overruns.length > 0 && cure === undefined, JSON.stringify(given)).toBe(false);
    return (cure?.options ?? []).map((option, index) => {
      const after = planOf(follow(given, option));
      const remaining = [...listLimits(after), ...after.findings.map(({ rule }) => rule)]
        // Six function timeouts are a recommendation of AWS, not a deadline.
        .filter(
          (rule) => cure?.rules.includes(rule) && (rule !== 'lease.below-function' || firstFix(after) !== undefined),
        )
        // The peak may still exceed what the mean does not.
        .filter((rule) => rule !== 'consumer.below-load' || after.recommendation.feasible === false);
      expect(remaining, JSON.stringify([given, index])).toEqual([]);
      const ids = cure?.rules.includes('consumer.errors-repeat-work')
        ? ['handlerError']
        : ['leaseExpiry', 'lateRunWorst', 'fullBufferWorst'];
      expect(
        ids.filter(
          (id) => (valueOf(after, `duplicates.${id}`) ?? 0) > 0 || after.unbounded.includes(`duplicates.${id}`),
        ),
        JSON.stringify([given, option]),
      ).toEqual([]);
      return option;
    });
  });
  expect(followed.length).toBeGreaterThan(numRuns / 2);
});

import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { day, hour, install } from './database.ts';
import { type Crash, Pipeline, window } from './pipeline.ts';
import { logPlan, queuePlan } from './plans.ts';
import { servers, testOn } from './servers.ts';

interface Step {
  readonly run: (pipeline: Pipeline) => Promise<void> | void;
  readonly toString: () => string;
}

function defineStep<Value>(
  name: string,
  weight: number,
  values: fc.Arbitrary<Value>,
  run: (pipeline: Pipeline, value: Value) => Promise<void> | void,
): fc.WeightedArbitrary<Step> {
  return {
    weight,
    arbitrary: values.map((value) => ({
      run: (pipeline) => run(pipeline, value),
      toString: () => `${name} ${JSON.stringify(value)}`,
    })),
  };
}

const partition = fc.nat(1);
const someReaders = fc.oneof(fc.constant([0, 1, 2, 3]), fc.subarray([0, 1, 2, 3], { minLength: 1 }));
const select = ({ readers }: Pipeline, indexes: readonly number[]) =>
  readers.filter((_, index) => indexes.includes(index));

// Lag and a stopped scheduler are the stretches in which time passes without deliveries or maintenance.
const step = fc.oneof(
  defineStep(
    'publish',
    10,
    fc.tuple(partition, fc.constantFrom(0, 0, -window, -2 * day, 5 * day)),
    (pipeline, values) => pipeline.publish(...values),
  ),
  defineStep('resend', 10, fc.tuple(fc.nat(100), partition), (pipeline, values) => pipeline.resend(...values)),
  defineStep('wait', 10, fc.constantFrom(90_000, hour, 2 * hour, window, window + 1, 7 * day), (pipeline, duration) =>
    pipeline.wait(duration),
  ),
  defineStep(
    'deliver',
    8,
    fc.tuple(fc.nat(3), fc.constantFrom<Crash>('none', 'before commit', 'after commit')),
    async (pipeline, [index, crash]) => {
      for (const reader of select(pipeline, [index])) await pipeline.deliver(reader, crash);
    },
  ),
  defineStep('drain', 8, someReaders, (pipeline, indexes) => pipeline.drain(select(pipeline, indexes))),
  defineStep('replay', 2, fc.nat(3), async (pipeline, index) => {
    for (const reader of select(pipeline, [index])) await pipeline.replay(reader);
  }),
  defineStep('report and expire', 14, someReaders, async (pipeline, indexes) => {
    await pipeline.report(select(pipeline, indexes));
    await pipeline.expire();
  }),
  defineStep('make partitions', 1, fc.constant(null), (pipeline) => pipeline.makePartitions()),
);

const workload = { throughput: '2000 msg/s', handlers: 2 };
const planInbox = (retention: Readonly<Record<string, string>>) =>
  queuePlan({ window: `${window} ms`, retention }, {}, workload);
const planOffsets = (retention: string) =>
  logPlan({
    workload,
    producer: { upstreamHorizon: `${window} ms` },
    inbox: { shortWindow: { retention, length: `${window} ms` } },
  });

describe.each(servers)('each message is applied once or is older than the watermark on $name', (server) => {
  const it = testOn(server);

  it.each([
    ['inbox table', () => planInbox({ kind: 'delete' }), 4, []],
    [
      'time-partitioned inbox',
      () => planInbox({ kind: 'drop-partitions', partition: '1 h' }),
      3,
      ['no-partition', 'expired'],
    ],
    ['dedup table', () => planOffsets('delete'), 8, ['fenced']],
    ['partitioned dedup table', () => planOffsets('drop-partitions'), 2, ['fenced', 'no-partition', 'expired']],
  ])('%s', async (_, createPlan, numRuns, expected) => {
    const plan = createPlan();
    const outcomes = new Set<string>();
    await fc.assert(
      fc.asyncProperty(fc.array(step, { minLength: 120, maxLength: 120 }), async (steps) => {
        const database = await install(server, plan);
        const pipeline = new Pipeline(database, await database.session());
        await pipeline.start();
        for (const { run } of steps) await run(pipeline);
        for (const outcome of pipeline.outcomes) outcomes.add(outcome);
        await pipeline.verify();
      }),
      // Shrinking would install the script hundreds of times.
      { seed: 1, numRuns, plugins: [fc.unbiased()], endOnFailure: true },
    );
    expect(outcomes).toEqual(new Set(['new', 'duplicate', 'keys removed', ...expected]));
  });
});

import { describe, expect, it } from 'vitest';
import { check, loadProfile, plan } from '../../../src/index.ts';
import { runInMemory } from '../../cli/program.ts';
import { readSummary } from '../../report/plan/summary-parts.ts';

const run = async (line: string, command = 'plan'): Promise<string> =>
  (await runInMemory([command, ...line.split(' ')])).stdout.replaceAll(/\s+/g, ' ');

const kafka = '--source kafka --database postgres';

describe('a key that is stored before the effect', () => {
  const values = {
    workload: { throughput: '4000/day' },
    source: { system: 'stripe' },
    effect: { system: 'postgres' },
    consumer: { errorRate: '0.5%' },
    practices: { marker: 'before-effect' },
  };

  it('loses the messages whose handler fails, and leaves no guarantee', async () => {
    const planned = plan(loadProfile({ values }));
    // 0.5% of 4,000
    expect(planned.figures.get('loss.atMostOnce')?.value).toBeCloseTo(20);
    expect(planned.verdict.safe).toBe(false);
    expect(planned.verdict.requirements.filter(({ state }) => state === 'broken')).toMatchObject([
      { id: 'marker-and-effect-together', rule: 'inbox.marker-before-effect', level: 'failure' },
    ]);
    expect(await check(planned, { failOn: 'failure' })).toMatchObject({
      passes: false,
      protection: { guarantee: 'none', brokenBy: ['inbox.marker-before-effect'] },
    });
  });

  it('passes the gate if it is accepted, but gets no check mark', async () => {
    const accept = [{ rule: 'inbox.marker-before-effect', reason: 'A job repairs it' }];
    const planned = plan(loadProfile({ values: { ...values, accept } }));
    expect(planned.verdict.safe).toBe(false);
    expect(planned.verdict.requirements).toContainEqual(expect.objectContaining({ state: 'broken', accepted: true }));
    expect((await check(planned, { failOn: 'failure' })).passes).toBe(true);
  });
});

it('reports a broken requirement that no other rule has', async () => {
  const text = await run(`${kafka} --throughput 2000/s --resend-delay 1h --set producer.keyLifetime=5min`);
  expect(text).toMatch(
    /✗ The design is not safe as configured: a key lasts 5 min.* Lengthen producer.keyLifetime to 2 h/,
  );
  expect(text).not.toContain('✓');
});

it("treats a sender's limit for a manual resend as an assumption, and counts no duplicates from it", async () => {
  const line = '--source github --database postgres --throughput 1/s --design inbox --window 2min';
  const assumed = await run(line);
  expect(assumed).toContain('! The window of 2 min is too short');
  expect(assumed).toMatch(/This assumes .* or limit replays \(--replay\) to 2 min\./);
  expect(assumed).not.toContain('applied twice');
  expect(await run(`${line} --set horizons.replay=3d`)).toMatch(/✗ The window .* would be applied twice/);
});

it('gives the limit of an unknown delay, until the delay is stated', async () => {
  const line = '--source rabbitmq --database stripe --throughput 1/s --set source.deliveries=5';
  expect(await run(line)).toMatch(
    /✓ Recommended: [^.]*, if every duplicate comes within 1 d, for which the provider retains a key \(--redrive/,
  );
  expect(await run(`${line} --set horizons.deadLetter=none`)).not.toContain('--redrive');
});

it('names a default that decides the count of the worst problem', async () => {
  const text = await run('--source sqs --throughput 1/s --set source.lease=30s --set consumer.workTime=45s');
  expect(text).toContain('Assumed maxReceiveCount is 10 (--max-deliveries).');
});

describe('stated partitions', () => {
  const line = `${kafka} --throughput 100/s --partitions 3`;

  it('bound the handlers without an instance count', async () => {
    // 100 msg/s × 200 ms ÷ 3
    expect(await run(`${line} --set consumer.workTime=200ms`)).toContain('✗ The load is 667% of consumer capacity');
  });

  it('give the rate that a partition needs if the processing time is unknown', async () => {
    expect(await run(`${line} --full`)).toContain('You can process 33.3 msg/s per partition (--processing-time).');
  });
});

describe('a stated window', () => {
  const offsets = `${kafka} --throughput 2000/s --design stored-offsets`;

  it('is that of the dedup table if --window is given for stored offsets', async () => {
    expect(await run(`${offsets} --window 24h`)).toContain('Delete ids in batches, after 1 d plus any consumer lag.');
    expect(await run(`${offsets} --window 24h`, 'ddl')).toContain('86400');
    expect(await run(`${offsets} --window 5min --set producer.upstreamHorizon=1h`)).toMatch(/^[^✓]*✗[^✓]*$/);
  });

  it.each([
    [`${offsets} --set inbox.window=24h`, '1 d'],
    [`${kafka} --throughput 2000/s --window 1h`, '1 h'],
  ])('is shown to limit the replays that an inbox catches in %s', async (line, window) => {
    const { rows } = readSummary((await runInMemory(['plan', ...line.split(' ')])).stdout);
    const readReplays = (design: string) =>
      rows
        .find((row) => row.includes(design))
        ?.split(/ {2,}/)
        .at(-2);
    expect([`inbox table, your ${window}`, '→ offsets + dedup table'].map(readReplays)).toEqual([window, 'all']);
    expect(await run(`${line} --full`)).toContain(`With your ${window}, an inbox misses older replays.`);
  });

  it('is said not to apply to a design without a table', async () => {
    expect(await run(`${kafka} --throughput 10/s --effect absolute --window 1h`)).toContain(
      'this design has no inbox table',
    );
  });
});

it('attributes observed duplicates to the cause that explains most of them', async () => {
  const text = await run(
    '--source rabbitmq --throughput 1/s --set consumer.prefetch=5000 --set consumer.workTime=800ms --set consumer.instances=1 --set observed.unique=1000 --set observed.deliveries=2500',
  );
  expect(text).toContain('The leading cause explains up to 108,000 msg/day');
});

it('says what duplicate detection removes instead of ignoring it', async () => {
  const line = '--source service-bus --database mysql --throughput 75/s --set source.duplicateDetection=true';
  expect(await run(`${line} --design broker-dedup`)).not.toContain('Ignored');
  expect(await run(line)).toContain('removes resends within its window (producer.brokerWindow), but no redeliveries');
});

it("names a sender's automatic retries as the cause of a failure, not its limit for a manual resend", async () => {
  const text = await run('--source stripe --database postgres --throughput 1/s --design inbox --window 24h');
  expect(text).toContain('✗ The window of 1 d is too short: an automatic retry by the sender after 3 d');
});

it('attributes observed duplicates to a producer without idempotence', async () => {
  const observed = '--set observed.unique=2M --set observed.deliveries=2000300';
  const text = await run(`${kafka} --throughput 500/s --set enable.idempotence=false ${observed}`);
  // 300 in 2 million, at 43.2 million a day
  expect(text).toContain('6,480 msg/day. With idempotence off, producer retries can explain all of it.');
});

const rabbit = '--source rabbitmq --database postgres --throughput 5/s --design inbox';

it.each([
  [`${rabbit} --window 1min`, 'a redelivery after 31 min is not covered'],
  [`${rabbit} --window 3d --set source.deadLetterRetention=14d`, 'a dead-letter redrive after 14 d'],
  [`${rabbit} --set source.deliveries=1 --set horizons.deadLetter=none`, 'A failed delivery is not retried'],
  [
    `${rabbit} --set practices.progress=on-receipt --set consumer.crashRate=0/day --set consumer.errorRate=0%`,
    'acknowledged on receipt',
  ],
  [
    `${kafka} --throughput 5/s --design inbox --window 6min --commit-interval 20min --set horizons.replay=none`,
    'a redelivery can come after 20 min',
  ],
  [
    `${kafka} --throughput 2000/s --set producer.upstreamHorizon=1h --set producer.keyLifetime=5min`,
    'Lengthen producer.keyLifetime',
  ],
])('%s gets no check mark', async (line, words) => {
  const text = await run(line);
  expect(text).toContain(words);
  expect(text).not.toContain('✓');
});

it('leaves a delay open if only the middle of its range is covered', async () => {
  expect(await run(`${rabbit} --window 7d --set horizons.deadLetter=1d..10d --samples 100`)).toContain(
    'It is safe if every duplicate comes within 7 d, your window; the least window is',
  );
  const readState = async (range: string) =>
    /"id": "delay.deadLetter"[^}]*/.exec(
      await run(`${rabbit} --window 7d --redrive ${range} --samples 100 --json`),
    )?.[0];
  expect(await readState('1d..10d')).toContain('"state": "open"');
  expect(await readState('1d..6d')).toContain('"state": "met"');
});

it('leaves room for the drain in the limit of an outage', async () => {
  // At twice the arrival rate, the backlog of 3 d takes another 3 d.
  expect(await run(`${rabbit} --window 6d --set consumer.drainRate=10/s`)).toContain('outage lasts longer than 3 d');
});

describe('an input of a design that is not built', () => {
  it.each([
    [`--source sqs --database postgres --throughput 10/s --effect absolute --key-size 200B`, '--key-size'],
    ['--source sqs --database postgres --throughput 1/s --set inbox.retention.partition=1h', '--partition-interval'],
    [`${kafka} --throughput 2000/s --partition-interval 6h`, '--partition-interval'],
  ])('is ignored in %s', async (line, input) => {
    expect(await run(line)).toContain(`Ignored ${input} (used only by other designs)`);
  });

  it('is used if the summary compares that design', async () => {
    const text = await run(`${kafka} --throughput 10/s --effect absolute --row-size 200B`);
    // 10 msg/s × 14 d × 200 B
    expect(text).toContain('inbox table 12,096,000 2.42 GB');
    expect(text).not.toContain('Ignored');
  });
});

it('does not call a design safe that misses resends, even if it is the best one and no requirement is broken', () => {
  const { recommendation, verdict } = plan(loadProfile({ preset: 'flink-to-kafka' }));
  expect(recommendation.guarantee).toBe('partial');
  expect(verdict.requirements.filter(({ state, rule }) => state === 'broken' || rule !== undefined)).toEqual([]);
  expect(verdict.safe).toBe(false);
});

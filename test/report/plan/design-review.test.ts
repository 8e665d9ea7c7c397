import { describe, expect, it } from 'vitest';
import { designOf, hasDedupTable, usesWindow } from '../../../src/model/index.ts';
import { answerOf } from '../../../src/report/answer/index.ts';
import { runInMemory } from '../../cli/program.ts';
import { byEffort } from '../../effort.ts';
import { planFully } from '../../model/soundness/properties.ts';
import { drawService } from '../../model/soundness/services.ts';

const run = async (flags: string) => (await runInMemory(['plan', ...flags.split(' ')])).stdout.replaceAll(/\s+/g, ' ');

const kafka = '--source kafka --database postgres --throughput';
const sqs = '--source sqs --database postgres --throughput';

describe('the dedup key', () => {
  it.each([
    [`${kafka} 10/s`, 'Do not use the record key'],
    [`${kafka} 2000/s`, 'Do not use the record key'],
    [`${sqs} 10/s --effect email`, 'Do not use the MessageId'],
    ['--source stripe --database postgres --throughput 1/s --effect insert', "As the dedup key, use Stripe's event id"],
  ])('is named specifically for %s', async (flags, words) => {
    const text = await run(flags);
    expect(text).toContain(words);
    expect(text).not.toContain('message key');
  });

  it.each(['--effect upsert', '--set producer.upstreamHorizon=none'])('is not needed with %s', async (flags) => {
    expect(await run(`${kafka} 2000/s ${flags}`)).toMatch(/^(?!.*(?:as the dedup key|event's id)).*✓/i);
  });
});

describe('the window for an unknown resend delay', () => {
  it.each([1052, 1053, 4209, 25_253])('is 1 d at %i msg/s', async (rate) => {
    const text = await run(`${kafka} ${rate}/s --row-size 200B`);
    expect(text).toContain('Delete ids in batches, after 1 d plus any consumer lag.');
    expect(text).toContain('keep its unique id in every resend');
    expect(text).toContain('dedup table, if a resend (an event that a producer publishes again) comes within 1 d.');
  });

  it('is replaced once the delay is stated', async () => {
    expect(await run(`${kafka} 2000/s --set producer.upstreamHorizon=10min`)).toContain(
      'Delete ids in batches, after 12 min',
    );
  });

  it('is never below the delays that are known', async () => {
    // 2 d × 1.2
    expect(await run(`${kafka} 2000/s --set outbox.outage=2d`)).toContain('Delete ids in batches, after 2.4 d');
  });

  it('is not shortened for a full disk, which only a stated delay relieves', async () => {
    // 1,000/s × 1 d × 1.1 × 200 B
    const flags = `${kafka} 1000/s --row-size 200B --set inbox.freeDisk=10GB`;
    expect(await run(flags)).toMatch(
      /PostgreSQL ✗ .* needs 19 GB.* unless resends come within 10 min \(--resend-delay\)/,
    );
    expect(await run(`${flags} --resend-delay 10min`)).toMatch(/PostgreSQL ✓ .* Delete ids in batches, after 12 min/);
  });

  it('comes with the reason why a later redrive is safe', async () => {
    expect(await run(`${kafka} 2000/s --set horizons.deadLetter=3d`)).toContain('until it is redriven');
  });
});

describe('an insert', () => {
  it.each(['money', 'visible', 'internal'])('gets a unique key if the impact is %s', async (impact) => {
    // 50/s × 365 d × (30 B + 45 B ÷ 0.69)
    expect(await run(`${sqs} 50/s --effect insert --impact ${impact}`)).toMatch(/✓ .* add 150 GB .* unique index/);
  });

  it.each(['mongodb', 'dynamodb'])('needs no table in %s at any rate', async (database) => {
    const text = await run(`--source sqs --database ${database} --throughput 8000/s --effect insert`);
    expect(text).toMatch(/Recommended: unique key .* No dedup table is added\./);
  });

  it('gets a table where the index would be larger, unless its rows are soon deleted', async () => {
    const flags = `${sqs} 2000/s --effect insert`;
    expect(await run(`${flags} --full`)).toMatch(/inbox table.* would grow by at least 6.01 TB a year/);
    expect(await run(`${flags} --set inbox.rowRetention=10d`)).toMatch(/add 165 GB .* unique index/);
  });

  it.each(['inbox.rowRetention', 'producer.keyLifetime'])('gets no ✓ if %s is below a delay', async (input) => {
    const flags = `${sqs} 5/s --effect insert --set horizons.deadLetter=3d --set ${input}=1d`;
    for (const more of ['', ' --design natural-idempotence'])
      expect(await run(flags + more)).toMatch(/^[^✓]*PostgreSQL [✗!][^✓]*$/);
  });

  it('still has the window of its own inbox checked', async () => {
    expect(await run(`${sqs} 5/s --effect insert --window 1h`)).toMatch(
      /✗ The window of 1 h .* → inbox table .* within 14 d .*unique key/,
    );
  });
});

it('does not take an unordered sender to mean that order is irrelevant to an upsert', async () => {
  const flags = '--source stripe --database postgres --throughput 1/s --effect upsert';
  expect(await run(flags)).toContain('! The sender does not order its events');
  expect(await run(`${flags} --set source.order=none`)).not.toMatch(/does not order|writes carry a version/);
});

it('keeps a plain inbox in spite of bursts', async () => {
  expect(await run('--source rabbitmq --database postgres --throughput 60/s --peak 10')).toMatch(
    /Recommended: inbox table, .* Delete ids in batches/,
  );
});

// Half of 2,000/s × 5 s, and 40/s × 0.5 s in progress.
it.each([
  [`${kafka} 2000/s`, 'About 5,000 per crash, none per graceful stop', '50,000'],
  [`${sqs} 40/s --set consumer.workTime=500ms --set consumer.concurrency=50`, 'About 20 per crash', '200'],
])('counts the duplicates of %s without a rate', async (flags, words, daily) => {
  const [, flag] =
    new RegExp(`Duplicates ${words}[^.]*\\. A daily count needs the crash rate \\((\\S+)\\)\\.`).exec(
      await run(flags),
    ) ?? [];
  expect(await run(`${flags} ${flag} 10/day`)).toContain(`Duplicates ${daily} per day`);
});

describe('the summary lets a reader check', () => {
  it.each([
    ['--source sqs --database dynamodb --throughput 1/s --window 4d --full', /345,600 rows.* 2 d of expired rows/],
    ['--source sqs --database dynamodb --effect email --throughput 1/s --full', /1,209,600 rows.* 2 d of expired rows/],
    [
      '--source sqs-fifo --database mysql --throughput 1/s',
      /18 d, which covers 4 d in the queue plus up to 14 d as a dead/,
    ],
    [`${kafka} 2000/s --set producer.upstreamShare=5%`, / 8,640,000 .*the events that can be resent \(5% of them\)/],
    [
      '--source pulsar --database mysql --throughput 70/s --peak 5x --window 8d --full',
      /Provision .* on busy days, plus 20%/,
    ],
    [`${sqs} 12000/s --set provision.existing.vcpus=2`, /Provision With the fix: /],
    ['--source pubsub --database bigquery --throughput 50000/s', /adds 47\.3 TB .* MERGE Each one reads 907 GB/],
  ])('%s', async (flags, pattern) => {
    expect(await run(flags)).toMatch(pattern);
  });

  it('that the rows of a random service are its rate times its window', () => {
    const ratios = Array.from({ length: byEffort(25, 300) }, (_, seed) => drawService(seed).bare).flatMap((given) => {
      const { plan, parts } = answerOf(planFully(given));
      const design = designOf(plan.recommendation);
      const size = parts.find(({ topic }) => topic === 'size');
      if (size === undefined || !(usesWindow(design) || hasDedupTable(design))) return [];
      const cells = size.kind === 'table' ? size.table.rows.flat() : size.kind === 'line' ? size.sentences : [];
      const rows = cells
        .flat()
        .flatMap((cell) => (typeof cell === 'object' && 'unit' in cell && cell.unit === 'row' ? cell.value : []));
      const window = plan.figures.get(usesWindow(design) ? 'window.effective' : 'narrowCheck.window')?.value ?? 0;
      const expected = Number.parseFloat(given['workload.throughput'] ?? '') * window;
      return { given, agrees: rows.some((count) => Math.abs(count / expected - 1) < 1e-9) };
    });
    expect(ratios.length).toBeGreaterThan(10);
    expect(ratios.filter(({ agrees }) => !agrees)).toEqual([]);
  });
});

describe('the fix for a window', () => {
  const offsets = '--source kinesis --database postgres --throughput 2000/s --design stored-offsets';
  it.each([
    // The delay plus 20%, rounded up.
    [`${sqs} 10/s --set source.deadLetterRetention=5d`, '6d'],
    [`${kafka} 10/s --set horizons.replay=3d`, '4d'],
    [`${sqs} 10/s --set horizons.deadLetter=10d`, '12d'],
    [`${offsets} --set producer.upstreamHorizon=1h`, '2h'],
    // The source keeps nothing for longer.
    [`${kafka} 10/s`, '14d'],
    [`${sqs} 10/s`, '14d'],
    ['--source pubsub --database postgres --throughput 10/s', '7d'],
    ['--source stripe --database postgres --throughput 1/s', '30d'],
  ])('of %s is %s, which gets a ✓', async (flags, window) => {
    const text = await run(`${flags} --window 10min`);
    expect(text).toContain(`plan again with --window ${window} in place of your value.`);
    expect(text).not.toContain('does not apply, because this design has no inbox table');
    expect(await run(`${flags} --window ${window}`)).toContain('✓');
  });

  it('keeps its margin when a full disk shortens it', async () => {
    expect(await run(`${sqs} 100/s --set source.deadLetterRetention=4d --set inbox.freeDisk=10GB`)).toContain(
      'a window of 5 d',
    );
  });
});

describe('a large service', () => {
  // 3,000 msg/s of 20 ms keep 60 handlers busy, which is 70% of 85.7.
  it.each([
    [`${sqs} 1000/s`, 86],
    [`${kafka} 1000/s --partitions 96`, 86],
    [`${kafka} 1000/s --partitions 64`, 64],
  ])('%s keeps its ✓ with the %i handlers that the summary asks for', async (service, count) => {
    const flags = `${service} --effect update --peak 3 --set consumer.workTime=20ms`;
    expect(await run(flags)).toContain(`You run at least ${count} handlers`);
    expect(await run(`${flags} --set consumer.instances=${count}`)).toContain('✓');
  });

  it('needs headroom below the DynamoDB quota', async () => {
    const flags = '--source sqs --database dynamodb --throughput';
    expect(await run(`${flags} 18000/s`)).toContain('✓');
    expect(await run(`${flags} 19000/s --set provision.utilization=95%`)).toContain('a quota of 50,000');
    // Two units for each message, at 70% utilization, are 57,143.
    expect(await run(`${flags} 20000/s`)).toMatch(/^[^✓]*Request a quota of 60,000 write units\/s[^✓]*$/);
  });

  it('is sharded before it needs more IOPS than a usual node has', async () => {
    const flags = `${sqs} 40000/s --peak 5 --design time-partitioned-inbox`;
    expect(await run(flags)).toContain('Spread the load over 2 shards');
    expect(await run(`${flags} --set provision.shards=1`)).toContain('few nodes sustain more than 120,000');
    expect(await run(`${flags} --set provision.existing.vcpus=192`)).toContain('few nodes sustain');
    expect(await run(`${flags} --set provision.existing.iops=1000000`)).not.toMatch(/\d shards|few nodes/);
  });

  it('gets the same recommendation with another design under review, which keeps its own batch', async () => {
    const flags = '--source kafka --database dynamodb --throughput 4000/s --peak 2 --partitions 64';
    expect(await run(flags)).toMatch(/^(?!.*Commit \d+ messages).*→ inbox table with TTL/);
    expect(await run(`${flags} --design stored-offsets`)).toMatch(
      /Messages per transaction: 49, but 1 for inbox table with TTL.* Commit 49 messages/,
    );
    expect(await run(`${flags} --design stored-offsets --json`)).toContain('"recommended": "inbox-table"');
  });
});

it.each([
  ['--source spring-kafka --database mysql --throughput 5000/day', 'About 1 per crash (up to 500 in a backlog)'],
  ['--source spring-kafka --database mysql --throughput 1/s --rebalance-rate 2/day', '2 per day (1,000 at worst)'],
  ['--source sqs --database sqlserver --throughput 5000/s --effect insert', 'Do your rows already have a unique key'],
  [
    '--source kafka --database mongodb --throughput 12000/s --effect insert',
    'Provision The load of your own inserts is not estimated',
  ],
  [
    '--source service-bus --database stripe --throughput 1/s',
    'Before you repeat a call older than 1 d, look it up at the provider.',
  ],
  ['--source pubsub --database postgres --throughput 2000/s --peak 5 --retry-rate 0.01%', 'vCPUs at peak'],
  // The defaults of max.poll.records and max.poll.interval.ms.
  [`${kafka} 60/s --effect email`, 'A batch of 500 is processed within 5 min'],
  ['--source github --database postgres --throughput 1/s', 'Duplicates The sender never retries by itself'],
  ['--source event-hubs --database mysql --throughput 1/s', 'No outage outlasts the assumed retention of 1 h'],
  ['--source stripe --database mysql --throughput 1/s', "No outage outlasts the sender's retries of 3 d"],
  ['--source shopify --database mysql --throughput 1/s --set horizons.outage=4h', 'retrying just before it ends'],
  ['--source service-bus --database mysql --throughput 1/s', '7 d, a guess that leaves time to redrive'],
  [`${kafka} 1/s --set max.poll.records=500 --set consumer.workTime=1s`, 'in place of --set max.poll.records.'],
])('%s says "%s"', async (flags, words) => {
  expect(await run(flags)).toContain(words);
});

it('a review does not repeat the problem that opens the summary', async () => {
  const text = await run('--source github --database mysql --throughput 1/s --design inbox --set horizons.outage=1h');
  expect(text.match(/loses 3,600 msg/g)).toHaveLength(1);
});

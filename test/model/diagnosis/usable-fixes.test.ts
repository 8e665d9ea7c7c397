import { describe, expect, test } from 'vitest';
import { toValues } from '../../../src/model/capacity/cure.ts';
import { plan, type Plan } from '../../../src/model/index.ts';
import { quantity } from '../../../src/model/inputs/profile.ts';
import { restate } from '../../../src/model/recommend/restate.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { runInMemory } from '../../cli/program.ts';
import { byEffort } from '../../effort.ts';
import { nothing } from '../given.ts';
import { drawService } from '../soundness/services.ts';

const quickly = { comparison: false, unused: false };

function planService(seed: number): Plan {
  const flags = Object.entries(drawService(seed).given).map(([path, text]) => ({ flag: '--set', path, text }));
  return plan(loadProfile({ flags }, nothing), quickly);
}

const capacity = /instances|concurrency|partitions|shards|vcpus|freeDisk|messagesPerTransaction|sendBatch/;

/** Two digits, or a size of machines such as 128 or 192. */
const isRound = (value: number): boolean => Number(value.toPrecision(2)) === value || value % 64 === 0;

test('a fix that adds capacity is round, and still holds with 10% more traffic', () => {
  const tried = Array.from({ length: byEffort(120, 1500) }, (_, index) => 5000 + index).flatMap((seed) => {
    const { profile, findings } = planService(seed);
    const busier = { 'workload.throughput': 1.1 * (quantity(profile, 'workload.throughput') ?? 0) };
    return findings.flatMap(({ rule, fix }) =>
      (fix?.options ?? []).flatMap((option) => {
        const [first] = option;
        if (first === undefined || !capacity.test(first.input)) return [];
        const after = plan(restate(profile, { ...toValues(option), ...busier }), quickly);
        // SQS takes at most 10 messages per send.
        const holds =
          first.input === 'producer.sendBatch' ||
          !after.findings.some((each) => each.rule === rule && each.level === 'failure');
        return { seed, text: first.text, isUsable: holds && isRound(Number(first.value)) };
      }),
    );
  });
  expect(tried.length).toBeGreaterThan(8);
  expect(tried.filter(({ isUsable }) => !isUsable)).toEqual([]);
});

async function summarize(flags: string): Promise<string> {
  const { stdout } = await runInMemory(`plan ${flags}`.split(' '));
  return stdout.replaceAll(/\s+/g, ' ');
}

test.each([
  [
    'rabbitmq --throughput 5/s --set consumer.workTime=5ms --set consumer.prefetch=0',
    /unbounded prefetch buffer.* Fix: Set the prefetch count \(basic.qos\) to 100\./,
  ],
  [
    'sqs --throughput 1/s --set consumer.workTime=45s',
    /VisibilityTimeout is 30 s \(assumed\)\..* maxReceiveCount is 10/,
  ],
  ['stripe --throughput 1/s --design inbox --window 24h', /an automatic retry by the sender after 3 d/],
  [
    'stripe --throughput 1/s --window 24h --set horizons.replay=20d --set horizons.deadLetter=9d',
    /an automatic retry by the sender after 3 d/,
  ],
  ['shopify --throughput 1/s --window 1h', /after 4 h .* Lengthen the window to 6 h\./],
  ['event-hubs --throughput 1/s --set horizons.outage=8h', /1 h \(assumed\).* Retain messages for 1 d/],
  // Its retention cannot be changed.
  ['dynamodb-streams --throughput 1/s --set horizons.outage=2d', /Fix: Retain or archive/],
  [
    'sqs --throughput 12000/s --set provision.existing.vcpus=2',
    // 8.5 vCPUs at 70% are more than 12.
    /to 8\.5 vCPUs.* Use a database with 16 vCPUs.* 50 messages per transaction\./,
  ],
  [
    'sqs --throughput 12000/s --set provision.existing.vcpus=2 --stable-event-time',
    /Use a database with [78] vCPUs.* 50 messages per transaction\./,
  ],
  ['kinesis --throughput 27000/s --partitions 30 --set consumer.workTime=4s', /Shorten the processing time/],
])('the advice for %s', async (flags, advice) => {
  expect(await summarize(`--database postgres --source ${flags}`)).toMatch(advice);
});

describe('a claim whose expiry the planner chose', () => {
  const call = '--source sqs --throughput 1/s --effect call --set VisibilityTimeout=30';

  test('adds no failure to that of a timeout', async () => {
    const summary = await summarize(`${call} --set consumer.workTime=45s --set Timeout=30 --set maxReceiveCount=3`);
    expect(summary.match(/✗/g)).toHaveLength(1);
  });

  test('asks for more deliveries if they end too early', async () => {
    expect(await summarize(`${call} --set consumer.workTime=20s --set maxReceiveCount=2`)).toContain(
      'Fix: Set maxReceiveCount to 5.',
    );
  });

  test('puts no more effects at risk than are redelivered', async () => {
    // 5 rebalances × 2,500 / 86,400 msg/s × 5 s is below 1.
    const summary = await summarize(
      '--source kafka --effect email --set inbox.store=redis --throughput 2500/day --partitions 3 --rebalance-rate 5/day',
    );
    expect(summary).toMatch(/At risk without a failover: up to 0\.\d+ msg\/day/);
  });
});

test.each([
  'inbox.store=redis',
  'practices.uniqueness=read-before-write',
  'practices.key=broker-assigned',
  'practices.key=content-hash',
  'practices.key=random-per-attempt',
  'practices.reliesOn=stored-position',
])('an insert with %s has a problem whose fix agrees with a unique key', async (setting) => {
  const summary = await summarize(
    `--source sqs --database postgres --throughput 10/s --effect insert --set ${setting}`,
  );
  const problem = /[✗!] .*? Fix: .*?→/.exec(summary)?.[0];
  expect(problem).toBeDefined();
  expect(problem).not.toMatch(/inbox(?!\.store)|window|7 d|message key/);
});

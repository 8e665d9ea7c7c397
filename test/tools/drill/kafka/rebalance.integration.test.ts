import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, expect, test, vi } from 'vitest';
import { parseBroker } from '../../../../src/tools/drill/brokers/address.ts';
import type { Broker } from '../../../../src/tools/drill/brokers/broker.ts';
import { openBroker } from '../../../../src/tools/drill/brokers/index.ts';
import type { Given } from '../../../model/given.ts';
import { services } from '../../../services.ts';
import { expectAgreement, predict } from '../agreement.ts';
import { GroupLog } from './group-log.ts';
import { type JavaProgram, startJava } from './java.ts';

// Groups of stock Java consumers each lose one member. They all read one topic at the same time, because the broker
// notices a killed member only after the default session timeout of 45 s.

const topic = `rebalances-${randomUUID()}`;
const partitions = 6;
const ratePerPartition = 1;
// A surviving member of an eager group replays from the moment that it learns of the rebalance, at its next heartbeat:
// up to 3 s later, at a time that the test cannot set. The commit cycle must be so long that its groups stay evenly
// spread over it despite that delay. With 2 or 3 partitions, a member commits every 24 or 16 s, which 8 groups divide.
const count = 48;
const fetchSize = 12;
const tickMilliseconds = 1000 / ratePerPartition;

/** Milliseconds until the next records are due. The extra two cover a timer that fires early. */
const findNextTick = (): number => tickMilliseconds - (performance.now() % tickMilliseconds) + 2;

const protocols = {
  eager: {},
  cooperative: { 'consumer.assignment': 'cooperative' },
  consumer: { 'consumer.groupProtocol': 'consumer' },
} satisfies Record<string, Given>;

const byCount = { 'consumer.commitBy': 'count', 'consumer.commitEvery': `${count}` };
const commits = {
  timer: { 'consumer.commitInterval': '10 s' },
  count: byCount,
  'count-and-revoke': { ...byCount, 'consumer.commitsOnRevoke': 'yes' },
  fetch: { 'consumer.commitBy': 'fetch', 'consumer.fetch': `${fetchSize}` },
} satisfies Record<string, Given>;

function defineCase(
  exit: 'killed' | 'stopped',
  protocol: keyof typeof protocols,
  commit: keyof typeof commits,
  samples: number,
) {
  // With three members, the leaver's partitions and the survivors' partitions give different predictions.
  const survivors = exit === 'killed' ? ['survivor-1'] : ['survivor-1', 'survivor-2'];
  const groups = Array.from({ length: samples }, (_, index) => ({
    id: `${topic}-${exit}-${protocol}-${commit}-${index}`,
    phase: (index + 0.5) / samples,
    log: new GroupLog(partitions),
  }));
  return { exit, protocol, commit, survivors, groups };
}

const cases = [
  ...(['eager', 'cooperative', 'consumer'] as const).flatMap((protocol) => [
    defineCase('killed', protocol, 'timer', 16),
    defineCase('killed', protocol, 'count', 8),
    defineCase('stopped', protocol, 'timer', 2),
    defineCase('stopped', protocol, 'count', protocol === 'eager' ? 8 : 2),
  ]),
  defineCase('killed', 'eager', 'count-and-revoke', 8),
  defineCase('stopped', 'eager', 'fetch', 2),
];
const allGroups = cases.flatMap(({ groups, ...rest }) => groups.map((group) => ({ ...rest, ...group })));

function startMembers(isIncluded: (member: string) => boolean): JavaProgram {
  const members = allGroups.flatMap(({ id, exit, survivors, protocol, commit, phase }) =>
    [exit, ...survivors].filter(isIncluded).map((member) => [id, member, protocol, commit, phase].join(',')),
  );
  const settings = [new URL(services.kafka).host, topic, String(count), String(fetchSize)];
  const program = startJava('GroupMembers.java', [...settings, ...members]);
  const logs = new Map(allGroups.map(({ id, log }) => [id, log]));
  createInterface(program.child.stdout).on('line', (line) => {
    const [event = '', group = '', member = '', value = ''] = line.split(' ');
    logs.get(group)?.add(event, member, value);
  });
  return program;
}

function waitForGroups(isReady: (group: (typeof allGroups)[number]) => boolean): Promise<void> {
  const check = (): void => expect(allGroups.filter((group) => !isReady(group)).map(({ id }) => id)).toEqual([]);
  return vi.waitFor(check, { timeout: 180_000, interval: 500 });
}

async function publish(broker: Broker, signal: AbortSignal): Promise<void> {
  for (let message = 1; !signal.aborted; message += 1) {
    await broker.publish(
      topic,
      Array.from({ length: partitions }, (_, partition) => ({ message, partition, isResend: false })),
    );
    await sleep(findNextTick());
  }
}

async function removeMembers(victims: JavaProgram, others: JavaProgram): Promise<void> {
  await waitForGroups(({ log }) => log.hasAdvanced);
  victims.child.stdin.write('stagger\n');
  // By then every partition has been committed by count, and every timer has fired since the 23 s of staggering.
  await sleep(count * tickMilliseconds);
  // Halfway between two records, the discrete load has the same mean as a continuous one.
  await sleep(findNextTick() + tickMilliseconds / 2);
  victims.child.kill('SIGKILL');
  others.child.stdin.write('stop stopped\n');
  await waitForGroups(({ log, survivors }) => log.isBalancedOver(survivors) && log.hasAdvanced);
}

beforeAll(async () => {
  const broker = await openBroker(parseBroker(services.kafka));
  await broker.create([topic], { partitions });
  const victims = startMembers((member) => member === 'killed');
  const others = startMembers((member) => member !== 'killed');
  const failure = Promise.all([victims.exited, others.exited]);
  const load = new AbortController();
  try {
    await Promise.race([
      failure,
      waitForGroups(({ log, exit, survivors }) => log.isBalancedOver([exit, ...survivors])),
    ]);
    await Promise.race([failure, publish(broker, load.signal), removeMembers(victims, others)]);
  } finally {
    load.abort();
    for (const { child } of [victims, others]) child.kill('SIGKILL');
    await broker.remove([topic]);
    await broker.close();
  }
}, 600_000);

test.for(cases)(
  'a member is $exit: $protocol protocol, commit by $commit',
  async ({ exit, protocol, commit, survivors, groups }, { annotate }) => {
    const rebalances = groups.reduce((sum, { log }) => sum + log.rebalances, 0) / groups.length;
    expect(rebalances).toBeGreaterThanOrEqual(1);
    const planned = predict('duplicates.rebalance', {
      'source.kind': 'log',
      'source.system': 'kafka',
      'source.partitions': `${partitions}`,
      'workload.throughput': `${partitions * ratePerPartition}/s`,
      'consumer.instances': `${survivors.length + 1}`,
      'consumer.rebalanceRate': `${rebalances.toFixed(4)}/day`,
      'consumer.gracefulShare': exit === 'stopped' ? '100%' : '0%',
      ...protocols[protocol],
      ...commits[commit],
    });
    expect(groups.filter(({ log }) => log.lost > 0)).toEqual([]);
    await annotate(
      `${rebalances} rebalances per group, ${expectAgreement(
        groups.map(({ log }) => log.duplicates),
        planned,
      )}`,
    );
  },
);

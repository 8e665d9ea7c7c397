import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import * as v from 'valibot';
import { test, vi } from 'vitest';
import { planSchema } from '../../src/documents/plan.ts';
import { parseBroker } from '../../src/tools/drill/brokers/address.ts';
import { type Broker, consumerGroups } from '../../src/tools/drill/brokers/broker.ts';
import { openBroker } from '../../src/tools/drill/brokers/index.ts';
import { estimateMean } from '../../src/tools/drill/statistics.ts';
import { runInMemory } from '../cli/program.ts';
import { classPath, programPath, services } from '../services.ts';
import { startJava } from '../tools/drill/kafka/java.ts';

const rate = 20;
const { host } = new URL(services.kafka);
const patience = { timeout: 120_000, interval: 100 };

/** The fraction of the commit interval that has passed at a kill, or a stall between a write and its commit. */
type Kill = number | 'stalled';

/** These have the mean of random crashes without their variance, and none is close enough to a commit to race it. */
const evenKills = [1 / 6, 3 / 6, 5 / 6];

/** With one rebalance per day, duplicates per day are duplicates per kill. */
async function plan(guarantee: string) {
  const service = `--source kafka-streams --effect publish --throughput ${rate}/s --rebalance-rate 1/day`;
  const { stdout } = await runInMemory(
    `plan ${service} --set processing.guarantee=${guarantee} --format json`.split(' '),
  );
  const { profile, figures } = v.parse(planSchema, JSON.parse(stdout));
  return {
    commitSeconds: profile.inputs['consumer.commitInterval']?.value,
    mean: Number(figures['duplicates.rebalance']?.value),
    worst: Number(figures['duplicates.rebalanceWorst']?.value),
  };
}

async function readTopic(topic: string, isolation: 'read_committed' | 'read_uncommitted'): Promise<number[]> {
  const args = ['-C', '-e', '-q', '-b', host, '-t', topic, '-X', `isolation.level=${isolation}`];
  const { stdout } = await promisify(execFile)(programPath('kcat'), args);
  return stdout.split('\n').filter(Boolean).map(Number);
}

/** Publishes consecutive numbers, and returns them. Each has a fixed due time, so a slow send does not lower the rate. */
async function feed(broker: Broker, topic: string, signal: AbortSignal): Promise<number[]> {
  const start = performance.now();
  const sent: number[] = [];
  while (!signal.aborted) {
    await broker.publish(topic, [{ message: sent.length, partition: 0, isResend: false }]);
    sent.push(sent.length);
    await sleep(Math.max(0, start + (1000 * sent.length) / rate - performance.now()));
  }
  return sent;
}

/** Only a commit shrinks the backlog. One that leaves a large backlog is ignored: the plan is for a consumer that keeps up. */
async function waitForCommit(broker: Broker, topic: string): Promise<void> {
  let backlog = 0;
  await vi.waitUntil(async () => {
    const previous = backlog;
    backlog = await broker.backlog(topic);
    return backlog < Math.min(previous, 2 * rate);
  }, patience);
}

/** Starts the application, and kills it when `use` returns. */
async function withApplication<Result>(
  args: readonly string[],
  use: (commitMilliseconds: number, stall: () => void) => Promise<Result>,
): Promise<Result> {
  const { child, exited } = startJava(
    new URL('CopyTopology.java', import.meta.url).href,
    args,
    classPath('kafkaStreams'),
  );
  const result = once(createInterface(child.stdout), 'line').then(([line]) =>
    use(Number(line), () => void child.stdin.write('\n')),
  );
  await Promise.race([exited, result]).finally(() => child.kill('SIGKILL'));
  await exited;
  return result;
}

async function copyWithKills(settings: readonly string[], kills: readonly Kill[]) {
  const input = `streams-${randomUUID()}`;
  const output = `${input}-output`;
  const args = [
    input,
    output,
    `bootstrap.servers=${host}`,
    // `backlog` reads the offsets of this group.
    `application.id=${input}_${consumerGroups.main}`,
    // A static member replaces its killed predecessor without waiting for the session timeout of 45 s.
    'group.instance.id=only',
    ...settings,
  ];
  const broker = await openBroker(parseBroker(services.kafka));
  const load = new AbortController();
  const killRepeatedly = async (): Promise<void> => {
    for (const kill of kills) {
      await withApplication(args, async (commitMilliseconds, stall) => {
        await waitForCommit(broker, input);
        if (kill === 'stalled') stall();
        // During a stall, the producer needs time to send its batch.
        await sleep(kill === 'stalled' ? 2000 : kill * commitMilliseconds);
      });
    }
    // Only the last run can copy the messages of this second, so their arrival shows that its replay is over.
    await sleep(1000);
  };
  try {
    await broker.create([input, output], { partitions: 1 });
    const [sent] = await Promise.all([feed(broker, input, load.signal), killRepeatedly().finally(() => load.abort())]);
    return await withApplication(args, async (commitMilliseconds) => {
      await vi.waitUntil(async () => (await readTopic(output, 'read_committed')).includes(sent.length - 1), patience);
      return {
        commitSeconds: commitMilliseconds / 1000,
        sent,
        committed: await readTopic(output, 'read_committed'),
        written: await readTopic(output, 'read_uncommitted'),
      };
    });
  } finally {
    await broker.remove([input, output]);
    await broker.close();
  }
}

/** The input is consecutive, so each step back in the output starts a replay of that length. */
const countReplays = (output: readonly number[]): number[] =>
  output.map((message, index) => (output[index - 1] ?? -1) + 1 - message).filter((count) => count > 0);

// Both tests mostly wait, so they run at the same time.
const options = { concurrent: true, timeout: 600_000 };

test(
  'by default, Kafka Streams loses nothing and repeats the planned number of records',
  options,
  async ({ annotate, expect }) => {
    const planned = await plan('at_least_once');
    const { commitSeconds, sent, committed } = await copyWithKills([], evenKills);
    const replays = countReplays(committed);
    await annotate(
      `${sent.length} sent, ${replays.join(', ')} repeated; planned ${planned.mean}, at worst ${planned.worst}`,
    );

    expect([...new Set(committed)]).toEqual(sent);
    expect(planned.commitSeconds).toBe(commitSeconds);
    expect(replays).toHaveLength(evenKills.length);
    expect(Math.max(...replays)).toBeLessThanOrEqual(planned.worst);
    // On a busy machine, this lets every kill be 2 s late.
    expect(Math.abs(estimateMean(replays).mean / planned.mean - 1)).toBeLessThan(0.15);
  },
);

test('with exactly_once_v2, a read_committed consumer sees each record once', options, async ({ annotate, expect }) => {
  const planned = await plan('exactly_once_v2');
  // The producer holds its batch for most of so short an interval, so a timed kill may leave nothing to abort.
  const kills: Kill[] = [...evenKills, 'stalled', 'stalled'];
  const { commitSeconds, sent, committed, written } = await copyWithKills(
    ['processing.guarantee=exactly_once_v2'],
    kills,
  );
  await annotate(`${sent.length} sent, ${committed.length} committed, ${written.length - committed.length} aborted`);

  expect(committed).toEqual(sent);
  expect(planned.commitSeconds).toBe(commitSeconds);
  // Without aborted records, the kills would not have tested the transactions.
  expect(written.length).toBeGreaterThan(sent.length);
});

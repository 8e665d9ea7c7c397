import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'amqplib';
import { expect, test } from 'vitest';
import { flag, type Profile } from '../../../../src/model/inputs/profile.ts';
import { services } from '../../../services.ts';
import { listCures, planScenario, readSetting } from './scenario.ts';

const workSeconds = 5;

const planHeartbeat = (seconds: number) =>
  planScenario({
    'source.system': 'rabbitmq',
    'workload.throughput': '1/min',
    'consumer.prefetch': '1',
    'consumer.workTime': `${workSeconds} s`,
    'consumer.heartbeat': `${seconds} s`,
  });

/** Takes one message. The returned function acknowledges it, and tells whether the broker delivers it again. */
async function receive(profile: Profile): Promise<() => Promise<boolean>> {
  const other = await connect(services.rabbitmq);
  const observer = await other.createConfirmChannel();
  const { queue } = await observer.assertQueue(`heartbeat_${randomUUID()}`);
  observer.sendToQueue(queue, Buffer.from('job'));
  await observer.waitForConfirms();
  const connection = await connect(`${services.rabbitmq}?heartbeat=${readSetting(profile, 'consumer.heartbeat')}`);
  connection.on('error', () => undefined);
  const channel = await connection.createChannel();
  const message = await channel.get(queue);
  if (message === false) throw new Error('The queue is empty.');
  return async () => {
    const acknowledge = async () => {
      channel.ack(message);
      await channel.close();
      await connection.close();
    };
    // A connection that the broker has dropped may never answer.
    await Promise.race([acknowledge().catch(() => undefined), sleep(1000)]);
    const again = await observer.get(queue);
    await observer.deleteQueue(queue);
    await other.close();
    return again !== false && again.fields.redelivered;
  };
}

/** Runs one handler per profile at the same time. */
async function listRedelivered(profiles: readonly Profile[], work: () => unknown): Promise<readonly boolean[]> {
  const finishers = await Promise.all(profiles.map(receive));
  await work();
  return Promise.all(finishers.map((finish) => finish()));
}

const tooShort = planHeartbeat(1);
const cured = (handsOff: boolean): readonly Profile[] =>
  listCures(tooShort)
    .map(({ profile }) => profile)
    .filter((profile) => (flag(profile, 'practices.handsOff') ?? false) === handsOff);

test('a blocked handler loses its message after three heartbeat timeouts, but not after one', async () => {
  const exceededOnce = planHeartbeat(4);
  const block = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, workSeconds * 1000);
  const profiles = [tooShort.profile, exceededOnce.profile, ...cured(false)];
  expect(await listRedelivered(profiles, block)).toEqual([true, false, false]);
  expect([tooShort.rule, exceededOnce.rule]).toEqual(['consumer.run-exceeds-limit', undefined]);
});

test("a handler that leaves the connection's thread free keeps its message", async () => {
  expect(await listRedelivered(cured(true), () => sleep(workSeconds * 1000))).toEqual([false]);
});

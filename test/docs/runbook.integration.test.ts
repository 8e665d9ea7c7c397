// Follows procedures of docs/runbook.md with their own SQL and commands.
import { execFileSync } from 'node:child_process';
import { describe, expect } from 'vitest';
import { day, printTime } from '../ddl/database.ts';
import { deploy } from '../ddl/kafka/consumer.ts';
import { startClient } from '../ddl/kafka/topic.ts';
import { planOf, planPreset } from '../ddl/plans.ts';
import { servers, testOn } from '../ddl/servers.ts';
import { readCodeBlock } from './sql-block.ts';

startClient();

const ledger = (values = {}) => planPreset('payments-ledger', values);
const once = (count: number) => ({ once: count, more: 0 });

/** A block of the runbook, with the reader's own value for each word of its example. */
const readBlock = (heading: string, language: string, index: number, names: Record<string, string> = {}): string =>
  readCodeBlock('runbook.md', heading, language, index).replaceAll(/\w+/g, (word) =>
    Object.hasOwn(names, word) ? (names[word] ?? '') : word,
  );

/** What the runbook has its reader compare. */
function readHexDigits(id: string): string {
  if (/^[\da-f-]{32,36}$/.test(id)) return id.replaceAll('-', '');
  return execFileSync('sh', ['-c', readBlock('Another log', 'sh', 0, { TOPIC_ID: id })], { encoding: 'utf8' }).trim();
}

async function readIds(run: Promise<void>): Promise<readonly [stored: string, passed: string]> {
  const [, stored = '', passed = ''] = /another log \((\S+), not (\S+)\)/.exec(await run.then(() => '', String)) ?? [];
  expect(passed).not.toBe('');
  return [stored, passed];
}

const spellings = {
  librdkafka: (id: string) => id.replaceAll('-', '+').replaceAll('_', '/'),
  hex: (id: string) =>
    Buffer.from(id, 'base64url')
      .toString('hex')
      .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
};

describe.each(servers)('the runbook on Kafka and $name', (server) => {
  const it = testOn(server);

  describe.each(['librdkafka', 'hex'] as const)("a topic id from Kafka's tools, and a consumer with %s", (client) => {
    /** An old consumer has applied 100 of 110 messages, and its offset is adopted. */
    async function adopt() {
      const deployment = await deploy(server, ledger());
      const { topic, consumer, session } = deployment;
      // Half of all ids have neither character.
      while (!/[-_]/.test(await topic.run('id'))) await topic.recreate();
      await topic.send(1, 110);
      await session.run('UPDATE account SET balance = 1 WHERE id <= 100');
      await consumer.execute('start', { offset: 99 });
      consumer.spellId = spellings[client];
      return deployment;
    }

    it('the two ids identify the same topic, and correcting the stored id repeats nothing', async () => {
      const { consumer, session, tally } = await adopt();
      const [stored, passed] = await readIds(consumer.run());
      expect(readHexDigits(stored)).toBe(readHexDigits(passed));
      await session.run(readBlock('Another log', 'sql', 0, { STORED_ID: stored, CONSUMER_ID: passed }));
      await consumer.run();
      expect(await tally()).toEqual(once(110));
    });

    it('the two ids differ after the topic is recreated', async () => {
      const { topic, consumer } = await adopt();
      await topic.recreate();
      const [stored, passed] = await readIds(consumer.run());
      expect(readHexDigits(stored)).toMatch(/^[\da-f]{32}$/);
      expect(readHexDigits(stored)).not.toBe(readHexDigits(passed));
    });

    it('control: the reset for a recreated topic repeats every message', async () => {
      const { consumer, tally } = await adopt();
      await consumer.execute('reset', { offset: -1 });
      await consumer.run();
      expect(await tally()).toEqual({ once: 10, more: 100 });
    });
  });

  const withPartitions = { inbox: { shortWindow: { retention: 'drop-partitions' } } };
  const kafka = { source: { system: 'kafka' }, effect: { system: 'postgres' } };

  describe.each([
    ['stored offsets', ledger()],
    ['stored offsets with time partitions', ledger(withPartitions)],
    ['stored offsets alone', planOf({ ...kafka, producer: { system: 'kafka-transactions', upstreamHorizon: 'none' } })],
    ['an inbox table', ledger({ design: 'inbox-table' })],
    ['a time-partitioned inbox', ledger({ design: 'time-partitioned-inbox' })],
  ])('"Reprocess after a bug" with %s', (name, plan) => {
    const steps = ['keys', 'watermark', 'dead letters'] as const;
    const hasKeys = !name.endsWith('alone');
    const hasPartitions = name.includes('partition');
    const hasOffsets = name.startsWith('stored');

    /**
     * Messages 1 to 300 are at offsets 0 to 299, and 50, 150 and 250 fail. The bug began at message 101, and its fix
     * cures 150. With time partitions, messages 1 to 200 are so old that their partition has been dropped.
     */
    async function prepare(without?: (typeof steps)[number]) {
      const deployment = await deploy(server, plan);
      const { topic, consumer, session } = deployment;
      const [old, recent] = [printTime(Date.now() - 30 * day), printTime(Date.now())];
      consumer.failing = [50, 150, 250];
      consumer.eventTimeOf = (message) => (message <= 200 ? old : recent);
      await topic.send(1, 300);
      await consumer.run();
      if (hasPartitions) await session.dropPartitions(recent);
      // The dead letter of an earlier topic is its only copy.
      const earlier = { log_id: 'earlier', offset: 500, reason: 'failed', message_key: null };
      if (hasOffsets) await consumer.execute('file', earlier);

      await session.run('UPDATE account SET balance = 0 WHERE id > 100');
      const follow = async (step: (typeof steps)[number]) => {
        const names = { payments: topic.topic, LOG_ID: await topic.run('id') };
        const sql = readBlock('Reprocess after a bug', 'sql', steps.indexOf(step), names);
        if (step !== without) await session.run(sql);
      };
      if (hasKeys) await follow('keys');
      if (hasPartitions) await follow('watermark');
      if (hasOffsets) await follow('dead letters');
      await (hasOffsets ? consumer.execute('reset', { offset: 99 }) : topic.run('rewind', 'ledger', 100));

      consumer.failing = [250];
      return deployment;
    }

    it('applies each message once, also past one that fails again', async () => {
      const { topic, consumer, session, tally } = await prepare();
      await consumer.run();
      expect(await tally()).toEqual(once(298));
      if (hasOffsets)
        expect(await session.numbers('SELECT record_offset FROM dead_record ORDER BY 1')).toEqual([49, 249, 500]);

      // As the runbook says, only a resend of an earlier message is unprotected.
      await topic.send(91, 110);
      await consumer.drain();
      expect(await tally()).toEqual(hasKeys ? { once: 288, more: 10 } : { once: 278, more: 20 });
    });

    if (hasKeys) {
      it('control: with the old keys, it skips messages without an error', async () => {
        const { consumer, tally } = await prepare('keys');
        await consumer.run();
        expect(await tally()).toEqual(once(hasPartitions ? 199 : 100));
      });
    }

    if (hasPartitions) {
      it('control: with the old watermark, it rejects the older events', async () => {
        const { consumer, tally } = await prepare('watermark');
        await consumer.run();
        expect(consumer.expired).toHaveLength(100);
        expect(await tally()).toEqual(once(198));
      });
    }

    if (hasOffsets) {
      it('control: with the old dead letters, the record that fails again blocks its partition', async () => {
        const { consumer } = await prepare('dead letters');
        await expect(consumer.run()).rejects.toThrow(/duplicate/i);
      });
    }
  });
});

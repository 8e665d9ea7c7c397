import { describe, expect, test } from 'vitest';
import { countOutcomes, day, type Message, oneOf, race, type Subject, unsetKeys } from './handler.ts';

/** What the printed inbox must do in every store. */
export function describeInbox({ name, id, install }: Subject): void {
  async function installInbox(flags = '--window 1d') {
    const handler = await install(`--source sqs --database ${id} --throughput 1/s --design inbox-table ${flags}`);
    return { ...handler, deliver: (message: Message) => handler.run('applyOnce', message, { effect: 'working' }) };
  }
  const order = { message_key: 'order-1' };

  describe(`an inbox on ${name}`, () => {
    test('applies every new message, and none of their resends', async () => {
      const { deliver, readBalance } = await installInbox();
      expect(await countOutcomes(100, deliver)).toEqual({ applied: 100 });
      expect(await countOutcomes(100, deliver)).toEqual({ duplicate: 100 });
      expect(await readBalance()).toBe(100);
    });

    test('applies one of concurrent duplicates, and keeps similar keys apart', async () => {
      const { deliver, readBalance } = await installInbox();
      for (const message_key of ['a', 'A', 'a ', ' ', '$a', 'ä']) {
        expect(await race(() => deliver({ message_key }))).toEqual(oneOf('applied', 'duplicate'));
      }
      expect(await readBalance()).toBe(6);
    });

    test('stores no key if the effect fails', async () => {
      const { run, deliver, readBalance } = await installInbox();
      await expect(run('applyOnce', order, { effect: 'failing' })).rejects.toThrow(/failed|integer/i);
      expect([await deliver(order), await readBalance()]).toEqual(['applied', 1]);
    });

    test('retains a key for the window', async () => {
      const { deliver, age, clean } = await installInbox();
      await deliver(order);
      await age(day - 300);
      await clean();
      expect(await deliver(order)).toBe('duplicate');
      await age(600);
      await clean();
      expect(await deliver(order)).toBe('applied');
    });

    test('takes a number for the same key as its digits', async () => {
      const { deliver } = await installInbox();
      const outcomes = [];
      for (const message_key of ['order-1', 7, '7', '07', 8]) outcomes.push(await deliver({ message_key }));
      expect(outcomes).toEqual(['applied', 'applied', 'duplicate', 'applied', 'applied']);
    });

    test.each(unsetKeys)('never takes an unset key for a duplicate: %s', async (_type, flags, set, unset) => {
      const { deliver, readBalance } = await installInbox(flags);
      expect(await countOutcomes(3, () => deliver(unset))).toEqual({ invalid: 3 });
      expect([await deliver(set), await deliver(set), await readBalance()]).toEqual(['applied', 'duplicate', 1]);
    });
  });
}

import { describe, expect, test } from 'vitest';
import { countOutcomes, day, type Message, oneOf, race, type Subject, unsetKeys } from './handler.ts';

/** What the printed claims must do in every store. */
export function describeClaims({ name, id, install }: Subject): void {
  async function installClaims(flags = '--source sqs --window 1d --set inbox.claim.expiry=5min') {
    const handler = await install(`--database ${id} --throughput 1/s --set effect.kind=external-call ${flags}`);
    const step =
      (exported: string) =>
      (token: string, message: Message = { message_key: 'order-1' }) =>
        handler.run(exported, message, { token });
    return { ...handler, claim: step('claimKey'), complete: step('completeClaim'), release: step('releaseClaim') };
  }

  describe(`claims on ${name}`, () => {
    test('every new message is claimed, and is a duplicate only after its completion', async () => {
      const { claim, complete } = await installClaims();
      expect(await countOutcomes(100, (message) => claim('first', message))).toEqual({ claimed: 100 });
      expect(await countOutcomes(20, (message) => claim('second', message))).toEqual({ busy: 20 });
      expect(await countOutcomes(20, (message) => complete('first', message))).toEqual({ completed: 20 });
      expect(await countOutcomes(30, (message) => claim('third', message))).toEqual({ duplicate: 20, busy: 10 });
    });

    test('one of concurrent workers gets the claim, and one takes it over after the expiry', async () => {
      const { claim, age } = await installClaims();
      expect(await race((worker) => claim(`$${worker}`))).toEqual(oneOf('claimed', 'busy'));
      await age(200);
      expect(await claim('early')).toBe('busy');
      await age(102);
      expect(await race((worker) => claim(`next-${worker}`))).toEqual(oneOf('claimed', 'busy'));
    });

    test('only its holder can release a claim, which is then immediately available', async () => {
      const { claim, release } = await installClaims();
      await claim('first');
      expect([await release('second'), await claim('second')]).toEqual(['lost', 'busy']);
      expect([await release('first'), await claim('second')]).toEqual(['released', 'claimed']);
    });

    test('a stalled worker can neither complete nor release a claim that was taken over', async () => {
      const { claim, complete, release, age } = await installClaims();
      await claim('stalled');
      await age(302);
      expect(await claim('next')).toBe('claimed');
      expect([await complete('stalled'), await release('stalled')]).toEqual(['lost', 'lost']);
      expect([await claim('third'), await complete('next')]).toEqual(['busy', 'completed']);
      expect([await complete('stalled'), await release('next'), await claim('late')]).toEqual([
        'lost',
        'lost',
        'duplicate',
      ]);
    });

    test.each(['before', 'after'])('a call that outlasts its claim is recorded, %s a cleanup', async (when) => {
      const { claim, complete, age, clean } = await installClaims();
      await claim('slow');
      await age(400);
      if (when === 'after') await clean();
      expect([await complete('slow'), await claim('late')]).toEqual(['completed', 'duplicate']);
    });

    test('a completed key is retained for the window', async () => {
      const { claim, complete, age, clean } = await installClaims();
      await claim('first');
      await complete('first');
      await age(day - 300);
      await clean();
      expect(await claim('second')).toBe('duplicate');
      await age(600);
      await clean();
      expect(await claim('third')).toBe('claimed');
    });

    test('cleanup keeps a held claim, even if the window is shorter than its expiry', async () => {
      const { claim, complete, age, clean } = await installClaims(
        '--source sqs --window 1min --set inbox.claim.expiry=5min',
      );
      await claim('first');
      await age(200);
      await clean();
      expect([await claim('second'), await complete('first')]).toEqual(['busy', 'completed']);
    });

    // Slack delivers again after 3 s without a response.
    test('by default, a call of 4 s is made once for all deliveries of Slack', async () => {
      const { claim, complete, age } = await installClaims('--source slack');
      const outcomes = [await claim('first')];
      await age(4);
      outcomes.push(await claim('second'), await complete('first'), await claim('third'));
      expect(outcomes).toEqual(['claimed', 'busy', 'completed', 'duplicate']);
    });

    test('a number is the same key as its digits, also next to other keys', async () => {
      const { claim, complete, release } = await installClaims();
      for (const message_key of ['order-1', '07', 7, 8, 2 ** 53 - 1])
        expect(await claim('first', { message_key })).toBe('claimed');
      for (const message_key of [7, 2 ** 53 - 1]) expect(await complete('first', { message_key })).toBe('completed');
      expect(await release('first', { message_key: 8 })).toBe('released');
      const outcomes = [];
      for (const message_key of [7, '7', '07', 8]) outcomes.push(await claim('second', { message_key }));
      expect(outcomes).toEqual(['duplicate', 'duplicate', 'busy', 'claimed']);
    });

    test.each(unsetKeys)('an unset key is never claimed: %s', async (_type, flags, set, unset) => {
      const { claim, complete } = await installClaims(`--source sqs ${flags}`);
      expect(await countOutcomes(3, () => claim('first', unset))).toEqual({ invalid: 3 });
      const outcomes = [await claim('first', set), await complete('first', set), await claim('second', set)];
      expect(outcomes).toEqual(['claimed', 'completed', 'duplicate']);
    });
  });
}

import { expect, test } from 'vitest';
import { countOutcomes, type Handler, type Message, oneOf, race, unsetKeys } from './handler.ts';

export interface Consumer extends Pick<Handler, 'readBalance'> {
  readonly deliver: (message: Message) => Promise<string>;
}

/** What every design must do whose key commits with the effect. */
export function testDeliveries(install: (flags?: string) => Promise<Consumer>): void {
  test('applies every new message, and none of their resends', async () => {
    const { deliver, readBalance } = await install();
    expect(await countOutcomes(100, deliver)).toEqual({ applied: 100 });
    expect(await countOutcomes(100, deliver)).toEqual({ duplicate: 100 });
    expect(await readBalance()).toBe(100);
  });

  test('applies one of several concurrent duplicates, and distinguishes similar keys', async () => {
    const { deliver, readBalance } = await install();
    for (const message_key of ['a', 'A', 'a ', ' ', '$a', 'ä']) {
      expect(await race(() => deliver({ message_key }))).toEqual(oneOf('applied', 'duplicate'));
    }
    expect(await readBalance()).toBe(6);
  });

  test('treats a number and its digits as the same key', async () => {
    const { deliver } = await install();
    const outcomes = [];
    for (const message_key of ['order-1', 7, '7', '07', 8]) outcomes.push(await deliver({ message_key }));
    expect(outcomes).toEqual(['applied', 'applied', 'duplicate', 'applied', 'applied']);
  });

  test('never treats the word for a missing value as a duplicate', async () => {
    const { deliver, readBalance } = await install();
    // String(undefined), String.valueOf(null), var_export(null), str(None), tostring(nil), fmt.Sprint(nil), printf's %s
    // of a null pointer, Number(undefined) and a missing value of pandas.
    for (const message_key of ['undefined', 'null', 'NULL', 'None', 'nil', '<nil>', '(null)', 'NaN', 'nan'])
      expect(await countOutcomes(2, () => deliver({ message_key })), message_key).toEqual({ invalid: 2 });
    expect(await readBalance()).toBe(0);
  });

  test.each(unsetKeys)('never treats an unset key as a duplicate: %s', async (_type, flags, set, unset) => {
    const { deliver, readBalance } = await install(flags);
    expect(await countOutcomes(3, () => deliver(unset))).toEqual({ invalid: 3 });
    expect([await deliver(set), await deliver(set), await readBalance()]).toEqual(['applied', 'duplicate', 1]);
  });
}

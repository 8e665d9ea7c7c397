import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { clean } from '../../../src/tools/measure/clean.ts';
import { openStore } from '../../../src/tools/measure/open-store.ts';
import { Cancelled, defaultLimits, StoreError } from '../../../src/tools/connections/driver.ts';
import { measure, type MeasureRequest } from '../../../src/tools/measure/measure.ts';
import { createRowSource } from '../../../src/tools/measure/row-source.ts';
import { newSpaceName } from '../../../src/tools/connections/scratch-name.ts';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { measuredStores, prepareStores } from './measured-stores.ts';
import { shapeInbox } from './tables.ts';

// What every store adapter promises: it reads sizes, and leaves nothing behind.

let release = async (): Promise<void> => {};
beforeAll(async () => {
  release = await prepareStores();
}, 900_000);
afterAll(() => release());

const requestFor = (address: string, more: Partial<MeasureRequest> = {}): MeasureRequest => ({
  address: parseStore(address),
  shape: shapeInbox(parseStore(address).kind),
  rows: 20_000,
  limits: defaultLimits,
  signal: new AbortController().signal,
  onProgress: () => {},
  ...more,
});

// The stores are independent, and much of the time is spent waiting for heartbeats.
describe.concurrent.each(measuredStores)('$name', ({ address, spaces, lookAlikes, cutConnections, giveAway }) => {
  test('is measured with churn, and keeps no test data', { concurrent: false }, async () => {
    const churn = { windows: 1, batchShare: 0.25, vacuum: 'after-batch' } as const;
    const { parts, server, rows } = await measure(requestFor(address, { churn }));
    const bytes = parts.reduce((sum, part) => sum + part.bytes, 0);
    expect(server).toMatch(/^\S+ \d+\.\d+/);
    expect(bytes / rows).toBeGreaterThan(30);
    expect(bytes / rows).toBeLessThan(400);
    expect(await spaces()).toEqual([]);
  });

  test('keeps no test data if the user cancels during the load', { concurrent: false }, async () => {
    const controller = new AbortController();
    const onProgress = (done: number): void => {
      if (done >= 10_000) controller.abort();
    };
    const running = measure(requestFor(address, { signal: controller.signal, onProgress, rows: 100_000 }));
    await expect(running).rejects.toThrow(Cancelled);
    expect(await spaces()).toEqual([]);
  });

  test('keeps no test data if an error is thrown during the load', { concurrent: false }, async () => {
    const onProgress = (): void => {
      throw new Error('a defect of the caller');
    };
    await expect(measure(requestFor(address, { onProgress }))).rejects.toThrow('a defect of the caller');
    expect(await spaces()).toEqual([]);
  });

  const whenCut = async (cut: () => Promise<void>): Promise<void> => {
    let ended: Promise<void> | undefined;
    const onProgress = (done: number): void => {
      if (done >= 10_000) ended ??= cut();
    };
    const error: unknown = await measure(requestFor(address, { onProgress, rows: 400_000 })).catch((thrown) => thrown);
    await ended;
    expect(error).toBeInstanceOf(StoreError);
    expect(await spaces()).toEqual([]);
  };
  // A store in a file has no connection to lose.
  if (cutConnections !== undefined)
    test('keeps no test data if the connection is lost', { concurrent: false }, () => whenCut(cutConnections));

  test(
    '--clean removes only objects that have both the name and the marker of a run',
    { concurrent: false },
    async (context) => {
      const others = await lookAlikes();
      try {
        const name = newSpaceName();
        const dying = await openStore(parseStore(address), defaultLimits);
        const space = await dying.create(name, createRowSource(shapeInbox(parseStore(address).kind), 1000));
        await space.insert(0, 1000);
        // SQLite tells by the process whether a run is alive, and this one is.
        await dying.close();
        const { removed, inUse } = await clean(parseStore(address), defaultLimits);
        expect(removed.map((found) => found.name)).toEqual([name]);
        expect(inUse).toEqual([]);
        expect(Math.abs((removed[0]?.created.getTime() ?? 0) - Date.now())).toBeLessThan(60_000);
        expect(await spaces()).toEqual([]);
        // Concurrent tests reset the assertion count of the global expect while this one waits.
        context.expect(await others.present()).toBe(true);
      } finally {
        await others.remove();
      }
    },
  );

  test('--clean keeps the data of an active run', { concurrent: false }, async () => {
    const name = newSpaceName();
    const running = await openStore(parseStore(address), defaultLimits);
    try {
      await running.create(name, createRowSource(shapeInbox(parseStore(address).kind), 1000));
      const takeBack = giveAway?.(name);
      const { removed, inUse } = await clean(parseStore(address), defaultLimits);
      takeBack?.();
      expect(removed).toEqual([]);
      expect(inUse.map((found) => found.name)).toEqual([name]);
    } finally {
      await running.drop(name);
      await running.close();
    }
    expect(await spaces()).toEqual([]);
  });
});

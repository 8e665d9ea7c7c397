import { setImmediate } from 'node:timers/promises';
import {
  Cancelled,
  defaultLimits,
  type Limits,
  messageOf,
  StoreError,
  type StoreErrorKind,
  waitFor,
} from '../connections/driver.ts';
import { type Churn, countRowsNeeded, applyChurn } from './churn.ts';
import { openStore } from './open-store.ts';
import type { RowShape } from './row-shape.ts';
import { createRowSource } from './row-source.ts';
import type { StoreAddress, StoreKind } from '../connections/store-url.ts';
import { newSpaceName, type SpaceName } from '../connections/scratch-name.ts';
import type { Sizes, Store } from './store.ts';

/** What to load, and where. */
export interface MeasureRequest {
  readonly address: StoreAddress;
  /** The columns, indexes and key order of the table. */
  readonly shape: RowShape;
  readonly rows: number;
  readonly churn?: Churn;
  readonly limits: Limits;
  /** Cancels the run. Its test data is removed before `measure` rejects with `Cancelled`. */
  readonly signal: AbortSignal;
  /** Called with the number of rows inserted so far, including those of the churn. */
  readonly onProgress: (done: number) => void;
}

/** The sizes that a store reported, with a description of the load. */
export interface Measurement extends Sizes, Pick<Store, 'server' | 'model'> {
  readonly kind: StoreKind;
  /** The store's address without credentials. */
  readonly store: string;
  readonly shape: RowShape;
  readonly rows: number;
  readonly churn?: Churn;
}

/** After cancellation, the current statement has this long to finish before its connection is closed. */
const graceMilliseconds = 2000;

/**
 * Loads test rows into a new scratch space (a schema, database, directory or key prefix) and reads their size. The
 * space is removed afterwards, even after an error or cancellation.
 * @throws StoreError, or Cancelled.
 */
export async function measure(request: MeasureRequest): Promise<Measurement> {
  const { address, limits, signal } = request;
  stopIfCancelled(signal);
  const name = newSpaceName();
  const disconnect = new AbortController();
  const scheduleDisconnect = (): void => void setTimeout(() => disconnect.abort(), graceMilliseconds).unref();
  signal.addEventListener('abort', scheduleDisconnect);
  let store: Store | undefined;
  try {
    store = await openStore(address, limits, disconnect.signal);
    stopIfCancelled(signal);
    return await load(request, store, name);
  } catch (error) {
    stopIfCancelled(signal);
    throw store === undefined ? error : addAdvice(error, address.kind);
  } finally {
    if (store !== undefined) await remove(request, store, name);
    signal.removeEventListener('abort', scheduleDisconnect);
  }
}

async function load(request: MeasureRequest, store: Store, name: SpaceName): Promise<Measurement> {
  const { address, shape, rows, churn, signal, onProgress } = request;
  const total = countRowsNeeded(rows, churn);
  const space = await store.create(name, createRowSource(shape, total));
  const insert = async (from: number, to: number): Promise<void> => {
    for (let start = from; start < to; start += store.batchRows) {
      // An in-process store does no asynchronous I/O, so yield to the event loop to let signal handlers run.
      await setImmediate();
      stopIfCancelled(signal);
      const end = Math.min(start + store.batchRows, to);
      await space.insert(start, end);
      onProgress(end);
    }
  };
  await insert(0, rows);
  if (churn !== undefined) await applyChurn(space, rows, churn, insert, store.batchRows);
  stopIfCancelled(signal);
  const sizes = await space.sizes();
  stopIfCancelled(signal);
  return {
    kind: address.kind,
    store: address.label,
    server: store.server,
    ...(store.model && { model: store.model }),
    shape,
    rows,
    ...(churn && { churn }),
    ...sizes,
  };
}

const grants: Readonly<Partial<Record<StoreKind, string>>> = {
  postgres: 'measure creates a schema on the primary: GRANT CREATE ON DATABASE … TO …. --store pglite needs no server.',
  mysql: 'measure creates a database: GRANT ALL ON `dedup\\_planner\\_%`.* TO …',
  redis: 'measure writes keys and reads server statistics: ACL SETUSER … ~dedup_planner_* ~dp* +@all',
};

/** Adds advice that is specific to `measure` to a StoreError that has none. */
function addAdvice(error: unknown, store: StoreKind): unknown {
  if (!(error instanceof StoreError) || error.advice !== undefined) return error;
  const advice: Partial<Record<StoreErrorKind, string | undefined>> = {
    privilege: grants[store],
    full: 'Reduce --rows.',
    timeout: 'Increase --timeout or reduce --rows.',
  };
  return new StoreError(error.kind, error.message, advice[error.kind]);
}

/** Drops the run's scratch space. If that fails on the original connection, it retries on new ones. */
async function remove({ address, limits, signal }: MeasureRequest, original: Store, name: SpaceName): Promise<void> {
  let problem = await tryDrop(original, name);
  await original.close();
  if (problem === undefined) return;
  // A short `--timeout` may have stopped the load, and must not stop the removal too.
  const statementMilliseconds = Math.max(limits.statementMilliseconds, defaultLimits.statementMilliseconds);
  const connectMilliseconds = signal.aborted ? 4000 : defaultLimits.connectMilliseconds;
  const cleanupLimits: Limits = { connectMilliseconds, statementMilliseconds };
  const isRemoved = await waitFor(
    async () => {
      try {
        const store = await openStore(address, cleanupLimits);
        problem = await tryDrop(store, name);
        await store.close();
      } catch (error) {
        problem = error;
      }
      return problem === undefined;
    },
    { seconds: signal.aborted ? 0 : 5, pauseMilliseconds: 1000 },
  );
  if (isRemoved) return;
  const reason = messageOf(problem);
  throw new StoreError(
    'left-behind',
    `${name} could not be removed: ${reason}`,
    'When the server is available, run dedup-planner measure --clean with the same --store.',
  );
}

/** Returns the error instead of throwing it, or undefined on success. */
async function tryDrop(store: Store, name: SpaceName): Promise<unknown> {
  try {
    await store.drop(name);
    return undefined;
  } catch (error) {
    return error;
  }
}

function stopIfCancelled(signal: AbortSignal): void {
  if (signal.aborted) throw new Cancelled('cancelled');
}

import type { TableRole } from '../../../src/model/stores/store.ts';
import { type Inputs, read } from '../absence.ts';
import { deriveTable, type Sizing } from './derivation.ts';

interface Naming {
  readonly role: TableRole;
  /** The ids that are not `<table>.<name>`. They are written out so that a wrong binding in the model fails a test. */
  readonly ids: Readonly<Record<string, string>>;
}

const perMessage = {
  window: 'window.requested',
  insertsPerSecond: 'inbox.insertsPerSecond',
  rows: 'inbox.rows',
  sizedRows: 'inbox.rows',
};

const under = (prefix: string, names: string): Record<string, string> =>
  Object.fromEntries(names.split(' ').map((name) => [name, `${prefix}.${name}`]));

/** The inbox comes first, because other tables can take its row size. */
const tables: Readonly<Record<string, Naming>> = {
  inbox: { role: 'keys', ids: { ...perMessage, peakBytes: 'inbox.bytesBeforeCleanup', maxBytes: 'inbox.peakBytes' } },
  plainTable: { role: 'keys', ids: { ...perMessage, bytes: 'inbox.plainBytes' } },
  partitionedTable: {
    role: 'keys',
    ids: { ...perMessage, peakRows: 'inbox.partitionedPeakRows', peakBytes: 'inbox.partitionedPeakBytes' },
  },
  expiringTable: {
    role: 'keys',
    ids: { ...perMessage, peakRows: 'inbox.expiringPeakRows', peakBytes: 'inbox.expiringPeakBytes' },
  },
  callsTable: { role: 'call-results', ids: perMessage },
  claimsTable: { role: 'claims', ids: perMessage },
  shortTable: {
    role: 'dedup-table',
    ids: {
      ...under('narrowCheck', 'window rows peakRows backlogRows bytes peakBytes'),
      ...under('narrowCheck', 'insertsPerSecond deletesPerSecond writesPerSecond'),
      maxBytes: 'narrowCheck.outageBytes',
    },
  },
  offsetsTable: {
    role: 'offsets',
    ids: {
      ...under('position', 'rows bytes updatesPerSecond walPerSecond'),
      sizedRows: 'position.rows',
      peakRows: 'position.rows',
    },
  },
  outbox: {
    role: 'outbox',
    ids: {
      window: 'outbox.rowRetention',
      cacheBytes: 'outbox.cacheBytes',
      sizedRows: 'outbox.rows',
      rowSize: 'outbox.statedBytesPerRow',
      peakBytes: 'outbox.bytesBeforeCleanup',
      maxBytes: 'outbox.peakBytes',
    },
  },
  consumerOutbox: {
    role: 'consumer-outbox',
    ids: {
      insertsPerSecond: 'inbox.insertsPerSecond',
      sizedRows: 'consumerOutbox.rows',
      longestTransaction: 'effect.longestTransaction',
    },
  },
};

const shared: Readonly<Record<string, string>> = { cacheBytes: 'load.cacheBytes' };

export const idIn = (key: string, name: string): string =>
  tables[key]?.ids[name] ?? shared[name] ?? (key === 'inbox' && name.includes('.') ? name : `${key}.${name}`);

export type SizingOf = (key: string, role: TableRole) => Sizing;

/** Building the same ids again for every sample would take longer than the arithmetic. */
function cached(build: (name: string) => string): (name: string) => string {
  const ids: Record<string, string> = {};
  return (name) => (ids[name] ??= build(name));
}

const scopes = Object.entries(tables).map(([key, { role }]) => ({
  key,
  role,
  idOf: cached((name) => idIn(key, name)),
  settingOf: cached((name) => `${role === 'outbox' ? 'outbox' : 'inbox'}.${name}`),
}));

/**
 * Applies the derivation of a table to each table, and adds the results to `figures`. The inbox reads its own lean size
 * and the consumer's outbox its own rows, so they run twice. That outbox exists only if it has a row size of its own.
 */
export function addTables(figures: Record<string, number>, inputs: Inputs, sizingOf: SizingOf): void {
  const ofOutbox = sizingOf('consumerOutbox', 'consumer-outbox').basis === 'inbox' ? [] : scopes.slice(-1);
  const runs = [...scopes.slice(0, 1), ...scopes.slice(0, -1), ...ofOutbox, ...ofOutbox];
  for (const { key, role, idOf, settingOf } of runs) {
    const of = (name: string): number =>
      figures[idOf(name)] ?? inputs[idOf(name)] ?? inputs[settingOf(name)] ?? figures[name] ?? read(inputs, name);
    const metrics = deriveTable(of, role, sizingOf(key, role));
    for (const name of Object.keys(metrics))
      if (key === 'inbox' || name !== 'measured.rowSizeRatio') figures[idOf(name)] = read(metrics, name);
  }
}

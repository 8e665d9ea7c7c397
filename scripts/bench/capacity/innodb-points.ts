export interface Table {
  readonly design: 'inbox-table' | 'time-partitioned-inbox' | 'stored-offsets' | 'stored-offsets-only';
  /** Of the table, or of the current partition. */
  readonly rows: number;
  readonly keyLength: number;
  readonly order: 'random' | 'time-ordered';
  /** The bytes in one extra column. */
  readonly payload?: number;
}

/** Sizes are in MiB. */
export interface Setting {
  readonly cache: number;
  readonly redo: number;
  readonly batch: number;
}

/** The warm-up replaces the cache, or else fills the redo log, so that pages are written at their steady rate. */
export interface Run extends Setting {
  readonly warmUp: number;
  readonly messages: number;
}

export const offsets: Table = { design: 'stored-offsets-only', rows: 0, keyLength: 64, order: 'random' };
const dedupTable: Table = { ...offsets, design: 'stored-offsets', rows: 60_000 };
const inbox: Table = { ...offsets, design: 'inbox-table', rows: 400_000 };
const partitioned: Table = { ...offsets, design: 'time-partitioned-inbox', rows: 500_000 };

/** No constant was fitted on these key lengths, table sizes or redo capacities. Each table's cache only shrinks. */
export const loadPoints: readonly (readonly [Table, ...Run[]])[] = [
  [
    offsets,
    { cache: 128, redo: 20, batch: 1, warmUp: 0, messages: 3000 },
    { cache: 128, redo: 20, batch: 10, warmUp: 0, messages: 3000 },
  ],
  [dedupTable, { cache: 128, redo: 20, batch: 50, warmUp: 10_000, messages: 12_000 }],
  [
    inbox,
    { cache: 140, redo: 20, batch: 100, warmUp: 16_000, messages: 16_000 },
    { cache: 27, redo: 20, batch: 10, warmUp: 4000, messages: 6000 },
    { cache: 27, redo: 96, batch: 1, warmUp: 1000, messages: 3000 },
    { cache: 10, redo: 96, batch: 100, warmUp: 1000, messages: 3000 },
  ],
  [
    { ...inbox, rows: 100_000, order: 'time-ordered' },
    { cache: 10, redo: 20, batch: 50, warmUp: 10_000, messages: 10_000 },
  ],
  [
    partitioned,
    { cache: 170, redo: 20, batch: 20, warmUp: 30_000, messages: 24_000 },
    { cache: 34, redo: 96, batch: 1, warmUp: 4000, messages: 4000 },
    { cache: 11, redo: 96, batch: 100, warmUp: 1000, messages: 4000 },
  ],
  [
    { ...partitioned, rows: 100_000, keyLength: 24, order: 'time-ordered' },
    { cache: 10, redo: 20, batch: 100, warmUp: 2000, messages: 8000 },
  ],
  [
    { ...inbox, rows: 30_000, payload: 600 },
    { cache: 14, redo: 96, batch: 10, warmUp: 2000, messages: 3000 },
  ],
  [
    { ...inbox, rows: 10_000, payload: 30_000 },
    { cache: 40, redo: 96, batch: 50, warmUp: 2000, messages: 2000 },
  ],
  [
    { ...partitioned, rows: 20_000, payload: 2500 },
    { cache: 24, redo: 96, batch: 20, warmUp: 2000, messages: 3000 },
  ],
];

/** These fit in the cache, and do not fill the redo log. */
export const cpuTables = [dedupTable, inbox, partitioned].map((table): Table => ({ ...table, rows: 30_000 }));
export const cpuSettings: readonly Setting[] = [2, 20].map((batch) => ({ cache: 512, redo: 256, batch }));

import type { Declarations, FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { type DerivedInput, type Profile, text } from '../inputs/profile.ts';
import { findEngine } from '../stores/index.ts';

function runsOnPostgres(profile: Profile): boolean {
  const named = [profile.systems?.effect?.id, text(profile, 'inbox.store')].filter((name) => name !== undefined);
  return named.length > 0 && named.every((name) => findEngine(name)?.id === 'postgres');
}

export const overheadInputs = {
  'overhead.isMeasured': {
    label: 'statement times were measured for this store',
    unit: '1',
    note: '1 if the effect and the dedup store are in PostgreSQL, otherwise absent.',
    from: ['effect.system', 'inbox.store'],
    value: (profile) => (runsOnPostgres(profile) ? 1 : Number.NaN),
  },
} as const satisfies Record<string, DerivedInput>;

/**
 * Declares a metric for the throughput with dedup divided by the throughput without. It falls back to `reference` if
 * the transaction time is unknown, because budgets and saved plans can refer to the metric for any profile.
 */
const relativeThroughput = (label: string, addedTime: string, reference: string): FigureDeclaration => ({
  label: `relative throughput with ${label}`,
  unit: 'share',
  expression: `either(1 / (1 + (${addedTime}) / overhead.transactionTime), ${reference})`,
  note: 'Throughput relative to no dedup. Without overhead.transactionTime this is only a reference value for a single-row update in PostgreSQL, not an estimate for this workload.',
  source: sections.overhead,
});

const batch = 'inbox.messagesPerTransaction';

/** How much the dedup statements slow down a transaction. */
export const overhead = {
  'overhead.transactionTime': {
    label: 'transaction time without dedup',
    unit: 's',
    expression: 'when(overhead.isMeasured, effect.transactionTime + load.addedMessages * batchedMessageTime)',
    note: 'The basis of the throughput estimate. It requires effect.transactionTime and PostgreSQL.',
    source: sections.overhead,
  },
  'overhead.inboxLow': relativeThroughput('an inbox, low', `${batch} * slowStatement + busyHostDelay`, 'inboxRateLow'),
  'overhead.inboxHigh': relativeThroughput('an inbox, high', `${batch} * fastStatement`, 'inboxRateHigh'),
  'overhead.offsetLow': relativeThroughput('stored offsets, low', 'slowStatement + busyHostDelay', 'positionRateLow'),
  'overhead.offsetHigh': relativeThroughput('stored offsets, high', 'fastStatement', 'positionRateHigh'),
} as const satisfies Record<string, FigureDeclaration>;

/**
 * Declares the low or high estimate of the relative throughput with one table, scaled from that with an inbox.
 * @param factor formula text that increases the overhead for cache misses, or an empty string
 */
const slowDown = (end: 'Low' | 'High', factor: string): FigureDeclaration => ({
  label: `relative throughput, ${end.toLowerCase()} estimate`,
  unit: 'share',
  expression: `overhead.inbox${end} / (overhead.inbox${end} + either(table.insertsPerSecond / inbox.insertsPerSecond, 1) * (1 - overhead.inbox${end})${factor})`,
  note: 'The overhead of an insert, for the fraction of messages that have one. Cache misses increase it.',
  source: sections.overhead,
});

/** @param hasCacheModel whether the store model estimates cache misses */
export const declareThroughput = (hasCacheModel: boolean): Declarations => ({
  'table.throughputLow': slowDown('Low', hasCacheModel ? ' / either(1 - table.insertLossHigh, 1)' : ''),
  'table.throughputHigh': slowDown('High', hasCacheModel ? ' / either(1 - table.insertLossLow, 1)' : ''),
});

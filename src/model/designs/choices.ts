import type { ChoiceWord } from '../inputs/index.ts';
import { chosen, type Profile } from '../inputs/profile.ts';
import type { DesignId } from '../inputs/system.ts';

type Reliance = ChoiceWord<'practices.reliesOn'>;

/** The family of designs behind each value of `design` and `practices.reliesOn`. */
export const designFamilies: Readonly<Record<ChoiceWord<'design'> | Reliance, DesignId>> = {
  'keyed-inbox': 'keyed-inbox',
  'inbox-table': 'keyed-inbox',
  'time-partitioned-inbox': 'keyed-inbox',
  'stored-position': 'stored-position',
  'stored-offsets': 'stored-position',
  'stored-offsets-only': 'stored-position',
  'broker-transactions': 'broker-transactions',
  'external-idempotency-key': 'external-idempotency-key',
  'provider-key': 'external-idempotency-key',
  'natural-idempotence': 'natural-idempotence',
  'idempotent-producer': 'idempotent-producer',
  'broker-dedup': 'broker-dedup',
  'at-least-once': 'at-least-once',
  'at-most-once': 'at-most-once',
  nothing: 'at-least-once',
};

/** The dedup mechanism that the team relies on, from `design` or else from `practices.reliesOn`. */
export function reliesOn(profile: Profile): Reliance | undefined {
  const design = chosen(profile, 'design');
  if (design === undefined) return chosen(profile, 'practices.reliesOn');
  const family = designFamilies[design];
  if (family === 'at-least-once' || family === 'at-most-once' || family === 'natural-idempotence') return undefined;
  return family === 'external-idempotency-key' ? 'provider-key' : family;
}

import { markedBy, markFrom, publishesOnly } from '../delivery/relay.ts';
import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { type DerivedInput, type Profile } from '../inputs/profile.ts';
import type { TableRole } from '../stores/store.ts';

/** If any of these inputs is set, keys are eventually removed even with `practices.expiry: none`. */
const caps = ['inbox.rowRetention', 'inbox.countLimit', 'inbox.sizeLimit', 'inbox.generations'] as const;

/** The inputs that `isUncleaned` reads. */
export const uncleanedPaths = [
  'practices.expiry',
  'practices.reliesOn',
  'design',
  'effect.kind',
  'outbox.retention.kind',
  ...markFrom,
  ...caps,
] as const;

const saysNoExpiry = ({ inputs }: Profile): boolean => inputs.get('practices.expiry')?.value === 'none';

export const keepsKeysForever = (profile: Profile): boolean =>
  saysNoExpiry(profile) && !publishesOnly(profile) && !caps.some((path) => profile.inputs.has(path));

function storesOffsets({ inputs }: Profile): boolean {
  const name = (inputs.get('design') ?? inputs.get('practices.reliesOn'))?.value;
  return name === 'stored-offsets' || name === 'stored-position';
}

/**
 * Whether nothing removes the rows of a table. It then grows without bound, so its metrics give its size one year from
 * now. `practices.expiry` describes only the table that the service has: the dedup table with stored offsets, the
 * outbox if there is no consumer, and otherwise the table of keys.
 */
export function isUncleaned(profile: Profile, role: TableRole): boolean {
  if (role === 'consumer-outbox') return false;
  if (role !== 'outbox')
    return keepsKeysForever(profile) && role !== 'offsets' && storesOffsets(profile) === (role === 'dedup-table');
  const isSaid =
    profile.inputs.get('outbox.retention.kind')?.value === 'none' || (saysNoExpiry(profile) && publishesOnly(profile));
  return isSaid && markedBy(profile) !== 'delete';
}

const declareUncleaned = (role: TableRole, table: string): DerivedInput => ({
  label: `the ${table} is never cleaned`,
  unit: '1',
  note: '1 if nothing removes its rows, otherwise absent.',
  from: uncleanedPaths,
  value: (profile) => (isUncleaned(profile, role) ? 1 : Number.NaN),
});

export const uncleanedInputs = {
  'inbox.isUncleaned': declareUncleaned('keys', 'inbox'),
  'narrowCheck.isUncleaned': declareUncleaned('dedup-table', 'dedup table'),
  'outbox.isUncleaned': declareUncleaned('outbox', 'outbox'),
};

export const uncleanedFigures = cite(sections.window, {
  'window.filledFor': step(
    'time that the table has been filling',
    's',
    'either(inbox.measured.rows, inbox.rowsToday) / inbox.insertsPerSecond',
  ),
  'window.uncleaned': {
    label: 'traffic in the uncleaned table in one year',
    unit: 's',
    expression: 'when(either(inbox.isUncleaned, narrowCheck.isUncleaned), total(oneYear, window.filledFor))',
    note: 'A table without cleanup is sized for the rows of today and those of one more year.',
    isIntermediate: true,
  },
  'window.withoutExpiry': {
    label: 'least window of keys that never expire',
    unit: 's',
    expression: 'when(inbox.isUncleaned, longest(window.uncleaned, window.default))',
    note: 'Such a key outlasts every delay that has a bound.',
    isIntermediate: true,
  },
});

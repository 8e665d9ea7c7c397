// Maps the `practices.*` inputs, which say how the user's consumer is written, to the behavior of a drill's consumers.
// A `Deviation` is a departure from the generated SQL, such as storing the dedup key (the marker) before the effect.
import type { DrillDocument } from './document.ts';
import { usesStableSourceId, writesByScript } from '../../model/index.ts';
import { readOptionalChoice, flag, isStated, type Profile } from '../../model/inputs.ts';
import type { Deviation } from './consumer/config.ts';

/**
 * The deviations that reproduce each value of a practice. An empty list means that the generated SQL already behaves
 * that way. A drill cannot reproduce a value that is not listed.
 */
const reproductions: Readonly<Record<string, Readonly<Record<string, readonly Deviation[]>>>> = {
  'practices.marker': { 'same-transaction': [], 'before-effect': ['marker-before'], 'after-effect': ['marker-after'] },
  'practices.uniqueness': { constraint: [], 'read-before-write': ['read-before-write'] },
  'practices.fence': { 'conditional-update': [], none: ['no-fence'] },
  'practices.progress': { 'after-effect': [], 'with-effect': [], 'auto-commit': [], 'on-receipt': ['early-ack'] },
  'practices.key': { business: [], 'broker-assigned': ['unstable-key'], 'random-per-attempt': ['unstable-key'] },
  'practices.duplicates': { acknowledged: [] },
};

function reproduce(profile: Profile, path: string, value: string): readonly Deviation[] | undefined {
  if (path === 'practices.key' && usesStableSourceId(profile)) return [];
  if (path !== 'practices.handsOff') return reproductions[path]?.[value];
  if (flag(profile, path) !== true) return [];
  // Auto-commit does not wait for work that was handed to another thread.
  return readOptionalChoice(profile, 'practices.progress') === 'auto-commit' ? ['early-ack'] : undefined;
}

const listStated = (profile: Profile): readonly { readonly path: string; readonly value: string }[] =>
  [...profile.inputs.values()].flatMap(({ path, value }) => {
    const isPractice = (path.startsWith('practices.') || path === 'effect.then') && isStated(profile, path);
    // A drill runs SQL, which rolls back where a script does not.
    const isScript = path === 'effect.system' && writesByScript(profile);
    return (isPractice || isScript) && typeof value !== 'object' ? [{ path, value: String(value) }] : [];
  });

export const listDeviations = (profile: Profile): readonly Deviation[] =>
  listStated(profile).flatMap(({ path, value }) => reproduce(profile, path, value) ?? []);

/**
 * Whether a practice concerns the transaction around the effect. A consumer that uses claims has no such transaction.
 */
const needsTransaction = (path: string, value: string): boolean =>
  path === 'practices.marker' || path === 'practices.fence' || value === 'read-before-write' || value === 'with-effect';

function isDrilled(profile: Profile, design: string, path: string, value: string): boolean {
  if (path === 'practices.reliesOn') return value === design;
  return !(design === 'claim' && needsTransaction(path, value)) && reproduce(profile, path, value) !== undefined;
}

/** Every stated practice, so that the report also names those that a drill cannot reproduce. */
export const describePractices = (profile: Profile, design: string): NonNullable<DrillDocument['practices']> =>
  listStated(profile).map(({ path, value }) => ({
    path,
    value,
    drilled: isDrilled(profile, design, path, value),
  }));

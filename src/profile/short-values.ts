// Resolves the keys whose meaning is not a plain alias. A short name is a flag or top-level profile key that stands for
// an input path, such as `window` for `inbox.window`. A layer holds the values from one origin, such as the flags or
// one file.
import type { Fault } from '../errors/input-error.ts';
import { findStore } from '../model/index.ts';
import { findChoice, inputAt, isUserEntered, type Profile, type ResolvedInput, spellClearly } from '../model/inputs.ts';
import type { Layer } from './merge.ts';
import { migrateValue } from './migration.ts';
import { convertPeak } from './peak-rate.ts';
import { locationOf } from './provenance.ts';
import { findShortName, readSourceKind, resolveKey, type SourceKind } from './short-names.ts';
import type { Statement } from './statement.ts';
import { collectSystemDefaults } from './system-defaults.ts';
import { type Assignment, findSpelledStore, resolveSystemAlias } from './system-names.ts';
import { familyOf, firstOf } from './reconcile.ts';

/** What `window: forever` sets. */
export const keptForever: Assignment = { path: 'practices.expiry', text: 'none' };

/** Whether the user's value for `window` is `forever`. */
export function statesForever({ inputs }: Profile): boolean {
  const expiry = inputs.get(keptForever.path);
  return isUserEntered(expiry) && expiry?.value === keptForever.text && !isUserEntered(inputs.get('inbox.window'));
}

export const dedupTableWindowPath = 'inbox.shortWindow.length';

/**
 * Resolves a key and its text to an input path and a canonical value. Cases that depend on other inputs are left to
 * `settleShortNames`.
 */
export function resolveAssignment({ path: key, text }: Assignment): Assignment {
  const [short, path] = [findShortName(key), resolveKey(key)];
  if (short?.name === 'window' && text.trim().toLowerCase() === 'forever') return keptForever;
  // `store: pg` means what `database: pg` does.
  const store = path.endsWith('.store') ? spellStore(text) : undefined;
  if (store !== undefined) return { path, text: store };
  const input = inputAt(path);
  const word = input?.kind === 'choice' ? findChoice(text.trim(), input) : undefined;
  return resolveSystemAlias({ path, text: word ?? migrateValue(path, text) });
}

const spellStore = (name: string): string | undefined =>
  findStore(name) ? name.toLowerCase() : findSpelledStore(name);

/**
 * Whether, under this design, the short name `window` also sets the window of the dedup table. The path `inbox.window`
 * never does: existing profiles use it only to size the inbox that the design is compared with.
 */
export const sharesWindow = (design: unknown): boolean =>
  familyOf(design) === 'stored-position' || design === 'broker-transactions';

/**
 * Whether the dedup table's window was stated by its short name, `resend-window`, which `window` never overrides. If it
 * was stated by its full path, `window` in a more specific layer does override it, because existing command lines rely
 * on `--window` overriding that path in a file.
 */
export const outranksWindow = (statement: Statement | undefined): boolean =>
  statement?.outranksWindow ?? statement?.short?.path === dedupTableWindowPath;

/** The inputs that a key would set in this profile. */
export function listPathsSet(key: string, profile: Profile): readonly [string, ...string[]] {
  const path = resolveKey(key, readSourceKind(profile));
  const isShared =
    sharesWindow(profile.inputs.get('design')?.value) && !profile.inputs.get(dedupTableWindowPath)?.outranksWindow;
  return findShortName(key)?.name === 'window' && isShared ? [path, dedupTableWindowPath] : [path];
}

/** The kind of source that is stated, or else that of the named system. */
export function findSourceKind(find: (path: string) => ResolvedInput | undefined): SourceKind {
  const { layers } = collectSystemDefaults((path) => {
    const input = find(path);
    return input && { ...input, place: path };
  });
  const [kind] = [find('source.kind'), ...layers.map((layer) => layer.get('source.kind'))].filter(Boolean);
  return kind?.value === 'queue' ? 'queue' : 'log';
}

export const describeRepeat = (later: Statement, earlier: Statement): Fault => ({
  ...locationOf(later),
  message: `${later.written} ${later.written === earlier.written ? 'repeats' : 'conflicts with'} ${earlier.written} (${earlier.place}); both keys set the same input`,
  expected: 'only one of them',
});

/**
 * Resolves the short names whose meaning depends on another input. `batch-size` depends on the kind of source, `peak`
 * given as a rate on the throughput, and `window` on the design.
 * @param layers the most specific first
 */
export function settleShortNames(layers: readonly Layer[]): { layers: readonly Layer[]; faults: readonly Fault[] } {
  const faults: Fault[] = [];
  const find = (path: string): Statement | undefined => firstOf(layers, path);
  const settled = layers.map((layer, depth) => {
    const result = new Map(layer);
    const isOverridden = (path: string): boolean => layers.slice(0, depth).some((above) => above.has(path));
    for (const statement of layer.values()) {
      const { path, short } = statement;
      if (short?.onLog !== undefined) {
        const target = resolveKey(short.name, findSourceKind(find));
        const other = layer.get(target);
        if (other !== undefined && (other.origin.kind !== 'flag' || other.value !== statement.value))
          faults.push(describeRepeat(statement, other));
        result.delete(path);
        result.set(target, { ...statement, path: target });
      } else if (short?.name === 'peak' && !isOverridden(path)) {
        // Prefer the throughput of the same layer. A file with both a mean and a peak rate describes a peak factor,
        // which stays the same when a flag changes the mean.
        const factor = convertPeak(statement, layer.get('workload.throughput') ?? find('workload.throughput'));
        if (typeof factor === 'number')
          result.set(path, { ...statement, value: factor, written: spellClearly(path, String(factor)) });
        else if (factor !== undefined) faults.push(factor);
      } else if (short?.name === 'window' && path === keptForever.path) {
        if (isOverridden(short.path)) result.delete(path);
      } else if (short?.name === 'window' && sharesWindow(find('design')?.value)) {
        if (!layer.has(dedupTableWindowPath) && !outranksWindow(find(dedupTableWindowPath)))
          result.set(dedupTableWindowPath, { ...statement, path: dedupTableWindowPath });
      }
    }
    return result;
  });
  return { layers: settled, faults };
}

import { followsWindow } from '../model/index.ts';
import { printChoice, type Profile } from '../model/inputs.ts';
import { firstEffectPath, secondEffectPath } from './effect-list.ts';
import { nameKey } from './input-names.ts';
import { shortNames } from './short-names.ts';
import { keptForever, sharesWindow, dedupTableWindowPath } from './short-values.ts';

/** An input that is to be written to a profile. Without a value, it is only a comment. */
interface Line {
  readonly path: string;
  readonly value?: unknown;
}

/** The order of keys in a written profile. `source` and `database` say most about a service, so they come first. */
const order = ['source', 'database', ...shortNames.map(({ name }) => name)];

const spell = (path: string, value: unknown): unknown => (typeof value === 'string' ? printChoice(path, value) : value);

const rank = (key: string): number => (order.includes(key) ? order.indexOf(key) : order.length);

/**
 * Chooses the YAML key of each line: the input's short name (`window`) if that has the same meaning in this profile, or
 * else its dotted path (`inbox.window`). Short names are sorted first.
 */
export function assignKeys<Each extends Line>(
  lines: readonly Each[],
  profile: Profile,
): readonly (Each & { readonly key: string })[] {
  const valueAt = (path: string): unknown => lines.find((line) => line.path === path)?.value;
  const window = valueAt('inbox.window');
  const dedupTableWindow = valueAt(dedupTableWindowPath) ?? (followsWindow(profile) ? window : undefined);
  // With stored offsets or broker transactions, the short name `window` also sets the dedup table's window.
  const isShared = window !== undefined && sharesWindow(valueAt('design') ?? profile.inputs.get('design')?.value);
  // A `resend-window` of the user's own stays, because only that keeps the table if nothing is resent.
  const isCopy = isShared && dedupTableWindow === window && !profile.inputs.get(dedupTableWindowPath)?.outranksWindow;
  const second = valueAt(firstEffectPath) === undefined ? undefined : profile.inputs.get(secondEffectPath)?.value;
  return lines
    .filter(({ path }) => path !== secondEffectPath || second === undefined)
    .filter(({ path }) => path !== dedupTableWindowPath || !isCopy)
    .map((line) => {
      const { path } = line;
      const value = spell(path, line.value);
      if (path === keptForever.path && value === keptForever.text && window === undefined)
        return { ...line, key: 'window', value: 'forever', comment: 'rows are never deleted' };
      if (path === firstEffectPath && second !== undefined)
        return { ...line, key: 'effect', value: [value, spell(secondEffectPath, second)] };
      if (path === 'source.kind' && !profile.inputs.has('source.system')) return { ...line, key: 'source' };
      if (path === 'inbox.window' && isShared && dedupTableWindow !== window) {
        const comment = 'sizes only an inbox for comparison; this design keeps keys for resend-window';
        // Without `resend-window` next to it, `window` would set both.
        return { ...line, key: dedupTableWindow === undefined ? path : 'window', comment };
      }
      return { ...line, value, key: nameKey(path, path === dedupTableWindowPath ? undefined : profile) };
    })
    .toSorted((one, other) => rank(one.key) - rank(other.key));
}

import type { NamedSystems, NativeSetting } from '../model/inputs.ts';
import type { FlagValue } from './input-tree.ts';

/**
 * Renames the source's native settings to the names that the user typed with `--set`, so that advice uses those names.
 * Tools spell the same setting differently. Only a setting whose value maps directly to an input (`sameValue`) is
 * renamed.
 */
export function withTypedNames(systems: NamedSystems, flags: readonly FlagValue[]): NamedSystems {
  const { source } = systems;
  if (source === undefined) return systems;
  const settings: Record<string, NativeSetting> = { ...source.settings };
  for (const { path, setting, sameValue } of flags) {
    const input = path === 'source.consumerTimeout' ? 'source.lease' : path;
    const usual = settings[input];
    if (usual === undefined || setting === undefined || sameValue === undefined) continue;
    // Keep a built-in name that only adds context to the typed one, such as "the function Timeout" for `Timeout`.
    if (usual.name.endsWith(` ${setting.name}`)) continue;
    const { unit, maximum, extended } = usual;
    settings[input] = {
      name: setting.name.replaceAll(/[{}]/g, ''),
      ...(unit === sameValue.unit && { unit }),
      ...(maximum !== undefined && { maximum }),
      ...(extended && { extended }),
    };
  }
  return { ...systems, source: { ...source, settings } };
}

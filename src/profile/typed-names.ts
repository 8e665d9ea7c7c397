import type { NamedSystems, NativeSetting } from '../model/inputs.ts';
import type { FlagValue } from './input-tree.ts';

/** Makes advice name the source's settings as `--set` spelled them, since each tool has its own spelling. */
export function withTypedNames(systems: NamedSystems, flags: readonly FlagValue[]): NamedSystems {
  const { source } = systems;
  if (source === undefined) return systems;
  const settings: Record<string, NativeSetting> = { ...source.settings };
  for (const { path, setting, sameValue } of flags) {
    const input = path === 'source.consumerTimeout' ? 'source.lease' : path;
    const usual = settings[input];
    if (usual === undefined || setting === undefined || sameValue === undefined) continue;
    // "The function Timeout" says more than the bare word.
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

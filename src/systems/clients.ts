// Decides which client or framework a service uses. Flags, profiles, --set and --from all go through here.
import type { NamedSystem } from '../model/inputs.ts';
import { findFamily, findSettingNames, findSystem, type System } from './index.ts';

/**
 * The source of a service. The one that the user stated stays, unless it is only the broker of a client that the
 * settings show.
 * @param implied the systems that settings belong to, the most telling first
 */
export function selectSource<Named>(
  stated: Named | undefined,
  implied: readonly Named[],
  readId: (named: Named) => string,
): Named | undefined {
  const findBroker = (named: Named): string | undefined => findSystem(readId(named))?.clientOf;
  if (stated !== undefined) return implied.find((each) => findBroker(each) === readId(stated)) ?? stated;
  return implied.find((each) => findBroker(each) !== undefined) ?? implied[0];
}

/** Timeouts and retention are the broker's. */
const isOfFramework = (path: string): boolean => path === 'source.kind' || !path.startsWith('source.');

/** The part of a framework's record that holds on any broker. Undefined if the record of the source includes it. */
export function findFramework(id: string | undefined, source = ''): (System & NamedSystem) | undefined {
  const record = findSystem(id ?? '');
  if (record === undefined || findFamily(source) === record.id) return undefined;
  return {
    ...record,
    name: record.name.replace(/ on .*/, ''),
    defaults: { source: (record.defaults.source ?? []).filter(({ path }) => isOfFramework(path)) },
    settings: Object.fromEntries(
      Object.entries(findSettingNames(record.id, 'source')).filter(([path]) => isOfFramework(path)),
    ),
  };
}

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

/** Each framework is described in the record of one of its brokers. */
const frameworks = [
  { id: 'celery', name: 'Celery', system: 'celery', kind: 'queue' },
  { id: 'lambda', name: 'Lambda', system: 'dynamodb-streams', kind: 'log' },
] as const;

/** Timeouts and retention are the broker's, and so is retrying until the retention ends. */
const isOfFramework = (path: string): boolean =>
  path === 'source.kind' || !(path.startsWith('source.') || path === 'consumer.poisonBatch');

/**
 * The part of a framework's record that holds on any broker. Undefined if the record of the source includes it, or the
 * source is of another kind.
 */
export function findFramework(id: string | undefined, source = '', kind?: string): (System & NamedSystem) | undefined {
  const framework = frameworks.find((each) => each.id === id && each.kind === (kind ?? each.kind));
  const record = findSystem(framework?.system ?? '');
  if (framework === undefined || record === undefined || [source, findFamily(source)].includes(record.id))
    return undefined;
  const { ids, requires = [], ...rest } = record;
  return {
    ...rest,
    id: framework.id,
    name: framework.name,
    // A log gives its records their ids.
    ...(framework.kind === 'queue' && ids && { ids }),
    requires: requires.filter(({ isOfBroker }) => isOfBroker !== true),
    defaults: { source: (record.defaults.source ?? []).filter(({ path }) => isOfFramework(path)) },
    settings: Object.fromEntries(
      Object.entries(findSettingNames(record.id, 'source')).filter(([path]) => isOfFramework(path)),
    ),
  };
}

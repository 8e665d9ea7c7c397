// Decides which client or framework a service uses. Flags, profiles, --set and --from all go through here.
import type { NamedSystem } from '../model/inputs.ts';
import { findFamily, findSettingNames, findSystem, type System } from './index.ts';

/**
 * Selects the source system of a service. The one that the user stated wins, unless it is a broker and the settings
 * imply a client library of that broker. If none is stated, the first client wins, or else the first system.
 * @param implied the systems that the service's settings belong to, in order of preference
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

/**
 * A framework has no entry of its own in the built-in catalogue of systems. `system` is the entry that describes it,
 * running on one particular broker.
 */
const frameworks = [
  { id: 'celery', name: 'Celery', system: 'celery', kind: 'queue' },
  { id: 'lambda', name: 'Lambda', system: 'dynamodb-streams', kind: 'log' },
] as const;

/**
 * Whether an input describes the framework rather than its broker. Timeouts and retention (`source.*`) belong to the
 * broker, and so does retrying a batch until the retention ends (`consumer.poisonBatch`).
 */
const isOfFramework = (path: string): boolean =>
  path === 'source.kind' || !(path.startsWith('source.') || path === 'consumer.poisonBatch');

/**
 * The part of a framework's catalogue entry that applies on any broker. Undefined if the entry of `source` already
 * includes the framework, or if the source's kind (log or queue) is not the framework's.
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
    // Keep the message ids only for a framework on a queue. On a log, the broker assigns the ids.
    ...(framework.kind === 'queue' && ids && { ids }),
    requires: requires.filter(({ isOfBroker }) => isOfBroker !== true),
    defaults: { source: (record.defaults.source ?? []).filter(({ path }) => isOfFramework(path)) },
    settings: Object.fromEntries(
      Object.entries(findSettingNames(record.id, 'source')).filter(([path]) => isOfFramework(path)),
    ),
  };
}

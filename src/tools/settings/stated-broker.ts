import type { IgnoredQueue } from '../../model/inputs.ts';
import type { Layer } from '../../profile/merge.ts';
import { canDeliverTo, findBroker, findSourceKind, pushesIntoQueues } from '../../systems/brokers.ts';
import { findSystem } from '../../systems/index.ts';
import { type Alternative, narrow, type Parts, sectionsIn } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { listSourcesAndConsumers } from './broker-filter.ts';
import { findSectionBroker, inferSectionInputs } from './links.ts';
import type { SettingsLayer } from './profile-layer.ts';
import type { SettingsSection } from './section.ts';

/**
 * The source system that a profile names. Configuration files can also describe other brokers. Their settings do not
 * apply unless the messages of this source can pass through them.
 */
export interface StatedBroker {
  /** As the user wrote it. */
  readonly name: string;
  readonly system: string;
  readonly producer: string | undefined;
}

export function findStatedBroker(stated: Layer): StatedBroker | undefined {
  const source = stated.get('source.system');
  const system = findSystem(source?.written ?? '', 'source')?.id;
  if (source === undefined || system === undefined) return undefined;
  // A preset states the broker only if its name has it, as `kafka-to-postgres` does. In a preset such as
  // `payments-ledger`, the broker is only an example, which the configuration files override.
  if (source.origin.kind === 'preset' && !`-${source.origin.preset}-`.includes(`-${findBroker(system)}-`))
    return undefined;
  const producer = stated.get('producer.system')?.written;
  return { name: source.alias ?? source.written, system, producer };
}

/**
 * Whether a section of the configuration is for a broker that the messages of the stated source do not pass through.
 */
function isForeign(section: SettingsSection, { system, producer }: StatedBroker, links: Links): boolean {
  const {
    'source.system': source,
    'source.kind': kind,
    'producer.system': client,
  } = inferSectionInputs(section, links);
  const isOnPath = (other: string): boolean =>
    findBroker(other) === findBroker(system) || canDeliverTo(system, { system: other, kind });
  if (section.kind.part === 'producer') {
    if (client === undefined || (producer !== undefined && findBroker(client) === findBroker(producer))) return false;
    return !isOnPath(client) && !canDeliverTo(client, { system });
  }
  if (source !== undefined) return !isOnPath(source);
  return kind !== undefined && kind !== findSourceKind(system) && !canDeliverTo(system, { system: source, kind });
}

/**
 * If the stated source is a framework such as Celery, the brokers that its own settings name. Empty if they name none;
 * the framework may then run on any broker that it supports.
 */
const listFrameworkBrokers = (
  { system }: StatedBroker,
  readers: readonly Alternative[],
  links: Links,
): readonly string[] =>
  sectionsIn(readers).flatMap((section) =>
    inferSectionInputs(section, links)['consumer.framework'] === system
      ? (findSectionBroker(section, links) ?? [])
      : [],
  );

export interface OwnParts {
  readonly parts: Parts;
  /** The selected queues and consumers that were removed because they do not belong to the stated broker. */
  readonly ignored: readonly IgnoredQueue[];
  /** Whether every selected queue and consumer was removed, so that the files do not match the stated broker. */
  readonly isMismatch: boolean;
}

/**
 * Removes the queues, clients and servers that do not belong to the stated broker. Tables and the settings of a
 * database remain.
 * @param names the names that select queues and consumers; if none matches, all are selected
 */
export function keepBroker(parts: Parts, broker: StatedBroker, names: ReadonlySet<string>, links: Links): OwnParts {
  const selected = narrow(listSourcesAndConsumers(parts), names);
  const brokers = listFrameworkBrokers(broker, selected, links);
  const applies = (section: SettingsSection): boolean =>
    !isForeign(section, broker, links) &&
    (brokers.length === 0 || [undefined, ...brokers].includes(findSectionBroker(section, links)));
  // A dead-letter queue is exempt, because a stream can have one on another broker.
  const findForeign = ({ evaluations }: Alternative): SettingsSection | undefined =>
    evaluations.find(({ section, isDeadLetter }) => isDeadLetter !== true && !applies(section))?.section;
  const ignored = selected.flatMap((alternative): readonly IgnoredQueue[] => {
    const section = findForeign(alternative);
    if (section === undefined) return [];
    const { kind, name, place } = section;
    return [{ kind: kind.name, ...(name !== undefined && { name }), file: place.file, line: place.line }];
  });
  const isMismatch = ignored.length > 0 && ignored.length === selected.length;
  const keep = (alternative: Alternative): readonly Alternative[] => {
    const { part, evaluations } = alternative;
    // If every selected queue is removed, remove the unselected ones too, so that none is planned in its place.
    if (part === 'source' || part === 'consumer') return isMismatch || findForeign(alternative) ? [] : [alternative];
    const own = evaluations.filter(({ section }) => applies(section));
    return own.length === 0 ? [] : [{ ...alternative, evaluations: own }];
  };
  const kept = [...parts].map(([part, all]) => [part, all.flatMap(keep)] as const);
  return { parts: new Map(kept.filter(([, own]) => own.length > 0)), ignored, isMismatch };
}

/**
 * Corrects the inputs read from configuration files if the stated source is consumed as a queue. A Kafka share group
 * reads its topic as a queue, so `source.kind` changes from `log` to `queue`. If a sender such as a webhook delivers
 * into a queue, the consumer polls that queue, so `source.pushes` becomes false.
 */
export function markQueued(layer: SettingsLayer, { system }: StatedBroker): SettingsLayer {
  const [path, kind] = ['source.pushes', layer.get('source.kind')];
  const isOwn = findBroker(layer.get('source.system')?.written ?? '') === findBroker(system);
  if (kind?.value === 'log' && isOwn && findSourceKind(system) === 'queue')
    return new Map(layer).set(kind.path, { ...kind, value: 'queue', written: 'queue' });
  if (kind?.value !== 'queue' || layer.has(path) || !pushesIntoQueues(system)) return layer;
  return new Map(layer).set(path, { path, value: false, written: 'false', origin: kind.origin });
}

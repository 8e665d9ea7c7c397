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

/** The source that a profile names. Settings of a broker that its messages cannot pass through do not apply to it. */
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
  // `extends: kafka-to-postgres` names a broker. That of `payments-ledger` is an example, which settings override.
  if (source.origin.kind === 'preset' && !`-${source.origin.preset}-`.includes(`-${findBroker(system)}-`))
    return undefined;
  const producer = stated.get('producer.system')?.written;
  return { name: source.alias ?? source.written, system, producer };
}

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

/** The brokers that a framework's own settings name. Without any, `source: celery` can run on each that it supports. */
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
  /** The selected queues and consumers of other brokers. */
  readonly ignored: readonly IgnoredQueue[];
  /** Whether those are all the selected ones. */
  readonly isMismatch: boolean;
}

/** Removes the queues, clients and servers of other brokers. Tables and the settings of a database remain. */
export function keepBroker(parts: Parts, broker: StatedBroker, names: ReadonlySet<string>, links: Links): OwnParts {
  const selected = narrow(listSourcesAndConsumers(parts), names);
  const brokers = listFrameworkBrokers(broker, selected, links);
  const applies = (section: SettingsSection): boolean =>
    !isForeign(section, broker, links) &&
    (brokers.length === 0 || [undefined, ...brokers].includes(findSectionBroker(section, links)));
  // A stream can have a dead-letter queue on another broker.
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
    // Another queue must not take the place of the selected one.
    if (part === 'source' || part === 'consumer') return isMismatch || findForeign(alternative) ? [] : [alternative];
    const own = evaluations.filter(({ section }) => applies(section));
    return own.length === 0 ? [] : [{ ...alternative, evaluations: own }];
  };
  const kept = [...parts].map(([part, all]) => [part, all.flatMap(keep)] as const);
  return { parts: new Map(kept.filter(([, own]) => own.length > 0)), ignored, isMismatch };
}

/** The consumer of a queue behind a sender reads that queue, and is not pushed to. A share group reads its log as a queue. */
export function markQueued(layer: SettingsLayer, { system }: StatedBroker): SettingsLayer {
  const [path, kind] = ['source.pushes', layer.get('source.kind')];
  const isOwn = findBroker(layer.get('source.system')?.written ?? '') === findBroker(system);
  if (kind?.value === 'log' && isOwn && findSourceKind(system) === 'queue')
    return new Map(layer).set(kind.path, { ...kind, value: 'queue', written: 'queue' });
  if (kind?.value !== 'queue' || layer.has(path) || !pushesIntoQueues(system)) return layer;
  return new Map(layer).set(path, { path, value: false, written: 'false', origin: kind.origin });
}

import type { Layer } from '../../profile/merge.ts';
import { findSystem } from '../../systems/index.ts';
import { type Alternative, narrow, type Parts, sectionsIn } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { readersIn } from './families.ts';
import { familyOf, filledBy, findFamily } from './links.ts';
import type { SettingsSection } from './section.ts';

/** The broker that a profile names. Settings of any other broker do not apply to it. */
export interface StatedBroker {
  readonly name: string;
  /** Undefined if the name leaves the broker open. */
  readonly families: readonly string[] | undefined;
  readonly kind: string | undefined;
  /** The family of the producer, if the profile names one. */
  readonly producer: string | undefined;
}

/** Event Hubs serves Kafka clients, SNS delivers to SQS, and Celery's own record is for Redis. */
const relatives = new Map([
  [findFamily('event-hubs'), 'kafka'],
  ['sqs', 'sns'],
  ['redis', 'celery'],
]);

const openSources: ReadonlySet<string> = new Set(['generic-queue', 'generic-log']);

export function findStatedBroker(stated: Layer): StatedBroker | undefined {
  const [source, producer] = [stated.get('source.system'), stated.get('producer.system')];
  const system = findSystem(source?.written ?? '', 'source');
  if (source === undefined || system === undefined) return undefined;
  const [name, family] = [source.alias ?? source.written, findFamily(system.id)];
  // `extends: kafka-to-postgres` names a broker. That of `payments-ledger` is an example, which settings override.
  if (source.origin.kind === 'preset' && !source.origin.preset.split('-').includes(family)) return undefined;
  return {
    name,
    families: openSources.has(name) ? undefined : [family, relatives.get(family) ?? family],
    kind: system.defaults.source?.find(({ path }) => path === 'source.kind')?.value,
    producer: producer && findFamily(producer.written),
  };
}

function isForeign(section: SettingsSection, { families, kind, producer }: StatedBroker, links: Links): boolean {
  const {
    'source.kind': ownKind = kind,
    'producer.system': client,
    'consumer.framework': framework,
  } = filledBy(section, links);
  // `source: celery` names the worker, whichever broker its settings give it.
  if (framework !== undefined && families?.[0] === framework) return false;
  if (section.kind.part === 'producer')
    return client !== undefined && families !== undefined && ![...families, producer].includes(findFamily(client));
  const family = familyOf(section, links);
  return family === undefined || families === undefined
    ? kind !== undefined && ownKind !== kind
    : !families.includes(family);
}

interface OwnParts {
  readonly parts: Parts;
  /** A section of another broker, if all the selected queues and consumers are. */
  readonly mismatch: SettingsSection | undefined;
}

/** Removes the queues, clients and servers of other brokers. Tables and the settings of a database remain. */
export function keepBroker(parts: Parts, broker: StatedBroker, names: ReadonlySet<string>, links: Links): OwnParts {
  // A stream can have a dead-letter queue on another broker.
  const isOwn = ({ evaluations }: Alternative): boolean =>
    evaluations.every(({ section, isDeadLetter }) => isDeadLetter === true || !isForeign(section, broker, links));
  const selected = narrow(readersIn(parts), names);
  const mismatch = selected.some(isOwn)
    ? undefined
    : sectionsIn(selected).find((section) => isForeign(section, broker, links));
  const keep = (alternative: Alternative): readonly Alternative[] => {
    const { part, evaluations } = alternative;
    // Another queue must not take the place of the selected one.
    if (part === 'source' || part === 'consumer')
      return mismatch === undefined && isOwn(alternative) ? [alternative] : [];
    const own = evaluations.filter(({ section }) => !isForeign(section, broker, links));
    return own.length === 0 ? [] : [{ ...alternative, evaluations: own }];
  };
  const kept = [...parts].map(([part, all]) => [part, all.flatMap(keep)] as const);
  return { parts: new Map(kept.filter(([, own]) => own.length > 0)), mismatch };
}

// Keeps the settings of different brokers apart. A family is a broker with all its clients, and has the broker's id. A
// part is a role in a plan, such as source or consumer, and an alternative is one candidate for that role.
import { groupBy } from '../../report/group-by.ts';
import type { SectionRole } from '../../systems/setting.ts';
import { type Alternative, findCall, narrow, type Parts, sectionsIn } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { findSectionBroker, inferSectionInputs } from './links.ts';

/** The parts that must belong to the same broker. For example, a Kafka consumer cannot read an SQS queue. */
const brokerParts: readonly SectionRole[] = ['broker', 'source', 'consumer'];
const readerParts: readonly SectionRole[] = ['source', 'consumer'];

export const listBrokersOf = ({ evaluations }: Alternative, links: Links): readonly string[] =>
  evaluations.flatMap(({ section }) => findSectionBroker(section, links) ?? []);

/**
 * The brokers of the queues and consumers that `names` select, or of all of them if the names select none. If those
 * imply no broker, the result is that of the first compatible server in the files.
 */
export function listSelectedBrokers(parts: Parts, names: ReadonlySet<string>, links: Links): readonly string[] {
  const all = listSourcesAndConsumers(parts);
  const families = new Set(narrow(all, names).flatMap((each) => listBrokersOf(each, links)));
  if (families.size > 0) return [...families];
  const kinds = sectionsIn(all).flatMap((section) => inferSectionInputs(section, links)['source.kind'] ?? []);
  const servers = (parts.get('broker') ?? []).flatMap(({ evaluations }) => evaluations);
  const compatibleBrokers = servers.flatMap(({ section }) => {
    // `source.kind` says whether the broker provides queues or logs.
    const kind = inferSectionInputs(section, links)['source.kind'];
    return kinds.length === 0 || kinds.some((each) => each === kind) ? (findSectionBroker(section, links) ?? []) : [];
  });
  // A queue worker such as Celery must not get the settings of a Kafka server in the same files. `none` matches no
  // broker, so it excludes all such servers.
  return compatibleBrokers.length > 0 || servers.length === 0 ? compatibleBrokers.slice(0, 1) : ['none'];
}

/** The servers of brokers that are not in `families`. Their settings are reported, but no plan uses them. */
export function listUnusedServers(parts: Parts, families: readonly string[], links: Links): readonly Alternative[] {
  const servers = parts.get('broker') ?? [];
  const serverBrokers = new Set(servers.flatMap((server) => listBrokersOf(server, links)));
  return [...serverBrokers].flatMap((family): readonly Alternative[] =>
    families.includes(family)
      ? []
      : servers.map((server) => ({
          ...server,
          evaluations: server.evaluations.filter(({ section }) => findSectionBroker(section, links) === family),
        })),
  );
}

/** Removes the servers, sources and consumers that belong to another broker than `family`. */
export function restrictToBroker(parts: Parts, family: string | undefined, links: Links): Parts {
  if (family === undefined) return parts;
  return new Map(
    [...parts].flatMap(([part, alternatives]): [SectionRole, readonly Alternative[]][] => {
      if (!brokerParts.includes(part)) return [[part, alternatives]];
      const remaining = alternatives.flatMap((alternative): Alternative[] => {
        const evaluations = alternative.evaluations.filter(({ section }) =>
          [undefined, family].includes(findSectionBroker(section, links)),
        );
        if (evaluations.length === alternative.evaluations.length) return [alternative];
        // The first section of a source is the queue itself. If that is removed, its Lambda function goes too.
        const isKept = part === 'source' ? evaluations[0] === alternative.evaluations[0] : evaluations.length > 0;
        return isKept ? [{ ...alternative, evaluations }] : [];
      });
      return remaining.length === 0 ? [] : [[part, remaining]];
    }),
  );
}

/** All sources and consumers, of any broker. */
export const listSourcesAndConsumers = (parts: Parts): readonly Alternative[] =>
  readerParts.flatMap((part) => parts.get(part) ?? []);

/** The parts that do not depend on the source's broker, such as the producer and the dedup store. */
export const omitBrokerParts = (parts: Parts): Parts =>
  new Map([...parts].filter(([part]) => !brokerParts.includes(part)));

/** Appends the kind to names that are used with several brokers: `orders.sqs-queue` and `orders.kafka-consumer`. */
export function disambiguateNames(parts: Parts, links: Links): Parts {
  const listAmbiguous = (alternatives: readonly Alternative[]): ReadonlySet<string> =>
    new Set(
      groupBy(alternatives, ({ name }) => name)
        .filter((same) => new Set(same.map((each) => listBrokersOf(each, links)[0])).size > 1)
        .map(([{ name }]) => name),
    );
  const amongAll = listAmbiguous(listSourcesAndConsumers(parts));
  // If a resource and a Terraform module call have the same name, only the module call is renamed.
  const amongResources = listAmbiguous(listSourcesAndConsumers(parts).filter((each) => findCall(each) === undefined));
  const disambiguate = (alternative: Alternative): Alternative => {
    const { name, evaluations } = alternative;
    return (findCall(alternative) ? amongAll : amongResources).has(name)
      ? { ...alternative, name: `${name}.${evaluations[0]?.section.kind.id}` }
      : alternative;
  };
  return new Map([...parts].map(([part, own]) => [part, readerParts.includes(part) ? own.map(disambiguate) : own]));
}

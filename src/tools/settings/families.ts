import type { Part } from '../../systems/setting.ts';
import { type Alternative, findCall, narrow, type Parts } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { familyOf, filledBy } from './links.ts';

/** Parts that are of one broker: a queue of SQS is not read by a consumer of Kafka. */
const ofABroker: readonly Part[] = ['broker', 'source', 'consumer'];
const readers: readonly Part[] = ['source', 'consumer'];

export const familiesIn = ({ evaluations }: Alternative, links: Links): readonly string[] =>
  evaluations.flatMap(({ section }) => familyOf(section, links) ?? []);

/** The brokers that the files have something to read of; those of the chosen names where there are any. */
export function familiesOf(parts: Parts, names: ReadonlySet<string>, links: Links): readonly string[] {
  const all = readers.flatMap((part) => parts.get(part) ?? []);
  const families = new Set(narrow(all, names).flatMap((each) => familiesIn(each, links)));
  if (families.size > 0) return [...families];
  const kinds = kindsIn(all, links);
  const servers = (parts.get('broker') ?? []).flatMap(({ evaluations }) => evaluations);
  const fitting = servers.flatMap(({ section }) => {
    const kind = filledBy(section, links)['source.kind'];
    return kinds.length === 0 || kinds.some((each) => each === kind) ? (familyOf(section, links) ?? []) : [];
  });
  // A worker on queues has nothing to do with a server of logs beside it.
  return fitting.length > 0 || servers.length === 0 ? fitting.slice(0, 1) : ['none'];
}

const kindsIn = (all: readonly Alternative[], links: Links): readonly string[] =>
  all.flatMap(({ evaluations }) => evaluations.flatMap(({ section }) => filledBy(section, links)['source.kind'] ?? []));

/** Servers of brokers that nothing in the files reads from: their settings are told, and are in no plan. */
export function serversApart(parts: Parts, families: readonly string[], links: Links): readonly Alternative[] {
  const servers = parts.get('broker') ?? [];
  const others = new Set(servers.flatMap((server) => familiesIn(server, links)));
  return [...others].flatMap((family): readonly Alternative[] =>
    families.includes(family)
      ? []
      : servers.map((server) => ({
          ...server,
          evaluations: server.evaluations.filter(({ section }) => familyOf(section, links) === family),
        })),
  );
}

/** The parts without what is of another broker. */
export function withinFamily(parts: Parts, family: string | undefined, links: Links): Parts {
  if (family === undefined) return parts;
  return new Map(
    [...parts].flatMap(([part, alternatives]): [Part, readonly Alternative[]][] => {
      if (!ofABroker.includes(part)) return [[part, alternatives]];
      const own = alternatives.flatMap((alternative): Alternative[] => {
        const evaluations = alternative.evaluations.filter(({ section }) =>
          [undefined, family].includes(familyOf(section, links)),
        );
        if (evaluations.length === alternative.evaluations.length) return [alternative];
        // The function of another broker's queue is no source of this one.
        const isKept = part === 'source' ? evaluations[0] === alternative.evaluations[0] : evaluations.length > 0;
        return isKept ? [{ ...alternative, evaluations }] : [];
      });
      return own.length === 0 ? [] : [[part, own]];
    }),
  );
}

/** What there is to read of several brokers: one of them has to be chosen before anything is put together. */
export const readersIn = (parts: Parts): readonly Alternative[] => readers.flatMap((part) => parts.get(part) ?? []);

/** The parts that belong to no broker. */
export const besidesBrokers = (parts: Parts): Parts =>
  new Map([...parts].filter(([part]) => !ofABroker.includes(part)));

/** A queue of one broker and a consumer of another may have one name: then their kinds tell them apart. */
export function withOwnNames(parts: Parts, links: Links): Parts {
  const listFamilies = (some: readonly Alternative[]): ReadonlyMap<string, ReadonlySet<string | undefined>> => {
    const families = new Map<string, Set<string | undefined>>();
    for (const each of some)
      families.set(
        each.name,
        (families.get(each.name) ?? new Set<string | undefined>()).add(familiesIn(each, links)[0]),
      );
    return families;
  };
  const all = listFamilies(readersIn(parts));
  // What has the name itself keeps it, if a module call has the same one.
  const declared = listFamilies(readersIn(parts).filter((each) => findCall(each) === undefined));
  const ownName = (alternative: Alternative): Alternative => {
    const { name, evaluations } = alternative;
    return Number((findCall(alternative) ? all : declared).get(name)?.size) > 1
      ? { ...alternative, name: `${name}.${evaluations[0]?.section.kind.id}` }
      : alternative;
  };
  return new Map([...parts].map(([part, own]) => [part, readers.includes(part) ? own.map(ownName) : own]));
}

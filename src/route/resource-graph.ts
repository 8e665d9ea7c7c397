// Finds the resources that belong to a route: those that declare its queues and clients, and those that are connected
// to them. A section is the configuration of one queue, topic, function, client or server.
import { anyBroker, concernsMessages, isHarmless, listNamedBrokers } from './keys.ts';
import { listOrigins } from '../tools/settings/excerpts.ts';
import { findDeclaredName, type SettingsSection } from '../tools/settings/section.ts';
import { append } from '../tools/settings/shapes/spring-files.ts';
import { type Node, type Place, textOf } from '../tools/settings/tree.ts';
import { type Leaf, listArguments, type Resource } from './resource.ts';

/** A resource with its place among the others. */
export interface Vertex extends Resource {
  readonly leaves: readonly Leaf[];
  /** The sections that it declares. */
  readonly sections: SettingsSection[];
  /** The resources that it refers to, each with the key that does. */
  readonly targets: Map<Vertex, string>;
  readonly referrers: Set<Vertex>;
}

/** Where a value is written, and where its variables are. */
export const listPlaces = (node: Node): readonly Place[] =>
  listOrigins(node).flatMap((each) => (each.kind === 'scalar' && each.from ? [each.place, each.from] : each.place));

export const listIds = (node: Node): readonly string[] => {
  if (node.kind === 'resource') return [node.id];
  if (node.kind === 'unresolved') return node.refersTo === undefined ? [] : [node.refersTo];
  return [...(textOf(node) ?? '').matchAll(/<([^<>]+)>/g)].map(([, id = '']) => id);
};

/** A bare name counts only where a queue or another resource is expected, because a table can have the same name. */
function listNames(type: string, { path }: Leaf, node: Node): readonly string[] {
  const words = (textOf(node) ?? '').split(/[/:',= ]+/);
  const key = [type, ...path].join(' ');
  return words.length > 1 || concernsMessages(key) || /ref|config_?map|podSelector/i.test(path.join()) ? words : [];
}

const isOnRoute = ({ sections }: Vertex): boolean => sections.some(({ kind }) => kind.part !== 'store');

export class ResourceGraph {
  readonly #byId = new Map<string, Vertex>();
  readonly #bySection = new Map<SettingsSection, Vertex[]>();
  /** The resources that name a broker, but lead to no queue or client, by that broker. */
  readonly #loose = new Map<string, Vertex[]>();

  constructor(resources: readonly Resource[], sections: readonly SettingsSection[]) {
    const vertices = resources.map((each): Vertex => ({
      ...each,
      leaves: listArguments(each),
      sections: [],
      targets: new Map(),
      referrers: new Set(),
    }));
    for (const vertex of vertices) if (vertex.id !== undefined) this.#byId.set(vertex.id, vertex);
    this.#assign(sections, vertices);
    const relevant = vertices.filter((each) => each.sections.length > 0 || !isHarmless([each.type ?? '']));
    this.#link(relevant);
    const attached = new Set(relevant.filter(isOnRoute));
    for (const vertex of attached) for (const referrer of vertex.referrers) attached.add(referrer);
    for (const vertex of relevant.filter((each) => each.sections.length === 0 && !attached.has(each))) {
      const keys = [vertex.type, ...vertex.leaves.flatMap(({ path }) => path)].join(' ');
      for (const broker of vertex.type === undefined ? [anyBroker] : listNamedBrokers(keys))
        append(this.#loose, broker, vertex);
    }
  }

  /** The resource with this id, or the one that it is a part of. */
  find(id: string): Vertex | undefined {
    const parent = id.replace(/[. ][^. /#]*$/, '');
    return this.#byId.get(id) ?? (parent === id ? undefined : this.find(parent));
  }

  /** The resources that declare a section. A client can have settings in several files. */
  listOwners(section: SettingsSection): readonly Vertex[] {
    return this.#bySection.get(section) ?? [];
  }

  /**
   * The resources of a route, and all that nothing but this route accounts for.
   * @param heads its queue and consumer, which it shares with no other route
   */
  listConnected(route: ReadonlySet<SettingsSection>, heads: readonly SettingsSection[]): ReadonlySet<Vertex> {
    const listAll = (some: Iterable<SettingsSection>): Vertex[] => [...some].flatMap((each) => this.listOwners(each));
    const brokers = new Set([
      anyBroker,
      ...[...route].flatMap(({ kind }) => listNamedBrokers(`${kind.id} ${kind.system}`)),
    ]);
    const loose = [...this.#loose].flatMap(([broker, some]) => (brokers.size === 1 || brokers.has(broker) ? some : []));
    const owners = new Set([...listAll(route), ...loose]);
    const own = new Set(listAll(heads));
    const isFree = ({ sections }: Vertex): boolean => sections.length === 0;
    const isForeign = (vertex: Vertex): boolean => isOnRoute(vertex) && !owners.has(vertex);
    // A program refers to much besides its queue, but it needs its role to read that.
    const isProgram = ({ sections }: Vertex): boolean =>
      sections.every(({ kind }) => ['function', 'consumer', 'producer'].includes(kind.part));
    const targets = [...owners].flatMap((owner) =>
      [...owner.targets].filter(([target, key]) => isFree(target) && (!isProgram(owner) || /role/i.test(key))),
    );
    const connected = new Set([...owners, ...targets.flatMap(([target, key]) => (/role/i.test(key) ? target : []))]);
    for (const vertex of connected)
      for (const referrer of [...vertex.referrers].filter(isFree))
        if (own.has(vertex) || ![...referrer.targets.keys()].some(isForeign)) connected.add(referrer);
    return new Set([...connected, ...targets.map(([target]) => target)]);
  }

  #assign(sections: readonly SettingsSection[], vertices: readonly Vertex[]): void {
    const [byPlace, files] = [new Map<Place, Vertex[]>(), new Map<Place, Vertex[]>()];
    for (const vertex of vertices)
      for (const place of new Set([
        vertex.place,
        ...vertex.leaves.flatMap(({ trail, node }) => [...trail, node.place]),
      ]))
        for (const index of vertex.id === undefined ? [byPlace, files] : [byPlace]) append(index, place, vertex);
    for (const section of sections) {
      const { ids, place, lines, otherLines = [], block } = section;
      const named = ids.slice(0, 1).flatMap((id) => this.find(id) ?? []);
      const all = [...lines, ...otherLines];
      const owners = [
        ...(named.length > 0
          ? named
          : [place, ...all.map((line) => line.place)].flatMap((each) => byPlace.get(each) ?? [])),
        // A file of variables declares a section too, unlike a resource whose attribute the section uses.
        ...all.flatMap(({ node }) => listPlaces(node)).flatMap((each) => files.get(each) ?? []),
      ];
      for (const owner of new Set(owners)) {
        if (owner.call !== undefined && owner.call !== block?.call?.instance) continue;
        owner.sections.push(section);
        append(this.#bySection, section, owner);
      }
    }
  }

  #link(vertices: readonly Vertex[]): void {
    const byName = new Map<string, Vertex[]>();
    for (const vertex of vertices) {
      const queues = vertex.type === undefined ? [] : vertex.sections;
      const names = [vertex.id === undefined ? vertex.name : undefined, ...queues.map(findDeclaredName)];
      for (const name of new Set(names)) if (name) append(byName, name, vertex);
    }
    for (const vertex of vertices) {
      const file = vertex.id?.replace(/#.*/, '');
      // The readers have already followed the names in the resources that they know.
      const usesNames = vertex.id === undefined || vertex.sections.length === 0;
      for (const leaf of vertex.leaves) {
        const targets = listOrigins(leaf.node).flatMap((node) => [
          ...listIds(node).flatMap((id) => this.find(id) ?? this.find(`${file}#${id}`) ?? []),
          ...(usesNames ? listNames(vertex.type ?? '', leaf, node) : []).flatMap((name) => byName.get(name) ?? []),
        ]);
        for (const target of targets.filter((each) => each !== vertex)) {
          vertex.targets.set(target, leaf.path.join('.'));
          target.referrers.add(vertex);
        }
      }
    }
  }
}

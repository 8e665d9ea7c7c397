import { lambdaAliasKind } from '../../systems/sqs-settings.ts';
import { type Links, viewOf } from './evaluate.ts';
import type { SettingsSection } from './section.ts';
import type { Node } from './tree.ts';
import { findBroker } from '../../systems/brokers.ts';

interface Link {
  readonly from: SettingsSection;
  readonly relation: string;
  readonly to: string;
}

/** Who refers to whom among the sections, by the ids that their language knows them by. */
export function linksOf(sections: readonly SettingsSection[]): Links {
  const byId = new Map<string, SettingsSection>();
  for (const section of sections) for (const id of section.ids) if (!byId.has(id)) byId.set(id, section);
  const links = sections.flatMap((from): Link[] => [
    ...(from.links ?? []).map(({ relation, id }) => ({ from, relation, to: id })),
    ...from.lines.flatMap(({ setting, node }) => {
      const to = setting?.refers === undefined ? undefined : target(node);
      return setting?.refers === undefined || to === undefined ? [] : [{ from, relation: setting.refers, to }];
    }),
  ]);
  const byName = namedSections(sections.filter(({ kind }) => kind !== lambdaAliasKind));
  // An address names a queue or topic by the name that a file gives it.
  const findTarget = ({ relation, to }: Link): SettingsSection | undefined =>
    byId.get(to) ?? byName.get(keyOf(readName(to, relation), relation === 'function'));
  const forward = new Map<SettingsSection, Map<string, Link>>();
  const found = (link: Link): SettingsSection | undefined => {
    const section = findTarget(link);
    if (section?.kind !== lambdaAliasKind) return section;
    const onward = forward.get(section)?.get('function');
    const owner = onward && findTarget(onward);
    return owner?.kind === lambdaAliasKind ? undefined : owner;
  };
  const backward = new Map<SettingsSection, Map<string, SettingsSection[]>>();
  for (const link of links) {
    const { from, relation } = link;
    forward.set(from, (forward.get(from) ?? new Map<string, Link>()).set(relation, link));
  }
  for (const link of [...forward.values()].flatMap((own) => [...own.values()])) {
    const other = found(link);
    if (other === undefined) continue;
    const own = backward.get(other) ?? new Map<string, SettingsSection[]>();
    backward.set(other, own.set(`${link.relation} of`, [...(own.get(`${link.relation} of`) ?? []), link.from]));
  }
  // Whoever keeps one worker runs its connectors there, and reads what its only producer writes.
  const only = (part: string): SettingsSection | undefined => {
    const all = sections.filter(({ kind }) => kind.part === part);
    return all.length === 1 ? all[0] : undefined;
  };
  const alone = { worker: only('worker'), producer: only('producer') };
  return {
    target: (section, relation) => forward.get(section)?.get(relation)?.to,
    referrers: (section, relation) => backward.get(section)?.get(`${relation} of`) ?? [],
    linked: (section, relation) => {
      const link = forward.get(section)?.get(relation);
      if (link !== undefined) return found(link);
      if (relation === 'worker' || relation === 'producer') return alone[relation];
      return backward.get(section)?.get(relation)?.at(-1);
    },
  };
}

/** A resource, or the id in an address that names one: the last part of an ARN, the text of a name. */
function target(node: Node): string | undefined {
  if (node.kind === 'resource') return node.id;
  if (node.kind === 'unresolved')
    return node.refersTo ?? node.variables.find((name) => /\w\.\w/.test(name) && !/^(?:var|local)\./.test(name));
  if (node.kind !== 'scalar' || node.value === null) return undefined;
  const text = String(node.value);
  return /<([^>]+)>/.exec(text)?.[1] ?? text;
}

/** The name in an address. That of a function can be followed by a version or an alias. */
const readName = (address: string, relation: string): string =>
  (relation === 'function' ? /(?:^|:function:)([\w-]+):[\w$-]+$/.exec(address)?.[1] : undefined) ??
  address.split(/[:/]/).at(-1) ??
  address;

/** A function often has the name of its queue. */
const keyOf = (name: string, isFunction: boolean): string => (isFunction ? `function ${name}` : name);

/** Sections by the name that they give themselves; the first one counts. */
function namedSections(sections: readonly SettingsSection[]): ReadonlyMap<string, SettingsSection> {
  const named = new Map<string, SettingsSection>();
  for (const section of sections) {
    for (const { name, node, setting } of section.lines) {
      const isName = /^(?:queue_?name|name|topic_?name|function_?name)$/i.test(name) && setting?.refers === undefined;
      if (!isName || node.kind !== 'scalar' || typeof node.value !== 'string') continue;
      const key = keyOf(node.value, section.kind.part === 'function');
      if (!named.has(key)) named.set(key, section);
    }
  }
  // Kubernetes resources refer to each other by the name in their metadata.
  for (const section of sections) {
    const { kind, name, ids } = section;
    if (name !== undefined && kind.part === 'link' && ids.includes(`${kind.id} ${name}`) && !named.has(name))
      named.set(name, section);
  }
  return named;
}

type Filled = ReturnType<NonNullable<SettingsSection['kind']['fills']>>;

/** Every part is asked for its broker many times over, and says the same each time. */
const known = new WeakMap<SettingsSection, Filled>();

/** What follows from the kind of a section alone. */
export function filledBy(section: SettingsSection, links: Links): Filled {
  const filled = known.get(section) ?? section.kind.fills?.(viewOf(section, links)) ?? {};
  known.set(section, filled);
  return filled;
}

/** The broker that a section is for, where it says so; a framework over several of them goes with any. */
export function familyOf(section: SettingsSection, links: Links): string | undefined {
  const system = filledBy(section, links)['source.system'];
  return system === undefined ? undefined : findBroker(system);
}

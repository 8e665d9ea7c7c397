import { isEnvironment } from './environments.ts';
import type { Links } from './evaluate.ts';
import { familyOf } from './links.ts';
import { safeName, type SettingsSection } from './section.ts';
import { folderOf, type Place } from './tree.ts';

/** The directory of the application that a client belongs to, if its path shows one. */
function findApplication({ kind, place: { file }, isDeployed, name }: SettingsSection): string | undefined {
  if (isDeployed === true || (kind.part !== 'consumer' && kind.part !== 'producer')) return undefined;
  const module = /^(.*\/|)src\/main\//.exec(file)?.[1];
  if (module !== undefined) return module;
  return name === undefined || /(?:^|\/)(?:application|appsettings|host\.)[^/]*$/.test(file)
    ? folderOf(file)
    : undefined;
}

/** Gives sections the same id if they describe the same thing. Equal names in separate applications do not. */
export function identifySections(
  sections: readonly SettingsSection[],
  links: Links,
): ReadonlyMap<SettingsSection, string> {
  const applications = new Map<string, Set<string>>();
  const named = sections.map((section) => {
    // An application that listens to two brokers is a consumer of each.
    const broker = section.kind.part === 'consumer' ? familyOf(section, links) : '';
    // Spring runs a topology apart from its listeners, even under one name.
    const isTopology = section.client === 'spring' && section.kind.id === 'kafka-streams';
    const key = [
      section.identity ?? section.ids[0] ?? section.name,
      broker,
      isTopology,
      links.target(section, 'stream'),
    ].join('\n');
    const application = findApplication(section);
    if (application !== undefined) applications.set(key, (applications.get(key) ?? new Set<string>()).add(application));
    return { section, key, application };
  });
  return new Map(
    named.map(({ section, key, application }) => [
      section,
      (applications.get(key)?.size ?? 0) > 1 ? `${key}\n${application ?? '#'}` : key,
    ]),
  );
}

const qualify = (name: string, kind: string, { file, line }: Place): readonly string[] => [
  ...new Set([
    name,
    `${folderOf(file)}${name}`,
    `${folderOf(file)}${name}.${kind}`,
    `${file}/${name}`,
    `${file}:${line}/${name}`,
  ]),
];

/** Its name, and in a module also the label of its resource. Either reads a section that would be skipped. */
export const listOwnNames = ({ kind, name = kind.id, block }: SettingsSection): readonly string[] => [
  name,
  ...(block?.labels ?? []),
];

/** Every name that selects a section, alone or among others. */
export function listAliases(section: SettingsSection): readonly string[] {
  const { kind, place, block } = section;
  const { call } = block ?? {};
  return [
    ...listOwnNames(section).flatMap((name) => [...qualify(name, kind.id, place), `${name}.${kind.id}`]),
    ...(call?.names.flatMap((name) => qualify(name, kind.id, call.place)) ?? []),
  ];
}

const nameFully = ({ kind, block }: SettingsSection): string => safeName(block?.call?.names.at(-1) ?? '') ?? kind.id;

/** `#staging` selects an environment if there is one, and not also a module call of that name. */
export const avoidEnvironments = (section: SettingsSection, environments: readonly string[]): SettingsSection =>
  section.block?.call && isEnvironment(section.name ?? '', environments)
    ? { ...section, name: nameFully(section) }
    : section;

/** Names for `FILE#NAME`, each qualified only as far as needed to be unique. */
export function nameDistinctly(sections: readonly SettingsSection[]): readonly string[] {
  const declared = new Set(sections.map(({ name, block }) => block?.labels.at(-1) ?? name));
  const candidates = sections.map((section) => {
    const { kind, name = kind.id, place, block } = section;
    if (block?.call === undefined) return qualify(name, kind.id, place);
    // A resource keeps its name if a module call has the same one.
    const isTaken = declared.has(name) && !block.labels.includes(name);
    return qualify(isTaken ? nameFully(section) : name, kind.id, block.call.place);
  });
  const counts = countOf(candidates.flat());
  // The instances of a for_each share their line.
  return candidates.map(
    (names, index) => names.find((name) => counts.get(name) === 1) ?? `${names.at(-1)}.${index + 1}`,
  );
}

/** Names unnamed clients after their containers, if several containers run the same kind of client. */
export function nameContainers(sections: readonly SettingsSection[]): readonly SettingsSection[] {
  const containers = new Map<string, Set<string>>();
  for (const { kind, container } of sections) {
    if (container !== undefined) containers.set(kind.id, (containers.get(kind.id) ?? new Set<string>()).add(container));
  }
  return sections.map((section) => {
    const { kind, container, name = container } = section;
    return name !== undefined && (containers.get(kind.id)?.size ?? 0) > 1 ? { ...section, name } : section;
  });
}

export function countOf(texts: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  return counts;
}

import { inputPaths } from '../model/inputs.ts';
import { findClosestMatch } from '../units/index.ts';
import { firstSegment, METADATA_KEYS, keysOf, lastSegment, sections, splitAtKnownSection } from './keys.ts';
import { findInputsNamed, searchNames, suggestByMeaning } from './search.ts';
import { findShortName, listSpellings, shortNames } from './short-names.ts';

const maxSuggestions = 3;
const knownPaths: readonly string[] = [...sections, ...inputPaths];
const spellings = shortNames.flatMap(listSpellings);

/** Common names for a section. */
const sectionAliases: ReadonlyMap<string, string> = new Map([
  ['cleanup', 'retention'],
  ['purge', 'retention'],
  ['dedup', 'inbox'],
  ['broker', 'source'],
  ['queue', 'source'],
  ['sink', 'effect'],
]);

/** The sections on each side of the broker. Both have batches, instances and timeouts, which are different things. */
const sides: readonly (readonly string[])[] = [
  ['producer', 'outbox'],
  ['consumer', 'effect', 'inbox'],
];

const findSide = (path: string): readonly string[] | undefined =>
  sides.find((side) => side.includes(firstSegment(path)));

/** Suggests up to three known paths for an unknown one, by spelling and by meaning. Keys of its own section come first. */
export function suggestPaths(path: string): string[] {
  const { section, rest } = splitAtKnownSection(path);
  if (path === 'retention') return ['inbox.window', 'source.retention'];
  const short = section === '' ? findShortName(findClosestMatch(path, spellings) ?? '') : undefined;
  if (short !== undefined && !sections.has(short.name)) return [short.onLog === undefined ? short.path : short.name];
  const isInSection = (id: string): boolean => id.startsWith(`${section}.`);
  const side = findSide(section);
  const isOnSide = (id: string): boolean => side === undefined || (findSide(id) ?? side) === side;
  const options = { kind: 'input', section } as const;
  const corrected = correctPath(path);
  if (corrected !== undefined) {
    const inSection = suggestByMeaning(rest, options).filter(isInSection);
    return inSection.includes(corrected) ? [corrected] : [...inSection.slice(0, 1), corrected];
  }
  // A word in the description of another section's key is too weak a hint.
  const findByMeaning = (query: string): readonly string[] => {
    const { exact, partial } = findInputsNamed(query);
    return suggestByMeaning(query, options).filter((id) => isInSection(id) || [...exact, ...partial].includes(id));
  };
  const candidates = [
    // `consumer.replicas` may mean `consumer.instances`, or be a misplaced `source.replicas`: offer both.
    [...new Set([...findInputsNamed(rest).exact.filter(isInSection), ...findByLastWord(rest, firstSegment(path))])],
    findByMeaning(rest),
    findByLastWord(findClosestMatch(lastSegment(path), knownPaths.map(lastSegment)), firstSegment(path)),
    findByMeaning(lastSegment(path)),
  ];
  const found = candidates.map((paths) => paths.filter(isOnSide)).find((paths) => paths.length > 0);
  return (found ?? []).slice(0, maxSuggestions);
}

/** Whether a word is spelled like a profile key. Meaning is ignored here: unrelated YAML files use the same vocabulary. */
export function resemblesKey(key: string, isSection: boolean): boolean {
  // The `services` section of a Compose file is not a misspelling of the input `cost.service`.
  const paths = isSection ? [...sections] : knownPaths;
  return findClosestMatch(lastSegment(key), [...METADATA_KEYS, ...paths.map(lastSegment)]) !== undefined;
}

/** Corrects each part on its own. Comparing whole paths would let a shared prefix make unrelated keys look alike. */
function correctPath(path: string): string | undefined {
  let corrected = '';
  for (const word of path.split('.')) {
    const keys = keysOf(corrected);
    const isKeyElsewhere = !keys.includes(word) && inputPaths.some((known) => lastSegment(known) === word);
    const key =
      keys.find((known) => known === sectionAliases.get(word)) ??
      (isKeyElsewhere ? undefined : findClosestMatch(word, keys));
    if (key === undefined) return undefined;
    corrected = corrected === '' ? key : `${corrected}.${key}`;
  }
  return corrected;
}

function findByLastWord(word: string | undefined, preferredSection?: string): string[] {
  const paths = knownPaths.filter((path) => lastSegment(path) === word);
  const preferred = paths.filter((path) => firstSegment(path) === preferredSection);
  return preferred.length > 0 ? preferred : paths;
}

/** Suggests one of `ids` (metrics or inputs) for an unknown id: a typo first, then the closest meaning. */
export function suggestId(id: string, ids: readonly string[]): string | undefined {
  const section = firstSegment(id);
  const similar = ids.filter((known) => findClosestMatch(lastSegment(id), [lastSegment(known)]) !== undefined);
  const findByMeaning = (query: string): string | undefined =>
    searchNames(query, { section }).find((match) => ids.includes(match.id))?.id;
  return findClosestMatch(id, similar) ?? findByMeaning(id) ?? findByMeaning(lastSegment(id)) ?? similar[0];
}

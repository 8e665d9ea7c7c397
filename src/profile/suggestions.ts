import { inputPaths } from '../model/inputs.ts';
import { nearest } from '../units/index.ts';
import { firstWord, HEADINGS, keysOf, lastWord, sections, splitAtKnownSection } from './keys.ts';
import { searchNames, suggestByMeaning } from './search.ts';

const maxSuggestions = 3;
const knownPaths: readonly string[] = [...sections, ...inputPaths];

/** Common names for a section. */
const sectionAliases: ReadonlyMap<string, string> = new Map([
  ['cleanup', 'retention'],
  ['purge', 'retention'],
  ['dedup', 'inbox'],
  ['broker', 'source'],
  ['queue', 'source'],
  ['sink', 'effect'],
]);

/** Suggests up to three known paths for an unknown one, by spelling and by meaning. */
export function suggestPaths(path: string): string[] {
  const { section, rest } = splitAtKnownSection(path);
  const options = { kind: 'input', section } as const;
  const byMeaning = suggestByMeaning(rest, options);
  const sameWord = findByLastWord(rest, firstWord(path));
  // `consumer.replicas` may be a misplaced `source.replicas`, or mean `consumer.instances`: offer both.
  const inSection = byMeaning.filter((id) => id.startsWith(`${section}.`));
  const corrected = correctPath(path);
  if (corrected !== undefined)
    return inSection.includes(corrected) ? [corrected] : [...inSection.slice(0, 1), corrected];
  const candidates = [
    [...new Set([...sameWord, ...inSection])],
    byMeaning,
    findByLastWord(nearest(lastWord(path), knownPaths.map(lastWord)), firstWord(path)),
    suggestByMeaning(lastWord(path), options),
  ];
  return (candidates.find((paths) => paths.length > 0) ?? []).slice(0, maxSuggestions);
}

/** Whether a word is spelled like a profile key. Meaning is ignored here: unrelated YAML files use the same vocabulary. */
export function resemblesKey(key: string, isSection: boolean): boolean {
  // The `services` section of a Compose file is not a misspelling of the input `cost.service`.
  const paths = isSection ? [...sections] : knownPaths;
  return nearest(lastWord(key), [...HEADINGS, ...paths.map(lastWord)]) !== undefined;
}

/** Corrects each part on its own. Comparing whole paths would let a shared prefix make unrelated keys look alike. */
function correctPath(path: string): string | undefined {
  let corrected = '';
  for (const word of path.split('.')) {
    const keys = keysOf(corrected);
    const isKeyElsewhere = !keys.includes(word) && inputPaths.some((known) => lastWord(known) === word);
    const key =
      keys.find((known) => known === sectionAliases.get(word)) ?? (isKeyElsewhere ? undefined : nearest(word, keys));
    if (key === undefined) return undefined;
    corrected = corrected === '' ? key : `${corrected}.${key}`;
  }
  return corrected;
}

function findByLastWord(word: string | undefined, preferredSection?: string): string[] {
  const paths = knownPaths.filter((path) => lastWord(path) === word);
  const preferred = paths.filter((path) => firstWord(path) === preferredSection);
  return preferred.length > 0 ? preferred : paths;
}

/** Suggests one of `ids` (metrics or inputs) for an unknown id: a typo first, then the closest meaning. */
export function suggestId(id: string, ids: readonly string[]): string | undefined {
  const section = firstWord(id);
  const similar = ids.filter((known) => nearest(lastWord(id), [lastWord(known)]) !== undefined);
  const findByMeaning = (query: string): string | undefined =>
    searchNames(query, { section }).find((match) => ids.includes(match.id))?.id;
  return nearest(id, similar) ?? findByMeaning(id) ?? findByMeaning(lastWord(id)) ?? similar[0];
}

import type { Role } from '../../../model/inputs.ts';
import { listSystemsNamed, simplifyName } from '../../../profile/system-names.ts';
import { findPlatform } from '../../../profile/unlisted-system.ts';
import { nearest } from '../../../units/index.ts';
import { type Choices, unanswered } from './questions.ts';

/** The ids among `choices` that fit what was typed, best first. The answer for an unlisted system always stays. */
export function searchSystems(term: string, choices: Choices, role: Role): readonly string[] {
  const ids = Object.keys(choices);
  const simple = simplifyName(term.trim());
  if (simple === '') return ids;
  const systems = ids.filter((id) => id !== unanswered);
  const named = (findPlatform(term, role)?.systems ?? [term]).flatMap(listSystemsNamed);
  const hasWord = (id: string): boolean =>
    `${choices[id]} ${id}`
      .split(/[\s(]+/)
      .some((_word, index, words) => simplifyName(words.slice(index).join('')).startsWith(simple));
  const found = [
    ...named.filter((id) => systems.includes(id)),
    ...systems.filter((id) => simplifyName(id).startsWith(simple)),
    ...systems.filter(hasWord),
  ];
  const matches = found.length > 0 ? new Set(found) : [nearest(term, systems) ?? []].flat();
  return [...matches, ...ids.filter((id) => id === unanswered)];
}

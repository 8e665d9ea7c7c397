import { type InputDeclaration, inputs } from '../model/inputs.ts';
import { listKnownFigures } from '../model/index.ts';
import { commonInputs } from './common-inputs.ts';
import { keywords } from './keywords.ts';
import { mayBeSameInput, shortNames } from './short-names.ts';

/** An input or metric that matches a query. */
export interface SearchMatch {
  readonly id: string;
  readonly kind: 'input' | 'figure';
  readonly label: string;
  readonly note: string;
}

interface IndexEntry {
  readonly match: SearchMatch;
  /** The terms of the last part of the id, of the label and of each keyword. */
  readonly names: readonly (readonly string[])[];
  readonly nameTerms: ReadonlySet<string>;
  readonly noteTerms: ReadonlySet<string>;
}

interface SearchOptions {
  readonly kind?: SearchMatch['kind'];
  /** Matches in this section rank higher. */
  readonly section?: string;
}

const weights = { noteTerm: 1, nameTerm: 4, section: 2, wholeName: 1.5 };
const stopWords: ReadonlySet<string> = new Set([
  'a',
  'an',
  'the',
  'of',
  'per',
  'in',
  'to',
  'for',
  'is',
  'ms',
  'seconds',
]);

/** Finds the inputs and metrics whose name, keywords or description contain every word of the query, best first. */
export function searchNames(query: string, options: SearchOptions = {}): SearchMatch[] {
  const isNamed = ({ id }: SearchMatch): number => Number(mayBeSameInput(query, id));
  return rankEntries(query, options)
    .map(({ match }) => match)
    .toSorted((left, right) => isNamed(right) - isNamed(left));
}

/** The input or metric with exactly this id, as the result of a search. */
export const findById = (id: string): SearchMatch[] =>
  loadIndex().flatMap(({ match }) => (match.id === id ? match : []));

/** Returns the ids of the best matches only, for "did you mean". */
export function suggestByMeaning(query: string, options: SearchOptions): string[] {
  const ranked = rankEntries(query, options);
  return ranked.filter(({ score }) => score === ranked[0]?.score).map(({ match }) => match.id);
}

/** The inputs that go by a name, and those with a longer name that contains its words. Descriptions do not count. */
export function findInputsNamed(name: string): Readonly<Record<'exact' | 'partial', readonly string[]>> {
  const ranked = rankEntries(name, { kind: 'input' });
  const isCommon = (id: string): boolean => commonInputs.some((path) => path === id);
  const list = (wanted: Fit): string[] =>
    ranked
      .flatMap(({ fit, match }) => (fit === wanted ? match.id : []))
      .toSorted((left, right) => Number(isCommon(right)) - Number(isCommon(left)));
  return { exact: list('name'), partial: list('part of a name') };
}

type Fit = 'name' | 'part of a name' | 'description';

interface RankedMatch {
  readonly match: SearchMatch;
  readonly score: number;
  readonly fit: Fit;
}

function rankEntries(query: string, { kind, section }: SearchOptions): RankedMatch[] {
  const terms = splitTerms(query);
  if (terms.length === 0) return [];
  return loadIndex()
    .filter(({ match }) => kind === undefined || match.kind === kind)
    .filter(({ nameTerms, noteTerms }) => terms.every((term) => nameTerms.has(term) || noteTerms.has(term)))
    .map(({ match, names, nameTerms }): RankedMatch => {
      const termScore = terms.reduce(
        (sum, term) => sum + (nameTerms.has(term) ? weights.nameTerm : weights.noteTerm),
        0,
      );
      const isWholeName = names.some(
        (name) => name.length === terms.length && terms.every((term) => name.includes(term)),
      );
      const isInSection = section !== undefined && match.id.startsWith(`${section}.`);
      const score = termScore + (isWholeName ? weights.wholeName : 0) + (isInSection ? weights.section : 0);
      if (isWholeName) return { match, score, fit: 'name' };
      return { match, score, fit: terms.every((term) => nameTerms.has(term)) ? 'part of a name' : 'description' };
    })
    .toSorted((left, right) => right.score - left.score);
}

let index: readonly IndexEntry[] | undefined;

/** Built on first use, because a valid profile never needs it. */
function loadIndex(): readonly IndexEntry[] {
  const aliases: Readonly<Record<string, string | undefined>> = keywords;
  index ??= [
    ...Object.entries<InputDeclaration>(inputs).map(([id, { label, note }]) =>
      indexEntry({ id, kind: 'input', label, note }, [
        ...(aliases[id]?.split(', ') ?? []),
        ...shortNames.flatMap(({ name, path, onLog }) => (id === path || id === onLog ? name : [])),
      ]),
    ),
    ...[...listKnownFigures()].flatMap(([id, { label, note, isStep }]) =>
      isStep ? [] : indexEntry({ id, kind: 'figure', label, note }),
    ),
  ];
  return index;
}

function indexEntry(match: SearchMatch, aliases: readonly string[] = []): IndexEntry {
  const { id, label, note } = match;
  const names = [id.slice(id.lastIndexOf('.') + 1), label, ...aliases].map(splitTerms);
  return {
    match,
    names,
    nameTerms: new Set([...splitTerms(id), ...names.flat()]),
    noteTerms: new Set(splitTerms(note)),
  };
}

/** Splits prose, camelCase, snake_case and dotted names into lowercase singular words. */
function splitTerms(text: string): string[] {
  return text
    .replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .replaceAll(/\b(clean|back)[- ](up|off)\b/g, '$1$2')
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word !== '' && !stopWords.has(word))
    .map((word) => word.replace(/ies$/, 'y').replace(/(?<=ch|sh|x)es$|(?<=..[^s])s$/, ''));
}

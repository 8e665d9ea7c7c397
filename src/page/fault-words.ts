// The errors of a profile are written for the command line. This module words them for a reader who has a form.
import { inputAt, sentenceCase } from '../model/inputs.ts';
import type { Fault } from '../profile/index.ts';
import { resolveKey } from '../profile/short-names.ts';
import { labelInput } from '../report/html/input-words.ts';

/** The input that a flag, a key or a place such as `service.yaml:4:15 inbox.window` names. */
function findInput(place: string): string | undefined {
  const path = resolveKey((place.split(' ').at(-1) ?? '').replace(/^--/, ''));
  // The page cannot read a price file.
  return inputAt(path) === undefined || path === 'cost.prices' ? undefined : path;
}

/** The path of the input that the error is about. */
const findFaultyInput = ({ path, place }: Fault): string | undefined => findInput(path?.replace(/\[.*/, '') ?? place);

/** What the user typed, a place in parentheses, or else a flag, a path or a hyphenated key. */
const names = /"[^"]*"|\(([^()]*)\)|(?:--set )?(--[a-z-]+|\b[a-z]+(?:[.-][a-zA-Z]+)+)/g;

function nameFields(text: string, ownPath: string | undefined): string {
  const named = text.replaceAll(names, (found, place?: string, name?: string) => {
    const path = findInput(place ?? name ?? '');
    if (path === undefined) return found;
    if (place === undefined) return path === ownPath ? 'the value' : `“${labelInput(path)}”`;
    // The sentence may have named the field already.
    const earlier = text.slice(0, text.indexOf(found)).match(names) ?? [];
    return earlier.some((each) => findInput(each) === path) ? '' : `(“${labelInput(path)}”)`;
  });
  // An alternative that needs a flag is of no use here.
  return named
    .replace('`dedup-planner systems`', 'the list')
    .split(/(?=, or |\. )/)
    .filter((clause) => !/ --[a-z]/.test(clause.replaceAll(/"[^"]*"/g, '')))
    .join('')
    .trim();
}

/** Words a suggestion such as `--window forever` as a value, with its field if that is another one. */
function describeSuggestion(suggestion: string, ownPath: string | undefined): string {
  const [, key = '', value = ''] = /^--(?:set )?([\w.-]+)[ =]'?(.*?)'?$/.exec(suggestion) ?? [];
  const path = findInput(key);
  if (path === undefined) return suggestion;
  return path === ownPath ? `"${value}"` : `"${value}" for “${labelInput(path)}”`;
}

/** Formats a validation error: its field, the problem, and the expected value and a suggestion if it has them. */
export function describeFault(fault: Fault): string {
  const { message, expected, suggestion } = fault;
  const path = findFaultyInput(fault);
  const proposal = suggestion === undefined ? '' : ` Did you mean ${describeSuggestion(suggestion, path)}?`;
  // No field has an unknown key or preset. The user typed it as it is written here.
  if (path === undefined) return `${sentenceCase(message)}.${proposal}`;
  const problem = nameFields(message, path).replace(/^(?=is |has |contains )/, 'the value ');
  const expectation = nameFields(expected ?? '', path);
  return `${labelInput(path)}: ${problem}.${expectation && ` Expected ${expectation}.`}${proposal}`;
}

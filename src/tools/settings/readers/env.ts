import { parse } from 'dotenv';
import { listUnassigned, mapping, type Node, NodeLimit, scalar, type SettingEntry } from '../tree.ts';

/** The start of a line that may assign a variable. Only the parser can tell whether it is inside a quoted value. */
const assignment = /^[ \t]*(?:export[ \t]+)?(?=[\w.-]+[ \t]*[=:])/;
const lineTag = /__line(\d+)__/g;
const quotesAndComments = /(?<=[=:\s])(?:"(?:\\.|[^"\\])*"|'[^']*')|(?<!\S)#.*/g;
/** An assignment after a command or another assignment, as in `declare -x A_B=1` or `setenv A_B 1`. */
const shellAssignment = /(?<=[\s;:])(?=\w*_)[A-Z]\w*(?==|[ \t]+\d)/g;

/** Parses a `.env` file. */
export function readEnvironment(text: string, file: string): readonly Node[] {
  // The parser reports neither lines nor repeated names, so each name is prefixed with the number of its line.
  // It would also take the line after an empty `NAME:` for its value, which Compose does not.
  const tagged = text
    .split('\n')
    .map((line, index) => line.replace(assignment, `$&__line${index + 1}__`).replace(/^([\w. -]+):\s*$/, '$1='));
  const nodeLimit = new NodeLimit(file);
  const entries = Object.entries(parse(tagged.join('\n'), { fast: true })).map(([name, value]): SettingEntry => {
    const [[, line = 1] = []] = name.matchAll(lineTag);
    const place = { file, line: Number(line) };
    nodeLimit.spend(place.line, 1);
    // Compose and shells also remove the backslash before a quote, as in JSON within double quotes.
    const plain = value.replaceAll(lineTag, '').replaceAll('\\"', '"');
    return { key: name.replaceAll(lineTag, ''), place, value: scalar(plain, place) };
  });
  // A quoted text assigns nothing. A digit takes its place as a value, and its line breaks keep the line numbers.
  const unread = tagged
    .join('\n')
    .replaceAll(quotesAndComments, (skipped) => (skipped.startsWith('#') ? '' : `0${skipped.replaceAll(/[^\n]/g, '')}`))
    .split('\n')
    .flatMap((line, index) =>
      listUnassigned(` ${line}`, shellAssignment, { file, line: index + 1 }, 'its line is not a single NAME=value'),
    );
  for (const { place } of unread) nodeLimit.spend(place.line, 1);
  const all = [...entries, ...unread].toSorted((left, right) => left.place.line - right.place.line);
  return all[0] === undefined ? [] : [mapping(all, all[0].place)];
}

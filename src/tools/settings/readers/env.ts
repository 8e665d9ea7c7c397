import { parse } from 'dotenv';
import { mapping, type Node, NodeLimit, scalar, type SettingEntry } from '../tree.ts';

/** The start of a line that may assign a variable. Only the parser can tell whether it is inside a quoted value. */
const assignment = /^[ \t]*(?:export[ \t]+)?(?=[\w.-]+[ \t]*[=:])/;
const lineTag = /__line(\d+)__/g;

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
  const [first] = entries;
  return first === undefined ? [] : [mapping(entries, first.place)];
}

import { type Node as Parsed, type ParseError, parseTree } from 'jsonc-parser';
import { NodeLimit, deepest, type SettingEntry, LineStarts, mapping, type Node, refuse, scalar } from '../tree.ts';

/** Parses JSON. Comments and trailing commas are allowed. */
export function readJson(text: string, file: string): readonly Node[] {
  refuseDeep(text, file);
  const lines = new LineStarts(text);
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { allowTrailingComma: true, disallowComments: false });
  const [first] = errors;
  if (first !== undefined) refuse({ file, line: lines.lineAt(first.offset) }, 'is not valid JSON');
  if (root === undefined) return [];
  const budget = new NodeLimit(file);
  return [nodeOf(root, file, lines, budget, 0)];
}

function nodeOf(parsed: Parsed, file: string, lines: LineStarts, budget: NodeLimit, depth: number): Node {
  const place = { file, line: lines.lineAt(parsed.offset) };
  budget.spend(place.line, depth);
  const children = parsed.children ?? [];
  if (parsed.type === 'array') {
    return { kind: 'list', items: children.map((item) => nodeOf(item, file, lines, budget, depth + 1)), place };
  }
  if (parsed.type === 'object') {
    const entries = children.flatMap(({ children: pair = [] }): SettingEntry[] => {
      const [key, value] = pair;
      if (key === undefined || value === undefined) return [];
      return [
        {
          key: String(key.value),
          place: { file, line: lines.lineAt(key.offset) },
          value: nodeOf(value, file, lines, budget, depth + 1),
        },
      ];
    });
    return mapping(entries, place);
  }
  const value: unknown = parsed.value;
  const known = typeof value === 'number' || typeof value === 'boolean' || typeof value === 'string' ? value : null;
  return scalar(known, place);
}

/** Rejects deeply nested brackets before parsing, because they could overflow the stack of the recursive parser. */
function refuseDeep(text: string, file: string): void {
  let depth = 0;
  let line = 1;
  let quoted = false;
  for (let index = 0; index < text.length; index += 1) {
    const character = text[index];
    if (character === '\n') line += 1;
    else if (quoted && character === '\\') index += 1;
    else if (character === '"') quoted = !quoted;
    else if (!quoted && (character === '[' || character === '{')) depth += 1;
    else if (!quoted && (character === ']' || character === '}')) depth -= 1;
    if (depth > deepest) refuse({ file, line }, `nests deeper than ${deepest} levels`);
  }
}

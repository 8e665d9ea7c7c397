import { createScanner, type Node as Parsed, type ParseError, parseTree } from 'jsonc-parser';
import {
  NodeLimit,
  maxNestingDepth,
  type SettingEntry,
  LineStarts,
  mapping,
  type Node,
  rejectFile,
  scalar,
} from '../tree.ts';
import { mayGroupThousands } from '../parse-value.ts';

/** Parses JSON. Comments and trailing commas are allowed. */
export function readJson(text: string, file: string): readonly Node[] {
  rejectDeepNesting(text, file);
  const lines = new LineStarts(text);
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { allowTrailingComma: true, disallowComments: false });
  const [first] = errors;
  if (first !== undefined) rejectFile({ file, line: lines.lineAt(first.offset) }, 'is not valid JSON');
  if (root === undefined) return [];
  const nodeLimit = new NodeLimit(file);
  return [convertNode(root, { file, text, lines, nodeLimit }, 0)];
}

interface Source {
  readonly file: string;
  readonly text: string;
  readonly lines: LineStarts;
  readonly nodeLimit: NodeLimit;
}

function convertNode(parsed: Parsed, source: Source, depth: number): Node {
  const { file, text, lines, nodeLimit } = source;
  const place = { file, line: lines.lineAt(parsed.offset) };
  nodeLimit.spend(place.line, depth);
  const children = parsed.children ?? [];
  if (parsed.type === 'array') {
    return { kind: 'list', items: children.map((item) => convertNode(item, source, depth + 1)), place };
  }
  if (parsed.type === 'object') {
    const entries = children.flatMap(({ children: pair = [] }): SettingEntry[] => {
      const [key, value] = pair;
      if (key === undefined || value === undefined) return [];
      return [
        {
          key: String(key.value),
          place: { file, line: lines.lineAt(key.offset) },
          value: convertNode(value, source, depth + 1),
        },
      ];
    });
    return mapping(entries, place);
  }
  const written = text.slice(parsed.offset, parsed.offset + parsed.length);
  const value: unknown = mayGroupThousands(written) ? written : parsed.value;
  const scalarValue =
    typeof value === 'number' || typeof value === 'boolean' || typeof value === 'string' ? value : null;
  return scalar(scalarValue, place);
}

/** Rejects deeply nested brackets before parsing, because they could overflow the stack of the recursive parser. */
function rejectDeepNesting(text: string, file: string): void {
  const scanner = createScanner(text, true);
  for (let depth = 0; scanner.getPosition() < text.length;) {
    scanner.scan();
    const start = text.charAt(scanner.getTokenOffset());
    if (start === '[' || start === '{') depth += 1;
    else if (start === ']' || start === '}') depth = Math.max(depth - 1, 0);
    if (depth > maxNestingDepth)
      rejectFile({ file, line: scanner.getTokenStartLine() + 1 }, `nests deeper than ${maxNestingDepth} levels`);
  }
}

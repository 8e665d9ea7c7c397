import * as v from 'valibot';
import { isAlias, isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } from 'yaml';

export interface DataText {
  readonly name: string;
  readonly text: string;
}

type KeyPath = readonly unknown[];

export interface DataFile {
  readonly content: unknown;
  /** Throws an error with the file, line and key path. */
  readonly fail: (path: KeyPath, message: string) => never;
  /** Validates `input`, which is the part of the content at `path`. */
  readonly parse: <T>(schema: v.GenericSchema<unknown, T>, input: unknown, path?: KeyPath) => T;
}

/** Reads a YAML file of this repository. Unlike a profile, it can merge mappings with `<<`. */
export function readDataFile({ name, text }: DataText): DataFile {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, merge: true, prettyErrors: false });
  const printPlace = (offset: number): string => `${name}:${lineCounter.linePos(offset).line}`;

  /** The offset of the deepest part of the path that exists. For a shared part, that is in its anchor. */
  function locate(node: unknown, [key, ...rest]: KeyPath): number | undefined {
    if (key === undefined) return undefined;
    if (isAlias(node)) return locate(node.resolve(document), [key, ...rest]);
    if (isSeq(node)) {
      const item = node.items[Number(key)];
      return locate(item, rest) ?? findOffset(item);
    }
    if (!isMap(node)) return undefined;
    const findPair = (word: unknown) => node.items.find((pair) => isScalar(pair.key) && pair.key.source === word);
    const pair = findPair(key);
    if (pair === undefined) return locate(findPair('<<')?.value, [key, ...rest]);
    return locate(pair.value, rest) ?? findOffset(pair.key);
  }

  const describe = (path: KeyPath, message: string): string =>
    `${printPlace(locate(document.contents, path) ?? 0)}: ${path.join('.')}: ${message}`;

  const [error] = document.errors;
  if (error !== undefined) throw new Error(`${printPlace(error.pos[0])}: ${error.message}`);
  try {
    return {
      content: document.toJS({ maxAliasCount: -1 }),
      fail: (path, message) => {
        throw new Error(describe(path, message));
      },
      parse: (schema, input, path = []) => {
        const { success, output, issues } = v.safeParse(schema, input);
        if (success) return output;
        const lines = issues.map((issue) =>
          describe([...path, ...(issue.path ?? []).map(({ key }) => key)], describeIssue(issue)),
        );
        throw new Error(lines.join('\n'));
      },
    };
  } catch (cause) {
    // An alias without an anchor is found only when the values are built.
    throw new Error(`${name}: ${String(cause)}`, { cause });
  }
}

const findOffset = (node: unknown): number | undefined => (isNode(node) ? node.range?.[0] : undefined);

function describeIssue({ type, expected, received, message }: v.BaseIssue<unknown>): string {
  if (type !== 'strict_object') return message;
  if (expected === 'never') return 'unknown key';
  return received === 'undefined' ? 'missing key' : message;
}

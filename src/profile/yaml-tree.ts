import {
  isAlias,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  type Node,
  type Pair,
  parseDocument,
  type Scalar as YamlScalar,
  type YAMLMap,
} from 'yaml';
import type { Fault } from '../errors/input-error.ts';
import { type FaultList, MAX_FAULTS } from './fault-list.ts';
import { observeCommentPrefix, type Entry, scalar, type SourcePosition, type Tree } from './tree.ts';
import type { Provenance } from './provenance.ts';
import { findMistake } from './yaml-mistakes.ts';
import { findShortName } from './short-names.ts';
import { sections } from './keys.ts';

/**
 * The nesting limit, well above any valid profile. Each indentation level, bracket and token on a line counts as one.
 */
const MAX_DEPTH = 32;

// Marker tokens that the `yaml` lexer emits. They are not part of the source text.
const DOCUMENT_START = '\u0002';
const FLOW_END = '\u0018';
const SCALAR_FOLLOWS = '\u001f';

/**
 * The position at which the text exceeds the nesting limit, if it does. The YAML parser is recursive, and a long run of
 * brackets can crash the process, so the depth is counted on the lexer's tokens before parsing.
 */
function findExcessiveNesting(text: string): SourcePosition | undefined {
  const indents: number[] = [];
  let brackets = 0;
  let line = 1;
  let column = 1;
  let inScalar = false;

  for (const token of new Lexer().lex(text)) {
    if (token === DOCUMENT_START || token === FLOW_END) continue;
    if (token === SCALAR_FOLLOWS) {
      inScalar = true;
      continue;
    }
    if (!inScalar && (token === '[' || token === '{')) brackets++;
    else if (!inScalar && (token === ']' || token === '}')) brackets = Math.max(0, brackets - 1);
    else if (brackets === 0 && /^[^\s#]/.test(token)) {
      while ((indents.at(-1) ?? 0) > column) indents.pop();
      if ((indents.at(-1) ?? 0) < column) indents.push(column);
    }
    if (indents.length + brackets > MAX_DEPTH) return { line, column };

    const lastBreak = token.lastIndexOf('\n');
    if (lastBreak < 0) column += token.length;
    else {
      line += token.split('\n').length - 1;
      column = token.length - lastBreak;
    }
    inScalar = false;
  }
  return undefined;
}

const MAX_COMMENT_LENGTH = 120;
const MAX_TEXT_LENGTH = 256 * 1024;
export const TOO_LONG: string = `is longer than ${MAX_TEXT_LENGTH / 1024} KiB`;

/** The description and example of valid content that accompany a syntax error. */
export type Expectation = Required<Pick<Fault, 'expected' | 'example'>>;

const PROFILE_EXPECTATION: Expectation = {
  expected: 'a YAML or JSON mapping of sections',
  example: 'throughput: 2000 msg/s',
};

/**
 * Parses one YAML or JSON document into a tree, in bounded time. Rejects what a profile does not need: more than 256
 * KiB, deep nesting, several documents, anchors, aliases, tags, duplicate keys and control characters. Errors are added
 * to `faults`. Returns undefined if the text cannot be parsed at all.
 */
export function readYaml(
  source: string,
  provenance: Provenance,
  faults: FaultList,
  expectation: Expectation = PROFILE_EXPECTATION,
): Tree | undefined {
  const text = source.startsWith('\uFEFF') ? source.slice(1) : source;
  const reject = (position: SourcePosition | undefined, message: string): undefined => {
    faults.add(position, () => ({ ...provenance.where(position, ''), message, ...expectation }));
  };
  const problem = checkBeforeParsing(text);
  if (problem !== undefined) return reject(problem.position, problem.message);

  const lineCounter = new LineCounter();
  // Duplicate keys are detected while building the tree, because the parser's own check takes quadratic time.
  const document = parseDocument(text, { lineCounter, prettyErrors: false, uniqueKeys: false });
  const positionAt = (offset: number): SourcePosition => {
    const { line, col } = lineCounter.linePos(offset);
    return { line: Math.max(line, 1), column: Math.max(col, 1) };
  };
  for (const { code, message, pos } of document.errors.slice(0, MAX_FAULTS + 1)) {
    const position = positionAt(pos[0]);
    // Below a list item, the parser reports the token after a tab instead of the tab itself. Report the tab, unless the
    // text is JSON, which allows tabs.
    const followsTab = text[pos[0] - position.column + 1] === '\t' && !/^\s*[[{]/.test(text);
    reject(position, describeSyntaxError(followsTab ? 'TAB_AS_INDENT' : code, message));
  }
  if (document.errors.length > 0) return undefined;
  if (document.contents === null || isEmptyScalar(document.contents)) return reject(undefined, 'is empty');
  return new TreeBuilder(positionAt, reject).convert(document.contents);
}

interface LocatedEntry extends Entry {
  readonly keyPosition: SourcePosition;
}

/** Converts the parser's nodes to a tree. Recursion is safe, because the nesting depth has already been checked. */
class TreeBuilder {
  readonly #positionAt: (offset: number) => SourcePosition;
  readonly #reject: (position: SourcePosition, message: string) => void;

  constructor(
    positionAt: (offset: number) => SourcePosition,
    reject: (position: SourcePosition, message: string) => void,
  ) {
    this.#positionAt = positionAt;
    this.#reject = reject;
  }

  convert(node: unknown): Tree {
    if (isAlias(node)) {
      const position = this.#positionOf(node);
      this.#reject(position, `YAML aliases are not supported (*${node.source}); write the value out or use extends`);
      return { kind: 'empty', position };
    }
    if (!isCollection(node) && !isScalar(node)) return { kind: 'empty' };
    const position = { ...this.#positionOf(node), ...readOriginComment(node) };
    if (node.anchor !== undefined)
      this.#reject(position, `YAML anchors are not supported (&${node.anchor}); use extends to share values`);
    // Collections and scalars carry a tag only when the text wrote one.
    if (node.tag !== undefined) this.#reject(position, `YAML tags are not supported (${node.tag})`);
    if (isMap(node)) return { kind: 'mapping', entries: this.#convertEntries(node), position };
    if (isSeq(node)) return { kind: 'list', items: node.items.map((item) => this.#convertItem(item)), position };
    if (isScalar(node) && !isEmptyScalar(node)) return scalar(readSourceText(node), position);
    return { kind: 'empty', position, ...(/^[ \t#]*[a-z]\w*:/m.test(node.comment ?? '') && { hasCommentedKey: true }) };
  }

  /** `[a: 1]` is a list of one-key mappings, which the parser gives as bare pairs. */
  #convertItem(item: unknown): Tree {
    return isPair(item) ? { kind: 'mapping', entries: this.#convertEntry(item) } : this.convert(item);
  }

  #convertEntries(map: YAMLMap): LocatedEntry[] {
    const firstPositions = new Map<string, SourcePosition>();
    return map.items.flatMap((pair) =>
      this.#convertEntry(pair).filter(({ key, keyPosition }) => {
        if (!firstPositions.has(key)) return firstPositions.set(key, keyPosition);
        const hint =
          findShortName(key) && sections.has(key)
            ? `; next to "${key}: NAME", write other keys of this section as ${key}.KEY`
            : '';
        this.#reject(keyPosition, `duplicate key "${key}" (first on line ${firstPositions.get(key)?.line})${hint}`);
        return false;
      }),
    );
  }

  #convertEntry({ key, value }: Pair): LocatedEntry[] {
    const keyPosition = this.#positionOf(isNode(key) ? key : undefined);
    if (!isScalar(key) || isEmptyScalar(key)) {
      this.#reject(keyPosition, 'keys must be strings');
      return [];
    }
    if (key.anchor !== undefined || key.tag !== undefined)
      this.#reject(keyPosition, 'keys cannot have an anchor or a tag');
    return [{ key: readSourceText(key), keyPosition, value: this.convert(value) }];
  }

  #positionOf(node: Node | undefined): SourcePosition {
    return this.#positionAt(node?.range?.[0] ?? 0);
  }
}

/**
 * The `observe` and `measure` commands write a comment next to each value that they put in a profile. Returns it as
 * `counted` or `measured`, so that reports can show where the value came from. Other comments are ignored.
 */
function readOriginComment({ comment }: Node): Pick<SourcePosition, 'counted' | 'measured'> {
  const text = comment?.trim() ?? '';
  if (/^measured \d{4}-\d{2}-\d{2} on /.test(text)) return { measured: text.slice(0, MAX_COMMENT_LENGTH) };
  return text.startsWith(observeCommentPrefix) ? { counted: text.slice(0, MAX_COMMENT_LENGTH) } : {};
}

function checkBeforeParsing(text: string): { position?: SourcePosition; message: string } | undefined {
  if (text.length > MAX_TEXT_LENGTH) return { message: TOO_LONG };
  // oxlint-disable-next-line no-control-regex -- these are what must not be in a profile
  const control = /[\0-\x08\x0B\x0C\x0E-\x1F\x7F]/.exec(text);
  if (control !== null) {
    const code = (control[0].codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
    return {
      position: positionIn(text, control.index),
      message: `contains the control character U+${code}; is it a text file?`,
    };
  }
  const mistake = findMistake(text);
  if (mistake !== undefined) return { position: positionIn(text, mistake.offset), message: mistake.message };
  const deep = findExcessiveNesting(text);
  return deep && { position: deep, message: 'is nested too deeply' };
}

function positionIn(text: string, offset: number): SourcePosition {
  const before = text.slice(0, offset);
  return { line: before.split('\n').length, column: offset - before.lastIndexOf('\n') };
}

/** The source text of an unquoted scalar, so that the quantity parser interprets `1e3` or `007` instead of YAML. */
function readSourceText(node: YamlScalar): string {
  return node.type === 'PLAIN' && node.source !== undefined ? node.source : String(node.value);
}

const isEmptyScalar = (node: unknown): boolean => isScalar(node) && node.value === null;

function describeSyntaxError(code: string, message: string): string {
  if (code === 'MULTIPLE_DOCS') return 'must be a single YAML document';
  if (code === 'TAB_AS_INDENT') return 'is indented with a tab; YAML requires spaces';
  return `invalid YAML: ${message.replace(/\s+/g, ' ')}`;
}

// Turns a Helm template into YAML with the same line numbers. Branches that Helm would not render are removed, and each
// action that prints a value becomes a marker.
import type { Node, Place } from '../tree.ts';
import { evaluatePipeline, isTrue, type ValueFinder } from './helm-pipeline.ts';

/** What the conditions around a line say about it. */
export interface Branch {
  readonly isRemoved: boolean;
  /** The values of the conditions that selected it. */
  readonly conditions: readonly Node[];
  /** The source of the conditions that only Helm can evaluate, if there are any. */
  readonly doubt?: string | undefined;
  /** The reason why the resource that it belongs to is not rendered. The text is kept, so that users can select it. */
  readonly disabled?: string | undefined;
}

export interface MaskedTemplate {
  readonly text: string;
  /** The action that `__template_N__` stands for, at index N. */
  readonly actions: readonly string[];
  /** The branch of each line that is in one. */
  readonly branches: ReadonlyMap<number, Branch>;
  /** The actions that insert further lines below a key, by the line of that key. */
  readonly insertions: ReadonlyMap<number, string>;
}

export const markerPattern = /__template_(\d+)__/;

/** An action, and the text before it. */
interface Piece {
  readonly text: string;
  readonly action: string;
  readonly lineBreaks: string;
}

function splitActions(template: string): readonly Piece[] {
  const parts = template.split(/\{\{((?:[^{}]|\{(?!\{)|\}(?!\}))*)\}\}/);
  return Array.from({ length: (parts.length + 1) / 2 }, (_, index) => {
    const [before = '', text = '', inner = ''] = [parts[2 * index - 1], parts[2 * index], parts[2 * index + 1]];
    // A dash trims the white space next to the action. Line breaks and indentation stay, to keep the line numbers.
    const rest = /\s-$/.test(before) ? text.replace(/^[ \t]+/, '') : text;
    const trimmed = rest.trimEnd();
    const isInline = /^-\s/.test(inner) && !rest.includes('\n', trimmed.length) && !/[:-]$/.test(trimmed);
    const action = inner.replaceAll(/^-\s|\s-$/g, '').trim();
    return { text: isInline ? trimmed : rest, action, lineBreaks: inner.replaceAll(/[^\n]/g, '') };
  });
}

const opening = /^(?:if|range|with|define|block)\b/;

/** Finds the blocks without `else` that enclose whole Kubernetes resources, by the piece that opens them. */
function findResourceBlocks(pieces: readonly Piece[]): ReadonlySet<Piece> {
  const blocks = new Set<Piece>();
  const open: { readonly piece: Piece; kinds: number }[] = [];
  let kinds = 0;
  for (const piece of pieces) {
    if (/\nkind:/.test(piece.text)) kinds += 1;
    const innermost = piece.action === 'end' ? open.pop() : open.at(-1);
    if (opening.test(piece.action)) open.push({ piece, kinds });
    else if (innermost !== undefined && /^else\b/.test(piece.action)) innermost.kinds = Infinity;
    else if (innermost !== undefined && piece.action === 'end' && kinds > innermost.kinds) blocks.add(innermost.piece);
  }
  return blocks;
}

const topLevel: Branch = { isRemoved: false, conditions: [] };

/** An open `if`, `with` or `range`: the current branch, and what holds for the branches after it. */
interface Block {
  readonly current: Branch;
  readonly remaining: Branch;
}

/** Only the innermost conditions are traced, so that deep nesting takes linear time. */
const maxConditions = 8;

/** Enters the branch that an `if`, `with`, `range`, `define`, `block` or `else` opens. */
function enterBranch(outer: Branch, action: string, isResource: boolean, findValue: ValueFinder, place: Place): Block {
  const removed = { ...outer, isRemoved: true };
  if (outer.isRemoved || action.startsWith('define')) return { current: removed, remaining: removed };
  if (action === 'else') return { current: outer, remaining: removed };
  const condition = action.replace(/^(?:else\s+)?\w+\s*(?:\$\w*\s*(?:,\s*\$\w*\s*)?:=)?\s*/, '');
  const value = action.startsWith('block') ? undefined : evaluatePipeline(condition, findValue, place);
  const truth = isTrue(value);
  if (isResource) {
    // A resource counts as present if its condition is unknown.
    const subject = /^[\w$. ]+$/.test(condition) ? condition : 'its condition';
    return { current: truth === false ? { disabled: `${subject} is false`, ...outer } : outer, remaining: removed };
  }
  if (value === undefined || truth === undefined) {
    const branch = { ...outer, doubt: `${condition}\n${outer.doubt ?? ''}`.slice(0, 2000) };
    return { current: branch, remaining: branch };
  }
  const branch = { ...outer, conditions: [...outer.conditions, value].slice(-maxConditions) };
  return truth ? { current: branch, remaining: removed } : { current: removed, remaining: branch };
}

export function maskTemplate(template: string, findValue: ValueFinder, file: string): MaskedTemplate {
  const pieces = splitActions(template);
  const resources = findResourceBlocks(pieces);
  const [actions, output, blocks]: [string[], string[], Block[]] = [[], [], []];
  const branches = new Map<number, Branch>();
  let line = 1;
  const write = (text: string, branch: Branch): void => {
    for (const [index, part] of text.split('\n').entries()) {
      if (index > 0) line += 1;
      const isKept = !branch.isRemoved && branch !== topLevel && part.trim() !== '';
      if (isKept && branches.get(line)?.doubt === undefined) branches.set(line, branch);
      // The indentation before an action belongs to whichever branch is rendered.
      const kept = branch.isRemoved ? (index > 0 && part.trim() === '' ? part : '') : part;
      output.push(index > 0 ? '\n' : '', kept);
    }
  };
  const mark = (action: string): string => `__template_${actions.push(action) - 1}__`;
  for (const piece of pieces) {
    const { text, action, lineBreaks } = piece;
    const branch = blocks.at(-1)?.current ?? topLevel;
    write(text, branch);
    const enter = (outer: Branch): number =>
      blocks.push(enterBranch(outer, action, resources.has(piece), findValue, { file, line }));
    if (action === 'end') blocks.pop();
    else if (/^else\b/.test(action)) enter(blocks.pop()?.remaining ?? topLevel);
    else if (opening.test(action)) enter(branch);
    // Comments and assignments print nothing.
    else if (!/^$|^\/\*|^\$\w+\s*:?=/.test(action)) write(mark(action), branch);
    // Without a marker between them, the branches of `if X }}"a"{{ else }}"b"` would not parse.
    if (opening.test(action) && blocks.at(-1)?.current.doubt !== branch.doubt) write(mark(''), branch);
    write(lineBreaks, branch);
  }
  const isEmpty = (action: string): boolean => {
    const path = /^toYaml \$?\.Values\.([\w.]+) *\| *n?indent \d+$/.exec(action)?.[1];
    return path !== undefined && isTrue(findValue(path, { file, line })) === false;
  };
  return { ...removeInsertions(output.join(''), actions, isEmpty), actions, branches };
}

/** Removes the actions that print whole lines, and finds the key below which each one prints. */
function removeInsertions(
  text: string,
  actions: readonly string[],
  isEmpty: (action: string) => boolean,
): Pick<MaskedTemplate, 'text' | 'insertions'> {
  const insertions = new Map<number, string>();
  const parents: { readonly indent: number; readonly line: number; readonly isOpen: boolean }[] = [];
  const lines = text.split('\n').map((original, index) => {
    const isAlone = /^[ \t]*(?:__template_\d+__[ \t]*)+(?:#.*)?$/.test(original);
    const inserted: string[] = [];
    const line = original.replaceAll(new RegExp(markerPattern, 'g'), (marker, number: string) => {
      const action = actions[Number(number)] ?? '';
      if (!isAlone && !/\bnindent\b/.test(action)) return marker;
      if (action !== '' && !isEmpty(action)) inserted.push(action);
      return '';
    });
    const indent = original.search(/[^ -]/);
    if (/^\s*[^\s#]/.test(line)) {
      while ((parents.at(-1)?.indent ?? -1) >= indent && parents.length > 0) parents.pop();
      parents.push({ indent, line: index + 1, isOpen: line.trimEnd().endsWith(':') });
    }
    for (const action of inserted) {
      const [, isOnNewLine, width] = /\b(n)?indent (\d+)/.exec(action) ?? [];
      const depth = Number(width ?? 0) + (isOnNewLine === undefined && width === undefined ? indent : 0);
      const last = parents.at(-1);
      const isBelowLast = last?.isOpen === true && (width === undefined || depth >= last.indent);
      const parent = isBelowLast ? last : parents.findLast((each) => each.indent < depth);
      if (parent !== undefined) insertions.set(parent.line, `${insertions.get(parent.line) ?? ''}${action}\n`);
    }
    return line;
  });
  return { text: lines.join('\n'), insertions };
}

// Reads Helm templates without rendering them. Each `{{ … }}` action is replaced with a marker so that the file parses
// as YAML, and the markers are then resolved from the chart's values.
import {
  at,
  entriesOf,
  LineStarts,
  mapping,
  type Node,
  type Place,
  scalar,
  type SettingEntry,
  traceUnresolved,
  unresolved,
} from '../tree.ts';
import { markDefault } from '../variables/defaults.ts';

const marker = /__template_(\d+)__/;

/** Replaces each action with `__template_N__`, where N is its index in `templates`. Line numbers are preserved. */
export function maskTemplates(text: string): { readonly text: string; readonly templates: readonly string[] } {
  if (!text.includes('{{')) return { text, templates: [] };
  const templates: string[] = [];
  // If an inserted block is the entire content of a key such as `config:`, make it that key's value. It is then
  // reported as unread instead of being dropped.
  const inlinedText = text.replaceAll(
    /^( *)(config|arguments|definition):[ ]*(\n?) *\{\{-? *(?:toYaml )?([^{}|\n]+)\|[^{}\n]*indent \d+ *-?\}\} *$(?!\n+(?:\1 | *(?:\{\{(?!-? *end)|#)))/gm,
    '$1$2: {{ $4 }}$3',
  );
  const markedText = inlinedText.replaceAll(/\{\{((?:[^{}]|\{(?!\{)|\}(?!\}))*)\}\}/g, (_whole, inner: string) => {
    const action = inner.replaceAll(/^-|-$/g, '').trim();
    const lineBreaks = inner.replaceAll(/[^\n]/g, '');
    // Comments, assignments and indented blocks produce no scalar value.
    if (/^\/\*|^\$\w+\s*:?=|\bnindent\b/.test(action)) return lineBreaks;
    templates.push(action);
    return `__template_${templates.length - 1}__${lineBreaks}`;
  });
  // Drop lines that have only actions: they are control flow or inserted blocks. As a result, all branches are read.
  const yamlText = markedText.replaceAll(/^[ \t]*(?:__template_\d+__[ \t]*)+(?:#.*)?$/gm, '');
  return { text: yamlText, templates };
}

/**
 * Resolves the markers in a parsed node. A value that is one simple `.Values` reference is looked up in the chart's
 * `values`, and any other value with a marker becomes unresolved.
 */
export function resolveTemplates(node: Node, templates: readonly string[], values: readonly Node[]): Node {
  if (templates.length === 0) return node;
  if (node.kind === 'list')
    return { ...node, items: node.items.map((item) => resolveTemplates(item, templates, values)) };
  if (node.kind === 'mapping') {
    return mapping(
      node.entries.map((entry): SettingEntry => ({
        ...entry,
        value: resolveTemplates(entry.value, templates, values),
      })),
      node.place,
    );
  }
  if (node.kind !== 'scalar' || typeof node.value !== 'string') return node;
  const match = marker.exec(node.value);
  const template = match === null ? undefined : templates[Number(match[1])];
  if (match === null || template === undefined) return node;
  const references = [...template.matchAll(/\.Values\.([\w.]+)/g)].map(([, path = '']) =>
    lookUp(path, values, node.place),
  );
  const result = match[0] === node.value ? evaluate(template, references, node.place) : undefined;
  return traceUnresolved(result ?? unresolved('a template expression that only Helm can evaluate', node.place), [
    scalar(
      node.value.replaceAll(new RegExp(marker, 'g'), (_token, index: string) => templates[Number(index)] ?? ''),
      node.place,
    ),
    ...references,
  ]);
}

function lookUp(path: string, values: readonly Node[], place: Place): Node | undefined {
  const keys = path.split('.');
  for (const root of values) {
    const entry = entriesOf(at(root, ...keys.slice(0, -1))).findLast(({ key }) => key === keys.at(-1));
    if (entry?.value.kind === 'scalar') return markDefault(scalar(entry.value.value, place, entry.place), 'helm', path);
    if (entry?.value.kind === 'mapping')
      return traceUnresolved(unresolved('a block that only Helm can insert', place), [entry.value]);
    if (entry?.value.kind === 'unresolved') return { ...entry.value, place };
  }
  return undefined;
}

/** Template functions that do not change the meaning of a value. */
const cast = String.raw`(?:s?quote|int|int64|float64|toString|toJson|toYaml|trim|lower|upper|required\s+"[^"]*")`;
const fallback = String.raw`default\s+"?[\w.-]+"?`;

/** Matches one `.Values` reference with only casts and a default around it. Other functions could change the value. */
const simpleReference = new RegExp(
  String.raw`^(?:[(\s]*(?:${cast}|${fallback})\s)*[(\s]*\$?\.Values\.([\w.]+)[)\s]*(?:\|\s*(?:${cast}|${fallback})[)\s]*)*$`,
);

/** In characters. A longer action is left unresolved. */
const maxActionLength = 500;

function evaluate(template: string, [value]: readonly (Node | undefined)[], place: Place): Node | undefined {
  const [, path] = (template.length > maxActionLength ? null : simpleReference.exec(template)) ?? [];
  if (path === undefined) return undefined;
  const defaultValue = /\bdefault\s+"?([\w.-]+)/.exec(template)?.[1];
  if (value !== undefined) return value;
  return defaultValue === undefined
    ? unresolved(`.Values.${path} is not set in these files`, place, [path])
    : markDefault(scalar(defaultValue, place), 'helm', path);
}

/** A range of lines that a chart does not render. */
export interface DisabledBlock {
  readonly from: number;
  readonly to: number;
  readonly reason: string;
}

/** The blocks of `if .Values.NAME` whose value is false. Any other condition counts as true. */
export function listDisabledBlocks(text: string, values: readonly Node[]): readonly DisabledBlock[] {
  const lines = new LineStarts(text);
  const openBlocks: (Omit<DisabledBlock, 'to'> | undefined)[] = [];
  const blocks: DisabledBlock[] = [];
  for (const { 1: keyword, 2: path, index } of text.matchAll(
    /\{\{-?\s*(if|range|with|define|block|else|end)\b(?: +\$?\.Values\.([\w.]+) *-?\}\})?/g,
  )) {
    const line = lines.lineAt(index);
    const closedBlock = keyword === 'else' || keyword === 'end' ? openBlocks.pop() : undefined;
    if (closedBlock !== undefined) blocks.push({ ...closedBlock, to: line });
    const value = keyword === 'if' && path !== undefined ? at(values[0], ...path.split('.')) : undefined;
    const isFalse = value?.kind === 'scalar' && value.value === false;
    if (keyword !== 'end') openBlocks.push(isFalse ? { from: line, reason: `.Values.${path} is false` } : undefined);
  }
  return blocks;
}

/** The reason why a document is not rendered, if one disabled block encloses all of its top-level keys. */
export const explainDisabled = (document: Node, blocks: readonly DisabledBlock[]): string | undefined =>
  blocks.find(({ from, to }) => entriesOf(document).every(({ place: { line } }) => line > from && line < to))?.reason;

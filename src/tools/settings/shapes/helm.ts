// Reads Helm templates without running Helm. A value that only Helm could compute becomes unresolved.
import { Cache } from '../cache.ts';
import { applyEnvironments, findEnvironment } from '../environments.ts';
import { readSyntax } from '../syntax.ts';
import {
  entriesOf,
  folderOf,
  isNull,
  itemsOf,
  listOf,
  mapping,
  type Node,
  type Place,
  type SettingEntry,
  type SettingScalar,
  type TextDocument,
  unresolved,
} from '../tree.ts';
import { addCondition, inheritDefaults } from '../variables/defaults.ts';
import { createValueFinder, evaluateAction, onlyHelm, traceAction, type ValueFinder } from './helm-pipeline.ts';
import { markerPattern, type MaskedTemplate, maskTemplate } from './helm-template.ts';

type Texts = ReadonlyMap<string, { readonly text: string; readonly syntax: string; readonly isNamed?: boolean }>;

/** A template as YAML, and the function that completes each document that is parsed from it. */
export interface Template {
  readonly text: string;
  readonly resolve: (document: TextDocument) => TextDocument;
}

/** @param environments the names that the user selected */
export async function openTemplate(
  file: string,
  text: string,
  texts: Texts,
  environments: readonly string[],
): Promise<Template> {
  if (!text.includes('{{')) return { text, resolve: (document) => document };
  const [chart, cache] = [findChart(file, texts), chartValues.get(texts) ?? new Cache<Promise<ValueFinder>>()];
  chartValues.set(texts, cache);
  const findValue =
    chart === undefined
      ? noValues
      : await cache.get([chart, environments], () => readValues(chart, texts, environments));
  const masked = maskTemplate(text, findValue, file);
  return {
    text: masked.text,
    resolve: (document) => {
      const reasons = entriesOf(document.node).map(({ place }) => masked.branches.get(place.line)?.disabled);
      const disabled = reasons.includes(undefined) ? undefined : reasons[0];
      const context = { ...masked, findValue, isDisabled: disabled !== undefined };
      return { ...document, disabled, node: resolveNode(document.node, context) };
    },
  };
}

/** The directory of the nearest chart in or above that of a template. */
function findChart(file: string, texts: Texts): string | undefined {
  for (let folder = folderOf(file); ; folder = folderOf(folder.slice(0, -1))) {
    if (['values.yaml', 'values.yml', 'Chart.yaml'].some((base) => texts.has(folder + base))) return folder;
    if (folder === '' || folder === '/') return undefined;
  }
}

const noValues = createValueFinder(undefined);

/** The templates of a chart share its values. */
const chartValues = new WeakMap<Texts, Cache<Promise<ValueFinder>>>();

/** The values of a chart, with the selected environment applied. */
async function readValues(chart: string, texts: Texts, environments: readonly string[]): Promise<ValueFinder> {
  const documents: TextDocument[] = [];
  for (const [file, { text, syntax }] of texts) {
    if (syntax !== 'yaml' || !file.startsWith(chart) || findEnvironment(file).base !== `/${chart}`) continue;
    // A value can be a template itself, which only `tpl` evaluates.
    const context = { ...maskTemplate(text, noValues, file), findValue: noValues, isDisabled: false };
    const nodes = await readSyntax(syntax, context.text, file);
    documents.push(...nodes.map((node) => ({ file, syntax, node: resolveNode(node, context) })));
  }
  const applied = applyEnvironments(documents, environments, (file) => texts.get(file)?.isNamed === true).documents;
  const entries = applied.toReversed().flatMap(({ node }) => entriesOf(node));
  return createValueFinder(mapping(entries, { file: chart, line: 1 }));
}

interface Context extends MaskedTemplate {
  readonly findValue: ValueFinder;
  readonly isDisabled: boolean;
}

/** The conditions that may or may not render a line. */
function findDoubt({ line }: Place, { branches, isDisabled }: Context): string | undefined {
  const branch = branches.get(line);
  return branch?.doubt ?? (isDisabled ? undefined : branch?.disabled);
}

/** @param isLabel the value names a resource or variable, which must be recognized even if its presence is unknown */
function resolveNode(node: Node, context: Context, isLabel = false): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map((item) => resolveNode(item, context)) };
  if (node.kind === 'mapping') return mapping(resolveEntries(node.entries, context), node.place);
  if (node.kind !== 'scalar') return node;
  const { place } = node;
  const [value, doubt] = [resolveMarkers(node, context), findDoubt(place, context)];
  if (doubt !== undefined && !isLabel) {
    const why = 'it depends on a condition that only Helm can evaluate';
    return traceAction(unresolved(why, place), doubt, context.findValue, [value]);
  }
  const conditions = context.branches.get(place.line)?.conditions ?? [];
  return conditions.reduce(addCondition, inheritDefaults(value, conditions));
}

function resolveMarkers(node: SettingScalar, { actions, findValue }: Context): Node {
  const text = String(node.value);
  const [marker] = markerPattern.exec(text) ?? [];
  if (marker === undefined) return node;
  const source = text.replaceAll(new RegExp(markerPattern, 'g'), (_, index: string) => actions[Number(index)] ?? '');
  return marker === text
    ? evaluateAction(source, findValue, node.place)
    : traceAction(unresolved(onlyHelm, node.place), source, findValue);
}

const labels: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'name']);

function resolveEntries(entries: readonly SettingEntry[], context: Context): readonly SettingEntry[] {
  return joinBranches(entries, context).flatMap((entry): readonly SettingEntry[] => {
    const { key, place, value } = entry;
    const resolved = { ...entry, value: resolveNode(value, context, labels.has(key)) };
    const computedKeys = entriesOf(value).flatMap((each) => {
      const index = markerPattern.exec(each.key)?.[1];
      return index === undefined ? [] : `${context.actions[Number(index)]}\n${findDoubt(each.place, context) ?? ''}`;
    });
    const sources = [context.insertions.get(place.line) ?? [], computedKeys].flat();
    if (sources.length === 0) return [resolved];
    const conditions = [place, ...entriesOf(value).map((each) => each.place)].flatMap(
      ({ line }) => context.branches.get(line)?.conditions ?? [],
    );
    const why = 'a block that only Helm can insert';
    const inserted = {
      ...entry,
      value: traceAction(unresolved(why, place), sources.join('\n'), context.findValue, conditions),
    };
    return isNull(value) ? [inserted] : [inserted, resolved];
  });
}

/** A key in an unknown branch does not override the same key before it, so the two become one with both contents. */
function joinBranches(entries: readonly SettingEntry[], context: Context): readonly SettingEntry[] {
  const groups = new Map<string, SettingEntry[]>();
  const ordered: SettingEntry[][] = [];
  for (const entry of entries) {
    const group = (findDoubt(entry.place, context) === undefined ? undefined : groups.get(entry.key)) ?? [];
    if (group.push(entry) === 1) ordered.push(group);
    groups.set(entry.key, group);
  }
  return ordered.flatMap((group) =>
    group.slice(-1).map((last) => {
      const values = group.map(({ value }) => value);
      if (last.value.kind === 'mapping')
        return { ...last, value: mapping(values.flatMap(entriesOf), last.value.place) };
      return last.value.kind === 'list' ? { ...last, value: listOf(values.flatMap(itemsOf), last.value.place) } : last;
    }),
  );
}

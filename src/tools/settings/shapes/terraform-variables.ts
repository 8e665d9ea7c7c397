import {
  at,
  entriesOf,
  type SettingEntry,
  type Expression,
  findCommonValue,
  mapping,
  type Node,
  type Place,
  scalar,
  type TextDocument,
  textOf,
  traceUnresolved,
  unresolved,
} from '../tree.ts';
import { inheritDefaults, markDefault, markOtherwise } from '../variables/defaults.ts';
import { chooseEnvironment, describeValue, findStage, leaveOpen } from '../environments.ts';
import { ResolutionCache } from './resolution-cache.ts';
import { calculated, template } from './terraform-operations.ts';

const deepest = 300;

/** Variables, locals and resources of the Terraform folders among the documents. */
export class TerraformScope {
  readonly #folders = new Map<string, TextDocument[]>();
  /** Files of variables that Terraform does not load by itself, by the folder of the configuration above them. */
  readonly #stages = new Map<string, TextDocument[]>();
  readonly #cache = new ResolutionCache();
  /** Locals, variables, outputs and module calls, by block type, folder and name. */
  readonly #declared = new Map<string, SettingEntry>();
  /** The calls of local modules, by the module's folder. */
  readonly #calls = new Map<string, Node[]>();
  /** The folder of the configuration that each file of variables belongs to. */
  readonly #owners = new Map<string, string>();
  readonly #defaults = new ResolutionCache();

  readonly #requested: readonly string[];

  /** @param named the files that the user named, as opposed to those that a search found */
  constructor(documents: readonly TextDocument[], requested: readonly string[], named: readonly string[]) {
    this.#requested = requested;
    for (const document of documents) {
      const folder = folderOf(document.file);
      this.#folders.set(folder, [...(this.#folders.get(folder) ?? []), document]);
    }
    for (const folder of this.#folders.keys()) this.#index(folder);
    const configured = new Set(documents.filter(({ file }) => !isVariables(file)).map(({ file }) => folderOf(file)));
    const roots = [...configured].filter((folder) => !this.#calls.has(folder));
    for (const document of documents.filter(({ file }) => isVariables(file))) {
      const folder = folderOf(document.file);
      // Like -var-file, a named file applies wherever it is, if there is only one root module to pass it to.
      const above =
        [...configured].filter((each) => folder.startsWith(each)).toSorted((a, b) => b.length - a.length)[0] ??
        (named.includes(document.file) && roots.length === 1 ? roots[0] : undefined);
      if (above !== undefined) this.#owners.set(document.file, above);
      if (above === undefined || (above === folder && isLoaded(document.file))) continue;
      this.#stages.set(above, [...(this.#stages.get(above) ?? []), document]);
    }
  }

  /** Whether a file of variables belongs to a configuration that declares the variable. */
  claims(file: string, name: string): boolean {
    const owner = this.#owners.get(file);
    return owner !== undefined && this.#declared.has(`variable ${owner}${name}`);
  }

  /** The environments that have a file of variables. */
  listEnvironments(): readonly string[] {
    return [...this.#stages.values()].flat().map(({ file }) => findStage(file));
  }

  /** The files of variables for other environments. */
  listUnused(): readonly string[] {
    return [...this.#stages.values()].flatMap((stages) => {
      const used = this.#chooseStages(stages);
      return stages.flatMap(({ file }) => (used.includes(findStage(file)) ? [] : file));
    });
  }

  #chooseStages(stages: readonly TextDocument[]): readonly string[] {
    const { active, possible } = chooseEnvironment(
      [...new Set(stages.map(({ file }) => findStage(file)))],
      this.#requested,
    );
    return [...active, ...possible];
  }

  #index(folder: string): void {
    for (const block of ['locals', 'variable', 'output', 'module']) {
      for (const entry of this.#inFolder(folder, block).flatMap(entriesOf))
        this.#declared.set(`${block} ${folder}${entry.key}`, entry);
    }
    for (const { value } of this.#inFolder(folder, 'module').flatMap(entriesOf)) {
      const target = moduleFolder(folder, textOf(at(value, 'source')));
      if (target === undefined) continue;
      this.#calls.set(target, [...(this.#calls.get(target) ?? []), value]);
    }
  }

  /** Why a resource or module call has no instance, if the files show that. */
  explainDisabled(body: Node, folder: string): string | undefined {
    const isUncalled = this.#calls.has(folder) && this.#listActiveCalls(folder, 0).length === 0;
    return isUncalled ? 'every call of its module is disabled' : this.#explainEmpty(body, folder, 0);
  }

  #explainEmpty(body: Node, folder: string, depth: number): string | undefined {
    const [count, each] = [at(body, 'count'), at(body, 'for_each')].map(
      (node) => node && this.resolve(node, folder, depth + 1),
    );
    if (textOf(count) === '0') return 'count is 0';
    const entries = each?.kind === 'list' ? each.items : each?.kind === 'mapping' ? each.entries : undefined;
    return entries?.length === 0 ? 'for_each is empty' : undefined;
  }

  #listActiveCalls(folder: string, depth: number): readonly Node[] {
    return (this.#calls.get(folder) ?? []).filter(
      (call) => this.#explainEmpty(call, folderOf(call.place.file), depth) === undefined,
    );
  }

  /** A node with everything computed that the files allow; resources become references. */
  resolve(node: Node, folder: string, depth = 0): Node {
    if (depth > deepest) return unresolved('references are nested too deeply', node.place);
    return this.#cache.resolve(node, () => this.#evaluate(node, folder, depth));
  }

  #evaluate(node: Node, folder: string, depth: number): Node {
    switch (node.kind) {
      case 'list':
        return { ...node, items: node.items.map((item) => this.resolve(item, folder, depth + 1)) };
      case 'mapping':
        return mapping(
          node.entries.map((entry) => ({ ...entry, value: this.resolve(entry.value, folder, depth + 1) })),
          node.place,
        );
      case 'expression':
        return this.#computed(node, folder, depth);
      default:
        return node;
    }
  }

  #computed(node: Expression, folder: string, depth: number): Node {
    const { operation, place } = node;
    if (operation === 'reference') return trace(node, this.#reference(node.path, place, folder, depth), []);
    const values = node.operands.map((operand) => this.resolve(operand, folder, depth + 1));
    // These return one of their operands, so the later ones do not affect the result.
    const isChoice = ['conditional', 'call coalesce', 'call try'].includes(operation);
    const deciding = values.slice(0, isChoice ? 1 : operation === 'call lookup' ? 2 : undefined);
    return trace(node, inheritDefaults(this.#apply(node, values), deciding), values);
  }

  #apply({ operation, place }: Expression, values: readonly Node[]): Node {
    if (operation === 'unknown') return unknown(place);
    const open = values.find((value) => value.kind === 'unresolved');
    if (operation === 'conditional') {
      const [condition, yes, no] = values;
      if (condition?.kind !== 'scalar')
        return (
          findCommonValue([yes, no]) ?? (condition?.kind === 'unresolved' ? { ...condition, place } : unknown(place))
        );
      return (String(condition.value) === 'true' ? yes : no) ?? unknown(place);
    }
    if (operation === 'call coalesce')
      return values.find((value) => value.kind === 'scalar' && value.value !== null) ?? open ?? unknown(place);
    if (operation === 'call try') return values.find((value) => value.kind !== 'unresolved') ?? unknown(place);
    if (
      operation === 'call toset' ||
      operation === 'call tolist' ||
      operation === 'call tomap' ||
      operation === 'call jsonencode' ||
      operation === 'call tostring' ||
      operation === 'call tonumber' ||
      operation === 'call tobool'
    ) {
      return values[0] ?? unknown(place);
    }
    if (open?.kind === 'unresolved')
      return operation === 'template' ? template(values, place) : (pickCommon(operation, values) ?? { ...open, place });
    if (operation === 'template') return template(values, place);
    if (operation === 'index') return picked(values) ?? unresolved('refers to a missing key', place);
    // An attribute of another resource has no value yet, and must not compare as empty or false.
    if (values.some(({ kind }) => kind === 'resource')) return unknown(place);
    if (operation === 'call lookup') return at(values[0], textOf(values[1]) ?? '') ?? values[2] ?? unknown(place);
    if (operation === 'call merge') return mapping(values.flatMap(entriesOf), place);
    const from = values
      .map((value) => (value.kind === 'scalar' ? value.from : undefined))
      .find((origin) => origin !== undefined);
    const numbers = values.map((value) => (value.kind === 'scalar' ? Number(value.value) : Number.NaN));
    const result = values.every(({ kind }) => kind === 'scalar') ? calculated(operation, numbers, values) : undefined;
    return result === undefined ? unknown(place) : scalar(result, place, from);
  }

  #reference(path: readonly string[], place: Place, folder: string, depth: number): Node {
    const [root = '', name = '', ...steps] = path;
    const rest = steps.map((step) => step.replace(/^\[/, ''));
    if (root === 'var') return this.#variable(name, rest, place, folder, depth);
    if (root === 'local') {
      const entry = this.#declared.get(`locals ${folder}${name}`);
      return entry === undefined
        ? unresolved(`local.${name} is not defined in these files`, place, [`local.${name}`])
        : this.#standing(this.#inside(this.resolve(entry.value, folder, depth + 1), rest, place), entry.place, place);
    }
    const output = root === 'module' ? this.#output(name, rest, folder, depth) : undefined;
    if (output !== undefined) return this.#standing(output, output.place, place);
    if (['each', 'count', 'module', 'self', 'path', 'terraform'].includes(root)) {
      return unresolved(`${[root, name].join('.')} is resolved only when Terraform runs`, place, [
        [root, name].join('.'),
      ]);
    }
    if (root === 'data') return { kind: 'resource', id: `${folder}data.${path.slice(1, 3).join('.')}`, place };
    return this.#attribute(path, place, folder, depth);
  }

  /** The folder of a called module, if its files were read. */
  findModule(name: string, folder: string): string | undefined {
    const target = moduleFolder(folder, textOf(at(this.#declared.get(`module ${folder}${name}`)?.value, 'source')));
    return target !== undefined && this.#folders.has(target) ? target : undefined;
  }

  #output(module: string, [name]: readonly string[], folder: string, depth: number): Node | undefined {
    const target = this.findModule(module, folder);
    if (target === undefined) return undefined;
    const value = at(this.#declared.get(`output ${target}${name}`)?.value, 'value');
    return value && this.resolve(value, target, depth + 1);
  }

  /** An attribute of a resource that is itself a value (`aws_lambda_function.x.timeout`), else the resource. */
  #attribute(path: readonly string[], place: Place, folder: string, depth: number): Node {
    const [type = '', name = '', ...rest] = path;
    const [index] = rest;
    const id = `${folder}${type}.${name}`;
    if (index?.startsWith('[') === true) return { kind: 'resource', id: `${id}${index}`, place };
    if (rest.length === 1 && !['arn', 'id', 'url', 'name', 'function_name', 'invoke_arn'].includes(rest[0] ?? '')) {
      const body = this.#inFolder(folder, 'resource')
        .map((block) => at(block, type, name))
        .find((found) => found !== undefined);
      const entry = entriesOf(body).findLast(({ key }) => key === rest[0]);
      if (entry !== undefined) return this.#standing(this.resolve(entry.value, folder, depth + 1), entry.place, place);
    }
    return { kind: 'resource', id, place };
  }

  #variable(name: string, rest: readonly string[], place: Place, folder: string, depth: number): Node {
    const given = this.#given(name, folder) ?? this.#fromModule(name, folder, depth);
    const declared = this.#declared.get(`variable ${folder}${name}`)?.value;
    const standard = entriesOf(declared).findLast(({ key }) => key === 'default');
    const usual = given ?? standard;
    const entry = this.#chosen(name, folder, usual) ?? usual;
    if (entry === undefined || isNull(entry.value)) {
      return unresolved(`var.${name} has no default and is not set in these files`, place, [`var.${name}`]);
    }
    const value = this.resolve(entry.value, folder, depth + 1);
    const marked =
      entry === standard ? this.#defaults.resolve(value, () => markDefault(value, 'terraform', name)) : value;
    return this.#standing(this.#inside(marked, rest, place), entry.place, place);
  }

  /** What Terraform loads by itself, in its order: the last one counts. */
  #given(name: string, folder: string): SettingEntry | undefined {
    const files = (this.#folders.get(folder) ?? []).filter(({ file }) => isLoaded(file)).toSorted(byPrecedence);
    return entryNamed(files, name);
  }

  /** The file of the environment wins over everything else. If the environment is unknown, what differs is open. */
  #chosen(name: string, folder: string, usual: SettingEntry | undefined): SettingEntry | undefined {
    const stages = this.#stages.get(folder) ?? [];
    // Terraform is usually run with one of these files, so the defaults are no environment of their own.
    const candidates = this.#chooseStages(stages);
    const said = candidates.map(
      (stage) =>
        entryNamed(
          stages.filter(({ file }) => findStage(file) === stage),
          name,
        ) ?? usual,
    );
    const first = said.find((entry) => entry !== undefined);
    if (first === undefined) return undefined;
    if (said.every((entry) => entry === undefined || describeValue(entry.value) === describeValue(first.value))) {
      const isSelected = chooseEnvironment(candidates, this.#requested).active.length > 0;
      return isSelected || usual === undefined || first === usual
        ? first
        : { ...first, value: markOtherwise(first.value, usual.value) };
    }
    const open = leaveOpen(candidates[0] ?? '', first.place, first.place);
    return {
      ...first,
      value: traceUnresolved(
        open,
        said.map((entry) => entry?.value),
      ),
    };
  }

  /** The argument of the one module call that uses this folder. */
  #fromModule(name: string, folder: string, depth: number): SettingEntry | undefined {
    // A call without the argument uses the default, so the argument of another call does not decide.
    const calls = this.#listActiveCalls(folder, depth);
    const first = calls.flatMap(entriesOf).find(({ key }) => key === name);
    if (first === undefined) return undefined;
    if (calls.length === 1)
      return { ...first, value: this.resolve(first.value, folderOf(first.place.file), depth + 1) };
    const open = unresolved(`var.${name} can differ between ${calls.length} module calls`, first.place);
    const given = calls.flatMap((call) => at(call, name) ?? []);
    const values = given.map((value) => this.resolve(value, folderOf(value.place.file), depth + 1));
    const standard = at(this.#declared.get(`variable ${folder}${name}`)?.value, 'default');
    return { ...first, value: traceUnresolved(open, given.length < calls.length ? [...values, standard] : values) };
  }

  #inFolder = (folder: string, block: string): readonly Node[] =>
    (this.#folders.get(folder) ?? []).flatMap(({ node }) =>
      entriesOf(node)
        .filter(({ key }) => key === block)
        .map(({ value }) => value),
    );

  #inside(node: Node, rest: readonly string[], place: Place): Node {
    return rest.length === 0 || node.kind === 'unresolved'
      ? node
      : (at(node, ...rest) ?? unresolved('a key is missing', place));
  }

  #standing(node: Node, from: Place, place: Place): Node {
    if (node.kind === 'scalar') return { ...node, place, from: node.from ?? from, sources: [node] };
    return node.kind === 'unresolved' ? { ...node, place, sources: [node] } : node;
  }
}

/** Of a map or list, a known result depends only on the item that was picked. */
function trace(expression: Expression, result: Node, operands: readonly Node[]): Node {
  const own = { ...expression, operands: [] };
  if (result.kind !== 'scalar') return traceUnresolved(result, [own, result, ...operands]);
  const scalars = operands.filter(({ kind }) => kind === 'scalar');
  const isCalculated = result.sources === undefined && scalars.length === operands.length && operands.length > 0;
  return { ...result, sources: [own, ...(isCalculated ? [] : [result]), ...scalars] };
}

/** A body with the key and the value of one turn of `for_each` in it. */
export function withEach(node: Node, key: string, value: Node): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map((item) => withEach(item, key, value)) };
  if (node.kind === 'mapping') {
    return mapping(
      node.entries.map((entry) => ({ ...entry, value: withEach(entry.value, key, value) })),
      node.place,
    );
  }
  if (node.kind !== 'expression') return node;
  const [root, part, ...rest] = node.path;
  if (node.operation !== 'reference' || root !== 'each') {
    const path = node.path.map((step) => (step === '[each.key' || step === '[each.value' ? `[${key}` : step));
    return { ...node, path, operands: node.operands.map((operand) => withEach(operand, key, value)) };
  }
  if (part === 'key') return scalar(key, node.place);
  const found = at(value, ...rest.map((step) => step.replace(/^\[/, '')));
  if (found === undefined) return unresolved('each.value has no such key', node.place);
  return found.kind === 'scalar' ? { ...found, place: node.place, from: found.from ?? found.place } : found;
}

export const folderOf = (file: string): string => file.slice(0, file.lastIndexOf('/') + 1);

const isNull = (node: Node): boolean => node.kind === 'scalar' && node.value === null;

const unknown = (place: Place): Node => unresolved('an expression that only Terraform can evaluate', place);

/** The value that keys lead to, one after the other, through maps and lists. */
const picked = ([root, ...keys]: readonly Node[]): Node | undefined =>
  keys.reduce(
    (here: Node | undefined, key) =>
      here?.kind === 'list' ? here.items[Number(textOf(key))] : at(here, textOf(key) ?? ''),
    root,
  );

/** What a map gives for an unknown key, if that is the same for all keys. */
function pickCommon(operation: string, [map, key, ...rest]: readonly Node[]): Node | undefined {
  const outcomes = entriesOf(map).map(({ value }) => value);
  if (key?.kind !== 'unresolved' || outcomes.length === 0) return undefined;
  if (operation === 'call lookup') return findCommonValue([...outcomes, ...rest]);
  return operation === 'index' ? findCommonValue(outcomes.map((each) => picked([each, ...rest]))) : undefined;
}

/** Whether a file holds nothing but values of variables; an example holds none that count. */
const isVariables = (file: string): boolean =>
  /\.tfvars(?:\.json)?$/.test(file) && !/(?:example|sample|template)[^/]*$/i.test(file);

const entryNamed = (files: readonly TextDocument[], name: string): SettingEntry | undefined =>
  files.flatMap(({ node }) => entriesOf(node)).findLast(({ key }) => key === name);

export const isLoaded = (file: string): boolean => /(?:^|\/)(?:terraform|[^/]*\.auto)\.tfvars(?:\.json)?$/.test(file);

const byPrecedence = (left: TextDocument, right: TextDocument): number => {
  const rank = ({ file }: TextDocument): string =>
    `${/\.auto\.tfvars/.test(file) ? 2 : 1}${file.endsWith('.json') ? 1 : 0}${file}`;
  return rank(left) < rank(right) ? -1 : 1;
};

/** The folder of a local module, whose source is relative to its caller. */
function moduleFolder(caller: string, source: string | undefined): string | undefined {
  if (source === undefined || !/^\.{1,2}\//.test(source)) return undefined;
  const parts = `${caller}${source}`.split('/').filter((part) => part !== '' && part !== '.');
  const path: string[] = [];
  for (const part of parts) {
    if (part === '..' && path.length > 0 && path.at(-1) !== '..') path.pop();
    else path.push(part);
  }
  return `${caller.startsWith('/') ? '/' : ''}${path.join('/')}/`;
}

// Reads Serverless Framework services into sections. A section holds the settings of one queue, function or event
// source.
import { kindById, markPartial, rejectKeys, type SettingsSection, sectionOf, type UnreadSetting } from '../section.ts';
import { chooseStage, listStages } from '../stages.ts';
import {
  at,
  entriesOf,
  itemsOf,
  mapping,
  type Node,
  type Place,
  scalar,
  type TextDocument,
  textOf,
  unresolved,
  mapChildren,
} from '../tree.ts';
import { inheritDefaults, markDefault } from '../variables/defaults.ts';
import {
  classifyEventType,
  isOpaque,
  qualifyReference,
  readResourceSections,
  TemplateScope,
} from './cloudformation.ts';
import { substitutePlaceholders, redactVariableName } from './placeholders.ts';

/** Limits nesting and chains of references, so that a circular reference ends. */
const maxDepth = 30;
/** CloudFormation keys that are not valid in a Serverless event, each with the key that Serverless expects. */
const cloudFormationKeys = new Map([
  ['functionResponseTypes', 'functionResponseType'],
  ['FunctionResponseTypes', 'functionResponseType'],
  ['maximumBatchingWindowInSeconds', 'maximumBatchingWindow'],
]);

/** Returns the parsed file at `path`, relative to the file `from`, if it is among the files that the user passed. */
export type IncludeReader = (path: string, from: string) => Node | undefined;

/** Records that a fallback is the default of an `env:`, `opt:` or `param:` variable, which a deployment can set. */
function markFallback(fallback: Node, variable: string): Node {
  const [, source, name] = /^(env|opt|param):(.+)$/.exec(variable) ?? [];
  return name === undefined ? fallback : markDefault(fallback, source === 'env' ? 'environment' : 'parameter', name);
}

/** Resolves Serverless Framework variables: `${self:a.b}`, `${opt:stage, 'dev'}`, `${file(./x.yml):key}`. */
class ServerlessScope {
  readonly #document: Node;
  readonly #file: string;
  readonly #readFile: IncludeReader;
  readonly #stage: Node | undefined;

  /** @param stage the value that a deployment passes as `--stage` */
  constructor(document: Node, file: string, readFile: IncludeReader, stage?: Node) {
    this.#stage = stage;
    this.#document = document;
    this.#file = file;
    this.#readFile = readFile;
  }

  resolve(node: Node, depth = 0): Node {
    if (depth > maxDepth) return unresolved('circular variable reference', node.place);
    if (node.kind === 'list' || node.kind === 'mapping')
      return mapChildren(node, (each) => this.resolve(each, depth + 1));
    if (node.kind === 'expression')
      return { ...node, operands: node.operands.map((operand) => this.resolve(operand, depth + 1)) };
    if (node.kind !== 'scalar' || typeof node.value !== 'string' || !node.value.includes('${')) return node;
    return substitutePlaceholders(
      node.value,
      node.place,
      (name, fallback, substitutions) => this.#resolveVariable(name, fallback, node.place, depth + substitutions),
      /,\s*/,
    );
  }

  #resolveVariable(name: string, fallback: string | undefined, place: Place, depth: number): Node | undefined {
    const value = this.#lookUp(name, depth);
    if (value !== undefined && !(value.kind === 'scalar' && value.value === null)) return value;
    if (fallback === undefined || /^(?:self|opt|env|param|file|ssm|cf|s3)[:(]/.test(fallback)) {
      const fallbackValue =
        fallback === undefined ? undefined : this.#resolveVariable(fallback, undefined, place, depth + 1);
      return fallbackValue === undefined
        ? unresolved(this.#explainUnresolved(name), place, [name])
        : markFallback(fallbackValue, name);
    }
    return markFallback(scalar(fallback, place), name);
  }

  #explainUnresolved(name: string): string {
    if (/^ssm|^aws:ssm/.test(name)) return 'comes from Parameter Store';
    if (name.startsWith('cf')) return 'is an output of another stack';
    return `${redactVariableName(name)} is not set in these files`;
  }

  #lookUp(name: string, depth: number): Node | undefined {
    if (depth > maxDepth) return undefined;
    const file = /^file\(([^)]+)\)(?::(.+))?$/.exec(name);
    if (file !== null) return this.#readPath(this.#readFile(file[1] ?? '', this.#file), file[2], depth);
    const [source, path] = name.split(/:(.*)/s);
    if (source === 'self') return this.#readPath(this.#document, path, depth);
    if (source === 'param') {
      if (this.#stage?.kind === 'unresolved') return this.#stage;
      const stage = textOf(this.#stage) ?? this.readDefaultStage(depth);
      return (
        this.#readPath(at(this.#document, 'params', stage), path, depth) ??
        this.#readPath(at(this.#document, 'stages', stage, 'params'), path, depth) ??
        this.#readPath(at(this.#document, 'params', 'default'), path, depth) ??
        this.#readPath(at(this.#document, 'stages', 'default', 'params'), path, depth)
      );
    }
    if (name === 'opt:stage') return this.#stage;
    return name === 'sls:stage' ? (this.#stage ?? this.#readPath(this.#document, 'provider.stage', depth)) : undefined;
  }

  readDefaultStage(depth = 0): string {
    return textOf(this.#readPath(this.#document, 'provider.stage', depth)) ?? 'dev';
  }

  /** The value at a dotted path. Variables along the path are expanded, because one can supply a whole block. */
  #readPath(root: Node | undefined, path: string | undefined, depth: number): Node | undefined {
    let current = root;
    let from: Place | undefined;
    for (const key of path === undefined || path === '' ? [] : path.split('.')) {
      if (current !== undefined && current.kind !== 'mapping') current = this.resolve(current, depth + 1);
      const entry = entriesOf(current).findLast((each) => each.key === key);
      if (entry === undefined) return undefined;
      current = entry.value;
      from = entry.place;
    }
    if (current === undefined) return undefined;
    const value = this.resolve(current, depth + 1);
    return value.kind === 'scalar'
      ? inheritDefaults(scalar(value.value, value.place, value.from ?? from), [value])
      : value;
  }
}

/** Whether a document is a service of the Serverless Framework. */
export const isServerless = (document: Node): boolean =>
  at(document, 'provider') !== undefined &&
  (at(document, 'functions') ?? at(document, 'resources')) !== undefined &&
  at(document, 'service') !== undefined;

/** The stages that a service has values for. */
export const listServiceStages = (document: Node): readonly string[] =>
  listStages(['custom', 'params', 'stages'].flatMap((key) => at(document, key) ?? []));

/** The CloudFormation template in a service's `resources`, and the scope that evaluates it and the service. */
export function openService(
  { node, file }: TextDocument,
  readFile: IncludeReader,
  requested: readonly string[],
): { readonly resources: Node; readonly scope: Pick<TemplateScope, 'resolve' | 'isFalse'> } {
  const stages = listServiceStages(node);
  const defaultStage = new ServerlessScope(node, file, readFile).readDefaultStage();
  const stage = stages.length === 0 ? undefined : chooseStage(defaultStage, node.place, stages, requested);
  const variables = new ServerlessScope(node, file, readFile, stage);
  const parts = itemsOf(at(node, 'resources')).map((part) => variables.resolve(part));
  const { place } = node;
  const resources = mapping(
    ['Resources', 'Conditions', 'Mappings', 'Parameters'].map((key) => ({
      key,
      place,
      value: mapping(
        parts.flatMap((part) => entriesOf(at(part, key))),
        place,
      ),
    })),
    place,
  );
  const template = new TemplateScope(resources, new Map());
  const scope = {
    resolve: (part: Node): Node => template.resolve(variables.resolve(part)),
    isFalse: (name: string): boolean => template.isFalse(name),
  };
  return { resources, scope };
}

/**
 * The sections of a service's functions, events and resources. `requested` has the names that the user selected, as in
 * `infra#staging`, which can choose the stage.
 */
export function readServerlessSections(
  document: TextDocument,
  readFile: IncludeReader,
  requested: readonly string[],
): readonly SettingsSection[] {
  const { resources, scope } = openService(document, readFile, requested);
  const { node, file } = document;
  return [...readResourceSections(resources, scope, file), ...readFunctionSections(node, scope, file)];
}

/** The CloudFormation logical id that the framework generates for a function, by which resources refer to it. */
const toLogicalId = (name: string): string =>
  `${name.charAt(0).toUpperCase()}${name.slice(1)}LambdaFunction`.replaceAll('-', 'Dash').replaceAll('_', 'Underscore');

function readFunctionSections(
  node: Node,
  scope: { resolve: (node: Node) => Node },
  file: string,
): readonly SettingsSection[] {
  const functionKind = kindById('lambda-function');
  const eventKind = kindById('lambda-event-source');
  if (functionKind === undefined || eventKind === undefined) return [];
  const provider = scope.resolve(at(node, 'provider') ?? node);
  const providerTimeout = entriesOf(provider).filter(({ key }) => key === 'timeout');
  // `resources` can override the properties of the function that the framework generates.
  const overridden = itemsOf(at(node, 'resources'))
    .map(scope.resolve)
    .flatMap((part) => [at(part, 'extensions'), at(part, 'Resources')].flatMap(entriesOf))
    .filter(({ value }) => at(value, 'Properties', 'Timeout') !== undefined)
    .map(({ key }) => key);
  const functions = itemsOf(at(node, 'functions')).flatMap((part) => entriesOf(scope.resolve(part)));
  return functions.flatMap(({ key: name, value, place }): readonly SettingsSection[] => {
    if (value.kind !== 'mapping') return [];
    const functionBody = {
      ...value,
      entries: [...providerTimeout, ...value.entries].filter(({ key }) => key !== 'events'),
    };
    const id = `${file}#function ${name}`;
    const events = itemsOf(at(value, 'events')).flatMap(entriesOf);
    const ids = [id, `${file}#${toLogicalId(name)}`];
    return [
      markPartial(
        sectionOf(functionKind, functionBody, { name, ids, client: 'serverless', place }),
        isOpaque(provider) || overridden.includes(toLogicalId(name)),
      ),
      ...events.flatMap((event, index): SettingsSection[] => {
        if (!/^(?:sqs|stream|kinesis|kafka|msk)$/.test(event.key)) return [];
        const body =
          event.value.kind === 'mapping'
            ? event.value
            : mapping([{ key: 'arn', place: event.place, value: event.value }], event.place);
        const section = rejectKeys(
          sectionOf(eventKind, body, {
            ids: [`${id} event ${index}`],
            name,
            client: classifyEventType(event.key),
            keyCase: 'camel',
            links: [{ relation: 'function', id }],
            place: event.place,
          }),
          cloudFormationKeys,
        );
        return [
          { ...section, lines: section.lines.map((line) => ({ ...line, node: qualifyReference(line.node, file) })) },
        ];
      }),
    ];
  });
}

/** Names of the files that a service includes. */
export const listIncludedFiles = (text: string): readonly string[] =>
  [...text.matchAll(/\$\{file\(([^)$]+)\)/g)].map(([, path = '']) => path.trim());

/** The functions and resources that a service includes from a file that was not read. */
export const listMissingParts = (service: Node, isRead: (path: string) => boolean): readonly UnreadSetting[] =>
  ['functions', 'resources'].flatMap((setting) =>
    itemsOf(at(service, setting))
      .flatMap((part) => [part, ...[part, at(part, 'Resources')].flatMap(entriesOf).map(({ value }) => value)])
      .filter((part) => !listIncludedFiles(textOf(part) ?? '').every(isRead))
      .map((node) => ({
        setting,
        place: node.place,
        node,
        reason: 'the included file is missing, or is not YAML or JSON',
      })),
  );

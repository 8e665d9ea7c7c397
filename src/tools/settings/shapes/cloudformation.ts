// Reads CloudFormation and SAM templates. Each known resource becomes a section: the settings of one queue, function or
// event source mapping.
import { eventTargetKind } from '../../../systems/eventbridge-settings.ts';
import { snsSubscriptionKind, snsTopicKind } from '../../../systems/sns-settings.ts';
import { disable } from '../disabled.ts';
import { kindById, kindOfResource, markPartial, rejectKeys, type SettingsSection, sectionOf } from '../section.ts';
import {
  at,
  entriesOf,
  type SettingEntry,
  type Expression,
  findCommonValue,
  isEmpty,
  itemsOf,
  type SettingMapping,
  mapping,
  type Node,
  type Place,
  scalar,
  type TextDocument,
  textOf,
  traceUnresolved,
  unresolved,
} from '../tree.ts';
import { inheritDefaults, markDefault } from '../variables/defaults.ts';
import { readResourceVariables } from './container-variables.ts';

/** Limits nesting and chains of references, so that a circular reference ends. */
const maxDepth = 30;
/** Serverless Framework keys that are not valid in a SAM event, each with the key that SAM expects. */
const serverlessKeys = new Map([
  ['FunctionResponseType', 'FunctionResponseTypes'],
  ['MaximumBatchingWindow', 'MaximumBatchingWindowInSeconds'],
]);
const intrinsicFunctionKey = /^(?:Ref|Condition|Fn::\w+)$/;

/** The values that a path can lead to. An unknown key can be any key. */
function listOutcomes(node: Node | undefined, keys: readonly (string | undefined)[]): readonly (Node | undefined)[] {
  if (keys.length === 0) return [node];
  const [key, ...rest] = keys;
  const children = key === undefined ? entriesOf(node).map(({ value }) => value) : [at(node, key)];
  return children.flatMap((child) => listOutcomes(child, rest));
}

/** Evaluates intrinsic functions with the parameters, mappings and conditions of one template. */
export class TemplateScope {
  readonly #template: Node;
  readonly #parameterValues: ReadonlyMap<string, Node>;

  /** @param parameterValues the values from parameter files in the template's directory */
  constructor(template: Node, parameterValues: ReadonlyMap<string, Node>) {
    this.#template = template;
    this.#parameterValues = parameterValues;
  }

  resolve(node: Node, depth = 0): Node {
    if (depth > maxDepth) return unresolved('circular reference', node.place);
    if (node.kind === 'list') return { ...node, items: node.items.map((item) => this.resolve(item, depth + 1)) };
    if (node.kind === 'expression') return this.#evaluateCall(node, depth);
    if (node.kind !== 'mapping') return node;
    const [firstEntry, ...others] = node.entries;
    if (firstEntry !== undefined && others.length === 0 && intrinsicFunctionKey.test(firstEntry.key)) {
      const operation = `call ${firstEntry.key.replace('Fn::', '')}`;
      const operands = firstEntry.value.kind === 'list' ? firstEntry.value.items : [firstEntry.value];
      return this.#evaluateCall({ kind: 'expression', operation, path: [], operands, place: node.place }, depth);
    }
    return mapping(
      node.entries
        .map((entry) => ({ ...entry, value: this.resolve(entry.value, depth + 1) }))
        .filter(({ value }) => !(value.kind === 'resource' && value.id === 'AWS::NoValue')),
      node.place,
    );
  }

  #evaluateCall(call: Expression, depth: number): Node {
    const dependencies: (Node | undefined)[] = [];
    const result = this.#apply(call, depth, dependencies);
    return traceUnresolved(result, [call, result, ...dependencies]);
  }

  /**
   * Evaluates one intrinsic function, and appends the values that an unresolved result depends on to `dependencies`.
   */
  #apply({ operation, operands, place }: Expression, depth: number, dependencies: (Node | undefined)[]): Node {
    const [first, second, third] = operands;
    switch (operation) {
      case 'call Ref':
        return this.#resolveRef(textOf(first) ?? '', place, depth);
      case 'call GetAtt':
        return { kind: 'resource', id: (textOf(first) ?? '').split('.')[0] ?? '', place };
      case 'call Sub':
        return this.#resolveSub(textOf(first) ?? '', second, place, depth, dependencies);
      case 'call If': {
        const comparedValues: Node[] = [];
        const condition = this.#evaluateCondition(textOf(first) ?? '', depth, comparedValues);
        if (condition === undefined) {
          const outcomes = [second, third].map((each) => each && this.resolve(each, depth + 1));
          dependencies.push(at(this.#template, 'Conditions', textOf(first) ?? ''), ...outcomes);
          return (
            findCommonValue(outcomes) ??
            unresolved('depends on a condition that cannot be evaluated from these files', place)
          );
        }
        return inheritDefaults(
          this.resolve((condition ? second : third) ?? scalar(null, place), depth + 1),
          comparedValues,
        );
      }
      case 'call FindInMap': {
        const keyNodes = [first, second, third].map((operand) => operand && this.resolve(operand, depth + 1));
        const keys = keyNodes.map(textOf);
        if (keys.includes(undefined)) {
          const outcomes = listOutcomes(at(this.#template, 'Mappings'), keys);
          const commonValue = findCommonValue(outcomes);
          dependencies.push(...outcomes);
          // An unknown key is harmless if all keys give the same value. A fourth argument (`DefaultValue`) is another
          // possible result, so the value then stays unresolved.
          return commonValue === undefined || operands.length > keys.length
            ? unresolved('depends on a mapping whose key is unknown', place)
            : scalar(commonValue.value, place, commonValue.place);
        }
        const path = keys.map((key) => key ?? '');
        const table = at(this.#template, 'Mappings', ...path.slice(0, -1));
        const entry = entriesOf(table).findLast(({ key }) => key === path.at(-1));
        if (entry === undefined) return unresolved('depends on a mapping entry that is missing', place);
        return inheritDefaults(
          entry.value.kind === 'scalar' ? { ...entry.value, place, from: entry.place } : entry.value,
          keyNodes,
        );
      }
      case 'call Join': {
        const parts = itemsOf(second).map((item) => this.resolve(item, depth + 1));
        dependencies.push(...parts);
        const resource = parts.find((part) => part.kind === 'resource');
        if (resource !== undefined) return resource;
        const unresolvedValue = parts.find((part) => part.kind === 'unresolved');
        return (
          unresolvedValue ??
          inheritDefaults(scalar(parts.map((part) => textOf(part) ?? '').join(textOf(first) ?? ''), place), parts)
        );
      }
      default:
        return unresolved(`${operation.replace('call ', '')} is resolved by CloudFormation at deployment`, place);
    }
  }

  /** Evaluates `Ref`. A name that is not a parameter refers to a resource. */
  #resolveRef(name: string, place: Place, depth: number): Node {
    const parameter = at(this.#template, 'Parameters', name);
    if (parameter === undefined) return { kind: 'resource', id: name, place };
    const passedValue = this.#parameterValues.get(name);
    if (passedValue?.kind === 'scalar') return scalar(passedValue.value, place, passedValue.from ?? passedValue.place);
    if (passedValue?.kind === 'unresolved') return { ...passedValue, place };
    const defaultEntry = entriesOf(parameter).findLast(({ key }) => key === 'Default');
    if (defaultEntry?.value.kind === 'unresolved') return { ...defaultEntry.value, place };
    if (defaultEntry === undefined || defaultEntry.value.kind !== 'scalar') {
      return traceUnresolved(unresolved(`the parameter ${name} has no default`, place, [name]), [defaultEntry?.value]);
    }
    if (textOf(at(parameter, 'Type'))?.startsWith('AWS::SSM') === true)
      return traceUnresolved(unresolved(`the parameter ${name} comes from Parameter Store`, place, [name]), [
        defaultEntry.value,
      ]);
    return depth > maxDepth
      ? unresolved('circular reference', place)
      : markDefault({ ...defaultEntry.value, place, from: defaultEntry.place }, 'parameter', name);
  }

  /** Evaluates `Fn::Sub`. If the text mentions a resource, as an ARN does, the result is a reference to it. */
  #resolveSub(
    text: string,
    variableMap: Node | undefined,
    place: Place,
    depth: number,
    dependencies: (Node | undefined)[],
  ): Node {
    const names = [...text.matchAll(/\$\{([^!}][^}]*)\}/g)].map(([, name = '']) => name.trim());
    const values = names.map((name): Node => {
      const variable = at(variableMap, name);
      if (variable !== undefined) return this.resolve(variable, depth + 1);
      return this.#resolveRef(name.split('.')[0] ?? '', place, depth + 1);
    });
    dependencies.push(...values);
    const resource = values.find((value) => value.kind === 'resource' && !value.id.startsWith('AWS::'));
    if (resource !== undefined) return resource;
    const unresolvedValue = values.find((value) => value.kind === 'unresolved');
    if (unresolvedValue !== undefined) return unresolvedValue;
    const [first] = values;
    if (first?.kind === 'scalar' && text === `\${${names[0] ?? ''}}`) return first;
    let next = 0;
    const expandedText = text.replaceAll(/\$\{[^!}][^}]*\}/g, () => {
      const value = values[next];
      next += 1;
      return textOf(value) ?? '';
    });
    const from = values
      .map((value) => (value.kind === 'scalar' ? value.from : undefined))
      .find((origin) => origin !== undefined);
    return inheritDefaults(scalar(expandedText, place, from), values);
  }

  /** Whether a condition is known to be false. */
  isFalse(name: string): boolean {
    return this.#evaluateCondition(name, 0, []) === false;
  }

  /**
   * The value of a named condition, or undefined if unknown. Appends the values that it compares to `comparedValues`.
   */
  #evaluateCondition(name: string, depth: number, comparedValues: Node[]): boolean | undefined {
    const condition = at(this.#template, 'Conditions', name);
    return condition === undefined || depth > maxDepth
      ? undefined
      : this.#evaluateConditionExpression(condition, depth + 1, comparedValues);
  }

  #evaluateConditionExpression(node: Node, depth: number, comparedValues: Node[]): boolean | undefined {
    if (depth > maxDepth) return undefined;
    const [firstEntry] = entriesOf(node);
    const name = node.kind === 'expression' ? node.operation.replace('call ', '') : firstEntry?.key.replace('Fn::', '');
    const operands = node.kind === 'expression' ? node.operands : itemsOf(firstEntry?.value);
    if (name === 'Condition') return this.#evaluateCondition(textOf(operands[0]) ?? '', depth, comparedValues);
    if (name === 'Equals') {
      const operandValues = operands.map((operand) => this.resolve(operand, depth + 1));
      comparedValues.push(...operandValues);
      const [left, right] = operandValues.map(textOf);
      return left === undefined || right === undefined ? undefined : left === right;
    }
    const parts = operands.map((operand) => this.#evaluateConditionExpression(operand, depth + 1, comparedValues));
    if (name === 'Not') return parts[0] === undefined ? undefined : !parts[0];
    if (name === 'And') return parts.includes(false) ? false : parts.includes(undefined) ? undefined : true;
    if (name === 'Or') return parts.includes(true) ? true : parts.includes(undefined) ? undefined : false;
    return undefined;
  }
}

/** Whether a document is a CloudFormation or SAM template, which has at least one resource of an `AWS::*` type. */
export const isCloudFormationTemplate = (document: Node): boolean =>
  entriesOf(at(document, 'Resources')).some(({ value }) => textOf(at(value, 'Type'))?.startsWith('AWS::') === true);

/** The values of a parameter file, either as `ParameterKey` and `ParameterValue` pairs or as a `Parameters` map. */
export function readParameterFile(document: Node): readonly SettingEntry[] {
  const items = document.kind === 'list' ? document.items : itemsOf(at(document, 'Parameters'));
  const pairs = items.flatMap((item): SettingEntry[] => {
    const key = textOf(at(item, 'ParameterKey'));
    const value = at(item, 'ParameterValue');
    return key === undefined || value === undefined ? [] : [{ key, place: item.place, value }];
  });
  const mapEntries = entriesOf(at(document, 'Parameters')).filter(({ value }) => value.kind === 'scalar');
  return [...mapEntries, ...pairs];
}

/** Merges the entries of parameter files. A parameter that differs between files, as between stages, is unresolved. */
export function mergeParameterValues(entries: readonly SettingEntry[]): ReadonlyMap<string, Node> {
  const values = new Map<string, Node>();
  for (const { key, place, value } of entries) {
    const previous = values.get(key);
    const isSame = previous === undefined || textOf(previous) === textOf(value);
    const unresolvedValue = unresolved(`the parameter ${key} differs between parameter files`, place, [key]);
    values.set(key, isSame ? value : traceUnresolved(unresolvedValue, [previous, value]));
  }
  return values;
}

/** `siblings`, the documents in the template's directory, are searched for parameter files. */
export const openTemplateScope = ({ node }: TextDocument, siblings: readonly TextDocument[]): TemplateScope =>
  new TemplateScope(
    node,
    mergeParameterValues(
      siblings.flatMap((other) => (isCloudFormationTemplate(other.node) ? [] : readParameterFile(other.node))),
    ),
  );

/**
 * The sections for a document's `Resources`. The Serverless reader passes a `scope` that also expands its variables.
 */
export function readResourceSections(
  document: Node,
  scope: Pick<TemplateScope, 'resolve' | 'isFalse'>,
  file: string,
): readonly SettingsSection[] {
  return entriesOf(at(document, 'Resources')).flatMap((entry): readonly SettingsSection[] => {
    const type = textOf(at(entry.value, 'Type')) ?? '';
    const kind = kindOfResource(type);
    const body = at(entry.value, 'Properties') ?? mapping([], entry.place);
    const variables = readResourceVariables(body, entry.key, scope.resolve.bind(scope));
    const condition = textOf(at(entry.value, 'Condition'));
    const disabledReason = condition !== undefined && scope.isFalse(condition) ? 'its Condition is false' : undefined;
    if (kind === undefined) return disable(variables, disabledReason);
    const properties = scope.resolve(body);
    if (kind === eventTargetKind) return disable(readTargetSections(properties, file), disabledReason);
    const mergedProperties = withGlobals(properties, at(document, 'Globals'), type, scope, entry);
    const section = sectionOf(kind, mergedProperties, {
      name: entry.key,
      ids: ['', ...listAliasSuffixes(mergedProperties)].map((suffix) => `${file}#${entry.key}${suffix}`),
      client: kind.id,
      keyCase: 'pascal',
      place: entry.place,
    });
    const fileSection = {
      ...section,
      lines: section.lines.map((line) => ({ ...line, node: qualifyReference(line.node, file) })),
    };
    const globals = type === 'AWS::Serverless::Function' ? at(document, 'Globals') : undefined;
    const isPartial = [entry.value, properties, globals, at(globals, 'Function')].some(isOpaque);
    return disable(
      [
        markPartial(fileSection, isPartial),
        ...readEventSections(mergedProperties, entry, file),
        ...(kind === snsTopicKind ? readSubscriptions(properties, entry, file) : []),
        ...variables,
      ],
      disabledReason,
    );
  });
}

/** One section for each target of an EventBridge rule. */
function readTargetSections(rule: Node, file: string): readonly SettingsSection[] {
  const bus = entriesOf(rule).filter(({ key }) => key === 'EventBusName');
  return itemsOf(at(rule, 'Targets')).map((target) => {
    const entries = [...bus, ...entriesOf(target).filter(({ key }) => key === 'Arn')];
    const qualified = entries.map((entry) => ({ ...entry, value: qualifyReference(entry.value, file) }));
    return sectionOf(eventTargetKind, mapping(qualified, target.place));
  });
}

/** One section for each subscription that is listed inside its SNS topic. */
const readSubscriptions = (topic: Node, { key }: SettingEntry, file: string): readonly SettingsSection[] =>
  itemsOf(at(topic, 'Subscription')).map((item) => {
    const entries = entriesOf(item).map((entry) => ({ ...entry, value: qualifyReference(entry.value, file) }));
    const links = [{ relation: 'sns topic', id: `${file}#${key}` }];
    return sectionOf(snsSubscriptionKind, mapping(entries, item.place), { links });
  });

/** Whether a block gets keys at deployment, from a function or a macro. */
export const isOpaque = (block: Node | undefined): boolean =>
  block !== undefined &&
  (block.kind === 'mapping' ? block.entries.some(({ key }) => intrinsicFunctionKey.test(key)) : !isEmpty(block));

/** With `AutoPublishAlias`, SAM generates an alias and a version. Their ids are the function's id plus a suffix. */
function listAliasSuffixes(properties: Node): readonly string[] {
  const alias = at(properties, 'AutoPublishAlias');
  return alias === undefined ? [] : ['.Alias', '.Version', `Alias${textOf(alias) ?? ''}`];
}

/** Prefixes a resource reference with its file, because a logical id is unique only within one template. */
export function qualifyReference(node: Node, file: string): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map((item) => qualifyReference(item, file)) };
  return node.kind === 'resource' ? { ...node, id: `${file}#${node.id}` } : node;
}

/** Adds SAM's `Globals.Function` to the properties of a function. The function's own properties take precedence. */
function withGlobals(
  properties: Node,
  globals: Node | undefined,
  type: string,
  scope: { resolve: (node: Node) => Node },
  { place }: SettingEntry,
): SettingMapping {
  const resourceProperties = properties.kind === 'mapping' ? properties : mapping([], place);
  const functionGlobals = type === 'AWS::Serverless::Function' ? at(globals, 'Function') : undefined;
  return functionGlobals === undefined
    ? resourceProperties
    : { ...resourceProperties, entries: [...entriesOf(scope.resolve(functionGlobals)), ...resourceProperties.entries] };
}

/** Classifies a Lambda event type as `sqs`, `mq` (Amazon MQ), `log` (Kafka) or `stream` (Kinesis or DynamoDB). */
export const classifyEventType = (type: string): string => {
  if (/^sqs$/i.test(type)) return 'sqs';
  if (type === 'MQ') return 'mq';
  return /kafka|msk/i.test(type) ? 'log' : 'stream';
};

/** One event source mapping section for each queue or stream in the `Events` of a SAM function. */
function readEventSections(properties: SettingMapping, entry: SettingEntry, file: string): readonly SettingsSection[] {
  const kind = kindById('lambda-event-source');
  if (kind === undefined) return [];
  return entriesOf(at(properties, 'Events')).flatMap((event): SettingsSection[] => {
    const type = textOf(at(event.value, 'Type')) ?? '';
    const body = at(event.value, 'Properties');
    if (!/^(?:SQS|Kinesis|DynamoDB|MQ|MSK|SelfManagedKafka)$/.test(type) || body?.kind !== 'mapping') return [];
    const section = rejectKeys(
      sectionOf(kind, body, {
        name: `${entry.key} ${event.key}`,
        ids: [`${file}#${entry.key} ${event.key}`],
        client: classifyEventType(type),
        keyCase: 'pascal',
        links: [{ relation: 'function', id: `${file}#${entry.key}` }],
        place: event.place,
      }),
      serverlessKeys,
    );
    return [{ ...section, lines: section.lines.map((line) => ({ ...line, node: qualifyReference(line.node, file) })) }];
  });
}

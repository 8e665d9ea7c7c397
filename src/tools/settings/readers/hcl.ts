import { Language, type Node as Parsed, Parser } from 'web-tree-sitter';
import { hclGrammarBase64 } from '../../../generated/hcl-grammar.ts';
import {
  NodeLimit,
  type SettingEntry,
  type Expression,
  mapping,
  type Node,
  type Place,
  rejectFile,
  scalar,
  textOf,
} from '../tree.ts';

/**
 * Parses HCL, the language of Terraform. A block becomes nested mappings, one level for its type and each label:
 * `resource "aws_sqs_queue" "orders" {…}` is at the path `resource.aws_sqs_queue.orders`.
 */
export async function readHcl(text: string, file: string): Promise<readonly Node[]> {
  const parser = await loadParser();
  const tree = parser.parse(text);
  if (tree === null) return [];
  try {
    if (tree.rootNode.hasError) rejectFile({ file, line: findErrorLine(tree.rootNode) }, 'is not valid HCL');
    const body = tree.rootNode.namedChildren.find((child) => child?.type === 'body');
    const builder = new TreeBuilder(file);
    return body === undefined || body === null ? [] : [builder.readBody(body, 0)];
  } finally {
    tree.delete();
  }
}

let parserPromise: Promise<Parser> | undefined;

const loadParser = (): Promise<Parser> => (parserPromise ??= makeParser());

async function makeParser(): Promise<Parser> {
  await Parser.init();
  return new Parser().setLanguage(await Language.load(Buffer.from(hclGrammarBase64, 'base64')));
}

function findErrorLine(node: Parsed): number {
  const faulty = node.children.find((child) => child !== null && (child.hasError || child.isError || child.isMissing));
  if (faulty === undefined || faulty === null || faulty.isError || faulty.isMissing) {
    return (faulty ?? node).startPosition.row + 1;
  }
  return findErrorLine(faulty);
}

const listNamedChildren = (node: Parsed): Parsed[] =>
  node.namedChildren.filter((child) => child !== null && child.type !== 'comment');

/** Converts a tree-sitter syntax tree to settings nodes. Expressions are recorded, but not evaluated. */
class TreeBuilder {
  readonly #file: string;
  readonly #nodeLimit: NodeLimit;

  constructor(file: string) {
    this.#file = file;
    this.#nodeLimit = new NodeLimit(file);
  }

  readBody(body: Parsed, depth: number): Node {
    const entries = listNamedChildren(body).flatMap((child) => this.#readEntry(child, depth + 1));
    return mapping(entries, this.#placeOf(body));
  }

  #readEntry(node: Parsed, depth: number): SettingEntry[] {
    const place = this.#placeOf(node);
    this.#nodeLimit.spend(place.line, depth);
    const children = listNamedChildren(node);
    const key = children[0]?.text ?? '';
    if (node.type === 'attribute') {
      const value = children[1];
      return value === undefined ? [] : [{ key, place, value: this.value(value, depth) }];
    }
    if (node.type !== 'block') return [];
    const labels = children.slice(1).filter(({ type }) => type === 'string_lit' || type === 'identifier');
    const body = children.find(({ type }) => type === 'body');
    let value: Node = body === undefined ? mapping([], place) : { ...this.readBody(body, depth), place };
    for (const label of labels.toReversed()) value = mapping([{ key: unquote(label.text), place, value }], place);
    return [{ key, place, value }];
  }

  value(node: Parsed, depth: number): Node {
    const place = this.#placeOf(node);
    this.#nodeLimit.spend(place.line, depth);
    const children = listNamedChildren(node);
    const inner = (child: Parsed | undefined): Node =>
      child === undefined ? scalar(null, place) : this.value(child, depth + 1);
    const expression = (operation: string, operands: readonly Node[], path: readonly string[] = []): Expression => ({
      kind: 'expression',
      operation,
      path,
      operands,
      place,
    });
    switch (node.type) {
      case 'expression':
        return children.length > 1 || children[0]?.type === 'variable_expr'
          ? this.#readTraversal(children, place, depth)
          : inner(children[0]);
      case 'variable_expr':
        return this.#readTraversal([node], place, depth);
      case 'literal_value':
      case 'template_expr':
      case 'collection_value':
      case 'operation':
      case 'for_expr':
        return inner(children[0]);
      case 'for_tuple_expr':
      case 'for_object_expr':
        return this.#readFor(node, place, depth);
      case 'numeric_lit':
        return scalar(Number(node.text), place);
      case 'bool_lit':
        return scalar(node.text === 'true', place);
      case 'null_lit':
        return scalar(null, place);
      case 'string_lit':
      case 'quoted_template':
      case 'heredoc_template':
        return this.#readTemplate(node, place, depth);
      case 'tuple':
        return {
          kind: 'list',
          items: children.filter(({ type }) => type === 'expression').map((child) => this.value(child, depth + 1)),
          place,
        };
      case 'object':
        return mapping(
          children.flatMap((child) => this.#readObjectElement(child, depth)),
          place,
        );
      case 'function_call': {
        const args = children.find(({ type }) => type === 'function_arguments');
        const operands = args === undefined ? [] : listNamedChildren(args).map((child) => this.value(child, depth + 1));
        return expression(`call ${children[0]?.text ?? ''}`, operands);
      }
      case 'conditional':
        return expression(
          'conditional',
          children.map((child) => this.value(child, depth + 1)),
        );
      case 'binary_operation':
      case 'unary_operation': {
        const sign = node.children.find((child) => child !== null && !child.isNamed)?.text ?? '?';
        return expression(
          `operator ${sign}`,
          groupOperands(children).map((operand) => this.#readTraversal(operand, place, depth)),
        );
      }
      default:
        return this.#readUnsupported([node], place);
    }
  }

  /**
   * Converts a traversal such as `var.a.b` or `aws_sqs_queue.orders["eu"].arn`. The constant keys form a `reference`.
   * The first computed key and all later ones become the operands of an `index` expression.
   */
  #readTraversal(children: readonly Parsed[], place: Place, depth: number): Node {
    const [first, ...steps] = children;
    if (first === undefined) return scalar(null, place);
    const splat = steps.findLastIndex(({ type }) => type === 'splat');
    const keys = steps.slice(splat + 1).map((step) => this.#readKey(step, place, depth));
    const isReference = splat < 0 && first.type === 'variable_expr';
    const computed = isReference ? keys.findIndex(({ kind }) => kind !== 'scalar') : 0;
    const rest = computed < 0 ? [] : keys.splice(computed);
    const path = [first.text, ...keys.map((key) => textOf(key) ?? '')];
    const root: Node = isReference
      ? { kind: 'expression', operation: 'reference', path, operands: [], place }
      : splat < 0
        ? this.value(first, depth + 1)
        : this.#readSplat(children.slice(0, splat + 2), place, depth + 1);
    return rest.length === 0
      ? root
      : { kind: 'expression', operation: 'index', path: [], operands: [root, ...rest], place };
  }

  /** Converts a splat such as `a.b[*].c`. The operands are the collection and the keys to read from each item. */
  #readSplat(children: readonly Parsed[], place: Place, depth: number): Node {
    this.#nodeLimit.spend(place.line, depth);
    const steps = children.slice(-1).flatMap(listNamedChildren).flatMap(listNamedChildren);
    const keys = steps.map((step) => this.#readKey(step, place, depth));
    const operands = [this.#readTraversal(children.slice(0, -1), place, depth), ...keys];
    return { kind: 'expression', operation: 'splat', path: [], operands, place };
  }

  #readKey(step: Parsed, place: Place, depth: number): Node {
    const [inner] = listNamedChildren(step);
    if (step.type === 'get_attr') return scalar(inner?.text ?? '', place);
    if (step.type !== 'index') return this.#readUnsupported([step], place);
    const [key] = inner === undefined ? [] : listNamedChildren(inner);
    return key === undefined ? scalar(step.text.replaceAll(/\D/g, ''), place) : this.value(key, depth + 1);
  }

  /**
   * Converts a `for` expression. `path` holds the loop variables. The operands are the collection, the condition, and
   * then either the result item or the result key and value.
   */
  #readFor(loop: Parsed, place: Place, depth: number): Node {
    const children = listNamedChildren(loop);
    const listParts = (parent: string, type: string): readonly Parsed[] =>
      children
        .flatMap((child) => (child.type === parent ? listNamedChildren(child) : []))
        .filter((part) => part.type === type);
    // Grouping by key, written as `...`, is not supported.
    if (children.some(({ type }) => type === 'ellipsis')) return this.#readUnsupported([loop], place);
    const read = (parts: readonly Parsed[]): Node[] => parts.map((part) => this.value(part, depth + 1));
    const [condition = scalar(true, place)] = read(listParts('for_cond', 'expression'));
    const results = read(children.filter(({ type }) => type === 'expression'));
    return {
      kind: 'expression',
      operation: 'for',
      path: listParts('for_intro', 'identifier').map(({ text }) => text),
      operands: [...read(listParts('for_intro', 'expression')), condition, ...results],
      place,
    };
  }

  /**
   * Converts an unsupported expression. Its text and variable references are kept, so that a comparison with a baseline
   * detects edits to them.
   */
  #readUnsupported(parts: readonly Parsed[], place: Place): Node {
    const text = parts.map((part) => part.text).join('');
    const operands = [...text.matchAll(/\b(?:var|local|each)\.[\w-]+/g)].map(([name]): Node => ({
      kind: 'expression',
      operation: 'reference',
      path: name.split('.'),
      operands: [],
      place,
    }));
    return { kind: 'expression', operation: 'unknown', path: [text.replaceAll(/\s/g, '')], operands, place };
  }

  #readObjectElement(element: Parsed, depth: number): SettingEntry[] {
    const [key, value] = listNamedChildren(element);
    if (element.type !== 'object_elem' || key === undefined || value === undefined) return [];
    return [{ key: unquote(key.text), place: this.#placeOf(element), value: this.value(value, depth + 1) }];
  }

  #readTemplate(node: Parsed, place: Place, depth: number): Node {
    const parts = listNamedChildren(node).flatMap((child): Node[] => {
      if (child.type === 'template_literal')
        return [scalar(unescapeLiteral(child.text, node.type), this.#placeOf(child))];
      if (child.type !== 'template_interpolation')
        return child.type === 'template_directive' ? [this.#readUnsupported([child], place)] : [];
      return listNamedChildren(child)
        .filter(({ type }) => type === 'expression')
        .map((inner) => this.value(inner, depth + 1));
    });
    if (parts.every((part) => part.kind === 'scalar'))
      return scalar(parts.map(({ value }) => String(value)).join(''), place);
    return { kind: 'expression', operation: 'template', path: [], operands: parts, place };
  }

  #placeOf = (node: Parsed): Place => ({ file: this.#file, line: node.startPosition.row + 1 });
}

const unquote = (text: string): string => text.replace(/^\(?"?/, '').replace(/"?\)?$/, '');

const unescapeLiteral = (text: string, type: string): string =>
  type === 'heredoc_template' ? text : text.replaceAll(/\\(["\\])/g, '$1').replaceAll('\\n', '\n');

/**
 * Groups the children of an operation by operand. tree-sitter lists them flat, so each attribute access, index or splat
 * is attached to the expression before it.
 */
function groupOperands(children: readonly Parsed[]): Parsed[][] {
  const operands: Parsed[][] = [];
  for (const child of children) {
    if (child.type === 'get_attr' || child.type === 'index' || child.type === 'splat') operands.at(-1)?.push(child);
    else operands.push([child]);
  }
  return operands;
}

import { Language, type Node as Parsed, Parser } from 'web-tree-sitter';
import { hclGrammarBase64 } from '../../../generated/hcl-grammar.ts';
import {
  NodeLimit,
  type SettingEntry,
  type Expression,
  mapping,
  type Node,
  type Place,
  refuse,
  scalar,
} from '../tree.ts';

/**
 * HCL, the language of Terraform. A block is a key with one mapping below another for each of its labels:
 * `resource "aws_sqs_queue" "orders" {…}` is `resource.aws_sqs_queue.orders`.
 */
export async function readHcl(text: string, file: string): Promise<readonly Node[]> {
  const parser = await loadParser();
  const tree = parser.parse(text);
  if (tree === null) return [];
  try {
    if (tree.rootNode.hasError) refuse({ file, line: faultLine(tree.rootNode) }, 'is not valid HCL');
    const body = tree.rootNode.namedChildren.find((child) => child?.type === 'body');
    const maker = new TreeMaker(file);
    return body === undefined || body === null ? [] : [maker.body(body, 0)];
  } finally {
    tree.delete();
  }
}

let loading: Promise<Parser> | undefined;

const loadParser = (): Promise<Parser> => (loading ??= makeParser());

async function makeParser(): Promise<Parser> {
  await Parser.init();
  return new Parser().setLanguage(await Language.load(Buffer.from(hclGrammarBase64, 'base64')));
}

function faultLine(node: Parsed): number {
  const faulty = node.children.find((child) => child !== null && (child.hasError || child.isError || child.isMissing));
  if (faulty === undefined || faulty === null || faulty.isError || faulty.isMissing) {
    return (faulty ?? node).startPosition.row + 1;
  }
  return faultLine(faulty);
}

const namedOf = (node: Parsed): Parsed[] =>
  node.namedChildren.filter((child) => child !== null && child.type !== 'comment');

class TreeMaker {
  readonly #file: string;
  readonly #budget: NodeLimit;

  constructor(file: string) {
    this.#file = file;
    this.#budget = new NodeLimit(file);
  }

  body(body: Parsed, depth: number): Node {
    const entries = namedOf(body).flatMap((child) => this.#entry(child, depth + 1));
    return mapping(entries, this.#placeOf(body));
  }

  #entry(node: Parsed, depth: number): SettingEntry[] {
    const place = this.#placeOf(node);
    this.#budget.spend(place.line, depth);
    const children = namedOf(node);
    const key = children[0]?.text ?? '';
    if (node.type === 'attribute') {
      const value = children[1];
      return value === undefined ? [] : [{ key, place, value: this.value(value, depth) }];
    }
    if (node.type !== 'block') return [];
    const labels = children.slice(1).filter(({ type }) => type === 'string_lit' || type === 'identifier');
    const body = children.find(({ type }) => type === 'body');
    let value: Node = body === undefined ? mapping([], place) : { ...this.body(body, depth), place };
    for (const label of labels.toReversed()) value = mapping([{ key: unquoted(label.text), place, value }], place);
    return [{ key, place, value }];
  }

  value(node: Parsed, depth: number): Node {
    const place = this.#placeOf(node);
    this.#budget.spend(place.line, depth);
    const children = namedOf(node);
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
          ? this.#traversal(children, place, depth)
          : inner(children[0]);
      case 'variable_expr':
        return this.#traversal([node], place, depth);
      case 'literal_value':
      case 'template_expr':
      case 'collection_value':
      case 'operation':
        return inner(children[0]);
      case 'numeric_lit':
        return scalar(Number(node.text), place);
      case 'bool_lit':
        return scalar(node.text === 'true', place);
      case 'null_lit':
        return scalar(null, place);
      case 'string_lit':
      case 'quoted_template':
      case 'heredoc_template':
        return this.#template(node, place, depth);
      case 'tuple':
        return {
          kind: 'list',
          items: children.filter(({ type }) => type === 'expression').map((child) => this.value(child, depth + 1)),
          place,
        };
      case 'object':
        return mapping(
          children.flatMap((child) => this.#element(child, depth)),
          place,
        );
      case 'function_call': {
        const args = children.find(({ type }) => type === 'function_arguments');
        const operands = args === undefined ? [] : namedOf(args).map((child) => this.value(child, depth + 1));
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
          operandsOf(children).map((operand) => this.#traversal(operand, place, depth)),
        );
      }
      default:
        return this.#unknown([node], place);
    }
  }

  /** `var.a.b`, `aws_sqs_queue.orders["eu"].arn`, or a value in parentheses. A key in brackets begins with one. */
  #traversal(children: readonly Parsed[], place: Place, depth: number): Node {
    const [first, ...steps] = children;
    if (first === undefined) return scalar(null, place);
    if (first.type !== 'variable_expr')
      return steps.length === 0 ? this.value(first, depth + 1) : this.#unknown(children, place);
    const path = [first.text];
    for (const [index, step] of steps.entries()) {
      if (step.type === 'get_attr') path.push(namedOf(step)[0]?.text ?? '');
      else if (step.type === 'index' && /^\[\s*(?:"[^"$]*"|each\.(?:key|value))\s*\]$/.test(step.text))
        path.push(`[${step.text.replaceAll(/[[\]\s"]/g, '')}`);
      else if (step.type === 'index' && (first.text === 'var' || first.text === 'local'))
        return this.#picked(path, steps.slice(index), place, depth);
      else if (step.type !== 'index' && step.type !== 'splat') return this.#unknown(children, place);
    }
    return { kind: 'expression', operation: 'reference', path, operands: [], place };
  }

  /** What a computed key picks from a map or a list, as in `local.timeouts[var.stage].lease`. */
  #picked(path: readonly string[], steps: readonly Parsed[], place: Place, depth: number): Node {
    const keys = steps.map((step): Node => {
      const [inner] = namedOf(step);
      if (step.type === 'get_attr') return scalar(inner?.text ?? '', place);
      const [key] = inner === undefined ? [] : namedOf(inner);
      if (key !== undefined) return this.value(key, depth + 1);
      return step.type === 'index' ? scalar(step.text.replaceAll(/\D/g, ''), place) : this.#unknown([step], place);
    });
    const root: Node = { kind: 'expression', operation: 'reference', path, operands: [], place };
    return { kind: 'expression', operation: 'index', path: [], operands: [root, ...keys], place };
  }

  /** It is not evaluated, but its text and the variables in it show whether it was edited. */
  #unknown(parts: readonly Parsed[], place: Place): Node {
    const text = parts.map((part) => part.text).join('');
    const operands = [...text.matchAll(/\b(?:var|local)\.[\w-]+/g)].map(([name]): Node => ({
      kind: 'expression',
      operation: 'reference',
      path: name.split('.'),
      operands: [],
      place,
    }));
    return { kind: 'expression', operation: 'unknown', path: [text.replaceAll(/\s/g, '')], operands, place };
  }

  #element(element: Parsed, depth: number): SettingEntry[] {
    const [key, value] = namedOf(element);
    if (element.type !== 'object_elem' || key === undefined || value === undefined) return [];
    return [{ key: unquoted(key.text), place: this.#placeOf(element), value: this.value(value, depth + 1) }];
  }

  #template(node: Parsed, place: Place, depth: number): Node {
    const parts = namedOf(node).flatMap((child): Node[] => {
      if (child.type === 'template_literal') return [scalar(unescaped(child.text, node.type), this.#placeOf(child))];
      if (child.type !== 'template_interpolation')
        return child.type === 'template_directive' ? [this.#unknown([child], place)] : [];
      return namedOf(child)
        .filter(({ type }) => type === 'expression')
        .map((inner) => this.value(inner, depth + 1));
    });
    if (parts.every((part) => part.kind === 'scalar'))
      return scalar(parts.map(({ value }) => String(value)).join(''), place);
    return { kind: 'expression', operation: 'template', path: [], operands: parts, place };
  }

  #placeOf = (node: Parsed): Place => ({ file: this.#file, line: node.startPosition.row + 1 });
}

const unquoted = (text: string): string => text.replace(/^\(?"?/, '').replace(/"?\)?$/, '');

const unescaped = (text: string, type: string): string =>
  type === 'heredoc_template' ? text : text.replaceAll(/\\(["\\])/g, '$1').replaceAll('\\n', '\n');

/** The operands of an operation come as one flat row; a get_attr belongs to the variable before it. */
function operandsOf(children: readonly Parsed[]): Parsed[][] {
  const operands: Parsed[][] = [];
  for (const child of children) {
    if (child.type === 'get_attr' || child.type === 'index' || child.type === 'splat') operands.at(-1)?.push(child);
    else operands.push([child]);
  }
  return operands;
}

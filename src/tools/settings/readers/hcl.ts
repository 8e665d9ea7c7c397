import { Language, type Node as Parsed, Parser } from 'web-tree-sitter';
import { hclGrammarBase64 } from '../../../generated/hcl-grammar.ts';
import { NodeLimit, type SettingEntry, mapping, type Node, type Place, rejectFile, scalar, textOf } from '../tree.ts';
import { createExpression, createObject, markUnsupported } from './hcl-expressions.ts';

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
    const body = tree.rootNode.namedChildren.find(({ type }) => type === 'body');
    const builder = new TreeBuilder(file);
    // An empty variable file still shows that its environment exists.
    return [body === undefined ? mapping([], { file, line: 1 }) : builder.readBody(body, 0)];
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
  const faulty = node.children.find((child) => child.hasError || child.isError || child.isMissing);
  if (faulty === undefined || faulty.isError || faulty.isMissing) return (faulty ?? node).startPosition.row + 1;
  return findErrorLine(faulty);
}

const listNamedChildren = (node: Parsed): Parsed[] => node.namedChildren.filter(({ type }) => type !== 'comment');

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
        return { kind: 'list', items: children.filter(({ type }) => type === 'expression').map(inner), place };
      case 'object':
        return this.#readObject(node, place, depth);
      case 'function_call': {
        const args = children.filter(({ type }) => type === 'function_arguments').flatMap(listNamedChildren);
        // The expansion of a list into arguments, written as `...`, is not supported.
        if (args.some(({ type }) => type === 'ellipsis')) return this.#readUnsupported([node], place);
        return createExpression(`call ${children[0]?.text ?? ''}`, args.map(inner), place);
      }
      case 'conditional':
        return this.#readConditional(listBranches(node), depth);
      case 'binary_operation':
      case 'unary_operation': {
        const sign = node.children.find((child) => !child.isNamed && !/[()]/.test(child.text))?.text ?? '?';
        const operands = groupOperands(children).map((operand) => this.#readTraversal(operand, place, depth));
        return createExpression(`operator ${sign}`, operands, place);
      }
      default:
        return this.#readUnsupported([node], place);
    }
  }

  /** @param parts each condition followed by its result, and last the result if none holds */
  #readConditional([first, result, ...rest]: readonly Parsed[], depth: number): Node {
    if (first === undefined) return scalar(null, { file: this.#file, line: 1 });
    const head = this.value(first, depth + 1);
    if (result === undefined) return head;
    const operands = [head, this.value(result, depth + 1), this.#readConditional(rest, depth + 1)];
    return createExpression('conditional', operands, this.#placeOf(first));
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
    const computed = isReference ? keys.findIndex((key) => textOf(key) === undefined) : 0;
    const rest = computed < 0 ? [] : keys.splice(computed);
    const path = [first.text, ...keys.map((key) => textOf(key) ?? '')];
    const root: Node = isReference
      ? createExpression('reference', [], place, path)
      : splat < 0
        ? this.value(first, depth + 1)
        : this.#readSplat(children.slice(0, splat + 2), place, depth + 1);
    return rest.length === 0 ? root : createExpression('index', [root, ...rest], place);
  }

  /** Converts a splat such as `a.b[*].c`. The operands are the collection and the keys to read from each item. */
  #readSplat(children: readonly Parsed[], place: Place, depth: number): Node {
    this.#nodeLimit.spend(place.line, depth);
    const [splats, before] = [children.slice(-1).flatMap(listNamedChildren), children.slice(0, -1)];
    // A second splat applies to each item of the first, and not to its result.
    if (before.some(({ type }) => type === 'splat')) return this.#readUnsupported(children, place);
    const steps = splats.flatMap(listNamedChildren);
    // In `a.*.b[0]`, unlike `a[*].b[0]`, the index applies to the resulting list.
    const end = splats[0]?.type === 'attr_splat' ? steps.findIndex(({ text }) => text.startsWith('[')) : -1;
    const keys = steps.map((step) => this.#readKey(step, place, depth));
    const rest = end < 0 ? [] : keys.splice(end);
    const operands = [this.#readTraversal(before, place, depth), ...keys];
    const splat = createExpression('splat', operands, place);
    return rest.length === 0 ? splat : createExpression('index', [splat, ...rest], place);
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
    const variables = listParts('for_intro', 'identifier').map(({ text }) => text);
    const operands = [...read(listParts('for_intro', 'expression')), condition, ...results];
    return createExpression('for', operands, place, variables);
  }

  #readUnsupported = (parts: readonly Parsed[], place: Place): Node =>
    markUnsupported(parts.map((part) => part.text).join(''), place);

  #readObject(object: Parsed, place: Place, depth: number): Node {
    const elements = listNamedChildren(object).flatMap((element) => {
      const [name, value] = listNamedChildren(element);
      if (element.type !== 'object_elem' || name === undefined || value === undefined) return [];
      const key = /^[\p{L}_][\p{L}\d_-]*$/u.test(name.text) ? scalar(name.text, place) : this.value(name, depth + 1);
      const entry = {
        key: textOf(key) ?? name.text,
        place: this.#placeOf(element),
        value: this.value(value, depth + 1),
      };
      return { key, entry };
    });
    return createObject(
      elements.map(({ entry }) => entry),
      elements.map(({ key }) => key),
      place,
    );
  }

  /** The grammar drops the white space around interpolations, so the literal parts are cut from the source text. */
  #readTemplate(node: Parsed, place: Place, depth: number): Node {
    const { text, startIndex } = node;
    const isHeredoc = node.type === 'heredoc_template';
    const inserts = listNamedChildren(node).filter(({ type }) => /^template_(?:interpolation|directive)$/.test(type));
    // Neither are directives supported, nor the `~` that strips white space.
    if (inserts.some((insert) => /^%|^\$\{~|~\}$/.test(insert.text))) return this.#readUnsupported([node], place);
    const [start, end] = isHeredoc
      ? [text.indexOf('\n') + 1, text.lastIndexOf('\n') + 1]
      : [text.indexOf('"') + 1, text.lastIndexOf('"')];
    const indentation =
      isHeredoc && text.trimStart().startsWith('<<-') ? matchIndentation(text.slice(start, end)) : undefined;
    const readLiteral = (from: number, to: number): readonly Node[] => {
      // The character before the part shows whether it starts a line.
      const source = text.slice(from - 1, to);
      const literal = (indentation ? source.replaceAll(indentation, '') : source).slice(1);
      return literal === '' ? [] : [scalar(unescapeLiteral(literal, isHeredoc), place)];
    };
    const starts = [start, ...inserts.map(({ endIndex }) => endIndex - startIndex)];
    const parts = starts.flatMap((from, index): readonly Node[] => {
      const insert = inserts[index];
      if (insert === undefined) return readLiteral(from, end);
      const values = listNamedChildren(insert).filter(({ type }) => type === 'expression');
      const to = insert.endIndex - startIndex - insert.text.trimStart().length;
      return [...readLiteral(from, to), ...values.map((value) => this.value(value, depth + 1))];
    });
    if (inserts.length === 0) return parts[0] ?? scalar('', place);
    return createExpression('template', parts, place);
  }

  #placeOf = (node: Parsed): Place => ({ file: this.#file, line: node.startPosition.row + 1 });
}

const unquote = (label: string): string => label.replaceAll(/^"|"$/g, '');

/** Matches the indentation that the lines of a `<<-` heredoc share. Blank lines keep theirs. */
function matchIndentation(text: string): RegExp {
  const widths = [...text.matchAll(/^[ \t]*(?=\S)/gm)].map(([spaces]) => spaces.length);
  const width = widths.reduce((least, each) => Math.min(least, each), widths[0] ?? 0);
  return new RegExp(`(?<=\\n)[ \\t]{${width}}(?![ \\t]*\\n)`, 'g');
}

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

const unescapeLiteral = (text: string, isHeredoc: boolean): string =>
  text.replaceAll(/\$\$\{|%%\{|\\(?:u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}|.)/g, (escape) => {
    const rest = escape.slice(1);
    if (!escape.startsWith('\\')) return rest;
    if (isHeredoc) return escape;
    return rest.length > 1 ? String.fromCodePoint(Number.parseInt(rest.slice(1), 16)) : (escapes[rest] ?? rest);
  });

/** The grammar reads `a ? 1 : b ? 2 : 3` as `(a ? 1 : b) ? 2 : 3`, so the chain is flattened to be grouped anew. */
function listBranches(conditional: Parsed): readonly Parsed[] {
  const reversed: Parsed[] = [];
  for (let chain: Parsed | undefined = conditional; chain !== undefined;) {
    const [condition, ...results]: readonly Parsed[] = listNamedChildren(chain);
    // A conditional in parentheses starts with "(" instead.
    chain = condition?.firstChild?.type === 'conditional' ? condition.firstChild : undefined;
    reversed.push(...results.toReversed(), ...(chain === undefined && condition !== undefined ? [condition] : []));
  }
  return reversed.toReversed();
}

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

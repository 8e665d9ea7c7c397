// Splits a value into its known and unknown parts. They stay the same when a part moves into a variable.
import type { UnknownPart } from '../../model/inputs.ts';
import { listOrigins } from './excerpts.ts';
import type { Node } from './tree.ts';

export type TextPart = string | UnknownPart;

/** Stands for the suffix of a name that Terraform or CloudFormation generates. */
export const generatedSuffix = '…';

/** The placeholders and function calls in a text of Serverless, CloudFormation, Helm or ARM. */
const placeholder = /\$\{[^{}]*\}|\{\{[^{}]*\}\}|(?:parameters|variables)\('[^']*'\)|\b\w+\(/g;

/** The name of a resource, without the directory or file that its id starts with. */
const shortenId = (id: string): string => id.replace(/.*[/#]/, '');

function describeUnknown(root: Node, nameResource: (id: string) => string): UnknownPart {
  const nodes = listOrigins(root);
  const texts = nodes.flatMap((node) => (node.kind === 'scalar' && !node.sources ? String(node.value) : []));
  const terms = nodes.flatMap((node) => {
    if (node.kind === 'expression') return node.operation === 'reference' ? [] : [node.operation, ...node.path];
    if (node.kind === 'mapping') return node.entries.map(({ key }) => key);
    return node.kind === 'unresolved' ? node.variables : node.kind === 'resource' ? nameResource(node.id) : [];
  });
  return {
    expression: [...new Set([...terms, ...texts.flatMap((text) => text.match(placeholder) ?? [])])].join(' '),
    constants: texts.map((text) => text.replaceAll(placeholder, '')),
  };
}

/** Limits the templates within templates, each of which can repeat the one below it. */
const maxDepth = 8;

export function splitText(root: Node, nameResource = shortenId): readonly TextPart[] {
  const refer = (id: string): UnknownPart => ({ expression: nameResource(id), constants: [] });
  const split = (node: Node, depth: number): readonly TextPart[] => {
    if (node.kind === 'resource') return [refer(node.id)];
    // A resource that was interpolated into a string appears in it as `<id>`.
    if (node.kind === 'scalar')
      return String(node.value)
        .split(/<([^<>]+)>/)
        .map((text, index) => (index % 2 === 0 ? text : refer(text)));
    const [first, result, ...operands] = node.kind === 'unresolved' ? (node.sources ?? []) : [];
    const operation = first?.kind === 'expression' ? first.operation : undefined;
    if (operation === 'template' && depth < maxDepth) return operands.flatMap((each) => split(each, depth + 1));
    const target = operation === 'reference' ? result : result === undefined ? first : undefined;
    return target?.kind === 'unresolved' ? split(target, depth) : [describeUnknown(node, nameResource)];
  };
  return joinParts(split(root, 0));
}

/** Joins adjacent known parts. */
export function joinParts(all: readonly TextPart[]): readonly TextPart[] {
  const parts: TextPart[] = [];
  for (const part of all.filter((each) => each !== '')) {
    const last = parts.at(-1);
    if (typeof last === 'string' && typeof part === 'string') parts.splice(-1, 1, last + part);
    else parts.push(part);
  }
  return parts;
}

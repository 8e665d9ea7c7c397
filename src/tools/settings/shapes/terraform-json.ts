// Gives a file in Terraform's JSON syntax the tree that the same configuration has in HCL.
import { createExpression, createObject, markUnsupported } from '../readers/hcl-expressions.ts';
import { entriesOf, itemsOf, mapping, type Node, type Place, scalar, type SettingEntry } from '../tree.ts';

/** How many labels a block has before its arguments. */
export const labelCounts: ReadonlyMap<string, number> = new Map([
  ['resource', 2],
  ['data', 2],
  ['module', 1],
  ['variable', 1],
  ['output', 1],
  ['locals', 0],
]);

export function convertJsonSyntax(root: Node): Node {
  const blocks = listMembers(root).flatMap((entry) => {
    const labels = labelCounts.get(entry.key);
    // The strings in a variable's declaration are not templates.
    return labels === undefined ? [] : listBlocks(entry, labels, entry.key === 'variable' ? (body) => body : readBody);
  });
  return mapping(blocks, root.place);
}

/** Each level of a block can be an object or an array of objects. The key `//` is a comment. */
const listMembers = (node: Node): readonly SettingEntry[] =>
  itemsOf(node)
    .flatMap(entriesOf)
    .filter(({ key }) => key !== '//');

function listBlocks(entry: SettingEntry, labels: number, read: (body: Node) => Node): readonly SettingEntry[] {
  if (labels === 0) return itemsOf(entry.value).map((body) => ({ ...entry, value: read(body) }));
  return listMembers(entry.value)
    .flatMap((member) => listBlocks(member, labels - 1, read))
    .map((block) => ({ ...entry, value: mapping([block], block.place) }));
}

function readBody(body: Node): Node {
  const entries = listMembers(body).flatMap((entry) => {
    if (entry.key === 'dynamic') return listBlocks(entry, 1, readBody);
    return entry.key === 'content' || entry.key === 'lifecycle'
      ? readNested(entry)
      : { ...entry, value: readValue(entry.value) };
  });
  return mapping(entries, body.place);
}

const readNested = (entry: SettingEntry): readonly SettingEntry[] =>
  itemsOf(entry.value).every(({ kind }) => kind === 'mapping')
    ? listBlocks(entry, 0, readBody)
    : [{ ...entry, value: readValue(entry.value) }];

function readValue(node: Node): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map(readValue) };
  if (node.kind === 'scalar') return typeof node.value === 'string' ? readTemplate(node.value, node.place) : node;
  const entries = entriesOf(node).map((entry) => ({ ...entry, value: readValue(entry.value) }));
  const keys = entries.map(({ key, place }) => readTemplate(key, place));
  return createObject(entries, keys, node.place);
}

/** Only plain references, such as `${var.name}`, are read. A string with any other expression is unsupported. */
function readTemplate(text: string, place: Place): Node {
  if (!/[$%]\{/.test(text)) return scalar(text, place);
  const parts = text.split(/(?<!\$)\$\{ *([a-z][\w-]*(?:\.[\w-]+)+) *\}/);
  if (parts.some((part) => /[$%]\{/.test(part))) return markUnsupported(text, place);
  const operands = parts.flatMap((part, index) =>
    index % 2 === 1
      ? createExpression('reference', [], place, part.split('.'))
      : part === ''
        ? []
        : scalar(part, place),
  );
  return createExpression('template', operands, place);
}

// Reads evaluated Terraform values. An `unresolved` node is a value that the files do not determine, and a `resource`
// node is a reference to a resource or to one of its attributes. A function returns undefined where Terraform would
// fail, or where its result is not certain.
import {
  at,
  entriesOf,
  isNull,
  type Node,
  type Place,
  type SettingList,
  type SettingMapping,
  textOf,
  traceUnresolved,
  unresolved,
} from '../tree.ts';
import { mapScalars } from '../variables/defaults.ts';

/** Evaluates a node in the scope of one module. */
export type Resolve = (node: Node) => Node;

/** Whether the files give null, even if a deployment can still set the value. */
export const isUnset = (node: Node): boolean => isNull(node) || (node.kind === 'unresolved' && node.isNull === true);

/** Whether Terraform is known to fail on a value, such as a missing key or an instance of a disabled resource. */
export const isAbsent = (node: Node): boolean =>
  (node.kind === 'unresolved' || node.kind === 'resource') && node.isAbsent === true;

/**
 * Whether a value is unknown. That includes a resource attribute other than an identifier such as its ARN: it gets its
 * value at deployment, and must not be treated as empty.
 */
export const isUnknown = (node: Node): boolean =>
  node.kind === 'unresolved' || (node.kind === 'resource' && node.isAddress !== true) || isOpen(node);

export const isOpen = (node: Node): boolean => node.kind === 'mapping' && node.type === 'open';

export const isCollection = (node: Node | undefined): node is SettingList | SettingMapping =>
  (node?.kind === 'list' || node?.kind === 'mapping') && node.type !== 'json';

export const listValues = (node: Node): readonly Node[] =>
  node.kind === 'list' ? node.items : entriesOf(node).map(({ value }) => value);

/** The order of a set is not computed. */
export const isOrdered = (node: Node): boolean =>
  node.kind !== 'list' || (node.type === 'set' ? node.items.length < 2 : node.type !== 'unordered');

export const unknownValue = (place: Place): Node => unresolved('an expression that only Terraform can evaluate', place);

export const absentValue = (place: Place, why = 'refers to a missing key'): Node => ({
  ...unresolved(why, place),
  isAbsent: true,
});

/** The text of a scalar, unless a template wrote a resource into it as `<id>`. */
export function readKey(node: Node | undefined): string | undefined {
  const text = textOf(node);
  return text === undefined || /<[^<>]+>/.test(text) ? undefined : text;
}

export function toNumber(node: Node | undefined): number | undefined {
  if (node?.kind !== 'scalar') return undefined;
  return typeof node.value === 'number' || /^-?\d+(?:\.\d+)?$/.test(String(node.value))
    ? Number(node.value)
    : undefined;
}

export function toBoolean(node: Node | undefined): boolean | undefined {
  const text = textOf(node);
  return text === 'true' || text === 'false' ? text === 'true' : undefined;
}

/** Terraform prints a number with more digits than a double has, without an exponent, and with the sign of a zero. */
export function toText(node: Node | undefined): string | undefined {
  if (node?.kind !== 'scalar' || typeof node.value !== 'number') return textOf(node);
  return /^-?[\d.]{1,15}$/.test(String(node.value)) && !Object.is(node.value, -0) ? String(node.value) : undefined;
}

/** Makes the values of a block with an unknown condition unresolved. Its references to resources are kept. */
export function makeUncertain(block: Node, condition: Node): Node {
  if (block.kind === 'resource') return { ...block, isAddress: false };
  const uncertain = mapScalars(block, (leaf, path) =>
    // The name of an environment variable is kept, so that its value is reported.
    /^name$/i.test(path.at(-1) ?? '') && /^[A-Z\d]+_[A-Z\d_]+$/.test(textOf(leaf) ?? '')
      ? leaf
      : traceUnresolved(unresolved('depends on a condition that only Terraform can evaluate', leaf.place), [
          condition,
          leaf,
        ]),
  );
  if (uncertain.kind === 'list') return traceUnresolved(unknownValue(block.place), [condition, block]);
  return uncertain.kind === 'mapping' ? { ...uncertain, type: 'open' } : uncertain;
}

/** Moves a value to the place of a reference to it, and records where the value was written. */
function relocate(node: Node, place: Place): Node {
  if (node.kind === 'scalar') return { ...node, place, from: node.from ?? node.place, sources: [node] };
  if (node.kind === 'unresolved') return { ...node, place, sources: [node] };
  return node.kind === 'resource' ? { ...node, place } : node;
}

/**
 * The item at an unknown position. It is known only if the list has one reference and otherwise empty values, as in
 * `concat(aws_sqs_queue.a[*].arn, [""])` with an unknown `count`.
 */
export function findOnlyReference({ items }: SettingList): Node | undefined {
  const filled = items.filter((item) => !isNull(item) && textOf(item) !== '');
  const [only] = filled;
  const isSame = (item: Node): boolean => item.kind === 'resource' && only?.kind === 'resource' && item.id === only.id;
  return filled.every(isSame) ? only : undefined;
}

function pickItem(list: SettingList, key: string, place: Place): Node | undefined {
  if (list.type === 'set') return undefined;
  if (list.type === 'unordered') return findOnlyReference(list);
  if (/^\d+$/.test(key)) return list.items[Number(key)] ?? absentValue(place);
  return /^[a-z_]/i.test(key) ? absentValue(place) : undefined;
}

/** Looks up one key or index. `key` is undefined if it could not be evaluated. */
function pickKey(node: Node, key: string | undefined, place: Place): Node {
  if (node.kind === 'unresolved') return node.isNull === true ? { ...node, isNull: false, isAbsent: true } : node;
  if (node.kind === 'resource') return node.pick?.(key) ?? { ...node, isAddress: false };
  if (key === undefined) return unknownValue(place);
  if (!isCollection(node)) return absentValue(place);
  if (node.kind === 'list') return pickItem(node, key, place) ?? traceUnresolved(unknownValue(place), [node]);
  return at(node, key) ?? (isOpen(node) ? traceUnresolved(unknownValue(place), [node]) : absentValue(place));
}

/** The value that the keys lead to, through maps, lists, resources and modules. */
export const pick = (root: Node, keys: readonly (string | undefined)[], place: Place): Node =>
  relocate(
    keys.reduce((node, key) => pickKey(node, key, place), root),
    place,
  );

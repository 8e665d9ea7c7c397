import { at, entriesOf, type Node, scalar, type SettingEntry } from '../tree.ts';
import { isNull } from './terraform-operations.ts';

/** Adds the attributes that the type of a variable declares as `optional(TYPE, DEFAULT)`, and drops those that it lacks. */
export function fillOptional(value: Node, type: Node | undefined, resolve: (node: Node) => Node): Node {
  if (type?.kind !== 'expression') return value;
  const [inner] = type.operands;
  const fill = (node: Node): Node => fillOptional(node, inner, resolve);
  if (type.operation === 'call optional') return fill(value);
  if (value.kind === 'list') return { ...value, items: value.items.map(fill) };
  if (value.kind !== 'mapping') return value;
  if (type.operation !== 'call object')
    return { ...value, entries: value.entries.map((entry) => ({ ...entry, value: fill(entry.value) })) };
  const defaults = entriesOf(inner).flatMap(({ key, place, value: own }): SettingEntry[] => {
    const given = at(value, key);
    if (own.kind !== 'expression' || own.operation !== 'call optional' || (given && !isNull(given))) return [];
    return [{ key, place, value: resolve(own.operands[1] ?? scalar(null, place)) }];
  });
  const entries = [
    ...value.entries.filter(({ key }) => at(inner, key) && defaults.every((each) => each.key !== key)),
    ...defaults,
  ];
  return {
    ...value,
    entries: entries.map((entry) => ({ ...entry, value: fillOptional(entry.value, at(inner, entry.key), resolve) })),
  };
}

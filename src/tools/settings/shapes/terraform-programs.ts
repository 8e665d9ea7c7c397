// Finds the settings that Terraform passes on to a program, in its environment variables or in an embedded file.
import { configurationKeys } from '../embedded.ts';
import type { SettingsSection, UnreadSetting } from '../section.ts';
import { mentionsSettings } from '../syntax.ts';
import {
  entriesOf,
  listOf,
  mapping,
  type Node,
  type SettingEntry,
  type TextDocument,
  textOf,
  walkMappings,
} from '../tree.ts';
import { hasVariables, readResourceVariables } from './container-variables.ts';
import { makeUncertain, type Resolve } from './terraform-values.ts';

/** Whether the locals or variables of a file hold settings as environment variables, which any resource can use. */
export function sharesVariables({ node }: TextDocument): boolean {
  const values = entriesOf(node).filter(({ key }) => !/^(?:resource|module|job|data|output)$/.test(key));
  return readResourceVariables(mapping(values, node.place), '', (each) => each).length > 0;
}

export const readProgram = ({ key, value }: SettingEntry, resolve: Resolve): readonly SettingsSection[] =>
  readResourceVariables(revealVariables(resolve(value), new Set()), key, (each) => each);

/** Keeps the variables of an unresolved value, such as `merge(var.unset, { A_B = 1 })`, with unresolved values. */
function revealVariables(node: Node, seen: Set<Node>): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map((item) => revealVariables(item, seen)) };
  if (node.kind === 'mapping') {
    const entries = node.entries.map((entry) =>
      /^(?:[Vv]alue|[A-Z\d_]+)$/.test(entry.key) ? entry : { ...entry, value: revealVariables(entry.value, seen) },
    );
    return { ...node, entries };
  }
  if (node.kind !== 'unresolved') return node;
  const sources = (node.sources ?? []).filter((source) => !seen.has(source));
  for (const source of sources) seen.add(source);
  const parts = sources.map((source) => revealVariables(source, seen)).filter(hasVariables);
  const { place } = node;
  return parts.length === 0
    ? node
    : makeUncertain(mapping([{ key: 'parts', place, value: listOf(parts, place) }], place), node);
}

const listLiterals = (node: Node): string =>
  node.kind === 'expression' ? [...node.path, ...node.operands.map(listLiterals)].join(' ') : (textOf(node) ?? '');

/** The embedded files that are not parsed, as only a literal string in HCL is. */
export const listUnreadFiles = ({ node, syntax }: TextDocument): readonly UnreadSetting[] =>
  [...walkMappings(node)].flatMap(([{ entries }, [kind]]) =>
    entries.flatMap(({ key, value, place }) => {
      const isUnparsed = value.kind === 'expression' || (value.kind === 'scalar' && syntax !== 'hcl');
      if (kind !== 'resource' || !isUnparsed || !configurationKeys.test(key)) return [];
      const text = listLiterals(value);
      if (key !== 'server_properties' && !(mentionsSettings(text) && (text.includes('\n') || key.includes('.'))))
        return [];
      const reason =
        'an embedded file is read only if it is a literal string in a .tf file. Set its values in a profile or with --set';
      return { setting: key, place, node: value, reason };
    }),
  );

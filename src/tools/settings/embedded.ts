import { isTemplate } from './shapes/cloudformation.ts';
import { holdsSettings, readSyntax, syntaxOf } from './syntax.ts';
import { mappings, scalar, type SettingEntry, type TextDocument, textOf } from './tree.ts';

/** What holds properties in the languages of clouds, where scripts and policies stand as texts too. */
const ofProperties =
  /^(?:server_properties|properties_file_content|ServerProperties|data|Data)$|\.(?:properties|ya?ml|conf)$/;

/** Files that stand in others, as in a ConfigMap or in the values of a chart; their lines are those of the outer file. */
export async function embeddedDocuments(documents: readonly TextDocument[]): Promise<readonly TextDocument[]> {
  const found: TextDocument[] = [];
  for (const { file, node, syntax: outer } of documents) {
    const only = outer === 'hcl' || isTemplate(node) ? ofProperties : undefined;
    for (const [{ entries }] of mappings(node)) {
      for (const { key, place, value } of entries.flatMap(withAssignments)) {
        if (only?.test(key) === false) continue;
        const text = value.kind === 'scalar' ? String(value.value) : '';
        const syntax = text.includes('\n') && holdsSettings(text) ? syntaxOf(key, text) : undefined;
        if (syntax === undefined) continue;
        const nodes = await readSyntax(syntax, `${'\n'.repeat(place.line)}${text}`, file);
        found.push(...nodes.map((each) => ({ file, syntax, node: each, embedded: key })));
      }
    }
  }
  return found;
}

/** An entry, or the variables of its list that hold a file each, as `FLINK_PROPERTIES=` does for a container. */
function withAssignments(entry: SettingEntry): readonly SettingEntry[] {
  if (entry.value.kind !== 'list') return [entry];
  return entry.value.items.flatMap((item): SettingEntry[] => {
    const [whole, key = ''] = /^([A-Z][A-Z0-9_]*)=(?=\s*\n)/.exec(textOf(item) ?? '') ?? [];
    if (whole === undefined) return [];
    return [{ key, place: item.place, value: scalar((textOf(item) ?? '').slice(whole.length), item.place) }];
  });
}

import { isCloudFormationTemplate } from './shapes/cloudformation.ts';
import { isStandardFile } from './shapes/spring-files.ts';
import { isSpringJson } from './shapes/spring-launch.ts';
import { mentionsSettings, readSyntax, detectSyntax } from './syntax.ts';
import { at, walkMappings, scalar, type SettingEntry, type TextDocument, textOf } from './tree.ts';

/**
 * The keys that can hold an embedded configuration file in Terraform or CloudFormation. Other multi-line strings in
 * those languages can be scripts or policies, and are not parsed.
 */
export const configurationKeys =
  /^(?:server_properties|properties_file_content|ServerProperties|data|Data)$|\.(?:properties|ya?ml|conf)$/;

/** Parses the configuration files that are embedded as strings in other files, such as a ConfigMap or Helm values. */
export async function parseEmbeddedFiles(documents: readonly TextDocument[]): Promise<readonly TextDocument[]> {
  const embeddedFiles: TextDocument[] = [];
  for (const { file, node, syntax: outerSyntax } of documents) {
    const allowedKeys = outerSyntax === 'hcl' || isCloudFormationTemplate(node) ? configurationKeys : undefined;
    const holder = textOf(at(node, 'metadata', 'name'));
    for (const [body] of walkMappings(node)) {
      for (const { key, place, value } of body.entries.flatMap(expandAssignments)) {
        // `SPRING_APPLICATION_JSON` is read with the other variables, because it overrides them.
        const variable = key === 'value' ? (textOf(at(body, 'name')) ?? key) : key;
        if (allowedKeys?.test(key) === false || isSpringJson(variable)) continue;
        const text = value.kind === 'scalar' ? String(value.value) : '';
        const isFile = isStandardFile(key) || (text.includes('\n') && mentionsSettings(text));
        const syntax = isFile ? detectSyntax(key, text) : undefined;
        if (syntax === undefined) continue;
        // The leading newlines make the line numbers match those of the outer file.
        const nodes = await readSyntax(syntax, `${'\n'.repeat(place.line)}${text}`, file);
        embeddedFiles.push(...nodes.map((each) => ({ file, syntax, node: each, embedded: key, holder })));
      }
    }
  }
  return embeddedFiles;
}

/**
 * Returns the entry itself, unless its value is a list. For a list, returns one entry for each item `NAME=` that is
 * followed by a multi-line value, such as the container variable `FLINK_PROPERTIES`.
 */
function expandAssignments(entry: SettingEntry): readonly SettingEntry[] {
  if (entry.value.kind !== 'list') return [entry];
  return entry.value.items.flatMap((item): SettingEntry[] => {
    const [prefix, key = ''] = /^([A-Z][A-Z0-9_]*)=(?=\s*\n)/.exec(textOf(item) ?? '') ?? [];
    if (prefix === undefined) return [];
    return [{ key, place: item.place, value: scalar((textOf(item) ?? '').slice(prefix.length), item.place) }];
  });
}

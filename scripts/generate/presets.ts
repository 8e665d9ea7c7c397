import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { InputError } from '../../src/errors/input-error.ts';
import { FaultList } from '../../src/profile/fault-list.ts';
import { inPreset } from '../../src/profile/provenance.ts';
import { readYaml } from '../../src/profile/yaml-tree.ts';

/** The text and the parsed YAML of every preset. */
export function generatePresets(): string {
  const names = readdirSync('presets')
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => basename(file, '.yaml'));
  const entries = names.toSorted().map((name) => {
    const text = readFileSync(join('presets', `${name}.yaml`), 'utf8');
    const faults = new FaultList();
    const tree = readYaml(text, inPreset(name), faults);
    if (faults.inOrder().length > 0) throw new InputError(faults.inOrder());
    return { name, text, tree };
  });
  return `import type { Tree } from '../profile/tree.ts';

export const presetTexts: ReadonlyMap<string, string> = new Map([
${entries.map(({ name, text }) => `  ['${name}', ${JSON.stringify(text)}],`).join('\n')}
]);

// Functions, so that only the presets in use are allocated. The page leaves them out and parses the texts.
export const presetTrees: ReadonlyMap<string, () => Tree> = new Map<string, () => Tree>([
${entries.map(({ name, tree }) => `  ['${name}', () => (${JSON.stringify(tree)})],`).join('\n')}
]);`;
}

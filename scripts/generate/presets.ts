import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { InputError } from '../../src/errors/input-error.ts';
import { FaultList } from '../../src/profile/fault-list.ts';
import { inPreset } from '../../src/profile/provenance.ts';
import { readYaml } from '../../src/profile/yaml-tree.ts';

/** The texts of the presets and their parsed YAML, as two modules: a plan loads only the trees, and the page only the texts. */
export function generatePresets(): Readonly<Record<'texts' | 'trees', string>> {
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
  const texts = `export const presetTexts: ReadonlyMap<string, string> = new Map([
${entries.map(({ name, text }) => `  ['${name}', ${JSON.stringify(text)}],`).join('\n')}
]);`;
  const trees = `import type { Tree } from '../profile/tree.ts';

// JSON texts, so that only the presets in use are parsed.
export const presetTrees: ReadonlyMap<string, () => Tree> = new Map<string, () => Tree>([
${entries.map(({ name, tree }) => `  ['${name}', () => JSON.parse(${JSON.stringify(JSON.stringify(tree))})],`).join('\n')}
]);`;
  return { texts, trees };
}

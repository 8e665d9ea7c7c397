import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { InputError } from '../../src/errors/input-error.ts';
import { FaultList } from '../../src/profile/fault-list.ts';
import { presetProvenance } from '../../src/profile/provenance.ts';
import { readYaml } from '../../src/profile/yaml-tree.ts';

/** The presets as three modules: `presets` prints the texts, a plan loads the trees, and the page embeds the texts without comments. */
export function generatePresets(): Readonly<Record<'texts' | 'bareTexts' | 'trees', string>> {
  const names = readdirSync('presets')
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => basename(file, '.yaml'));
  const entries = names.toSorted().map((name) => {
    const text = readFileSync(join('presets', `${name}.yaml`), 'utf8');
    const faults = new FaultList();
    const tree = readYaml(text, presetProvenance(name), faults);
    if (faults.inOrder().length > 0) throw new InputError(faults.inOrder());
    // Every value must stay on its line, which its origin names.
    const bare = text.replaceAll(/(?:^| +)#.*$/gm, '');
    if (!isDeepStrictEqual(readYaml(bare, presetProvenance(name), faults), tree))
      throw new Error(`the preset ${name} reads differently without its comments`);
    return { name, text, bare, tree };
  });
  const printTexts = (
    form: 'text' | 'bare',
  ): string => `export const presetTexts: ReadonlyMap<string, string> = new Map([
${entries.map((entry) => `  ['${entry.name}', ${JSON.stringify(entry[form])}],`).join('\n')}
]);`;
  const trees = `import type { Tree } from '../profile/tree.ts';

// JSON texts, so that only the presets in use are parsed.
export const presetTrees: ReadonlyMap<string, () => Tree> = new Map<string, () => Tree>([
${entries.map(({ name, tree }) => `  ['${name}', () => JSON.parse(${JSON.stringify(JSON.stringify(tree))})],`).join('\n')}
]);`;
  return { texts: printTexts('text'), bareTexts: printTexts('bare'), trees };
}

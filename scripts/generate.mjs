// Writes src/generated/, which the CLI, the library, the page and the tests all import. Run from the project root.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { runTypeScript } from './run-typescript.mjs';

const stamp = 'src/generated/.checksum';

/** Covers the generator's inputs and its output, so that an edited or deleted module is generated again. */
function checksum() {
  const hash = createHash('sha256');
  const files = globSync(['src', 'presets', 'prices', 'scripts/generate', 'scripts/build', 'package-lock.json']);
  for (const file of files.toSorted()) hash.update(file).update(readFileSync(file));
  return hash.digest('hex');
}

if (!existsSync(stamp) || readFileSync(stamp, 'utf8') !== checksum()) {
  mkdirSync('src/generated', { recursive: true });
  // The model imports the modules that are generated from it. A copy from an older checkout may no longer load.
  writeFileSync('src/generated/formulas.ts', 'export const formulas = {};\n');
  writeFileSync('src/generated/formula-trees.ts', 'export const formulaTrees = {};\n');
  writeFileSync('src/generated/design-choices.ts', 'export const designChoices = [];\n');
  // The defaults of the systems are checked by the reader of profiles, which imports the systems and libraries.
  writeFileSync('src/generated/systems.ts', 'export const systemRecords = [];\n');
  writeFileSync('src/generated/libraries.ts', 'export const libraries = [];\n');
  await runTypeScript('scripts/generate/model.ts');
  await runTypeScript('scripts/generate/main.ts');
  writeFileSync(stamp, checksum());
}

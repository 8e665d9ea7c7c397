// Writes src/generated/, which the CLI, the library, the page and the tests all import. Run from the project root.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { runTypeScript } from './run-typescript.mjs';

const stamp = 'src/generated/.checksum';
const formulas = 'src/generated/formulas.ts';

/** Covers the generator's inputs and its output, so that an edited or deleted module is generated again. */
function checksum() {
  const hash = createHash('sha256');
  const files = globSync(['src', 'presets', 'prices', 'scripts/generate', 'package-lock.json']);
  for (const file of files.toSorted()) hash.update(file).update(readFileSync(file));
  return hash.digest('hex');
}

if (!existsSync(stamp) || readFileSync(stamp, 'utf8') !== checksum()) {
  mkdirSync('src/generated', { recursive: true });
  // The generator imports the model for its declarations, and the model imports this module.
  // A copy from an older checkout may no longer load.
  writeFileSync(formulas, 'export const slotNames = [], formulas = {};\n');
  await runTypeScript('scripts/generate/main.ts');
  writeFileSync(stamp, checksum());
}

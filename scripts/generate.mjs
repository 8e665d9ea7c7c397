// Writes src/generated/, which the CLI, the library, the page and the tests all import. Run from the project root.
import { readFileSync, writeFileSync } from 'node:fs';
import { runStep } from './build/step.mjs';
import { runTypeScript } from './run-typescript.mjs';

const data = ['src/systems/**/*.yaml', 'presets', 'prices'];
const pageFiles = 'src/generated/page-*';

await runStep('data', [...data, 'src/generated', `!${pageFiles}`], async () => {
  // The model imports the modules that are generated from it. A copy from an older checkout may no longer load.
  writeFileSync('src/generated/formulas.ts', 'export const formulas = {};\n');
  writeFileSync('src/generated/formula-trees.ts', 'export const formulaTrees = {};\n');
  writeFileSync('src/generated/design-choices.ts', 'export const designChoices = [], designNames = [];\n');
  writeFileSync('src/generated/prices.ts', 'export const listPriceFiles = () => [];\n');
  // The defaults of the systems are checked by the reader of profiles, which imports the systems and libraries.
  writeFileSync('src/generated/systems.ts', 'export const systemRecords = new Map();\n');
  writeFileSync('src/generated/libraries.ts', 'export const libraries = [];\n');
  writeFileSync('src/generated/names.ts', 'export const systemNames = [];\n');
  return [...(await runTypeScript('scripts/generate/model.ts')), ...(await runTypeScript('scripts/generate/main.ts'))];
});

// The page also imports the reports, whose changes do not concern the step above.
await runStep('page', [pageFiles], async () => {
  const program = await runTypeScript('scripts/generate/page.ts');
  /** @type {{ imported: string[] }} */
  const { imported } = JSON.parse(readFileSync('src/generated/page-files.json', 'utf8'));
  return [...program, ...imported];
});

// Writes src/generated/, which the CLI, the library, the page and the tests all import. Run from the project root.
import { readFileSync } from 'node:fs';
import { runStep } from './build/step.mjs';
import { runTypeScript } from './run-typescript.mjs';

const data = ['src/systems/**/*.yaml', 'presets', 'prices'];
const pageFiles = 'src/generated/page-*';

await runStep('data', [...data, 'src/generated', `!${pageFiles}`], async () => {
  // Each stage imports only what the earlier ones have written.
  const sources = [];
  for (const stage of ['data', 'model', 'main', 'check'])
    sources.push(...(await runTypeScript(`scripts/generate/${stage}.ts`)));
  return sources;
});

// The page also imports the reports, whose changes do not concern the step above.
await runStep('page', [pageFiles], async () => {
  const program = await runTypeScript('scripts/generate/page.ts');
  /** @type {{ imported: string[] }} */
  const { imported } = JSON.parse(readFileSync('src/generated/page-files.json', 'utf8'));
  return [...program, ...imported];
});

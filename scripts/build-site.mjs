// Usage: node scripts/build-site.mjs [DIRECTORY]
// Writes the calculator and the manual for a static host such as GitHub Pages, by default to dist-site/. Needs the built CLI.
import { runTypeScript } from './run-typescript.mjs';

await runTypeScript('scripts/site/main.ts');

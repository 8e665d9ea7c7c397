import { runTypeScript } from './run-typescript.mjs';

await runTypeScript('scripts/release/main.ts');

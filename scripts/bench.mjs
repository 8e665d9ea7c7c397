import './build.mjs';
import { runTypeScript } from './run-typescript.mjs';

await runTypeScript('scripts/bench/speed/main.ts');

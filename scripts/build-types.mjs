// Builds dist/ with the type declarations of the library.
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import './build.mjs';
import { runStep } from './build/step.mjs';

const tsc = fileURLToPath(new URL('bin/tsc', import.meta.resolve('typescript/package.json')));

await runStep('types', ['src', 'dist/**/*.d.ts'], () => {
  // Every installation runs this, and `npm run check` checks the types.
  execFileSync(process.execPath, [tsc, '-p', 'tsconfig.build.json', '--noCheck'], { stdio: 'inherit' });
});

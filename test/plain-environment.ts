import { configureGlobal } from 'fast-check';
import { byEffort } from './effort.ts';

// Tests must not depend on the terminal. The variables are deleted, because Node warns if both are set, even empty.
for (const name of ['NO_COLOR', 'FORCE_COLOR']) delete process.env[name];

// A property test without its own seed is still reproducible.
configureGlobal({ seed: 1, numRuns: byEffort(25, 100) });

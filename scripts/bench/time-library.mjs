// Usage: node scripts/bench/time-library.mjs FOLDER plan|json
// Prints the CPU time in milliseconds of one warm call of the library that is built in the folder.
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const [folder = '.', task] = process.argv.slice(2);

/** @type {typeof import('../../src/index.ts')} */
const { loadProfile, plan, renderJson } = await import(pathToFileURL(resolve(folder, 'dist/index.js')).href);

const preset = 'payments-ledger';
const profile = loadProfile({ preset });
const call = task === 'json' ? () => renderJson(plan(loadProfile({ preset }))) : () => plan(profile);
const calls = 40;

for (let index = 0; index < calls; index++) call();
const start = process.cpuUsage();
for (let index = 0; index < calls; index++) call();
const { user, system } = process.cpuUsage(start);
console.log((user + system) / 1000 / calls);

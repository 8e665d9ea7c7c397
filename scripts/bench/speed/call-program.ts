// Usage: node call-program.mjs MODULE NAME SCALE ROUND
// Imports the library or the calculator, and calls one of its functions for one service or for ten.
import { pathToFileURL } from 'node:url';
import { editCalculator, libraryCalls } from './calls.ts';
import { drawProfile } from './inputs.ts';

const [file = '', name, scale, round] = process.argv.slice(2);
// The JSON plan has a target of its own, for programs that plan many services.
const count = (name === 'renderJson' ? 5 : 1) * Number(scale);
// Every other pair of services has 40 inputs.
const services = Array.from({ length: count }, (_, at) => drawProfile(at % 4 < 2 ? 1 : 10, 100 * Number(round) + at));
const call = Object.entries(libraryCalls).find(([each]) => each === name)?.[1] ?? editCalculator;
const module: Parameters<typeof editCalculator>[0] & Parameters<typeof libraryCalls.plan>[0] = await import(
  pathToFileURL(file).href
);
await call(module, services)();

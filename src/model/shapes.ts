// The schemas of the results that JSON documents contain as they are, and the fields that schemas are made of.
export { correction, cure } from './results/cure.ts';
export { count, described, flag, number, type Shape, text, texts } from './results/fields.ts';
export {
  checkOutcome,
  flipChange,
  missingInput,
  plannedTable,
  shortWindow,
  unknownCause,
  unknownDelay,
  unusedInput,
} from './results/plan.ts';
export { comparedMachine, growth, instanceChoice, resources } from './results/resources.ts';
export { verdict } from './results/verdict.ts';

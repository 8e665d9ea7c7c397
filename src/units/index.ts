export { printCount, printMeasuredPercent, printPercent } from './count.ts';
export {
  type Estimate,
  estimateDigits,
  isNegligible,
  printEstimate,
  printEstimates,
  printExtreme,
} from './estimate.ts';
export { findClosestMatch, findWord } from './expectation.ts';
export { isBareNumber } from './numeral.ts';
export { parseQuantity } from './parse.ts';
export { printExact, printTogether } from './print-exact.ts';
export { type PrintedQuantity, printInParts, printQuantity, printSignificant, unitOfColumn } from './print.ts';
export type { QuantityProblem } from './unit.ts';
export { isRangeText, suggestRange, parseRange, type QuantityRange } from './range.ts';
export { isSlowRate, rescaleSlowRates, toDaily } from './slow-rate.ts';
export { SECONDS, type Unit } from './unit.ts';
export { isUnit, units } from './expectation.ts';
export { keepRecent } from './keep-recent.ts';

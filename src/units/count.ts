import { printEstimate } from './estimate.ts';

/** A count with its noun, whose plural ends in s: `1 vCPU`, `2 vCPUs`. */
export function printCount(count: number, noun: string): string {
  const number = printEstimate(count, '1');
  return `${number} ${noun}${number === '1' ? '' : 's'}`;
}

/** A utilization or another rough fraction in whole percent. Only none and all print as 0% and 100%. */
export function printPercent(fraction: number): string {
  if (fraction > 0 && fraction < 0.005) return '<1%';
  if (fraction >= 0.995 && fraction < 1) return '>99%';
  return printEstimate(Math.round(fraction * 100) / 100, 'share');
}

/** A measured fraction in percent, with at most one decimal. */
export const printMeasuredPercent = (fraction: number): string => `${Number((100 * fraction).toFixed(1))}%`;

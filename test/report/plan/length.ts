import type { Plan } from '../../../src/model/index.ts';

/** The printed lines at the width of the text, except those of "Saving", which is never cut. */
export const countLines = (text: string): number =>
  text
    .replace(/^Saving .*\n(?: {12}.*\n)*/m, '')
    .trimEnd()
    .split('\n').length;

/** The limits of a summary apply to plans without a problem or a price, because neither is ever cut. */
export const isOrdinary = ({ findings, cost }: Plan): boolean =>
  cost === undefined && findings.every(({ level }) => level === 'info');

/** In lines of 80 columns. Only a very large service on systems with several requirements exceeds the usual limit. */
export const summaryLines = { median: 31, usual: 42, most: 52 };

import type { Plan } from '../../../src/model/index.ts';

/** Whether a summary exceeds 28 lines, or 34 with a price, without its problems and tables, which grow with what is stated. */
export const isTooLong = (summary: string, { cost }: Plan): boolean =>
  summary
    .replaceAll(/^(?:[✗!] |Design\b|Duplicates per day).*(?:\n.+)*\n\n/gm, '')
    .trimEnd()
    .split('\n').length > (cost === undefined ? 28 : 34);

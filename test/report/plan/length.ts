import type { Plan } from '../../../src/model/index.ts';

/**
 * A summary aims at 28 lines, or 34 with a price. Nothing is cut for that, so a service with many stated values may
 * need a quarter more, in addition to its problems.
 */
export const isTooLong = (summary: string, { cost }: Plan): boolean =>
  summary
    .replace(/^[✗!] .*(?:\n.+)*\n\n/m, '')
    .trimEnd()
    .split('\n').length >
  1.25 * (cost === undefined ? 28 : 34);

import type { Plan } from '../../../src/model/index.ts';

/** The lines of a summary as a multiple of its aim, which is 28 lines, or 34 with a price. */
export const compareWithAim = (summary: string, { cost }: Plan): number =>
  summary.trimEnd().split('\n').length / (cost === undefined ? 28 : 34);

/** Every problem is shown, however many there are. */
export const omitProblems = (summary: string): string => summary.replace(/^[✗!] .*(?:\n.+)*\n\n/m, '');

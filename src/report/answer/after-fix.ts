import { adviseInterval, type Plan, planCorrected } from '../../model/index.ts';
import { joinSentences, plainText } from '../content.ts';
import { omitUndefined } from '../template.ts';
import type { LabelledLine } from './parts.ts';

const printLine = (line: LabelledLine | undefined): string | undefined => line?.sentences.map(plainText).join();

/**
 * A line of the advised plan, which says that it follows the fixes if they make a difference. It then becomes one
 * paragraph, so that the words apply to all of its sentences.
 */
export function markFixed(
  stated: Plan,
  advised: Plan,
  describe: (plan: Plan) => LabelledLine | undefined,
): LabelledLine | undefined {
  const [line, fixed] = [describe(advised), planCorrected(stated)];
  if (line === undefined || fixed === undefined) return line;
  if (printLine(fixed === advised ? line : describe(fixed)) === printLine(describe(stated))) return line;
  return { ...line, sentences: [joinSentences(['With the fix:', ...line.sentences])] };
}

/** What the advised plan adds to the stated one. */
export const nameChanges = (stated: Plan): string =>
  omitUndefined([stated.corrected && 'the fix', adviseInterval(stated) && 'hourly partitions']).join(' and ');

/** A title that says how the plan below it differs from the stated one. */
export const qualifyTitle = (title: string, stated: Plan, plan: Plan): string =>
  plan === stated ? title : `${title}, with ${nameChanges(stated)}`;

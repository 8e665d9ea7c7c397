import { adviseInterval, type Plan, planCorrected } from '../../model/index.ts';
import { joinSentences, plainText } from '../content.ts';
import { omitUndefined } from '../template.ts';
import type { LabelledLine } from './parts.ts';

const printLine = (line: LabelledLine | undefined): string | undefined => line?.sentences.map(plainText).join();

/**
 * Returns the summary line that `describe` writes for the advised plan (the plan of what to build). If the fixes change
 * the line, it gets the prefix "With the fix:" and is joined into one paragraph, so that the prefix covers every
 * sentence.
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

/** Names what the advised plan changes in the user's plan: "the fix", "hourly partitions", or both. */
export const nameChanges = (stated: Plan): string =>
  omitUndefined([stated.corrected && 'the fix', adviseInterval(stated) && 'hourly partitions']).join(' and ');

/** A title that says how the plan below it differs from the stated one. */
export const qualifyTitle = (title: string, stated: Plan, plan: Plan): string =>
  plan === stated ? title : `${title}, with ${nameChanges(stated)}`;

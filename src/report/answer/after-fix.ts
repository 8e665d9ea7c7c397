import { joinSentences, plainText } from '../content.ts';
import type { LabelledLine } from './parts.ts';

const printLine = (line: LabelledLine | undefined): string | undefined => line?.sentences.map(plainText).join();

/**
 * Says that a line describes the plan after its fixes, if that makes a difference. It becomes one paragraph, so that
 * the words apply to all of its sentences.
 * @param before the same line for the plan as stated
 */
export function markFixed(line: LabelledLine | undefined, before: LabelledLine | undefined): LabelledLine | undefined {
  if (line === undefined || printLine(line) === printLine(before)) return line;
  return { ...line, sentences: [joinSentences(['With the fix:', ...line.sentences])] };
}

import type { Plan } from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { listWatched } from '../sections/watch.ts';

/** What is left of 80 columns after the label. */
const mostCharacters = 67;

/** As many alert thresholds as fit on one line. */
export function summarizeWatch(plan: Plan): readonly Text[] {
  const limits = listWatched(plan);
  const line = limits
    .map((_, at) => `${limits.slice(0, at + 1).join('; ')}.`)
    .findLast(({ length }) => length <= mostCharacters);
  return line === undefined ? [] : [sentenceCase(line)];
}

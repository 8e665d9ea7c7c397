import type { Plan } from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { listWatched } from '../sections/watch.ts';

/** The main alert thresholds. */
export function summarizeWatch(plan: Plan): readonly Text[] {
  const limits = listWatched(plan);
  return limits.length === 0 ? [] : [sentenceCase(`${limits.join('; ')}.`)];
}

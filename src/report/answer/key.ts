import { adviseKey, type DesignVerdict, type Plan } from '../../model/index.ts';
import type { Text } from '../content.ts';
import { present } from '../template.ts';
import { labelLine, type LabelledLine } from './parts.ts';

const needsKey = ({ conditions }: DesignVerdict): boolean =>
  conditions.some(({ id, input }) => input === 'practices.key' || id === 'effect-has-a-key');

/** Which id to deduplicate by, if the design has keys. */
export function summarizeKey(
  { profile }: Plan,
  design: DesignVerdict | undefined,
  saving?: Text,
): LabelledLine | undefined {
  const { use, avoid } = adviseKey(profile);
  return labelLine('note', 'Key', design !== undefined && needsKey(design) ? present([use, avoid, saving]) : []);
}

import {
  canLoseKeysInFailover,
  designOf,
  type DesignVerdict,
  hasSeparateKeys,
  hasTable,
  ignoresDuplicates,
  type Plan,
  storeName,
  storeOf,
} from '../../model/index.ts';
import { readOptionalChoice } from '../../model/inputs.ts';
import { type Inline, joinSentences, type Text } from '../content.ts';
import { omitUndefined } from '../template.ts';

const countPerDay = (opening: string, value: number): readonly Inline[] | undefined =>
  value > 0 ? [opening, { value, unit: 'msg/day' }, '.'] : undefined;

/** What a design leaves by construction, as a condition, with the messages per day that it loses or lets through. */
export function describeResidual(plan: Plan, { key, figures, guarantee }: DesignVerdict): Text | undefined {
  const { profile } = plan;
  const design = designOf({ key });
  // Its headline says that it covers nothing.
  if (ignoresDuplicates(design)) return undefined;
  const read = (metric: string | undefined): number => plan.figures.get(metric ?? '')?.value ?? 0;
  const hasClaims = hasTable(design, 'claims');
  const repeated = Math.max(read(figures.hop2Left), hasClaims ? read('claim.repeatedPerDay') : 0);
  const retried = hasClaims ? Math.min(repeated, read('claim.retriedPerDay')) : 0;
  const [missed, lost] = [read(figures.hop1Left) + repeated - retried, read(figures.lost)];
  // If a design removes nothing, the duplicates of the plan are its count.
  const isCounted = lost > 0 || missed !== read('duplicates.total') || hasClaims;
  const hasFailover = hasClaims && storeOf(profile).medium === 'memory' && canLoseKeysInFailover(profile);
  const effect = readOptionalChoice(profile, 'effect.kind') === 'external-call' ? 'call' : 'write';
  const isCertain = lost === 0 && guarantee !== 'separate-store';
  const sentences = omitUndefined<Text>([
    hasClaims
      ? `You accept that a crash${hasFailover ? ', a failover' : ''} or a timeout can repeat the ${effect}.`
      : undefined,
    hasSeparateKeys(profile, design)
      ? `You accept that a crash can lose or repeat a message, because ${storeName(profile)} cannot join the effect's transaction.`
      : undefined,
    guarantee === 'partial' ? 'You accept that a message which is published twice is applied twice.' : undefined,
    countPerDay(
      isCertain ? 'Applied twice: ' : `At risk${hasFailover ? ' without a failover' : ''}: up to `,
      isCounted ? missed + lost : 0,
    ),
    countPerDay('A handler that fails is retried, which repeats any effect that it already had: up to ', retried),
  ]);
  return sentences.length === 0 ? undefined : joinSentences(sentences);
}

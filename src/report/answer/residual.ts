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
  nameEffect,
  type Design,
  findLaterCall,
  hasSecondEffect,
  repeatsLaterCall,
} from '../../model/index.ts';
import { type Profile } from '../../model/inputs.ts';
import { type Inline, joinSentences, type Text } from '../content.ts';
import { omitUndefined } from '../template.ts';

const countPerDay = (opening: string, value: number): readonly Inline[] | undefined =>
  value > 0 ? [opening, { value, unit: 'msg/day' }, '.'] : undefined;

/** For the headline of a handler with two effects: that its call or publish can still be repeated, if that is so. */
export function describeRepeat(profile: Profile, design: Design): string | undefined {
  if (!repeatsLaterCall(profile) && !(hasSecondEffect(profile) && hasTable(design, 'claims'))) return undefined;
  const call = findLaterCall(profile) ?? nameEffect(profile);
  const remedy = call === 'publish' ? ', so its consumers must deduplicate' : '';
  return `A crash or a timeout can repeat the ${call}${remedy}.`;
}

/**
 * Describes the risk that remains even if a design works as intended ("You accept that …"), with the number of messages
 * per day that are lost or applied twice.
 */
export function describeResidual(plan: Plan, { key, figures, guarantee }: DesignVerdict): Text | undefined {
  const { profile } = plan;
  const design = designOf({ key });
  // The headline of a design without dedup already says that it removes no duplicates.
  if (ignoresDuplicates(design)) return undefined;
  const read = (metric: string | undefined): number => plan.figures.get(metric ?? '')?.value ?? 0;
  const hasClaims = hasTable(design, 'claims');
  const repeated = Math.max(read(figures.hop2Left), hasClaims ? read('claim.repeatedPerDay') : 0);
  const retried = hasClaims ? Math.min(repeated, read('claim.retriedPerDay')) : 0;
  const [missed, lost] = [read(figures.hop1Left) + repeated - retried, read(figures.lost)];
  // Omit a count that would only repeat the plan's total of duplicates, as it does if the design removes none.
  const isCounted = lost > 0 || missed !== read('duplicates.total') || hasClaims;
  const hasFailover = hasClaims && storeOf(profile).medium === 'memory' && canLoseKeysInFailover(profile);
  const effect = nameEffect(profile);
  const isCertain = lost === 0 && guarantee !== 'separate-store';
  const sentences = omitUndefined<Text>([
    hasClaims && describeRepeat(profile, design) === undefined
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

import {
  canLoseKeysInFailover,
  type Design,
  findLaterCall,
  findResources,
  hasDedupTable,
  scriptsOffsets,
  hasSeparateKeys,
  hasTable,
  ignoresDuplicates,
  losesWritesInFailover,
  nameEffect,
  type Plan,
  repeatsLaterCall,
  storeName,
  storeOf,
} from '../../model/index.ts';
import { namePartition } from '../../model/inputs.ts';
import { type Inline, joinSentences, type Text } from '../content.ts';
import { omitUndefined } from '../template.ts';

const countPerDay = (opening: string, value: number): readonly Inline[] | undefined =>
  value > 0 ? [opening, { value, unit: 'msg/day' }, '.'] : undefined;

/**
 * Describes the risk that remains even if a design works as intended, with the number of messages per day that are lost
 * or applied twice. The headline of the summary carries it.
 */
export function describeResidual(plan: Plan, design: Design): Text | undefined {
  const { profile } = plan;
  const verdict = plan.designs.find(({ key }) => key === design.key);
  // The name of a design without dedup already says that it removes no duplicates.
  if (verdict === undefined || ignoresDuplicates(design)) return undefined;
  const { figures, guarantee } = verdict;
  const read = (metric: string | undefined): number => plan.figures.get(metric ?? '')?.value ?? 0;
  const hasClaims = hasTable(design, 'claims');
  const repeated = Math.max(read(figures.hop2Left), hasClaims ? read('claim.repeatedPerDay') : 0);
  const retried = hasClaims ? Math.min(repeated, read('claim.retriedPerDay')) : 0;
  const [missed, lost] = [read(figures.hop1Left) + repeated - retried, read(figures.lost)];
  // Omit a count that would only repeat the plan's total of duplicates, as it does if the design removes none.
  const isCounted = lost > 0 || missed !== read('duplicates.total') || hasClaims;
  const hasFailover = hasClaims && storeOf(profile).medium === 'memory' && canLoseKeysInFailover(profile);
  const effect = findLaterCall(profile) ?? nameEffect(profile);
  const remedy = effect === 'publish' ? ', so its consumers must deduplicate' : '';
  const isCertain = lost === 0 && guarantee !== 'separate-store';
  const sentences = omitUndefined<Text>([
    hasClaims || repeatsLaterCall(profile)
      ? `A crash${hasFailover ? ', a failover' : ''} or a timeout can repeat the ${effect}${remedy}.`
      : undefined,
    hasSeparateKeys(profile, design)
      ? `A crash can lose or repeat a message, because ${storeName(profile)} cannot join the effect's transaction.`
      : undefined,
    losesWritesInFailover(profile)
      ? 'A crash or failover of Redis can lose recent writes, whose messages are already acknowledged. Use MemoryDB, unless the source can send them again.'
      : undefined,
    guarantee === 'partial' ? 'A message that is published twice is applied twice.' : undefined,
    guarantee === 'reconciled'
      ? `A duplicate ${design.tables.length > 0 ? "that outlasts the provider's key " : ''}can repeat the ${effect}.`
      : undefined,
    countPerDay(
      isCertain ? 'Applied twice: ' : `At risk${hasFailover ? ' without a failover' : ''}: up to `,
      isCounted ? missed + lost : 0,
    ),
    countPerDay('A handler that fails is retried, which repeats any effect that it already had: up to ', retried),
  ]);
  return sentences.length === 0 ? undefined : joinSentences(sentences);
}

/** The shards of a design whose scripts run on one shard each, because they decide how the user names all keys. */
export function describeScriptShards(plan: Plan, design: Design): Text | undefined {
  const { shards = 1 } = findResources(plan, design) ?? {};
  if (shards === 1 || !scriptsOffsets(plan.profile, design)) return undefined;
  const partition = namePartition(plan.profile) === 'shard' ? 'stream shard' : 'partition';
  const resends = hasDedupTable(design) ? `, and a resend must reach the same ${partition}` : '';
  return `Its ${shards} Redis shards need at least as many ${partition}s. All keys of a ${partition} need one hash tag${resends}.`;
}

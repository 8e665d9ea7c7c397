import { printEstimate } from '../../units/index.ts';
import { nameChoice } from '../designs/choices.ts';
import type { DesignContext } from '../designs/design.ts';
import { designs, hasDedupTable } from '../designs/index.ts';
import { choice, readOptionalChoice } from '../inputs/profile.ts';
import type { DesignChoice } from '../recommend/choice.ts';
import type { RuleResult } from './rule.ts';

/**
 * A fix and its advice for switching from the selected design to the recommended one. The fix sets `design`, and any
 * other input that is needed to select all parts of the recommended design.
 */
export function proposeRecommended(
  context: DesignContext,
  choices: Pick<DesignChoice, 'recommended' | 'selected'>,
): Required<Pick<RuleResult, 'fix' | 'advice'>> {
  const { fix, advice } = proposeParts(context, choices);
  const input = 'practices.streamsGuarantee';
  return choices.recommended.id === 'broker-transactions' &&
    readOptionalChoice(context.profile, input) === 'at-least-once'
    ? {
        fix: { ...fix, [input]: 'exactly-once' },
        advice: `${advice} Enable exactly-once processing (exactly_once_v2 in Kafka Streams).`,
      }
    : { fix, advice };
}

function proposeParts(
  { profile, value }: DesignContext,
  { recommended, selected }: Pick<DesignChoice, 'recommended' | 'selected'>,
): Required<Pick<RuleResult, 'fix' | 'advice'>> {
  const design = nameChoice(recommended) ?? recommended.id;
  const advice = `Use the recommended design: ${recommended.name}.`;
  if (recommended === designs.idempotentUpsert && choice(profile, 'effect.kind') === 'relative')
    return { fix: { design, 'effect.kind': 'append' }, advice };
  const window = hasDedupTable(recommended) ? value('narrowCheck.window') : undefined;
  const isStateStore = recommended.tables.length === 0;
  // One value of `design`, such as `stored-offsets`, covers the variants with and without dedup keys. If the user has
  // already set that value, or the keys go in a stream processor's state store, the fix also sets their window, which
  // selects the variant with keys.
  if (window === undefined || (!isStateStore && readOptionalChoice(profile, 'design') !== design))
    return { fix: { design }, advice };
  const keys = `Keep dedup keys in a ${isStateStore ? 'state store' : 'table'} for ${printEstimate(window, 's')}, and skip a record whose key is there.`;
  return selected.id === recommended.id
    ? { fix: { 'inbox.shortWindow.length': window }, advice: keys }
    : { fix: { design, 'inbox.shortWindow.length': window }, advice: `${advice} ${keys}` };
}

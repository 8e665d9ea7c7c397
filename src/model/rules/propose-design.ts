import { printEstimate } from '../../units/index.ts';
import { nameChoice } from '../designs/choices.ts';
import type { DesignContext } from '../designs/design.ts';
import { designs, hasDedupTable } from '../designs/index.ts';
import { choice, readOptionalChoice } from '../inputs/profile.ts';
import type { DesignChoice } from '../recommend/choice.ts';
import type { RuleResult } from './rule.ts';

/** The values that state the recommended design with all of its parts, in place of the selected one. */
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
  // These names also stand for a design without keys, so only a window says that there are some.
  if (window === undefined || (!isStateStore && readOptionalChoice(profile, 'design') !== design))
    return { fix: { design }, advice };
  const keys = `Keep dedup keys in a ${isStateStore ? 'state store' : 'table'} for ${printEstimate(window, 's')}, and skip a record whose key is there.`;
  return selected.id === recommended.id
    ? { fix: { 'inbox.shortWindow.length': window }, advice: keys }
    : { fix: { design, 'inbox.shortWindow.length': window }, advice: `${advice} ${keys}` };
}

import { designOf, measureTables, needsConsumer, outboxTable, type Plan } from '../../model/index.ts';
import { isStated, type Profile } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { printHeadline } from '../headline.ts';
import type { Statement } from './parts.ts';

/**
 * Inputs that are also valid for a producer alone. A user who states one has chosen what to plan, and needs no hint.
 */
const ofConsumer: ReadonlySet<string> = new Set(['effect.kind', 'inbox.store', 'library']);

function hasOnlyOutbox(profile: Profile): boolean {
  const stated = [...profile.inputs.keys()].filter((path) => isStated(profile, path));
  return (
    stated.some((path) => path.startsWith('outbox.')) &&
    !stated.some((path) => needsConsumer(path) || ofConsumer.has(path))
  );
}

/**
 * A hint that precedes the recommendation if the profile describes only an outbox. It gives the size of the outbox, and
 * says that the rest of the plan assumes a consumer.
 */
export function stateLoneOutbox(plan: Plan): Statement | undefined {
  if (!hasOnlyOutbox(plan.profile)) return undefined;
  const { rows, size } = measureTables(plan, designOf(plan.selected), [outboxTable]);
  const footprint: Text =
    rows && size && !size.grows
      ? ['The outbox holds ', printHeadline(rows), ' and takes ', printHeadline(size), '.'].flat()
      : 'This profile describes only an outbox.';
  const advice: Text = [
    ' To plan it alone, add ',
    { code: '--effect none' },
    '. The rest of this plan assumes a consumer of its events.',
  ];
  return { kind: 'statement', topic: 'design', mark: '→', sentences: [[footprint, advice].flat()] };
}

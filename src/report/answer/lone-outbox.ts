import { designOf, measureTables, needsConsumer, outboxTable, type Plan } from '../../model/index.ts';
import { isStated, type Profile } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { printHeadline } from '../headline.ts';
import type { Statement } from './parts.ts';

/** A producer can have these too, but whoever states one has said what to plan. */
const ofConsumer: ReadonlySet<string> = new Set(['effect.kind', 'inbox.store', 'library']);

function hasOnlyOutbox(profile: Profile): boolean {
  const stated = [...profile.inputs.keys()].filter((path) => isStated(profile, path));
  return (
    stated.some((path) => path.startsWith('outbox.')) &&
    !stated.some((path) => needsConsumer(path) || ofConsumer.has(path))
  );
}

/** Precedes the recommendation if a profile describes only an outbox. The plan assumes a consumer, which the user did not ask about. */
export function stateLoneOutbox(plan: Plan): Statement | undefined {
  if (!hasOnlyOutbox(plan.profile)) return undefined;
  const { rows, size } = measureTables(plan, designOf(plan.assessment), [outboxTable]);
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

import type { Figure } from '../formula/figure.ts';
import type { Profile } from '../inputs/profile.ts';
import { needsConsumer } from '../recommend/producer.ts';
import type { UnusedInput } from '../results/plan.ts';

const ofProducer = /^(?:traffic|outbox|broker|observed|design\.outboxAlone)\.|^duplicates\.(?!hop2)/;

/** The metrics of a producer alone, and those that they are computed from. */
export function selectProducerFigures(all: ReadonlyMap<string, Figure>): Map<string, Figure> {
  const kept = new Set([...all.keys()].filter((id) => ofProducer.test(id)));
  for (const id of kept) for (const read of all.get(id)?.reads ?? []) kept.add(read);
  return new Map([...all].filter(([id]) => kept.has(id)));
}

/** What the user stated and the plan of a producer alone leaves out. */
export const listDroppedInputs = (stated: Profile, planned: Profile): readonly UnusedInput[] =>
  [...stated.inputs.values()]
    .filter(
      ({ path, value, origin }) =>
        ['flag', 'file', 'program'].includes(origin.kind) && planned.inputs.get<string>(path)?.value !== value,
    )
    .map(({ path }) => ({
      input: path,
      reason:
        path === 'inbox.window'
          ? 'the outbox uses outbox.rowRetention'
          : needsConsumer(path)
            ? 'there is no consumer'
            : 'the outbox is in another store',
    }));

import { publishesOnly, usesOutbox } from '../delivery/relay.ts';
import type { ChoiceWord } from '../inputs/index.ts';
import { choice, readOptionalChoice, type Profile } from '../inputs/profile.ts';
import type { DesignVerdict, NamedDesign, Plan } from '../results/plan.ts';
import type { Design, DesignContext } from './design.ts';
import { designs } from './index.ts';
import { simplestFirst } from './simplicity.ts';

/** The designs that a value of `design` or `practices.reliesOn` can stand for, the simplest first. */
export function listDesignsNamed(name: string): readonly Design[] {
  if (name === 'nothing') return [designs.atLeastOnce];
  if (name === 'stored-offsets-only') return [designs.storedPosition, designs.sinkPosition];
  // Designs are matched by `id`, which their variants share, except in the next two cases. The design "idempotency key
  // + reconciliation" has the id at-least-once, but must be selected by the names of the idempotency key instead.
  if (name === 'external-idempotency-key') return listDesignsNamed('provider-key');
  if (name === 'at-least-once') return simplestFirst.filter(({ id, choices }) => id === name && choices === undefined);
  return simplestFirst.filter(({ id, choices = [] }) => id === name || choices.includes(name));
}

/** The value of the `design` input that selects a design. Undefined for the design of a service with no consumer. */
export function nameChoice(design: Design, stated?: string): string | undefined {
  const { id, choices = [] } = design;
  return design === designs.outboxAlone ? undefined : (choices.find((each) => each === stated) ?? choices[0] ?? id);
}

/** The dedup mechanism that the team relies on, from `design` or else from `practices.reliesOn`. */
export function reliesOn(profile: Profile): ChoiceWord<'practices.reliesOn'> | undefined {
  const design = readOptionalChoice(profile, 'design');
  if (design === undefined) return readOptionalChoice(profile, 'practices.reliesOn');
  const family = listDesignsNamed(design)[0]?.id;
  if (family === 'at-least-once' || family === 'at-most-once' || family === 'natural-idempotence') return undefined;
  return family === 'external-idempotency-key' ? 'provider-key' : family;
}

/** Whether a design is worth listing for this profile. */
export const isCandidate = (context: DesignContext, design: Design): boolean =>
  publishesOnly(context.profile) === (design === designs.outboxAlone) && (design.combinesWhen?.(context) ?? true);

/** A design with the parts that this profile adds to it. */
export function nameDesign(profile: Profile, { key, id, parts, name }: Design): NamedDesign {
  const needsOutbox = id === 'keyed-inbox' && usesOutbox(profile) && !parts.includes('outbox');
  const needsVersions =
    id === 'natural-idempotence' &&
    choice(profile, 'effect.kind') === 'absolute' &&
    choice(profile, 'source.order') === 'required';
  return {
    key,
    design: id,
    parts: [...(needsOutbox ? ['outbox'] : []), ...(needsVersions ? ['versions'] : []), ...parts],
    name,
  };
}

/**
 * The name of a design, followed by the parts that `nameDesign` added, as in "… + outbox". A saved plan has no `key`
 * with which to look up the design's own parts, so a part is appended unless the name already contains it.
 */
export const nameWithParts = ({ name, parts }: Pick<NamedDesign, 'name' | 'parts'>): string =>
  [name, ...parts.filter((part) => (part === 'outbox' || part === 'versions') && !name.includes(part))].join(' + ');

/**
 * Returns the same design without the outbox, if the plan lists one. Designs are compared without it, because the
 * producer has its outbox whichever design the consumer uses.
 */
export function omitOutbox(plan: Plan, design: DesignVerdict): DesignVerdict {
  const parts = design.parts.filter((part) => part !== 'outbox');
  if (parts.length === design.parts.length) return design;
  return plan.designs.find((other) => other.id === design.id && other.parts.join() === parts.join()) ?? design;
}

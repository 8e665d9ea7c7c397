import { publishesOnly, usesOutbox } from '../delivery/relay.ts';
import { designNames } from '../inputs/design.ts';
import type { ChoiceWord } from '../inputs/index.ts';
import { choice, readOptionalChoice, type Profile } from '../inputs/profile.ts';
import type { DesignName, NamedDesign } from '../results/named-design.ts';
import type { DesignVerdict, Plan } from '../results/plan.ts';
import { consumerOutboxTable } from '../tables/consumer-outbox.ts';
import { type Design, type DesignContext, listConsumerOutbox } from './design.ts';
import { designOf, designs } from './index.ts';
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

/**
 * The value of `--design` that selects a design. Undefined for the design of a service with no consumer.
 * @param preferred the name to use if several select the design
 */
export function nameChoice(design: Design, preferred = ''): DesignName | undefined {
  if (design === designs.outboxAlone) return undefined;
  const { id, choices = [] } = design;
  const isPreferred = choices.includes(preferred) && listDesignsNamed(preferred).includes(design);
  const name = isPreferred ? preferred : (choices[0] ?? id);
  return designNames.find((each) => each === name);
}

/** For a design that is neither stated nor recommended, where `stored-offsets` could add a dedup table. */
export const nameRival = (design: Design): DesignName | undefined => nameChoice(design, 'stored-offsets-only');

/** The value of `--design` for the design that a profile selects. */
export const nameSelected = (profile: Profile, design: Design): DesignName | undefined =>
  nameChoice(design, readOptionalChoice(profile, 'design'));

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

/** What the name of a design ends with if the consumer has an outbox of its own. */
export const outboxSuffix = ` + ${consumerOutboxTable.label}`;

/** A design with the parts that this profile adds to it. */
export function nameDesign(profile: Profile, design: Design, choiceName = nameChoice(design)): NamedDesign {
  const { key, id, parts, name } = design;
  const needsOutbox = id === 'keyed-inbox' && usesOutbox(profile) && !parts.includes('outbox');
  const needsVersions =
    id === 'natural-idempotence' &&
    choice(profile, 'effect.kind') === 'absolute' &&
    choice(profile, 'source.order') === 'required';
  const hasOwnOutbox = listConsumerOutbox(profile, design).length > 0;
  return {
    key,
    design: choiceName ?? null,
    parts: [
      ...(needsOutbox ? ['outbox'] : []),
      ...(needsVersions ? ['versions'] : []),
      ...parts,
      ...(hasOwnOutbox ? ['consumer-outbox'] : []),
    ],
    name: hasOwnOutbox ? name + outboxSuffix : name,
  };
}

/**
 * The name of a design, followed by the parts that `nameDesign` added, as in "… + outbox". A saved plan has no `key`
 * with which to look up the design's own parts, so a part is appended unless the name already contains it.
 */
export const nameWithParts = ({ name, parts }: Pick<NamedDesign, 'name' | 'parts'>): string =>
  [
    name,
    ...parts.filter(
      (part) => (part === 'outbox' || part === 'versions') && !name.replace(outboxSuffix, '').includes(part),
    ),
  ].join(' + ');

/**
 * Returns the same design without the outbox, if the plan lists one. Designs are compared without it, because the
 * producer has its outbox whichever design the consumer uses.
 */
export function omitOutbox(plan: Plan, design: DesignVerdict): DesignVerdict {
  const own = designOf(design);
  const parts = own.parts.filter((part) => part !== 'outbox').join();
  const isSame = (other: Design): boolean => other.id === own.id && other.parts.join() === parts;
  return own.parts.includes('outbox') ? (plan.designs.find((other) => isSame(designOf(other))) ?? design) : design;
}

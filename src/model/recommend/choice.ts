import { designFamilies } from '../designs/choices.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { type KeyTable, keyTableOf } from '../designs/key-table.ts';
import type { DesignReview } from '../results/plan.ts';
import { chosen, type Profile } from '../inputs/profile.ts';
import { rowsLeaveBy } from '../stores/index.ts';
import { simplestFirst } from './candidates.ts';
import { decide } from './decide.ts';

/** The user's own design, and the input that names it. */
export interface StatedDesign {
  readonly design: Design;
  readonly input: DesignReview['input'];
}

/** The designs that a plan is about. */
export interface DesignChoice {
  readonly recommended: Design;
  readonly stated: StatedDesign | undefined;
}

export function chooseDesigns(context: DesignContext): DesignChoice {
  const recommended = decide(context);
  return { recommended, stated: namedDesign(context) ?? describedInbox(context, recommended) };
}

/** The design that the user asks for. `practices.reliesOn` describes what runs today, which is not such a request. */
export const requestedDesign = (
  context: DesignContext,
  { recommended, stated }: DesignChoice,
): StatedDesign | undefined => (stated?.input === 'practices.reliesOn' ? describedInbox(context, recommended) : stated);

export const designToBuild = (context: DesignContext, choice: DesignChoice): Design =>
  requestedDesign(context, choice)?.design ?? choice.recommended;

const bestInbox = (context: DesignContext, ...tables: readonly KeyTable[]): Design =>
  decide(
    context,
    simplestFirst.filter((design) => tables.some((table) => table === keyTableOf(design))),
  );

/** The inbox with the cleanup method of the profile: the one that the `inbox.*` figures describe. */
export function configuredInbox(context: DesignContext): Design {
  const cleanup = rowsLeaveBy(context.profile);
  if (cleanup === 'drop-partitions') return bestInbox(context, 'partitioned');
  return cleanup === 'ttl' ? designs.keyedInboxExpiring : designs.keyedInbox;
}

/** Whether the cleanup method comes from the user or a framework, not from a preset. */
export function statesCleanup({ inputs }: Profile): boolean {
  const origin = inputs.get('inbox.retention.kind')?.origin.kind ?? 'default';
  return origin !== 'default' && origin !== 'preset';
}

/** An id that names a family of designs stands for its best member. */
function namedDesign(context: DesignContext): StatedDesign | undefined {
  const { profile } = context;
  const input = profile.inputs.has('design') ? 'design' : 'practices.reliesOn';
  const id = chosen(profile, input);
  if (id === undefined) return undefined;
  if (id === 'nothing') return { input, design: designs.atLeastOnce };
  if (id === 'stored-offsets-only') return { input, design: designs.storedPosition };
  if (id === 'inbox-table') return { input, design: bestInbox(context, 'plain', 'expiring') };
  if (id === 'time-partitioned-inbox') return { input, design: bestInbox(context, 'partitioned') };
  if (id === 'keyed-inbox' && statesCleanup(profile)) return { input, design: configuredInbox(context) };
  const family = simplestFirst.filter((design) => design.id === designFamilies[id]);
  return { input, design: decide(context, family) };
}

/** A profile that sets a cleanup method or describes a delete job has already chosen the layout of its inbox. */
function describedInbox(context: DesignContext, recommended: Design): StatedDesign | undefined {
  const isDescribed = statesCleanup(context.profile) || context.value('cleanup.ceiling') !== undefined;
  if (recommended.id !== 'keyed-inbox' || !isDescribed) return undefined;
  const design = configuredInbox(context);
  return design === recommended ? undefined : { design, input: 'inbox.retention.kind' };
}

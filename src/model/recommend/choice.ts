import { usesOneBroker } from '../delivery/effects.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { isCandidate, listDesignsNamed } from '../designs/choices.ts';
import { simplestFirst } from '../designs/simplicity.ts';
import { type Design, type DesignContext, hasTable, isPossible } from '../designs/design.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import { readOptionalChoice, findOwningLibrary, isStated, isUserEntered, type Profile } from '../inputs/profile.ts';
import type { DesignReview } from '../results/plan.ts';
import { keysAreSeparate } from '../stores/index.ts';
import { findStatedLayout } from '../tables/inbox.ts';
import { findWindowInput } from '../tables/measured-window.ts';
import { isUncleaned, keepsKeysForever } from '../tables/uncleaned.ts';
import { listAdvisable } from './candidates.ts';
import { decide } from './ranking.ts';
import { listStatedDesigns } from './stated-parts.ts';

/** The user's own design, and the input that names it. */
export interface StatedDesign {
  readonly design: Design;
  readonly input: DesignReview['input'];
  /** If `input` only says what runs today: the design that the other inputs state, which is the one to build. */
  readonly next?: StatedDesign | undefined;
}

/** The designs that a plan is about. */
export interface DesignChoice {
  readonly recommended: Design;
  readonly stated: StatedDesign | undefined;
  /** What provisioning, cost and findings describe: the stated design, or else the recommended one. */
  readonly selected: Design;
}

export type ChooseDesigns = (context: DesignContext) => DesignChoice;

const select = (recommended: Design, stated: StatedDesign | undefined): DesignChoice => ({
  recommended,
  stated,
  selected: stated?.design ?? recommended,
});

export const selectOnly = (design: Design): DesignChoice => select(design, undefined);

export function recommendDesign(context: DesignContext): Design {
  const { profile } = context;
  const isOwned = findOwningLibrary(profile) !== undefined;
  // Output to the source's own broker needs no claims. They are then a candidate only so that a user's own claim design
  // can be reviewed.
  const omitsClaims = usesOneBroker(profile) && !isOwned;
  return decide(
    // Rank as if keys expired, even if they never do today, because any newly built design will have a cleanup.
    keepsKeysForever(profile) && !isOwned ? evaluateWith(profile, { 'practices.expiry': 'each-key' }) : context,
    listAdvisable(profile).filter((design) => !omitsClaims || !hasTable(design, 'claims')),
  );
}

export function chooseDesigns(context: DesignContext): DesignChoice {
  const recommended = recommendDesign(context);
  if (publishesOnly(context.profile)) return selectOnly(recommended);
  const named = findNamed(context, 'design', recommended);
  if (named !== undefined) return select(recommended, named);
  const described = recommended.hasUniqueRow ? findOwnTable(context) : findDescribed(context, recommended);
  const running = findNamed(context, 'practices.reliesOn', recommended);
  return select(
    recommended,
    running ? { ...running, next: described } : (described ?? findSingleWrite(context, recommended)),
  );
}

/** Whether an input that states a design only says what runs today, and not what to build. */
export const describesToday = (input: StatedDesign['input'] | undefined): boolean =>
  input === 'practices.reliesOn' || input === 'practices.marker';

/** The choice without a design that only runs today. */
export const chooseToBuild = (choice: DesignChoice): DesignChoice =>
  describesToday(choice.stated?.input) ? select(choice.recommended, choice.stated?.next) : choice;

export const designToBuild = (choice: DesignChoice): Design => chooseToBuild(choice).selected;

/** The design whose table the `inbox.*` metrics describe. */
export function configuredInbox(context: DesignContext): Design {
  const table = findStatedLayout(context.profile);
  const design = simplestFirst.find((each) => each.tables.includes(table) && (each.combinesWhen?.(context) ?? true));
  if (design === undefined) throw new Error(`no design has the ${table.label}`);
  return design;
}

/** Whether the cleanup method comes from the user or a framework. A preset counts only if it drops partitions. */
export function statesCleanup({ inputs }: Profile): boolean {
  const cleanup = inputs.get('inbox.retention.kind');
  const origin = cleanup?.origin.kind ?? 'default';
  return origin === 'preset' ? cleanup?.value === 'drop-partitions' : origin !== 'default';
}

/**
 * The design that `input` names. If the name covers several variants, this is the best one for the profile. An inbox
 * has the layout that the profile states, because its tables must not change with the load.
 */
function findNamed(
  context: DesignContext,
  input: 'design' | 'practices.reliesOn',
  recommended: Design,
): StatedDesign | undefined {
  const { profile } = context;
  const name = readOptionalChoice(profile, input);
  if (name === undefined) return undefined;
  const named = listStatedDesigns(context, name, recommended);
  // An inbox whose keys are claimed outside the effect's transaction is the claim design.
  const isClaimed =
    named[0]?.id === 'keyed-inbox' && profile.inputs.has('inbox.claim.expiry') && keysAreSeparate(profile);
  const [claims] = isClaimed ? listDesignsNamed('claim').filter((each) => isCandidate(context, each)) : [];
  if (claims !== undefined) return { input, design: claims };
  const inbox = configuredInbox(context);
  return { input, design: named.includes(inbox) ? inbox : decide(context, named) };
}

/**
 * The inbox that the profile implies without naming a design, if it differs from the recommended design.
 * - The user already has an inbox if the profile has a table definition, or says that keys are never cleaned up.
 * - If an inbox is recommended anyway, a stated cleanup method or the settings of a delete job select its layout.
 */
function findDescribed(context: DesignContext, recommended: Design): StatedDesign | undefined {
  const { profile, value } = context;
  // If the service relies on stored offsets, the table definition is that of their dedup table, not of an inbox.
  const isRead = profile.inputs.has('inbox.table.columns') && findWindowInput(profile) === 'inbox.window';
  const isDescribed =
    hasTable(recommended, 'keys') && (statesCleanup(profile) || value('cleanup.ceiling') !== undefined);
  const exists = isRead || (isUncleaned(profile, 'keys') && isPossible(configuredInbox(context).conditions(context)));
  if (!isDescribed && (!exists || hasTable(recommended, 'call-results') || hasTable(recommended, 'claims')))
    return undefined;
  const design = configuredInbox(context);
  return design === recommended
    ? undefined
    : { design, input: isDescribed || !isRead ? 'inbox.retention.kind' : 'inbox.table.columns' };
}

/**
 * If claims are recommended but the user writes each key only once, the user's design is an inbox. `practices.marker`
 * says when the key is written: before, with or after the effect, or as a claim.
 */
function findSingleWrite(context: DesignContext, recommended: Design): StatedDesign | undefined {
  const { inputs } = context.profile;
  const marker = inputs.get('practices.marker');
  return hasTable(recommended, 'claims') &&
    isUserEntered(marker) &&
    marker?.value !== 'claim' &&
    !inputs.has('inbox.claim.expiry')
    ? { design: configuredInbox(context), input: 'practices.marker' }
    : undefined;
}

const tableInputs = [
  'inbox.window',
  'inbox.shortWindow.length',
  'inbox.claim.expiry',
  'inbox.measured.bytes',
  'practices.marker',
  'practices.expiry',
] as const;

/**
 * For when a unique key on the inserted row is recommended, which needs no separate table of keys. If the profile
 * describes such a table anyway, the user evidently has one, so a design with that table is returned to be checked.
 */
function findOwnTable(context: DesignContext): StatedDesign | undefined {
  const { profile, value } = context;
  const isDescribed =
    tableInputs.some((path) => isStated(profile, path)) ||
    profile.inputs.has('inbox.table.columns') ||
    statesCleanup(profile) ||
    value('cleanup.ceiling') !== undefined;
  if (!isDescribed) return undefined;
  const design = decide(
    context,
    listAdvisable(profile).filter(({ hasUniqueRow }) => hasUniqueRow !== true),
  );
  return findDescribed(context, design) ?? { design, input: 'inbox.window' };
}

// Release 0.4.0 saved the design that sends an idempotency key and reconciles as `design: at-least-once`, with a window
// for the stored call results. Such a file is read as `design: provider-key`.
import { contextOf, designs, isCandidate } from '../model/index.ts';
import type { Profile } from '../model/inputs.ts';
import type { Statements } from './statements.ts';
import { printTree, type Tree } from './tree.ts';

const savedName = 'at-least-once';

/**
 * Whether a file is spelled like one of 0.4.0, which had neither short names nor the synonym `none`. A file that `plan`
 * wrote may have short names, because 0.5.0 saved copies of old profiles with them.
 */
export function hasSavedSpelling(text: string, tree: Tree, { byPath }: Statements): boolean {
  const design = tree.kind === 'mapping' ? tree.entries.find(({ key }) => key === 'design') : undefined;
  const window = byPath.get('inbox.window');
  if (design === undefined || window === undefined || printTree(design.value).trim() !== savedName) return false;
  return window.short === undefined || text.trimStart().startsWith('# Written by dedup-planner plan.');
}

/**
 * Migrates a profile whose design comes from such a file, if 0.4.0 could have chosen that design: the provider retains
 * its keys for a known time, which is too short.
 */
export function migrateProviderKey(profile: Profile): Profile {
  const design = profile.inputs.get('design');
  if (design?.value !== savedName || !profile.inputs.has('effect.idempotencyKeyWindow')) return profile;
  if (!isCandidate(contextOf(profile), designs.reconcileProviderKey)) return profile;
  const migrated = { ...design, value: 'provider-key', written: 'provider-key', alias: savedName };
  return { ...profile, inputs: new Map(profile.inputs).set('design', migrated) };
}

/** A name for a design that no reader takes for the saved one. */
export const avoidSavedName = <Name>(name: Name): Name | 'none' => (name === savedName ? 'none' : name);

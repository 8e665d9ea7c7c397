import { hasOneWindow, inputAt, isExplicit, isUserEntered, type Profile, withValues } from '../model/inputs.ts';
import { plan, type Plan } from '../model/index.ts';
import { type Fault, type FlagValue, InputError, loadProfile } from '../profile/index.ts';
import { detachPreset, findExtendedPreset, loadPreset, presetSources } from '../profile/embedded-presets.ts';
import { firstEffectPath } from '../profile/effect-list.ts';
import { findShortNameOf, readSourceKind, resolveKey } from '../profile/short-names.ts';
import { dedupTableWindowPath, keptForever, statesForever } from '../profile/short-values.ts';
import { listOptions } from '../report/html/input-words.ts';
import { type Changes, type Edits, findBase, listRestatedFlags } from './edits.ts';
import type { EmbeddedData } from './embedded.ts';

/** The plan for the changed inputs, or their validation errors. `repriced` says why the plan has other prices, or none. */
export type ReplanResult =
  | { readonly ok: true; readonly plan: Plan; readonly repriced?: Fault }
  | { readonly ok: false; readonly faults: readonly Fault[] };

function describeRepriced({ profile }: Plan, service: string): Fault {
  const store = profile.inputs.get('inbox.store')?.written ?? 'this store';
  const message = profile.pricing
    ? `${service} does not run ${store}, so the plan shows the prices of ${profile.pricing.service.id}`
    : `its price list has no service for ${store}, so the plan shows no cost`;
  return { place: 'cost.service', message };
}

/**
 * Plans again as the command line would with the same `--preset` and the flags of the changed inputs. The inputs that
 * are ranges are not sampled.
 */
export function replan(page: EmbeddedData, edits: Edits): ReplanResult {
  try {
    return { ok: true, plan: plan(applyEdits(page, edits)) };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const cloud = edits.changes.get('cost.service');
    const isKnown = cloud === undefined || listOptions('cost.service')?.has(cloud) === true;
    if (!isKnown || !error.faults.some(({ path }) => path === 'cost.service'))
      return { ok: false, faults: error.faults };
    // The service has no price for the selected database, so its cloud is tried, and then none. The edits stay as they
    // are, so the prices return with another database.
    const stated =
      cloud === undefined ? loadProfile({ base: findBase(page, edits) }, presetSources).pricing : undefined;
    const changes = new Map(edits.changes).set('cost.service', stated?.family?.[0]?.provider ?? '');
    const result = replan(page, { ...edits, changes });
    return result.ok ? { ...result, repriced: describeRepriced(result.plan, stated?.service.id ?? '') } : result;
  }
}

/**
 * The flag that a field stands for. A short name can mean more than its path: `--window` also takes `forever`, and sets
 * the window of a dedup table. `--effect` is the exception, because it would remove the field of the second effect.
 */
function toFlag(path: string, text: string): FlagValue {
  const name = path === firstEffectPath ? undefined : findShortNameOf(path)?.name;
  return name === undefined ? { flag: '--set', path, text } : { flag: `--${name}`, path: name, text };
}

/**
 * A loaded profile has only the inputs that `window` set under its design. If the window or the design changes, this
 * takes them out, and states an unchanged window again.
 */
function reopenWindow(
  base: Profile,
  changes: Changes,
): { readonly base: Profile; readonly flags: readonly FlagValue[] } {
  // `window` is settled before inputs are unset, so it would still follow a design that the user cleared.
  const cleared = changes.get('design') === '' ? ['design'] : [];
  const omit = (...paths: readonly string[]): Profile => ({
    ...base,
    inputs: new Map([...base.inputs].filter(([path]) => ![...cleared, ...paths].includes(path))),
  });
  const window = base.inputs.get('inbox.window');
  const copies = hasOneWindow(base) ? [dedupTableWindowPath] : [];
  if (changes.has('inbox.window')) {
    // `forever` sets another input, so it would not override an earlier duration.
    const replaced = isUserEntered(window) ? ['inbox.window'] : statesForever(base) ? [keptForever.path] : [];
    return { base: omit(...copies, ...replaced), flags: [] };
  }
  const isShortName = hasOneWindow(base) || (window?.origin.kind === 'flag' && window.origin.flag === '--window');
  return window && isShortName && changes.has('design')
    ? { base: omit(...copies), flags: [toFlag(window.path, window.written)] }
    : { base, flags: [] };
}

function applyEdits(page: EmbeddedData, edits: Edits): Profile {
  const [{ changes }, loaded, relative] = [edits, findBase(page, edits), listRestatedFlags(page, edits)];
  const settled = relative.map(({ path }) => [resolveKey(path, readSourceKind(loaded)), undefined] as const);
  const { base, flags: restated } = reopenWindow(withValues(loaded, Object.fromEntries(settled)), changes);
  const unset = [...changes.keys()].filter((path) => changes.get(path) === '' && inputAt(path) !== undefined);
  const flags = [
    ...relative,
    ...restated,
    ...[...changes].flatMap(([path, text]) => (unset.includes(path) ? [] : toFlag(path, text))),
  ];
  const changedProfile = loadProfile({ flags, unset, base }, presetSources);
  const presetName = unset.length === 0 ? undefined : findExtendedPreset(changedProfile);
  // A profile cannot unset a value that it inherits from a preset. In that case, copy the remaining values into the
  // profile and stop extending the preset.
  const removesInherited = presetName !== undefined && unset.some((path) => isExplicit(loadPreset(presetName), path));
  return removesInherited ? loadProfile({ base: detachPreset(changedProfile) }, presetSources) : changedProfile;
}

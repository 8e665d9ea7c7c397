// Compares the inputs of two profiles. `base` is the profile before a change, and `head` the profile after it.
import type { InputChange } from '../model/index.ts';
import {
  applies,
  drainInput,
  scaleToThroughput,
  isBookkeeping,
  type NamedSystem,
  type Profile,
  type ResolvedInput,
  type Role,
  roles,
} from '../model/inputs.ts';

/**
 * Lists the inputs whose effective value differs. `isEdit` is true if someone edited the input, and false if it changed
 * only as a consequence of another edit, as a default does.
 */
export function listInputChanges(base: Profile, head: Profile): InputChange[] {
  const paths = new Set([...base.inputs.keys(), ...head.inputs.keys()]);
  return [...paths].flatMap((path): InputChange[] => {
    const [before, after] = [readEffectiveInput(base, path), readEffectiveInput(head, path)];
    if (isSame(before, after)) return [];
    // Compare the raw inputs here: one that merely stopped applying because of another edit was not itself edited.
    const [baseInput, headInput] = [base.inputs.get(path), head.inputs.get(path)];
    const isEdit =
      !isSame(baseInput, headInput) &&
      (isSetExplicitly(baseInput) || isSetExplicitly(headInput)) &&
      !scalesWithThroughput(baseInput, headInput);
    return [{ path, ...(before && { base: before }), ...(after && { head: after }), isEdit }];
  });
}

/**
 * Whether the input is a capacity that is the same multiple of the throughput in both profiles, such as a drain rate of
 * `3x`. Its value then changed only because the throughput did.
 */
const scalesWithThroughput = (baseInput: ResolvedInput | undefined, headInput: ResolvedInput | undefined): boolean =>
  headInput?.growth !== undefined && headInput.growth.factor === baseInput?.growth?.factor;

/** Returns the input, unless it does not apply to this profile or is an unstated copy of `inbox.window`. */
function readEffectiveInput(profile: Profile, path: string): ResolvedInput | undefined {
  const input = profile.inputs.get(path);
  return applies(profile, path) && !input?.followsWindow ? input : undefined;
}

/**
 * Serialises an input's value for comparison. Lists that were read from configuration files contain source locations
 * (`at`, or `(file:line)` in a string). These are omitted, because an unrelated edit to the file shifts its lines.
 */
const serializeValue = (input: ResolvedInput | undefined): string =>
  JSON.stringify([input?.value, input?.range], Array.isArray(input?.value) ? omitLocations : undefined);

const omitLocations = (key: string, value: unknown): unknown =>
  key === 'at' ? undefined : typeof value === 'string' ? value.replaceAll(/\([^()]+:\d+\)/g, '') : value;

const isSame = (one: ResolvedInput | undefined, other: ResolvedInput | undefined): boolean =>
  serializeValue(one) === serializeValue(other);

/**
 * Whether someone set the input explicitly. The origin `setting` is a configuration file, and `system` is the default
 * of a broker or database. Bookkeeping inputs only record what the configuration reader found or missed.
 */
function isSetExplicitly(input: ResolvedInput | undefined): boolean {
  if (input === undefined) return false;
  const { origin } = input;
  if (origin.kind === 'setting') return origin.isDefault !== true && !isBookkeeping(input.path);
  return origin.kind !== 'default' && origin.kind !== 'system';
}

/**
 * Returns `profile` with the inputs at `paths` copied from `source`. An input that `source` lacks is removed. Data that
 * derives from those inputs, such as the system descriptions and the prices, is copied with them.
 */
export function copyInputs(profile: Profile, source: Profile, paths: readonly string[]): Profile {
  const inputs = new Map(profile.inputs);
  for (const path of paths) {
    const input = source.inputs.get(path);
    if (input === undefined) inputs.delete(path);
    else inputs.set(path, input);
  }
  // A drain rate that is a multiple of the throughput must be recomputed for the resulting throughput.
  const [drain, throughput] = [inputs.get(drainInput), inputs.get('workload.throughput')?.value];
  if (drain !== undefined && typeof throughput === 'number')
    inputs.set(drainInput, scaleToThroughput(drain, throughput));
  const systems: Partial<Record<Role, NamedSystem>> = { ...profile.systems };
  for (const role of roles) {
    if (!paths.includes(`${role}.system`)) continue;
    const system = source.systems?.[role];
    if (system === undefined) delete systems[role];
    else systems[role] = system;
  }
  const { pricing: ownPricing, ...rest } = profile;
  const pricing = paths.includes('cost.service') || paths.includes('cost.prices') ? source.pricing : ownPricing;
  const { library } = paths.includes('library') ? source : profile;
  // `evidence` is what the configuration files showed, including the unreadable settings in `practices.unread`.
  const { evidence } = paths.includes('practices.unread') ? source : profile;
  return { ...rest, inputs, systems, library, evidence, ...(pricing && { pricing }) };
}

/** Whether a profile file or a flag sets the input, before or after the change. */
export const isFromProfileOrFlag = ({ base, head }: InputChange): boolean =>
  [base, head].some((input) => input?.origin.kind === 'file' || input?.origin.kind === 'flag');

/** Whether the change comes from the service's configuration files, and not from a profile file or a flag. */
export const isFromConfigFiles = (change: InputChange): boolean =>
  !isFromProfileOrFlag(change) && [change.base, change.head].some((input) => input?.origin.kind === 'setting');

/**
 * Finds the edit that caused `edit` as a side effect, if there is one. Setting `window` also sets the dedup table's
 * window (`inbox.shortWindow.length`), and choosing a design or a system overrides related values of a preset.
 */
export function findCausingEdit(edit: InputChange, edits: readonly InputChange[]): InputChange | undefined {
  const [window, design] = ['inbox.window', 'design'].map((path) => edits.find((each) => each.path === path));
  // The cleanup method and `practices.reliesOn` also say which design is used, so an edit to `design` can change them.
  if (edit.path === 'inbox.retention.kind' || edit.path === 'practices.reliesOn')
    return isFromProfileOrFlag(edit) ? undefined : design;
  // A system's default follows from the `system` input of the same section, such as `source.system`.
  if (edit.head?.origin.kind === 'system' && !isFromProfileOrFlag(edit))
    return edits.find((each) => each.path === edit.path.replace(/\..*/, '.system') && isFromProfileOrFlag(each));
  if (edit.path !== 'inbox.shortWindow.length') return undefined;
  if (window !== undefined && isSame(window.head, edit.head)) return window;
  return edit.head === undefined ? design : undefined;
}

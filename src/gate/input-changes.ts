import type { InputChange } from '../model/index.ts';
import {
  applies,
  drainInput,
  growTo,
  isBookkeeping,
  type NamedSystem,
  type Profile,
  type ResolvedInput,
  type Role,
  roles,
} from '../model/inputs.ts';

export function inputChanges(base: Profile, head: Profile): InputChange[] {
  const paths = new Set([...base.inputs.keys(), ...head.inputs.keys()]);
  return [...paths].flatMap((path): InputChange[] => {
    const [before, after] = [counting(base, path), counting(head, path)];
    if (isSame(before, after)) return [];
    // An input that another edit makes moot is still written on both sides.
    const [was, is] = [base.inputs.get(path), head.inputs.get(path)];
    const isEdit = !isSame(was, is) && (isWritten(was) || isWritten(is)) && !hasGrown(was, is);
    return [{ path, ...(before && { base: before }), ...(after && { head: after }), isEdit }];
  });
}

/** Whether only the throughput has changed a capacity. */
const hasGrown = (was: ResolvedInput | undefined, is: ResolvedInput | undefined): boolean =>
  is?.growth !== undefined && is.growth.factor === was?.growth?.factor;

function counting(profile: Profile, path: string): ResolvedInput | undefined {
  const input = profile.inputs.get(path);
  return applies(profile, path) && !input?.followsWindow ? input : undefined;
}

/** Records from configuration files include their lines, which move when another service's part of the file is edited. */
const describeValue = (input: ResolvedInput | undefined): string =>
  JSON.stringify([input?.value, input?.range], Array.isArray(input?.value) ? omitPlaces : undefined);

const omitPlaces = (key: string, value: unknown): unknown =>
  key === 'at' ? undefined : typeof value === 'string' ? value.replaceAll(/\([^()]+:\d+\)/g, '') : value;

const isSame = (one: ResolvedInput | undefined, other: ResolvedInput | undefined): boolean =>
  describeValue(one) === describeValue(other);

function isWritten(input: ResolvedInput | undefined): boolean {
  if (input === undefined) return false;
  const { origin } = input;
  if (origin.kind === 'setting') return origin.isDefault !== true && !isBookkeeping(input.path);
  return origin.kind !== 'default' && origin.kind !== 'system';
}

/** The profile with the values at these paths taken from another one; a value that the other lacks is taken away. */
export function swapped(profile: Profile, from: Profile, paths: readonly string[]): Profile {
  const inputs = new Map(profile.inputs);
  for (const path of paths) {
    const input = from.inputs.get(path);
    if (input === undefined) inputs.delete(path);
    else inputs.set(path, input);
  }
  const [drain, throughput] = [inputs.get(drainInput), inputs.get('workload.throughput')?.value];
  if (drain !== undefined && typeof throughput === 'number') inputs.set(drainInput, growTo(drain, throughput));
  const systems: Partial<Record<Role, NamedSystem>> = { ...profile.systems };
  for (const role of roles) {
    if (!paths.includes(`${role}.system`)) continue;
    const system = from.systems?.[role];
    if (system === undefined) delete systems[role];
    else systems[role] = system;
  }
  const { pricing: own, ...rest } = profile;
  const pricing = paths.includes('cost.service') || paths.includes('cost.prices') ? from.pricing : own;
  const { library } = paths.includes('library') ? from : profile;
  const { evidence } = paths.includes('practices.unread') ? from : profile;
  return { ...rest, inputs, systems, library, evidence, ...(pricing && { pricing }) };
}

export const isByAuthor = ({ base, head }: InputChange): boolean =>
  [base, head].some((input) => input?.origin.kind === 'file' || input?.origin.kind === 'flag');

/** Whether the change is one of the configuration files, and not of what the user states. */
export const isConfigured = (change: InputChange): boolean =>
  !isByAuthor(change) && [change.base, change.head].some((input) => input?.origin.kind === 'setting');

/** The edit that brought this one about: `window` also sets the dedup table's window, and a design or system overrides a preset. */
export function findLeadingEdit(edit: InputChange, edits: readonly InputChange[]): InputChange | undefined {
  const [window, design] = ['inbox.window', 'design'].map((path) => edits.find((each) => each.path === path));
  if (edit.path === 'inbox.retention.kind' || edit.path === 'practices.reliesOn')
    return isByAuthor(edit) ? undefined : design;
  if (edit.head?.origin.kind === 'system' && !isByAuthor(edit))
    return edits.find((each) => each.path === edit.path.replace(/\..*/, '.system') && isByAuthor(each));
  if (edit.path !== 'inbox.shortWindow.length') return undefined;
  if (window !== undefined && isSame(window.head, edit.head)) return window;
  return edit.head === undefined ? design : undefined;
}

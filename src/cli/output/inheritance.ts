import { referToFile } from '../../files/profile-files.ts';
import type { Origin } from '../../model/inputs.ts';
import { addUpBudgets, listBudgets } from '../../profile/budgets.ts';
import type { ProfileRequest, ProfileSources } from '../../profile/index.ts';
import { listFromPaths, readChain } from '../../profile/layers.ts';
import type { LoadedProfile } from '../profile/profile-arguments.ts';

/** What a saved profile inherits from the files that the planned one extends, and therefore does not copy. */
export interface Inheritance {
  /** The keys that precede the inputs: `extends`, and those of the other metadata that the bases do not supply. */
  readonly heading: object;
  readonly includes: (origin: Origin) => boolean;
  /** The values of the configuration files that the saved profile still reads. */
  readonly configuration: Pick<ProfileRequest, 'settings'>;
  /** Whether the bases have budgets, which the planned profile drops. */
  readonly dropsBudgets: boolean;
}

/**
 * Undefined if the profile extends no file.
 * @param path the real path of the saved profile
 */
export function findInheritance(
  { profile, request }: LoadedProfile,
  { from }: { readonly from?: readonly string[] | undefined },
  path: string,
  cwd: string,
  sources: ProfileSources,
): Inheritance | undefined {
  const chain = readChain(request, sources);
  const [files, layers] = request.profile ? [chain.files.slice(1), chain.layers.slice(1)] : [chain.files, chain.layers];
  if (files.length === 0) return undefined;
  const bases = [...new Set(chain.bases.map(({ name, preset }) => (preset ? name : referToFile(name, path, cwd))))];
  // The values of other configuration files are copied, so a `from` of the bases must not add to them.
  const hasFrom = listFromPaths({ ...chain, layers }).length > 0;
  const hasOwnFrom = from !== undefined || (request.profile && chain.layers[0]?.metadata.has('from')) === true;
  const settings = hasFrom && !hasOwnFrom ? request.settings : undefined;
  const includes = (origin: Origin): boolean =>
    origin.kind === 'preset' ||
    (origin.kind === 'file' && files.includes(origin.file)) ||
    (origin.kind === 'setting' && settings !== undefined);
  const readOwn = (key: 'name' | 'description'): string | undefined =>
    profile[key] === layers.flatMap(({ metadata }) => metadata.get(key) ?? [])[0]?.text ? undefined : profile[key];
  return {
    heading: {
      name: readOwn('name'),
      description: readOwn('description'),
      extends: bases.length === 1 ? bases[0] : bases,
      from: hasFrom && hasOwnFrom ? [] : undefined,
    },
    includes,
    configuration: { ...(settings && { settings }) },
    dropsBudgets:
      listBudgets(addUpBudgets(layers.map(({ byPath }) => byPath))).length > 0 &&
      !listBudgets(profile.inputs.get('budgets')).some(({ source }) => includes(source.origin)),
  };
}

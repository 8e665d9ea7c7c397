// Resolves a name in `--set NAME=VALUE` as a system's or library's own setting.
// `typed` is the flag as the user typed it.
import { inputAt, isInputPath, type Library, type Role } from '../../../model/inputs.ts';
import type { FlagValue } from '../../../profile/index.ts';
import { systemRoles } from '../../../profile/system-names.ts';
import { findSettingNames, findSystem } from '../../../systems/index.ts';
import { findLibrary, libraries } from '../../../systems/libraries.ts';
import { listOptions } from '../../../systems/options.ts';
import {
  nearZeroSeconds,
  directSetting,
  type Setting,
  type SettingsKind,
  type SettingValue,
  timeSpanSetting,
} from '../../../systems/setting.ts';
import { normalizeSettingName, scalar } from '../tree.ts';
import { type Candidate, flagPlace } from './candidates.ts';
import type { SystemInputs } from './fit.ts';

/**
 * The settings that `--set` accepts for a system: its declared options, and every native name that the planner's advice
 * can tell the user to change. The latter are read in the unit that the advice uses.
 */
function listAccepted(id: string, role: Role): readonly Setting[] {
  const names = findSettingNames(id, role);
  const paths = Object.keys(names).filter(isInputPath);
  const advised = Object.entries(names).map(([path, { name, unit, values }]): Setting => {
    if (values !== undefined && isInputPath(path)) {
      const convert = (typed: SettingValue): string | undefined =>
        Object.keys(values).find((word) => values[word] === String(typed));
      return { names: [name], measure: 'word', reads: [{ input: path, convert }] };
    }
    const declaration = inputAt(path);
    const isTime = declaration?.kind === 'quantity' && declaration.unit === 's';
    const reads = paths.filter((input) => names[input]?.name === name).map((input) => ({ input }));
    return { names: [name], measure: unit ?? (isTime ? 's' : 'count'), reads };
  });
  return [...(role === 'source' ? listOptions(id) : []), ...advised];
}

const readWord = ({ means, except = {} }: NonNullable<Library['settings']>[string], value: string): string =>
  Object.entries(except).find(([, pattern]) => new RegExp(pattern).test(value))?.[0] ?? means ?? value.toLowerCase();

/** The settings of a library. A duration for which the library declares no unit is read as a .NET TimeSpan. */
const listLibrarySettings = ({ settings = {} }: Library): readonly Setting[] =>
  Object.entries(settings).flatMap(([input, setting]): Setting[] => {
    const { name, unit } = setting;
    if (!isInputPath(input)) return [];
    const declaration = inputAt(input);
    if (declaration?.kind !== 'quantity')
      return [
        { names: [name], measure: 'word', reads: [{ input, convert: (value) => readWord(setting, String(value)) }] },
      ];
    const read =
      unit === undefined && declaration.unit === 's'
        ? timeSpanSetting(name, input)
        : directSetting(name, unit ?? 'count', input);
    return [input === 'inbox.window' ? { ...read, zero: nearZeroSeconds } : read];
  });

function findAmong(
  typed: FlagValue,
  { id, name: product }: Pick<Library, 'id' | 'name'>,
  settings: readonly Setting[],
): Candidate | undefined {
  const { path: name, text } = typed;
  const setting = settings.find(({ names }) =>
    names.some((each) => normalizeSettingName(each) === normalizeSettingName(name)),
  );
  if (setting === undefined) return undefined;
  const kind: SettingsKind = { id, name: product, system: id, part: 'consumer', settings: [setting] };
  const line = { setting, name, label: name, node: scalar(text, flagPlace), place: flagPlace };
  return { typed, kind, client: undefined, lines: [line] };
}

/** The library that has a setting of this name. */
export const findLibraryWith = (typed: FlagValue): Library | undefined =>
  libraries.find((library) => findAmong(typed, library, listLibrarySettings(library)));

/** The meaning of a name as an option of a system or library that the profile names. Words such as `timeout` need that context. */
export function findOption(typed: FlagValue, inputs: SystemInputs): Candidate | undefined {
  for (const role of systemRoles) {
    const system = findSystem(inputs.get(`${role}.system`) ?? '', role);
    const candidate = system && findAmong(typed, system, listAccepted(system.id, role));
    if (candidate !== undefined) return candidate;
  }
  const library = findLibrary(inputs.get('library'));
  return library && findAmong(typed, library, listLibrarySettings(library));
}

import { inputAt, type InputPath, type Role } from '../../../model/inputs.ts';
import type { FlagValue } from '../../../profile/index.ts';
import { systemRoles } from '../../../profile/system-names.ts';
import { findSettingNames, findSystem } from '../../../systems/index.ts';
import { listOptions } from '../../../systems/options.ts';
import type { Setting, SettingsKind } from '../../../systems/setting.ts';
import { plain, scalar } from '../tree.ts';
import { type Candidate, flagPlace } from './candidates.ts';
import type { SystemInputs } from './fit.ts';

const isInputPath = (path: string): path is InputPath => inputAt(path) !== undefined;

/** The options of a system, and every name that advice prints for it, in the printed unit. */
function listAccepted(id: string, role: Role): readonly Setting[] {
  const names = findSettingNames(id, role);
  const paths = Object.keys(names).filter(isInputPath);
  const advised = Object.entries(names).map(([path, { name, unit }]): Setting => {
    const declaration = inputAt(path);
    const isTime = declaration?.kind === 'quantity' && declaration.unit === 's';
    const reads = paths.filter((input) => names[input]?.name === name).map((input) => ({ input }));
    return { names: [name], measure: unit ?? (isTime ? 's' : 'count'), reads };
  });
  return [...(role === 'source' ? listOptions(id) : []), ...advised];
}

/** The meaning of a name as an option of a system that the profile names. Words such as `timeout` need that context. */
export function findOption(typed: FlagValue, inputs: SystemInputs): Candidate | undefined {
  const { path: name, text } = typed;
  for (const role of systemRoles) {
    const system = findSystem(inputs.get(`${role}.system`) ?? '', role);
    const setting = listAccepted(system?.id ?? '', role).find(({ names }) =>
      names.some((each) => plain(each) === plain(name)),
    );
    if (system === undefined || setting === undefined) continue;
    const kind: SettingsKind = {
      id: system.id,
      name: system.name,
      system: system.id,
      part: 'consumer',
      settings: [setting],
    };
    const line = { setting, name, label: name, node: scalar(text, flagPlace), place: flagPlace };
    return { typed, kind, client: undefined, lines: [line] };
  }
  return undefined;
}

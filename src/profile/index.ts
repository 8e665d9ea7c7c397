export { type FlagValue, readAssignment, readSetting } from './given-tree.ts';
export { type Fault, InputError } from '../errors/input-error.ts';
export type { ProfileSources, ProfileText } from './layers.ts';
export {
  isProfile,
  loadProfile,
  type ProfileRequest,
  readProfileName,
  readStatedInputs,
  type SettingsValue,
} from './load.ts';
export type { ProfileValue, ProfileValues } from './given-tree.ts';
export { noSources } from './no-sources.ts';

export { type FlagValue, readAssignment, readSetArgument } from './input-tree.ts';
export { type Fault, InputError } from '../errors/input-error.ts';
export type { ProfileSources, ProfileText } from './layers.ts';
export {
  isProfile,
  loadProfile,
  type ProfileRequest,
  readProfileLabel,
  readStatedInputs,
  type SettingsValue,
} from './load.ts';
export type { ProfileValue, ProfileValues } from './input-tree.ts';
export { noSources } from './no-sources.ts';

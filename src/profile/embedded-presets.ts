import { presetTexts } from '../generated/bare-presets.ts';
import type { Profile, ResolvedInput } from '../model/inputs.ts';
import { loadProfile, noSources, type ProfileSources } from './index.ts';

/** Profile sources for code that cannot read files, such as the web page: only the presets embedded at build time. */
export const presetSources: ProfileSources = {
  ...noSources,
  preset: (name) => presetTexts.get(name),
  presetNames: () => [...presetTexts.keys()],
};

/** @throws InputError for an unknown name. */
export const loadPreset = (preset: string): Profile => loadProfile({ preset }, presetSources);

const listPresetsIn = ({ inputs }: Profile): readonly string[] => [
  ...new Set([...inputs.values()].flatMap(({ origin }) => (origin.kind === 'preset' ? origin.preset : []))),
];

/** The preset that supplies every preset value of a profile, itself or through the presets that it extends. */
export function findExtendedPreset(profile: Profile): string | undefined {
  const names = listPresetsIn(profile);
  return names.find((name) => {
    const chain = listPresetsIn(loadPreset(name));
    return names.every((other) => chain.includes(other));
  });
}

/** The profile as if the user had copied its preset to a file. */
export function detachPreset(profile: Profile): Profile {
  const copy = ({ origin, ...input }: ResolvedInput): ResolvedInput => ({
    ...input,
    origin:
      origin.kind === 'preset' ? { kind: 'file', file: `${origin.preset}.yaml`, line: origin.line, column: 1 } : origin,
  });
  return { ...profile, inputs: new Map([...profile.inputs].map(([path, input]) => [path, copy(input)])) };
}

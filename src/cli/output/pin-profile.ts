// `plan --write`: adds the planner's choices and the input flags to the planned profile, and keeps the rest of its text.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { stringify } from 'yaml';
import { profileSources, readProfile, referToFile } from '../../files/profile-files.ts';
import { joinWords, printChoice } from '../../model/inputs.ts';
import { copyProfile } from '../../profile/copies.ts';
import { InputError, type ProfileText } from '../../profile/index.ts';
import { nameKey } from '../../profile/input-names.ts';
import { listPins, type Pin } from '../../profile/pins.ts';
import { readSourceKind } from '../../profile/short-names.ts';
import { writeValue } from '../../profile/written-value.ts';
import { listPinnedLines, listStatedLines, type ProfileLine } from '../../report/plan/profile-files.ts';
import type { Io } from '../io.ts';
import type { LoadedProfile } from '../profile/profile-arguments.ts';
import { openOutput, resolveLinks } from './output.ts';
import { describePins, type ProfileOutput } from './save-profile.ts';

/**
 * @param planned the PROFILE argument
 * @throws InputError unless `file` exists and is the planned profile, because the choices are right only for that one.
 */
export function openPinnedProfile(file: string, planned: string | undefined, io: Io): ProfileOutput {
  const reject = (message: string, expected: string): InputError =>
    new InputError([{ place: `--write ${file}`, message, expected }]);
  const locate = (name = file): string | undefined =>
    name !== '-' && existsSync(resolve(io.cwd, name)) ? resolveLinks(resolve(io.cwd, name)) : undefined;
  const realPath = locate();
  if (realPath === undefined) throw reject('does not exist', 'an existing profile, or --output to create one');
  if (realPath !== locate(planned))
    throw reject('is not the profile that is planned', 'one profile, or --output to save a copy');
  const output = openOutput(file, io, { editsInPlace: true, flag: '--write' });
  const write = ({ profile, request }: LoadedProfile): readonly string[] => {
    // The file is read again, because the user may have saved it meanwhile.
    const { name, text } = readProfile(file, io.cwd);
    const prices = profile.priceFile && referToFile(profile.priceFile.name, realPath, io.cwd);
    const flags = listStatedLines(profile, prices, () => 'set with a flag of plan --write').filter(
      ({ path }) => profile.inputs.get(path)?.origin.kind === 'flag',
    );
    // Replacing a list would lose the comments between its items.
    const [values, lists] = [
      flags.filter(({ value }) => !Array.isArray(value)),
      flags.filter(({ value }) => Array.isArray(value)),
    ];
    const addLine = (current: string, { path, value, comment = '' }: ProfileLine): string => {
      const written = stringify(typeof value === 'string' ? printChoice(path, value) : value, {
        lineWidth: 0,
      }).trimEnd();
      return writeValue(
        name,
        current,
        { path, value: written, comment, commentPrefix: comment },
        readSourceKind(profile),
      );
    };
    const edit = (pins: readonly Pin[]): ProfileText => ({
      name,
      text: [...values, ...listPinnedLines(pins)].reduce(addLine, text),
    });
    const configuration = request.settings && { settings: request.settings };
    const { pins, notes, differences } = copyProfile(
      profile,
      listPins,
      (_repaired, pinned) => ({ profile: edit(pinned), ...configuration }),
      profileSources(io.cwd),
    );
    if (differences.length > 0) {
      const problem = `planning it with the values of the flags ${joinWords(differences.map((each) => each.text))}`;
      throw reject(`was not changed, because ${problem}`, 'these values in the profile, and no flags for them');
    }
    const updated = edit(pins).text;
    if (updated !== text) output.write(updated);
    const listKeys = (lines: readonly ProfileLine[]): string =>
      lines.map(({ path }) => nameKey(path, profile)).join(', ');
    return [
      updated === text ? `${file} needs no change.` : `Updated ${file}.`,
      ...(values.length > 0 ? [`Saved from the flags: ${listKeys(values)}.`] : []),
      ...describePins(pins),
      ...notes,
      ...(lists.length > 0 ? [`Not saved, because --write does not edit lists: ${listKeys(lists)}.`] : []),
    ];
  };
  return { check: output.check, write };
}

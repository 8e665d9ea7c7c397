import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { PresetsDocument } from '../../documents/catalogue.ts';
import { findMatches } from '../../files/operands.ts';
import { displayName, presetNames, readProfile } from '../../files/profile-files.ts';
import { presetTrees } from '../../generated/preset-trees.ts';
import { presetTexts } from '../../generated/presets.ts';
import { InputError, isProfile, type ProfileText, readProfileLabel } from '../../profile/index.ts';
import type { Tree } from '../../profile/tree.ts';
import { toSingleLine } from '../../report/text/wrap.ts';
import { findWord } from '../../units/index.ts';
import { command } from '../command.ts';
import { reportFlags } from '../flags.ts';
import type { Io } from '../io.ts';
import { type Catalogue, selectEntry } from '../parsing/catalogue-entry.ts';
import { runReport } from '../report-steps.ts';

type Presets = PresetsDocument['presets'];

const builtIn: readonly ProfileText[] = [...presetTexts].map(([name, text]) => ({ name, text }));

const catalogue: Catalogue<ProfileText> = {
  command: 'presets',
  noun: 'preset name',
  example: 'payments-ledger',
  names: presetNames(),
  find: (name) => builtIn.find((preset) => preset.name === name),
};

/** `dedup-planner presets`: lists the built-in profiles or those in a directory, or prints a built-in one. */
export const presets = command({
  positionals: {
    show: { type: 'string', describe: 'Optional before NAME' },
    NAME: {
      type: 'string',
      describe: "The preset to print, or without show, a directory of your team's files to list",
    },
  },
  flags: { format: reportFlags('presets').format },
  examples: [
    ['presets', 'List the presets with their descriptions'],
    ['presets shared/', "List your team's files, which --preset takes too"],
    ['presets sqs-to-postgres', 'Print one preset'],
    ['presets show payments-ledger > service.yaml', 'Copy a preset as a starting point'],
  ],
  run: ({ show, NAME, ...args }, io) =>
    runReport({ document: 'presets', read: () => selectPresets(show, NAME, io), compute: (found) => found }, args, io),
});

function selectPresets(first: string | undefined, second: string | undefined, io: Io): Presets {
  if (first !== undefined && second === undefined && namesDirectory(first, io))
    return readDirectory(first, io).map((file) => describePreset(file));
  const preset = selectEntry(catalogue, first, second);
  return preset === undefined ? builtIn.map(describeBuiltIn) : [{ ...describeBuiltIn(preset), text: preset.text }];
}

/** As under `extends`, the name of a preset wins over a path with the same spelling. */
function namesDirectory(word: string, { cwd }: Io): boolean {
  const path = resolve(cwd, word);
  return findWord(word, presetNames()) === undefined && existsSync(path) && statSync(path).isDirectory();
}

/** @throws InputError if there is no profile below the directory. */
function readDirectory(directory: string, { cwd, stderr }: Io): readonly ProfileText[] {
  const search = { ignore: ['**/node_modules/**'], caseSensitiveMatch: false };
  const files = findMatches(['**/*.{yaml,yml,json}'], resolve(cwd, directory), search).flatMap((path) => {
    const name = displayName(path, cwd);
    const text = tryReadProfile(path, cwd);
    if (text === undefined) stderr.write(`Skipped ${toSingleLine(name)}: it cannot be read as a profile.\n`);
    return text === undefined ? [] : { name, text };
  });
  if (files.length > 0) return files;
  throw new InputError([
    { place: directory, message: 'has no profiles', expected: 'a directory with profiles in YAML or JSON' },
  ]);
}

function tryReadProfile(path: string, cwd: string): string | undefined {
  try {
    const file = readProfile(path, cwd);
    return isProfile(file) ? file.text : undefined;
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

const describeBuiltIn = (preset: ProfileText): Presets[number] =>
  describePreset(preset, presetTrees.get(preset.name)?.());

function describePreset(preset: ProfileText, tree?: Tree): Presets[number] {
  const description = readProfileLabel(preset, 'description', tree);
  return { name: preset.name, ...(description !== undefined && { description: toSingleLine(description) }) };
}

// Saves the inputs of a `plan` run as a profile. Values that the planner chose, such as the design, are pinned: written
// to the file as stated values, so that a later release cannot choose differently.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { quoteForShell } from '../../errors/shell-word.ts';
import { profileSources, readProfile, referToFile } from '../../files/profile-files.ts';
import { extractBudgetStatements } from '../../gate/index.ts';
import { listBudgets } from '../../profile/budgets.ts';
import { copyProfile } from '../../profile/copies.ts';
import { InputError } from '../../profile/index.ts';
import { listPins, type Pin } from '../../profile/pins.ts';
import type { BudgetArguments } from '../gate/budgets.ts';
import type { Io } from '../io.ts';
import type { LoadedProfile, ProfileArguments } from '../profile/profile-arguments.ts';
import type { ReportArguments } from '../report-steps.ts';
import { findInheritance } from './inheritance.ts';
import { openOutput, resolveLinks } from './output.ts';
import { type Draft, printDraft } from './profile-draft.ts';
import { nameKey } from '../../profile/input-names.ts';

/** Flags that control one run and have no profile key, so they cannot be saved. */
const runFlags = ['baseline', 'fail-on', 'samples', 'seed'] as const;

export type SaveArguments = ReportArguments &
  BudgetArguments &
  ProfileArguments &
  Partial<Record<(typeof runFlags)[number], string | undefined>>;

/** A profile that `plan` writes with its reports, or in their place. */
export interface ProfileOutput {
  /** Throws if the file must not be written. */
  readonly check: () => void;
  /** Returns the lines that tell what was saved. */
  readonly write: (loaded: LoadedProfile) => readonly string[];
}

export function openProfile(file: string, args: SaveArguments, io: Io): ProfileOutput {
  const output = openOutput(file, io, { force: true });
  const path = resolve(io.cwd, file);
  const check = (): void => {
    output.check();
    // Overwriting needs --force even if the planner wrote the file, because users edit their profiles.
    if (args.force !== true && existsSync(path))
      throw new InputError([
        { place: `--output ${file}`, message: 'already exists', expected: 'another name, or --force' },
      ]);
  };
  const write = (loaded: LoadedProfile): readonly string[] => {
    check();
    // Resolve symbolic links, because the paths in a profile are read relative to the profile's real directory.
    const name = resolveLinks(path);
    const { draft, notes } = pinChoices(startDraft(loaded, name, args, io), name, io);
    output.write(printDraft(draft, notes));
    const unsaved = runFlags.filter((flag) => args[flag] !== undefined).map((flag) => `--${flag}`);
    return [
      `Wrote the profile ${file}.`,
      ...describePins(draft.pins),
      ...notes,
      ...(draft.inheritance?.dropsBudgets === true && draft.budgets.length > 0
        ? ['Warning: the inherited budgets apply again. To drop them, also extend a file that has only `budgets: []`.']
        : []),
      ...([...loaded.profile.inputs.values()].some(
        ({ origin }) => origin.kind === 'setting' && draft.inheritance?.includes(origin) !== true,
      )
        ? ['Values from configuration files were copied. To follow later edits, replace them with the key from.']
        : []),
      ...(unsaved.length > 0 ? [`Not saved, because a profile has no such key: ${unsaved.join(', ')}.`] : []),
      `Next: dedup-planner check ${quoteForShell(file.replace(/^-/, './-'))}`,
    ];
  };
  return { check, write };
}

export const describePins = (pins: readonly Pin[]): readonly string[] =>
  pins.length === 0 ? [] : [`Pinned ${pins.map(({ path, value }) => `${nameKey(path)}: ${value}`).join(', ')}.`];

function startDraft(loaded: LoadedProfile, name: string, args: SaveArguments, { cwd }: Io): Draft {
  const [{ profile }, { budget = [], budgets }] = [loaded, args];
  const inheritance = findInheritance(loaded, args, name, cwd, profileSources(cwd));
  return {
    profile,
    pins: [],
    prices: profile.priceFile && referToFile(profile.priceFile.name, name, cwd),
    budgets: [
      ...budget.map((expression) => ({ expression })),
      ...(budgets === undefined ? [] : extractBudgetStatements(readProfile(budgets, cwd))),
      ...listBudgets(profile.inputs.get('budgets'))
        .filter(({ source }) => inheritance?.includes(source.origin) !== true)
        .map(({ record }) => record),
    ],
    inheritance,
  };
}

function pinChoices(start: Draft, name: string, { cwd }: Io): { draft: Draft; notes: readonly string[] } {
  const { profile, pins, notes, differences } = copyProfile(
    start.profile,
    listPins,
    (copied, pinned) => ({
      profile: { name, text: printDraft({ ...start, profile: copied, pins: pinned }) },
      ...start.inheritance?.configuration,
    }),
    profileSources(cwd),
  );
  const warnings = differences.map(({ text }) => `Warning: planning this profile ${text}.`);
  return { draft: { ...start, profile, pins }, notes: [...notes, ...warnings] };
}

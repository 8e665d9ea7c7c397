// Saves the inputs of a `plan` run as a profile. Values that the planner chose, such as the design, are pinned: written
// to the file as stated values, so that a later release cannot choose differently.
import { existsSync, realpathSync } from 'node:fs';
import { dirname, relative, resolve, sep } from 'node:path';
import { quoteForShell } from '../../errors/shell-word.ts';
import { profileSources, readProfile } from '../../files/profile-files.ts';
import { extractBudgetStatements } from '../../gate/index.ts';
import type { Profile } from '../../model/inputs.ts';
import { copyProfile } from '../../profile/copies.ts';
import { InputError } from '../../profile/index.ts';
import { listPins } from '../../profile/pins.ts';
import type { BudgetArguments } from '../gate/budgets.ts';
import type { Io } from '../io.ts';
import type { ReportArguments } from '../report-steps.ts';
import { openOutput, resolveLinks } from './output.ts';
import { type Draft, printDraft } from './profile-draft.ts';
import { nameKey } from '../../profile/input-names.ts';

/** Flags that control one run and have no profile key, so they cannot be saved. */
const runFlags = ['baseline', 'fail-on', 'samples', 'seed'] as const;

export type SaveArguments = ReportArguments &
  BudgetArguments &
  Partial<Record<(typeof runFlags)[number], string | undefined>>;

/** A profile that `plan` writes with its reports, or in their place. */
interface ProfileOutput {
  /** Throws if the file must not be written. */
  readonly check: () => void;
  /** Returns the lines that tell what was saved. */
  readonly write: (profile: Profile) => readonly string[];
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
  const write = (profile: Profile): readonly string[] => {
    check();
    // Resolve symbolic links, because the path of the price file is read relative to the profile's real directory.
    const name = resolveLinks(path);
    const { draft, notes } = pinChoices(startDraft(profile, name, args, io), name, io);
    output.write(printDraft(draft, notes));
    const pinned = draft.pins.map((pin) => `${nameKey(pin.path)}: ${pin.value}`);
    const unsaved = runFlags.filter((flag) => args[flag] !== undefined).map((flag) => `--${flag}`);
    return [
      `Wrote the profile ${file}.`,
      ...(pinned.length > 0 ? [`Pinned ${pinned.join(', ')}.`] : []),
      ...notes,
      ...([...profile.inputs.values()].some(({ origin }) => origin.kind === 'setting')
        ? ['Values from configuration files were copied. To follow later edits, replace them with the key from.']
        : []),
      ...(unsaved.length > 0 ? [`Not saved, because a profile has no such key: ${unsaved.join(', ')}.`] : []),
      `Next: dedup-planner check ${quoteForShell(file.replace(/^-/, './-'))}`,
    ];
  };
  return { check, write };
}

function startDraft(profile: Profile, name: string, { budget = [], budgets }: BudgetArguments, { cwd }: Io): Draft {
  const prices = profile.priceFile && relative(dirname(name), resolve(realpathSync(cwd), profile.priceFile.name));
  return {
    profile,
    pins: [],
    prices: prices?.replaceAll(sep, '/'),
    budgets: [
      ...budget.map((expression) => ({ expression })),
      ...(budgets === undefined ? [] : extractBudgetStatements(readProfile(budgets, cwd))),
    ],
  };
}

function pinChoices(start: Draft, name: string, { cwd }: Io): { draft: Draft; notes: readonly string[] } {
  const { profile, pins, notes, differences } = copyProfile(
    start.profile,
    listPins,
    (copied, pinned) => ({ name, text: printDraft({ ...start, profile: copied, pins: pinned }) }),
    profileSources(cwd),
  );
  const warnings = differences.map(({ text }) => `Warning: planning this profile ${text}.`);
  return { draft: { ...start, profile, pins }, notes: [...notes, ...warnings] };
}

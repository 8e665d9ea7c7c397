import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { quoteForShell } from '../../errors/shell-word.ts';
import { profileSources, readProfile } from '../../files/profile-files.ts';
import { fileStatements } from '../../gate/index.ts';
import { plan } from '../../model/index.ts';
import { type Profile, withValues } from '../../model/inputs.ts';
import { detachPreset } from '../../page/presets.ts';
import { InputError, loadProfile } from '../../profile/index.ts';
import { listDifferences, listPins } from '../../profile/pins.ts';
import type { BudgetArguments } from '../gate/budgets.ts';
import type { Io } from '../io.ts';
import { pronounced, type ReportArguments, type Steps } from '../skeleton.ts';
import type { ExitCode } from '../verdict.ts';
import { openOutput } from './output.ts';
import { type Draft, printDraft } from './profile-draft.ts';
import { nameKey } from '../../profile/input-names.ts';

/** These describe a run, so a profile has no key for them. */
const runFlags = ['baseline', 'fail-on', 'samples', 'seed'] as const;

export type SaveArguments = ReportArguments &
  BudgetArguments &
  Partial<Record<(typeof runFlags)[number], string | undefined>>;

export type PlanSteps<Input> = Required<Omit<Steps<'plan', Input>, 'checkReplacement'>>;

/** Runs the steps of `plan`, and writes a profile in place of the report. */
export async function saveProfile<Input extends { readonly profile: Profile }>(
  file: string,
  { read, compute, verdict }: PlanSteps<Input>,
  args: SaveArguments,
  io: Io,
): Promise<ExitCode> {
  const output = openOutput(file, io, { force: true });
  const input = await read([]);
  output.check();
  const path = resolve(io.cwd, file);
  // Unlike a report, a profile that we wrote may have been edited since.
  if (args.force !== true && existsSync(path))
    throw new InputError([
      { place: `--output ${file}`, message: 'already exists', expected: 'another name, or --force' },
    ]);
  const document = await compute(input);
  // The loader resolves the price file from the real directory of a profile.
  const name = existsSync(path) ? realpathSync(path) : join(realpathSync(dirname(path)), basename(path));
  const { draft, notes } = pinChoices(startDraft(input.profile, name, args, io), name, io);
  output.write(printDraft(draft, notes));
  const pinned = draft.pins.map((pin) => `${nameKey(pin.path)}: ${pin.value}`);
  const unsaved = runFlags.filter((flag) => args[flag] !== undefined).map((flag) => `--${flag}`);
  const { code, says = [] } = await verdict(document, input);
  const lines = [
    `Wrote the profile ${file}.`,
    ...(pinned.length > 0 ? [`Pinned ${pinned.join(', ')}.`] : []),
    ...notes,
    ...([...input.profile.inputs.values()].some(({ origin }) => origin.kind === 'setting')
      ? ['Values from configuration files were copied. To follow later edits, replace them with the key from.']
      : []),
    ...(unsaved.length > 0 ? [`Not saved, because a profile has no such key: ${unsaved.join(', ')}.`] : []),
    `Next: dedup-planner check ${quoteForShell(file.replace(/^-/, './-'))} --fail-on failure`,
  ];
  return pronounced({ code, says: [...lines, ...says] }, io);
}

function startDraft(profile: Profile, name: string, { budget = [], budgets }: BudgetArguments, { cwd }: Io): Draft {
  const prices = profile.priceFile && relative(dirname(name), resolve(realpathSync(cwd), profile.priceFile.name));
  return {
    profile,
    pins: [],
    prices: prices?.replaceAll(sep, '/'),
    budgets: [
      ...budget.map((expression) => ({ expression })),
      ...(budgets === undefined ? [] : fileStatements(readProfile(budgets, cwd))),
    ],
  };
}

/** A flag can override values that a key of a profile cannot. Each repair is made only if it restores the answer. */
const repairs: readonly (readonly [note: string, repair: (profile: Profile) => Profile])[] = [
  [
    'Not saved: inbox.measured.bytes, because in a profile the measurement would override your row size.',
    (profile) => withValues(profile, { 'inbox.measured.bytes': undefined }),
  ],
  ['The values of the preset are copied, because extending it would change the plan.', detachPreset],
];

/** The model treats a value by its origin, so each draft is planned again, and a pin must not change the answer. */
function pinChoices(start: Draft, name: string, { cwd }: Io): { draft: Draft; notes: readonly string[] } {
  const planned = plan(start.profile, { details: false });
  const compare = (draft: Draft): readonly string[] => {
    try {
      const saved = loadProfile({ profile: { name, text: printDraft(draft) } }, profileSources(cwd));
      return listDifferences(planned, plan(saved, { details: false }));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return error.faults.map(({ message }) => `is rejected (${message})`);
    }
  };
  const pins = listPins(planned);
  if (compare({ ...start, pins }).length === 0) return { draft: { ...start, pins }, notes: [] };
  let draft = start;
  const notes: string[] = [];
  for (const [note, repair] of repairs) {
    const next = { ...draft, profile: repair(draft.profile) };
    if (compare(next).length >= compare(draft).length) continue;
    draft = next;
    notes.push(note);
  }
  const unavoidable = compare(draft);
  for (const pin of pins) {
    const next = { ...draft, pins: [...draft.pins, pin] };
    const changes = compare(next).filter((change) => !unavoidable.includes(change));
    if (changes.length === 0) draft = next;
    else notes.push(`Not pinned: ${nameKey(pin.path)} (${pin.value}). Setting it ${changes.join(' and ')}.`);
  }
  return { draft, notes: [...notes, ...compare(draft).map((change) => `Warning: planning this profile ${change}.`)] };
}

import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { createCachedSources } from '../../../files/profile-files.ts';
import { designKey, diffPlans } from '../../../gate/index.ts';
import { type DirectoryDiff, plan, type PlanSnapshot } from '../../../model/index.ts';
import { type Fault, InputError } from '../../../profile/index.ts';
import { snapshotPlan } from '../../../report/plan/snapshot.ts';
import { labelSource } from '../../../tools/connections/database-url.ts';
import { command, type Flags, type Positionals } from '../../command.ts';
import { diffDirectories } from './diff-directories.ts';
import { comparedInputFlags, fullFlag, readInputFlags, reportFlags, selectsPrices } from '../../flags.ts';
import type { Io } from '../../io.ts';
import {
  type Edits,
  type OperandOptions,
  type OperandText,
  parseOperand,
  readOperandText,
} from '../../gate/operand.ts';
import type { Revision } from '../../gate/revision/revision.ts';
import { mayBeRevision, withRevision } from '../../gate/revision/with-revision.ts';
import { everyInput, IgnoredFlags } from '../../profile/ignored-flags.ts';
import { loadWithNativeSettings } from '../../profile/native-settings.ts';
import type { ProfileArguments } from '../../profile/profile-arguments.ts';
import type { RouteResource } from '../../../model/inputs.ts';
import type { SettingsVariant } from '../../../tools/settings/index.ts';
import { Configuration, rejectConflicts, requestSettings } from '../../profile/settings-files.ts';
import { runReport } from '../../report-steps.ts';
import { exitCodes, type Verdict } from '../../verdict.ts';

const example = 'dedup-planner diff main.json service.yaml';

const positionals = {
  BASE: {
    type: 'string',
    describe:
      'A profile, a directory of profiles, a git revision, REVISION:PATH, preset:NAME, a plan saved as JSON, or - for standard input',
  },
  HEAD: {
    type: 'string',
    describe: 'The plan or directory to compare with BASE. Defaults to BASE with the input options and --from applied.',
  },
} as const satisfies Positionals;

const sharedFlags = { ...comparedInputFlags, ...reportFlags('diff') };

const flags = {
  ...sharedFlags,
  full: {
    ...fullFlag.full,
    describe: 'Also print every finding, input and metric that differs between two plans.',
    brief: 'Print every change',
  },
} as const satisfies Flags;

/** `dedup-planner diff`: compares two plans, or two directories of profiles. BASE is the old version, HEAD the new. */
export const diff = command({
  positionals,
  flags,
  modes: [
    {
      name: 'two directories',
      isSelected: ({ BASE, HEAD = BASE }, io) =>
        BASE !== undefined &&
        HEAD !== undefined &&
        isDirectory(HEAD, io) &&
        (isDirectory(BASE, io) || mayBeRevision(BASE, io)),
      takes: { ...positionals, ...sharedFlags },
    },
    { name: 'two plans', takes: { ...positionals, ...flags } },
  ],
  examples: [
    ['diff preset:payments-ledger service.yaml', 'Compare your profile with a preset'],
    ['diff service.yaml --throughput 5000/s', 'Show the effect of another input'],
    ['diff main.json service.yaml --format markdown', 'Compare a saved plan with the current profile'],
    ['diff origin/main services', 'List the profiles that changed since a git revision'],
    ['diff service.yaml --from infra/', 'Find differences between a profile and the configuration files'],
  ],
  epilogue:
    'The input options of plan, such as --throughput, --set and --preset, apply to HEAD. With two arguments, --from, ' +
    '--cost and --prices apply to both.',
  run: ({ BASE: operand, HEAD: head, ...others }, ownIo) =>
    withRevision(head === undefined ? undefined : operand, undefined, ownIo, (revision) => {
      const base = revision && head !== undefined ? openCounterpart(revision, head, ownIo) : operand;
      const io = revision ? relabelNotes(revision, ownIo) : ownIo;
      const args = { ...others, revision };
      const edited = head ?? (listEdits(args).length > 0 ? base : undefined);
      if (base !== undefined && edited !== undefined && isDirectory(base, io) && isDirectory(edited, io)) {
        const read = (): Promise<DirectoryDiff> =>
          readOperands(args, io, true, (parse) =>
            diffDirectories(
              base,
              edited,
              { base: (text) => parse(text, 'base'), head: (text) => parse(text, 'head') },
              io,
            ),
          );
        return runReport(
          {
            document: 'changes',
            read,
            compute: (changes) => revision?.relabel(changes) ?? changes,
            verdict: judgeDirectories,
          },
          args,
          io,
        );
      }
      return runReport(
        {
          document: 'diff',
          read: () => readPlans(base, head, args, io),
          compute: (plans) => {
            revision?.relabel(plans.base);
            return {
              ...diffPlans(plans.base, plans.head, (profile) => designKey(plan(profile).recommendation)),
              full: args.full,
            };
          },
        },
        args,
        io,
      );
    }),
});

type DiffArguments = Omit<ProfileArguments, 'PROFILE'> & { readonly revision: Revision | undefined };

type Side = keyof PlanPair;

interface PlanPair {
  readonly base: PlanSnapshot;
  readonly head: PlanSnapshot;
}

const isDirectory = (operand: string, { cwd }: Io): boolean =>
  operand !== '-' && statSync(resolve(cwd, operand), { throwIfNoEntry: false })?.isDirectory() === true;

/** The inputs that apply only to HEAD. Undefined if there are none. */
function readEdits(args: DiffArguments, io: Io): Edits | undefined {
  const { preset } = args;
  if (listEdits(args).length === 0) return undefined;
  const notes = new Set<string>();
  return {
    request: { flags: readInputFlags(args), ...(preset !== undefined && { preset }) },
    onNote: (note) => {
      if (!notes.has(note)) io.stderr.write(`${note}\n`);
      notes.add(note);
    },
  };
}

/** The file or directory in a revision to compare with HEAD: that of `REVISION:PATH`, or the one at the same path. */
function openCounterpart(revision: Revision, head: string, { cwd }: Io): string {
  if (revision.path !== undefined) return revision.path;
  if (existsSync(resolve(cwd, head))) return revision.open(revision.locate(head));
  throw new InputError([
    {
      place: labelSource(head),
      message: `is not a file or directory, so it has no earlier version in ${revision.name}`,
      expected: 'a path as HEAD, or REVISION:PATH as BASE',
      example: 'dedup-planner diff origin/main services',
    },
  ]);
}

/** Notes on configuration files are printed for both sides, and name those files. */
const relabelNotes = (revision: Revision, io: Io): Io => ({
  ...io,
  stderr: { ...io.stderr, write: (text) => io.stderr.write(revision.relabelText(text)) },
});

/**
 * Calls `read` with a function that turns a profile, preset or saved plan into a plan snapshot, and then reports the
 * flags that none of them used. `--from`, `--cost` and `--prices` apply to both BASE and HEAD.
 */
async function readOperands<Result>(
  args: DiffArguments,
  io: Io,
  isDirectoryDiff: boolean,
  read: (parse: (text: OperandText, side: Side) => Promise<PlanSnapshot>) => Promise<Result>,
): Promise<Result> {
  const cached = createCachedSources(io.cwd, io.filesRead);
  const sources = args.revision?.wrapSources(cached) ?? cached;
  const configuration = new Configuration({ ...args, isCompared: true }, io, sources);
  // Read `--from` up front, so that an error in it is reported once instead of once per profile.
  if (args.from !== undefined) await configuration.read(args.from);
  const options: OperandOptions = {
    io,
    sources,
    prices: readInputFlags(args).filter(selectsPrices),
    planning: isDirectoryDiff ? { comparison: false } : {},
    selectSettings: async (request) => {
      await args.revision?.prepare(request, sources);
      const variant = await configuration.selectVariant(request);
      // A directory diff omits unchanged profiles, so queues that `--from` ignored are noted on standard error instead.
      if (isDirectoryDiff) configuration.noteIgnoredQueues(variant);
      return args.revision && variant ? relabelRoute(variant, args.revision) : variant;
    },
  };
  const ignoredFlags = new IgnoredFlags();
  const edits = readEdits(args, io);
  const result = await read(async (text, side) => {
    const snapshot = await parseOperand(text, side === 'head' ? { ...options, edits } : options);
    if (edits ? side === 'head' : options.prices.length > 0) ignoredFlags.add(snapshot.profile, everyInput);
    return snapshot;
  });
  await configuration.rejectUnusedTables();
  ignoredFlags.print(io);
  return result;
}

/** The text of a route is listed on demand, and so after the rest of a plan has got the name of its revision. */
function relabelRoute(variant: SettingsVariant, revision: Revision): SettingsVariant {
  const { evidence } = variant;
  const listResources = (): readonly RouteResource[] => revision.relabel(evidence?.listResources?.() ?? []);
  return evidence === undefined ? variant : { ...variant, evidence: { ...evidence, listResources } };
}

async function readPlans(
  base: string | undefined,
  head: string | undefined,
  args: DiffArguments,
  io: Io,
): Promise<PlanPair> {
  if (base === undefined && args.preset !== undefined)
    return readPlans(`preset:${args.preset}`, head, { ...args, preset: undefined }, io);
  if (base === undefined) throw new InputError([describeMissingArguments(true)]);
  const directory = [base, head].find((operand) => operand !== undefined && isDirectory(operand, io));
  if (directory !== undefined) throw new InputError([describeSingleDirectory(directory)]);
  if (base === '-' && head === '-') throw new InputError([doubleStdinError]);
  if (head !== undefined) {
    const plans = await readOperands(args, io, false, (parse) =>
      readBoth([base, head], async (operand, side) => parse(await readOperandText(operand, io), side)),
    );
    if (args.from !== undefined && plans.base.savedBy !== undefined && plans.head.savedBy !== undefined)
      throw new InputError([savedPlansError]);
    return plans;
  }
  const isEdited = listEdits(args).length > 0;
  if (args.from === undefined && !isEdited) throw new InputError([describeMissingArguments(false)]);
  // Without HEAD, compare BASE as written against BASE with the inputs and the `--from` settings applied on top.
  const text = await readOperandText(base, io);
  const plans = await readOperands(
    { ...args, from: undefined, table: args.from ? undefined : args.table },
    io,
    false,
    async (parse) => {
      const written = await parse(text, 'base');
      return { base: written, head: isEdited ? await parse(text, 'head') : written };
    },
  );
  const name = `${plans.base.name} with ${[...(args.from ?? []).map(labelSource), ...listEdits(args)].join(', ')}`;
  if (args.from === undefined) return { ...plans, head: { ...plans.head, name } };
  const sources = createCachedSources(io.cwd, io.filesRead);
  // The systems that BASE names determine which settings apply. Only a saved JSON plan has `savedBy`.
  const baseRequest =
    'preset' in text ? {} : plans.base.savedBy === undefined ? { profile: text } : { base: plans.head.profile };
  const variant = await new Configuration(args, io, sources).selectVariant(baseRequest);
  // The flags are applied again, because they override the settings. Their notes are already printed.
  const request = { ...requestSettings(variant), flags: readInputFlags(args), base: plans.head.profile };
  const profile = await loadWithNativeSettings(request, sources, () => undefined);
  if (variant !== undefined) rejectConflicts(variant, profile);
  return { base: plans.base, head: snapshotPlan(name, plan(profile)) };
}

/** The inputs that apply only to HEAD, as they were typed. */
const listEdits = (args: DiffArguments): readonly string[] => [
  ...(args.preset === undefined ? [] : [`--preset ${args.preset}`]),
  ...readInputFlags(args)
    .filter((value) => !selectsPrices(value))
    .map(({ flag, path, text }) => (flag === '--set' ? `--set ${path}=${text}` : `${flag} ${text}`)),
];

function judgeDirectories({ faults }: DirectoryDiff): Verdict {
  const [first] = faults;
  if (first === undefined) return { code: exitCodes.fine };
  const others = faults.length > 1 ? [`and ${faults.length - 1} more in the report`] : [];
  return { code: exitCodes.inputWrong, messages: [`${first.at}: ${first.message}`, ...others] };
}

/** Reads BASE and HEAD even if one of them fails, so that the errors of both are reported together. */
async function readBoth(
  [base, head]: readonly [base: string, head: string],
  read: (operand: string, side: Side) => Promise<PlanSnapshot>,
): Promise<PlanPair> {
  const results = await Promise.allSettled([read(base, 'base'), read(head, 'head')]);
  const [first, second] = results;
  if (first.status === 'fulfilled' && second.status === 'fulfilled') return { base: first.value, head: second.value };
  const faults = results.flatMap((result) => {
    if (result.status === 'fulfilled') return [];
    if (result.reason instanceof InputError) return result.reason.faults;
    throw result.reason;
  });
  // Remove duplicates, because BASE and HEAD can fail on the same configuration file.
  throw new InputError([...new Map(faults.map((fault) => [JSON.stringify(fault), fault])).values()]);
}

const describeSingleDirectory = (directory: string): Fault => ({
  place: directory,
  message: 'is a directory, but the other side is not',
  expected: 'two directories, or two profiles or plans',
  example: 'dedup-planner diff origin/main services',
});

function describeMissingArguments(areBothMissing: boolean): Fault {
  const message = areBothMissing ? 'missing BASE and HEAD arguments' : 'missing HEAD argument';
  return {
    place: 'dedup-planner diff',
    message,
    expected: 'BASE and HEAD, each a profile, preset:NAME, a saved JSON plan or -',
    example,
  };
}

const savedPlansError: Fault = {
  place: '--from',
  message: 'does not apply to two saved plans, which already have their inputs',
  expected: '--from only with a profile, a preset or a single saved plan',
};

const doubleStdinError: Fault = {
  place: 'dedup-planner diff',
  message: 'BASE and HEAD cannot both be standard input',
  expected: 'a file or preset:NAME for the other',
  example,
};

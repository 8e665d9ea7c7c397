import type { Io } from '../io.ts';
import type { LoadedProfile } from '../profile/profile-arguments.ts';
import { printVerdict, runReport, type ReportSteps } from '../report-steps.ts';
import type { ExitCode } from '../verdict.ts';
import { hasFormatPrefix } from './formats.ts';
import type { SaveArguments } from './save-profile.ts';

type PlanSteps<Input> = Required<Omit<ReportSteps<'plan', Input>, 'checkReplacement'>>;

const isProfile = (argument: string): boolean => /\.ya?ml$/i.test(argument) && !hasFormatPrefix('plan', argument);

/** Whether the only output is a profile, so that no report is printed. */
export function savesOnlyProfile({ output = [], format }: Pick<SaveArguments, 'output' | 'format'>): boolean {
  const files = [...new Set([output].flat())];
  return files.length === 1 && format === undefined && files.every(isProfile);
}

/**
 * Runs `plan` and writes its outputs. A single `--output` replaces standard output. With several, the report still goes
 * to standard output as well. An output that is a YAML file receives the profile instead of a report.
 */
export async function reportOrSave<Input extends LoadedProfile>(
  steps: PlanSteps<Input>,
  args: SaveArguments,
  io: Io,
): Promise<ExitCode> {
  const files = [...new Set([args.output ?? []].flat())];
  if (files.length > 1) {
    const profiles = files.filter(isProfile);
    const output = files.filter((file) => !profiles.includes(file));
    const { readTargets, rejectSharedFile } = await import('./targets.ts');
    rejectSharedFile([...profiles, ...readTargets('plan', output, io).map(({ file }) => file)], io);
    return runReport(await addProfileSaving(steps, profiles, args, io), { ...args, output }, io);
  }
  if (!savesOnlyProfile(args))
    return runReport(await addProfileSaving(steps, [], args, io), { ...args, output: files[0] }, io);
  const { read, compute, verdict } = await addProfileSaving(steps, files, args, io);
  const input = await read([]);
  return printVerdict(await verdict(await compute(input), input), io);
}

/** Extends `steps` to save the profile to each of `files`, and to update that of `--write`. The files are checked before the plan is computed. */
async function addProfileSaving<Input extends LoadedProfile>(
  steps: PlanSteps<Input>,
  files: readonly string[],
  args: SaveArguments,
  io: Io,
): Promise<PlanSteps<Input>> {
  if (files.length === 0 && args.write === undefined) return steps;
  const [{ openProfile }, { openPinnedProfile }] = await Promise.all([
    import('./save-profile.ts'),
    import('./pin-profile.ts'),
  ]);
  const outputs = [
    ...files.map((file) => openProfile(file, args, io)),
    ...(args.write === undefined ? [] : [openPinnedProfile(args.write, args.PROFILE, io)]),
  ];
  return {
    ...steps,
    compute: (input) => {
      for (const { check } of outputs) check();
      return steps.compute(input);
    },
    verdict: async (document, input) => {
      const lines = outputs.flatMap(({ write }) => write(input));
      const { code, messages = [] } = await steps.verdict(document, input);
      return { code, messages: [...lines, ...messages] };
    },
  };
}

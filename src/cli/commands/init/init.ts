import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { Readable } from 'node:stream';
import { quoteForShell } from '../../../errors/shell-word.ts';
import { type Fault, InputError, loadProfile } from '../../../profile/index.ts';
import { readChain } from '../../../profile/layers.ts';
import { command } from '../../command.ts';
import { profileSources, referToFile } from '../../../files/profile-files.ts';
import { writeFirstProfile } from './first-profile.ts';
import { renderWithoutRate } from './missing-rate.ts';
import { forceFlag, profileFlags } from '../../flags.ts';
import { readLayout, openOutput, resolveLinks } from '../../output/output.ts';
import { defaultProfileFile } from '../../profile/profile-arguments.ts';
import { Configuration, requestSettings } from '../../profile/settings-files.ts';
import { exitCodes } from '../../verdict.ts';
import { plan } from '../plan.ts';

/** `dedup-planner init`: asks questions on the terminal, writes a commented profile and prints its plan. */
export const init = command({
  positionals: { FILE: { type: 'string', describe: `The profile to write (default: ${defaultProfileFile})` } },
  flags: { preset: profileFlags.preset, ...forceFlag },
  examples: [
    ['init', 'Answer about eight questions and get a plan'],
    ['init orders.yaml --preset kafka-to-postgres', 'Use the values of a preset as default answers'],
  ],
  epilogue:
    'Leave an answer empty if you do not know it; the plan says what it assumes. `plan` reads dedup-planner.yaml by default.',
  run: async ({ FILE: file = defaultProfileFile, preset, force = false }, io) => {
    const { conversation } = io;
    if (conversation === undefined) throw new InputError([noTerminalError]);
    if (!force && existsSync(resolve(io.cwd, file))) throw new InputError([describeExistingFile(file)]);
    const output = openOutput(file, io, { force, format: 'yaml' });
    // Imported on demand, because loading the prompt library takes longer than computing a plan.
    const { interview } = await import('./interview.ts');
    const sources = profileSources(io.cwd, io.filesRead);
    const start = preset === undefined ? {} : { preset };
    const settings = requestSettings(await new Configuration({}, io, sources).selectVariant(start));
    const [base] = readChain(start, sources).bases;
    output.check();
    const answers = await interview(conversation, { ...start, ...settings }, sources);
    if (answers === 'cancelled') {
      io.stderr.write('\nCancelled; no profile was written.\n');
      return exitCodes.cancelled;
    }
    const name = file.replace(/^.*\//, '').replace(/\.ya?ml$/i, '');
    const link = base?.preset === false ? referToFile(base.name, resolveLinks(resolve(io.cwd, file)), io.cwd) : preset;
    const text = writeFirstProfile(name === 'dedup-planner' || name === '-' ? 'service' : name, link, answers);
    output.write(text);
    const { isStandardOutput } = output;
    const planCommand = `dedup-planner plan ${isStandardOutput ? 'FILE' : quoteForShell(file)}`;
    const hasRate = answers.profile.inputs.has('workload.throughput');
    io.stderr.write(
      isStandardOutput ? '\n' : `\nWrote ${file}.${hasRate ? ` To print its plan again: ${planCommand}` : ''}\n\n`,
    );
    // If the profile went to standard output, print the plan to standard error, so that the output stays valid YAML.
    const planIo = isStandardOutput ? { ...io, stdin: Readable.from([Buffer.from(text)]), stdout: io.stderr } : io;
    if (hasRate) return plan.run({ PROFILE: file }, planIo);
    const profile = loadProfile({ profile: { name: file, text }, ...settings }, sources);
    planIo.stdout.write(renderWithoutRate(profile, planCommand, readLayout({}, planIo, openOutput(undefined, planIo))));
    return exitCodes.fine;
  },
});

const noTerminalError: Fault = {
  place: 'init',
  message: 'requires an interactive terminal',
  expected: 'a terminal; in a script, pass flags to plan or copy a preset',
  example: `dedup-planner presets show payments-ledger > ${defaultProfileFile}`,
};

const describeExistingFile = (file: string): Fault => ({
  place: file,
  message: 'already exists',
  expected: 'the name of a new file, or --force to replace it',
  example: 'dedup-planner init orders.yaml',
});

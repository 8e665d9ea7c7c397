import { lstatSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { quoteForShell } from '../../errors/shell-word.ts';
import { InputError, isProfile, noSources, type ProfileText } from '../../profile/index.ts';
import { buildSettingsDocument } from '../../tools/settings/report.ts';
import { findSharedVariant } from '../../tools/settings/shared-variant.ts';
import { updateProfileText, renderNewProfile } from '../../tools/settings/written-profile.ts';
import { version } from '../../version.ts';
import { syntaxTitles } from '../../tools/settings/syntax.ts';
import { command } from '../command.ts';
import { profileSources, readProfile } from '../../files/profile-files.ts';
import { failOnFlag, fromFlag, multiReportFlags } from '../flags.ts';
import { openOutput } from '../output/output.ts';
import { Configuration } from '../profile/settings-files.ts';
import { runReport } from '../report-steps.ts';
import { choosePolicy } from '../../gate/fail-on.ts';
import { exitCodes } from '../verdict.ts';
import type { SettingsReading } from '../../tools/settings/index.ts';
import type { Io } from '../io.ts';

/**
 * `dedup-planner settings`: reads the configuration files of a service, and reports the profile inputs that they imply
 * and any unsafe settings. `--write` saves those inputs as a profile.
 */
export const settings = command({
  positionals: {
    PATH: {
      type: 'string',
      array: true,
      describe: 'Files, directories, globs, or - for standard input. FILE#NAME selects a queue, client or environment.',
    },
  },
  flags: {
    table: fromFlag.table,
    write: {
      type: 'string',
      group: 'Output',
      describe: 'Save the values as a commented profile, or update an existing profile.',
      example: 'service.yaml',
    },
    ...multiReportFlags('settings'),
    ...failOnFlag,
  },
  examples: [
    ['settings src/main/resources deploy/ infra/', 'review the configuration of a service'],
    ['settings deploy/*.yaml --write service.yaml', 'generate a profile for the plan command'],
    ["settings 'infra/main.tf#orders'", 'select one of several queues'],
    ['settings . --format sarif --fail-on failure', 'report to code scanning, and exit with 1 on failures'],
  ],
  epilogue:
    'A linter for configuration files and an importer of SQL tables. It does not read application code or stacks in code. ' +
    'Backups, examples, and CI, test and Compose files are read only if you name them. ' +
    `Supported formats: ${syntaxTitles.join(', ')}. Supported systems: ` +
    'Kafka clients, brokers, topics and connectors, Spring Boot, SQS, Lambda, Kinesis, Pub/Sub, Service Bus, JetStream, RabbitMQ, ' +
    'Pulsar, Flink, Redis, PostgreSQL, Celery, MassTransit and NServiceBus. `dedup-planner systems show kafka` lists the settings of a system. ' +
    'File contents are never executed, and passwords are never printed.',
  run: (args, io) =>
    runReport(
      {
        document: 'settings',
        read: async () => {
          if (args.PATH === undefined || args.PATH.length === 0) throw new InputError([missingPathError]);
          rejectNamedPipe(args.write, io.cwd);
          const profile = args.force === true ? undefined : readExistingProfile(args.write, io.cwd);
          const target =
            args.write === undefined
              ? undefined
              : openOutput(args.write, io, { force: args.force, editsInPlace: profile !== undefined, flag: '--write' });
          const settingsFiles = await new Configuration(args, io, noSources).read(args.PATH);
          for (const note of settingsFiles.absenceNotes) io.stderr.write(`${note}\n`);
          const settingsToSave = selectCommonSettings(settingsFiles.reading);
          target?.write(
            profile === undefined ? renderNewProfile(settingsToSave) : await updateProfile(profile, settingsToSave, io),
          );
          return { ...settingsFiles, isUpdated: profile !== undefined };
        },
        compute: ({ reading, unread }) => buildSettingsDocument(reading, unread, version),
        verdict: ({ findings }, { isUpdated, reading }) => {
          const writeMessages = describeNextStep(args.write, isUpdated, reading.layer.has('workload.throughput'));
          const failingFindings = findings.filter(({ level }) =>
            choosePolicy(args['fail-on']).findings.includes(level),
          );
          if (failingFindings.length === 0) return { code: exitCodes.fine, messages: writeMessages };
          const rules = [...new Set(failingFindings.map(({ rule }) => rule))].join(', ');
          return {
            code: exitCodes.limitBroken,
            messages: [...writeMessages, `Findings rejected by --fail-on ${args['fail-on']}: ${rules}`],
          };
        },
      },
      args,
      io,
    ),
});

/**
 * Chooses the values that `--write` saves. If the files describe several instances of a queue, such as the calls of one
 * Terraform module, and none is selected, these are the settings common to all instances, as in `plan`.
 * A variant is the settings of one queue or consumer, and is secondary if that consumer has none of its own. A `layer`
 * maps input paths to the values read from the files.
 */
function selectCommonSettings(reading: SettingsReading): SettingsReading {
  const commonVariant = reading.variants.some(({ names }) => names.length > 0) && findSharedVariant(reading.variants);
  return commonVariant && !reading.variants.some(({ isSecondary }) => isSecondary)
    ? { ...reading, layer: commonVariant.layer }
    : reading;
}

/** The files that a profile reads through its `from` key. An error in that key is ignored here; `plan` reports it. */
async function listFromFiles(profile: ProfileText, io: Io): Promise<readonly string[]> {
  try {
    const { hashes } = await new Configuration({}, io, profileSources(io.cwd)).read([], { profile });
    return [...hashes.keys()];
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}

/**
 * Returns the text of the profile with the settings merged in. Values from files that the profile already reads through
 * its `from` key are not copied, because a copy would override every later edit to those files.
 */
async function updateProfile(profile: ProfileText, reading: SettingsReading, io: Io): Promise<string> {
  const fromFiles = await listFromFiles(profile, io);
  const layer = new Map(
    [...reading.layer].filter(([, { origin }]) => origin.kind !== 'setting' || !fromFiles.includes(origin.file)),
  );
  if (layer.size < reading.layer.size)
    io.stderr.write(`Not copied: the values that ${profile.name} already reads through its key "from".\n`);
  return updateProfileText(profile, { ...reading, layer });
}

/** Rejects a named pipe as the `--write` target, because opening one blocks until it has a reader. */
function rejectNamedPipe(file: string | undefined, cwd: string): void {
  if (file === undefined || lstatSync(resolve(cwd, file), { throwIfNoEntry: false })?.isFIFO() !== true) return;
  throw new InputError([
    { place: `--write ${file}`, message: 'is a named pipe', expected: 'a regular file, or - for standard output' },
  ]);
}

/** Reads the `--write` target if it exists and is a profile. Such a file is updated instead of replaced. */
function readExistingProfile(file: string | undefined, cwd: string): ProfileText | undefined {
  if (
    file === undefined ||
    file === '-' ||
    statSync(resolve(cwd, file), { throwIfNoEntry: false })?.isFile() !== true
  ) {
    return undefined;
  }
  const profile = readProfile(file, cwd);
  return isProfile(profile) ? profile : undefined;
}

/**
 * The message after `--write`, with the command to run next. Configuration files rarely give a message rate, so for a
 * new profile without one, the command includes `--throughput`.
 */
function describeNextStep(file: string | undefined, isUpdated: boolean, hasRate: boolean): readonly string[] {
  if (file === undefined || file === '-') return [];
  return isUpdated || hasRate
    ? [`${isUpdated ? 'Updated' : 'Written'}: ${file}. Next: dedup-planner plan ${quoteForShell(file)}`]
    : [`Written: ${file}. Next, with your own rate: dedup-planner plan ${quoteForShell(file)} --throughput 2000/s`];
}

const missingPathError = {
  place: 'dedup-planner settings',
  message: 'no path given',
  expected: 'configuration files or directories',
  example: 'dedup-planner settings src/main/resources infra/',
};

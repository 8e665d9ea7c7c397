import { statSync } from 'node:fs';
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
      isVerbatim: true,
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
          const write = args.write === undefined ? undefined : openProfileWriter(args.write, io);
          const settingsFiles = await new Configuration(args, io, noSources).read(args.PATH);
          for (const note of settingsFiles.absenceNotes) io.stderr.write(`${note}\n`);
          return { ...settingsFiles, isUpdated: (await write?.(selectCommonSettings(settingsFiles.reading))) === true };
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
    const { hashes } = await new Configuration({}, io, profileSources(io.cwd, io.filesRead)).read([], { profile });
    return [...hashes.keys()];
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}

/**
 * Leaves out the values from files that the profile already reads through its `from` key, because a copy would override
 * every later edit to those files.
 */
async function omitFollowedValues(profile: ProfileText, reading: SettingsReading, io: Io): Promise<SettingsReading> {
  const fromFiles = await listFromFiles(profile, io);
  const layer = new Map(
    [...reading.layer].filter(([, { origin }]) => origin.kind !== 'setting' || !fromFiles.includes(origin.file)),
  );
  if (layer.size < reading.layer.size)
    io.stderr.write(`Not copied: the values that ${profile.name} already reads through its key "from".\n`);
  return { ...reading, layer };
}

/**
 * Opens the file of `--write`. The returned function merges the settings into the profile as it is at that moment, or
 * creates one, and tells whether the profile existed.
 */
function openProfileWriter(file: string, io: Io): (reading: SettingsReading) => Promise<boolean> {
  const target = openOutput(file, io, { editsInPlace: true, flag: '--write' });
  readExistingProfile(file, io.cwd);
  return async (reading) => {
    const before = readExistingProfile(file, io.cwd);
    const settingsToSave = before === undefined ? reading : await omitFollowedValues(before, reading, io);
    // Reading the files under `from` takes time too.
    const profile = readExistingProfile(file, io.cwd);
    target.write(profile === undefined ? renderNewProfile(settingsToSave) : updateProfileText(profile, settingsToSave));
    return profile !== undefined;
  };
}

/**
 * Reads the profile in the file of `--write`. Undefined if the file is missing or empty.
 * @throws InputError if it holds anything else, or is a named pipe, whose opening would block until it has a reader.
 */
function readExistingProfile(file: string, cwd: string): ProfileText | undefined {
  const place = `--write ${file}`;
  const stats = file === '-' ? undefined : statSync(resolve(cwd, file), { throwIfNoEntry: false });
  if (stats?.isFIFO() === true)
    throw new InputError([{ place, message: 'is a named pipe', expected: 'a regular file, or - for standard output' }]);
  if (stats?.isFile() !== true || stats.size === 0) return undefined;
  const profile = readProfile(file, cwd);
  // A file without settings gives a profile that has only comments.
  if (isProfile(profile) || !/^[ \t]*[^#\s]/m.test(profile.text)) return profile;
  throw new InputError([
    {
      place,
      message: 'cannot be written: the file exists and is not a profile',
      expected: 'a profile, or a new file',
    },
  ]);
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

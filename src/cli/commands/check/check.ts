import { resolve } from 'node:path';
import { readProfile, createCachedSources } from '../../../files/profile-files.ts';
import { checkLevel, choosePolicy } from '../../../gate/fail-on.ts';
import {
  affectsPlan,
  BudgetParser,
  compareVersions,
  buildErrorRow,
  summarizeFleet,
  listUnselectedEdits,
} from '../../../gate/index.ts';
import type { Fleet, FleetRow } from '../../../model/index.ts';
import { InputError, isProfile, type ProfileSources, readStatedInputs } from '../../../profile/index.ts';
import { fillRounded, omitUndefined } from '../../../report/template.ts';
import { holdsForeignText } from '../../output/signature.ts';
import { printIgnored } from '../../parsing/modes.ts';
import { IgnoredFlags } from '../../profile/ignored-flags.ts';
import { Configuration } from '../../profile/settings-files.ts';
import { compareBudgetFile } from './baseline-budgets.ts';
import { listRemovedFiles, wasProfile } from './baseline-directory.ts';
import { openBaseline } from './baseline.ts';
import { readBudgetArguments } from '../../gate/budgets.ts';
import { withRevision } from '../../gate/revision/with-revision.ts';
import { type Checker, checkSubject, toVersion, wasInvalid } from './check-subject.ts';
import type { SubjectResult } from './consumer-rows.ts';
import { type Arguments, command } from '../../command.ts';
import { budgetFlags, costFlags, gateFlag, fromFlag, readInputFlags, multiReportFlags, setFlag } from '../../flags.ts';
import { Progress } from '../../output/progress.ts';
import { runReport } from '../../report-steps.ts';
import { findSubjects, type Subject } from './subjects.ts';
import { exitCodes, type Verdict } from '../../verdict.ts';
import { describeSkipped } from '../../gate/skipped-paths.ts';
import { resolveKey } from '../../../profile/short-names.ts';

/**
 * `dedup-planner check`: plans many profiles (a fleet), and reports one table row for each and an overall exit code. An
 * invalid profile gets an error row and does not stop the others from being checked.
 */
export const check = command({
  positionals: {
    PROFILE: {
      type: 'string',
      array: true,
      describe: 'Files, directories, globs, preset:NAME, or - for standard input; !GLOB excludes files',
    },
  },
  flags: {
    ...setFlag,
    ...fromFlag,
    ...costFlags,
    ...budgetFlags,
    ...multiReportFlags('check'),
    'fail-on': { ...gateFlag['fail-on'], example: 'warning', defaultDescription: checkLevel },
  },
  examples: [
    ['check services/', 'Check every profile in a directory'],
    ["check services/ --budget 'size <= 50 GB'", 'Fail if any service needs more than 50 GB'],
    [
      'check services/ --budgets budgets.yaml --baseline origin/main',
      'Show what changed since the main branch, and fail on a regression',
    ],
    ['check services/*/config --from infra/', 'Check configuration files, one service per directory'],
    [
      'check services/ --format github --output junit=report.xml --output comment.md',
      'Annotate a pull request and write two reports',
    ],
  ],
  epilogue:
    'An unsafe profile, a failed budget, or a change that is less safe than --baseline exits with 1. A warning does so ' +
    'only with --fail-on warning. An invalid profile always exits with 2.\n\nWith --from, a file or directory that has ' +
    'no profile is read as service configuration. To plan each queue as well, add --set throughput=RATE.',
  run: (args, io) =>
    withRevision(args.baseline, '--baseline', io, (revision) =>
      runReport(
        {
          document: 'check',
          read: async (formats) => {
            const sources = createCachedSources(io.cwd, io.filesRead);
            const flags = readInputFlags(args);
            // Earlier reports, budget files and price files are not profiles, even if a directory or glob matches them.
            const nonProfileFiles = omitUndefined([
              ...(args.output ?? [])
                .map((target) => target.slice(target.indexOf('=') + 1))
                .filter((file) => !holdsForeignText(resolve(io.cwd, file))),
              args.budgets,
              flags.findLast(({ path }) => resolveKey(path) === 'cost.prices')?.text,
            ]);
            const configuration = new Configuration(args, io, sources);
            const { subjects, faults } = await findSubjects(
              args.PROFILE ?? [],
              args.from,
              configuration,
              nonProfileFiles,
              io,
            );
            const budgetParser = new BudgetParser();
            const budgets = readBudgetArguments(budgetParser, args, io);
            const baseline = await openBaseline(
              {
                operand: args.baseline,
                revision,
                profiles: listFiles(subjects),
                operands: args.PROFILE ?? [],
                flags,
                planning: { comparison: false },
                settings: args,
              },
              io,
              sources,
            );
            const checker: Checker = {
              io,
              sources,
              budgetParser,
              notes: new Set(describeSkipped(args.PROFILE ?? [], io.cwd)),
              ignoredFlags: new IgnoredFlags(),
              budgets,
              flags,
              baseline,
              configuration,
              printsNotes: args.baseline !== undefined || !formats.every((format) => withoutNotes.includes(format)),
              row: {
                policy: choosePolicy(args['fail-on'] ?? checkLevel),
                // Substitutes rounded metric values into the messages of findings.
                fill: fillRounded,
              },
            };
            return { subjects, faults, checker };
          },
          compute: async ({ subjects, faults, checker }) => {
            const results: SubjectResult[] = [];
            const progress = new Progress(subjects.length, io);
            for (const [index, subject] of subjects.entries()) {
              results.push(...(await checkSubject(subject, checker)));
              progress.at(index + 1);
            }
            progress.end();
            for (const note of checker.notes) io.stderr.write(`${note}\n`);
            const rows = dropPriceFiles(
              results.map(({ row }) => row),
              subjects,
              checker,
            );
            const fleet = summarizeFleet([...faults.map((fault) => buildErrorRow(fault.place, [fault])), ...rows]);
            // An invalid profile might have used the flags.
            if (fleet.totals.statuses.error === 0) await reportUnusedFlags({ ...args }, checker);
            if (args.baseline === undefined) return fleet;
            const invalidProfiles = new Set(
              rows.filter(({ status }) => status === 'error').map(({ profile }) => profile),
            );
            const compared = {
              ...fleet,
              ...(await collectChanges(
                results,
                results.map(({ subject }) => subject).filter(({ name }) => invalidProfiles.has(name)),
                args,
                checker,
              )),
            };
            return revision?.relabel(compared) ?? compared;
          },
          verdict: (fleet) => judgeFleet(fleet, args.format),
        },
        args,
        io,
      ),
    ),
});

/** The formats that list only failures and warnings. */
const withoutNotes = ['text', 'markdown', 'junit', 'github'];

/** The flags that have no effect on a service whose settings are checked without a plan. */
const planningFlags = ['set', 'cost', 'prices', 'budget', 'budgets'];

async function reportUnusedFlags(args: Arguments, { configuration, ignoredFlags, io }: Checker): Promise<void> {
  await configuration.rejectUnusedTables();
  ignoredFlags.print(io);
  if (ignoredFlags.hasPlans) return;
  for (const name of planningFlags.filter((each) => args[each] !== undefined))
    io.stderr.write(`${printIgnored(`--${name}`, 'needs a profile, or --set throughput=RATE')}\n`);
}

const listFiles = (subjects: readonly Subject[]): readonly string[] =>
  subjects.flatMap(({ member }) => (member?.kind === 'file' ? member.name : []));

/**
 * Removes the rows of price files (`cost.prices`) that a directory or glob picked up as profiles. A price file always
 * yields an error row, so the search for them is skipped if there is no such row.
 */
function dropPriceFiles(
  rows: readonly FleetRow[],
  subjects: readonly Subject[],
  { sources, io }: Checker,
): readonly FleetRow[] {
  if (rows.every(({ status }) => status !== 'error')) return rows;
  const priceFiles = new Set(listPriceFiles(listFiles(subjects), sources, io.cwd));
  return rows.filter(({ profile }) => !priceFiles.has(profile));
}

/**
 * Compares the results with the baseline. `differs` says whether any plan or budget is affected. `unselected` lists the
 * edited configuration files of environments that no profile selects.
 */
async function collectChanges(
  results: readonly SubjectResult[],
  invalidSubjects: readonly Subject[],
  args: { readonly PROFILE?: readonly string[] | undefined; readonly budgets?: string | undefined },
  checker: Checker,
): Promise<Pick<Fleet, 'changes' | 'budgetChanges' | 'differs' | 'unselected'>> {
  const { directories, revision, find } = checker.baseline;
  const removedFiles = listRemovals(args.PROFILE ?? [], checker);
  const changes = omitUndefined([
    ...results.map(({ change, row }) => change && { ...change, row }),
    ...(await Promise.all(
      removedFiles.map(async (name) => compareVersions(name, toVersion(await find(name)), undefined)),
    )),
  ]);
  const budgetChanges = [
    ...compareBudgetFile(args.budgets, directories, revision, checker),
    ...results.flatMap((result) => result.budgetChanges ?? []),
  ];
  const differs =
    budgetChanges.length > 0 ||
    changes.some(affectsPlan) ||
    (await Promise.all(invalidSubjects.map((subject) => wasInvalid(subject, checker)))).includes(false) ||
    removedFiles.some((name) => directories !== undefined && wasProfile(name, directories, checker.io.cwd));
  const unselected = listUnselectedEdits(omitUndefined(results.map(({ evidence }) => evidence)));
  return { changes, budgetChanges, differs, unselected };
}

/** The files that exist only in the baseline directory and were not merely renamed. */
function listRemovals(operands: readonly string[], { baseline, io }: Checker): readonly string[] {
  if (baseline.directories === undefined) return [];
  const renamedPaths = new Set(baseline.renames?.values());
  return listRemovedFiles(baseline.directories, operands, io).filter(
    (name) => !renamedPaths.has(resolve(io.cwd, name)),
  );
}

/** The maximum number of errors, and of failed profiles, that are listed on standard error. */
const maxListed = 20;

/**
 * Determines the exit code. Invalid input (2) takes precedence over failed checks (1), because the result is incomplete
 * while some profiles cannot be planned. The text report already gives the reasons. Other formats are often redirected
 * to a file, so for them the reasons also go to standard error, where the CI log shows them.
 */
function judgeFleet({ rows, totals }: Fleet, format: string | undefined): Verdict {
  const code =
    totals.statuses.error > 0
      ? exitCodes.inputWrong
      : rows.every(({ passes }) => passes)
        ? exitCodes.fine
        : exitCodes.limitBroken;
  if (format === undefined || format === 'text') return { code };
  const faults = rows.flatMap((row) => row.faults);
  const lines = faults.slice(0, maxListed).map(({ at, message }) => `${at}: ${message}`);
  const omittedCount = faults.length - lines.length;
  const failedProfiles = rows
    .filter(({ passes, status }) => !passes && status !== 'error')
    .map(({ profile }) => profile);
  const list = failedProfiles.slice(0, maxListed).join(', ');
  const others = failedProfiles.length > maxListed ? ` and ${failedProfiles.length - maxListed} more` : '';
  const messages = [
    ...lines,
    ...(omittedCount > 0 ? [`and ${omittedCount} more errors`] : []),
    ...(failedProfiles.length > 0 ? [`Checks failed in: ${list}${others}`] : []),
  ];
  return { code, messages };
}

/** The names of the files that these profiles use as `cost.prices`. The profiles need not be valid. */
function listPriceFiles(profiles: readonly string[], sources: ProfileSources, cwd: string): readonly string[] {
  return profiles.flatMap((name) => {
    try {
      const path = readStatedInputs({ profile: readProfile(name, cwd) }, sources).get('cost.prices');
      if (path?.origin.kind !== 'file') return [];
      const prices = sources.file(path.written, path.origin.file);
      // A profile that is named as a price file by mistake must still be checked.
      return isProfile(prices) ? [] : prices.name;
    } catch (error) {
      // The error is already reported in the profile's own row.
      if (error instanceof InputError) return [];
      throw error;
    }
  });
}

import { resolve } from 'node:path';
import { readProfile, createCachedSources } from '../../../files/profile-files.ts';
import { checkLevel, choosePolicy } from '../../../gate/fail-on.ts';
import {
  affectsPlan,
  BudgetParser,
  compareVersions,
  buildErrorRow,
  type Counterpart,
  limitsTotal,
  summarizeFleet,
  listUnselectedEdits,
} from '../../../gate/index.ts';
import { judgeTotal } from '../../../gate/judge-totals.ts';
import { groupContributors } from '../../../gate/total-groups.ts';
import type { Fleet, TotalBudget } from '../../../model/index.ts';
import { InputError, isProfile, type ProfileSources, readStatedInputs } from '../../../profile/index.ts';
import { listTotalRows } from '../../../report/fleet/totals.ts';
import { fillRounded, omitUndefined } from '../../../report/template.ts';
import { holdsForeignText } from '../../output/signature.ts';
import { printIgnored } from '../../parsing/modes.ts';
import { IgnoredFlags } from '../../profile/ignored-flags.ts';
import type { ProfileArguments } from '../../profile/profile-arguments.ts';
import { Configuration } from '../../profile/settings-files.ts';
import { compareBudgetFile } from './baseline-budgets.ts';
import { listRemovedFiles, wasProfile } from './baseline-directory.ts';
import { openBaseline } from './baseline.ts';
import { readBudgetArguments } from '../../gate/budgets.ts';
import { withRevision } from '../../gate/revision/with-revision.ts';
import { type Checker, checkSubject, toVersion, wasInvalid } from './check-subject.ts';
import type { SubjectResult } from './consumer-rows.ts';
import { markAcceptedGrowth, readEarlierContribution, toUnknownContributor } from './contributors.ts';
import { type Arguments, command } from '../../command.ts';
import {
  budgetFlags,
  comparedInputFlags,
  gateFlag,
  readInputFlags,
  multiReportFlags,
  serviceFlags,
} from '../../flags.ts';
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
    ...comparedInputFlags,
    ...budgetFlags,
    ...multiReportFlags('check'),
    'fail-on': { ...gateFlag['fail-on'], example: 'warning', defaultDescription: checkLevel },
  },
  examples: [
    ['check services/', 'Check every profile in a directory'],
    ["check services/ --budget 'size <= 50 GB'", 'Fail if any service needs more than 50 GB'],
    ["check services/ --budget 'totals.size <= 2 TB'", 'Fail if the services need more than 2 TB together'],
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
    'no profile is read as service configuration. To plan each queue as well, add --throughput.\n\nThe input options of ' +
    'plan, such as --throughput 5000/s, apply to every checked profile, but not to --baseline.',
  run: (args, io) =>
    withRevision(args.baseline, '--baseline', io, (revision) =>
      runReport(
        {
          document: 'check',
          read: async (formats) => {
            const sources = createCachedSources(io.cwd, io.filesRead);
            const flags = readInputFlags(args);
            const operands = listOperands(args);
            // Earlier reports, budget files and price files are not profiles, even if a directory or glob matches them.
            const nonProfileFiles = omitUndefined([
              ...(args.output ?? [])
                .map((target) => target.slice(target.indexOf('=') + 1))
                .filter((file) => !holdsForeignText(resolve(io.cwd, file))),
              args.budgets,
              args.preset,
              flags.findLast(({ path }) => resolveKey(path) === 'cost.prices')?.text,
            ]);
            const configuration = new Configuration(args, io, sources);
            const { subjects, faults } = await findSubjects(operands, args.from, configuration, nonProfileFiles, io);
            const budgetParser = new BudgetParser();
            const budgets = readBudgetArguments(budgetParser, args, io);
            const baseline = await openBaseline(
              {
                operand: args.baseline,
                revision,
                profiles: listFiles(subjects),
                operands,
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
              notes: new Set(describeSkipped(operands, io.cwd)),
              ignoredFlags: new IgnoredFlags(),
              budgets,
              flags,
              preset: args.preset,
              baseline,
              configuration,
              printsNotes: args.baseline !== undefined || !formats.every((format) => withoutNotes.includes(format)),
              row: {
                policy: choosePolicy(args['fail-on'] ?? checkLevel),
                // Substitutes rounded metric values into the messages of findings.
                fill: fillRounded,
                namesRecommended: formats.includes('json') || formats.includes('csv'),
              },
            };
            return { subjects, faults, checker };
          },
          compute: async ({ subjects, faults, checker }) => {
            const checked: SubjectResult[] = [];
            const progress = new Progress(subjects.length, io);
            for (const [index, subject] of subjects.entries()) {
              checked.push(...(await checkSubject(subject, checker)));
              progress.at(index + 1);
            }
            progress.end();
            for (const note of checker.notes) io.stderr.write(`${note}\n`);
            const unmatched = faults.map((fault) => ({ row: buildErrorRow(fault.place, [fault]) }));
            const valid = dropPriceFiles(checked, subjects, checker);
            const removed = await readRemovals(args.PROFILE ?? [], checker);
            const totals = judgeTotals([...unmatched, ...valid], removed, args.baseline !== undefined, checker);
            const results = valid.map((result) => markAcceptedGrowth(result, totals));
            const fleet = summarizeFleet(
              [...unmatched, ...results].map(({ row }) => row),
              totals,
            );
            // An invalid profile might have used the flags.
            if (fleet.totals.statuses.error === 0) await reportUnusedFlags({ ...args }, checker);
            if (args.baseline === undefined) return fleet;
            const compared = { ...fleet, ...(await collectChanges(results, removed, args.budgets, checker)) };
            return revision?.relabel(compared) ?? compared;
          },
          verdict: (fleet) => judgeFleet(fleet, args.format),
        },
        args,
        io,
      ),
    ),
});

/** With nothing else to check, `--preset` names the profile, as in `plan`. */
function listOperands({
  PROFILE = [],
  preset,
  from,
}: Pick<ProfileArguments, 'preset' | 'from'> & {
  readonly PROFILE?: readonly string[] | undefined;
}): readonly string[] {
  return PROFILE.length === 0 && from === undefined && preset !== undefined ? [`preset:${preset}`] : PROFILE;
}

/** The formats that list only failures and warnings. */
const withoutNotes = ['text', 'markdown', 'junit', 'github'];

/** The flags that have no effect on a service whose settings are checked without a plan. */
const planningFlags = ['set', 'budget', 'budgets', ...Object.keys(serviceFlags)];

async function reportUnusedFlags(args: Arguments, { configuration, ignoredFlags, io }: Checker): Promise<void> {
  await configuration.rejectUnusedTables();
  ignoredFlags.print(io);
  if (ignoredFlags.hasPlans) return;
  for (const name of planningFlags.filter((each) => args[each] !== undefined))
    io.stderr.write(`${printIgnored(`--${name}`, 'needs a profile, or --throughput')}\n`);
}

const listFiles = (subjects: readonly Subject[]): readonly string[] =>
  subjects.flatMap(({ member }) => (member?.kind === 'file' ? member.name : []));

/**
 * Removes the rows of price files (`cost.prices`) that a directory or glob picked up as profiles. A price file always
 * yields an error row, so the search for them is skipped if there is no such row.
 */
function dropPriceFiles(
  results: readonly SubjectResult[],
  subjects: readonly Subject[],
  { sources, io }: Checker,
): readonly SubjectResult[] {
  if (results.every(({ row }) => row.status !== 'error')) return results;
  const priceFiles = new Set(listPriceFiles(listFiles(subjects), sources, io.cwd));
  return results.filter(({ row }) => !priceFiles.has(row.profile));
}

function judgeTotals(
  results: readonly Pick<SubjectResult, 'row' | 'contributor'>[],
  removed: Removals,
  hasBaseline: boolean,
  checker: Checker,
): readonly TotalBudget[] {
  const groups = groupContributors(checker.budgets.filter(limitsTotal), [
    ...results.map(({ row, contributor }) => contributor ?? toUnknownContributor(row)),
    ...[...removed].map(([name, counterpart]) => ({ base: readEarlierContribution(name, counterpart, checker) })),
  ]);
  return groups.map((group) => judgeTotal(group, hasBaseline, checker.row.policy));
}

/**
 * Compares the results with the baseline. `differs` says whether any plan or budget is affected. `unselected` lists the
 * edited configuration files of environments that no profile selects.
 */
async function collectChanges(
  results: readonly SubjectResult[],
  removed: Removals,
  budgetFile: string | undefined,
  checker: Checker,
): Promise<Pick<Fleet, 'changes' | 'budgetChanges' | 'differs' | 'unselected' | 'borrowed' | 'uncompared'>> {
  const { directories, revision, borrowed = [] } = checker.baseline;
  const invalid = results.filter(({ row }) => row.status === 'error');
  const changes = omitUndefined([
    ...results.map(({ change, row }) => change && { ...change, row }),
    ...[...removed].map(([name, counterpart]) => compareVersions(name, toVersion(counterpart), undefined)),
  ]);
  const budgetChanges = [
    ...compareBudgetFile(budgetFile, directories, revision, checker),
    ...results.flatMap((result) => result.budgetChanges ?? []),
  ];
  const differs =
    budgetChanges.length > 0 ||
    changes.some(affectsPlan) ||
    (await Promise.all(invalid.map(({ subject }) => wasInvalid(subject, checker)))).includes(false) ||
    removed.size > 0;
  const unselected = listUnselectedEdits(omitUndefined(results.map(({ evidence }) => evidence)));
  const uncompared = [...new Set(results.flatMap(({ row, isUncompared }) => (isUncompared ? row.profile : [])))];
  return { changes, budgetChanges, differs, unselected, borrowed: [...borrowed], uncompared };
}

/** The profiles that exist only in the baseline directory and were not merely renamed, by file. */
type Removals = ReadonlyMap<string, Counterpart>;

async function readRemovals(operands: readonly string[], { baseline, io }: Checker): Promise<Removals> {
  const { directories, renames, find } = baseline;
  if (directories === undefined) return new Map();
  const renamedPaths = new Set(renames?.values());
  const files = listRemovedFiles(directories, operands, io).filter((name) => !renamedPaths.has(resolve(io.cwd, name)));
  const removals = await Promise.all(files.map(async (name) => [name, await find(name)] as const));
  return new Map(removals.filter(([name, { kind }]) => kind === 'plan' || wasProfile(name, directories, io.cwd)));
}

/** The maximum number of errors, and of failed profiles, that are listed on standard error. */
const maxListed = 20;

/**
 * Determines the exit code. Invalid input (2) takes precedence over failed checks (1), because the result is incomplete
 * while some profiles cannot be planned. The text report already gives the reasons. Other formats are often redirected
 * to a file, so for them the reasons also go to standard error, where the CI log shows them.
 */
function judgeFleet(fleet: Fleet, format: string | undefined): Verdict {
  const rows = [...fleet.rows, ...listTotalRows(fleet)];
  const code =
    fleet.totals.statuses.error > 0
      ? exitCodes.inputWrong
      : rows.every(({ passes }) => passes)
        ? exitCodes.fine
        : exitCodes.limitBroken;
  if (format === undefined || format === 'text') return { code };
  const faults = rows.flatMap((row) => row.faults);
  const lines = faults.slice(0, maxListed).map(({ at, message }) => `${at}: ${message}`);
  const omittedCount = faults.length - lines.length;
  const failed = rows.filter(({ passes, status }) => !passes && status !== 'error');
  const failedProfiles = [...new Set(failed.map(({ profile }) => profile))];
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

import type { Fleet, FleetFinding, FleetRow, FilePlace } from '../../model/index.ts';
import { budgetSentence, isBroken } from '../sections/budgets.ts';
import { stripControlCharacters } from '../text/wrap.ts';
import { prepareProblems } from './row-problems.ts';
import { describeAcceptEntry } from './remarks.ts';
import { listTotalRows } from './totals.ts';
import { describeUnseen } from './unseen.ts';
import { groupBy } from '../group-by.ts';
import { needsReview } from '../../gate/setting-edits.ts';
import { describeVerdict } from './verdict.ts';
import { describeIgnoredQueues } from '../sections/ignored-queues.ts';

/** A GitHub annotation: a message that is shown at a line of a file in the pull request. */
interface Annotation {
  readonly command: 'error' | 'warning' | 'notice';
  readonly title: string;
  readonly place: FilePlace;
  readonly text: string;
}

/**
 * Renders the results of `check` for a set of profiles (a fleet) as GitHub Actions workflow commands, which create
 * annotations. Errors come first, then warnings, then notices, because GitHub shows only the first of many.
 */
export function renderFleetGithub(fleet: Fleet): string {
  const listProblems = prepareProblems(fleet);
  const annotations = [
    ...[...fleet.rows, ...listTotalRows(fleet)].flatMap((row) => annotationsOf(row, listProblems(row))),
    ...annotateUnseen(fleet),
  ];
  const errors = annotations.filter(({ command }) => command === 'error');
  const warnings = annotations.filter(({ command }) => command === 'warning');
  const notices = annotations.filter(({ command }) => command === 'notice');
  const summary = `${describeVerdict(fleet)}.`;
  return `${[...[...errors, ...warnings, ...notices].map(printWorkflowCommand), summary].join('\n')}\n`;
}

/** One annotation for each edit that the plans do not reflect, however many profiles it affects. */
const annotateUnseen = ({ changes = [] }: Fleet): readonly Annotation[] =>
  groupBy(
    changes.flatMap(({ unseen = [] }) => unseen.filter(needsReview)),
    (edit) => edit,
  ).map(([edit]) => ({
    command: 'warning',
    title: 'dedup-planner: not judged',
    place: { file: edit.file, ...(edit.line !== undefined && { line: edit.line }) },
    text: describeUnseen(edit).text,
  }));

/** The annotations for one profile. `refused` marks a problem or budget that fails the run. */
function annotationsOf(
  { profile, faults, budgets, accepted = [], ignoredQueues }: FleetRow,
  problems: readonly FleetFinding[],
): Annotation[] {
  const wholeFile: FilePlace = { file: profile };
  return [
    ...faults.map(({ at, message, place }): Annotation => ({
      command: 'error',
      title: 'dedup-planner: invalid input',
      place,
      text: `${at}: ${message}`,
    })),
    ...budgets.filter(isBroken).map((budget): Annotation => ({
      command: budget.refused ? 'error' : 'warning',
      title: 'dedup-planner: budget',
      place: budget.place ?? wholeFile,
      text: budgetSentence(budget),
    })),
    ...problems.map(({ rule, message, place, refused }): Annotation => ({
      command: refused ? 'error' : 'warning',
      title: `dedup-planner: ${rule}`,
      place: place ?? wholeFile,
      text: message,
    })),
    ...describeIgnoredQueues(ignoredQueues).map((text): Annotation => ({
      command: 'notice',
      title: 'dedup-planner: ignored queues',
      place: wholeFile,
      text: `Ignored: ${text}`,
    })),
    ...accepted.map((entry): Annotation => ({
      command: 'notice',
      title: `dedup-planner: accept ${entry.rule}`,
      place: entry.place ?? wholeFile,
      text: describeAcceptEntry(entry),
    })),
  ];
}

export function printWorkflowCommand({ command, title, place: { file, line, column }, text }: Annotation): string {
  const properties = [
    `file=${escapeProperty(file)}`,
    ...(line === undefined ? [] : [`line=${line}`]),
    ...(column === undefined ? [] : [`col=${column}`]),
    `title=${escapeProperty(title)}`,
  ];
  return `::${command} ${properties.join(',')}::${escapeData(text)}`;
}

/** Escapes a message as the GitHub Actions toolkit does. An unescaped line break could start another command. */
const escapeData = (text: string): string =>
  stripControlCharacters(text).replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
const escapeProperty = (text: string): string => escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');

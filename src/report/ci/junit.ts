import type { Fleet, FleetBudget, FleetFault, FleetFinding, FleetRow } from '../../model/index.ts';
import { describeAcceptEntry } from '../fleet/remarks.ts';
import { prepareProblems } from '../fleet/row-problems.ts';
import { listTotalRows } from '../fleet/totals.ts';
import { groupBy } from '../group-by.ts';
import { budgetSentence, isBroken } from '../sections/budgets.ts';
import { describeIgnoredQueues } from '../sections/ignored-queues.ts';

export interface JunitCase {
  readonly name: string;
  readonly outcome: 'passed' | 'skipped' | 'failure' | 'error';
  /** The `type` attribute of a failure or error, such as a rule id. CI tools can group cases by it. */
  readonly type: string;
  readonly text?: string;
}

/** A JUnit test suite. `file` is the file that its cases are about. */
export interface JunitSuite {
  readonly name: string;
  readonly file?: string;
  readonly cases: readonly JunitCase[];
}

/** Renders JUnit XML. It uses no XML library, because only a few characters need escaping. */
export function renderJunit(title: string, suites: readonly JunitSuite[]): string {
  const all = suites.flatMap(({ cases }) => cases);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="${escapeXml(title)}" ${printCountAttributes(all)}>`,
    ...suites.flatMap((suite) => [
      `  <testsuite name="${escapeXml(suite.name)}" ${printCountAttributes(suite.cases)}>`,
      ...suite.cases.flatMap((entry) => renderTestCase(suite, entry)),
      '  </testsuite>',
    ]),
    '</testsuites>',
    '',
  ].join('\n');
}

function printCountAttributes(cases: readonly JunitCase[]): string {
  const count = (outcome: JunitCase['outcome']): number => cases.filter((entry) => entry.outcome === outcome).length;
  const skipped = count('skipped') > 0 ? ` skipped="${count('skipped')}"` : '';
  return `tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}"${skipped}`;
}

function renderTestCase({ name: suite, file }: JunitSuite, { name, outcome, type, text }: JunitCase): string[] {
  const fileAttribute = file === undefined ? '' : ` file="${escapeXml(file)}"`;
  const openingTag = `    <testcase classname="${escapeXml(suite)}" name="${escapeXml(name)}"${fileAttribute}`;
  if (text === undefined) return [`${openingTag}/>`];
  const body =
    outcome === 'passed'
      ? `<system-out>${escapeXml(text)}</system-out>`
      : `<${outcome} type="${escapeXml(type)}" message="${escapeXml(text)}">${escapeXml(text)}</${outcome}>`;
  return [`${openingTag}>`, `      ${body}`, '    </testcase>'];
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&apos;',
  '\n': '&#10;',
  '\t': '&#9;',
};

/** Escapes text for an attribute or an element. Characters that XML forbids become U+FFFD. */
function escapeXml(text: string): string {
  return (
    text
      // oxlint-disable-next-line no-control-regex -- these are what XML 1.0 forbids
      .replaceAll(/[\u0000-\u0008\u000B-\u001F\uFFFE\uFFFF]|\p{Surrogate}/gu, '\uFFFD')
      .replaceAll(/[&<>"'\n\t]/g, (character) => entities[character] ?? character)
  );
}

/**
 * Renders the results of `check` as JUnit XML, with one suite per profile. A suite has a case for the profile itself,
 * which is an error if the profile is invalid, and a case for each budget and problem. A problem that does not
 * fail the run under `--fail-on` is a passed case, with its message as the output.
 */
export function renderFleetJunit(fleet: Fleet): string {
  const listProblems = prepareProblems(fleet);
  return renderJunit('dedup-planner check', [
    ...fleet.rows.map((row) => ({ name: row.profile, file: row.profile, cases: casesOf(row, listProblems(row)) })),
    ...groupBy(listTotalRows(fleet), ({ profile }) => profile).map((rows) => ({
      name: rows[0].profile,
      cases: rows.flatMap(({ budgets }) => budgets.map(budgetCase)),
    })),
  ]);
}

function casesOf(
  { faults, budgets, accepted = [], ignoredQueues }: FleetRow,
  problems: readonly FleetFinding[],
): JunitCase[] {
  return [
    faults.length > 0
      ? { name: 'profile', outcome: 'error', type: 'input', text: faults.map(faultText).join('\n') }
      : { name: 'profile', outcome: 'passed', type: 'input' },
    ...budgets.map(budgetCase),
    ...problems.map(findingCase),
    ...describeIgnoredQueues(ignoredQueues).map((text): JunitCase => ({
      name: 'ignored queues',
      outcome: 'passed',
      type: 'input',
      text: `Ignored: ${text}`,
    })),
    ...accepted.map((entry): JunitCase => ({
      name: `accepted ${entry.rule}`,
      outcome: 'passed',
      type: entry.rule,
      text: describeAcceptEntry(entry),
    })),
  ];
}

const faultText = ({ at, message }: FleetFault): string => `${at}: ${message}`;

function budgetCase(budget: FleetBudget): JunitCase {
  const { expression, level, refused } = budget;
  const outcome = refused ? 'failure' : 'passed';
  const hasDetails = isBroken(budget) || budget.outcome === 'new';
  return {
    name: `budget ${expression}`,
    outcome,
    type: `budget.${level}`,
    ...(hasDetails ? { text: budgetSentence(budget) } : {}),
  };
}

function findingCase({ rule, level, message, refused }: FleetFinding): JunitCase {
  return { name: `finding ${rule}`, outcome: refused ? 'failure' : 'passed', type: rule, text: `${level}: ${message}` };
}

import { type Fleet, type Level, ruleCatalogue, type RuleDescription } from '../../model/index.ts';
import { listTotalRows } from '../fleet/totals.ts';
import { gradeResult } from '../fleet/verdict.ts';
import { budgetSentence, isBroken } from '../sections/budgets.ts';
import { printJson } from '../json.ts';
import type { ReportLayout } from '../text/wrap.ts';
import { describeIgnoredQueues } from '../sections/ignored-queues.ts';

/** A result to report, with its location in a file. */
export interface LocatedResult {
  readonly rule: string;
  readonly level: Level;
  readonly message: string;
  readonly file: string;
  readonly line?: number | undefined;
  /** Set if the profile accepts the finding: the reason that it gives. The result is then marked as suppressed. */
  readonly reason?: string;
}

const sarifLevels = { failure: 'error', warning: 'warning', info: 'note' } as const satisfies Record<Level, string>;

/** Renders results as SARIF 2.1.0, the format that GitHub code scanning reads. The text ends with a line break. */
export function renderSarif(results: readonly LocatedResult[], version: string): string {
  const ids = [...new Set(results.map(({ rule }) => rule))].toSorted();
  const log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'dedup-planner', version, rules: ids.map(describeRule) } },
        results: results.map(({ rule, level, message, file, line, reason }) => ({
          ruleId: rule,
          ruleIndex: ids.indexOf(rule),
          level: sarifLevels[level],
          message: { text: escapeMessage(message) },
          ...(reason !== undefined && { suppressions: [{ kind: 'inSource', justification: reason }] }),
          locations: [
            {
              physicalLocation: {
                artifactLocation: { uri: encodeArtifactUri(file) },
                // GitHub requires a region even for a result about a whole file.
                region: { startLine: line ?? 1 },
              },
            },
          ],
        })),
      },
    ],
  };
  return printJson(log);
}

/**
 * `[text](target)` is a link even in plain text (section 3.11.6), and the standard has no escape for it, so a space
 * separates its halves. Braces are doubled, or `{0}` would be a placeholder (3.11.5).
 */
const escapeMessage = (text: string): string => text.replaceAll('](', '] (').replaceAll(/[{}]/g, '$&$&');

/** Renders the results of `check` as SARIF: errors in profiles, failed budgets and findings. */
export function renderFleetSarif(fleet: Fleet, { version }: ReportLayout): string {
  const results = [...fleet.rows, ...listTotalRows(fleet)].flatMap(
    ({ profile, faults, budgets, findings, accepted = [], ignoredQueues }): LocatedResult[] => [
      ...faults.map(({ message, place }) => ({ rule: 'input', level: 'failure' as const, message, ...place })),
      ...budgets.filter(isBroken).map((budget) => ({
        rule: 'budget',
        level: gradeResult(budget),
        message: budgetSentence(budget),
        file: profile,
        ...budget.place,
      })),
      ...findings.map((finding) => ({
        rule: finding.rule,
        level: gradeResult(finding),
        message: finding.message,
        file: profile,
        ...finding.place,
      })),
      ...describeIgnoredQueues(ignoredQueues).map((text): LocatedResult => ({
        rule: 'ignored-queues',
        level: 'info',
        message: `Ignored: ${text}`,
        file: profile,
      })),
      // Not every SARIF consumer honours suppressions, so accepted findings are also lowered to notes.
      ...accepted.flatMap(({ rule, reason, finding, place }): LocatedResult[] =>
        finding === undefined
          ? []
          : [{ rule, level: 'info', message: finding.message, reason, file: profile, ...place }],
      ),
    ],
  );
  return renderSarif(results, version);
}

/**
 * GitHub rejects an upload if any URI has a scheme other than that of the checkout. Colons are therefore encoded, so
 * that `preset:NAME` is a relative reference, and absolute paths become `file:` URIs.
 */
function encodeArtifactUri(file: string): string {
  const path = file.split(/[/\\]/).map(encodeURIComponent).join('/');
  if (/^[a-z]:[/\\]/i.test(file)) return `file:///${path.replace('%3A', ':')}`;
  return path.startsWith('/') ? `file://${path}` : path;
}

type RuleText = RuleDescription & { readonly fix?: string };

/** Results that come from the check itself rather than from a rule of the model. */
const checkRules: readonly RuleText[] = [
  {
    id: 'input',
    level: 'failure',
    when: 'A profile or settings file is invalid.',
    why: 'The service could not be planned, so its budgets and rules were not checked.',
    fix: 'Correct the reported value. Run "dedup-planner explain WORD" to search the profile keys.',
  },
  {
    id: 'budget',
    level: 'failure',
    when: 'A budget failed.',
    why: 'A metric is outside its limit, or cannot be computed from the inputs.',
    fix: 'Run "dedup-planner explain METRIC PROFILE" to see which inputs determine it, then change them or the budget.',
  },
  {
    id: 'ignored-queues',
    level: 'info',
    when: 'The configuration files have queues or consumers of another broker than the source of the profile.',
    why: 'Their settings were not checked for this service.',
    fix: 'If the service reads one of them, set source to its broker.',
  },
];

/** GitHub's limit for each of the two descriptions. */
const maxDescriptionLength = 1024;

/** GitHub requires both descriptions and the help text of every rule. */
function describeRule(id: string) {
  const rule: RuleText | undefined = [...checkRules, ...ruleCatalogue].find((candidate) => candidate.id === id);
  const { when = id, why, level = 'warning', fix = `See "dedup-planner rules show ${id}".` } = rule ?? {};
  return {
    id,
    shortDescription: { text: when.slice(0, maxDescriptionLength) },
    fullDescription: { text: (why ?? when).slice(0, maxDescriptionLength) },
    help: { text: [when, why, fix].filter(Boolean).join(' ') },
    defaultConfiguration: { level: sarifLevels[level] },
  };
}

import type { Fleet, FleetBudget, FleetRow, ProfileChange } from '../../model/index.ts';
import { type Block, type Section, noteHidden } from '../content.ts';
import { budgetSentence, isBroken } from '../sections/budgets.ts';
import { omitUndefined } from '../template.ts';
import { renderSections } from '../text/blocks.ts';
import type { Layout } from '../text/wrap.ts';
import { mayAllowMore } from './budget-changes.ts';
import { compareDesigns } from './changes.ts';
import { isMetWithNote, isNew, noChanges, noteUnchecked, remarkOnFinding, reviewComparison } from './comparison.ts';
import { groupBy } from '../group-by.ts';
import { listNames, listRules, mergeRemarks, mergeRestated, type ProfileRemark } from './groups.ts';
import { noteRecommended, remarkOnGuarantee } from './guarantees.ts';
import {
  describeAcceptEntry,
  describeFault,
  describeFinding,
  type ReportLimits,
  fitComment,
  listRemarks,
  type Remark,
  remarksSection,
  terminalLimits,
} from './remarks.ts';
import { listScopes } from './scope.ts';
import { tabulateFleet } from './table.ts';
import { needsReview, totalsSection } from './totals.ts';
import { countVerdicts, describeVerdict } from './verdict.ts';
import { describeIgnoredQueues } from '../sections/ignored-queues.ts';

/**
 * The sections of the report of `check`, for any output format. A fleet is the set of checked profiles, and has a row
 * of results for each. If they were compared with a baseline (an earlier version), all results that the change did not
 * cause go into one collapsed section.
 */
function reviewFleet(fleet: Fleet, extent: ReportLimits): Section[] {
  const { rows, changes, totalBudgets = [] } = fleet;
  const list = (title: string, remarks: readonly Remark[]): Section | undefined =>
    remarksSection(title, remarks, extent.remarks);
  const changed = new Set(changes?.map(({ row }) => row));
  const overview = omitUndefined([
    profilesSection(fleet, extent),
    totalsSection(
      totalBudgets.filter((each) => changes === undefined || !needsReview(each)),
      extent.remarks,
    ),
    scopeSection(fleet, extent, changed),
    list('Limited guarantees', mergeRemarks(rows.flatMap(remarkOnGuarantee))),
  ]);
  if (changes !== undefined) {
    const { main, rest } = reviewComparison(fleet, extent);
    // The table of profiles comes first, under the title of the whole section.
    const blocks = [...overview, ...rest].flatMap((part, at): readonly Block[] =>
      at === 0 ? part.blocks : [{ kind: 'heading', text: part.title }, ...part.blocks],
    );
    return [...main, ...ignoredSection(rows, extent), { title: 'All profiles', blocks, reference: true }];
  }
  const invalid = list(
    'Invalid profiles',
    rows.flatMap(({ faults }) => faults.map(describeFault)),
  );
  const details = [
    list('Accepted findings', listAcceptances(rows, true)),
    list('Failed budgets', listBudgets(rows, isBroken)),
    list('Budgets without a baseline', listBudgets(rows, isNew)),
    list('Passed budgets with notes', listBudgets(rows, isMetWithNote)),
    list('Failures', listFailures(rows)),
    list('Warnings', mergeRemarks(rows.flatMap(listWarnings), Number(rows.length === 1))),
  ];
  const unmatched = list('Unused entries under accept', listAcceptances(rows, false));
  return omitUndefined([...overview, invalid, ...details, ...ignoredSection(rows, extent), unmatched]);
}

function ignoredSection(rows: readonly FleetRow[], { remarks: maxItems }: ReportLimits): readonly Section[] {
  const remarks = rows.flatMap(({ profile, ignoredQueues }) =>
    describeIgnoredQueues(ignoredQueues).map((text) => ({ profile, key: text, about: 'Not applied', text })),
  );
  // A profile has one row for each of its consumers. Those rows ignore the same queues, so remove the repeats.
  const distinct = groupBy(remarks, ({ profile, text }) => [profile, text]).map(([first]) => first);
  return omitUndefined([remarksSection('Ignored queues', mergeRemarks(distinct), maxItems)]);
}

/** Says nothing if no profile has configuration files. A changed profile has this in its own entry. */
function scopeSection(
  { rows }: Fleet,
  { profiles, remarks }: ReportLimits,
  changed?: ReadonlySet<unknown>,
): Section | undefined {
  const listed = rows.filter((row) => row.printed !== undefined && changed?.has(row) !== true);
  if (listed.length === 0 || rows.every(({ gated }) => gated === undefined)) return undefined;
  const blocks = listRemarks(listScopes(listed), Math.max(profiles, remarks));
  return { title: `Gated (${listed.length.toLocaleString('en')})`, blocks };
}

const movesTotals = ({ base, head }: ProfileChange): boolean => compareDesigns(base, head, false).length > 0;

function profilesSection({ rows, changes }: Fleet, { profiles: maxItems }: ReportLimits): Section {
  // Keep the user's order if all profiles fit. Otherwise show those with the worst status, and then the largest.
  const shown = rows.length <= maxItems ? rows : sortWorstFirst(rows).slice(0, maxItems);
  const note = noteHidden(rows.length - shown.length, 'profiles are not shown; none has a worse status');
  return {
    title: 'Profiles',
    blocks: [...tabulateFleet(rows, shown, changes?.some(movesTotals) ?? true), ...note, ...noteRecommended(rows)],
  };
}

/** From the best to the worst. */
const fleetStatuses: readonly FleetRow['status'][] = ['ok', 'warning', 'failure', 'error'];

function sortWorstFirst(rows: readonly FleetRow[]): FleetRow[] {
  const severityOf = ({ status, passes }: FleetRow): number =>
    fleetStatuses.indexOf(status) + (passes ? 0 : fleetStatuses.length);
  const bytes = ({ summary }: FleetRow): number => summary.size ?? 0;
  return rows.toSorted((one, other) => severityOf(other) - severityOf(one) || bytes(other) - bytes(one));
}

const listWarnings = ({ profile, subject = profile, findings }: FleetRow): readonly ProfileRemark[] =>
  findings
    .filter(({ level, refused }) => level === 'warning' && !refused)
    .map((finding) => remarkOnFinding(subject, finding));

/** Lists failures, and any other finding that fails the run under `--fail-on`, which is marked as `refused`. */
function listFailures(rows: readonly FleetRow[]): Remark[] {
  const isSingle = rows.length === 1;
  return rows.flatMap(({ profile, subject = profile, findings }) =>
    mergeRestated(findings.filter(({ level, refused }) => refused || level === 'failure')).map((group) => ({
      about: isSingle ? listRules(group) : `${subject} ${listRules(group)}`,
      text: describeFinding(group[0]),
    })),
  );
}

/** Profiles with the same result, such as a missing baseline, share one remark. */
function listBudgets(rows: readonly FleetRow[], predicate: (budget: FleetBudget) => boolean): Remark[] {
  const results = rows.flatMap(({ profile, subject = profile, budgets }) =>
    budgets.filter(predicate).map((budget) => ({
      subject,
      text: `${budget.level === 'warning' ? '(warning) ' : ''}${budgetSentence(budget)}`,
    })),
  );
  return groupBy(results, ({ text }) => text).map((same) => ({
    about: listNames(same.map(({ subject }) => subject)),
    text: same[0].text,
  }));
}

/** Lists the entries of the profiles' `accept` lists that match a finding (`isMatched`), or those that match none. */
function listAcceptances(rows: readonly FleetRow[], isMatched: boolean): Remark[] {
  return rows.flatMap(({ profile, accepted = [] }) =>
    accepted
      .filter(({ finding }) => (finding !== undefined) === isMatched)
      .map((entry) => ({ about: `${profile} ${entry.rule}`, text: describeAcceptEntry(entry) })),
  );
}

/** Renders the results of `check` for a terminal or a CI log. The text ends with a line break. */
export function renderFleetText(fleet: Fleet, layout: Layout): string {
  return renderSections(describeVerdict(fleet), reviewFleet(fleet, terminalLimits), layout);
}

/** Renders the results of `check` as Markdown that fits in one GitHub comment, with a note on what was omitted. */
export function renderFleetMarkdown(fleet: Fleet): string {
  const count = Math.max(fleet.rows.length, fleet.changes?.length ?? 0);
  const note = fleet.budgetChanges?.some(mayAllowMore) === true ? '; budget changes need review' : '';
  const isQuiet =
    fleet.differs === false && fleet.rows.every(({ passes }) => passes) && !fleet.totalBudgets?.some(needsReview);
  return fitComment(`Deduplication check: ${countVerdicts(fleet)}${note}`, count, (extent) =>
    isQuiet
      ? omitUndefined([
          noChanges,
          noteUnchecked(fleet, extent),
          scopeSection(fleet, extent),
          ...ignoredSection(fleet.rows, extent),
        ])
      : reviewFleet(fleet, extent),
  );
}

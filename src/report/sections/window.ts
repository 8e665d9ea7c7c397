import { designOf, findAssumedDelay, type HorizonVerdict, type Plan } from '../../model/index.ts';
import { findQuotedFact } from '../../model/inputs.ts';
import { amountOf, type Cell, type TableColumn, type Section } from '../content.ts';
import { fillRounded, paragraph, sectionOf, tableOf } from '../template.ts';
import { describeDelayCheck } from './dedup-table-window.ts';
import { describeWindow, usesInboxWindow } from './window-verdict.ts';
import { nameFlagOrKey } from '../../profile/input-names.ts';

const columns: readonly TableColumn[] = [
  { head: 'cause', align: 'left' },
  { head: 'maximum delay', align: 'right' },
  { head: 'result', align: 'left', prose: true },
];

/**
 * The section that compares the maximum delay of each cause of duplicates (`horizons`) with the dedup window of the
 * selected design. If that design has a dedup table and no inbox, the dedup table's window (`dedupTableWindow`) applies.
 */
export function delaysSection(plan: Plan): Section | undefined {
  const { dedupTableWindow, horizons, unknownDelays } = plan;
  const verdict = describeWindow(plan);
  const hasInbox = usesInboxWindow(plan);
  const rows: readonly (readonly Cell[])[] =
    dedupTableWindow && !hasInbox && verdict !== undefined
      ? dedupTableWindow.delays.map((delay) => [
          delay.label,
          amountOf(plan, delay.figure) ?? 'unknown',
          describeDelayCheck(dedupTableWindow, delay),
        ])
      : [
          ...horizons.map((horizon) => [
            horizon.label,
            amountOf(plan, horizon.figure) ?? 'unbounded',
            describeCoverage(plan, horizon),
          ]),
          ...listAssumedRow(plan),
          ...unknownDelays.map(({ label, input }): Cell[] => [
            label,
            'unknown',
            ['not checked (', { code: nameFlagOrKey(input) }, ')'],
          ]),
        ];
  // Omit the result column if the selected design has no window to compare the delays with.
  const columnCount = verdict === undefined ? 2 : 3;
  const table = tableOf(
    columns.slice(0, columnCount),
    rows.map((row) => row.slice(0, columnCount)),
  );
  const unknown =
    unknownDelays.length > 0 ? findQuotedFact(plan.profile.systems?.source, 'unknown-horizon') : undefined;
  const reason = unknown && paragraph(unknown.text);
  // If the window covers every known delay and others are unknown, the verdict would only repeat the table.
  if (hasInbox && unknownDelays.length > 0 && horizons.every(({ covered }) => covered))
    return sectionOf('Delays', [table, reason]);
  const note = verdict ?? (table && designOf(plan.selected).delayNote);
  return sectionOf('Delays', [table, reason, note === undefined ? undefined : paragraph(note)]);
}

/** The row of an assumed replay or redrive. A shorter window is no failure, because an operator can keep within it. */
function listAssumedRow(plan: Plan): readonly (readonly Cell[])[] {
  const { figures } = plan;
  const assumed = findAssumedDelay((id) => figures.get(id)?.value);
  const amount = assumed && amountOf(plan, assumed.metric);
  if (amount === undefined || !usesInboxWindow(plan)) return [];
  const label = assumed?.id === 'replay' ? 'the oldest record' : 'the oldest redrive';
  const isCovered = amount.value <= (figures.get('window.effective')?.value ?? 0);
  return [[label, amount, `assumed; ${isCovered ? 'within' : 'beyond'} the window`]];
}

/**
 * Says whether the window covers one delay. Coverage gets no ✓ if it depends on a condition (`proviso`) or on assumed
 * inputs; the text names those instead. `unprotectedBy` is the path of an input whose value lets these duplicates
 * through with any window.
 */
function describeCoverage(plan: Plan, { covered, assumed, unprotectedBy, proviso }: HorizonVerdict): string {
  if (unprotectedBy !== undefined) return fillRounded(`✗ not covered: ${unprotectedBy} is {${unprotectedBy}}`, plan);
  if (!covered) return '✗ not covered';
  if (proviso !== undefined) return `covered only if ${proviso}`;
  if (assumed === undefined) return '✓ covered';
  return fillRounded(`covered if ${assumed.map((path) => `${path} is {${path}}`).join(' and ')}`, plan);
}

import { listDesignsNamed } from '../../../model/index.ts';
import { titleOf } from '../../../model/inputs.ts';
import type {
  HeadlineSweep,
  Sweep,
  SweepAxis,
  SweepChange,
  SweepFigure,
  SweepVerdict,
} from '../../../model/explore.ts';
import {
  type Block,
  type Cell,
  type TableColumn,
  printRoundedTogether,
  type Section,
  type Table,
} from '../../content.ts';
import { listOf, paragraph } from '../../template.ts';
import { reviewHeadlines } from './headlines.ts';
import { nameKey } from '../../../profile/input-names.ts';

/**
 * Describes a change between two steps of a sweep: `→ inbox table`, `+ window.not-covered` or `− window.not-covered`.
 */
export function changeText(change: SweepChange): string {
  if (change.kind === 'recommendation') return `→ ${change.to.name}`;
  return `${change.appears ? '+' : '−'} ${change.finding.rule}`;
}

/** Describes a change for CSV. It uses words, because a spreadsheet would read a leading sign as a formula. */
export function describeChangeForCsv(change: SweepChange): string {
  if (change.kind === 'recommendation') return `recommends ${change.to.name}`;
  return `${change.finding.rule} ${change.appears ? 'appears' : 'disappears'}`;
}

/** Describes the verdict at one step of a sweep: the design, and the failures and warnings. */
export function verdictText({ answer, design, findings }: SweepVerdict): string {
  const isOwn = design !== undefined && !listDesignsNamed(design).some(({ name }) => name === answer.name);
  const designs = isOwn
    ? `the reviewed design (${design}), although the recommended one is ${answer.name}`
    : answer.name;
  const rules = findings.map(({ level, rule }) => `${level} ${rule}`);
  return `${designs}; ${rules.length === 0 ? 'no failures or warnings' : rules.join(', ')}`;
}

export const changesLegend = '→ new recommendation, + new failure or warning, − resolved failure or warning.';

/** A letter for each verdict: a to z, then aa, ab and so on. */
export function verdictMark(index: number): string {
  const letter = String.fromCodePoint(97 + (index % 26));
  return index < 26 ? letter : `${verdictMark(Math.floor(index / 26) - 1)}${letter}`;
}

/**
 * The sections of the report on a sweep, which replans over a range of one or two inputs. With two inputs, each metric
 * that the user named gets its own table. A `HeadlineSweep` shows the plan's main numbers, such as size and cost, in
 * place of named metrics.
 */
export function sweepReview(sweep: Sweep | HeadlineSweep): readonly Section[] {
  if ('headlines' in sweep) return [{ title: '', blocks: reviewHeadlines(sweep) }];
  const [first, second] = sweep.axes;
  if (first === undefined) return [];
  return second === undefined ? [reviewOneInput(sweep, first)] : reviewTwoInputs(sweep, first, second);
}

export const sweepTitle = ({ profile, axes }: Sweep): string =>
  `${titleOf(profile) ?? 'Deduplication plan'} by ${axes.map(({ label }) => label).join(' and ')}`;

const missingValue = '–';

const toCell = (value: number | undefined, { unit }: SweepFigure): Cell =>
  value === undefined || Number.isNaN(value) ? missingValue : { value, unit };

function reviewOneInput({ axes, figures, cells, verdicts }: Sweep, axis: SweepAxis): Section {
  const steps = printRoundedTogether(axis.values, axis.unit);
  const changes = cells.map((cell) => cell.changes.map(changeText).join(', '));
  const hasChanges = changes.some((text) => text !== '');
  const columns: TableColumn[] = [
    { head: nameKey(axis.path), align: 'right' },
    ...figures.map(({ id }): TableColumn => ({ head: id, align: 'right', oneUnit: true })),
    ...(hasChanges ? [{ head: 'changes', align: 'left' } as const] : []),
  ];
  const rows = cells.map((cell, row): Cell[] => [
    steps[row] ?? '',
    ...figures.map((figure, index) => toCell(cell.numbers[index], figure)),
    ...(hasChanges ? [changes[row] ?? ''] : []),
  ]);
  const [start] = verdicts;
  return {
    title: sectionTitle(axes),
    blocks: [
      { kind: 'table', columns, rows },
      ...(start === undefined
        ? []
        : [paragraph(`${hasChanges ? 'At the first step' : 'At every step'}: ${verdictText(start)}.`)]),
      ...(hasChanges ? [paragraph(changesLegend)] : []),
    ],
  };
}

function reviewTwoInputs(sweep: Sweep, first: SweepAxis, second: SweepAxis): Section[] {
  const { figures, verdicts } = sweep;
  const tables = figures.map((figure, index): Section => ({
    title: `${figure.id} (${figure.label})`,
    blocks: [figureTable(sweep, first, second, figure, index)],
  }));
  const letters = verdicts.map((verdict, index) => ({ mark: verdictMark(index), text: verdictText(verdict) }));
  const [onlyVerdict] = verdicts;
  const legend: Block[] =
    verdicts.length === 1 && onlyVerdict !== undefined
      ? [paragraph(`At every step: ${verdictText(onlyVerdict)}.`)]
      : listOf('The letter after each value identifies the result for those inputs.', letters);
  return [...tables, { title: 'Recommendation and findings', blocks: legend }];
}

function figureTable(
  { cells, verdicts }: Sweep,
  first: SweepAxis,
  second: SweepAxis,
  figure: SweepFigure,
  index: number,
): Table {
  const steps = printRoundedTogether(first.values, first.unit);
  const heads = printRoundedTogether(second.values, second.unit);
  const height = first.values.length;
  const rows = first.values.map((_, row): Cell[] => [
    steps[row] ?? '',
    ...second.values.flatMap((_value, column): Cell[] => {
      // `cells` has one result per combination of input values, and the first input varies fastest.
      const cell = cells[column * height + row];
      const letter = verdicts.length === 1 ? [] : [verdictMark(cell?.verdict ?? 0)];
      return [toCell(cell?.numbers[index], figure), ...letter];
    }),
  ]);
  const columns: TableColumn[] = [
    { head: `${nameKey(first.path)} ↓ ${nameKey(second.path)} →`, align: 'right' },
    ...heads.flatMap((head): TableColumn[] => [
      { head, align: 'right' },
      ...(verdicts.length === 1 ? [] : [{ head: '', align: 'right' } as const]),
    ]),
  ];
  return { kind: 'table', columns, rows };
}

const sectionTitle = (axes: readonly SweepAxis[]): string =>
  axes.map(({ path, values, scale }) => `${nameKey(path)}, ${values.length} steps (${scaleLabels[scale]})`).join('; ');

export const scaleLabels = { log: 'logarithmic', linear: 'linear', list: 'listed values' } as const;

import { findFirstChange, type HeadlineSweep, type SweepAxis, type SweepCell } from '../../../model/explore.ts';
import { type HeadlineId, headlineIds } from '../../../model/index.ts';
import { inputAt } from '../../../model/inputs.ts';
import { printEstimate } from '../../../units/index.ts';
import { type Block, type ListItem, printTable, type Table, type TableColumn } from '../../content.ts';
import { listHeadlineColumns } from '../../headline.ts';
import { describeRunningWindow } from '../../running-window.ts';
import { levelMarks } from '../../sections/findings.ts';
import { fillRounded, inputText, listOf, paragraph } from '../../template.ts';

const printPoint = (axes: readonly SweepAxis[], at: readonly number[]): readonly string[] =>
  axes.map(({ path }, index) => inputText({ path, value: at[index] ?? 0 }));

/** The first input value between two adjacent steps of the sweep at which the recommendation changes, and to what. */
function findThresholds({ axes: [axis], recommendAt }: HeadlineSweep, from: number, to: number): readonly ListItem[] {
  const input = inputAt(axis?.path ?? '');
  const nameAt = (value: number): string => recommendAt([value]);
  const [first, last] = [
    { value: from, result: nameAt(from) },
    { value: to, result: nameAt(to) },
  ];
  if (input?.kind !== 'quantity' || first.result === last.result) return [];
  const { value, result } = findFirstChange(nameAt, first, last, input.whole);
  const text = `From about ${printEstimate(value, input.unit)}, the recommendation is: ${result}.`;
  return [{ mark: '→', text }];
}

/** Lists each failure and warning once, with its message at the first step that has it. */
function listProblems({ axes, cells, verdicts, planAt }: HeadlineSweep): readonly ListItem[] {
  const has = ({ verdict }: SweepCell, rule: string): boolean =>
    verdicts[verdict]?.findings.some((each) => each.rule === rule) === true;
  return [...new Set(verdicts.flatMap(({ findings }) => findings.map(({ rule }) => rule)))].flatMap((rule) => {
    const [first, ...others] = cells.filter((cell) => has(cell, rule));
    const plan = first && planAt(first.at);
    const finding = plan?.findings.find((each) => each.rule === rule);
    if (first === undefined || plan === undefined || finding === undefined) return [];
    const more = others.length === 0 ? '' : ` (and ${others.length} more ${others.length === 1 ? 'step' : 'steps'})`;
    return {
      mark: levelMarks[finding.level],
      text: `At ${printPoint(axes, first.at).join(' and ')}${more}: ${fillRounded(finding.message, plan)}`,
    };
  });
}

const usualWidth = 80;

/**
 * The table of the sweep. Unless the user named the figures, the last of `ids` are dropped until a row fits the line.
 */
function tabulate(sweep: HeadlineSweep, ids: readonly HeadlineId[]): Table {
  const { axes, cells, verdicts, headlines } = sweep;
  const figures = listHeadlineColumns(sweep.isAsked ? ids : headlineIds.filter((id) => ids.includes(id)), headlines);
  const columns: readonly TableColumn[] = [
    ...axes.map(({ label }): TableColumn => ({ head: label, align: 'right' })),
    { head: 'design', align: 'left' },
    ...figures,
  ];
  const rows = headlines.map((headline, index) => {
    const { at = [], verdict = 0 } = cells[index] ?? {};
    const level = verdicts[verdict]?.findings[0]?.level;
    const design = level === undefined ? headline.design : `${levelMarks[level]} ${headline.design}`;
    return [...printPoint(axes, at), design, ...figures.map(({ print }) => print(headline))];
  });
  const table: Table = { kind: 'table', columns, rows };
  const printed = printTable(table).rows.map((row) => row.map((cell) => cell.map(({ text }) => text).join('').length));
  const width = columns.reduce(
    (sum, { head }, at) => sum + 2 + Math.max(head.length, ...printed.map((row) => row[at] ?? 0)),
    0,
  );
  return width <= usualWidth || ids.length <= 2 || sweep.isAsked ? table : tabulate(sweep, ids.slice(0, -1));
}

/**
 * The report of a sweep, which plans a profile at each step of a range of input values. It has one row per step, then
 * the thresholds at which the recommendation changes, and the findings behind the marks in the rows.
 */
export function reviewHeadlines(sweep: HeadlineSweep): readonly Block[] {
  const { axes, cells, headlines, ids } = sweep;
  const thresholds = cells.flatMap(({ at: [value = 0], changes }, index) =>
    axes.length === 1 && changes.some(({ kind }) => kind === 'recommendation')
      ? findThresholds(sweep, cells[index - 1]?.at[0] ?? value, value)
      : [],
  );
  const problems = listProblems(sweep);
  const isConstant = headlines.every((headline) => JSON.stringify(headline) === JSON.stringify(headlines[0]));
  const isWindow = axes.some(({ path }) => path === 'inbox.window');
  const isWindowUnused = isWindow && !headlines[0]?.window?.metrics.includes('window.effective');
  const hint = isWindowUnused
    ? (describeRunningWindow(headlines[0], headlines.at(-1)) ??
      'This is the window of an inbox table (--design inbox).')
    : 'Use --show for other metrics.';
  const notes = [
    ...(problems.length > 0 ? ['The table shows each step as stated, without a fix.'] : []),
    ...(isConstant ? [`No figure of this design changes in this range. ${hint}`] : []),
  ];
  return [tabulate(sweep, ids), ...listOf(undefined, [...thresholds, ...problems]), ...notes.map(paragraph)];
}

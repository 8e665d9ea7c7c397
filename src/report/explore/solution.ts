import type { SolveDocument } from '../../documents/solve.ts';
import { inputAt, type Profile } from '../../model/inputs.ts';
import type { Solution, SolvedPoint } from '../../model/explore.ts';
import { printEstimate, printQuantity, type Unit } from '../../units/index.ts';
import { inputText, inputUnit } from '../template.ts';
import { type Layout, type ReportLayout, wrap } from '../text/wrap.ts';
import { printJson } from '../json.ts';
import { nameKey } from '../../profile/input-names.ts';

/** The result of `solve`: the values of one input for which a metric meets a constraint, and that metric's unit. */
export interface SolveResult {
  readonly solution: Solution;
  readonly figureUnit: Unit;
  readonly profile?: Profile;
}

/**
 * Renders the input values that meet the constraint, the metric at the ends of each interval, and the current values of
 * the input and the metric.
 */
export function renderSolution({ solution, figureUnit, profile }: SolveResult, { width, color }: Layout): string {
  const { input, constraint, now, intervals, reason, closest } = solution;
  const name = nameKey(input, profile);
  const metricName = constraint.figure.replaceAll(/[\w.]+/g, (id) =>
    constraint.text.includes(id) ? id : nameKey(id, profile),
  );
  const unit = inputUnit(input) ?? '1';
  const value = (amount: number): string => printQuantity(amount, unit);
  const figure = (amount: number): string => printEstimate(amount, figureUnit);
  const answers = intervals.map((interval) => `${name} ${describeInterval(interval, value)}`);
  const ends = intervals.flatMap(({ from, to }) => [from, to]).filter((end) => end !== undefined);
  const describePoint = ({ value: amount, figure: result }: SolvedPoint): string =>
    `at ${value(amount)}: ${metricName} = ${figure(result)}`;
  const lines = [
    color.bold(
      answers.length === 0
        ? `No value of ${name} satisfies ${constraint.text}`
        : answers.join(answers.length > 2 ? ',\nor ' : ', or '),
    ),
    ...(reason === undefined ? [] : wrap(reason, Math.min(width, 100), 2)),
    ...new Set(ends.map((end) => `  ${describePoint(end)}`)),
    ...(closest === undefined ? [] : [`  closest ${describePoint(closest)}`]),
    `  currently ${describeCurrent(now, (amount) => inputText({ path: input, value: amount }), figure, metricName)}`,
  ];
  return `${lines.join('\n')}\n`;
}

function describeInterval({ from, to }: Solution['intervals'][number], value: (amount: number) => string): string {
  if (from !== undefined && to !== undefined) {
    const [least, greatest] = [value(from.value), value(to.value)];
    return least === greatest ? least : `from ${least} to ${greatest}`;
  }
  if (to !== undefined) return `at most ${value(to.value)}`;
  return from === undefined ? 'can have any value' : `at least ${value(from.value)}`;
}

function describeCurrent(
  { value, figure, holds }: Solution['now'],
  printValue: (amount: number) => string,
  printMetric: (amount: number) => string,
  figureId: string,
): string {
  const inputValue = value === undefined ? 'not set' : printValue(value);
  const metricText = figure === undefined ? 'cannot be computed' : `= ${printMetric(figure)}`;
  const verdict = holds === undefined ? '' : holds ? ' (condition met)' : ' (condition not met)';
  return `${inputValue}: ${figureId} ${metricText}${verdict}`;
}

/** Renders a solution as JSON, with numbers in base units. */
export function renderSolutionJson({ solution, figureUnit }: SolveResult, { version }: ReportLayout): string {
  return printJson(solutionDocument(solution, figureUnit, version));
}

export function solutionDocument(solution: Solution, figureUnit: Unit, version: string): SolveDocument {
  const { constraint, ...answer } = solution;
  const declaration = inputAt(solution.input);
  const unit = declaration?.kind === 'quantity' ? { unit: declaration.unit } : {};
  return {
    schema: 'dedup-planner/solution/v1',
    version,
    constraint: constraint.text,
    figure: constraint.figure,
    figureUnit,
    ...unit,
    ...answer,
    solved: solution.intervals.length > 0,
  };
}

import { stringify } from 'csv-stringify/sync';
import type { SweepDocument } from '../../../documents/sweep.ts';
import type { Sweep } from '../../../model/explore.ts';
import type { Unit } from '../../../units/index.ts';
import { markdownSections } from '../../markdown/blocks.ts';
import { renderSections } from '../../text/blocks.ts';
import type { ReportLayout } from '../../text/wrap.ts';
import { renderSweepChart } from './chart.ts';
import { describeChangeForCsv, sweepReview, sweepTitle } from './review.ts';
import { printJsonWithItemLines } from '../../json.ts';

/**
 * Renders a sweep, which replans over a range of one or two inputs, as CSV (RFC 4180). Each line is one cell, that is,
 * one combination of input values. It has the inputs, the metrics, the recommended design, its failures and warnings,
 * the changes since the previous step, and the `--design` values of that design and of the one that the metrics describe. A metric
 * is empty if it does not apply, and `Infinity` if it is unbounded.
 */
export function renderSweepCsv({ axes, figures, cells, verdicts }: Sweep): string {
  const heads = [
    ...axes.map(({ path, unit }) => nameColumn(path, unit)),
    ...figures.map(({ id, unit }) => nameColumn(id, unit)),
    'recommended',
    'findings',
    'changes',
    'recommended.design',
    'design',
  ];
  // `at` has the input values, `numbers` the metric values, and `verdict` is an index into `verdicts`.
  const lines = cells.map(({ at, numbers, verdict, changes }) => [
    ...at.map(String),
    ...numbers.map((value) => (Number.isNaN(value) ? '' : String(value))),
    verdicts[verdict]?.answer.name ?? '',
    verdicts[verdict]?.findings.map(({ rule }) => rule).join(' ') ?? '',
    changes.map(describeChangeForCsv).join('; '),
    verdicts[verdict]?.answer.design ?? '',
    verdicts[verdict]?.design ?? '',
  ]);
  return stringify([heads, ...lines], { record_delimiter: 'windows', escape_formulas: true });
}

const nameColumn = (id: string, unit: Unit): string => (unit === '1' ? id : `${id} [${unit}]`);

/** Renders a sweep as JSON, with one cell per line. The result ends with a line break. */
function renderSweepJson(sweep: Sweep, { version }: ReportLayout): string {
  const { cells, ...head } = sweepDocument(sweep, version);
  return printJsonWithItemLines(head, 'cells', cells);
}

/** The JSON document for a sweep, with numbers in base units. Metrics without a finite value are omitted. */
export function sweepDocument({ profile, axes, figures, cells, verdicts }: Sweep, version: string): SweepDocument {
  return {
    schema: 'dedup-planner/sweep/v2',
    version,
    profile: profile.name === undefined ? {} : { name: profile.name },
    vary: axes.map(({ path, unit, scale, values }) => ({ path, unit, scale, values })),
    figures: Object.fromEntries(figures.map(({ id, unit, label }) => [id, { unit, label }])),
    verdicts: verdicts.map(({ answer, findings }) => ({ ...answer, findings })),
    cells: cells.map(({ at, numbers, verdict, changes }) => ({
      inputs: Object.fromEntries(axes.map(({ path }, index) => [path, at[index] ?? Number.NaN])),
      design: verdicts[verdict]?.design ?? null,
      figures: Object.fromEntries(
        figures.flatMap(({ id }, index) => {
          const value = numbers[index];
          return value !== undefined && Number.isFinite(value) ? [[id, value]] : [];
        }),
      ),
      verdict,
      changes,
    })),
  };
}

/** The renderer for each output format. */
export const sweepFormats = {
  text: (sweep, layout) => renderSections(sweepTitle(sweep), sweepReview(sweep), layout),
  csv: renderSweepCsv,
  json: renderSweepJson,
  chart: renderSweepChart,
  markdown: (sweep) => markdownSections(sweepTitle(sweep), sweepReview(sweep)),
} as const satisfies Record<string, (sweep: Sweep, layout: ReportLayout) => string>;

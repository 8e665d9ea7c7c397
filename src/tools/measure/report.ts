import type { MeasureDocument } from './document.ts';
import type { Block, Table } from '../../report/content.ts';
import { markdownBlock, markdownText } from '../../report/markdown/blocks.ts';
import { renderBlocks } from '../../report/text/blocks.ts';
import type { ReportLayout } from '../../report/text/wrap.ts';
import type { ComparedPart, Comparison } from './comparison.ts';
import { listSecondary, describeRowShape } from './row-shape.ts';
import type { Column } from '../../model/inputs.ts';
import { printJson } from '../../report/json.ts';
import { printMeasuredPercent } from '../../units/index.ts';

export interface DatedComparison {
  readonly comparison: Comparison;
  /** The day of the measurement, as in 2026-06-01. */
  readonly day: string;
}

/** Builds the JSON output. Sizes are plain numbers with the unit in the field name. */
function comparisonDocument({ comparison, day }: DatedComparison, version: string): MeasureDocument {
  const { measurement, parts, total } = comparison;
  const { store, server, allocator, rows, churn, shape, notes } = measurement;
  const { keyColumns, order, streams, jitter } = shape;
  return {
    schema: 'dedup-planner/measurement/v1',
    version,
    measuredAt: day,
    store,
    server,
    ...(allocator && { allocator }),
    rows,
    table: {
      name: shape.name,
      label: shape.label,
      columns: shape.columns.map(({ name, sqlType }) => ({ name, type: sqlType })),
      indexes: shape.indexes.map(({ kind, columns }) => ({ kind, columns: columns.map(({ name }) => name) })),
    },
    key: { columns: keyColumns.map(columnDocument), order, streams, jitter },
    columns: shape.valueColumns.map(columnDocument),
    indexes: listSecondary(shape).flatMap(({ columns }) => columns.slice(0, 1).map(columnDocument)),
    ...(churn && { churn }),
    parts: parts.map(partDocument),
    total: partDocument(total),
    notes,
  };
}

const columnDocument = ({ type, length }: Column): Column => (length === undefined ? { type } : { type, length });

const partDocument = ({ part, modelled, measured, error, fill }: ComparedPart): MeasureDocument['total'] => ({
  part,
  ...(modelled !== undefined && { modelledBytesPerRow: modelled }),
  measuredBytesPerRow: measured,
  ...(error !== undefined && { error }),
  ...(fill !== undefined && { fill }),
});

/** The title of the report: the server, the row count and the table. */
function measurementTitle({ measurement }: Comparison): string {
  return `${measurement.server}: ${measurement.rows.toLocaleString('en')} rows, ${describeRowShape(measurement.shape)}`;
}

/** The body of the report: how the rows were loaded, the estimated and measured sizes, and any caveats. */
function measurementBlocks(comparison: Comparison): readonly Block[] {
  const { churn, notes } = comparison.measurement;
  const state =
    churn === undefined
      ? 'Measured after the initial load, with no deletes.'
      : `Measured after ${churn.windows} ${churn.windows === 1 ? 'window' : 'windows'} of inserts and deletes, in batches of ${printMeasuredPercent(churn.batchShare)} of the rows, ${vacuumDescriptions[churn.vacuum]}.`;
  return [
    { kind: 'paragraph', text: state },
    table(comparison),
    ...(notes.length === 0 ? [] : [{ kind: 'list' as const, items: notes.map((text) => ({ mark: '·', text })) }]),
  ];
}

const vacuumDescriptions = {
  'after-batch': 'with a vacuum after each batch',
  autovacuum: 'with a vacuum at 20% dead rows (the autovacuum default)',
} as const;

function table({ parts, total }: Comparison): Table {
  const rows = parts.length > 1 ? [...parts, total] : [{ ...total, part: parts[0]?.part ?? 'keys' }];
  return {
    kind: 'table',
    columns: [
      { head: 'part', align: 'left' },
      { head: 'estimated B/row', align: 'right' },
      { head: 'measured B/row', align: 'right' },
      { head: 'error', align: 'right' },
      { head: 'page fill', align: 'right' },
    ],
    rows: rows.map((row) => [
      row.part,
      row.modelled === undefined ? 'n/a' : row.modelled.toFixed(1),
      row.measured.toFixed(1),
      printError(row),
      row.fill === undefined ? '' : printMeasuredPercent(row.fill),
    ]),
  };
}

/** Prints the relative error of the estimate as a signed percentage. */
function printError({ error }: Pick<ComparedPart, 'error'>): string {
  if (error === undefined) return 'n/a';
  const rounded = (100 * error).toFixed(1);
  return `${error > 0 && rounded !== '0.0' ? '+' : ''}${rounded === '-0.0' ? '0.0' : rounded}%`;
}

/** The renderers of the `measure` report, by output format. Each output ends with a newline. */
export const measurementFormats = {
  text: ({ comparison }, layout) =>
    `${[layout.color.bold(measurementTitle(comparison)), ...renderBlocks(measurementBlocks(comparison), layout)].join('\n')}\n`,
  markdown: ({ comparison }) =>
    `${[`## ${markdownText(measurementTitle(comparison))}`, ...measurementBlocks(comparison).map(markdownBlock)].join('\n\n')}\n`,
  json: (result, { version }) => printJson(comparisonDocument(result, version)),
} as const satisfies Record<string, (result: DatedComparison, layout: ReportLayout) => string>;

import type { ExplainDocument } from '../../documents/explain.ts';
import { inputAt } from '../../model/inputs.ts';
import { isHeadlineId, type Plan, readResults } from '../../model/index.ts';
import { amountOf, type Cell, piecesOf, type TableColumn, type Text, withExactAmounts } from '../content.ts';
import type { Step } from './calculation.ts';
import { explainInput, listMetricsUsing } from './input.ts';
import { collectDependencies, findConstant, findComputed, findDeclaredFigure, type Dependencies } from './origins.ts';
import { buildWhiteboard, mostSteps, type Whiteboard } from './whiteboard.ts';
import { figureDocument, inputDocument } from '../plan/json.ts';
import { renderBlocks } from '../text/blocks.ts';
import { renderTable } from '../text/table.ts';
import { type Layout, type ReportLayout, wordsOf, wrap, wrapHanging } from '../text/wrap.ts';
import { printJson } from '../json.ts';
import { readSourceKind, resolveKey } from '../../profile/short-names.ts';
import { nameKey } from '../../profile/input-names.ts';

const columns: readonly TableColumn[] = [
  { head: '', align: 'left' },
  { head: '', align: 'right' },
  { head: '', align: 'left', prose: true },
];

/** The arguments of the `explain` command. Without an id, it lists all metrics. */
export interface ExplainRequest {
  readonly plan: Plan;
  readonly id: string | undefined;
  readonly full?: boolean | undefined;
}

export function renderExplanationText({ plan, id, full }: ExplainRequest, layout: Layout): string {
  if (id === undefined) return renderFigureList(plan, layout);
  const explanation = renderExplanation(plan, id, layout, full);
  if (explanation === undefined) throw new Error(`${id} is known, but has no explanation`);
  return explanation;
}

/** Lists every metric of a plan with its value, grouped by the first part of its id. Ends with a line break. */
function renderFigureList(plan: Plan, layout: Layout): string {
  const sections = new Map<string, Cell[][]>();
  for (const { id, label } of plan.figures.values()) {
    const section = id.split('.')[0] ?? id;
    const row: Cell[] = [{ code: id }, withExactAmounts(amountOf(plan, id) ?? ''), label];
    sections.set(section, [...(sections.get(section) ?? []), row]);
  }
  const tables = [...sections].map(([section, rows]) =>
    renderTable({ kind: 'table', columns, rows }, layout, 0, section),
  );
  const hint = wrap('Run "dedup-planner explain METRIC" to see the formula and inputs of a metric.', layout.width, 0);
  return joinParts([...tables, hint]);
}

/**
 * Resolves the short name of an input to its path. The name of a headline figure (a main number of the summary, such as
 * `size`) is returned unchanged, even if it also names an input, as `window` and `cost` do.
 */
const resolveName = ({ profile }: Plan, name: string): string =>
  isHeadlineId(name) ? name : resolveKey(name, readSourceKind(profile));

/** The maximum length of an explanation without `--full`. */
const maxLines = { metric: 40, input: 30 };

/** Explains how a metric or a headline figure is calculated, or what an input means. Undefined for any other name. */
export function renderExplanation(plan: Plan, name: string, layout: Layout, full = false): string | undefined {
  const id = resolveName(plan, name);
  const board = buildWhiteboard(plan, id);
  if (board === undefined) return renderInput(plan, id, layout, full);
  const head = renderHead(`${board.label}: ${board.value} (${board.subject})`, board.notes, layout);
  return full ? renderInFull(head, board, layout) : renderWithinLimit(head, board, layout, maxLines.metric, mostSteps);
}

/** The ids of the metrics that add up to a headline figure; empty for any other id. */
function listHeadlineMetrics(plan: Plan, id: string): readonly string[] {
  return isHeadlineId(id) ? (readResults(plan)[id]?.metrics ?? []) : [];
}

function renderInput(plan: Plan, path: string, layout: Layout, full: boolean): string | undefined {
  const board = explainInput(plan, path);
  if (board === undefined) return undefined;
  const [meaning, ...notes] = board.notes;
  const key = nameKey(path, plan.profile);
  const head = renderHead(
    `${key} = ${board.value}${key === path ? '' : ` (${path})`}`,
    [`${board.label}. ${meaning}`, ...notes],
    layout,
  );
  return full ? renderInFull(head, board, layout) : renderWithinLimit(head, board, layout, maxLines.input, mostSteps);
}

const renderHead = (title: string, notes: readonly string[], { width, color }: Layout): readonly string[] => [
  ...wrap(title, width, 0).map((line) => color.bold(line)),
  ...notes.flatMap((note) => wrap(wordsOf(piecesOf(note), color), width, 0)),
];

/** The columns that the longest id of a metric needs, with its hanging indent. */
const longestId = 58;

/**
 * The arithmetic of a step moves to its own line if the step does not fit on one.
 * @param full whether to add the formula, meaning and source of each metric
 */
function renderSteps(steps: readonly Step[], layout: Layout, indent: number, full = false): readonly string[] {
  const { width, color } = layout;
  const print = (text: Text, first: number): string[] =>
    wrapHanging(wordsOf(piecesOf(text), color), width, first, indent + 6);
  return steps.flatMap(({ head, tail, below, figure }) => {
    const whole = print([...head, ' ', ...tail], indent);
    const lines = whole.length === 1 ? whole : [...print(head, indent), ...print(tail, indent + 4)];
    const about =
      full && figure
        ? [`${figure.id} = ${figure.expression}`, ...(figure.isStep ? [] : [`${figure.note} Source: ${figure.source}`])]
        : [];
    const aboutLines = about.flatMap((text) => print(text, indent + 4)).map((line) => color.dim(line));
    const deeper = full && indent + longestId >= width ? indent : indent + 2;
    return [...lines, ...aboutLines, ...renderSteps(below, layout, deeper, full)];
  });
}

function renderInFull(head: readonly string[], board: Whiteboard, layout: Layout): string {
  const { steps, blocks } = board.calculate(Infinity);
  return joinParts([head, renderSteps(steps, layout, 2, true), renderBlocks(blocks, layout)]);
}

/** Renders an explanation with up to `count` steps, and drops the least important until it fits in `limit` lines. */
function renderWithinLimit(
  head: readonly string[],
  board: Whiteboard,
  layout: Layout,
  limit: number,
  count: number,
): string {
  const { steps, blocks } = board.calculate(count);
  const hint = steps.length === 0 ? [] : [layout.color.dim('--full prints every step.')];
  const text = joinParts([head, renderSteps(steps, layout, 2), renderBlocks(blocks, layout), hint]);
  const isMinimal = count <= (steps.length === 0 ? 1 : 0);
  return isMinimal || text.split('\n').length - 1 <= limit
    ? text
    : renderWithinLimit(head, board, layout, limit, count - 1);
}

const joinParts = (parts: readonly (readonly string[])[]): string =>
  parts.flatMap((lines) => (lines.length === 0 ? [] : `${lines.join('\n')}\n`)).join('\n');

/** Renders an explanation as JSON, or all metrics if there is no id. The result ends with a line break. */
export const renderExplanationJson = ({ plan, id }: ExplainRequest, { version }: ReportLayout): string =>
  printJson(explainDocument(plan, id, version));

function explainDocument(plan: Plan, id: string | undefined, version: string): ExplainDocument {
  const head = { schema: 'dedup-planner/explanation/v1', version } as const;
  if (id === undefined)
    return {
      ...head,
      ...documentDependencies(plan, {
        figures: [...plan.figures.keys(), ...plan.steps.keys()],
        inputs: [],
        constants: [],
      }),
    };
  const figure = findDeclaredFigure(plan, id);
  if (figure !== undefined)
    return { ...head, asked: id, meaning: figure.note, ...documentDependencies(plan, collectDependencies(plan, [id])) };
  if (isHeadlineId(id))
    return {
      ...head,
      asked: id,
      ...documentDependencies(plan, collectDependencies(plan, listHeadlineMetrics(plan, id))),
    };
  const path = resolveName(plan, id);
  return {
    ...head,
    asked: id,
    meaning: inputAt(path)?.note ?? '',
    ...documentDependencies(plan, { figures: [], inputs: [path], constants: [] }),
    readBy: listMetricsUsing(plan, path).map((reader) => reader.id),
  };
}

function documentDependencies(plan: Plan, { figures, inputs, constants }: Dependencies) {
  return {
    figures: Object.fromEntries(
      figures.flatMap((id) => {
        const figure = findComputed(plan, id);
        if (figure === undefined) return [];
        const { label, expression, reads, source, note } = figure;
        return [[id, { ...figureDocument(plan, figure), label, expression, reads, source, note }]];
      }),
    ),
    inputs: Object.fromEntries(
      inputs.flatMap((path) => {
        const input = plan.profile.inputs.get(path);
        return input === undefined ? [] : [[path, inputDocument(input)]];
      }),
    ),
    constants: Object.fromEntries(
      constants.flatMap((name) => {
        const constant = findConstant(name);
        return constant === undefined
          ? []
          : [[name, { value: constant.value, unit: constant.unit, note: constant.note }]];
      }),
    ),
  };
}

import type { ExplainDocument } from '../../documents/explain.ts';
import { inputAt } from '../../model/inputs.ts';
import { commonFigures, inputNumber, type Plan, type SheetFigure } from '../../model/index.ts';
import { amountOf, type Block, type Cell, type TableColumn, withExactAmounts } from '../content.ts';
import { inputLines, readerBlocks, readersOf } from './input.ts';
import {
  absenceBlocks,
  behind,
  constantBlocks,
  constantNamed,
  constantsIn,
  declaredFigure,
  derivedNamed,
  originBlocks,
  type Origins,
  valueText,
  withNumbers,
} from './origins.ts';
import { figureDocuments, inputDocument } from '../plan/json.ts';
import { sentenceCase } from '../template.ts';
import { renderBlocks } from '../text/blocks.ts';
import { renderTable } from '../text/table.ts';
import { type Layout, onOneLine, type ReportLayout, wrap, wrapBeside } from '../text/wrap.ts';
import { migratePath } from '../../profile/migration.ts';
import { printJson } from '../json.ts';

/** What an explanation has come past: each figure is explained once, inputs and constants are listed at its end. */
export interface Trail {
  readonly figures: Set<string>;
  readonly inputs: Set<string>;
  readonly constants: Set<string>;
}

/** The names to explain below a figure. A stated value needs no explanation of what would have replaced it. */
function listFollowed(plan: Plan, { id, reads }: SheetFigure): readonly string[] {
  const statedBy = commonFigures[id]?.statedBy;
  const isStated = statedBy !== undefined && !Number.isNaN(inputNumber(plan.profile, statedBy));
  return isStated ? reads.filter((name) => declaredFigure(plan, name) === undefined) : reads;
}

/** A figure, its formula in names and in numbers, and below it every figure that it reads. */
function explainFigure(plan: Plan, figure: SheetFigure, layout: Layout, trail: Trail, depth = 0): string[] {
  trail.figures.add(figure.id);
  for (const name of constantsIn(figure.expression)) trail.constants.add(name);
  const below = listFollowed(plan, figure).flatMap((name): string[] => {
    const read = declaredFigure(plan, name);
    if (read === undefined) return explainInput(plan, name, layout, trail, depth + 1);
    return trail.figures.has(name) ? [] : ['', ...explainFigure(plan, read, layout, trail, depth + 1)];
  });
  return [...figureLines(plan, figure, layout, depth), ...below];
}

function figureLines(plan: Plan, figure: SheetFigure, { width, color }: Layout, depth: number): string[] {
  const indent = depth * 2;
  const value = valueText(plan, figure.id);
  const title = wrap(`${figure.id} = ${value}`, width, indent).map((line) => color.bold(line));
  const numbers = withNumbers(plan, figure.expression, figure.reads);
  const formula = [
    ...wrap(figure.expression, width, indent + 2),
    ...(numbers === value ? [] : wrapBeside('=', numbers, width, indent + 2)),
    ...wrapBeside('=', value, width, indent + 2),
  ];
  return [
    ...title,
    ...wrap(`${sentenceCase(figure.label)}. ${figure.note}`, width, indent),
    ...formula,
    ...wrap(`Source: ${figure.source}`, width, indent + 2).map((line) => color.dim(line)),
  ];
}

const fewKeys = 12;

/** An input is listed at the end; one derived from keys is told on the position, and its keys are listed. */
function explainInput(plan: Plan, name: string, { width }: Layout, trail: Trail, depth: number): string[] {
  const derived = derivedNamed(name);
  if (derived === undefined) {
    trail.inputs.add(name);
    return [];
  }
  // Of many keys that could say it, those that nobody gave would only fill the list.
  const isFew = derived.from.length <= fewKeys;
  for (const path of derived.from) if (isFew || plan.profile.inputs.has(path)) trail.inputs.add(path);
  if (trail.figures.has(name)) return [];
  trail.figures.add(name);
  const text = `${name} = ${valueText(plan, name)}`;
  return [
    '',
    ...wrap(text, width, depth * 2),
    ...wrap(onOneLine(`${sentenceCase(derived.label)}. ${derived.note}`), width, depth * 2),
  ];
}

/** The inputs and constants that an explanation came past. */
function trailBlocks(plan: Plan, { inputs, constants }: Trail): Block[] {
  return [...originBlocks(plan, [...inputs]), ...constantBlocks([...constants])];
}

const columns: readonly TableColumn[] = [
  { head: '', align: 'left' },
  { head: '', align: 'right' },
  { head: '', align: 'left', prose: true },
];

/** What `explain` is asked about. Without an id, all figures. */
export interface Question {
  readonly plan: Plan;
  readonly id: string | undefined;
}

export function renderExplanationText({ plan, id }: Question, layout: Layout): string {
  if (id === undefined) return renderFigureList(plan, layout);
  const explanation = renderExplanation(plan, id, layout);
  if (explanation === undefined) throw new Error(`${id} is known, but has no explanation`);
  return explanation;
}

/** Every figure of a plan with its value, by section, so that one can be asked for; ends with a line break. */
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
  return `${[...tables, hint].map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

/**
 * Where a number comes from: the formula of a figure in names and in numbers, the same for every figure it reads, and
 * the origin of each input; or what an input means and which figures read it. Undefined for an id that is neither.
 */
export function renderExplanation(plan: Plan, name: string, layout: Layout): string | undefined {
  const id = migratePath(name);
  const figure = declaredFigure(plan, id);
  if (figure !== undefined) {
    const trail: Trail = { figures: new Set(), inputs: new Set(), constants: new Set() };
    const lines = explainFigure(plan, figure, layout, trail);
    return joined(lines, [...absenceBlocks(plan, figure), ...trailBlocks(plan, trail)], layout);
  }
  const input = inputAt(id);
  return input && joined(inputLines(plan, id, input, layout), readerBlocks(plan, id), layout);
}

function joined(lines: readonly string[], blocks: readonly Block[], layout: Layout): string {
  return `${[...lines, '', ...renderBlocks(blocks, layout)].join('\n')}\n`;
}

/** Where a number comes from, or without an id every figure, for other programs; ends with a line break. */
export const renderExplanationJson = ({ plan, id }: Question, { version }: ReportLayout): string =>
  printJson(explainDocument(plan, id, version));

function explainDocument(plan: Plan, id: string | undefined, version: string): ExplainDocument {
  const head = { schema: 'dedup-planner/explanation/v1', version } as const;
  if (id === undefined)
    return { ...head, ...partsOf(plan, { figures: [...plan.figures.keys()], inputs: [], constants: [] }) };
  const figure = declaredFigure(plan, id);
  if (figure !== undefined) return { ...head, asked: id, meaning: figure.note, ...partsOf(plan, behind(plan, figure)) };
  return {
    ...head,
    asked: id,
    meaning: inputAt(id)?.note ?? '',
    ...partsOf(plan, { figures: [], inputs: [id], constants: [] }),
    readBy: readersOf(plan, id).map((reader) => reader.id),
  };
}

function partsOf(plan: Plan, { figures, inputs, constants }: Origins) {
  return {
    figures: figureDocuments(plan, figures),
    inputs: Object.fromEntries(
      inputs.flatMap((path) => {
        const input = plan.profile.inputs.get(path);
        return input === undefined ? [] : [[path, inputDocument(input)]];
      }),
    ),
    constants: Object.fromEntries(
      constants.flatMap((name) => {
        const constant = constantNamed(name);
        return constant === undefined
          ? []
          : [[name, { value: constant.value, unit: constant.unit, note: constant.note }]];
      }),
    ),
  };
}

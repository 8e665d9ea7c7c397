import { commonFigures, inputNumber, type Plan, type SheetFigure } from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { renderBlocks } from '../text/blocks.ts';
import { type Layout, onOneLine, wrap, wrapBeside } from '../text/wrap.ts';
import {
  absenceBlocks,
  constantBlocks,
  constantsIn,
  declaredFigure,
  derivedNamed,
  originBlocks,
  valueText,
  withNumbers,
} from './origins.ts';

/** What an explanation has come past: each figure is explained once, inputs and constants are listed at its end. */
interface Trail {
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

/** Every formula behind a metric in names and in numbers, then all inputs and constants. */
export function renderTree(plan: Plan, figure: SheetFigure, layout: Layout): string[] {
  const trail: Trail = { figures: new Set(), inputs: new Set(), constants: new Set() };
  const lines = explainFigure(plan, figure, layout, trail);
  const origins = [...originBlocks(plan, [...trail.inputs]), ...constantBlocks([...trail.constants])];
  return [...lines, '', ...renderBlocks([...absenceBlocks(plan, figure), ...origins], layout)];
}

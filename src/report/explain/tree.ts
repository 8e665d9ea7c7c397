import { commonFigures, inputNumber, type Plan, type SheetFigure } from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { renderBlocks } from '../text/blocks.ts';
import { type Layout, toSingleLine, wrap, wrapAfterBullet } from '../text/wrap.ts';
import {
  absenceBlocks,
  constantBlocks,
  constantsIn,
  findDeclaredFigure,
  findDerivedInput,
  originBlocks,
  valueText,
  substituteValues,
} from './origins.ts';

/** The names visited so far. Each metric is explained only once, and inputs and constants are listed at the end. */
interface VisitedNames {
  readonly figures: Set<string>;
  readonly inputs: Set<string>;
  readonly constants: Set<string>;
}

/**
 * The metrics and inputs to explain below a metric. If the user set the input that overrides its formula (`statedBy`),
 * the metrics in that formula have no effect and are skipped.
 */
function listDependencies(plan: Plan, { id, reads }: SheetFigure): readonly string[] {
  const statedBy = commonFigures[id]?.statedBy;
  const isStated = statedBy !== undefined && !Number.isNaN(inputNumber(plan.profile, statedBy));
  return isStated ? reads.filter((name) => findDeclaredFigure(plan, name) === undefined) : reads;
}

/** Explains a metric and, indented below it, every metric that its formula uses. */
function explainFigure(plan: Plan, figure: SheetFigure, layout: Layout, visited: VisitedNames, depth = 0): string[] {
  visited.figures.add(figure.id);
  for (const name of constantsIn(figure.expression)) visited.constants.add(name);
  const below = listDependencies(plan, figure).flatMap((name): string[] => {
    const dependency = findDeclaredFigure(plan, name);
    if (dependency === undefined) return explainInput(plan, name, layout, visited, depth + 1);
    return visited.figures.has(name) ? [] : ['', ...explainFigure(plan, dependency, layout, visited, depth + 1)];
  });
  return [...figureLines(plan, figure, layout, depth), ...below];
}

/** Renders one metric: its value, meaning, formula, the formula with values substituted, and its source. */
function figureLines(plan: Plan, figure: SheetFigure, { width, color }: Layout, depth: number): string[] {
  const indent = depth * 2;
  const value = valueText(plan, figure.id);
  const title = wrap(`${figure.id} = ${value}`, width, indent).map((line) => color.bold(line));
  const numbers = substituteValues(plan, figure.expression, figure.reads);
  const formula = [
    ...wrap(figure.expression, width, indent + 2),
    ...(numbers === value ? [] : wrapAfterBullet('=', numbers, width, indent + 2)),
    ...wrapAfterBullet('=', value, width, indent + 2),
  ];
  return [
    ...title,
    ...wrap(`${sentenceCase(figure.label)}. ${figure.note}`, width, indent),
    ...formula,
    ...wrap(`Source: ${figure.source}`, width, indent + 2).map((line) => color.dim(line)),
  ];
}

/** If a value is derived from more inputs than this, only those that the profile has are listed. */
const maxListedInputs = 12;

/**
 * Records an input for the list at the end. A value that is derived from inputs is explained in place instead, and
 * those inputs are recorded.
 */
function explainInput(plan: Plan, name: string, { width }: Layout, visited: VisitedNames, depth: number): string[] {
  const derived = findDerivedInput(name);
  if (derived === undefined) {
    visited.inputs.add(name);
    return [];
  }
  const listsAll = derived.from.length <= maxListedInputs;
  for (const path of derived.from) if (listsAll || plan.profile.inputs.has(path)) visited.inputs.add(path);
  if (visited.figures.has(name)) return [];
  visited.figures.add(name);
  const text = `${name} = ${valueText(plan, name)}`;
  return [
    '',
    ...wrap(text, width, depth * 2),
    ...wrap(toSingleLine(`${sentenceCase(derived.label)}. ${derived.note}`), width, depth * 2),
  ];
}

/** Renders every formula that a metric depends on, with and without values, and then all inputs and constants. */
export function renderTree(plan: Plan, figure: SheetFigure, layout: Layout): string[] {
  const visited: VisitedNames = { figures: new Set(), inputs: new Set(), constants: new Set() };
  const lines = explainFigure(plan, figure, layout, visited);
  const origins = [...originBlocks(plan, [...visited.inputs]), ...constantBlocks([...visited.constants])];
  return [...lines, '', ...renderBlocks([...absenceBlocks(plan, figure), ...origins], layout)];
}

import { formulas, slotNames } from '../../generated/formulas.ts';
import type { FigureDeclaration } from './figure.ts';
import type { Formula } from './formula.ts';
import { inOrder } from './order.ts';

/** A figure of a compiled sheet. */
export interface SheetFigure extends FigureDeclaration {
  readonly id: string;
  readonly reads: readonly string[];
}

/** Reads values in the order of `Sheet.inputs` and writes results in the order of `Sheet.figures`. NaN means absent. */
export type Evaluate = (inputs: ArrayLike<number>, figures: Float64Array) => void;

/** Formulas in dependency order, ready to evaluate. */
export interface Sheet {
  readonly inputs: readonly string[];
  /** The index in `inputs` of each name. */
  readonly inputPositions: ReadonlyMap<string, number>;
  readonly figures: readonly SheetFigure[];
  /** The index in `figures` of each id. */
  readonly positions: ReadonlyMap<string, number>;
  readonly evaluate: Evaluate;
  /**
   * Returns a faster evaluator for the `wanted` figures and their dependencies. It skips figures that are not `changing`
   * or that need one of `absentInputs`, so the results array must already hold a full evaluation.
   */
  readonly narrowed: (
    wanted: Iterable<string>,
    changing: Pick<ReadonlySet<string>, 'has'>,
    absentInputs?: Iterable<string>,
  ) => Evaluate;
}

/** Links an index in the caller's inputs or results to a slot of the generated formulas. */
interface Binding {
  readonly index: number;
  readonly slot: number;
}

interface Step extends Binding {
  readonly formula: Formula;
}

const slots: ReadonlyMap<string, number> = new Map(slotNames.map((name, slot) => [name, slot]));
const slotOf = (name: string): number => slots.get(name) ?? -1;
const nameOf = (slot: number): string => slotNames[slot] ?? '';

/**
 * Orders declarations by dependency and links them to their generated formulas.
 * @throws Error if a name is unknown, a dependency is circular or a formula was not generated.
 */
export function compileSheet(
  declarations: ReadonlyMap<string, FigureDeclaration>,
  isInput: (path: string) => boolean,
): Sheet {
  const reads = new Map<string, readonly string[]>();
  for (const [id, { expression }] of declarations) reads.set(id, findFormula(id, expression).reads.map(nameOf));
  const figures = inOrder(reads, isInput).flatMap((id): SheetFigure[] => {
    const declaration = declarations.get(id);
    if (declaration === undefined) return [];
    const { label, unit, expression, note, source } = declaration;
    return [{ id, label, unit, expression, note, source, reads: reads.get(id) ?? [] }];
  });
  const inputs = [...new Set(figures.flatMap((figure) => figure.reads))].filter((name) => !reads.has(name));
  const bindings = inputs.map((name, index) => ({ index, slot: slotOf(name) }));
  const steps = figures.map(({ id, expression }, index) => ({
    index,
    slot: slotOf(id),
    formula: findFormula(id, expression),
  }));
  return {
    inputs,
    inputPositions: new Map(inputs.map((name, index) => [name, index])),
    figures,
    positions: new Map(figures.map(({ id }, index) => [id, index])),
    evaluate: createEvaluator(bindings, [], steps),
    narrowed: (wanted, changing, absentInputs = []) => {
      const absent = findAbsent(steps, absentInputs);
      const needed = new Set(Array.from(wanted, slotOf));
      const isNeeded = ({ slot }: Binding): boolean => needed.has(slot) && !absent.has(slot);
      const isComputed = (step: Step): boolean => isNeeded(step) && changing.has(nameOf(step.slot));
      for (const step of steps.toReversed()) {
        if (isComputed(step)) for (const slot of step.formula.reads) needed.add(slot);
      }
      const reused = steps.filter((step) => isNeeded(step) && !isComputed(step));
      return createEvaluator(bindings.filter(isNeeded), reused, steps.filter(isComputed));
    },
  };
}

function findFormula(id: string, expression: string): Formula {
  const formula = formulas[expression];
  if (formula !== undefined && slots.has(id)) return formula;
  throw new Error(
    `No generated formula for ${id}. Check that allDeclarations() lists it, then run "npm run generate".`,
  );
}

/** The slots of the absent inputs and of every figure that cannot have a value without them. */
function findAbsent(steps: readonly Step[], absentInputs: Iterable<string>): ReadonlySet<number> {
  const absent = new Set(Array.from(absentInputs, slotOf));
  if (absent.size === 0) return absent;
  for (const { slot, formula } of steps) if (formula.isAbsent(absent)) absent.add(slot);
  return absent;
}

function createEvaluator(bindings: readonly Binding[], reused: readonly Binding[], steps: readonly Step[]): Evaluate {
  const values = new Float64Array(slotNames.length).fill(Number.NaN);
  return (inputs, figures) => {
    for (const { index, slot } of bindings) values[slot] = inputs[index] ?? Number.NaN;
    for (const { index, slot } of reused) values[slot] = figures[index] ?? Number.NaN;
    for (const { index, slot, formula } of steps) {
      formula.compute(values, slot);
      figures[index] = values[slot] ?? Number.NaN;
    }
  };
}

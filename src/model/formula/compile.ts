// Compiles metric declarations into a sheet: a set of formulas that is evaluated in dependency order, like a
// spreadsheet. A declaration that several database tables share has a `scope`, which maps a generic name such as
// `table.rows` to the metric id of one table.
import { formulas } from '../../generated/formulas.ts';
import type { FigureDeclaration, ScopedDeclaration } from './figure.ts';
import type { Formula } from './formula.ts';
import { listReads, splitExpression } from './shape.ts';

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
  /** The code of each metric, in the order of `figures`. */
  readonly formulas: readonly LinkedFormula[];
  readonly evaluate: Evaluate;
  /**
   * Returns a faster evaluator for the `wanted` metrics and their dependencies. It skips metrics that are not `changing`
   * or that need one of `absentInputs`, so the results array must already hold a full evaluation.
   */
  readonly narrowed: (
    wanted: Iterable<string>,
    changing: Pick<ReadonlySet<string>, 'has'>,
    absentInputs?: Iterable<string>,
  ) => Evaluate;
}

/** The result of a metric, or undefined if the sheet has no such metric. */
export function readResult(
  { positions }: Pick<Sheet, 'positions'>,
  results: Float64Array,
  id: string,
): number | undefined {
  const position = positions.get(id);
  // Reading an index of -1 instead would take the JavaScript engine's slow path.
  return position === undefined ? undefined : results[position];
}

/** A formula linked to slots, which are indexes into one array of values: first the metrics, then the inputs. */
export interface LinkedFormula extends Formula {
  /** The slot that receives the result. */
  readonly slot: number;
  /** The slot of each name that the formula reads. */
  readonly at: readonly number[];
}

interface Linked extends Pick<Sheet, 'figures' | 'positions' | 'inputPositions'> {
  readonly linked: readonly LinkedFormula[];
}

function findFormula({ expression }: FigureDeclaration): Formula {
  const code = formulas[splitExpression(expression).key];
  if (code !== undefined) return code;
  throw new Error(
    `No generated formula for ${expression}. Check that listFormulas() has it, then run "npm run generate".`,
  );
}

/** For display only: the expression with ids that `explain` can look up. */
const printExpression = ({ expression, scope }: ScopedDeclaration): string =>
  scope === undefined ? expression : expression.replaceAll(/\btable\.[\w.]+/g, scope);

/** Visits the declarations depth first, so that each comes after those that it reads. */
function link(declarations: ReadonlyMap<string, ScopedDeclaration>, isInput: (path: string) => boolean): Linked {
  const figures: SheetFigure[] = [];
  const linked: LinkedFormula[] = [];
  const positions = new Map<string, number>();
  const inputPositions = new Map<string, number>();
  const open: string[] = [];

  function placeInput(name: string): number {
    if (!inputPositions.has(name)) {
      if (!isInput(name)) throw new Error(`${open.at(-1)} reads ${name}, which is neither a figure nor an input`);
      inputPositions.set(name, inputPositions.size);
    }
    return declarations.size + (inputPositions.get(name) ?? 0);
  }

  function place(id: string): number {
    const known = positions.get(id);
    if (known !== undefined) return known;
    const declaration = declarations.get(id);
    if (declaration === undefined) return placeInput(id);
    if (open.includes(id)) throw new Error(`${id} reads itself through ${open.at(-1)}`);
    const names = listReads(declaration);
    open.push(id);
    const at = names.map(place);
    open.pop();
    const { compute, isAbsent } = findFormula(declaration);
    linked.push({ slot: figures.length, at, compute, isAbsent });
    positions.set(id, figures.length);
    return figures.push(toFigure(id, declaration, addStepReads(names, at, figures))) - 1;
  }

  declarations.forEach((_declaration, id) => place(id));
  return { figures, linked, positions, inputPositions };
}

const isFirst = (name: string, index: number, names: readonly string[]): boolean => names.indexOf(name) === index;

/** A metric reads the same names however its formula is divided into steps. Each name is listed once. */
function addStepReads(
  names: readonly string[],
  at: readonly number[],
  figures: readonly SheetFigure[],
): readonly string[] {
  let all = names;
  for (let index = at.length - 1; index >= 0; index--) {
    const figure = figures[at[index] ?? 0];
    if (figure?.isStep) all = all.toSpliced(index + 1, 0, ...figure.reads);
  }
  return all.every(isFirst) ? all : all.filter(isFirst);
}

function toFigure(id: string, declaration: ScopedDeclaration, reads: readonly string[]): SheetFigure {
  const { label, unit, note, source, isStep } = declaration;
  return { id, label, unit, expression: printExpression(declaration), note, source, isStep, reads };
}

/**
 * Orders declarations by dependency and links them to their generated formulas.
 * @throws Error if a name is unknown, a dependency is circular or a formula was not generated.
 */
export function compileSheet(
  declarations: ReadonlyMap<string, ScopedDeclaration>,
  isInput: (path: string) => boolean,
): Sheet {
  const { figures, linked, positions, inputPositions } = link(declarations, isInput);
  const slotOf = (name: string): number => {
    const input = inputPositions.get(name);
    return input === undefined ? (positions.get(name) ?? -1) : figures.length + input;
  };
  const inputs = [...inputPositions.keys()];
  const values = new Float64Array(figures.length + inputs.length);
  return {
    inputs,
    inputPositions,
    figures,
    positions,
    formulas: linked,
    evaluate: createIncrementalEvaluator(linked, inputs.length),
    narrowed: (wanted, changing, absentInputs = []) => {
      const absent = findAbsent(linked, Array.from(absentInputs, slotOf));
      const needed = new Set(Array.from(wanted, slotOf));
      needed.delete(-1);
      const computed: LinkedFormula[] = [];
      // The loop also visits the slots that it adds.
      for (const slot of needed) {
        const formula = linked[slot];
        if (formula === undefined || absent.has(slot) || !changing.has(figures[slot]?.id ?? '')) continue;
        computed.push(formula);
        for (const read of formula.at) needed.add(read);
      }
      for (const { slot } of computed) needed.delete(slot);
      computed.sort((one, other) => one.slot - other.slot);
      return createEvaluator(values, figures.length, [...needed], computed);
    },
  };
}

/** Keeps the values of the last call, and computes only the metrics that read one that has changed since. */
function createIncrementalEvaluator(linked: readonly LinkedFormula[], inputCount: number): Evaluate {
  const values = new Float64Array(linked.length + inputCount);
  const metrics = values.subarray(0, linked.length);
  const isStale = new Uint8Array(linked.length).fill(1);
  const readers = Array.from(values, (): number[] => []);
  linked.forEach(({ slot, at }) => at.forEach((read) => readers[read]?.push(slot)));
  const expire = (slot: number): void => void (isStale[slot] = 1);
  return (inputs, figures) => {
    for (let index = 0; index < inputCount; index++) {
      const value = inputs[index] ?? Number.NaN;
      if (Object.is(value, values[linked.length + index])) continue;
      values[linked.length + index] = value;
      readers[linked.length + index]?.forEach(expire);
    }
    for (let slot = isStale.indexOf(1); slot >= 0; slot = isStale.indexOf(1, slot)) {
      const before = values[slot];
      const formula = linked[slot];
      formula?.compute(values, formula.at, slot);
      isStale[slot] = 0;
      if (!Object.is(values[slot], before)) readers[slot]?.forEach(expire);
    }
    figures.set(metrics);
  };
}

/** The slots of the absent inputs and of every metric that cannot have a value without them. */
function findAbsent(linked: readonly LinkedFormula[], absentInputs: readonly number[]): ReadonlySet<number> {
  const absent = new Set(absentInputs);
  if (absent.size === 0) return absent;
  for (const { slot, at, isAbsent } of linked) {
    if (isAbsent((index) => absent.has(at[index] ?? -1))) absent.add(slot);
  }
  return absent;
}

/** @param given the slots that the linked read and do not compute */
function createEvaluator(
  values: Float64Array,
  firstInput: number,
  given: readonly number[],
  linked: readonly LinkedFormula[],
): Evaluate {
  return (inputs, figures) => {
    for (const slot of given)
      values[slot] = (slot < firstInput ? figures[slot] : inputs[slot - firstInput]) ?? Number.NaN;
    for (const { slot, at, compute } of linked) {
      compute(values, at, slot);
      figures[slot] = values[slot] ?? Number.NaN;
    }
  };
}

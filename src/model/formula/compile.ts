// Compiles metric declarations into a sheet: a set of formulas that is evaluated in dependency order, like a
// spreadsheet. A declaration that several database tables share has a `scope`, which maps a generic name such as
// `table.rows` to the metric id of one table.
import { formulas } from '../../generated/formulas.ts';
import type { FigureDeclaration, ScopedDeclaration } from './figure.ts';
import type { Formula } from './formula.ts';
import { inOrder } from './dependencies.ts';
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
interface LinkedFormula extends Formula {
  /** The slot that receives the result. */
  readonly slot: number;
  /** The slot of each name that the formula reads. */
  readonly at: readonly number[];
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

/**
 * Orders declarations by dependency and links them to their generated formulas.
 * @throws Error if a name is unknown, a dependency is circular or a formula was not generated.
 */
export function compileSheet(
  declarations: ReadonlyMap<string, ScopedDeclaration>,
  isInput: (path: string) => boolean,
): Sheet {
  const reads = new Map<string, readonly string[]>();
  declarations.forEach((declaration, id) => reads.set(id, listReads(declaration)));
  const ids = inOrder(reads, isInput);
  const positions = new Map<string, number>();
  ids.forEach((id, index) => positions.set(id, index));
  const inputPositions = new Map<string, number>();
  const slotOf = (name: string): number => {
    const input = inputPositions.get(name);
    return input === undefined ? (positions.get(name) ?? -1) : ids.length + input;
  };
  const link = (name: string): number => {
    const slot = slotOf(name);
    if (slot >= 0) return slot;
    inputPositions.set(name, inputPositions.size);
    return slotOf(name);
  };
  const figures: SheetFigure[] = [];
  const linked: LinkedFormula[] = [];
  const isSlotOfStep = (slot: number): boolean => slot < figures.length && figures[slot]?.isStep === true;
  // A metric reads the same names however its formula is divided into steps.
  const addStepReads = (names: readonly string[]): readonly string[] => {
    const all = new Set<string>();
    for (const name of names) {
      all.add(name);
      if (isSlotOfStep(slotOf(name))) figures[slotOf(name)]?.reads.forEach((read) => all.add(read));
    }
    return [...all];
  };
  ids.forEach((id, slot) => {
    const declaration = declarations.get(id);
    if (declaration === undefined) return;
    const names = reads.get(id) ?? [];
    const at = names.map(link);
    const { label, unit, note, source, isStep } = declaration;
    figures.push({
      id,
      label,
      unit,
      expression: printExpression(declaration),
      note,
      source,
      isStep,
      // Only a scope can give two names the same id.
      reads: at.some(isSlotOfStep) ? addStepReads(names) : declaration.scope ? [...new Set(names)] : names,
    });
    const { compute, isAbsent } = findFormula(declaration);
    linked.push({ slot, at, compute, isAbsent });
  });
  const inputs = [...inputPositions.keys()];
  const values = new Float64Array(ids.length + inputs.length);
  return {
    inputs,
    inputPositions,
    figures,
    positions,
    evaluate: createIncrementalEvaluator(linked, inputs.length),
    narrowed: (wanted, changing, absentInputs = []) => {
      const absent = findAbsent(linked, Array.from(absentInputs, slotOf));
      const needed = new Set(Array.from(wanted, slotOf));
      needed.delete(-1);
      const computed: LinkedFormula[] = [];
      // The loop also visits the slots that it adds.
      for (const slot of needed) {
        const formula = linked[slot];
        if (formula === undefined || absent.has(slot) || !changing.has(ids[slot] ?? '')) continue;
        computed.push(formula);
        for (const read of formula.at) needed.add(read);
      }
      for (const { slot } of computed) needed.delete(slot);
      computed.sort((one, other) => one.slot - other.slot);
      return createEvaluator(values, ids.length, [...needed], computed);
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

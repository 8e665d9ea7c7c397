import {
  type Constant,
  derivedInputs,
  findCostFigure,
  inputNumber,
  type Figure,
  type Plan,
  type SheetFigure,
  sheetFor,
} from '../../model/index.ts';
import { applies, constants, type DerivedInput, inputAt, printCondition } from '../../model/inputs.ts';
import { type Amount, amountOf, amountText, type Block, type ListItem } from '../content.ts';
import { inputUnit, listOf } from '../template.ts';
import { nameKey } from '../../profile/input-names.ts';
import { quoteForShell } from '../../errors/shell-word.ts';

/** A metric or a step of one, if it has a value in this plan. */
export const findComputed = (plan: Plan, id: string): Figure | undefined => plan.figures.get(id) ?? plan.steps.get(id);

/**
 * Finds a metric in the plan, or else its declaration if the plan has no value for it. Returns undefined if `id` is not
 * a metric.
 */
export function findDeclaredFigure(plan: Plan, id: string): SheetFigure | undefined {
  return (
    findComputed(plan, id) ??
    sheetFor(plan.profile).figures.find((figure) => figure.id === id) ??
    findCostFigure(plan.profile, id)
  );
}

const constantsByName: ReadonlyMap<string, Constant> = new Map(
  Object.entries(constants).filter(([name]) => name !== 'absent'),
);

export const findConstant = (name: string): Constant | undefined => constantsByName.get(name);

/** Finds a derived input: a number that is computed from inputs for use in formulas, such as the sum of a list. */
export const findDerivedInput = (name: string): DerivedInput | undefined => derivedInputs.get(name);

/** The value of a metric, constant or input that an expression names; undefined if it has no value in this plan. */
function findValue(plan: Plan, name: string): Amount | undefined {
  const known = amountOf(plan, name) ?? plan.steps.get(name) ?? findConstant(name);
  if (known !== undefined) return { value: known.value, unit: known.unit };
  const value = inputNumber(plan.profile, name);
  return Number.isNaN(value) ? undefined : { value, unit: inputUnit(name) ?? findDerivedInput(name)?.unit ?? '1' };
}

/** Matches the name of a metric, input, constant or function in an expression. */
const nameInExpression = /[A-Za-z]\w*(?:\.\w+)*/g;

/** The names of constants in an expression, each once. */
function constantsIn(expression: string): string[] {
  const names = Array.from(expression.matchAll(nameInExpression), ([name]) => name);
  return [...new Set(names)].filter((name) => constantsByName.has(name));
}

/** Why an input has no value: it is not set, or it applies only for other values of another input. */
export function explainMissingInput(plan: Plan, path: string): string {
  const condition = inputAt(path)?.onlyWhen;
  if (condition === undefined || applies(plan.profile, path)) return 'not set';
  return `applies only when ${condition.path} is ${printCondition(condition)}`;
}

/** The names of everything that a metric depends on, directly or indirectly. */
export interface Dependencies {
  readonly figures: readonly string[];
  readonly inputs: readonly string[];
  readonly constants: readonly string[];
}

/** Collects the given metrics or inputs, and all metrics, inputs and constants that they depend on. */
export function collectDependencies(plan: Plan, names: readonly string[]): Dependencies {
  const figures = new Set<string>();
  const inputs = new Set<string>();
  const usedConstants = new Set<string>();
  const visit = (name: string): void => {
    const figure = findDeclaredFigure(plan, name);
    if (figure === undefined) for (const path of findDerivedInput(name)?.from ?? [name]) inputs.add(path);
    if (figure === undefined || figures.has(name)) return;
    figures.add(name);
    for (const constant of constantsIn(figure.expression)) usedConstants.add(constant);
    figure.reads.forEach(visit);
  };
  names.forEach(visit);
  return { figures: [...figures], inputs: [...inputs], constants: [...usedConstants] };
}

/** Explains why a metric has no value: it is unbounded, or inputs are missing. Lists at most `maxInputs` inputs. */
export function absenceBlocks(plan: Plan, figure: SheetFigure, maxInputs: number = Infinity): Block[] {
  if (findComputed(plan, figure.id)) return [];
  if (isUnbounded(plan, figure.id)) {
    return [{ kind: 'paragraph', text: 'This metric is unbounded: its formula has no finite result.' }];
  }
  const paths = listMissingInputs(plan, figure.reads);
  const list = (heading: string, shown: readonly string[]): Block[] =>
    listOf(
      heading,
      shown.slice(0, maxInputs).map((path) => describeMissingInput(plan, path)),
    );
  if (paths.length <= maxInputs) return list('This metric cannot be computed without these inputs:', paths);
  const missingPaths = plan.missing.flatMap(({ input, changes }) => (changes.includes(figure.id) ? input : []));
  return list('It depends on inputs that have no value, such as:', missingPaths.length > 0 ? missingPaths : paths);
}

function describeMissingInput(plan: Plan, path: string): ListItem {
  const [key, reason] = [nameKey(path, plan.profile), explainMissingInput(plan, path)];
  const declaration = inputAt(path);
  const example = declaration !== undefined && 'example' in declaration ? declaration.example : undefined;
  const hint = example === undefined || reason !== 'not set' ? '' : ` (example: ${key}=${quoteForShell(example)})`;
  return { mark: '•', text: [{ code: key }, `: ${reason}${hint}`] };
}

/**
 * Whether a metric has no value because it is infinite, such as the drain time of a backlog that never shrinks. This is
 * assumed if none of its inputs is missing, or if it has its direct inputs and uses an unbounded metric.
 */
function isUnbounded(plan: Plan, name: string): boolean {
  const figure = findComputed(plan, name) ? undefined : findDeclaredFigure(plan, name);
  if (figure === undefined) return false;
  if (listMissingInputs(plan, figure.reads).length === 0) return true;
  const inputs = figure.reads.filter((read) => findDeclaredFigure(plan, read) === undefined);
  return listMissingInputs(plan, inputs).length === 0 && figure.reads.some((read) => isUnbounded(plan, read));
}

/** The missing inputs that the given metrics or inputs depend on, directly or indirectly. */
function listMissingInputs(plan: Plan, names: readonly string[], visited: Set<string> = new Set()): string[] {
  return names.flatMap((name): string[] => {
    if (visited.has(name) || findValue(plan, name) !== undefined) return [];
    visited.add(name);
    const derived = findDerivedInput(name);
    if (derived !== undefined) return listMissingInputs(plan, derived.from, visited);
    const figure = findDeclaredFigure(plan, name);
    return figure === undefined ? [name] : listMissingInputs(plan, figure.reads, visited);
  });
}

/** The value of a metric, constant or input at full precision, or else "unbounded" or "n/a". */
export function valueText(plan: Plan, name: string): string {
  const amount = findValue(plan, name);
  if (amount === undefined) return isUnbounded(plan, name) ? 'unbounded' : 'n/a';
  return amountText({ ...amount, exact: true });
}

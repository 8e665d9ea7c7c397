import {
  type Constant,
  derivedInputs,
  findCostFigure,
  inputNumber,
  type Plan,
  type SheetFigure,
  sheetFor,
} from '../../model/index.ts';
import { applies, constants, type DerivedInput, inputAt } from '../../model/inputs.ts';
import { printQuantity } from '../../units/index.ts';
import {
  type Amount,
  amountOf,
  amountText,
  type Block,
  type Cell,
  type Heading,
  type ListItem,
  printAmounts,
  type Table,
} from '../content.ts';
import { inputText, inputUnit, listOf, originText } from '../template.ts';
import { nameKey } from '../../profile/input-names.ts';
import { quoteForShell } from '../../errors/shell-word.ts';

/** A figure of the plan, or as the sheet declares it when it does not apply to this profile; undefined for any other name. */
export function declaredFigure(plan: Plan, id: string): SheetFigure | undefined {
  return (
    plan.figures.get(id) ??
    sheetFor(plan.profile).figures.find((figure) => figure.id === id) ??
    findCostFigure(plan.profile, id)
  );
}

const constantsByName: ReadonlyMap<string, Constant> = new Map(Object.entries(constants));

/** The constant of the model with this name. */
export const constantNamed = (name: string): Constant | undefined => constantsByName.get(name);

/** The derived input with this name. */
export const derivedNamed = (name: string): DerivedInput | undefined => derivedInputs.get(name);

/** The number behind a name in an expression: a figure, a constant or an input; undefined where it does not apply. */
function numberNamed(plan: Plan, name: string): Amount | undefined {
  const known = amountOf(plan, name) ?? constantNamed(name);
  if (known !== undefined) return { value: known.value, unit: known.unit };
  const value = inputNumber(plan.profile, name);
  return Number.isNaN(value) ? undefined : { value, unit: inputUnit(name) ?? derivedNamed(name)?.unit ?? '1' };
}

/** A name, dotted or not: of a figure, an input, a constant or a function. */
const nameInExpression = /[A-Za-z]\w*(?:\.\w+)*/g;

/** The names of constants in an expression, each once. */
export function constantsIn(expression: string): string[] {
  const names = Array.from(expression.matchAll(nameInExpression), ([name]) => name);
  return [...new Set(names)].filter((name) => constantsByName.has(name));
}

/** The inputs at these paths: their values, as they were written, and where that stands. */
export function originBlocks(plan: Plan, paths: readonly string[]): Block[] {
  const rows = paths.map((path) => originRow(plan, path));
  const columns = ['input', 'value', 'as written', 'origin'].map((head) => ({ head, align: 'left' }) as const);
  return rows.length === 0 ? [] : headed('Inputs', { kind: 'table', columns, rows });
}

function originRow(plan: Plan, path: string): Cell[] {
  const input = plan.profile.inputs.get(path);
  if (input === undefined || !applies(plan.profile, path)) return [{ code: path }, '–', '', whyAbsent(plan, path)];
  return [{ code: path }, inputText(input), input.written, originText(input.origin)];
}

/** Why an input has no value: nobody gave it, or the choices of the profile rule it out. */
export function whyAbsent(plan: Plan, path: string): string {
  const condition = inputAt(path)?.onlyWhen;
  if (condition === undefined || applies(plan.profile, path)) return 'not set';
  return `applies only when ${condition.path} is ${condition.is.join(' or ')}`;
}

/** The constants of the model with these names. */
export function constantBlocks(names: readonly string[]): Block[] {
  const columns = ['constant', 'value', 'meaning'].map((head) => ({ head, align: 'left' }) as const);
  const rows = names.flatMap((name): Cell[][] => {
    const constant = constantNamed(name);
    return constant === undefined
      ? []
      : [[{ code: name }, printQuantity(constant.value, constant.unit), constant.note]];
  });
  return rows.length === 0 ? [] : headed('Constants', { kind: 'table', columns, rows });
}

const headed = (text: string, table: Table): [Heading, Table] => [{ kind: 'heading', text }, table];

/** What a figure comes from, through all figures between. */
export interface Origins {
  readonly figures: readonly string[];
  readonly inputs: readonly string[];
  readonly constants: readonly string[];
}

/** The figures, inputs and constants that some figures or inputs come from, including themselves. */
export function behind(plan: Plan, names: readonly string[]): Origins {
  const figures = new Set<string>();
  const inputs = new Set<string>();
  const used = new Set<string>();
  const visit = (name: string): void => {
    const figure = declaredFigure(plan, name);
    if (figure === undefined) for (const path of derivedNamed(name)?.from ?? [name]) inputs.add(path);
    if (figure === undefined || figures.has(name)) return;
    figures.add(name);
    for (const constant of constantsIn(figure.expression)) used.add(constant);
    figure.reads.forEach(visit);
  };
  names.forEach(visit);
  return { figures: [...figures], inputs: [...inputs], constants: [...used] };
}

/** Why a figure does not apply: the inputs that have no value, or a result without bound. */
export function absenceBlocks(plan: Plan, figure: SheetFigure, most: number = Infinity): Block[] {
  if (plan.figures.has(figure.id)) return [];
  if (isUnbounded(plan, figure.id)) {
    return [{ kind: 'paragraph', text: 'This metric is unbounded: its formula has no finite result.' }];
  }
  const paths = absentInputs(plan, figure.reads);
  const list = (heading: string, shown: readonly string[]): Block[] =>
    listOf(
      heading,
      shown.slice(0, most).map((path) => absentItem(plan, path)),
    );
  if (paths.length <= most) return list('This metric cannot be computed without these inputs:', paths);
  const wanted = plan.missing.flatMap(({ input, changes }) => (changes.includes(figure.id) ? input : []));
  return list('It depends on inputs that have no value, such as:', wanted.length > 0 ? wanted : paths);
}

function absentItem(plan: Plan, path: string): ListItem {
  const [key, reason] = [nameKey(path, plan.profile), whyAbsent(plan, path)];
  const declaration = inputAt(path);
  const example = declaration !== undefined && 'example' in declaration ? declaration.example : undefined;
  const hint = example === undefined || reason !== 'not set' ? '' : ` (example: ${key}=${quoteForShell(example)})`;
  return { mark: '•', text: [{ code: key }, `: ${reason}${hint}`] };
}

/**
 * Whether the figure with this name is absent although all that it comes from is there (a wait that never ends), or
 * because it reads such a figure.
 */
function isUnbounded(plan: Plan, name: string): boolean {
  const figure = plan.figures.has(name) ? undefined : declaredFigure(plan, name);
  if (figure === undefined) return false;
  if (absentInputs(plan, figure.reads).length === 0) return true;
  const inputs = figure.reads.filter((read) => declaredFigure(plan, read) === undefined);
  return absentInputs(plan, inputs).length === 0 && figure.reads.some((read) => isUnbounded(plan, read));
}

/** The inputs without a value that the figures with these names come from. */
function absentInputs(plan: Plan, names: readonly string[], seen: Set<string> = new Set()): string[] {
  return names.flatMap((name): string[] => {
    if (seen.has(name) || numberNamed(plan, name) !== undefined) return [];
    seen.add(name);
    const derived = derivedNamed(name);
    if (derived !== undefined) return absentInputs(plan, derived.from, seen);
    const figure = declaredFigure(plan, name);
    return figure === undefined ? [name] : absentInputs(plan, figure.reads, seen);
  });
}

/** The value behind a name in words; n/a where it does not apply. */
export function valueText(plan: Plan, name: string): string {
  return printNamed(plan, [name]).get(name)?.text ?? '';
}

/** An expression with its names replaced by their numbers and units; functions keep their names. */
export function withNumbers(plan: Plan, expression: string, reads: readonly string[]): string {
  const printed = printNamed(plan, [...reads, ...constantsIn(expression)]);
  const isProduct = /[*/]/.test(expression);
  return expression.replaceAll(nameInExpression, (name) => {
    const { text, isSum } = printed.get(name) ?? { text: name, isSum: false };
    return isProduct && isSum ? `(${text})` : text;
  });
}

interface Printed {
  readonly text: string;
  readonly isSum: boolean;
}

/** The values behind names, printed together. */
function printNamed(plan: Plan, names: readonly string[]): ReadonlyMap<string, Printed> {
  const amounts = new Map<string, Amount>();
  for (const name of names) {
    const amount = numberNamed(plan, name);
    if (amount !== undefined) amounts.set(name, { ...amount, exact: true });
  }
  const printed = printAmounts([...amounts.values()]);
  return new Map(
    names.map((name) => {
      const amount = amounts.get(name);
      if (amount === undefined) return [name, { text: isUnbounded(plan, name) ? 'unbounded' : 'n/a', isSum: false }];
      return [name, { text: amountText(amount, printed), isSum: printed.get(amount)?.isSum === true }];
    }),
  );
}

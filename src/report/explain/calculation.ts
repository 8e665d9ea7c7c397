import {
  allTables,
  designOf,
  listOperands,
  listTables,
  type Operand,
  type Plan,
  type SheetFigure,
  type Term,
} from '../../model/index.ts';
import { inputAt, isStated, type ResolvedInput, withValues } from '../../model/inputs.ts';
import type { Block, Cell, Inline } from '../content.ts';
import { inputText, labelColumns, originText, omitUndefined, tableOf } from '../template.ts';
import { printOperand, printTerm } from './arithmetic.ts';
import { findConstant, findDerivedInput } from './origins.ts';
import { findDecision, isPlain, type Trace } from './trace.ts';
import { nameKey } from '../../profile/input-names.ts';

/** One line of arithmetic, and the steps that its numbers come from. */
export interface Step {
  /** The label and the result. */
  readonly head: readonly Inline[];
  /** The arithmetic or, if the step is not expanded, a hint to run `explain` on its metric. */
  readonly tail: readonly Inline[];
  readonly below: readonly Step[];
  /** The metric that it computes. A sum of several has none. */
  readonly figure: SheetFigure | undefined;
}

export interface Calculation {
  readonly steps: readonly Step[];
  /** The tables of the inputs and constants that the steps use. */
  readonly blocks: readonly Block[];
}

/** Where a calculation starts. Without a term, the result is an input or a fixed value. */
export interface Start {
  readonly label: string;
  readonly result: Operand;
  readonly term: Term | undefined;
}

/** How much of the result each operand accounts for: a sum divides its weight, and a product passes it on. */
function weigh(term: Term, weight: number): readonly (readonly [Operand, number])[] {
  if ('operand' in term) return [[term.operand, weight]];
  const isSum = '+-'.includes(term.operator) && term.value !== 0;
  return term.terms.flatMap((each) =>
    weigh(each, weight * (isSum ? Math.min(1, Math.abs(each.value / term.value)) : 1)),
  );
}

/**
 * Factors for the score that decides which metrics are expanded. A step's score is multiplied by `perLevel` for each
 * level of depth, by `perOperand` for each operand beyond two, and by `perConstant` for each model constant. `lopsided`
 * replaces `perLevel` if an operand accounts for under 0.1% of the result. A step below `least` is not expanded.
 */
const scoring = { perLevel: 0.9, perOperand: 0.85, perConstant: 0.65, lopsided: 0.5, least: 0.25 };

function scoreTerm(term: Term): number {
  const operands = listOperands(term);
  const constants = operands.filter((operand) => !isPlain(operand) && findConstant(operand.name ?? '') !== undefined);
  const isLopsided = weigh(term, 1).some(([, weight]) => weight < 0.001);
  return (
    (isLopsided ? scoring.lopsided : scoring.perLevel) *
    scoring.perOperand ** (operands.length - 2) *
    scoring.perConstant ** constants.length
  );
}

/** Chooses up to `count` metrics below the formula `first` to expand, the highest score first. */
function chooseSteps(first: Term, findTerm: Trace['findTerm'], count: number): ReadonlySet<string> {
  const chosen = new Set<string>();
  const listBelow = (above: Term, share: number): { name: string; term: Term; weight: number }[] =>
    weigh(above, share).flatMap(([{ name = '' }, weight]) => {
      const term = findTerm(name);
      if (term === undefined) return [];
      // A short formula gets at least the minimum score in two cases: it has no metrics left to expand, and so takes no
      // more room than a hint, or it contributes noticeably to the first step.
      const isLast = listOperands(term).every((each) => findTerm(each.name ?? '') === undefined);
      const getsMinimumScore = (isLast || (above === first && weight > 0.001)) && scoreTerm(term) > 0.7;
      return { name, term, weight: Math.max(weight * scoreTerm(term), getsMinimumScore ? scoring.least : 0) };
    });
  const candidates = listBelow(first, 1);
  while (chosen.size < count) {
    const [next] = candidates.filter(({ name }) => !chosen.has(name)).toSorted((a, b) => b.weight - a.weight);
    if (next === undefined || next.weight < scoring.least) break;
    chosen.add(next.name);
    candidates.push(...listBelow(next.term, next.weight));
  }
  return chosen;
}

function describeInput(plan: Plan, operand: Operand): readonly Cell[] | undefined {
  const decision = findDecision(plan, operand.name ?? '');
  const path = decision?.input ?? operand.name ?? '';
  const origin = plan.profile.inputs.get(path)?.origin;
  const source = decision === undefined ? (origin ? originText(origin) : 'default') : `${decision.kind} by the planner`;
  if (inputAt(path) === undefined) return undefined;
  const [used, stated] = [printOperand(operand).stated, inputText({ path, value: operand.value })];
  return [
    { stated: used, path },
    { code: nameKey(path, plan.profile) },
    stated.endsWith('/day') && !used.endsWith('/day') ? `${source} (${stated})` : source,
  ];
}

/**
 * Lists the stated inputs behind a number that is computed in code instead of by a formula. It omits the non-numeric
 * inputs that select the design, and numeric inputs for which a trial change leaves the result the same.
 */
function listStated({ profile }: Plan, { name = '', value }: Operand): readonly ResolvedInput[] {
  const derived = findDerivedInput(name);
  return omitUndefined((derived?.from ?? []).map((path) => profile.inputs.get(path))).filter((input) => {
    if (!isStated(profile, input.path)) return false;
    if (typeof input.value !== 'number') return !/^(?:design|source|effect)\b/.test(input.path);
    return derived?.value(withValues(profile, { [input.path]: 2 * input.value + 1 })) !== value;
  });
}

/** Splits a label such as "dedup table: rows" into table and rest, so that nested steps need not repeat the table. */
export function splitLabel(label: string): readonly [table: string | undefined, words: string] {
  const table = allTables.find((each) => label.startsWith(`${each.label}: `))?.label;
  return [table, label.slice(table === undefined ? 0 : table.length + 2).replace(': ', ', ')];
}

/** The table row for an operand that is neither an input nor a formula: a constant, a price or a derived number. */
function describeFixed(plan: Plan, trace: Trace, operand: Operand): readonly Cell[] {
  const { name = '' } = operand;
  const figure = trace.findFigure(name);
  const words = findConstant(name)?.note ?? splitLabel((figure ?? findDerivedInput(name))?.label ?? name)[1];
  const stated = listStated(plan, operand).map(
    (input) => `${input.path}${Array.isArray(input.value) ? '' : ` = ${inputText(input)}`}`,
  );
  const source = figure?.unit === 'USD' && figure.reads.length === 0 ? figure.source : stated.join(', ');
  return [printOperand(operand), source === '' ? words : `${words} (${source})`];
}

/** The first step and at most `count` more, or all for Infinity, then the inputs and constants in them. */
export function calculate(plan: Plan, trace: Trace, start: Start, count: number): Calculation {
  const findTerm: Trace['findTerm'] = (name) => (findDecision(plan, name) ? undefined : trace.findTerm(name));
  const chosen = start.term && count !== Infinity ? chooseSteps(start.term, findTerm, count) : undefined;
  const seen = new Set<string>();
  const leafOperands: Operand[] = [];

  function write({ label, result, term }: Start, above: string): Step {
    const [table = above, words] = splitLabel(label);
    const head = [
      `${table === above ? '' : `${table}, `}${words}: `,
      printOperand({ value: result.value, unit: result.unit }),
    ];
    const figure = trace.findFigure(result.name ?? '');
    if (term === undefined) return { head, tail: ['(explain ', { code: result.name ?? '' }, ')'], below: [], figure };
    const below = listOperands(term).flatMap((operand) => follow(operand, table));
    return { head, tail: ['= ', ...printTerm(term)], below, figure };
  }

  function follow(result: Operand, table: string): readonly Step[] {
    const { name = '' } = result;
    if (seen.has(name) || isPlain(result)) return [];
    seen.add(name);
    // `inbox.rows` also sizes the tables of claims and call results, so it gets a label that does not say "inbox".
    const [term, label = name] = [
      findTerm(name),
      name === 'inbox.rows' ? 'rows in the window' : trace.findFigure(name)?.label,
    ];
    if (term !== undefined)
      return [write({ label, result, term: count === Infinity || chosen?.has(name) ? term : undefined }, table)];
    leafOperands.push(result);
    return [];
  }

  const design = designOf(plan.selected);
  const [only, other] = listTables(plan.profile, design);
  const steps =
    start.term === undefined
      ? follow(start.result, '')
      : [write(start, only && !other && !design.hasUniqueRow ? only.label : '')];
  const inputs = leafOperands.map((operand) => describeInput(plan, operand));
  const fixed = leafOperands.map((operand, index) => (inputs[index] ? undefined : describeFixed(plan, trace, operand)));
  const prose = { head: '', align: 'left', prose: true } as const;
  return {
    steps,
    blocks: omitUndefined([
      tableOf([...labelColumns, prose], inputs),
      tableOf([{ head: '', align: 'left' }, prose], fixed),
    ]),
  };
}

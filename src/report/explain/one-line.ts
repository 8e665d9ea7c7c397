import {
  listOperands,
  metricOf,
  type Operand,
  type Plan,
  rowSizeBasis,
  simplify,
  type TableSpec,
  type Term,
} from '../../model/index.ts';
import { inputAt, isStated } from '../../model/inputs.ts';
import { nameKey } from '../../profile/input-names.ts';
import { isNegligible, printEstimate } from '../../units/index.ts';
import { type Inline, plainText, type Text } from '../content.ts';
import { printOperand, printTerm } from './arithmetic.ts';
import { splitLabel } from './calculation.ts';
import { findConstant, findDerivedInput } from './origins.ts';
import { findDecision, isPlain, type Trace, tracePlan } from './trace.ts';

/** The most numbers that are readable in one line. */
const mostOperands = 7;

function substitute(term: Term, name: string, by: Term): Term {
  if ('operand' in term) return term.operand.name === name ? by : term;
  return { ...term, terms: term.terms.map((each) => substitute(each, name, by)) };
}

const one: Term = { value: 1, operand: { value: 1, unit: '1' } };

/** Writes a × b + a × c as a × (b + c), and a + a × c as a × (1 + c). */
function factor(term: Term): Term {
  if ('operand' in term) return term;
  const terms = term.terms.map(factor);
  const [[a, b = one] = [], [other, c = one] = []] = terms.map((each) =>
    'terms' in each && each.operator === '*' ? each.terms : [each],
  );
  if (term.operator !== '+' || a === undefined || JSON.stringify(a) !== JSON.stringify(other))
    return { ...term, terms };
  return { ...term, operator: '*', terms: [a, { operator: '+', terms: [b, c], value: b.value + c.value }] };
}

/**
 * Replaces metrics with their formulas while the line has room. A row size is not expanded, because readers can measure
 * it themselves.
 */
function expand(term: Term, findTerm: Trace['findTerm']): Term {
  const next = listOperands(term)
    .flatMap(({ name = '', unit }) => {
      const inner = unit === 'B/row' ? undefined : findTerm(name);
      const isUseful = inner !== undefined && ('terms' in inner || 'operand' in term);
      return isUseful ? factor(substitute(term, name, inner)) : [];
    })
    .find(
      (longer) => 'operand' in term || listOperands(longer).filter((each) => !isPlain(each)).length <= mostOperands,
    );
  return next === undefined ? term : expand(next, findTerm);
}

/**
 * For each table, the operand that accounts for expired rows that are not yet removed, such as the cleanup interval. It
 * is the last operand in the formula of the table's peak rows.
 */
const listExpired = ({ findTerm }: Trace, tables: readonly TableSpec[]): readonly (Operand | undefined)[] =>
  tables.map((table) => {
    const term = findTerm(metricOf(table, 'peakRows'));
    return term && 'terms' in term && term.operator === '+' ? listOperands(term).at(-1) : undefined;
  });

/**
 * The label that is printed with a number, such as "measured" or "default window". Undefined if the number is trivial,
 * stated by the user or chosen by the planner. `trace` looks up the plan's metrics and formulas.
 */
function identify(plan: Plan, trace: Trace, operand: Operand): Text | undefined {
  const { unit } = operand;
  const name = operand.name === 'usualWindow' ? 'inbox.window' : (operand.name ?? '');
  if (isPlain(operand) || findDecision(plan, name)?.kind === 'chosen') return undefined;
  if (isStated(plan.profile, name)) return plan.profile.inputs.get(name)?.isMeasured === true ? 'measured' : undefined;
  if (inputAt(name) !== undefined) return ['default ', { code: nameKey(name, plan.profile) }];
  const term = trace.findTerm(name);
  if (unit === 'B/row') return rowSizeBasis(plan.profile) === 'measured' ? 'from the measurement' : 'estimated';
  if (term !== undefined && 'operand' in term) {
    const { stated } = printOperand(term.operand);
    return stated === printOperand(operand).stated ? undefined : stated;
  }
  return (
    findConstant(name)?.note.split(', ')[0] ??
    splitLabel((trace.findFigure(name) ?? findDerivedInput(name))?.label ?? name)[1]
  );
}

/**
 * Prints the sum of some metrics as one line of arithmetic. Undefined if the sum is just an input or a fixed value.
 * @param tables the tables whose expired rows are labelled as such in the line
 */
export function calculateInLine(
  plan: Plan,
  metrics: readonly string[],
  tables: readonly TableSpec[] = [],
): readonly Inline[] | undefined {
  const trace = tracePlan(plan);
  const total = metrics.reduce((sum, name) => sum + trace.resolve(name).value, 0);
  // Omit terms of at most 0.1% of the total, such as a few offset rows added to the size of a table.
  const visible = metrics.filter((name) => trace.resolve(name).value > total / 1000);
  const sum = simplify({ operator: '+', operands: ['0', ...visible] }, trace.resolve);
  const term = expand(sum, (name) => (findDecision(plan, name) ? undefined : trace.findTerm(name)));
  const [first] = listOperands(sum);
  if (first === undefined || !Number.isFinite(total) || term === sum) return undefined;
  const [operands, expired] = [listOperands(term), listExpired(trace, tables)];
  const annotated = printTerm(term, (operand) => {
    if (expired.includes(operand)) return 'expired rows';
    const isFirst = operands.find((each) => each.name === operand.name && !expired.includes(each)) === operand;
    return isFirst ? identify(plan, trace, operand) : undefined;
  });
  const quantity = { value: total, unit: first.unit };
  // An operand needs its digits however small it is, but the result is printed as in the summary, such as "<1 B".
  const result = {
    ...printOperand(quantity),
    ...(isNegligible(quantity) && { stated: printEstimate(total, first.unit) }),
  };
  return plainText(annotated) === result.stated ? undefined : [...annotated, ' = ', result];
}

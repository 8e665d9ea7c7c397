import {
  type Decision,
  evaluateProfile,
  inputNumber,
  isOfSelectedDesign,
  listOperands,
  type Operand,
  type Plan,
  readSyntax,
  type SheetFigure,
  sheetFor,
  simplify,
  type Term,
} from '../../model/index.ts';
import { listPlaceholders } from '../../model/inputs.ts';
import type { Unit } from '../../units/index.ts';
import { inputUnit } from '../template.ts';
import { findComputed, findConstant, findDerivedInput } from './origins.ts';

/** Follows the numbers of a plan to where they are computed or stated. */
export interface Trace {
  readonly findFigure: (name: string) => SheetFigure | undefined;
  /** The simplified formula of a metric. Undefined for a fixed value and for any other name. */
  readonly findTerm: (name: string) => Term | undefined;
  /** Looks up a metric, input or constant. A metric that only copies another number resolves to that number. */
  readonly resolve: (name: string) => Operand;
}

/**
 * Maps equivalent units, such as row/s and msg/s, to one name, so that converting between them adds no step to an
 * explanation. Units of different periods, such as per second and per day, stay distinct.
 */
const normalizeUnit = (unit: Unit): string => unit.replace(/^row/, 'msg').replace('share', '1').replace('B/row', 'B');

/**
 * The value that the planner chose or assumed for an input. `name` is the input, or the metric that holds the value.
 */
export const findDecision = ({ decisions, figures }: Plan, name: string): Decision | undefined =>
  decisions.find(
    ({ input, text, value }) =>
      input === name || (listPlaceholders(text)[0] === name && figures.get(name)?.value === value),
  );

/** A formula with at most this many numbers is easier to read on one line than by its named steps. */
const mostInlined = 5;

/** @param keepsSteps whether to name the steps of a short formula too */
export function tracePlan(plan: Plan, keepsSteps = false): Trace {
  // The plan omits unbounded metrics and those of other designs, which formulas still read.
  const { figures, read } = evaluateProfile(plan.profile);
  const { positions } = sheetFor(plan.profile);
  const terms = new Map<string, Term | undefined>();
  const findFigure: Trace['findFigure'] = (name) =>
    plan.figures.get(name) ?? figures[positions.get(name) ?? figures.length] ?? plan.steps.get(name);

  function simplifyFormula(name: string, inlines: boolean): Term | undefined {
    const syntax = readSyntax(findFigure(name)?.expression ?? '');
    const resolveOperand = isOfSelectedDesign(name) ? resolveFinite : resolve;
    const readName = (each: string): Operand | Term =>
      (inlines && findFigure(each)?.isStep && simplifyFormula(each, true)) || resolveOperand(each);
    return syntax === undefined ? undefined : simplify(syntax, readName);
  }

  function chooseForm(name: string): Term | undefined {
    const whole = keepsSteps ? undefined : simplifyFormula(name, true);
    if (whole !== undefined && listOperands(whole).filter((each) => !isPlain(each)).length <= mostInlined) return whole;
    const named = simplifyFormula(name, false);
    // A metric that equals one of its steps keeps its own label.
    const only = named !== undefined && 'operand' in named ? (named.operand.name ?? '') : '';
    return findFigure(only)?.isStep ? findTerm(only) : named;
  }

  function findTerm(name: string): Term | undefined {
    if (!terms.has(name)) {
      const term = chooseForm(name);
      terms.set(name, term && listOperands(term).every(isPlain) ? undefined : term);
    }
    return terms.get(name);
  }

  function resolve(name: string): Operand {
    const [constant, derived] = [findConstant(name), findDerivedInput(name)];
    const value = (constant ?? findComputed(plan, name))?.value ?? read(name);
    const unit = (constant ?? derived ?? findFigure(name))?.unit ?? inputUnit(name) ?? '1';
    const isSame = (other: number, otherUnit: Unit | undefined): boolean =>
      other === value && otherUnit !== undefined && normalizeUnit(otherUnit) === normalizeUnit(unit);
    if (inputUnit(name) !== undefined && Number.isNaN(value))
      return { name, value, unit, isUnset: !plan.profile.inputs.has(name) };
    if (!Number.isFinite(value) || findDecision(plan, name) !== undefined) return { name, value, unit };
    const term = findTerm(name);
    if (term !== undefined && 'operand' in term && isSame(term.operand.value, term.operand.unit)) {
      return term.operand;
    }
    // A derived number resolves to the input that it equals, except for a 0-or-1 flag, which can equal one by chance.
    const isSwitch = unit === '1' && (value === 0 || value === 1);
    const input = derived?.from.find((path) => !isSwitch && isSame(inputNumber(plan.profile, path), inputUnit(path)));
    return { name: input ?? name, value, unit: input && inputUnit(input) === 'share' ? 'share' : unit };
  }

  /** The formulas of load and cost read an unbounded metric as an absent one. */
  function resolveFinite(name: string): Operand {
    const operand = resolve(name);
    return operand.value === Infinity ? { ...operand, value: Number.NaN } : operand;
  }

  return { findFigure, findTerm, resolve };
}

/** Whether an operand needs no explanation: a literal such as 2, or a trivial constant such as `oneHour`. */
export const isPlain = ({ name }: Operand): boolean => name === undefined || /^(?:one[A-Z]|noTime|noneLost)/.test(name);

import {
  findUnselectedTable,
  headlineDeclarations,
  type HeadlineFigure,
  type HeadlineId,
  isHeadlineId,
  type Plan,
  planCorrected,
  readHeadline,
  readResults,
  type SheetFigure,
  simplify,
} from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { amountText, plainText } from '../content.ts';
import { fillRounded, omitUndefined } from '../template.ts';
import { printOperand } from './arithmetic.ts';
import { calculate, type Calculation, type Start } from './calculation.ts';
import { absenceBlocks, findComputed, findDeclaredFigure, valueText } from './origins.ts';
import { findDecision, type Trace, tracePlan } from './trace.ts';
import { printHeadline } from '../headline.ts';

/**
 * A short explanation of a metric or headline figure, as one would sketch it on a whiteboard. It is not yet rendered.
 */
export interface Whiteboard {
  readonly label: string;
  readonly value: string;
  /** The id of the metric, or the design that a headline figure describes. */
  readonly subject: string;
  readonly notes: readonly string[];
  /**
   * Builds the calculation with at most `count` steps after the first. For a metric without a value, it lists at most
   * `count` missing inputs instead.
   */
  readonly calculate: (count: number) => Calculation;
}

/** The usual `count` for `Whiteboard.calculate`. */
export const mostSteps = 10;

const capitalize = (label: string): string => (label.startsWith('vCPU') ? label : sentenceCase(label));

/** Explains the sum of some metrics or inputs. */
function explainSum(
  plan: Plan,
  names: readonly string[],
  total: Pick<HeadlineFigure, 'label' | 'value' | 'unit' | 'grows'>,
): Pick<Whiteboard, 'notes' | 'calculate'> {
  const findStart = (trace: Trace): Start => {
    const sum = simplify({ operator: '+', operands: ['0', ...names] }, trace.resolve);
    const result = 'operand' in sum ? sum.operand : { value: total.value, unit: total.unit };
    const { name = '' } = result;
    const own = 'operand' in sum ? trace.findTerm(name) : sum;
    // `trace.resolve` stops at a value that the planner chose or assumed. If that value only copies another metric, show
    // the formula of that metric.
    const term = findDecision(plan, name) && own && 'operand' in own ? trace.findTerm(own.operand.name ?? '') : own;
    return { label: trace.findFigure(name)?.label ?? total.label, result, term };
  };
  const brief = tracePlan(plan);
  const decision = findDecision(plan, findStart(brief).result.name ?? '');
  const unknown = new Set(names.flatMap((id) => plan.figures.get(id)?.without ?? []));
  return {
    notes: omitUndefined([
      decision && `${sentenceCase(decision.kind)} by the planner. ${fillRounded(decision.reason, plan)}`,
      total.grows && 'Nothing is deleted, so it keeps growing. This is the value after one year.',
      unknown.size === 0 ? undefined : `Unknown, and not counted: ${[...unknown].join(', ')}.`,
    ]),
    calculate: (count) => {
      const trace = count === Infinity ? tracePlan(plan, true) : brief;
      return calculate(plan, trace, findStart(trace), count);
    },
  };
}

function explainMetric(plan: Plan, declared: SheetFigure): Whiteboard {
  const { id, note } = declared;
  const label = capitalize(declared.label);
  const figure = findComputed(plan, id);
  const unbuilt = findUnselectedTable(plan, id);
  const notes = omitUndefined([
    note,
    unbuilt && `This table is not built. The design of this plan is: ${readHeadline(plan).design}.`,
  ]);
  if (figure === undefined) {
    return {
      label,
      subject: id,
      value: valueText(plan, id),
      notes,
      calculate: (count) => ({ steps: [], blocks: absenceBlocks(plan, declared, count) }),
    };
  }
  const sum = explainSum(plan, [id], figure);
  const value = figure.bound === undefined ? printOperand(figure).stated : amountText(figure);
  return { ...sum, label, subject: id, value, notes: [...notes, ...sum.notes] };
}

function explainAbsence(plan: Plan, id: HeadlineId): string {
  const isPrice = headlineDeclarations[id].unit === 'USD';
  if (isPrice && plan.cost === undefined) return 'Add --cost for a price, such as --cost aws.';
  if (isPrice && plan.cost?.problem !== undefined) return plan.cost.problem;
  if (id === 'duplicates') return 'No cause of duplicates has a known rate.';
  return plan.profile.inputs.has('workload.throughput') || id === 'window'
    ? 'The plan has no such figure for this design and store.'
    : 'Add --throughput to size the design.';
}

function explainHeadline(plan: Plan, id: HeadlineId): Whiteboard {
  const { design, [id]: figure } = readHeadline(plan);
  const label = capitalize(headlineDeclarations[id].label);
  const value = figure === undefined ? 'n/a' : plainText(printHeadline(figure));
  const corrected = planCorrected(plan);
  const other = corrected && readHeadline(corrected)[id];
  const fixed = other ? plainText(printHeadline(other)) : value;
  const fix = fixed === value ? [] : [`With the fix: ${fixed}.`];
  const head = { label, value, subject: design };
  if (figure === undefined) {
    const result = readResults(plan)[id];
    const [metric] = result?.metrics ?? [];
    const origin = metric === undefined ? undefined : buildWhiteboard(plan, metric);
    if (result && origin) {
      const note = `This counts only the keys in your own rows. It follows from ${metric}${result.grows ? ', which counts one year' : ''}.`;
      return { ...origin, ...head, value: plainText(printHeadline(result)), notes: [note, ...fix] };
    }
    const total = id === 'duplicates' ? buildWhiteboard(plan, 'duplicates.total') : undefined;
    return {
      ...head,
      notes: [explainAbsence(plan, id), ...fix],
      calculate: total?.calculate ?? (() => ({ steps: [], blocks: [] })),
    };
  }
  const sum = explainSum(plan, figure.metrics, figure);
  const rough = figure.unit === '1' ? ['This is a rough estimate, which the summary can give as a range.'] : [];
  return { ...head, ...sum, notes: [...rough, ...sum.notes, ...fix] };
}

/** Undefined for an id that is neither a metric nor a headline figure. */
export function buildWhiteboard(plan: Plan, id: string): Whiteboard | undefined {
  const headline = isHeadlineId(id) ? id : undefined;
  if (headline !== undefined) return explainHeadline(plan, headline);
  const figure = findDeclaredFigure(plan, id);
  return figure && explainMetric(plan, figure);
}

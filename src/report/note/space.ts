import {
  countShards,
  designOf,
  evaluateTerm,
  inputNumber,
  metricOf,
  type Operand,
  type Plan,
  publishesOnly,
  readHeadline,
  storeOf,
  type TableSpec,
  type Term,
} from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import type { Unit } from '../../units/index.ts';
import { findHeadroom, findPeak, nameMedium } from '../answer/provision.ts';
import type { Text } from '../content.ts';
import { printOperand, printTerm } from '../explain/arithmetic.ts';
import { splitLabel } from '../explain/calculation.ts';
import { calculateInLine } from '../explain/one-line.ts';
import { omitUndefined } from '../template.ts';

/** A factor closer to 1 than this is not shown, because it would hardly change a size printed with three digits. */
const visible = 0.004;

const join = (operator: '+' | '*' | '/', first: Term, ...others: readonly (Term | undefined)[]): Term =>
  omitUndefined(others).reduce((left, right) => {
    const terms = [left, right];
    return { operator, terms, value: evaluateTerm({ operator, terms, value: 0 }, ({ value }) => value) };
  }, first);

/** The rows that an outage or a long transaction adds to a table, and their arithmetic. */
function calculateBacklog(plan: Plan, table: TableSpec): { readonly rows: number; readonly line: Text } | undefined {
  const figure = plan.figures.get(metricOf(table, 'backlogRows'));
  const line = figure && calculateInLine(plan, [figure.id]);
  return line && { rows: figure.value, line: [`${sentenceCase(splitLabel(figure.label)[1])}: `, ...line] };
}

/**
 * Prints the arithmetic that leads from the design's data size to the disk or RAM to provision. The model's own formula
 * branches on weekdays and bloat, so this version is simplified: it shows the effect of traffic as one factor.
 * @param isFixed whether the plan already includes a fix, which the label then says
 */
export function calculateSpace(plan: Plan, isFixed: boolean): readonly Text[] {
  const { profile, figures } = plan;
  const { size, disk, ram } = readHeadline(plan);
  const space = disk ?? ram;
  const table = designOf(plan.selected).tables.find(({ role }) => role !== 'offsets');
  if (size === undefined || table === undefined || !space?.value) return [];
  const role = publishesOnly(profile) ? 'outbox' : 'inbox';
  const [{ medium }, shards] = [storeOf(profile, role), countShards(profile, role)];
  const headroom = findHeadroom(plan, medium);
  const reserve = inputNumber(profile, metricOf(table, 'spaceFactor'));
  const largest = (space.value * shards) / (1 + headroom) / reserve;
  const { outage, traffic } = findPeak(plan, medium === 'disk') ?? {};
  const backlog = outage ? calculateBacklog(plan, table) : undefined;

  const names = new Map<Operand, string>();
  const toTerm = (value: number, unit: Unit, words?: string): Term => {
    const operand = { value, unit };
    if (words !== undefined) names.set(operand, words);
    return { value, operand };
  };
  // Backlog rows can be less bloated than the rest of the table. If traffic adds nothing to the peak, derive their size
  // from the growth of the table instead of using its mean row size.
  const rowSize =
    backlog && !traffic ? (largest - size.value) / backlog.rows : figures.get(metricOf(table, 'bytesPerRow'))?.value;
  const added = backlog && join('*', toTerm(backlog.rows, 'row'), toTerm(rowSize ?? Number.NaN, 'B/row'));
  const base = join('+', toTerm(size.value, 'B'), added);
  const factor = largest / base.value;
  const product = join(
    '*',
    base,
    Math.abs(factor - 1) > visible ? toTerm(factor, '1', traffic ? `traffic ${traffic}` : 'expired rows') : undefined,
    reserve > 1 ? toTerm(reserve, '1', `room for ${medium === 'memory' ? 'a rehash' : 'compaction'}`) : undefined,
    headroom > 0 ? join('+', toTerm(1, '1'), toTerm(headroom, 'share', 'headroom')) : undefined,
  );
  const term = join('/', product, shards > 1 ? toTerm(shards, '1', 'shards') : undefined);
  if ('operand' in term) return [];
  const label = `${sentenceCase(nameMedium(plan, space === disk))} to provision${shards > 1 ? ' per shard' : ''}`;
  const result = printOperand({ value: space.value, unit: 'B' });
  return omitUndefined([
    backlog?.line,
    [`${label}${isFixed ? ', with the fix' : ''}: `, ...printTerm(term, (each) => names.get(each)), ' = ', result],
  ]);
}

import type { Plan } from '../../model/index.ts';
import type { Cell, Inline, Text } from '../content.ts';
import { listCauses } from '../sections/duplicates.ts';
import { labelLine, type Part } from './parts.ts';

/** The mean and the worst case per day: Infinity if unbounded, undefined if unknown. */
type Counts = readonly (number | undefined)[];

interface Cause {
  readonly label: string;
  readonly ids: readonly string[];
  readonly counts: Counts;
}

/** The largest first, if there are more than the table has rows for. */
const mostCauses = 4;

const sumCounts = (causes: readonly Cause[]): Counts =>
  [0, 1].map((column) => {
    const known = causes.flatMap(({ counts }) => counts[column] ?? []);
    return known.length === 0 ? undefined : known.reduce((sum, count) => sum + count, 0);
  });

/** The causes with duplicates. All are rounded to the same place, so that a column adds up. */
function listCounted(plan: Plan): readonly Cause[] {
  const read = (id: string): number | undefined =>
    plan.unbounded.includes(id) ? Infinity : plan.figures.get(id)?.value;
  const causes = listCauses(plan)
    .map(({ words, ids }) => ({ label: words, ids, counts: ids.map(read) }))
    .filter(({ counts }) => counts.some((count = 0) => count > 0));
  const [mean = 0] = sumCounts(causes);
  const scale = mean >= 100 || mean === 0 ? 1 : mean >= 10 ? 10 : 100;
  const round = (count: number | undefined): number | undefined =>
    count === undefined ? undefined : Math.round(count * scale) / scale || (count > 0 ? Number.MIN_VALUE : 0);
  return causes.map((cause) => ({ ...cause, counts: cause.counts.map(round) }));
}

function printCount(count: number | undefined, figure: string | undefined): Inline {
  if (count === undefined) return '–';
  if (count === Infinity) return 'unbounded';
  if (count > 0 && count < 0.01) return '<1';
  const value = Math.round(count * 100) / 100;
  return { value, unit: 'msg/day', bare: true, exact: true, ...(figure !== undefined && { figure }) };
}

const totalIds = ['duplicates.total', 'duplicates.worst'];

const bySize = (one: Cause, other: Cause): number =>
  (other.counts[0] ?? 0) - (one.counts[0] ?? 0) || (other.counts[1] ?? 0) - (one.counts[1] ?? 0);

function describeInProse(causes: readonly Cause[], unknown: string): Text {
  const [mean = 0, worst = 0] = sumCounts(causes);
  const [largest] = causes.toSorted(bySize);
  const source = `${causes.length > 1 ? ', most' : ''} from ${largest?.label ?? ''}`;
  const count = (value: number, id: string | undefined): readonly Inline[] =>
    value === Infinity ? ['An unbounded number'] : [printCount(value, id), ' per day'];
  const atWorst = worst === Infinity ? [' (unbounded at worst)'] : [' (', printCount(worst, totalIds[1]), ' at worst)'];
  return [
    ...(mean > 0 ? count(mean, totalIds[0]) : [...count(worst, totalIds[1]), ' at worst']),
    ...(mean >= 0.01 && worst > mean ? atWorst : []),
    `${source}${unknown === '' ? '' : `, ${unknown}`}.`,
  ];
}

/** Duplicates per day by cause, if any rate is known: a table or, for one cause or in brief, a line. */
export function summarizeDuplicates(plan: Plan, isBrief: boolean): Part | undefined {
  const causes = listCounted(plan);
  if (causes.length === 0) return undefined;
  const names = plan.unknownCauses.map(({ words }) => words);
  const unknown = names.length === 0 ? '' : `plus ${names.length > 2 ? 'causes with no rate' : names.join(' and ')}`;
  if (isBrief || causes.length === 1) return labelLine('duplicates', 'Duplicates', [describeInProse(causes, unknown)]);
  const others = causes.length > mostCauses ? causes.toSorted(bySize).slice(mostCauses - 1) : [];
  const rows: readonly Cause[] = [
    ...causes.filter((cause) => !others.includes(cause)),
    ...(others.length === 0 ? [] : [{ label: 'other causes', ids: [], counts: sumCounts(others) }]),
    { label: 'total', ids: totalIds, counts: sumCounts(causes) },
  ];
  const toCells = ({ label, ids, counts }: Cause): Cell[] => [
    label,
    ...counts.map((count, column) => printCount(count, ids[column])),
    ...(unknown === '' ? [] : [ids === totalIds ? unknown : '']),
  ];
  return {
    kind: 'table',
    topic: 'duplicates',
    table: {
      kind: 'table',
      columns: [
        { head: 'Duplicates per day', align: 'left' },
        { head: 'mean', align: 'right' },
        { head: 'worst', align: 'right' },
        ...(unknown === '' ? [] : [{ head: '', align: 'left', prose: true } as const]),
      ],
      rows: rows.map(toCells),
    },
  };
}

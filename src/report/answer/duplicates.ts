import type { Plan } from '../../model/index.ts';
import { amountOf, type Cell, type Section } from '../content.ts';
import { addsUp, describeAbsent, listCauses } from '../sections/duplicates.ts';
import { paragraph, tableOf } from '../template.ts';

/** Duplicates per day by cause. A cause whose rate is not set is unknown, not zero. */
export function summarizeDuplicates(plan: Plan): Section | undefined {
  const row = (label: string, ids: readonly string[]): Cell[] => [
    label,
    ...ids.map((id): Cell => {
      const amount = amountOf(plan, id);
      return amount === undefined ? describeAbsent(plan, id) : { ...amount, bare: true };
    }),
  ];
  const known = listCauses(plan)
    .filter(({ ids }) => ids.some((id) => (plan.figures.get(id)?.value ?? 0) > 0 || plan.unbounded.includes(id)))
    .map(({ label, ids }) => row(label, ids));
  const unknown = plan.unknownCauses.map(({ words }) => words);
  const title = 'Duplicates per day';
  if (known.length === 0 && unknown.length > 0) {
    return { title, blocks: [paragraph(`unknown. No rate is set for ${unknown.join(', ')}.`)] };
  }
  const table = tableOf(
    [
      { head: '', align: 'left' },
      { head: 'mean', align: 'right' },
      { head: 'worst', align: 'right' },
    ],
    [
      ...known,
      ...unknown.map((cause) => [cause, 'unknown', 'unknown']),
      addsUp(plan) ? row('total', ['duplicates.total', 'duplicates.worst']) : undefined,
    ],
  );
  return table && { title, blocks: [table] };
}

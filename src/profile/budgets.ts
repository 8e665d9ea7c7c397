import { type ItemSource, listRecords, type ResolvedInput } from '../model/inputs.ts';
import type { Layer } from './merge.ts';
import type { Provenance } from './provenance.ts';
import type { Statement } from './statement.ts';
import type { Tree } from './tree.ts';

/** Where each budget of a list is written. Messages number the items from 1. */
export function locateBudgets(list: Tree, provenance: Provenance): readonly ItemSource[] {
  const items = list.kind === 'list' ? list.items : [list];
  return items.map(({ position }, index) => ({
    ...provenance.where(position, items.length === 1 ? 'budgets' : `budgets[${index + 1}]`),
    origin: provenance.origin(position),
  }));
}

interface LocatedBudget {
  readonly record: Readonly<Record<string, string>>;
  readonly source: ItemSource;
}

/** The budgets of an input, each with its source. A saved plan has only the origin of the whole list. */
export function listBudgets(input: ResolvedInput | undefined): readonly LocatedBudget[] {
  if (input === undefined) return [];
  const { value, items, origin } = input;
  return listRecords(value).map((record, index) => ({
    record,
    source: items?.[index] ?? { origin, place: 'budgets' },
  }));
}

/**
 * The budgets of all layers, inherited ones first. An empty list drops those below it, and a budget that several layers
 * have counts once.
 */
export function addUpBudgets(layers: readonly Layer[]): Statement | undefined {
  const lists = layers.flatMap((layer) => layer.get('budgets') ?? []);
  const emptyAt = lists.findIndex((list) => listBudgets(list).length === 0);
  const [highest, ...inherited] = emptyAt < 0 ? lists : lists.slice(0, emptyAt);
  if (highest === undefined || inherited.length === 0) return lists[0];
  const budgets = [...inherited.toReversed(), highest]
    .flatMap(listBudgets)
    .filter((budget, _index, all) => budget === all.find((other) => identify(other) === identify(budget)));
  const value = budgets.map(({ record }) => record);
  return { ...highest, value, written: JSON.stringify(value), items: budgets.map(({ source }) => source) };
}

const identify = ({
  record: { expression = '', level = 'failure', message, baseline, floor },
}: LocatedBudget): string => JSON.stringify([expression.replaceAll(' ', ''), level, message, baseline, floor]);

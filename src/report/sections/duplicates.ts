import { commonFigures, type Plan } from '../../model/index.ts';
import { amountOf, isVacuous, type Cell, type TableColumn, type Paragraph, type Section } from '../content.ts';
import { figureRow, fillRounded, labelledFigures, paragraph, present, tableOf } from '../template.ts';

/** The causes of each hop, as their figures are called. */
const hops = [
  { total: 'hop1', causes: ['producerRetry', 'upstreamResend', 'outboxRelay'] },
  { total: 'hop2', causes: ['rebalance', 'consumerCrash', 'leaseExpiry', 'fullBuffer', 'lateRun', 'handlerError'] },
] as const;

const columns: readonly TableColumn[] = [
  { head: 'cause', align: 'left' },
  { head: 'mean', align: 'right', oneUnit: true },
  { head: 'worst', align: 'right', oneUnit: true },
];

/** Whether there is anything in the total: the worst case of no known cause is no news. */
const addsUp = ({ figures, unbounded }: Plan): boolean =>
  figures.has('duplicates.total') || unbounded.length > 0 || (figures.get('duplicates.worst')?.value ?? 0) > 0;

/** Duplicates that arrive, by cause, with their totals and shares. */
export function duplicatesSection(plan: Plan): Section | undefined {
  const silent = hops.flatMap(({ causes }) => causes.filter((cause) => isSilent(plan, cause)));
  const rows = hops.flatMap(({ total, causes }) => [
    figureRow(plan, labelOf(`duplicates.${total}`), [`duplicates.${total}`, '']),
    ...causes.filter((cause) => !silent.includes(cause)).map((cause) => causeRow(plan, cause)),
  ]);
  const total = addsUp(plan) ? figureRow(plan, 'total', ['duplicates.total', 'duplicates.worst']) : undefined;
  const blocks = present([
    tableOf(columns, [...rows, total]),
    openTotal(plan),
    silentCauses(silent),
    labelledFigures(plan, [
      'duplicates.shareOfUnique',
      'duplicates.shareOfDeliveries',
      'rebalance.replayMean',
      'rebalance.replayWorst',
      'rebalance.replayWhileCatchingUp',
      'lease.copies',
      'lease.overlap',
      'loss.atMostOnce',
    ]),
  ]);
  const tells = silent.flatMap(idsOf);
  return blocks.length === 0 ? undefined : { title: 'Duplicates per day', blocks, tells };
}

/** Mean and worst. */
const idsOf = (cause: string): readonly string[] => [`duplicates.${cause}`, `duplicates.${cause}Worst`];

/** A cause that has only a worst case is named after that. */
function labelOf(id: string): string {
  return (commonFigures[id] ?? commonFigures[`${id}Worst`])?.label.replace(/, worst$/, '') ?? id;
}

/** The worst case of the relay includes what other relays publish again, for which nothing has to crash. */
function nameRelays({ figures }: Plan, cause: string): string | undefined {
  const has = (id: string): boolean => (figures.get(id)?.value ?? 0) > 0;
  if (cause !== 'outboxRelay' || !has('outbox.copiedPerDay')) return undefined;
  return has('duplicates.outboxRelay') ? 'competing relays and relay crashes' : 'competing relays';
}

/** The causes as a summary names them. */
const plurals: Readonly<Record<(typeof hops)[number]['causes'][number], string>> = {
  producerRetry: 'producer retries',
  upstreamResend: 'upstream resends',
  outboxRelay: 'relay crashes',
  rebalance: 'rebalances',
  consumerCrash: 'consumer crashes',
  leaseExpiry: 'slow messages',
  fullBuffer: 'prefetch timeouts',
  lateRun: 'runs past a deadline',
  handlerError: 'handler errors',
};

/** Every cause, with the ids of its mean and its worst case. */
export const listCauses = (plan: Plan): readonly { readonly words: string; readonly ids: readonly string[] }[] =>
  hops.flatMap(({ causes }) =>
    causes.map((cause) => ({ words: nameRelays(plan, cause) ?? plurals[cause], ids: idsOf(cause) })),
  );

const describeAbsent = ({ unbounded }: Plan, id: string): string => (unbounded.includes(id) ? 'unbounded' : '–');

function causeRow(plan: Plan, cause: string): Cell[] | undefined {
  const [label, ids] = [`· ${nameRelays(plan, cause) ?? labelOf(`duplicates.${cause}`)}`, idsOf(cause)];
  return ids.some((id) => plan.unbounded.includes(id))
    ? [label, ...ids.map((id) => amountOf(plan, id) ?? describeAbsent(plan, id))]
    : figureRow(plan, label, ids);
}

/** What the total lacks, or that there is none: a cause that nobody gave is unknown, which is not zero. */
function openTotal(plan: Plan): Paragraph | undefined {
  if (plan.unknownCauses.length === 0) return undefined;
  const causes = plan.unknownCauses.map(({ words }) => words).join(', ');
  const sum = amountOf(plan, 'duplicates.total');
  const total = sum === undefined || isVacuous(sum) ? '' : 'The total is {duplicates.total}. ';
  return paragraph(fillRounded(`${total}No rate is set for ${causes}.`, plan));
}

/** A cause that never happens here is worth a word, not a row. */
function isSilent(plan: Plan, cause: string): boolean {
  const values = idsOf(cause).map((id) => (plan.unbounded.includes(id) ? Infinity : plan.figures.get(id)?.value));
  return values.includes(0) && values.every((value) => (value ?? 0) === 0);
}

function silentCauses(causes: readonly string[]): Paragraph | undefined {
  if (causes.length === 0) return undefined;
  const labels = causes.map((cause) => labelOf(`duplicates.${cause}`));
  return paragraph(`No duplicates from: ${labels.join(', ')}.`);
}

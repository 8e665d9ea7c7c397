// The "Duplicates per day" part of the summary, and the table of all causes in the full report.
import type { Plan } from '../../model/index.ts';
import { evaluateProfile } from '../../model/index.ts';
import { sentenceCase, joinWords, applies, isStated, quantity, withValues } from '../../model/inputs.ts';
import { printEstimate, printCount } from '../../units/index.ts';
import { nameFlagOrKey } from '../../profile/input-names.ts';
import { type Amount, type Cell, type Inline, joinSentences, type Section, type Table, type Text } from '../content.ts';
import { listCauses } from '../sections/duplicates.ts';
import { hasFlag } from './input-hints.ts';
import { describeInterruption, type Interruption } from './interruption.ts';
import { type Answer, labelLine, type Part } from './parts.ts';

/** The mean and the worst case per day: Infinity if unbounded, undefined if unknown. */
type Counts = readonly (number | undefined)[];

interface Cause {
  readonly label: string;
  readonly ids: readonly string[];
  readonly counts: Counts;
}

/** What removes the cause with this metric, such as `step 1`. */
type NameRemedy = (figure: string) => string;

const title = 'Duplicates per day';

/** The most rows of causes in the summary. If there are more, the smallest are merged into "other causes". */
const mostCauses = 4;

/** Fewer duplicates round to zero, so reports give no number for them. */
export const leastCount = 0.005;

const sumCounts = (causes: readonly Cause[]): Counts =>
  [0, 1].map((column) => {
    const known = causes.flatMap(({ counts }) => counts[column] ?? []);
    return known.length === 0 ? undefined : known.reduce((sum, count) => sum + count, 0);
  });

function listCounted(plan: Plan): readonly Cause[] {
  const read = (id: string): number | undefined =>
    plan.unbounded.includes(id) ? Infinity : plan.figures.get(id)?.value;
  return listCauses(plan)
    .map(({ words, ids }) => ({
      label: words,
      ids,
      counts: ids.map(read),
    }))
    .filter(({ counts }) => counts.some((count = 0) => count > 0));
}

/**
 * Rounds all counts to the same place, so that each column adds up and no mean exceeds its worst case. One that would
 * vanish stays above zero.
 */
function roundAlike(causes: readonly Cause[]): readonly Cause[] {
  const least = Math.min(...sumCounts(causes).map((sum) => sum || Infinity));
  const scale = least >= 100 ? 1 : least >= 10 ? 10 : 100;
  const round = (count: number | undefined): number | undefined =>
    count === undefined || count === 0 ? count : Math.round(count * scale) / scale || Number.MIN_VALUE;
  return causes.map((cause) => ({ ...cause, counts: cause.counts.map(round) }));
}

const toAmount = (value: number, figure: string | undefined): Amount => ({
  value,
  unit: 'msg/day',
  bare: true,
  ...(figure !== undefined && { figure }),
});

function printCell(count: number | undefined, figure: string | undefined): Cell {
  if (count === undefined) return '–';
  if (count === Infinity) return 'unbounded';
  if (count > 0 && count < leastCount) return '<1';
  const value = Math.round(count * 100) / 100;
  return { ...toAmount(value, figure), ...(!Number.isInteger(value) && { exact: true }) };
}

const totalIds = ['duplicates.total', 'duplicates.worst'];

/** Causes compete for the same handlers, so their total can be below their sum. A smaller gap is due to rounding. */
const countTotal = ({ figures }: Plan, causes: readonly Cause[]): Counts =>
  sumCounts(causes).map((sum, column) => {
    const total = figures.get(totalIds[column] ?? '')?.value ?? Infinity;
    return sum !== undefined && sum > 1.01 * total + causes.length ? Math.round(total) : sum;
  });

const bySize = (one: Cause, other: Cause): number =>
  (other.counts[0] ?? 0) - (one.counts[0] ?? 0) || (other.counts[1] ?? 0) - (one.counts[1] ?? 0);

function describeInProse(plan: Plan, causes: readonly Cause[], unknown: string, nameRemedy?: NameRemedy): Text {
  const [mean = 0, worst = 0] = countTotal(plan, causes);
  const [largest] = causes.toSorted(bySize);
  const source = `${causes.length > 1 ? ', most' : ''} from ${largest?.label ?? ''}`;
  const remedy = causes.length === 1 && nameRemedy ? ` (removed by ${nameRemedy(largest?.ids[0] ?? '')})` : '';
  const count = (value: number, id: string | undefined): readonly Inline[] => {
    if (value === Infinity) return ['An unbounded number'];
    return value < 1 ? ['Less than 1 per day'] : [toAmount(value, id), ' per day'];
  };
  const upper: Inline = worst === Infinity ? 'unbounded' : toAmount(worst, totalIds[1]);
  return [
    ...(mean > 0 ? count(mean, totalIds[0]) : [...count(worst, totalIds[1]), ' at worst']),
    ...(mean > 0 && worst > Math.max(1, 1.01 * mean) ? [' (', upper, ' at worst)'] : []),
    `${source}${remedy}${unknown === '' ? '' : `, not counting ${unknown}`}.`,
  ];
}

/** The table of causes as one sentence, which keeps the mean and the remedy of the two largest. */
function listInProse(plan: Plan, counted: readonly Cause[], nameRemedy?: NameRemedy): Text {
  const causes = roundAlike(counted).toSorted(bySize);
  const [mean, worst] = countTotal(plan, causes).map((count, column) => printCell(count, totalIds[column]));
  const largest = causes.slice(0, 2).flatMap(({ label, ids: [id = ''], counts: [count] }, at) => {
    const remedy = nameRemedy ? ` (${nameRemedy(id)})` : '';
    return [at === 0 ? ': ' : ', ', printCell(count, id), ` from ${label}${remedy}`].flat();
  });
  const unknown = describeUnknown(plan, undefined, 1);
  return [
    mean ?? '',
    ' per day (',
    worst ?? '',
    ' at worst)',
    ...largest,
    unknown === '' ? '.' : `, without ${unknown}.`,
  ].flat();
}

/**
 * Gives the duplicates per crash, for a profile without a crash rate, and names the flag that sets that rate.
 * @param isAlone no daily count precedes this sentence
 */
const describePerCrash = ({ count, per, flag, isOfAllTraffic }: Interruption, isAlone: boolean): Text => [
  `${isAlone ? sentenceCase(count) : `In addition, ${count}`} ${per}`,
  ...(isOfAllTraffic ? [', with one instance (', { code: '--instances' }, ')'] : []),
  '. A daily count needs the crash rate (',
  flag,
  ').',
];

/** Names the concurrency behind a count of the duplicates from crashes, if it is assumed and the count depends on it. */
function describeConcurrency({ profile, figures }: Plan): readonly Text[] {
  const [input, metric] = ['consumer.concurrency', 'duplicates.consumerCrash'] as const;
  const count = figures.get(metric)?.value ?? 0;
  if (count === 0 || isStated(profile, input) || !applies(profile, input)) return [];
  const assumed = quantity(profile, input) ?? 1;
  if (evaluateProfile(withValues(profile, { [input]: 2 * assumed })).read(metric) === count) return [];
  const handlers = assumed === 1 ? 'one handler' : printCount(assumed, 'handler');
  return [[`The count for crashes assumes ${handlers} per instance (`, { code: input }, ').']];
}

function describeUnknown({ unknownCauses }: Plan, except: Interruption | undefined, most = Infinity): string {
  const names = unknownCauses
    .filter(({ figure }) => figure !== except?.figure)
    .map(({ figure, words }) => (figure === 'duplicates.upstreamResend' ? 'resends' : words));
  return names.length > most ? 'causes of unknown rate' : joinWords(names);
}

/** The flags that give a count of duplicates. Empty if the plan has one. */
export function listCountFlags(plan: Plan): readonly string[] {
  if (listCounted(plan).length > 0 || plan.figures.get('sender.retryTime')?.value === 0 || describeInterruption(plan))
    return [];
  const flags = plan.unknownCauses
    .flatMap(({ inputs: [input = '', ...others] }) => (others.length === 0 && hasFlag(plan, input) ? input : []))
    .map((input) => nameFlagOrKey(input, plan.profile));
  return [...new Set(flags)];
}

/**
 * Duplicates per day by cause. The result is a table, or a single line if `isBrief` is set, fewer than two causes have
 * a count, or only the duplicates per crash are known for one cause. Undefined if nothing is known: "Next" then names the
 * flags.
 */
export function summarizeDuplicates(plan: Plan, isBrief: boolean, nameRemedy?: NameRemedy): Part | undefined {
  const counted = listCounted(plan);
  const interruption = describeInterruption(plan);
  if (counted.length === 0 && interruption === undefined && plan.figures.get('sender.retryTime')?.value === 0)
    return labelLine('duplicates', [
      'The sender never retries by itself, so only a redelivery that you ask for can repeat an event.',
    ]);
  const concurrency = describeConcurrency(plan);
  const line = labelLine('duplicates', [
    ...(counted.length === 0
      ? []
      : [
          joinSentences([
            describeInProse(plan, counted, describeUnknown(plan, interruption), isBrief ? undefined : nameRemedy),
            ...concurrency,
          ]),
        ]),
    ...(interruption === undefined ? [] : [describePerCrash(interruption, counted.length === 0)]),
  ]);
  if (isBrief || counted.length < 2 || interruption !== undefined) return line;
  return {
    kind: 'table',
    topic: 'duplicates',
    table: tabulateCauses(plan, title, mostCauses, nameRemedy),
    notes: concurrency,
    shorten: () => labelLine('duplicates', [listInProse(plan, counted, nameRemedy)]),
  };
}

/** Every cause, unless the summary already has them all. */
export function duplicatesSection(plan: Plan, { parts }: Answer): Section | undefined {
  const form = parts.find(({ topic }) => topic === 'duplicates')?.kind;
  const shown = form === 'table' ? mostCauses : Number(form !== undefined);
  return listCounted(plan).length > shown ? { title, blocks: [tabulateCauses(plan, 'cause', Infinity)] } : undefined;
}

function labelTotal({ figures }: Plan): string {
  const share = figures.get('duplicates.shareOfUnique')?.value ?? 0;
  return share > 0 && share < 1
    ? `total (${printEstimate(Number(share.toPrecision(2)), 'share')} of messages)`
    : 'total';
}

function tabulateCauses(plan: Plan, head: string, most: number, nameRemedy?: NameRemedy): Table {
  const unknown = describeUnknown(plan, undefined, 2);
  const causes = roundAlike(listCounted(plan));
  const others = causes.length > most ? causes.toSorted(bySize).slice(most - 1) : [];
  const total = countTotal(plan, causes);
  const isLimited = sumCounts(causes).some((sum, column) => sum !== total[column]);
  const remedy = (...named: readonly Cause[]): string =>
    joinWords([...new Set(named.map(({ ids: [id = ''] }) => nameRemedy?.(id) ?? ''))]);
  const toCells = ({ label, ids, counts }: Cause, remark: string): Cell[] => [
    label,
    ...counts.map((count, column) => printCell(count, ids[column])),
    ...(unknown === '' && nameRemedy === undefined ? [] : [remark]),
  ];
  return {
    kind: 'table',
    columns: [
      { head, align: 'left' },
      { head: 'mean', align: 'right' },
      { head: 'worst', align: 'right' },
      ...(unknown === '' && nameRemedy === undefined
        ? []
        : [{ head: nameRemedy ? 'removed by' : '', align: 'left', prose: true } as const]),
    ],
    rows: [
      ...causes
        .filter((cause) => !others.includes(cause))
        // localeCompare would load the collation data, which adds 2% to the time of a plan.
        .toSorted((one, other) => Number(remedy(one) > remedy(other)) - Number(remedy(one) < remedy(other)))
        .map((cause) => toCells(cause, remedy(cause))),
      ...(others.length === 0
        ? []
        : [toCells({ label: 'other causes', ids: [], counts: sumCounts(others) }, remedy(...others))]),
      toCells(
        { label: isLimited ? 'total, at capacity' : labelTotal(plan), ids: totalIds, counts: total },
        unknown && `(without ${unknown})`,
      ),
    ],
  };
}

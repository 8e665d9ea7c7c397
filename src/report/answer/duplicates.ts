// The "Duplicates per day" part of the summary.
import {
  type Design,
  evaluateProfile,
  hasSeparateKeys,
  hasTable,
  ignoresDuplicates,
  type Plan,
} from '../../model/index.ts';
import { sentenceCase, joinWords, applies, isStated, quantity, withValues } from '../../model/inputs.ts';
import { printEstimate, printCount } from '../../units/index.ts';
import { nameFlagOrKey } from '../../profile/input-names.ts';
import { type Amount, type Cell, type Inline, joinSentences, type Table, type Text } from '../content.ts';
import { classifyCause } from '../diagram/missed.ts';
import { groupBy } from '../group-by.ts';
import { listCauses } from '../sections/duplicates.ts';
import { hasFlag } from './input-hints.ts';
import { describeInterruption, type Interruption } from './interruption.ts';
import { labelLine, type Part } from './parts.ts';

/** The mean and the worst case per day: Infinity if unbounded, undefined if unknown. */
type Counts = readonly (number | undefined)[];

interface Cause {
  readonly label: string;
  readonly ids: readonly string[];
  readonly counts: Counts;
}

/** What removes the cause with this metric, such as `stored offsets`. */
type NameRemedy = (figure: string) => string;

const title = 'Duplicates per day';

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

function describeInProse(plan: Plan, cause: Cause, unknown: string, nameRemedy?: NameRemedy): Text {
  const [mean = 0, worst = 0] = countTotal(plan, [cause]);
  const remedy = nameRemedy ? ` (removed by ${nameRemedy(cause.ids[0] ?? '')})` : '';
  const count = (value: number, id: string | undefined): readonly Inline[] => {
    if (value === Infinity) return ['An unbounded number'];
    return value < 1 ? ['Less than 1 per day'] : [toAmount(value, id), ' per day'];
  };
  const upper: Inline = worst === Infinity ? 'unbounded' : toAmount(worst, totalIds[1]);
  return [
    ...(mean > 0 ? count(mean, totalIds[0]) : [...count(worst, totalIds[1]), ' at worst']),
    ...(mean > 0 && worst > Math.max(1, 1.01 * mean) ? [' (', upper, ' at worst)'] : []),
    ` from ${cause.label}${remedy}${unknown === '' ? '' : `, not counting ${unknown}`}.`,
  ];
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

/** For a plan without any count: why it has none, or the flags that give one. */
function explainMissingCount(plan: Plan): readonly Text[] {
  if (plan.figures.get('sender.retryTime')?.value === 0)
    return ['The sender never retries by itself, so only a redelivery that you ask for can repeat an event.'];
  const flags = plan.unknownCauses
    .flatMap(({ inputs: [input = '', ...others] }) => (others.length === 0 && hasFlag(plan, input) ? input : []))
    .map((input) => nameFlagOrKey(input, plan.profile));
  return flags.length > 0 && plan.figures.has('traffic.perSecond')
    ? [`Unknown. A count needs ${joinWords([...new Set(flags)])}.`]
    : [];
}

/** Whether the broker's own deduplication outlasts the producer's retries, so that none reaches the consumer. */
const absorbsRetries = ({ figures }: Plan): boolean =>
  (figures.get('broker.window')?.value ?? -1) >= (figures.get('horizon.producerRetry')?.value ?? Infinity);

/** Names the part of a design that removes each cause. Undefined if the design removes none. */
export function nameRemedies(plan: Plan, design: Design): NameRemedy | undefined {
  const { profile } = plan;
  if (ignoresDuplicates(design) || (design.guarantee?.(profile) === 'reconciled' && design.tables.length === 0))
    return undefined;
  return (figure) => {
    const cause = classifyCause(figure);
    if (cause === 'producerRetry' && absorbsRetries(plan)) return 'the broker';
    const part = (design.components ?? [design]).find(({ passes }) => (passes?.[cause] ?? 'all') !== 'all');
    if (part === undefined) return 'nothing';
    const hasGap =
      cause === 'redelivery' &&
      (hasTable(design, 'claims') || (hasTable(design, 'keys') && hasSeparateKeys(profile, design)));
    const name = design.hasUniqueRow ? 'unique key' : ((part === design ? design.briefName : undefined) ?? part.name);
    return `${name}${hasGap ? ', in part' : ''}`;
  };
}

/** Duplicates per day by cause: a table, or a line if fewer than two causes have a count. */
export function summarizeDuplicates(plan: Plan, nameRemedy?: NameRemedy): Part | undefined {
  const [first, ...others] = listCounted(plan);
  const interruption = describeInterruption(plan);
  const perCrash = interruption === undefined ? [] : [describePerCrash(interruption, first === undefined)];
  if (first === undefined) return labelLine('duplicates', interruption ? perCrash : explainMissingCount(plan));
  const concurrency = describeConcurrency(plan);
  if (others.length > 0) {
    const table = tabulateCauses(plan, describeUnknown(plan, interruption, 2), nameRemedy);
    return { kind: 'table', topic: 'duplicates', table, notes: [...concurrency, ...perCrash] };
  }
  const count = describeInProse(plan, first, describeUnknown(plan, interruption), nameRemedy);
  return labelLine('duplicates', [joinSentences([count, ...concurrency]), ...perCrash]);
}

function labelTotal({ figures }: Plan): string {
  const share = figures.get('duplicates.shareOfUnique')?.value ?? 0;
  return share > 0 && share < 1
    ? `total (${printEstimate(Number(share.toPrecision(2)), 'share')} of messages)`
    : 'total';
}

function tabulateCauses(plan: Plan, unknown: string, nameRemedy?: NameRemedy): Table {
  const causes = roundAlike(listCounted(plan));
  const total = countTotal(plan, causes);
  const isLimited = sumCounts(causes).some((sum, column) => sum !== total[column]);
  const remedy = ({ ids: [id = ''] }: Cause): string => nameRemedy?.(id) ?? '';
  const toCells = ({ label, ids, counts }: Cause, remark: string): Cell[] => [
    label,
    ...counts.map((count, column) => printCell(count, ids[column])),
    ...(unknown === '' && nameRemedy === undefined ? [] : [remark]),
  ];
  return {
    kind: 'table',
    columns: [
      { head: title, align: 'left' },
      { head: 'mean', align: 'right' },
      { head: 'worst', align: 'right' },
      ...(unknown === '' && nameRemedy === undefined
        ? []
        : [{ head: nameRemedy ? 'removed by' : '', align: 'left', prose: true } as const]),
    ],
    rows: [
      // The largest comes first, and the causes that one part of the design removes stay together.
      ...groupBy(
        causes.toSorted((one, other) => (other.counts[0] ?? 0) - (one.counts[0] ?? 0) || 0),
        remedy,
      )
        .flat()
        .map((cause) => toCells(cause, remedy(cause))),
      toCells(
        { label: isLimited ? 'total, at capacity' : labelTotal(plan), ids: totalIds, counts: total },
        unknown && `(without ${unknown})`,
      ),
    ],
  };
}

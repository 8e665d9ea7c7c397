// Sentences that suggest a change which would make the plan much smaller or cheaper.
import {
  type ComparedDesign,
  findBaseBill,
  findShorterMerge,
  hasTable,
  headlineDeclarations,
  intervalInput,
  type LargeSaving,
  type Measure,
  needsEventTime,
  type Offer,
  type Plan,
  storeOf,
} from '../../model/index.ts';
import { joinWords, namePartition } from '../../model/inputs.ts';
import { writeValue, writeValues } from '../../profile/input-names.ts';
import { printEstimate } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import { plainText, type Text } from '../content.ts';
import { printExpense } from '../headline.ts';
import { writeFlag } from './input-hints.ts';
import { nameAsAdvice, nameInProse } from './why.ts';

const nameMeasure = (measure: Measure): string => (measure === 'bill' ? 'bill' : headlineDeclarations[measure].label);

export function describeSaving({ change, measure, result, rival, baseBill }: LargeSaving, plan: Plan): Text {
  // Without the new baseline, the design could seem to cost less than no dedup at all.
  const isBaseLower = measure === 'bill' && baseBill !== undefined && baseBill < 0.9 * (findBaseBill(plan) ?? 0);
  const base = isBaseLower ? ` (${printMoney(baseBill)} without dedup)` : '';
  const other = rival ? `, and for ${nameInProse(rival)} to ${plainText(printExpense(rival, measure))}` : '';
  const effect = `lowers the ${nameMeasure(measure)} to ${plainText(printExpense(result, measure))}${base}${other}.`;
  const flag = { code: writeValue(change.input, change.value) };
  if (change.input === 'inbox.key.order') return ['A UUIDv7 as the id (', flag, `) ${effect}`];
  if (change.input === intervalInput) return ['Partitioning by hour (', flag, `) ${effect}`];
  if (change.input === 'cost.service') return ['Another billing mode (', flag, `) ${effect}`];
  if (change.input === 'inbox.messagesPerTransaction')
    return `Committing ${change.value} messages per transaction ${effect}`;
  const late = change.input === 'inbox.window' ? 'redrive, resend or outage exceeds' : 'resend comes after';
  return [`If no ${late} ${printEstimate(Number(change.value), 's')}, `, flag, ` ${effect}`];
}

/** What must hold for another design, but not for the one to build, as the end of a sentence. */
function describeConditions({ kind, values, outcome }: Offer, toBuild: ComparedDesign): string {
  const [{ resends, replays }, { profile }] = [outcome.reach, outcome.plan];
  const printTime = (seconds: number): string => printEstimate(seconds, 's');
  const conditions = [
    needsEventTime(outcome) && !needsEventTime(toBuild) && "a resend keeps the event's time",
    // A partition that has been dropped takes no row, so such an event is refused.
    kind === 'partitions' && `no new event is older than ${printTime(resends)}`,
    kind === 'design' && replays < toBuild.reach.replays && `duplicates come within ${printTime(replays)}`,
    kind === 'design' &&
      resends < toBuild.reach.resends &&
      resends < replays &&
      `resends come within ${printTime(resends)}`,
    hasTable(outcome.design, 'offsets') &&
      !hasTable(toBuild.design, 'offsets') &&
      `each ${namePartition(profile)} is processed in order`,
    (kind === 'partitions' || intervalInput in values) &&
      storeOf(profile).id === 'mysql' &&
      'no backup runs during a drop',
    kind === 'shards' && 'your own data can be divided too',
  ].filter((condition) => condition !== false);
  return conditions.length === 0 ? '' : `, if ${joinWords(conditions)}`;
}

function nameOffer({ kind, values, outcome }: Offer, toBuild: ComparedDesign): string {
  if (kind === 'partitions') return 'offsets + partitioned dedup table';
  if (kind === 'design') return intervalInput in values ? 'an hourly partitioned inbox' : nameAsAdvice(outcome.design);
  const change = {
    batch: `${Number(values['inbox.messagesPerTransaction'])} messages per transaction`,
    shards: `${Number(values['provision.shards'])} shards`,
    interval: 'hourly partitions',
    digest: 'a SHA-256 digest of the key',
  }[kind];
  return outcome.design === toBuild.design ? change : `${change} and ${nameAsAdvice(outcome.design)}`;
}

/** A clear saving with its condition and its flags. The first of several also gives the present bill. */
export function describeOffer(offer: Offer, toBuild: ComparedDesign, isFirst: boolean): Text {
  const [now, then] = offer.bills.map((bill) => printMoney(bill));
  const { profile, cost, figures } = toBuild.plan;
  const period = figures.get('provision.dataBytes')?.grows ? ' after a year' : '';
  // The summary gives the present bill only with prices, and then only for a design with tables.
  const isKnown = !isFirst || (toBuild.figures.bill && !period);
  const basis = isKnown ? '' : ` instead of ${now}${cost === undefined ? ' on AWS' : ''}`;
  const flags = Object.entries(offer.values).map(([input, value]) => ({ code: writeFlag(input, value, profile) }));
  return [
    `With ${nameOffer(offer, toBuild)} (`,
    ...flags.flatMap((flag, at) => (at === 0 ? [flag] : [' ', flag])),
    `), the bill${period} is ${then}${basis}${describeConditions(offer, toBuild)}.`,
  ];
}

/** Suggests a shorter dedup window for a data warehouse, if its MERGE statement would then scan much less data. */
export function describeShorterMerge(plan: Plan): Text | undefined {
  const trial = findShorterMerge(plan);
  const bytes = trial?.outcome.plan.figures.get('warehouse.mergeBytes')?.value;
  if (trial === undefined || bytes === undefined) return undefined;
  return [
    { code: writeValues(trial.values) },
    ` covers your resends, and each MERGE then reads ${printEstimate(bytes, 'B')}.`,
  ];
}

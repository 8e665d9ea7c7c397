// Finds the clear savings that the planner does not choose, because they change the user's handler or database, or
// rest on a condition. The summary names each with its flags.
import { SECONDS } from '../../units/index.ts';
import { addListPrices } from '../cost/services.ts';
import { nameChoice } from '../designs/choices.ts';
import { type Design, dropsKeyPartitions, hasPartitionedInbox, hasTable, haveSameTables } from '../designs/design.ts';
import { designOf } from '../designs/index.ts';
import { flag, findOwningLibrary, type Profile, quantity, type Values } from '../inputs/profile.ts';
import { clearlyBelow, matters } from '../recommend/clear-saving.ts';
import { configureFor, reconfigure } from '../recommend/decision.ts';
import { estimateBill } from '../recommend/price.ts';
import { restate } from '../recommend/restate.ts';
import { batchInput, findLargerBatch, shardInput } from '../recommend/scale.ts';
import { digestBytes, shardFactors } from '../recommend/thresholds.ts';
import { storeOf } from '../stores/index.ts';
import { countShards } from '../tables/load-settings.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import { type ComparedDesign, needsEventTime } from './compared-design.ts';
import type { DesignComparison } from './comparison.ts';
import { type Suggestion, suggestValues } from './suggestion.ts';

export type OfferKind = 'batch' | 'shards' | 'digest' | 'interval' | 'partitions' | 'design';

interface Candidate {
  readonly kind: OfferKind;
  readonly values: Values;
  /** The design that the values state, if they state one. */
  readonly design?: Design;
}

export interface Offer extends Suggestion {
  readonly kind: OfferKind;
  /** The monthly bills without and with it: at the profile's prices, or else at the AWS list prices. */
  readonly bills: readonly [now: number, then: number];
}

const hourly = { [intervalInput]: SECONDS.hour };

/** Changes that keep the design. Shards can pay where whole nodes are bought, whose largest sizes cost most. */
function listAdjustments({ plan: { profile }, design, interval = 0 }: ComparedDesign): readonly Candidate[] {
  const batch = findLargerBatch(profile, design);
  const isKeyLong = (quantity(profile, 'inbox.key.length') ?? 0) > 2 * digestBytes;
  const candidates: readonly (Candidate | false)[] = [
    batch !== undefined && { kind: 'batch', values: { [batchInput]: batch } },
    ...shardFactors.map(
      (factor): Candidate | false =>
        storeOf(profile).medium !== 'items' && {
          kind: 'shards',
          values: { [shardInput]: factor * countShards(profile) },
        },
    ),
    interval > SECONDS.hour && { kind: 'interval', values: hourly },
    isKeyLong && { kind: 'digest', values: { 'inbox.key.length': digestBytes } },
  ];
  return candidates.filter((each) => each !== false);
}

/** The other designs that are as safe, and stored offsets with a partitioned dedup table. */
function listDesigns({ plan: { profile, provisioning }, design: own }: ComparedDesign): readonly Candidate[] {
  const isStable = flag(profile, 'producer.stableEventTime');
  const mayPartition = isStable !== false && storeOf(profile).timePartitions;
  return provisioning.designs
    .filter(({ weaker }) => !weaker)
    .map(designOf)
    .flatMap((design) => {
      const values = { design: nameChoice(design) };
      const isOther = !haveSameTables(design, own) && (isStable === true || !dropsKeyPartitions(profile, design));
      const candidates: readonly (Candidate | false)[] = [
        isOther && { kind: 'design', design, values },
        isOther && hasPartitionedInbox(design) && { kind: 'design', design, values: { ...values, ...hourly } },
        mayPartition &&
          hasTable(design, 'dedup-table') &&
          !dropsKeyPartitions(profile, design) && {
            kind: 'partitions',
            design,
            values: { ...values, 'inbox.shortWindow.retention': 'drop-partitions' },
          },
      ];
      return candidates.filter((each) => each !== false);
    });
}

const estimateRow = ({ plan, design }: ComparedDesign): number =>
  estimateBill(configureFor(plan.profile, design).context, design) ?? Number.NaN;

function estimateCandidate(profile: Profile, { values, design }: Candidate): number {
  const { context, choice } = design ? configureFor(restate(profile, values), design) : reconfigure(profile, values);
  return estimateBill(context, choice.selected) ?? Number.NaN;
}

/**
 * The best offer of each kind for the design to build, the cheapest first.
 * @param asked the design that the summary's question offers
 */
export function listOffers({ toBuild, rows }: DesignComparison, asked: ComparedDesign | undefined): readonly Offer[] {
  if (toBuild === undefined || toBuild.design.key !== toBuild.plan.selected.key) return [];
  const { plan } = toBuild;
  if (!plan.figures.has('traffic.perSecond') || addListPrices(plan.profile) === undefined) return [];
  const now = estimateRow(toBuild);
  if (!matters(now, 'bill') || now === Infinity) return [];
  const isClear = (bill: number): boolean => bill <= clearlyBelow(now, 'bill');
  const tried = [...listAdjustments(toBuild), ...(findOwningLibrary(plan.profile) ? [] : listDesigns(toBuild))]
    .filter(({ kind, design }) => kind !== 'design' || design !== asked?.design)
    .map((candidate) => ({ ...candidate, bill: estimateCandidate(plan.profile, candidate) }))
    .filter(({ bill }) => isClear(bill))
    .toSorted((one, other) => one.bill - other.bill);
  const offers = new Map<OfferKind, Offer>();
  for (const { kind, values } of tried) {
    const trial = offers.has(kind) ? undefined : suggestValues(plan, values);
    if (trial === undefined) continue;
    const then = estimateRow(trial.outcome);
    // One that rests on unconfirmed event times must also beat the other offers, and the rows that rest on them too.
    const isBeaten =
      needsEventTime(trial.outcome) &&
      !needsEventTime(toBuild) &&
      (offers.size > 0 || rows.some((row) => needsEventTime(row) && estimateRow(row) <= then));
    if (isClear(then) && !isBeaten) offers.set(kind, { ...trial, kind, bills: [now, then] });
  }
  return [...offers.values()];
}

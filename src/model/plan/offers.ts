// Finds the clear savings that the planner does not choose, because they change the user's handler or database, or
// rest on a condition. The summary names each with its flags.
import { SECONDS } from '../../units/index.ts';
import { addListPrices } from '../cost/services.ts';
import { hasStableEventTime } from '../delivery/resends.ts';
import { nameChoice } from '../designs/choices.ts';
import { type Design, dropsKeyPartitions, hasPartitionedInbox, hasTable, haveSameTables } from '../designs/design.ts';
import { designOf } from '../designs/index.ts';
import { flag, findOwningLibrary, type Profile, quantity, type Values } from '../inputs/profile.ts';
import { clearlyBelow, matters } from '../recommend/clear-saving.ts';
import { configureFor, reconfigure } from '../recommend/decision.ts';
import { estimateBill } from '../recommend/price.ts';
import { restate } from '../recommend/restate.ts';
import { batchInput, findLargerBatch, shardInput } from '../recommend/scale.ts';
import { digestBytes, negligibleSaving, shardFactors } from '../recommend/thresholds.ts';
import { storeOf } from '../stores/index.ts';
import { countShards } from '../tables/load-settings.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import type { ComparedDesign } from './compared-design.ts';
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
  const mayPartition = flag(profile, 'producer.stableEventTime') !== false && storeOf(profile).timePartitions;
  return provisioning.designs
    .filter(({ weaker }) => !weaker)
    .map(designOf)
    .flatMap((design) => {
      const values = { design: nameChoice(design) };
      const isOther = !haveSameTables(design, own) && (mayPartition || !dropsKeyPartitions(profile, design));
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

interface PricedCandidate extends Candidate {
  readonly bill: number;
  /** It drops time partitions, and the profile does not say that a resend keeps its event time. */
  readonly restsOnTime: boolean;
}

function priceCandidate(stated: Profile, candidate: Candidate): PricedCandidate {
  const { values, design } = candidate;
  const { context, choice } = design ? configureFor(restate(stated, values), design) : reconfigure(stated, values);
  const restsOnTime =
    design !== undefined && dropsKeyPartitions(context.profile, design) && !hasStableEventTime(stated);
  return { ...candidate, restsOnTime, bill: estimateBill(context, choice.selected) ?? Number.NaN };
}

/**
 * Whether the summary's question offers something as cheap: the same design or, for a candidate that rests on event
 * times, a design that rests on them too. A row of the comparison does not count, because it shows no bill by default.
 */
function isAsked({ kind, design, bill, restsOnTime }: PricedCandidate, asked: ComparedDesign): boolean {
  const isAlike =
    (kind === 'design' && asked.design === design) ||
    (restsOnTime && dropsKeyPartitions(asked.plan.profile, asked.design));
  return isAlike && estimateRow(asked) <= bill * (1 + negligibleSaving);
}

/** A condition on event times is not worth a negligible saving. */
const rank = ({ bill, restsOnTime }: PricedCandidate): number => bill * (restsOnTime ? 1 + negligibleSaving : 1);

/**
 * The best offer of each kind for the design to build, the cheapest first.
 * @param asked the design that the summary's question offers
 */
export function listOffers({ toBuild }: DesignComparison, asked: ComparedDesign | undefined): readonly Offer[] {
  if (toBuild === undefined || toBuild.design.key !== toBuild.plan.selected.key) return [];
  const { plan } = toBuild;
  if (!plan.figures.has('traffic.perSecond') || addListPrices(plan.profile) === undefined) return [];
  const now = estimateRow(toBuild);
  if (!matters(now, 'bill') || now === Infinity) return [];
  const isClear = (bill: number): boolean => bill <= clearlyBelow(now, 'bill');
  const candidates = [...listAdjustments(toBuild), ...(findOwningLibrary(plan.profile) ? [] : listDesigns(toBuild))]
    .map((candidate) => priceCandidate(plan.profile, candidate))
    .filter((candidate) => isClear(candidate.bill) && !(asked && isAsked(candidate, asked)))
    .toSorted((one, other) => rank(one) - rank(other));
  const offers: (Offer & Pick<PricedCandidate, 'restsOnTime'>)[] = [];
  for (const { kind, values, restsOnTime } of candidates) {
    // One that rests on event times has to be the cheapest of all, and does not displace one that needs none.
    const isBeaten = offers.some((offer) => restsOnTime || (offer.kind === kind && !offer.restsOnTime));
    const trial = isBeaten ? undefined : suggestValues(plan, values);
    const then = trial === undefined ? Number.NaN : estimateRow(trial.outcome);
    if (trial !== undefined && isClear(then)) offers.push({ ...trial, kind, restsOnTime, bills: [now, then] });
  }
  return offers;
}

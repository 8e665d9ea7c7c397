import { designOf, type DesignVerdict, hasShortWindow, hasTable, type Plan } from '../../model/index.ts';
import { type Amount, amountOf, type Inline, isSlowRate, joinedByCommas, type Text, toDaily } from '../content.ts';
import { needsOtherChanges } from '../sections/cure.ts';
import { recommendedName } from '../sections/recommendation.ts';
import { present, templateText } from '../template.ts';
import { isAssumed } from './workload.ts';

/** The name of the recommended design, then what to build, why, and its overhead. */
export function describeRecommendation(plan: Plan, withReason: boolean): readonly Text[] {
  const { headline, reasons } = plan.recommendation;
  const isBlocked = needsOtherChanges(plan);
  const design = plan.designs.find(({ rejected }) => rejected === undefined);
  // The second reason for stored offsets is what they cost in code.
  const count = hasTable(designOf(plan.recommendation), 'offsets') ? 2 : 1;
  const reason = withReason ? reasons.slice(0, count).join(' ') : '';
  const name = recommendedName(plan);
  return present<Text>([
    { strong: isBlocked ? 'change the configuration first' : name },
    templateText(headline, plan),
    isBlocked ? `Then use: ${name}.` : reason === '' ? undefined : templateText(reason, plan),
    design && describeResidual(plan, design),
    design && describeOverhead(plan, design),
    design && !isBlocked ? describeThroughput(plan, design) : undefined,
  ]);
}

const describeWrites = (writes: Amount): Text =>
  isSlowRate(writes.value)
    ? [{ ...toDaily(writes), bare: true }, ' writes/day']
    : [{ ...writes, bare: true }, ' writes/s'];

function describeOverhead(plan: Plan, design: DesignVerdict): Text | undefined {
  const writes = amountOf(plan, design.figures.writesPerSecond ?? '');
  const clauses = present<Text>([
    describeSize(plan, design),
    writes === undefined || writes.value === 0 ? undefined : describeWrites(writes),
  ]);
  return clauses.length === 0 ? undefined : ['Overhead: ', ...joinedByCommas(clauses), '.'];
}

/** The storage of a design, as a rate where its window or partition count is unknown. */
export function describeSize(plan: Plan, { id, key, figures }: DesignVerdict): Text | undefined {
  const design = designOf({ key });
  const outbox = hasTable(design, 'outbox') ? amountOf(plan, 'outbox.bytes') : undefined;
  const hasKeys = hasShortWindow(design);
  if (hasKeys && !plan.figures.has('narrowCheck.rows')) {
    const rate = amountOf(plan, 'narrowCheck.bytesPerMinute');
    return rate && [rate, ' per minute of dedup window', ...(outbox ? [', ', outbox, ' in the outbox'] : [])];
  }
  const size = amountOf(plan, figures.bytes ?? '') ?? amountOf(plan, figures.rows ?? '');
  if (size === undefined || size.value === 0) return undefined;
  if (outbox !== undefined) return [size, ' (including the outbox)'];
  return id === 'stored-position' && !hasKeys && isAssumed(plan, 'source.partitions') ? [size, ' per partition'] : size;
}

function describeThroughput(plan: Plan, { figures }: DesignVerdict): Text | undefined {
  // Without a transaction time these figures are reference constants, not results.
  if (!plan.figures.has('overhead.transactionTime')) return undefined;
  const [low, high] = [figures.throughputLow, figures.throughputHigh].map((id) => plan.figures.get(id ?? '')?.value);
  if (low === undefined || high === undefined || low === 1) return undefined;
  const range = [...new Set([low, high].map((fraction) => Math.floor(fraction * 100)))].join('–');
  return `Throughput: ${range}% of the rate without dedup (from PostgreSQL benchmarks).`;
}

/** The messages that a design loses and the duplicates that it lets through. */
function describeResidual(plan: Plan, { id: family, figures, guarantee }: DesignVerdict): Text | undefined {
  const positive = (id: string | undefined, suffix: string): Inline[] | undefined => {
    const amount = amountOf(plan, id ?? '');
    return amount === undefined || amount.value === 0 ? undefined : [amount, suffix];
  };
  const repeated = family === 'claim' ? positive('claim.repeatedPerDay', ' repeated.') : undefined;
  const isOnlyRepeated =
    repeated !== undefined &&
    (amountOf(plan, figures.hop2Left ?? '')?.value ?? 0) <= (amountOf(plan, 'claim.repeatedPerDay')?.value ?? 0);
  const missed = present([
    positive(figures.hop1Left, ' from producers'),
    isOnlyRepeated ? undefined : positive(figures.hop2Left, ' from redelivery'),
  ]);
  const lost = positive(figures.lost, '.');
  const text = [
    ...(missed.length === 0 ? [] : ['Duplicates not removed: ', ...joinedByCommas(missed), '. ']),
    ...(repeated === undefined ? [] : ['At risk: up to ', ...repeated]),
    ...(lost === undefined
      ? []
      : [guarantee === 'separate-store' ? 'At risk in crashes: up to ' : 'Messages lost: ', ...lost]),
  ];
  return text.length === 0 ? undefined : text;
}

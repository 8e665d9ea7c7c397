import { designOf, type DesignVerdict, hasShortWindow, hasTable, type Plan } from '../../model/index.ts';
import { type Amount, amountOf, type Inline, isSlowRate, joinedByCommas, type Text, toDaily } from '../content.ts';
import { findProblem } from '../sections/problem.ts';
import { recommendedName } from '../sections/recommendation.ts';
import { present, templateText } from '../template.ts';
import { isAssumed } from './workload.ts';

/** The name of the recommended design, then what to build, why, and its overhead. */
export function describeRecommendation(plan: Plan, withReason: boolean, withSizes: boolean): readonly Text[] {
  const { headline, reasons, feasible } = plan.recommendation;
  const design = plan.designs.find(({ rejected }) => rejected === undefined);
  // The second reason for stored offsets is what they cost in code.
  const count = hasTable(designOf(plan.recommendation), 'offsets') ? 2 : 1;
  const reason = withReason && withSizes && findProblem(plan) === undefined ? reasons.slice(0, count).join(' ') : '';
  return present<Text>([
    { strong: recommendedName(plan) },
    templateText(headline, plan),
    ...describeScale(plan),
    reason === '' ? undefined : templateText(reason, plan),
    design && describeResidual(plan, design),
    design && withSizes ? describeOverhead(plan, design) : undefined,
    design && withSizes && feasible !== false ? describeThroughput(plan, design) : undefined,
  ]);
}

/** The other chosen values are in the headline, or have their own line. */
const scaleInputs: ReadonlySet<string> = new Set(['inbox.messagesPerTransaction', 'provision.shards']);

/** The batch size and the shards that the planner chose, each with its reason. */
export const describeScale = (plan: Plan): readonly Text[] =>
  plan.decisions
    .filter(({ input }) => scaleInputs.has(input))
    .map(({ text, reason }) => templateText(`${text} ${reason}`, plan));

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

/** The storage of a design, per partition where their count is unknown. */
export function describeSize(plan: Plan, { id, key, figures }: DesignVerdict): Text | undefined {
  const design = designOf({ key });
  const outbox = hasTable(design, 'outbox') ? amountOf(plan, 'outbox.bytes') : undefined;
  const hasKeys = hasShortWindow(design);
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

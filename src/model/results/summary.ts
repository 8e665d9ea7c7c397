import * as v from 'valibot';
import { count, described, flag, number, type Shape, text } from './fields.ts';
import { qualifiers } from './headline.ts';
import { designName } from './named-design.ts';

const figure = v.nullable(number);

/** The headline figures for scripts. Null is unknown, or does not apply. */
export type SummaryFigures = Shape<typeof summaryFigures>;

export const summaryFigures = v.object({
  duplicates: described(figure, 'Messages per day that arrive again, before deduplication.'),
  window: described(figure, 'Seconds for which keys are kept.'),
  rows: described(figure, 'Rows or keys stored.'),
  size: described(figure, 'Bytes stored, including indexes and expired rows.'),
  disk: described(figure, 'Bytes of disk to provision.'),
  ram: described(figure, 'Bytes of memory to provision for an in-memory store.'),
  writes: described(figure, 'Rows written per second.'),
  vcpus: described(figure, 'Database vCPUs at peak.'),
  iops: described(figure, 'I/O operations per second at peak, on each shard.'),
  cost: described(figure, 'The added cost: the bill less the bill without dedup, in USD per month.'),
  bill: described(figure, 'The whole bill in USD per month, including your own writes if they share the store.'),
  qualifiers: described(v.record(text, v.picklist(qualifiers)), 'The figures that are a bound, or are not a total.'),
});

const result = v.object({
  design: described(designName, 'The stated design, or else the recommended one. Null for a producer alone.'),
  recommended: described(designName, 'The recommended design, with the fixes in corrected applied.'),
  safe: described(v.nullable(flag), 'As verdict.safe in the plan. Null if the profile could not be planned.'),
  findings: described(v.object({ failure: count, warning: count, info: count }), 'Accepted findings are not counted.'),
  ...summaryFigures.entries,
});

const description =
  'The result for the service as stated, before any fix, except for recommended. A figure that is unknown or does not apply is null.';

/** The result of a plan for scripts. */
export type PlanSummary = Shape<typeof result>;

export const summary = described(result, description);

/** Duplicates that a design does not remove, or another reason why it cannot be relied on. */
export type Miss = Shape<typeof miss>;

const miss = v.object({
  kind: described(
    v.picklist(['ignored', 'late', 'flaw']),
    'A cause that the design does not remove, a delay beyond its window, or another weakness.',
  ),
  id: described(
    text,
    'The cause or the delay, or window if keys expire before the stated window ends. A flaw is crash, loss, unsafe, impossible or unknown.',
  ),
  text,
  perDay: v.exactOptional(described(number, 'Messages per day, if the rate of the cause is known.')),
});

/** One design of the comparison, in the units of the summary. */
export type ComparisonRow = Shape<typeof comparisonRow>;

const comparisonRow = v.object({
  design: designName,
  name: text,
  stated: described(flag, 'Whether the profile states this design.'),
  recommended: flag,
  fixed: described(flag, 'Whether the figures include the fixes in corrected.'),
  ...v.pick(result, ['window', 'rows', 'size', 'writes', 'iops', 'cost', 'bill', 'qualifiers']).entries,
  shards: count,
  partitionInterval: described(figure, 'Seconds per partition of a time-partitioned inbox.'),
  misses: described(v.array(miss), 'What the design lets through even if its open requirements hold.'),
});

/** The summary of one plan, with the designs that it is compared with. */
export type ComparedSummary = Shape<typeof comparedSummary>;

export const comparedSummary = described(
  v.object({
    ...result.entries,
    comparison: described(v.array(comparisonRow), 'The designs that the text summary compares.'),
  }),
  description,
);

import * as v from 'valibot';
import {
  checkOutcome,
  correction,
  cure,
  flipChange,
  missingInput,
  plannedTable,
  shortWindow,
  unknownCause,
  unknownDelay,
  unusedInput,
  verdict,
} from '../model/shapes.ts';
import {
  acceptance,
  budget,
  described,
  designKey,
  type DocumentOf,
  documentSchema,
  flag,
  guarantee,
  inputValue,
  level,
  systemDedupWindow,
  namedDesign,
  number,
  origin,
  replacedBudgets,
  ignoredQueues,
  spread,
  text,
  texts,
  unit,
} from './document.ts';
import { cost, provisioning } from './cost.ts';
import { planSummary } from './summary.ts';

/** An input of the profile. `written` is its original text, such as `7 d`. */
export const input = v.object({
  value: inputValue,
  unit: v.exactOptional(unit),
  written: text,
  range: v.exactOptional(
    described(
      v.object({ low: number, likely: v.exactOptional(number), high: number }),
      'The bounds of an input given as a range. Its value is the likely value, or else the midpoint.',
    ),
  ),
  origin,
});

const profileInput = v.object({
  ...input.entries,
  unused: v.exactOptional(
    described(
      v.boolean(),
      'True for a default that this plan does not use, such as inbox.rowSize if the store has a size model.',
    ),
  ),
});

/** A metric with its formula. */
export const figure = v.object({
  value: number,
  unit,
  label: text,
  expression: described(text, 'mathjs syntax over the ids in reads and the constants of the model.'),
  reads: described(texts, 'The inputs and metrics that the expression names.'),
  source: text,
  note: text,
  bound: v.exactOptional(
    described(
      v.picklist(['at-least', 'at-most']),
      'The value is only a bound, because some causes are unknown or a table is never cleaned.',
    ),
  ),
  without: v.exactOptional(described(texts, 'The metrics of the causes that are not included.')),
  grows: v.exactOptional(described(v.literal(true), 'A table is never cleaned, and this is the value in one year.')),
  range: v.exactOptional(spread),
});

/** What a system does about the duplicates of one stage. `left` means that it does not remove them. */
const coverage = v.picklist(['removed', 'removed-within-window', 'left', 'not-applicable']);

/** A system that the profile names as its producer, source or effect (`role`). */
const system = v.object({
  role: text,
  id: text,
  name: text,
  // hop1 is the producer side, hop2 the consumer side, and hop3 the effect.
  hops: v.object({ hop1: coverage, hop2: coverage, hop3: coverage }),
  // Where the system's dedup guarantee ends.
  boundary: text,
  window: v.exactOptional(described(systemDedupWindow, "The system's own dedup window.")),
});

/** A precondition of a design. */
const condition = v.object({
  id: text,
  text,
  holds: v.exactOptional(described(flag, 'Absent if only a code review can tell.')),
});

const rejectionStep = described(
  v.picklist(['possible', 'correct', 'capacity', 'cost']),
  'The step that rejected the design.',
);

const rejection = v.object({
  step: v.exactOptional(rejectionStep),
  reason: text,
  condition: v.exactOptional(described(text, 'The id of the condition that failed.')),
  figure: v.exactOptional(described(text, 'The id of the deciding metric, in whose unit value and limit are given.')),
  value: v.exactOptional(number),
  limit: v.exactOptional(number),
});

/**
 * Whether a design fits the capacity limits. The fields are optional, because plans saved by earlier releases lack
 * them.
 */
const feasibility = {
  feasible: v.exactOptional(described(v.nullable(flag), 'Whether the design keeps up and fits; null if unknown.')),
  limits: v.exactOptional(described(v.array(v.object({ rule: text, text })), 'The limits that are exceeded.')),
  changes: v.exactOptional(
    described(
      v.array(
        v.object({
          input: text,
          value: number,
          unit: v.exactOptional(unit),
          with: v.exactOptional(described(v.record(text, number), 'Inputs that change with it.')),
          limit: text,
          text,
        }),
      ),
      'New input values. Each one alone removes the limit that it names.',
    ),
  ),
  choices: v.exactOptional(
    described(
      v.array(
        v.object({
          input: text,
          value: v.union([text, flag]),
          with: v.exactOptional(described(v.record(text, text), 'Choices that it requires.')),
          limit: text,
          text,
        }),
      ),
      'Choices and switches that each remove a limit alone.',
    ),
  ),
};

/** A design's place in the plan. `reviewed` is the design that the profile names. */
const role = v.picklist(['recommended', 'reviewed', 'alternative']);

const review = described(
  v.object({
    ...namedDesign,
    input: described(text, 'The input that names the design.'),
    verdict: v.picklist(['recommended', 'acceptable', 'weaker', 'over-capacity', 'unsafe', 'impossible']),
    headline: text,
    ...feasibility,
    conditions: v.array(condition),
    rejection: v.exactOptional(rejection),
  }),
  'The verdict on the design that the profile names.',
);

const assessment = described(
  v.object({
    ...namedDesign,
    tables: v.array(plannedTable),
    checks: described(v.array(checkOutcome), 'The checks whose need and capacity are known and finite.'),
  }),
  "The selected design, which provisioning, cost and findings describe: the user's own if stated, otherwise the recommended one.",
);

const window = described(
  v.object({
    ...namedDesign,
    role,
    covered: v.exactOptional(flag),
    // A clause that completes "covered only if", for example when the store may evict keys early.
    proviso: v.exactOptional(text),
    unknownDelays: v.exactOptional(
      described(v.array(unknownDelay), 'Causes of late duplicates whose maximum delay is not set.'),
    ),
  }),
  'The design that the window metrics concern, and whether its window covers every known delay.',
);

const onQueue = described(
  v.object({ ...namedDesign, bytes: v.exactOptional(number), writesPerSecond: v.exactOptional(number) }),
  'The recommendation if the source were a queue. Present for a log whose broker is not named.',
);

/** A candidate design. `id` is its family, and `parts` lists its options and added mechanisms, such as `ttl`. */
const design = v.object({
  rank: described(v.pipe(v.number(), v.integer(), v.minValue(1)), '1 is the recommended one.'),
  key: designKey,
  id: text,
  parts: texts,
  name: text,
  summary: text,
  leaves: described(
    v.object({ hop1: v.exactOptional(number), hop2: v.exactOptional(number) }),
    'Missed duplicates, msg/day.',
  ),
  loses: v.exactOptional(described(number, 'Messages lost, msg/day.')),
  stores: v.object({ rows: v.exactOptional(number), bytes: v.exactOptional(number), where: text, window: text }),
  writes: v.exactOptional(described(number, 'Writes in addition to the effect, row/s.')),
  log: v.exactOptional(described(number, 'Write-ahead log of those writes, B/s.')),
  pagesPerInsert: v.exactOptional(described(number, 'Page reads per inserted key.')),
  throughput: v.exactOptional(
    described(
      v.object({
        low: number,
        high: number,
        constant: v.exactOptional(
          described(
            flag,
            'True without a transaction time: the range is then a constant from a single-row benchmark, not an estimate for this workload.',
          ),
        ),
      }),
      'Estimated throughput relative to no dedup. The factors of several parts are assumed to multiply.',
    ),
  ),
  covers: described(text, 'The effects it protects.'),
  uncovered: described(text, 'What it does not protect.'),
  // Published overheads, as ranges. `grade` is the strength of the evidence, such as `official` or `measured`.
  costs: v.array(v.object({ what: text, low: text, high: text, system: text, source: text, grade: text })),
  conditions: v.array(condition),
  possible: described(flag, 'False if a failed condition rules the design out.'),
  rejected: v.exactOptional(described(text, 'Why it was not chosen; absent for the recommended design.')),
  rejection: v.exactOptional(rejection),
  guarantee: v.exactOptional(guarantee),
});

/** A threshold: the plan changes when `input` moves above or below `value`. */
const threshold = v.object({
  input: text,
  value: number,
  unit: v.exactOptional(unit),
  side: v.picklist(['above', 'below']),
  text,
  changes: described(flipChange, 'What differs between the two sides of the value.'),
});

const recommendation = v.object({
  ...namedDesign,
  headline: text,
  guarantee: v.exactOptional(guarantee),
  ...feasibility,
  price: v.exactOptional(described(text, 'The overhead of the design, in one line.')),
  reasons: texts,
  decidedBy: described(texts, 'The ids of the metrics and inputs that decide it.'),
  conditions: v.array(condition),
  rejected: v.array(v.object({ ...namedDesign, ...rejection.entries })),
  flipPoints: v.array(threshold),
  uncovered: texts,
});

const outcome = v.object({
  ...namedDesign,
  bytes: v.exactOptional(described(number, 'As provision.dataBytes.')),
  monthly: v.exactOptional(described(number, 'As cost.monthly.')),
  usageMonthly: v.exactOptional(described(number, 'As cost.usageMonthly.')),
});

const corrected = described(
  v.object({
    changes: v.array(correction),
    before: outcome,
    after: outcome,
    failures: described(texts, 'The rules that still fail.'),
  }),
  'The plan with its fixes. Everything else in the document describes the stated values.',
);

const decision = described(
  v.object({
    input: text,
    kind: v.picklist(['chosen', 'assumed']),
    value: v.union([number, text]),
    unit: v.exactOptional(unit),
    text,
    reason: text,
  }),
  'A value for an input that the profile leaves open.',
);

const finding = v.object({
  rule: text,
  level,
  message: text,
  figures: described(texts, 'The ids of the metrics and inputs that decided it.'),
  advice: text,
  inputs: v.exactOptional(described(texts, 'The inputs that trigger it, or that it asks for.')),
  basis: v.exactOptional(
    described(
      v.picklist(['stated', 'assumed']),
      'assumed if it rests on an assumption or asks for an input. Absent for a note.',
    ),
  ),
  fix: v.exactOptional(described(v.pick(cure, ['options', 'duplicates']), 'Input values that remove it.')),
  concerns: v.exactOptional(described(v.object({ ...namedDesign, role }), 'Absent for a finding about the workload.')),
});

const uncertainty = described(
  v.object({
    samples: number,
    seed: number,
    judged: described(number, 'The number of samples for which designs and findings were evaluated.'),
    inputs: described(
      v.array(texts),
      'The inputs that vary, grouped by tie. A leading - marks one that moves in the opposite direction.',
    ),
    // `share` is the fraction of the evaluated samples in which the design is recommended or the finding occurs.
    designs: v.array(v.object({ ...namedDesign, share: number })),
    findings: v.array(v.object({ rule: text, level, share: number })),
  }),
  'Only when inputs have ranges.',
);

/** The JSON output of the `plan` command. */
export const planSchema = documentSchema(
  'plan/v1',
  {
    title: 'A deduplication plan',
    description:
      'Numbers are in the unit given with them. Outside the summary, a number that does not apply is absent, never 0 or null.',
  },
  {
    summary: v.exactOptional(planSummary),
    profile: v.object({
      name: v.exactOptional(text),
      description: v.exactOptional(text),
      inputs: v.record(text, profileInput),
    }),
    decisions: v.exactOptional(v.array(decision)),
    figures: v.record(text, figure),
    systems: v.array(system),
    designs: v.array(design),
    cure: v.exactOptional(described(cure, 'The fix of the first finding that has one.')),
    corrected: v.exactOptional(corrected),
    recommendation,
    review: v.exactOptional(review),
    assessment: v.exactOptional(assessment),
    verdict: v.exactOptional(verdict),
    window: v.exactOptional(window),
    shortWindow: v.exactOptional(
      described(shortWindow, 'The check of narrowCheck.window. Present if the selected design has a dedup table.'),
    ),
    onQueue: v.exactOptional(onQueue),
    provisioning: v.exactOptional(provisioning),
    cost: v.exactOptional(cost),
    findings: described(v.array(finding), 'The worst first.'),
    accepted: v.exactOptional(v.array(acceptance)),
    unknownCauses: v.exactOptional(
      v.array(
        described(unknownCause, 'A possible cause of duplicates whose rate is not set. Its metric is absent, not 0.'),
      ),
    ),
    unbounded: v.exactOptional(described(texts, 'The duplicate counts that are absent because they have no bound.')),
    missing: v.exactOptional(
      v.array(described(missingInput, 'A missing input, and the metrics that it would add or change.')),
    ),
    unused: v.exactOptional(v.array(described(unusedInput, 'A stated input of which no value would change the plan.'))),
    budgets: v.exactOptional(v.array(budget)),
    replacedBudgets,
    ignoredQueues,
    uncertainty: v.exactOptional(uncertainty),
  },
);

export type PlanDocument = DocumentOf<typeof planSchema>;

const { schema, version, profile, figures, accepted } = planSchema.entries;

/**
 * The parts of a saved plan that a comparison needs. The other parts are not validated, because releases up to 0.6.0
 * wrote null in them for unlimited or unknown numbers, which the full schema rejects.
 */
export const savedPlanSchema = v.object({
  schema,
  version,
  profile,
  figures,
  systems: v.exactOptional(v.array(v.pick(system, ['role', 'id', 'name']))),
  designs: v.array(v.pick(design, ['stores', 'writes'])),
  recommendation: v.object(namedDesign),
  assessment: v.exactOptional(v.object(namedDesign)),
  findings: v.array(v.pick(finding, ['rule', 'level', 'message', 'advice'])),
  accepted,
});

export type SavedPlanDocument = DocumentOf<typeof savedPlanSchema>;

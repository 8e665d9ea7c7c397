import * as v from 'valibot';
import { count, described, type DocumentOf, documentSchema, flag, number, text } from '../../documents/document.ts';

const claims = v.exactOptional(
  described(
    v.object({
      waited: described(count, 'Deliveries that waited for the claim of another worker.'),
      takenOver: described(count, 'Expired claims that another worker took over.'),
      planned: described(number, 'The most effects that the fault can interrupt, according to the plan.'),
      interrupted: described(
        count,
        'The part of appliedTwice that the design allows: effects that were interrupted and repeated after a takeover.',
      ),
      fenced: described(count, 'Stalled workers whose completion and release changed nothing after a takeover.'),
      unfenced: described(count, 'Stalled workers that changed a claim after its takeover. This fails the drill.'),
    }),
    'Only for claimed keys.',
  ),
);

const crash = v.object({
  cause: text,
  exercised: v.exactOptional(
    described(flag, 'False if the fault caused no redelivery, skip or loss, and so tested nothing.'),
  ),
  redelivered: described(count, 'Deliveries of a message beyond the first.'),
  appliedTwice: count,
  refused: described(count, 'Deliveries that the consumer skipped.'),
  reasons: described(v.record(v.string(), count), 'Skipped deliveries by reason.'),
  deadLettered: described(count, 'Messages that reached the delivery limit without being applied.'),
  lost: described(count, 'Messages that were never applied and will not be redelivered.'),
  unfinished: described(count, 'Messages that were not applied and were still queued when the drill timed out.'),
  claims,
});

const interval = v.object({ mean: number, low: number, high: number });

const verdict = described(
  v.picklist(['within', 'above', 'below', 'inconclusive', 'fell-behind', 'not-planned']),
  'The measurement compared with the plan. "within" requires an interval that excludes half and twice the prediction; a wider one is "inconclusive". There is no comparison if the consumer lagged or the plan has no metric for the cause.',
);

export const drillSchema = documentSchema(
  'drill/v2',
  { title: 'Drill report', description: 'Results of injecting consumer faults, without dedup and with the design.' },
  {
    seed: described(number, 'The same seed gives the same causes, fault times and keys.'),
    broker: text,
    modelled: described(flag, 'The broker was simulated.'),
    database: text,
    crashes: v.array(crash),
    control: v.object({
      redelivered: described(
        interval,
        'Duplicates per fault without dedup, averaged over the causes, with a 95% confidence interval.',
      ),
      worst: count,
      planned: v.exactOptional(described(number, 'The prediction for the scaled workload.')),
      causes: described(
        v.array(
          v.object({
            cause: text,
            counted: v.exactOptional(
              described(
                v.picklist(['appliedTwice', 'redelivered']),
                'What was counted, to match the metric of the plan.',
              ),
            ),
            samples: v.exactOptional(count),
            redelivered: interval,
            worst: count,
            planned: v.exactOptional(number),
            verdict,
          }),
        ),
        'Measurement and prediction for each cause.',
      ),
    }),
    design: v.object({
      id: text,
      name: v.exactOptional(text),
      appliedTwice: count,
      refused: count,
      deadLettered: count,
      lost: count,
      unfinished: v.exactOptional(count),
      claims,
    }),
    verdict: described(verdict, 'The least favorable verdict among the causes that could be compared.'),
    practices: v.exactOptional(
      described(
        v.array(v.object({ path: text, value: text, drilled: flag })),
        'The practices that the profile states, and whether the consumers followed each.',
      ),
    ),
    scaled: described(
      v.array(v.object({ path: text, profile: v.exactOptional(text), drilled: text })),
      'Inputs whose value in the drill differs from the profile.',
    ),
    repeat: described(text, 'The command that repeats this drill, without credentials.'),
  },
);

export type DrillDocument = DocumentOf<typeof drillSchema>;
export type DrillCrash = DrillDocument['crashes'][number];
export type DrillClaims = NonNullable<DrillCrash['claims']>;
export type DrillControl = DrillDocument['control']['causes'][number];
export type DrillServers = Pick<DrillDocument, 'broker' | 'modelled' | 'database'>;

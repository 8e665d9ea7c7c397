import * as v from 'valibot';
import {
  acceptance,
  comparedSummary,
  correctedPlan,
  costEstimate,
  cure,
  designIdentity,
  designName,
  flipPoint,
  guarantee,
  missingInput,
  uncertainty,
  verdict,
} from '../model/shapes.ts';
import {
  budget,
  described,
  type DocumentOf,
  documentSchema,
  flag,
  ignoredQueues,
  input,
  level,
  number,
  spread,
  text,
  texts,
  unit,
} from './document.ts';

export const figure = v.object({
  value: number,
  unit,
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

const design = v.object({
  ...designIdentity.entries,
  guarantee: v.exactOptional(described(guarantee, 'Absent if these systems cannot run the design.')),
  rejected: v.exactOptional(described(text, 'Why it was not chosen; absent for the recommended design.')),
});

const recommendation = v.object({
  ...designIdentity.entries,
  feasible: described(v.nullable(flag), 'Whether the design keeps up and fits; null if unknown.'),
  flipPoints: v.array(v.object({ ...flipPoint.entries, unit: v.exactOptional(unit) })),
});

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
  concerns: v.exactOptional(
    described(
      v.object({ design: designName, role: v.picklist(['recommended', 'reviewed', 'alternative']) }),
      'Absent for a finding about the workload. reviewed is the design that the profile states.',
    ),
  ),
});

/** The JSON output of the `plan` command. */
export const planSchema = documentSchema(
  'plan/v2',
  {
    title: 'A deduplication plan',
    description:
      'Numbers are in the unit given with them. Outside the summary, a number that does not apply is absent, never 0 or null.',
  },
  {
    summary: comparedSummary,
    assessment: described(designIdentity, 'The selected design, which the summary, verdict and findings describe.'),
    review: v.exactOptional(
      described(
        v.object({
          verdict: v.picklist(['recommended', 'acceptable', 'weaker', 'over-capacity', 'unsafe', 'impossible']),
        }),
        'Present if the selected design is one that the profile states.',
      ),
    ),
    recommendation,
    verdict,
    findings: described(v.array(finding), 'The worst first.'),
    accepted: v.exactOptional(v.array(acceptance)),
    corrected: v.exactOptional(
      described(
        correctedPlan,
        'The fixes taken together. Everything else in the document describes the stated values.',
      ),
    ),
    budgets: v.exactOptional(v.array(budget)),
    designs: described(v.array(design), 'The candidates, the best first.'),
    cost: v.exactOptional(described(costEstimate, 'The bill of the selected design. Present if cost.service is set.')),
    uncertainty: v.exactOptional(described(uncertainty, 'Only when inputs have ranges.')),
    missing: v.array(described(missingInput, 'A missing input, and the metrics that it would add or change.')),
    ignoredQueues,
    profile: v.object({
      name: v.exactOptional(text),
      description: v.exactOptional(text),
      inputs: v.record(text, input),
    }),
    figures: described(v.record(text, figure), 'The metrics by id. The commands formulas and explain describe them.'),
  },
);

export type PlanDocument = DocumentOf<typeof planSchema>;

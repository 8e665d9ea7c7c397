import * as v from 'valibot';
import { designIdentity, designName } from '../model/shapes.ts';
import {
  count,
  described,
  type DocumentOf,
  documentSchema,
  flag,
  level,
  number,
  text,
  texts,
  unit,
} from './document.ts';

const profile = v.object({ name: v.exactOptional(text) });
const finding = v.object({ rule: text, level });

/** A new recommended design, or a finding that appears or disappears. */
const change = v.variant('kind', [
  v.object({ kind: v.literal('recommendation'), from: designIdentity, to: designIdentity }),
  v.object({ kind: v.literal('finding'), finding, appears: flag }),
]);

/** The JSON output of the `sweep` command: metrics and recommendations while one or two inputs vary. */
export const sweepSchema = documentSchema(
  'sweep/v2',
  {
    title: 'A sweep over one or two inputs',
    description: 'Inputs and metrics are in the units given with their ids.',
  },
  {
    profile,
    vary: v.array(
      v.object({ path: text, unit, scale: v.picklist(['log', 'linear', 'list']), values: v.array(number) }),
    ),
    figures: v.record(text, v.object({ unit, label: text })),
    // Each distinct combination of a recommended design and findings.
    verdicts: v.array(v.object({ ...designIdentity.entries, findings: v.array(finding) })),
    // One entry per combination of input values.
    cells: v.array(
      v.object({
        inputs: v.record(text, number),
        design: described(designName, 'The design that the figures describe.'),
        figures: described(v.record(text, number), 'Metric values by id. Undefined and unbounded values are absent.'),
        verdict: described(count, 'An index into verdicts.'),
        changes: described(v.array(change), 'Changes since the previous step.'),
      }),
    ),
  },
);

export type SweepDocument = DocumentOf<typeof sweepSchema>;

/** The 5th, 50th and 95th percentiles of a metric. */
const range = v.object({
  low: v.exactOptional(number),
  likely: v.exactOptional(number),
  high: v.exactOptional(number),
});

/** How much an input affects a metric. `atLow` and `atHigh` are the metric at the two ends of the input's range. */
const influence = v.object({
  paths: described(
    texts,
    'The input, or a group of tied inputs. A leading - marks one that moves in the opposite direction.',
  ),
  first: described(number, 'First-order index: the fraction of the variance that the input causes alone.'),
  total: described(number, 'Total-effect index, which includes interactions with other inputs.'),
  atLow: v.exactOptional(number),
  atHigh: v.exactOptional(number),
});

/** The JSON output of a sensitivity analysis: how much of each metric's variance each input causes. */
export const sensitivitySchema = documentSchema(
  'sensitivity/v1',
  {
    title: 'Sensitivity analysis',
    description: 'Sobol indices of the inputs that have ranges, largest first.',
  },
  {
    profile,
    samples: count,
    seed: count,
    figures: v.record(
      text,
      v.object({
        unit,
        label: text,
        range: v.exactOptional(range),
        inputs: v.array(influence),
        because: v.exactOptional(described(v.picklist(['constant', 'unbounded']), 'Why there are no inputs.')),
      }),
    ),
  },
);

export type SensitivityDocument = DocumentOf<typeof sensitivitySchema>;

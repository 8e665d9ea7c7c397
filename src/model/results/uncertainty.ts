import * as v from 'valibot';
import { described, number, type Shape, text, texts } from './fields.ts';
import { levels } from './finding.ts';
import { designIdentity } from './named-design.ts';

/** The 5th, 50th and 95th percentiles of a metric. */
export interface FigureRange {
  readonly low: number;
  readonly likely: number;
  /** Infinity if more than 5% of the samples are unbounded. */
  readonly high: number;
}

const share = described(number, 'The fraction of the judged samples, from 0 to 1.');

export const uncertainty = v.object({
  samples: number,
  seed: number,
  judged: described(number, 'The number of samples for which designs and findings were evaluated.'),
  inputs: described(
    v.array(texts),
    'The inputs that vary, grouped by tie. A leading - marks one that moves in the opposite direction.',
  ),
  designs: described(
    v.array(v.object({ ...designIdentity.entries, share })),
    'The recommended designs, the most frequent first.',
  ),
  findings: described(
    v.array(v.object({ rule: text, level: v.picklist(levels), share })),
    'The findings that only some samples have, the most severe and frequent first.',
  ),
});

/** The results of Monte Carlo sampling over the inputs that are given as ranges. */
export interface Uncertainty extends Shape<typeof uncertainty> {
  /** The metrics that vary, by id. */
  readonly figures: ReadonlyMap<string, FigureRange>;
}

export type DesignShare = Uncertainty['designs'][number];
export type FindingShare = Uncertainty['findings'][number];

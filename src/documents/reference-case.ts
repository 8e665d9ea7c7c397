import * as v from 'valibot';
import { levels } from '../model/inputs.ts';

// Strict objects: a misspelled expectation must be an error, not a check that never runs.
const run = v.strictObject({
  /** Inputs by path, as `--set` takes them. */
  given: v.record(v.string(), v.string()),
  /** Expected values by figure id, in base units. */
  expect: v.exactOptional(v.record(v.string(), v.number())),
  /** The expected level by rule id. */
  findings: v.exactOptional(v.record(v.string(), v.picklist([...levels, 'absent']))),
  /** Whether the dedup window covers a delay, by horizon id. */
  covers: v.exactOptional(v.record(v.string(), v.boolean())),
  recommends: v.exactOptional(v.strictObject({ design: v.string(), parts: v.array(v.string()) })),
});

const referenceCase = v.strictObject({
  id: v.string(),
  source: v.string(),
  url: v.exactOptional(v.pipe(v.string(), v.url())),
  about: v.string(),
  /** How inputs were derived from the source, where that is not obvious. */
  note: v.exactOptional(v.string()),
  /** The relative error allowed, to absorb rounding in the source. */
  tolerance: v.number(),
  runs: v.array(run),
});

/** A published workload and the results that a plan of it must have. */
export type ReferenceCase = v.InferOutput<typeof referenceCase>;
export type ReferenceRun = v.InferOutput<typeof run>;

export const parseReferenceCases = (json: string): readonly ReferenceCase[] =>
  v.parse(v.array(referenceCase), JSON.parse(json));

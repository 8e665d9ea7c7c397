// The parts of a saved plan that a comparison needs, in each format that a release wrote. The other parts are not
// validated, because releases up to 0.6.0 wrote null in them for unlimited or unknown numbers.
import * as v from 'valibot';
import { designIdentity, snapshotFinding } from '../model/shapes.ts';
import { type DocumentOf, input, text, texts } from './document.ts';
import { figure, planSchema } from './plan.ts';

const { schema, version, profile, accepted } = planSchema.entries;

/** Units are checked afterwards, where the error can name the right one. */
const common = {
  version,
  profile: v.object({
    ...profile.entries,
    inputs: v.record(text, v.object({ ...input.entries, unit: v.exactOptional(text) })),
  }),
  figures: v.record(text, v.object({ ...figure.entries, unit: text })),
  findings: v.array(snapshotFinding),
  accepted,
};

export const savedPlanSchema = v.object({
  schema,
  ...common,
  recommendation: designIdentity,
  assessment: designIdentity,
});

export type SavedPlanDocument = DocumentOf<typeof savedPlanSchema>;

/** `design` is the id of a family. The first release wrote no `key`. */
const designV1 = v.object({ key: v.exactOptional(text), design: text, parts: texts, name: text });

export const savedPlanSchemaV1 = v.object({
  schema: v.literal('dedup-planner/plan/v1'),
  ...common,
  systems: v.exactOptional(v.array(v.object({ role: text, id: text, name: text }))),
  recommendation: designV1,
  assessment: v.exactOptional(designV1),
});

export type SavedPlanDocumentV1 = DocumentOf<typeof savedPlanSchemaV1>;

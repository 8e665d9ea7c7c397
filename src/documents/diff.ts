import * as v from 'valibot';
import {
  acceptance,
  designIdentity,
  figureChange,
  protection,
  recommendationCause,
  snapshotFinding,
} from '../model/shapes.ts';
import {
  count,
  described,
  type DocumentOf,
  documentSchema,
  flag,
  ignoredQueues,
  inputValue,
  origin,
  text,
  unit,
} from './document.ts';

const comparedPlan = v.object({
  name: described(text, 'The command-line argument for this side.'),
  savedBy: v.exactOptional(described(text, 'The version that saved the plan; absent if it was computed in this run.')),
  recommendation: designIdentity,
  protection: v.exactOptional(protection),
});

/** `value` is in base units, and `written` is the original text, such as `7 d`. */
const input = v.object({ value: inputValue, written: text, origin });

export const changedFindings = v.array(snapshotFinding);

export const changedInputs = v.array(
  v.object({ path: text, unit: v.exactOptional(unit), base: v.exactOptional(input), head: v.exactOptional(input) }),
);

/** The JSON output of the `diff` command: the changes from one plan to another. */
export const diffSchema = documentSchema(
  'diff/v2',
  {
    title: 'A diff of two plans',
    description: 'Numbers are in the unit given with them. A value that one side lacks is absent on that side.',
  },
  {
    base: comparedPlan,
    head: comparedPlan,
    recommendation: v.object({ changed: flag, cause: v.exactOptional(recommendationCause), text }),
    inputs: changedInputs,
    figures: v.array(figureChange),
    // The findings that are new, those that are resolved, and the number that both plans have.
    findings: v.object({ came: changedFindings, went: changedFindings, stayed: count }),
    accepted: v.exactOptional(described(v.array(acceptance), 'The entries under accept in the head.')),
    ignoredQueues,
  },
);

export type DiffDocument = DocumentOf<typeof diffSchema>;

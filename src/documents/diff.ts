import * as v from 'valibot';
import {
  acceptance,
  count,
  described,
  type DocumentOf,
  documentSchema,
  flag,
  ignoredQueues,
  inputValue,
  namedDesign,
  number,
  origin,
  protection,
  text,
  texts,
  unit,
} from './document.ts';

/** One of the two compared plans: `base` is the old plan, and `head` the new one. */
const comparedPlan = v.object({
  name: described(text, 'The command-line argument for this side.'),
  savedBy: v.exactOptional(described(text, 'The version that saved the plan; absent if it was computed in this run.')),
  recommendation: v.object(namedDesign),
  protection: v.exactOptional(protection),
});

/** Why the recommendation changed. */
const cause = v.object({
  kind: described(
    v.picklist(['alone', 'needed', 'together', 'tool']),
    'alone: any one of these inputs is enough to change the recommendation. needed: each one is necessary. ' +
      'together: their combination changes it. tool: the planner changed, and now gives both sides the same recommendation.',
  ),
  inputs: texts,
});

/** `value` is in base units, and `written` is the original text, such as `7 d`. */
const input = v.object({ value: inputValue, written: text, origin });

/** A metric in both plans. */
const figure = v.object({
  id: text,
  label: text,
  unit: v.exactOptional(unit),
  base: v.exactOptional(number),
  head: v.exactOptional(number),
  absolute: v.exactOptional(described(number, 'Head minus base.')),
  relative: v.exactOptional(described(number, 'The change as a fraction of the base; absent if the base is 0.')),
});

export const changedFindings = v.array(
  v.object({ rule: text, level: text, message: text, advice: v.exactOptional(text) }),
);

export const changedInputs = v.array(
  v.object({ path: text, unit: v.exactOptional(unit), base: v.exactOptional(input), head: v.exactOptional(input) }),
);

/** The JSON output of the `diff` command: the changes from one plan to another. */
export const diffSchema = documentSchema(
  'diff/v1',
  {
    title: 'A diff of two plans',
    description: 'Numbers are in the unit given with them. A value that one side lacks is absent on that side.',
  },
  {
    base: comparedPlan,
    head: comparedPlan,
    recommendation: v.object({ changed: flag, cause: v.exactOptional(cause), text }),
    inputs: changedInputs,
    figures: v.array(figure),
    // The findings that are new, those that are resolved, and the number that both plans have.
    findings: v.object({ came: changedFindings, went: changedFindings, stayed: count }),
    accepted: v.exactOptional(described(v.array(acceptance), 'The entries under accept in the head.')),
    ignoredQueues,
  },
);

export type DiffDocument = DocumentOf<typeof diffSchema>;

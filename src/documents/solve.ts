import * as v from 'valibot';
import { described, type DocumentOf, documentSchema, flag, number, text, unit } from './document.ts';

/** A value of the input, and the value that the metric has there. */
const point = v.object({ value: number, figure: number });

/** The JSON output of the `solve` command: the values of one input that satisfy a condition. */
export const solveSchema = documentSchema(
  'solution/v1',
  {
    title: 'The values of an input that satisfy a condition',
    description: 'Input values are in unit, and metric values in figureUnit.',
  },
  {
    constraint: described(text, 'The condition as it was written.'),
    figure: described(text, 'The metric id or expression that the condition tests.'),
    figureUnit: unit,
    unit: v.exactOptional(unit),
    input: text,
    // The profile's current input value, the resulting metric, and whether it satisfies the condition.
    now: v.object({ value: v.exactOptional(number), figure: v.exactOptional(number), holds: v.exactOptional(flag) }),
    intervals: described(
      v.array(v.object({ from: v.exactOptional(point), to: v.exactOptional(point) })),
      'Endpoints are rounded so that they satisfy the condition. An absent endpoint is unbounded. Empty if there is no solution.',
    ),
    reason: v.exactOptional(described(text, 'Why no value, or every value, satisfies the condition.')),
    closest: v.exactOptional(described(point, 'The closest value, if there is no solution.')),
    solved: flag,
  },
);

export type SolveDocument = DocumentOf<typeof solveSchema>;

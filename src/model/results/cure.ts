import * as v from 'valibot';
import { described, number, type Shape, text, texts } from './fields.ts';

/** A new value of one input. */
export type Correction = Shape<typeof correction>;

export const correction = v.object({
  input: text,
  /** In the base unit of the input. A switch is `true` or `false`, as text. */
  value: v.union([number, text]),
  /** An instruction in the terms of the user's system, such as `set max.poll.records to 150`. */
  text,
});

const duplicates = v.object({
  /** Which estimate the numbers are. `worst` means that the duplicates occur only during a backlog. */
  case: v.picklist(['mean', 'worst']),
  /** Absent if the duplicates are unbounded. */
  before: v.exactOptional(number),
  after: number,
});

/** A problem, and the input values that remove it. */
export type Cure = Shape<typeof cure>;

export const cure = v.object({
  /** The rules whose findings the new values remove, the main rule first. */
  rules: described(texts, 'The rules whose findings it removes.'),
  /** The problem in words, as a template in which `{id}` stands for the value of a metric or input. */
  cause: text,
  /** The alternatives, the best first. Each needs all its corrections. */
  options: described(
    v.array(v.array(correction)),
    'The alternatives, the best first. Each lists the inputs to change together, in base units.',
  ),
  /** Duplicates per day from this cause, now and after the first option. Absent if their rate is unknown. */
  duplicates: v.exactOptional(
    described(
      duplicates,
      'Duplicates from this cause in msg/day, now and after the first option. before is absent if they are unbounded.',
    ),
  ),
});

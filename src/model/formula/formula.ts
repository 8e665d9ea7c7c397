/**
 * An expression compiled by `npm run generate`. Every input and figure has a fixed index, its slot, in one array of
 * values. An absent value is NaN.
 */
export interface Formula {
  /** The slots that the expression reads, in order of appearance. */
  readonly reads: readonly number[];
  /** Stores the result in `values[slot]`. Returning it would allocate a number on every call. */
  readonly compute: (values: Float64Array, slot: number) => void;
  /** Whether the result is absent when these slots are, whatever the other values. */
  readonly isAbsent: (absent: ReadonlySet<number>) => boolean;
}

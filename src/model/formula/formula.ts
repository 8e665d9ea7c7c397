/** An expression compiled by `npm run generate`. It reads its names from slots of one array, where NaN means absent. */
export interface Formula {
  /** `at` has the slot of each name. The result goes to `values[slot]`, because returning it would allocate a number. */
  readonly compute: (values: Float64Array, at: readonly number[], slot: number) => void;
  /** Whether the result is absent when the names at these indexes are, whatever the other values. */
  readonly isAbsent: (lacks: (index: number) => boolean) => boolean;
}

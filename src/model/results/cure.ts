/** A new value of one input. */
export interface Correction {
  readonly input: string;
  /** In the base unit of the input. A switch is `true` or `false`, as text. */
  readonly value: number | string;
  /** An instruction in the terms of the user's system, such as `set max.poll.records to 150`. */
  readonly text: string;
}

/** A problem, and the input values that remove it. */
export interface Cure {
  /** The rules whose findings it removes, the main one first. */
  readonly rules: readonly string[];
  /** A template. */
  readonly cause: string;
  /** The alternatives, the best first. Each needs all its corrections. */
  readonly options: readonly (readonly Correction[])[];
  /** Duplicates per day from this cause, now and after the first option. Absent if their rate is unknown. */
  readonly duplicates?: {
    /** `worst`: they occur only during a backlog. */
    readonly case: 'mean' | 'worst';
    /** Absent if they are unbounded. */
    readonly before?: number;
    readonly after: number;
  };
}

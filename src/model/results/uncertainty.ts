import type { DesignId } from '../inputs/system.ts';
import type { Level } from './finding.ts';

/** The 5th, 50th and 95th percentiles of a metric. */
export interface FigureRange {
  readonly low: number;
  readonly likely: number;
  /** Infinity if more than 5% of the samples are unbounded. */
  readonly high: number;
}

/** A design, and how often it is the recommended one. */
export interface DesignShare {
  readonly design: DesignId;
  /** The ids of the mechanisms that the design is combined with, such as `idempotent-producer`. */
  readonly parts: readonly string[];
  readonly name: string;
  /** The fraction of the `judged` samples that recommend this design, from 0 to 1. */
  readonly share: number;
}

/** A finding, and how often it occurs. */
export interface FindingShare {
  readonly rule: string;
  readonly level: Level;
  /** The fraction of the `judged` samples that have this finding, from 0 to 1. */
  readonly share: number;
}

/** The results of Monte Carlo sampling over the inputs that are given as ranges. */
export interface Uncertainty {
  readonly samples: number;
  readonly seed: number;
  /** The number of samples for which designs and findings were evaluated. */
  readonly judged: number;
  /**
   * The paths of the inputs that vary, in groups of correlated inputs. An input with a leading `-` varies inversely to
   * its group.
   */
  readonly inputs: readonly (readonly string[])[];
  /** The metrics that vary, by id. */
  readonly figures: ReadonlyMap<string, FigureRange>;
  /** The recommended designs, the most frequent first. */
  readonly designs: readonly DesignShare[];
  /** Findings that only some samples have, the most severe and frequent first. */
  readonly findings: readonly FindingShare[];
}

import type { DesignId } from '../inputs/system.ts';
import type { Level } from './finding.ts';

/** The 5th, 50th and 95th percentiles of a metric. */
export interface FigureRange {
  readonly low: number;
  readonly likely: number;
  /** Infinity if more than 5% of the samples are unbounded. */
  readonly high: number;
}

export interface DesignShare {
  readonly design: DesignId;
  readonly parts: readonly string[];
  readonly name: string;
  /** Of the samples, between 0 and 1. */
  readonly share: number;
}

export interface FindingShare {
  readonly rule: string;
  readonly level: Level;
  readonly share: number;
}

/** The results of sampling the range inputs. */
export interface Uncertainty {
  readonly samples: number;
  readonly seed: number;
  /** The number of samples for which designs and findings were evaluated. */
  readonly judged: number;
  /** The inputs that vary, those of one draw together; a leading `-` moves one the other way. */
  readonly inputs: readonly (readonly string[])[];
  /** The metrics that vary, by id. */
  readonly figures: ReadonlyMap<string, FigureRange>;
  /** The most frequent first. */
  readonly designs: readonly DesignShare[];
  /** Findings that only some samples have, the most severe and frequent first. */
  readonly findings: readonly FindingShare[];
}

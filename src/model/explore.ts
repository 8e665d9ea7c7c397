// Plans with changed inputs: solve, sweep and ranges.
export { SplitMix64 } from './explore/draws.ts';
export { findFirstChange } from './explore/first-change.ts';
export { type HeadlineSweep, sweepHeadlines } from './explore/headline-sweep.ts';
export { chooseRoundSteps, roundSteps } from './explore/round-steps.ts';
export { drawsOf, type Sampling, defaultSampling } from './explore/ranges.ts';
export { sampleFigures } from './explore/sample.ts';
export { headlineSheetFor, selectedSheetFor } from './explore/selected-sheet.ts';
export {
  analyzeHeadline,
  type FigureSensitivity,
  type Influence,
  type Sensitivity,
  sensitivityOf,
} from './explore/sensitivity.ts';
export {
  planAtRate,
  type DesignChange,
  type SizeCurve,
  traceRecommendation,
  traceSizes,
} from './explore/size-curves.ts';
export { type Constraint, setsWindow, type Solution, solve, type SolvedPoint } from './explore/solve.ts';
export {
  listVaried,
  maxSweepCells,
  type Sweep,
  type SweepAxis,
  type SweepCell,
  type SweepChange,
  type SweepFigure,
  sweepProfile,
  type SweepScale,
  sweepScales,
  listSweepSteps,
  type SweepVerdict,
  chooseDefaultScale,
} from './explore/sweep.ts';
export { withHeadlineRanges, withUncertainty } from './explore/uncertainty.ts';

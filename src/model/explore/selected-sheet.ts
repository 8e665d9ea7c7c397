// A sheet is a profile's formulas in dependency order, compiled for repeated evaluation. The functions here extend it
// with the metrics that depend on which design is selected, such as its cost.
import { evaluateDesign } from '../cost/quote.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { designs } from '../designs/index.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { once } from '../evaluation/once.ts';
import { sheetFor } from '../evaluation/sheet.ts';
import { isOfSelectedDesign } from '../results/headline.ts';
import { type Evaluate, readResult, type Sheet, type SheetFigure } from '../formula/compile.ts';
import type { Figure } from '../formula/figure.ts';
import { type EvaluateOnDemand, narrowToReads } from '../formula/on-demand.ts';
import { inputPaths } from '../inputs/index.ts';
import type { Profile } from '../inputs/profile.ts';
import { chooseDesigns } from '../recommend/choice.ts';
import { narrowToProducer } from '../recommend/restate.ts';
import { type Design } from '../designs/design.ts';
import { type HeadlineId, headlineIds, isHeadlineId } from '../results/headline.ts';
import { headlineDeclarations, toSource } from '../plan/headline.ts';
import { measureResults } from '../plan/summary.ts';

/**
 * The sheet of a profile, followed by the metrics of the selected design. Each evaluation selects the design and the
 * machine again, because the caller (the `Variation` class) changes the inputs of the profile in place.
 * @param kept a design to use in every evaluation, instead of selecting one
 */
export const selectedSheetFor = (stated: Profile, kept?: Design): Sheet => extendSheet(stated, [], kept);

/** Like `selectedSheetFor`, followed by the headline figures, such as `size`. */
export const headlineSheetFor = (stated: Profile, kept?: Design): Sheet => extendSheet(stated, headlineIds, kept);

function declareResult(id: HeadlineId): Omit<SheetFigure, 'reads'> {
  const { label, unit } = headlineDeclarations[id];
  return { id, label, unit, expression: '', note: '', source: '' };
}

/** The `provision.*` and `cost.*` metrics that the selected design of this profile can have. */
export const listLoadMetrics = (profile: Profile): readonly Figure[] =>
  evaluateDesign({ profile, value: () => undefined, assumed: [] }, designs.keyedInbox).listFigures();

function extendSheet(stated: Profile, resultIds: readonly HeadlineId[], kept: Design | undefined): Sheet {
  // Drops the consumer inputs from the profile of a producer. If there is nothing to drop, the result is the same
  // object, so the in-place changes of the caller remain visible.
  const profile = publishesOnly(stated) ? narrowToProducer(stated) : stated;
  const base = sheetFor(profile);
  // Any input can change the design, and with it the cost.
  const reads = [...profile.inputs.values()].filter(({ value }) => typeof value === 'number').map(({ path }) => path);
  const metrics = listLoadMetrics(profile);
  const added = [...metrics, ...resultIds.map(declareResult)];
  const figures = [...base.figures, ...added.map((figure) => ({ ...figure, reads }))];
  const positions = new Map(figures.map(({ id }, index) => [id, index]));
  const loadIds = new Set(metrics.map(({ id }) => id));
  /** Adds the metrics and headline figures among `ids`. The load is sized only if one of them reads it. */
  const withSelected = (evaluate: EvaluateOnDemand, ids: readonly string[]): Evaluate => {
    const wantedResults = resultIds.filter((id) => ids.includes(id));
    const wantedMetrics = [...loadIds].filter((id) => ids.includes(id));
    return (inputs, results) => {
      const read = evaluate(inputs, results);
      const context = contextOf(profile, (id) => read(id) ?? Number.NaN);
      const design = kept ?? chooseDesigns(context).selected;
      const load = once(() => evaluateDesign(context, design));
      const write = (id: string, value: number): void => void (results[positions.get(id) ?? -1] = value);
      for (const id of wantedMetrics) write(id, load().read(id));
      if (wantedResults.length === 0) return;
      const source = toSource(profile, (id) => (loadIds.has(id) ? load().read(id) : read(id)));
      const measured = measureResults(source, design, wantedResults);
      for (const id of wantedResults) write(id, measured[id]?.value ?? Number.NaN);
    };
  };
  const addedIds = added.map(({ id }) => id);
  return {
    ...base,
    figures,
    positions,
    evaluate: withSelected((inputs, results) => {
      base.evaluate(inputs, results);
      return (id) => readResult(base, results, id);
    }, addedIds),
    narrowed: (wanted, changing, absent) => {
      const ids = [...wanted];
      return addedIds.some((id) => ids.includes(id))
        ? withSelected(narrowToReads(base, ids, changing, absent), ids)
        : base.narrowed(ids, changing, absent);
    },
  };
}

/** Setting any of these inputs counts as a request for the metrics of the selected design. */
const requestingInputs = [
  'cost.service',
  'workload.growth',
  ...inputPaths.filter((path) => path.startsWith('provision.')),
];

export const requestsLoad = ({ inputs }: Profile): boolean => requestingInputs.some((path) => inputs.has(path));

/**
 * Chooses the smallest sheet that has the `wanted` metrics. The metrics of the selected design are included only on
 * request, because they require selecting a design in every evaluation.
 */
export function chooseSheet(profile: Profile, wanted: readonly string[] = []): typeof sheetFor {
  if (wanted.some(isHeadlineId)) return headlineSheetFor;
  return wanted.some(isOfSelectedDesign) || requestsLoad(profile) ? selectedSheetFor : sheetFor;
}

import type { Design, DesignContext } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import type { Profile } from '../inputs/profile.ts';
import { chooseDesigns, designToBuild } from '../recommend/choice.ts';
import type { Evaluate, Sheet } from '../formula/compile.ts';
import { sheetFor } from '../evaluation/sheet.ts';
import { quoteDesign } from '../cost/quote.ts';
import { sizeResources } from '../capacity/demand.ts';
import type { Worksheet } from '../evaluation/worksheet.ts';

const requests = ['cost.service', 'workload.growth', 'provision.headroom', 'provision.replicas'];

/** These figures need a recommendation for every sample, so only profiles that ask for them get them. */
export const hasCostFigures = ({ inputs }: Profile): boolean => requests.some((path) => inputs.has(path));

/** The `provision.*` figures of a design and, if a service is named, its `cost.*` figures. */
export function evaluateDesign(context: DesignContext, design: Design): Worksheet {
  const service = context.profile.pricing?.service;
  return service === undefined ? sizeResources(context, design) : quoteDesign(context, design, service);
}

/**
 * The sheet of a profile, followed by the figures of the design to build. Each evaluation selects the design and the
 * instance again from `profile`, which a Variation updates in place.
 */
export function selectedSheetFor(profile: Profile): Sheet {
  const base = sheetFor(profile);
  if (!hasCostFigures(profile)) return base;
  // Any input can change the design, and with it the cost.
  const reads = [...profile.inputs.values()].filter(({ value }) => typeof value === 'number').map(({ path }) => path);
  const added = evaluateDesign({ profile, value: () => undefined, assumed: [] }, designs.keyedInbox).listFigures();
  const figures = [...base.figures, ...added.map((figure) => ({ ...figure, reads }))];
  const withCost =
    (evaluate: Evaluate): Evaluate =>
    (inputs, results) => {
      evaluate(inputs, results);
      const value = (id: string): number | undefined => {
        const result = results[base.positions.get(id) ?? -1];
        return Number.isFinite(result) ? result : undefined;
      };
      const context: DesignContext = { profile, value, assumed: [] };
      const { read } = evaluateDesign(context, designToBuild(context, chooseDesigns(context)));
      for (const [index, { id }] of added.entries()) results[base.figures.length + index] = read(id);
    };
  return {
    ...base,
    figures,
    positions: new Map(figures.map(({ id }, index) => [id, index])),
    evaluate: withCost(base.evaluate),
    narrowed: (wanted, changing, absent) => {
      const ids = [...wanted];
      return added.some(({ id }) => ids.includes(id))
        ? withCost(base.narrowed(base.positions.keys(), changing, absent))
        : base.narrowed(ids, changing, absent);
    },
  };
}

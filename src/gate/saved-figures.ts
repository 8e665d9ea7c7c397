// Gives the metrics of a plan that an earlier release saved their present meaning, so that a comparison with it shows
// only real changes.
import type { SavedPlanDocument } from '../documents/saved-plan.ts';

type SavedFigures = SavedPlanDocument['figures'];

/** Up to 0.8.0, `cost.monthly` left out the surcharge on the effect's writes. */
function addSurcharge(figures: SavedFigures): SavedFigures {
  const read = (name: string): number => figures[`cost.${name}`]?.value ?? 0;
  const monthly = figures['cost.monthly'];
  if (monthly === undefined || read('effectSurcharge') === 0) return {};
  return { 'cost.monthly': { ...monthly, value: read('storage') + read('writes') + read('effectSurcharge') } };
}

export const migrateFigures = ({ figures }: SavedPlanDocument): SavedFigures => ({
  ...figures,
  ...addSurcharge(figures),
});

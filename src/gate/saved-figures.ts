// Gives the metrics of a plan that an earlier release saved their present meaning, so that a comparison with it shows
// only real changes.
import type { SavedPlanDocument } from '../documents/saved-plan.ts';
import { SECONDS } from '../units/index.ts';

type SavedFigures = SavedPlanDocument['figures'];

/** Up to 0.8.0, `cost.monthly` left out the surcharge on the effect's writes. */
function addSurcharge(figures: SavedFigures): SavedFigures {
  const read = (name: string): number => figures[`cost.${name}`]?.value ?? 0;
  const monthly = figures['cost.monthly'];
  if (monthly === undefined || read('effectSurcharge') === 0) return {};
  return { 'cost.monthly': { ...monthly, value: read('storage') + read('writes') + read('effectSurcharge') } };
}

/** Up to 0.8.0, a unique key without a row retention was sized for 30 days. */
function addKeySize({ figures, profile }: SavedPlanDocument): SavedFigures {
  const bytes = figures['uniqueKey.bytes'];
  if (bytes === undefined || 'uniqueKey.totalBytes' in figures) return {};
  if ('inbox.rowRetention' in profile.inputs) return { 'uniqueKey.totalBytes': bytes };
  const value = (bytes.value * SECONDS.year) / (30 * SECONDS.day);
  return { 'uniqueKey.totalBytes': { ...bytes, value, bound: 'at-least', grows: true } };
}

export const migrateFigures = (document: SavedPlanDocument): SavedFigures => ({
  ...document.figures,
  ...addSurcharge(document.figures),
  ...addKeySize(document),
});

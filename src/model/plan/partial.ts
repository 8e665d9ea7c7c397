// Marks metrics as lower bounds ("at least") if they omit something that the planner cannot estimate.
import { designFigure } from '../designs/design-figures.ts';
import type { Design } from '../designs/design.ts';
import { findKeyPlace } from '../designs/key-place.ts';
import { isOfSelectedDesign } from '../results/headline.ts';
import type { Figure } from '../formula/figure.ts';
import { isInputPath } from '../inputs/ids.ts';
import type { Profile } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';

function markLowerBound(figures: Map<string, Figure>, id: string, without: readonly string[]): void {
  const figure = figures.get(id);
  if (figure !== undefined && figure.bound === undefined) figures.set(id, { ...figure, bound: 'at-least', without });
}

/** A design's rows, bytes and writes are sums over its parts. Marks each sum that omits a part of unknown size. */
export function markPartialSums(designs: readonly Design[], figures: Map<string, Figure>): void {
  for (const design of designs) {
    for (const part of ['rows', 'bytes', 'writesPerSecond'] as const) {
      const id = designFigure(design, part);
      const unknown = figures.get(id)?.reads.filter((term) => !figures.has(term) && !isInputPath(term)) ?? [];
      if (unknown.length > 0) markLowerBound(figures, id, unknown);
    }
  }
}

/**
 * Whether the load of storing the dedup keys is unknown. Keys in the user's own rows or in a state store have a size,
 * but no load model. The exception is a unique id in a store that bills per item, such as DynamoDB: it adds only
 * storage.
 */
export const lacksKeyLoad = (profile: Profile, design: Design): boolean =>
  findKeyPlace(profile, design) !== undefined && !(design.hasUniqueRow && storeOf(profile).medium === 'items');

/** The metrics that would include the load of storing the keys. */
const keyLoad = [
  ...['memoryBytes', 'addedVcpus', 'pagesRead', 'readIops', 'writeUnits'].map((name) => `provision.${name}`),
  ...['instance', 'iops', 'writes'].map((name) => `cost.${name}`),
];

/** If the load of the keys is unknown, marks the load and cost metrics and every metric computed from them. */
export function markPartialLoad(profile: Profile, selected: Design, figures: Map<string, Figure>): void {
  if (!lacksKeyLoad(profile, selected)) return;
  const own = [...figures.values()].filter(({ id }) => isOfSelectedDesign(id));
  const ids = new Set(selected.hasUniqueRow ? keyLoad : [...keyLoad, 'cost.storage']);
  for (const partial of ids) for (const { id, reads } of own) if (reads.includes(partial)) ids.add(id);
  for (const id of ids) markLowerBound(figures, id, []);
}

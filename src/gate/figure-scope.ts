// Writes the notes that tell the user what a metric in a budget counts, over which period, and what it leaves out.
import {
  designOf,
  type HeadlineId,
  isHeadlineId,
  isOfSelectedDesign,
  keepsKeysInOwnRows,
  measureTables,
  outboxTable,
  type Plan,
  publishesOnly,
  readResults,
  usesOutbox,
} from '../model/index.ts';
import { findOwningLibrary } from '../model/inputs.ts';
import { printEstimate } from '../units/index.ts';

const isSize = (id: string): boolean => ['size', 'provision.dataBytes', 'provision.diskBytes'].includes(id);

/** The prices that include the storage. */
const isPrice = (id: string): boolean => /^cost(?:\.(?:storage|monthly|total|usage\w+))?$/.test(id);

/**
 * Whether a metric is the count, size or cost of dedup keys that are stored in the application's own rows instead of a
 * separate table. The cost is estimated only if the design uses a unique index, and not if it uses an upsert.
 */
export function measuresOwnKeys({ profile, selected }: Plan, id: string): boolean {
  const design = designOf(selected);
  return (
    keepsKeysInOwnRows(profile, design) &&
    (isSize(id) || id === 'rows' || (isPrice(id) && design.hasUniqueRow === true))
  );
}

function describeOwnKeys(plan: Plan, id: string): string {
  const retention = plan.profile.inputs.get('inbox.rowRetention')?.value;
  const keys = `the keys of ${typeof retention === 'number' ? printEstimate(retention, 's') : 'one year'}`;
  if (isPrice(id)) return `The price covers storing ${keys}, but not writing them`;
  return `In this plan, ${id} counts ${keys}${isSize(id) ? ', but not the rest of your rows' : ''}`;
}

/**
 * The outbox's headline figure that corresponds to the consumer's metric `id`. Undefined for database load and cost,
 * which have no outbox metric.
 */
function findCounterpart(id: string): HeadlineId | undefined {
  if (id === 'rows') return id;
  if (id === 'writes' || id === 'provision.writesPerSecond') return 'writes';
  return isSize(id) || id === 'disk' ? 'size' : undefined;
}

function describeOutbox(plan: Plan, id: string, counted: readonly string[]): string | undefined {
  const { profile } = plan;
  if (!usesOutbox(profile) || publishesOnly(profile) || !dependsOnDesign(id) || id === 'window') return undefined;
  const library = findOwningLibrary(profile, 'outbox');
  const name = library === undefined ? 'The outbox' : `${library.name}'s table`;
  const counterpart = findCounterpart(id);
  if (counterpart === undefined) return `${name} is not counted in the load or the price`;
  const omission = `${name} is not counted in ${id}`;
  const figure = measureTables(plan, designOf(plan.selected), [outboxTable])[counterpart];
  if (figure === undefined) return omission;
  const isLimited = counted.some((each) => each.startsWith('outbox.') && plan.figures.get(each)?.unit === figure.unit);
  const value = `${printEstimate(figure.value, figure.unit)}${figure.grows ? ' after one year' : ''}`;
  return isLimited ? undefined : `${omission}; to limit it, use ${figure.metrics.join(' + ')} (${value})`;
}

/** Whether a metric depends on the selected design. `duplicates` does not, because it is counted before dedup. */
export const dependsOnDesign = (id: string): boolean => isOfSelectedDesign(id) && id !== 'duplicates';

/**
 * Sentences that say what a metric covers, if its name alone would suggest more.
 * @param counted the ids of the metrics that any budget of the plan uses
 */
export function describeScope(plan: Plan, id: string, counted: readonly string[]): readonly string[] {
  const basis = isHeadlineId(id) ? readResults(plan)[id]?.basis : undefined;
  return [
    measuresOwnKeys(plan, id) ? describeOwnKeys(plan, id) : basis && `In this plan, ${id} is counted ${basis}`,
    describeOutbox(plan, id, counted),
  ].filter((sentence) => sentence !== undefined);
}

// What the figures of a budget count, over which period, and what they leave out.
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

/** Whether a figure is the size or the price of keys in the user's own rows. Only a unique key has a price. */
export function measuresOwnKeys({ profile, assessment }: Plan, id: string): boolean {
  const design = designOf(assessment);
  return keepsKeysInOwnRows(profile, design) && (isSize(id) || (isPrice(id) && design.hasUniqueRow === true));
}

function describeOwnKeys(plan: Plan, id: string): string {
  const retention = plan.profile.inputs.get('inbox.rowRetention')?.value;
  const unstated = id === 'size' ? '30 d' : 'one year';
  const keys = `the keys of ${typeof retention === 'number' ? printEstimate(retention, 's') : unstated}`;
  return isPrice(id)
    ? `The price covers storing ${keys}, but not writing them`
    : `In this plan, ${id} counts ${keys}, but not the rest of your rows`;
}

/** The figure of the outbox that corresponds to one of the consumer. Its load and its price have no metric. */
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
  const figure = measureTables(plan, designOf(plan.assessment), [outboxTable])[counterpart];
  if (figure === undefined) return omission;
  const isLimited = counted.some((each) => each.startsWith('outbox.') && plan.figures.get(each)?.unit === figure.unit);
  const value = `${printEstimate(figure.value, figure.unit)}${figure.grows ? ' after one year' : ''}`;
  return isLimited ? undefined : `${omission}; to limit it, use ${figure.metrics.join(' + ')} (${value})`;
}

/** Duplicates are counted before any design removes them. */
export const dependsOnDesign = (id: string): boolean => isOfSelectedDesign(id) && id !== 'duplicates';

/**
 * Says what a figure covers, where its name alone would promise more.
 * @param counted the figures of all budgets of the plan
 */
export function describeScope(plan: Plan, id: string, counted: readonly string[]): readonly string[] {
  const basis = isHeadlineId(id) ? readResults(plan)[id]?.basis : undefined;
  return [
    measuresOwnKeys(plan, id) ? describeOwnKeys(plan, id) : basis && `In this plan, ${id} is counted ${basis}`,
    describeOutbox(plan, id, counted),
  ].filter((sentence) => sentence !== undefined);
}

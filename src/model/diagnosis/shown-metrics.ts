import { type Design, type DesignContext, listTables, usesWindow } from '../designs/design.ts';
import { allTables, hasDedupTable } from '../designs/index.ts';
import { listBaselines } from '../recommend/alternative.ts';
import type { DesignChoice } from '../recommend/choice.ts';
import { stores } from '../stores/index.ts';
import { statedInbox } from '../tables/inbox.ts';
import { isMetricOf } from '../tables/metric-ids.ts';
import { dedupTable } from '../tables/dedup-table.ts';

/** The groups of metrics that describe an inbox without carrying the name of its table. */
const inboxGroups: ReadonlySet<string> = new Set([
  'window',
  'escape',
  'refused',
  'memory',
  'cleanup',
  'comparison',
  'measured',
  'integerKey',
  ...stores.map(({ id }) => id),
]);

const isOfInbox = (id: string): boolean => inboxGroups.has(id.split('.')[0] ?? '') || id === 'outage.inboxGrowth';

/** Whether a metric describes the workload or one of these designs. */
function describesAny({ profile }: DesignContext, designs: readonly Design[], id: string): boolean {
  if (id.startsWith('design.')) return designs.some(({ key }) => id.startsWith(`design.${key}.`));
  const table = isOfInbox(id) ? statedInbox : allTables.findLast((each) => isMetricOf(each, id));
  if (table === statedInbox) return designs.some(usesWindow);
  // `listTables` is not enough here: a stream processor keeps the keys of its dedup table in a state store.
  if (table === dedupTable) return designs.some(hasDedupTable);
  return table === undefined || designs.some((design) => listTables(profile, design).includes(table));
}

/**
 * Creates a test of whether any of the given metrics is relevant to the summary. A metric is relevant if it describes
 * the workload, the selected or recommended design, or a design that the summary compares them with.
 */
export function createMetricTest(context: DesignContext, choice: DesignChoice): (ids: readonly string[]) => boolean {
  const own = [choice.selected, choice.recommended];
  const shown = [...own, ...listBaselines(context, own)];
  return (ids) => ids.some((id) => describesAny(context, shown, id));
}

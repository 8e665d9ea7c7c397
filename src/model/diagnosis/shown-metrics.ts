import { isCandidate } from '../designs/choices.ts';
import { type Design, type DesignContext, listTables, usesWindow } from '../designs/design.ts';
import { allDesigns, allTables, hasShortWindow } from '../designs/index.ts';
import { findAlternative, haveSameTables, listOwnTables } from '../recommend/alternative.ts';
import type { DesignChoice } from '../recommend/choice.ts';
import { judgeDesigns } from '../recommend/verdicts.ts';
import { stores } from '../stores/index.ts';
import { statedInbox } from '../tables/inbox.ts';
import { isMetricOf } from '../tables/metric-ids.ts';
import { shortTable } from '../tables/short-window.ts';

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
  // A stream processor keeps these keys without a table.
  if (table === shortTable) return designs.some(hasShortWindow);
  return table === undefined || designs.some((design) => listTables(profile, design).includes(table));
}

function listCompared(context: DesignContext, { selected, recommended }: DesignChoice): readonly Design[] {
  if (!haveSameTables(selected, recommended) || listOwnTables(recommended).length === 0) return [];
  const candidates = allDesigns.filter((design) => isCandidate(context, design));
  const alternative = findAlternative({ designs: judgeDesigns(context, candidates, recommended) }, recommended);
  return alternative === undefined ? [] : [alternative];
}

/** Returns whether any of some metrics concerns the answer: the workload, its designs, or the one that it compares. */
export function createMetricTest(context: DesignContext, choice: DesignChoice): (ids: readonly string[]) => boolean {
  let compared: readonly Design[] | undefined;
  return (ids) =>
    ids.some((id) => describesAny(context, [choice.selected, choice.recommended], id)) ||
    ids.some((id) => describesAny(context, (compared ??= listCompared(context, choice)), id));
}

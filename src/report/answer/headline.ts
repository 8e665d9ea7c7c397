import { designOf, type DesignVerdict, hasShortWindow, hasTable, type Plan } from '../../model/index.ts';
import { amountOf, type Text } from '../content.ts';
import { templateText } from '../template.ts';
import { isAssumed } from './workload.ts';

/** The other chosen values are in the headline, or have their own line. */
const scaleInputs: ReadonlySet<string> = new Set(['inbox.messagesPerTransaction', 'provision.shards']);

/** The batch size and the shards that the planner chose, each with its reason. */
export const describeScale = (plan: Plan): readonly Text[] =>
  plan.decisions
    .filter(({ input }) => scaleInputs.has(input))
    .map(({ text, reason }) => templateText(`${text} ${reason}`, plan));

/** The storage of a design, per partition where their count is unknown. */
export function describeSize(plan: Plan, { id, key, figures }: DesignVerdict): Text | undefined {
  const design = designOf({ key });
  const outbox = hasTable(design, 'outbox') ? amountOf(plan, 'outbox.bytes') : undefined;
  const hasKeys = hasShortWindow(design);
  const size = amountOf(plan, figures.bytes ?? '') ?? amountOf(plan, figures.rows ?? '');
  if (size === undefined || size.value === 0) return undefined;
  if (outbox !== undefined) return [size, ' (including the outbox)'];
  return id === 'stored-position' && !hasKeys && isAssumed(plan, 'source.partitions') ? [size, ' per partition'] : size;
}

import type { HorizonVerdict, Plan, WindowLimit } from '../../model/index.ts';
import { amountOf, type Cell, type TableColumn, type Section } from '../content.ts';
import { fillRounded, idsUnder, labelColumns, labelledRow, present, tableOf } from '../template.ts';

const columns: readonly TableColumn[] = [
  { head: 'cause', align: 'left' },
  { head: 'maximum delay', align: 'right' },
  { head: 'window', align: 'left' },
  { head: 'applied twice', align: 'right' },
];

/** How long the store remembers against how late a duplicate can arrive. */
export function windowSection(plan: Plan): Section | undefined {
  const blocks = present([
    tableOf(labelColumns, [
      plan.figures.has('window.requested')
        ? ['design', `${plan.windowDesign.name} (${plan.windowDesign.role})`]
        : undefined,
      ...['window.requested', 'window.effective'].map((id) => labelledRow(plan, id)),
      limitRow('limited by', plan.window, 'inbox.window'),
      requiredRow(plan),
      ...['window.coverage', 'window.escaping', ...lessUsual(plan)].map((id) => labelledRow(plan, id)),
      limitRow('broker window limited by', plan.brokerWindow, 'producer.brokerWindow'),
    ]),
    tableOf(
      columns,
      plan.horizons.map((horizon) => horizonRow(plan, horizon)),
    ),
  ]);
  if (blocks.length === 0) return undefined;
  return { title: 'Dedup window', blocks, tells: repeating(plan) };
}

const mainIds = ['window.requested', 'window.effective', 'window.required', 'window.coverage', 'window.escaping'];

/** What else bears on a window, and on what is remembered for it. */
function lessUsual(plan: Plan): string[] {
  const told = [...mainIds, ...repeating(plan)];
  return idsUnder(plan, 'window', 'memory', 'broker', 'keys', 'outage', 'refused', 'retention').filter(
    (id) => !told.includes(id),
  );
}

/** Figures that say something only where they differ from another one, or from a number. */
const sameAs: readonly (readonly [id: string, other: string | number])[] = [
  ['window.shortfall', 1],
  ['window.uncleaned', 'window.requested'],
  ['window.withoutExpiry', 'window.effective'],
  ['window.mean', 'window.effective'],
  ['memory.rows', 'inbox.rows'],
  ['memory.bytes', 'inbox.bytes'],
  ['memory.missedShare', 0],
  ['outage.recoveryTime', 'horizon.outage'],
  ['outage.redeliveryDelay', 'horizon.outage'],
  ['refused.replayMost', 0],
  ['refused.replayLeast', 0],
  ['retention.lostByOutage', 0],
];

function repeating({ figures, profile }: Plan): string[] {
  const valueOf = (id: string): number | undefined => figures.get(id)?.value;
  const ids = sameAs.flatMap(([id, other]) =>
    valueOf(id) === (typeof other === 'number' ? other : valueOf(other)) ? [id] : [],
  );
  const isAsGiven = valueOf('retention.effective') === profile.inputs.get('source.retention')?.value;
  return [
    ...ids,
    ...(isAsGiven ? ['retention.effective'] : []),
    ...(figures.has('outage.drainTime') ? [] : ['outage.recoveryTime']),
  ];
}

/** What ends a window, unless it is what the profile asks for. */
function limitRow(label: string, limit: WindowLimit | undefined, usual: string): Cell[] | undefined {
  return limit === undefined || limit.limitedBy === usual ? undefined : [label, limit.label];
}

const unbounded = 'unbounded';

function requiredRow(plan: Plan): Cell[] | undefined {
  const endless = plan.horizons.some(({ seconds }) => seconds === Infinity);
  return labelledRow(plan, 'window.required') ?? (endless ? ['required window', unbounded] : undefined);
}

/** A wait without end (a backlog that never drains) is no figure, and still the longest horizon of all. */
function horizonRow(plan: Plan, horizon: HorizonVerdict): Cell[] {
  const { label, figure, escapes, seconds } = horizon;
  const length = amountOf(plan, figure) ?? (seconds === Infinity ? unbounded : '–');
  return [label, length, verdictOf(plan, horizon), amountOf(plan, escapes) ?? '–'];
}

/** An assumption never ticks a window: the verdict names what it hangs on. */
function verdictOf(plan: Plan, { covered, assumed, unprotectedBy, proviso }: HorizonVerdict): string {
  if (unprotectedBy !== undefined) return fillRounded(`✗ not covered: ${unprotectedBy} is {${unprotectedBy}}`, plan);
  if (!covered) return '✗ not covered';
  if (proviso !== undefined) return `covered only if ${proviso}`;
  if (assumed === undefined) return '✓ covered';
  return fillRounded(`covered if ${assumed.map((path) => `${path} is {${path}}`).join(' and ')}`, plan);
}

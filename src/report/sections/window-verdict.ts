import {
  contextOf,
  type Design,
  findWindowDesign,
  designOf,
  findStatedLayout,
  hasDedupTable,
  type HorizonVerdict,
  partitionedTable,
  type Plan,
  reliesOnWindow,
} from '../../model/index.ts';
import { isDefault } from '../../model/inputs.ts';
import { type Amount, amountOf, type Inline, type Text } from '../content.ts';
import { markFor } from './findings.ts';
import { describeMargin, describeDedupTableWindow } from './dedup-table-window.ts';
import { fillRounded } from '../template.ts';

/** The dedup window of the selected design. */
export function describeWindow(plan: Plan): Text | undefined {
  if (usesInboxWindow(plan)) return describeInboxWindow(plan);
  return plan.dedupTableWindow && hasDedupTable(designOf(plan.selected))
    ? describeDedupTableWindow(plan, plan.dedupTableWindow)
    : undefined;
}

const windowDesignOf = ({ profile, selected, recommendation }: Plan): Design =>
  findWindowDesign({ selected: designOf(selected), recommended: designOf(recommendation) }, () => contextOf(profile));

/**
 * Whether `inbox.window` applies to the stated or recommended design. If it applies only to an alternative design, it
 * gets no verdict here, and a finding reports it if it is too short.
 */
export const usesInboxWindow = (plan: Plan): boolean => windowDesignOf(plan).key === plan.selected.key;

function describeInboxWindow(plan: Plan): readonly Inline[] | undefined {
  const window = describeLength(plan);
  if (window === undefined) return undefined;
  const scope =
    plan.review === undefined && usesInboxWindow(plan) ? '' : ` Applies to the ${windowDesignOf(plan).name}.`;
  const missed = plan.horizons.filter(({ covered }) => !covered);
  const [longest] = (missed.length > 0 ? missed : plan.horizons).toSorted((a, b) => b.seconds - a.seconds);
  if (longest === undefined) return [...window, ', not checked because no duplicate delay is set.', scope];
  return [...describeVerdict(plan, window, longest), '.', scope];
}

function describeLength(plan: Plan): readonly Inline[] | undefined {
  const requested = amountOf(plan, 'window.requested');
  const effective = amountOf(plan, 'window.effective') ?? requested;
  if (effective === undefined) return undefined;
  if (requested !== undefined && requested.value !== effective.value)
    return [effective, ' (', requested, ' requested)'];
  if (plan.profile.inputs.get('inbox.window')?.isMeasured === true) return [effective, ' (measured)'];
  const isChosen =
    isDefault(plan.profile, 'inbox.window') && effective.value === plan.profile.inputs.get('inbox.window')?.value;
  return isChosen ? [effective, ' (chosen)'] : [effective];
}

/**
 * How long the external API retains an idempotency key. Undefined if the design does not rely on that key, or
 * reconciles the calls that come after it has expired.
 */
function findProviderWindow(plan: Plan): Amount | undefined {
  const design = windowDesignOf(plan);
  const isReconciled = design.guarantee?.(plan.profile) === 'reconciled';
  return reliesOnWindow(design, 'keys.window') && !isReconciled ? amountOf(plan, 'keys.window') : undefined;
}

function describeVerdict(plan: Plan, window: readonly Inline[], horizon: HorizonVerdict): readonly Inline[] {
  const { label, figure, covered, assumed, proviso, unprotectedBy, escapes } = horizon;
  const length = amountOf(plan, figure);
  const required = amountOf(plan, 'window.required');
  const margin = length && required && required.value > length.value ? ['; ', required, ' required'] : [];
  const delay = [
    `the longest ${plan.unknownDelays.length === 0 ? 'duplicate' : 'known'} delay (${label}, `,
    length ?? 'unbounded',
    ...margin,
    ')',
  ];
  const stating = (path: string): string => fillRounded(`${path} is {${path}}`, plan);
  if (!covered) {
    // `escapes` counts the messages applied twice with the table layout in the profile. Omit it if the design is
    // time-partitioned instead, because that table rejects a message whose partition was dropped.
    const rejects =
      windowDesignOf(plan).tables.includes(partitionedTable) && findStatedLayout(plan.profile) !== partitionedTable;
    const twice = rejects ? undefined : amountOf(plan, escapes);
    return [
      ...markFor(plan, unprotectedBy ?? 'window.effective'),
      ...window,
      ' does not cover ',
      ...(unprotectedBy === undefined ? delay : [`${label}, because ${stating(unprotectedBy)}`]),
      ...(twice !== undefined && twice.value > 0 ? [': ', twice, ' applied twice'] : []),
    ];
  }
  // A verdict that rests on an assumption or lacks a delay says so, and gets no tick.
  const conditions = [
    ...(proviso === undefined ? [] : [proviso]),
    ...(assumed === undefined ? [] : [assumed.map(stating).join(' and ')]),
  ];
  const seconds = plan.figures.get('window.effective')?.value ?? 0;
  const provider = findProviderWindow(plan);
  // The window protects only external calls whose result was stored. If the API's idempotency key expires sooner,
  // report that instead of the window's margin.
  const spare =
    provider !== undefined && provider.value < seconds
      ? [". A call that stored no result relies on the provider's key, which lasts ", provider]
      : [` with ${describeMargin(seconds, horizon.seconds)}`];
  const unknown =
    plan.unknownDelays.length === 0
      ? []
      : [`. Unknown delays: ${plan.unknownDelays.map((each) => each.label).join(', ')}`];
  if (conditions.length > 0)
    return [
      ...window,
      ' covers ',
      ...delay,
      ' ',
      { strong: proviso === undefined ? 'assuming' : 'only if', tone: 'warning' },
      ` ${conditions.join(', and assuming ')}`,
      ...unknown,
    ];
  return [
    ...(unknown.length === 0 ? [{ strong: '✓ ', tone: 'good' } as const] : []),
    ...window,
    ' covers ',
    ...delay,
    ...spare,
    ...unknown,
  ];
}

import type { RuleId } from '../../generated/ids.ts';
import {
  headlineDeclarations,
  isHarmlessNote,
  isOfRule,
  keepsKeysForever,
  rowSizeBasis,
  type Gate,
  type Plan,
  readResults,
  type Uncertainty,
} from '../../model/index.ts';
import { isUserEntered } from '../../model/inputs.ts';
import { findLibrary } from '../../systems/libraries.ts';
import { printCount } from '../../units/index.ts';
import { joinWithCommas, type Text } from '../content.ts';
import { describeAcceptance, fillAccepted } from '../sections/accepted.ts';
import { isBroken } from '../sections/budgets.ts';
import { awaitsLibrary } from '../sections/library.ts';
import { listApplicableInputs, omitUndefined, templateText } from '../template.ts';
import { printHeadline } from '../headline.ts';
import type { Depth } from './form.ts';
import { labelLine, type LabelledLine } from './parts.ts';
import { listPercentileRows } from '../sections/ranges.ts';
import { nameFlagOrKey, shortenPaths } from '../../profile/input-names.ts';
import { describeIgnoredQueues } from '../sections/ignored-queues.ts';

/** Notes that answer what a user asks about their own table: its message key, widths, window and cleanup. */
const tableNotes: readonly RuleId[] = [
  'table.message-key',
  'table.assumed-width',
  'table.window-measured',
  'table.cleanup-keeps-up',
];

const quoteNotes = (plan: Plan, rules: readonly RuleId[]): readonly Text[] =>
  plan.findings
    .filter((finding) => finding.level === 'info' && isOfRule(finding, ...rules))
    .map(({ message }) => templateText(message, plan));

/** Explains why a risky setting that the user stated does no harm in this plan. */
function describeHarmless(plan: Plan): readonly Text[] {
  // A design that needs an idempotent producer already tells the user to enable it, so that note is left out.
  const enablesIdempotence = plan.selected.conditions.some(({ id }) => id === 'producer-is-idempotent');
  return plan.findings
    .filter(
      (finding) =>
        isHarmlessNote(finding, plan.profile) && !(enablesIdempotence && isOfRule(finding, 'producer.idempotence-off')),
    )
    .filter(({ inputs: [first = ''] = [] }) => isUserEntered(plan.profile.inputs.get(first)))
    .map(({ message }) => templateText(message, plan));
}

/**
 * Says that the row size is measured. If the table is at least 10% larger than a lean one (no extra columns or bloat),
 * gives both sizes.
 */
function describeRowSize(plan: Plan): Text {
  const [size, lean] = [plan.figures.get('inbox.bytes'), plan.figures.get('inbox.leanBytes')];
  if (size === undefined || lean === undefined || size.value < 1.1 * lean.value) return 'The row size is measured.';
  return templateText(
    'Sizes start from the {inbox.measured.bytes} of today. A lean inbox table would need {inbox.leanBytes} instead of {inbox.bytes}.',
    plan,
  );
}

/** Whether the row size was measured, and how many inputs were measured from event logs. */
function describeMeasured(stated: Plan, fixed: Plan): readonly Text[] {
  const { profile } = stated;
  const logs = listApplicableInputs(profile).flatMap(({ origin }) =>
    origin.kind === 'file' && origin.counted !== undefined ? [origin.counted] : [],
  );
  const count = printCount(logs.length, 'input');
  return omitUndefined([
    rowSizeBasis(profile) === 'measured' && !keepsKeysForever(profile) ? describeRowSize(fixed) : undefined,
    logs.length === 0 ? undefined : `${count} by ${[...new Set(logs)].join('; ')}.`,
  ]);
}

/** The "Budgets" line. It reports a pass only if all budgets passed, because failures are listed with the problems. */
function describeBudgets({ budgets }: Gate): readonly Text[] {
  if (budgets.length === 0 || budgets.some(isBroken)) return [];
  return [omitUndefined([`✓ ${budgets.length} passed`, ...new Set(budgets.map(({ note }) => note))]).join('. ')];
}

/** The summary shows the bill, so a budget on `cost` would seem to judge that. */
function describeAddedCost(plan: Plan, { budgets }: Gate): readonly Text[] {
  const { cost, bill } = readResults(plan);
  if (cost === undefined || !budgets.some(({ figures }) => figures.includes('cost'))) return [];
  const whole =
    bill === undefined ? [] : [' A budget on ', { code: 'bill' }, ' limits the whole ', printHeadline(bill), '.'];
  return [
    [{ code: 'cost' }, ' is the bill less the bill without dedup: ', printHeadline(cost), ' a month.', ...whole].flat(),
  ];
}

/**
 * For inputs given as ranges: the fraction of samples with the same recommendation, and the low and high percentiles of
 * the bill, duplicates and size.
 */
function describeRanges(plan: Plan, { designs }: Uncertainty): Text {
  const leading = (['bill', 'duplicates', 'size'] as const).map((id) => headlineDeclarations[id].label);
  const spreads = listPercentileRows(plan)
    .filter(([label]) => leading.includes(label))
    .map(([label, low = '', , high = '']): Text => [`${label} `, low, ' to ', high].flat());
  const { design, parts } = plan.recommendation;
  const share = designs.find((other) => other.design === design && other.parts.join() === parts.join())?.share ?? 0;
  return [
    'The same design is recommended in ',
    { value: share, unit: 'share', digits: 3 },
    ' of the samples',
    ...spreads.flatMap((spread) => ['; ', spread].flat()),
    '.',
  ];
}

/**
 * Suggests `--library` if the user gave a library's name as the database, or if their table looks like a library's. It
 * is left out if the summary already asks for the library (`awaitsLibrary`).
 */
export function suggestLibrary(plan: Plan): readonly Text[] {
  const { profile } = plan;
  const library = profile.likelyLibrary ?? findLibrary(profile.systems?.effect?.id);
  if (library === undefined || awaitsLibrary(plan) || profile.inputs.has('library')) return [];
  return [[`For the table of ${library.name}, use `, { code: `--library ${library.id}` }, '.']];
}

/** Lists the inputs that the plan did not use, grouped by reason. */
function describeIgnored({ unused, profile }: Plan): readonly Text[] {
  const groups = [...new Set(unused.map(({ reason }) => reason))].map((reason): Text => {
    const inputs = unused
      .filter((each) => each.reason === reason)
      .map(({ input }) => ({ code: nameFlagOrKey(input, profile) }));
    return [...joinWithCommas(inputs), ` (${shortenPaths(reason, profile)})`];
  });
  return groups.length === 0 ? [] : [[...joinWithCommas(groups), '.']];
}

/**
 * Warns about a size such as `1.024 B`, which means 1,024 bytes in some locales. Measured values are exempt, because a
 * mean can have such a fraction.
 */
const describeFractions = ({ profile }: Plan): readonly Text[] =>
  listApplicableInputs(profile).flatMap(({ path, written, origin }) => {
    const [, whole, rest] = /^([1-9]\d{0,2})\.(\d{3}) ?b(?:ytes?)?(?:\/row)?$/i.exec(written.trim()) ?? [];
    if (whole === undefined || (origin.kind !== 'flag' && (origin.kind !== 'file' || origin.measured))) return [];
    const advice = ` has a decimal point, so it is about ${Math.round(Number(`${whole}.${rest}`))} B. If you meant ${whole}${rest} B, remove the point.`;
    return [[{ code: nameFlagOrKey(path, profile) }, advice]];
  });

const describeAccepted = (plan: Plan): readonly Text[] =>
  fillAccepted(plan).map((entry) => [{ code: entry.rule }, ': ', describeAcceptance(entry)].flat());

/** The lines that only some profiles have: what was ignored, read, accepted or asked for. */
export function listNotes(stated: Plan, fixed: Plan, gate: Gate | undefined, depth: Depth): readonly LabelledLine[] {
  const hasTables = fixed.provisioning.designs.some(({ selected }) => selected);
  const detectsDuplicates = stated.profile.inputs.get('source.duplicateDetection')?.value === true;
  return omitUndefined([
    // The full report has these among its findings.
    labelLine('harmless', depth === 'full' ? [] : describeHarmless(stated)),
    labelLine('note', [
      ...describeFractions(stated),
      ...(detectsDuplicates ? quoteNotes(stated, ['broker.dedup-not-switched-on']) : []),
      ...(hasTables ? quoteNotes(stated, ['store.size-calculated']) : []),
    ]),
    labelLine('ignored', [...describeIgnoredQueues(stated.profile.ignoredQueues), ...describeIgnored(stated)]),
    labelLine('observed', quoteNotes(stated, ['observed.unexplained'])),
    labelLine('table', quoteNotes(stated, tableNotes)),
    labelLine('measured', describeMeasured(stated, fixed)),
    labelLine('ranges', stated.uncertainty ? [describeRanges(stated, stated.uncertainty)] : []),
    labelLine('accepted', describeAccepted(stated)),
    labelLine('budgets', gate ? [...describeBudgets(gate), ...describeAddedCost(stated, gate)] : []),
  ]);
}

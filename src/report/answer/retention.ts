// Writes the templates of a summary on how long dedup keys are kept.
import {
  type AssumedDelay,
  describeKeyPeriods,
  findAssumedDelay,
  findDelay,
  findKeyTable,
  hasGuessedWindow,
  hasDedupTable,
  hasTable,
  inputNumber,
  listCoveredDelays,
  missesOnlyTimeouts,
  nameBriefly,
  knowsOnlyTimeout,
  lacksKeyRetention,
  reliesOnWindow,
  replaysWithoutEnd,
  usesWindow,
  type Design,
  type Plan,
  writesAfterCall,
} from '../../model/index.ts';
import {
  findOwningLibrary,
  hasTrait,
  isFromPreset,
  isFromSystem,
  isOpen,
  isOmitted,
  isStated,
  isUserEntered,
  joinWords,
} from '../../model/inputs.ts';
import { printEstimate, SECONDS } from '../../units/index.ts';
import { amountOf } from '../content.ts';
import { hasRedrives } from './delay-limit.ts';

/** Templates: how long a design keeps its rows, if it has any, and then the limits that follow from that. */
type Retention = readonly (string | undefined)[];

/** How a dedup window compares with the longest duplicate delay. */
interface Coverage {
  readonly fit: 'short' | 'exact' | 'ample';
  /** If the window is short, a clause on how late a duplicate can come. Otherwise the name of the delay. */
  readonly delay: string;
  /** If the window is long enough: the shortest that would do, with its reason. */
  readonly least?: string;
}

const findLongest = (horizons: Plan['horizons']): Plan['horizons'][number] | undefined =>
  horizons.toSorted((one, other) => other.seconds - one.seconds)[0];

function findCoverage({ horizons, figures, profile }: Plan, window: number): Coverage | undefined {
  const longest = findLongest(horizons);
  if (longest === undefined || longest.seconds === 0) return undefined;
  const { id, label, figure, seconds, proviso } = longest;
  if (!figures.has(figure)) return { fit: 'short', delay: `${label} can come at any time` };
  if (missesOnlyTimeouts((metric) => figures.get<string>(metric)?.value, window))
    return {
      fit: 'ample',
      delay: `${label} after one timeout ({redelivery.oneTimeout}), but not a timeout of every delivery ({${figure}})`,
    };
  if (seconds > window) return { fit: 'short', delay: `${label} can come {${figure}} late` };
  const condition = id === 'redelivery' && proviso !== undefined ? ` only if ${proviso}` : '';
  const [before = 0, kept = 0] = ['before', 'kept'].map((name) => inputNumber(profile, `deadLetter.${name}`));
  if (id === 'deadLetter' && before > 0 && before + kept === seconds) {
    const [queue, dead] = [before, kept].map((time) => printEstimate(time, 's'));
    return { fit: 'ample', delay: `${queue} in the queue plus ${dead} as a dead letter` };
  }
  const retention = isFromSystem(profile, 'source.retention') ? inputNumber(profile, 'source.retention') : undefined;
  if (seconds === retention && isOpen(profile, findDelay(id)?.input ?? 'horizons.outage'))
    return { fit: 'ample', delay: `${label} within the assumed retention of {${figure}}` };
  if (seconds === window && condition === '') return { fit: 'exact', delay: label, least: `{${figure}}, for ${label}` };
  const length = findDelay(id)?.labelSaysWhen ? ` ({${figure}})` : ` up to {${figure}} late`;
  return {
    fit: 'ample',
    delay: label + length + condition,
    ...(condition === '' && { least: `{${figure}}, for ${label}` }),
  };
}

/** The clause on the longest delay that ends a sentence on the window. `link` introduces it if the two are equal. */
function appendCoverage(coverage: Coverage | undefined, link: 'because' | 'and'): string {
  if (coverage === undefined) return '';
  const { fit, delay } = coverage;
  return { short: `, but ${delay}`, exact: `, ${link} ${delay} can come that late`, ample: `, which covers ${delay}` }[
    fit
  ];
}

/** The reason for a window that no delay explains. */
function describeOrigin({ profile, corrected }: Plan): string {
  const input = 'inbox.window';
  if (corrected?.changes.some((each) => each.input === input)) return '';
  if (hasTrait(profile, 'source', 'answers-callers')) return ', the limit that you promise to callers (--window)';
  if (isOmitted(profile.inputs.get(input))) return ', by default';
  if (isStated(profile, input)) return isFromPreset(profile, input) ? ', as in the preset' : ', as you asked';
  return isOpen(profile, input)
    ? ', as a margin for late duplicates'
    : `, the default of ${findOwningLibrary(profile)?.name ?? 'this system'}`;
}

/** Explains why a stated redrive delay is safe with a dedup table, even if it is far longer than the window. */
export const describeRedrive = ({ dedupTableWindow, profile }: Plan, design: Design): string | undefined =>
  hasDedupTable(design) &&
  isUserEntered(profile.inputs.get('horizons.deadLetter')) &&
  dedupTableWindow?.delays.some(({ removedBy }) => removedBy === 'dead-letters')
    ? 'A dead letter keeps its key until it is redriven.'
    : undefined;

const keepResults = ({ profile }: Plan): string =>
  `Keep results for {window.effective}${writesAfterCall(profile) ? ': a later duplicate repeats the write' : ', so that a duplicate needs no call'}.`;

/**
 * Describes how long the provider of an external API retains idempotency keys. That period decides whether a repeated
 * call runs twice, however long the consumer keeps the results of its calls.
 */
function describeProviderWindow(plan: Plan, design: Design, window: number): Retention {
  const results = hasTable(design, 'call-results') ? keepResults(plan) : undefined;
  const coverage = findCoverage(plan, window);
  const isCovered = writesAfterCall(plan.profile) && (amountOf(plan, 'window.effective')?.value ?? 0) <= window;
  const later =
    coverage?.fit === 'short'
      ? results && 'A call that a crash interrupted has no stored result, so it can then run twice.'
      : isCovered || design.guarantee?.(plan.profile) === 'reconciled'
        ? undefined
        : 'Before you retry or redrive an older call, look it up at the provider.';
  return [results, `The provider retains a key for {keys.window}${appendCoverage(coverage, 'and')}.`, later];
}

/** For a provider whose key retention is not stated, says how long it must be: as long as the longest delay. */
function describeUnknownRetention(plan: Plan): string {
  const isKnown =
    plan.figures.has('window.required') && !knowsOnlyTimeout(plan.profile, (id) => plan.figures.get<string>(id)?.value);
  const needed = isKnown ? 'for {window.advised}' : 'until your last retry or redrive';
  return `After a crash before the result is stored, the provider must retain the key ${needed}. ${describeKeyPeriods(plan.profile)}`;
}

/** The clause that explains a window which covers an assumed delay. */
function explainAssumed({ profile }: Plan, { id, metric, seconds }: AssumedDelay, window: number): string {
  if (id === 'redelivery') return 'which covers retries for {horizon.redelivery} and leaves a week for a redrive';
  if (seconds < window) return `which covers ${findDelay(id)?.label} up to {${metric}} late`;
  if (id === 'replay')
    return `because a replay can go back by the ${isFromSystem(profile, 'source.retention') ? 'assumed ' : ''}retention of {source.retention} plus the life of a log segment`;
  const kept = inputNumber(profile, 'deadLetter.longestRetention');
  const before =
    inputNumber(profile, 'deadLetter.before') > 0
      ? '{source.retention} in the queue'
      : '{horizon.redelivery} of retries';
  return kept < seconds
    ? `which covers ${before} plus up to ${printEstimate(kept, 's')} as a dead letter`
    : 'the longest that a dead letter can be kept';
}

const operatorLimits: Readonly<Record<AssumedDelay['id'], string>> = {
  replay:
    'Replay by time, at most {window.effective} back, because a log segment can keep records for {assumed.replay}.',
  deadLetter:
    'A dead letter can be {assumed.deadLetter} old: check by hand before you redrive one past {window.effective}.',
  redelivery: 'Before you redrive an older message, check that it was not applied.',
};

/** Says where a window comes from. One that the user entered is also compared with the longest delay. */
function explainWindow(stated: Plan, coverage: Coverage | undefined): string {
  const origin = describeOrigin(stated);
  return isUserEntered(stated.profile.inputs.get('inbox.window')) && origin !== ''
    ? origin + (coverage?.least === undefined ? appendCoverage(coverage, 'and') : `; the least is ${coverage.least}`)
    : appendCoverage(coverage, 'because') || origin;
}

/** The sentence on a window that the known delays explain, or that is a guess. */
function describeKnownDelays(stated: Plan, fixed: Plan, window: number): string {
  const requested = amountOf(fixed, 'window.requested');
  const coverage = findCoverage(fixed, window);
  const isGuess = hasGuessedWindow(fixed);
  // Delays of less than a day do not explain a guessed window of days, so none of them is given as the reason.
  if (isGuess && fixed.horizons.every(({ seconds, proviso }) => seconds < SECONDS.day && proviso === undefined))
    return isOpen(fixed.profile, 'horizons.deadLetter') && hasRedrives(fixed)
      ? 'Keep ids for {window.effective}, a guess that leaves time to redrive failed messages.'
      : 'Keep ids for {window.effective}, a guess that leaves a margin for late duplicates.';
  const longest = findLongest(fixed.horizons);
  if (isGuess && longest && longest.seconds < window && longest.proviso === undefined)
    return `Keep ids for {window.effective}, a guess that covers ${longest.label} up to {${longest.figure}} late.`;
  return requested === undefined || requested.value === window
    ? `Keep ids for {window.effective}${explainWindow(stated, coverage)}.`
    : `Ids last {window.effective} instead of {window.requested} (${fixed.window?.label ?? 'a limit'})${appendCoverage(coverage, 'and')}.`;
}

/**
 * Says how long keys are kept and why. If the source can still have messages whose keys have expired, it also tells
 * operators how far back they may go.
 */
function describeWindow(stated: Plan, fixed: Plan, window: number): Retention {
  const known = describeKnownDelays(stated, fixed, window);
  if (replaysWithoutEnd(fixed.profile))
    return [known, 'Replay by time, at most {window.effective} back, because the log deletes nothing.'];
  const assumed = findAssumedDelay((id) => fixed.figures.get(id)?.value);
  const longest = findLongest(fixed.horizons);
  if (assumed === undefined || longest === undefined || longest.seconds > window) return [known];
  // Another sentence would drop a proviso, or the limit that shortens the window.
  const isPlain = longest.proviso === undefined && amountOf(fixed, 'window.requested')?.value === window;
  if (assumed.seconds > window) {
    const opening =
      isPlain && longest.id === assumed.id && longest.seconds === window
        ? `Keep ids for {window.effective}${describeOrigin(stated)}.`
        : known;
    return [opening, operatorLimits[assumed.id]];
  }
  return isPlain && longest.seconds <= assumed.seconds
    ? [
        `Keep ids for {window.effective}, ${isUserEntered(stated.profile.inputs.get('inbox.window')) && fixed === stated ? 'as you asked, ' : ''}${explainAssumed(fixed, assumed, window)}.`,
      ]
    : [known];
}

/** How long a design keeps its keys, and why. Empty if it keeps none. */
export function describeRetention(stated: Plan, fixed: Plan, design: Design): Retention {
  if (
    findKeyTable(design) &&
    fixed.figures.get(hasDedupTable(design) ? 'narrowCheck.window' : 'window.effective')?.grows
  )
    return ['As stated, ids are kept forever.'];
  if (hasDedupTable(design))
    return fixed.figures.has('narrowCheck.window') ? ['Keep ids for {narrowCheck.window}.'] : [];
  const provider = amountOf(fixed, 'keys.window');
  if (provider !== undefined && reliesOnWindow(design, 'keys.window'))
    return describeProviderWindow(fixed, design, provider.value);
  const window = amountOf(fixed, 'window.effective');
  if (window === undefined || !usesWindow(design)) return [];
  if (hasTable(design, 'call-results'))
    return [keepResults(fixed), lacksKeyRetention(fixed.profile) ? describeUnknownRetention(fixed) : undefined];
  return describeWindow(stated, fixed, window.value);
}

/** A template with the delays that the user stated and that a safe plan covers, other than the reason for its window. */
export function describeCovered(plan: Plan, design: Design): string | undefined {
  const { profile, horizons } = plan;
  const longest = findLongest(horizons);
  const named = hasDedupTable(design) ? 'upstream' : usesWindow(design) && longest?.id;
  const covered = listCoveredDelays(plan, design)
    .filter(({ id, input }) => id !== named && isUserEntered(profile.inputs.get(input)))
    .map((delay) => `${nameBriefly(delay)} ({${delay.input}})`);
  return covered.length === 0 ? undefined : `The design covers your ${joinWords(covered)}.`;
}

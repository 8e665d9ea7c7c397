// Says which delay sets the dedup window. The texts are templates.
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
  isQueue,
  lacksDeadLetters,
  lacksKeyRetention,
  reliesOnWindow,
  replaysWithoutEnd,
  usesWindow,
  type Design,
  type Plan,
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

/** How long keys are kept, and why. */
export interface WindowReason {
  readonly seconds: number;
  /** What follows the duration in a sentence, such as `, which covers a manual replay`. */
  readonly clause: string;
  /** The same as a sentence of its own, for a headline whose condition has another duration. */
  readonly sentence: string;
  /** The input of the delay that sets the window. */
  readonly input?: string | undefined;
}

export const hasRedrives = ({ profile }: Plan): boolean => isQueue(profile) && !lacksDeadLetters(profile);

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
    return seconds === window
      ? { fit: 'exact', delay: `${label} within the assumed retention` }
      : { fit: 'ample', delay: `${label} within the assumed retention of {${figure}}` };
  if (seconds === window && condition === '') return { fit: 'exact', delay: label, least: `{${figure}}, for ${label}` };
  const length = findDelay(id)?.labelSaysWhen ? ` ({${figure}})` : ` up to {${figure}} late`;
  return {
    fit: 'ample',
    delay: label + length + condition,
    ...(condition === '' && { least: `{${figure}}, for ${label}` }),
  };
}

/** The clause on the longest delay that ends a sentence on the window. */
function appendCoverage(coverage: Coverage | undefined): string {
  if (coverage === undefined) return '';
  const { fit, delay } = coverage;
  return { short: `, but ${delay}`, exact: `, the longest delay of ${delay}`, ample: `, which covers ${delay}` }[fit];
}

/** The reason for a window that no delay explains. */
function describeOrigin({ profile, corrected }: Plan): string {
  const input = 'inbox.window';
  if (corrected?.changes.some((each) => each.input === input)) return '';
  if (hasTrait(profile, 'source', 'answers-callers')) return ', the limit that you promise to callers';
  if (isOmitted(profile.inputs.get(input))) return ', the default window';
  if (isStated(profile, input)) return isFromPreset(profile, input) ? ", the preset's window" : ', your window';
  return isOpen(profile, input)
    ? ', a margin for late duplicates'
    : `, the default of ${findOwningLibrary(profile)?.name ?? 'this system'}`;
}

/** For a provider whose key retention is not stated, says how long it must be: as long as the longest delay. */
export function describeUnknownRetention(plan: Plan, design: Design): string | undefined {
  if (!hasTable(design, 'call-results') || !lacksKeyRetention(plan.profile)) return undefined;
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
    return `the furthest that a replay can go back, because a record can outlive the ${isFromSystem(profile, 'source.retention') ? 'assumed ' : ''}retention of {source.retention} by another ${printEstimate(seconds - inputNumber(profile, 'source.retention'), 's')}`;
  const kept = inputNumber(profile, 'deadLetter.longestRetention');
  const before =
    inputNumber(profile, 'deadLetter.before') > 0
      ? '{source.retention} in the queue'
      : '{horizon.redelivery} of retries';
  return kept < seconds
    ? `which covers ${before} plus up to ${printEstimate(kept, 's')} as a dead letter`
    : 'the longest that a dead letter can be kept';
}

/** Says where a window comes from. One that the user entered is also compared with the longest delay. */
function explainWindow(stated: Plan, coverage: Coverage | undefined): string {
  const origin = describeOrigin(stated);
  return isUserEntered(stated.profile.inputs.get('inbox.window')) && origin !== ''
    ? origin + (coverage?.least === undefined ? appendCoverage(coverage) : `; the least window is ${coverage.least}`)
    : appendCoverage(coverage) || origin;
}

/** The clause on a window that the known delays explain, or that is a guess. */
function describeKnownDelays(stated: Plan, fixed: Plan, window: number): string {
  const requested = amountOf(fixed, 'window.requested');
  const coverage = findCoverage(fixed, window);
  const isGuess = hasGuessedWindow(fixed);
  // Delays of less than a day do not explain a guessed window of days, so none of them is given as the reason.
  if (isGuess && fixed.horizons.every(({ seconds, proviso }) => seconds < SECONDS.day && proviso === undefined))
    return isOpen(fixed.profile, 'horizons.deadLetter') && hasRedrives(fixed)
      ? ', a guess that leaves time to redrive failed messages'
      : ', a guess that leaves a margin for late duplicates';
  const longest = findLongest(fixed.horizons);
  if (isGuess && longest && longest.seconds < window && longest.proviso === undefined)
    return `, a guess that covers ${longest.label} up to {${longest.figure}} late`;
  return requested === undefined || requested.value === window
    ? explainWindow(stated, coverage)
    : ` instead of {window.requested} (${fixed.window?.label ?? 'a limit'})${appendCoverage(coverage)}`;
}

/** The clause on the window of an inbox, and the delay that it names. */
function explainInbox(stated: Plan, fixed: Plan, window: number): readonly [clause: string, delay: string | undefined] {
  const assumed = replaysWithoutEnd(fixed.profile) ? undefined : findAssumedDelay((id) => fixed.figures.get(id)?.value);
  const longest = findLongest(fixed.horizons);
  const known = [
    describeKnownDelays(stated, fixed, window),
    hasGuessedWindow(fixed) ? undefined : longest?.id,
  ] as const;
  if (assumed === undefined || longest === undefined || longest.seconds > window) return known;
  // Another clause would drop a proviso, or the limit that shortens the window.
  if (longest.proviso !== undefined || amountOf(fixed, 'window.requested')?.value !== window) return known;
  if (assumed.seconds > window)
    return longest.id === assumed.id && longest.seconds === window ? [describeOrigin(stated), assumed.id] : known;
  return longest.seconds <= assumed.seconds ? [`, ${explainAssumed(fixed, assumed, window)}`, assumed.id] : known;
}

/** Without a resend delay, the window of a dedup table follows from retries and outages. */
function explainDedupTable({ profile, figures }: Plan): WindowReason | undefined {
  const [window, required, relay] = ['window', 'required', 'relayDelay'].map(
    (name) => figures.get(`narrowCheck.${name}`)?.value,
  );
  const hasResends = ['upstreamDelay', 'assumedDelay'].some((name) => inputNumber(profile, `narrowCheck.${name}`) > 0);
  if (window === undefined || hasResends || !isOpen(profile, 'inbox.shortWindow.length')) return undefined;
  const clause = `, which covers ${relay === required ? 'a relay outage' : 'retries and outages'} of {narrowCheck.required}`;
  return { seconds: window, clause, sentence: `Ids are kept for {narrowCheck.window}${clause}.` };
}

/** Undefined if the design keeps no keys, or keeps them forever. */
export function explainRetention(stated: Plan, fixed: Plan, design: Design): WindowReason | undefined {
  const window = fixed.figures.get(hasDedupTable(design) ? 'narrowCheck.window' : 'window.effective');
  if (findKeyTable(design) && window?.grows) return undefined;
  if (hasDedupTable(design)) return explainDedupTable(fixed);
  // The provider's retention decides whether a repeated call runs twice, however long the consumer keeps results.
  const provider = reliesOnWindow(design, 'keys.window') ? fixed.figures.get('keys.window')?.value : undefined;
  if (provider !== undefined)
    return {
      seconds: provider,
      clause: ', for which the provider retains a key',
      sentence: `The provider retains a key for {keys.window}${appendCoverage(findCoverage(fixed, provider))}.`,
    };
  if (window === undefined || !usesWindow(design) || hasTable(design, 'call-results')) return undefined;
  const [clause, delay] = explainInbox(stated, fixed, window.value);
  const sentence = `Ids are kept for {window.effective}${clause}.`;
  return { seconds: window.value, clause, sentence, input: delay && findDelay(delay)?.input };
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

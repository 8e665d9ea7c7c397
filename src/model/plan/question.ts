// Chooses the one question that a summary asks the user, such as "How late can a resend come?". Each `askFor` function
// plans again with a possible answer, so that the summary can say what would change. It returns undefined if its
// question does not apply.
import { SECONDS } from '../../units/index.ts';
import { chooseWindow } from '../capacity/covering-window.ts';
import { roundDuration } from '../capacity/usual-values.ts';
import { findDelay } from '../delivery/delays.ts';
import { isQueue } from '../delivery/deliveries.ts';
import { findLaterCall } from '../delivery/effects.ts';
import { lacksDeadLetters } from '../delivery/loss.ts';
import { findAssumedDelay } from '../delivery/oldest-messages.ts';
import { hasUnknownResends } from '../delivery/unknown-delays.ts';
import { nameChoice } from '../designs/choices.ts';
import {
  type Design,
  hasPartitionedInbox,
  hasTable,
  haveSameTables,
  usesWindow,
  listConsumerOutbox,
} from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import { insertsRow } from '../designs/unique-row.ts';
import { limitsResends } from '../designs/warehouse.ts';
import { contextOf, evaluateWith } from '../evaluation/evaluation.ts';
import { constants } from '../formula/constants.ts';
import { findOwningLibrary, flag, isOpen, applies } from '../inputs/profile.ts';
import { isInboxEnough } from '../recommend/alternative.ts';
import { findPlainInbox } from '../recommend/overhead.ts';
import { reconfigure } from '../recommend/decision.ts';
import { shortResendDelay } from '../recommend/thresholds.ts';
import type { Plan } from '../results/plan.ts';
import { dedupTableWindowPath } from '../tables/shared-window.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import { listMainLimits } from '../verdict/limits.ts';
import { type ComparedDesign, estimateRowBill, isPartitioned, needsEventTime } from './compared-design.ts';
import type { DesignComparison } from './comparison.ts';
import { isClearlyCheaper, type LoadMeasure } from './expense.ts';
import { listRivals } from './rival.ts';
import { findLeastDedupTableWindow } from './savings.ts';
import { type Suggestion, suggestValues } from './suggestion.ts';

/**
 * Something that the user knows and the profile does not say:
 * - provider-key: how long an external service retains an idempotency key.
 * - unique-key: whether the inserted rows already have a unique key on the event's id.
 * - cheaper-row: whether the service can change its design for a cheaper one.
 * - stable-event-time: whether a resend keeps its event time, which time partitions need.
 * - state-store: whether a job that publishes gets resends, which only a state store detects.
 * - resend-delay, replay, redrive: how late such a duplicate can arrive.
 */
export type OpenFact =
  | 'provider-key'
  | 'unique-key'
  | 'cheaper-row'
  | 'state-store'
  | 'resend-delay'
  | 'stable-event-time'
  | 'replay'
  | 'redrive';

/** A fact to ask about, the input values of one possible answer, and the outcome of planning with them. */
export interface Question extends Suggestion {
  readonly fact: OpenFact;
  /** The row of the comparison that it offers, if it offers one. */
  readonly row?: ComparedDesign;
  /** For a delay: a longer one, and the design that would be recommended for it, if that is another. */
  readonly otherwise?: { readonly seconds: number; readonly design: Design };
}

/** A question with what its answer does to the bill. */
export interface PricedQuestion extends Question {
  /** The monthly bills without and with the answer: at the profile's prices, or else at the AWS list prices. */
  readonly bills?: readonly [now: number, then: number];
  /** The answer saves so much that it should be asked before anyone builds the design. */
  readonly isUrgent: boolean;
}

interface Subject {
  /** The plan of the profile as stated, without fixes. */
  readonly stated: Plan;
  /** The design to build: the user's own (`isOwn`) if it is correct, and otherwise the recommended one. */
  readonly toBuild: ComparedDesign;
  /** The designs that could replace `toBuild`: first those that miss the fewest kinds of duplicates, then by cost. */
  readonly rivals: readonly ComparedDesign[];
  /** What designs are compared by, besides their size: the bill, the dedup cost, IOPS or writes. */
  readonly load: LoadMeasure;
}

/** Plans again with `values`. Undefined if that adds a problem, or if `isAsPromised` rejects the resulting design. */
function ask(
  { stated }: Subject,
  fact: OpenFact,
  values: Suggestion['values'],
  isAsPromised: (outcome: ComparedDesign) => boolean = () => true,
): Question | undefined {
  const trial = suggestValues(stated, values);
  return trial && isAsPromised(trial.outcome) ? { fact, ...trial } : undefined;
}

function askForProviderKey(subject: Subject): Question | undefined {
  const { profile } = subject.stated;
  const input = 'effect.idempotencyKeyWindow';
  if (!applies(profile, input) || profile.inputs.has(input)) return undefined;
  // The key has to outlast only the retries of the outbox, which fit into a day.
  if (findLaterCall(profile))
    return listConsumerOutbox(profile, subject.toBuild.design).length > 0
      ? ask(subject, 'provider-key', { [input]: SECONDS.day })
      : undefined;
  // Suggest the required window only if it is at least a day. A shorter one covers only timeouts, and not redrives.
  const required = subject.stated.figures.get('window.advised')?.value ?? 0;
  const values = { [input]: required >= SECONDS.day ? roundDuration(required) : constants.usualWindow.value };
  return ask(subject, 'provider-key', values, ({ design }) => design.id === 'external-idempotency-key');
}

function askForUniqueKey(subject: Subject): Question | undefined {
  const { toBuild, stated } = subject;
  if (toBuild.isOwn || toBuild.design.tables.length === 0 || !insertsRow(stated)) return undefined;
  return ask(subject, 'unique-key', { design: 'natural-idempotence' }, ({ design }) => design.hasUniqueRow === true);
}

/** The inputs that give a row of the comparison its figures. */
function listRowValues(
  { profile }: Plan,
  { design, figures, interval, misses, values }: ComparedDesign,
): Suggestion['values'] {
  // If the design misses a replay whose delay is only assumed, the answer also limits replays to the design's window.
  // Otherwise the assumption would rule that window out.
  const limitsReplay = isOpen(profile, 'horizons.replay') && misses.some(({ id }) => id === 'replay');
  return {
    design: nameChoice(design),
    ...(limitsReplay && { 'horizons.replay': figures.window?.value }),
    ...values,
    ...(interval !== undefined && interval !== SECONDS.day && { [intervalInput]: interval }),
    ...(hasDedupTable(design) && { [dedupTableWindowPath]: figures.window?.value }),
  };
}

const stableEventTime = { 'producer.stableEventTime': true };

/** Whether time partitions would be recommended, if only the profile said that a resend keeps its event time. */
const awaitsEventTime = ({ profile }: Plan): boolean =>
  flag(profile, 'producer.stableEventTime') === undefined &&
  hasPartitionedInbox(reconfigure(profile, stableEventTime).choice.recommended);

/** Offers the recommended design in place of the user's own, if it is clearly cheaper. */
function askForCheaperRow(subject: Subject): Question | undefined {
  const { stated, toBuild, rivals, load } = subject;
  // If the stated window of the dedup table is longer than needed, the summary's "Saving" line suggests a shorter one.
  if (hasDedupTable(toBuild.design) && findLeastDedupTableWindow(stated.profile, toBuild.design) !== undefined)
    return undefined;
  const row = rivals.find(({ isRecommended }) => isRecommended);
  if (row === undefined || !isClearlyCheaper(row, toBuild, load)) return undefined;
  if (toBuild.design === findPlainInbox(stated.profile) && isInboxEnough(contextOf(stated.profile), row.design))
    return undefined;
  // The plan of the other design would offer the user's unique key or partitions again.
  if (toBuild.design.hasUniqueRow || (needsEventTime(toBuild) && awaitsEventTime(stated))) return undefined;
  // Another input, such as a declared table, can keep the name from selecting this design.
  const question = ask(subject, 'cheaper-row', listRowValues(stated, row), ({ design }) =>
    haveSameTables(design, row.design),
  );
  return question && { ...question, row };
}

/** Asks whether a resend keeps its event time, if the planner would then recommend time partitions. */
function askForEventTime(subject: Subject): Question | undefined {
  const { stated, toBuild, rivals } = subject;
  const row = rivals.find((each) => isPartitioned(each) && needsEventTime(each));
  // Partitions that the user runs rest on the answer already.
  if (row === undefined || needsEventTime(toBuild) || !awaitsEventTime(stated)) return undefined;
  const values = toBuild.isOwn ? { ...stableEventTime, ...listRowValues(stated, row) } : stableEventTime;
  const question = ask(subject, 'stable-event-time', values, isPartitioned);
  return question && { ...question, row };
}

function tryLateResends({ stated, toBuild }: Subject): Pick<Question, 'otherwise'> {
  const seconds = constants.usualWindow.value;
  if (toBuild.isOwn || toBuild.reach.resends >= seconds) return {};
  const design = reconfigure(stated.profile, { 'producer.upstreamHorizon': seconds }).choice.recommended;
  return hasTable(design, 'keys') ? { otherwise: { seconds, design } } : {};
}

/**
 * Asks how late a resend can arrive, if the window rests on the assumed delay. It tries a delay that makes the design
 * cheaper: ten minutes for a dedup table, and one hour for a data warehouse that deduplicates with MERGE.
 */
function askForResendDelay(subject: Subject): Question | undefined {
  const { stated, toBuild } = subject;
  const { profile } = stated;
  if (!hasUnknownResends(profile)) return undefined;
  if (hasDedupTable(toBuild.design)) {
    if (!isOpen(profile, dedupTableWindowPath)) return undefined;
    const question = ask(subject, 'resend-delay', { 'producer.upstreamHorizon': shortResendDelay });
    return question && { ...question, ...tryLateResends(subject) };
  }
  if (toBuild.design.id === 'broker-transactions')
    return ask(
      subject,
      'state-store',
      { 'producer.upstreamHorizon': constants.assumedResendDelay.value },
      ({ design }) => hasDedupTable(design),
    );
  const context = contextOf(profile);
  if (!limitsResends(context) || toBuild.design.tables.length > 0 || !isOpen(profile, 'inbox.window')) return undefined;
  const answer = { 'producer.upstreamHorizon': SECONDS.hour };
  const window = chooseWindow(evaluateWith(profile, answer), [{ id: 'upstream', seconds: SECONDS.hour }]);
  return ask(subject, 'resend-delay', { ...answer, 'inbox.window': window });
}

/** Whether the inbox has the usual window or that of an assumed delay, and no stated delay exceeds a day. */
export const hasGuessedWindow = ({ profile, figures, horizons }: Plan): boolean =>
  isOpen(profile, 'inbox.window') &&
  [constants.usualWindow.value, findAssumedDelay((id) => figures.get(id)?.value)?.seconds ?? 0].includes(
    figures.get('window.effective')?.value ?? Number.NaN,
  ) &&
  horizons.every(
    ({ id, seconds }) => seconds <= SECONDS.day || isOpen(profile, findDelay(id)?.input ?? 'horizons.outage'),
  );

/**
 * Whether the design to build has an inbox window, and the summary says that it is safe only within a limit on `input`.
 */
const isLimitedBy = ({ toBuild: { plan, design } }: Subject, input: string): boolean =>
  usesWindow(design) && listMainLimits(plan, design.key).some(({ inputs }) => inputs.includes(input));

/**
 * Like `ask`, but only if the design keeps its tables. If the answer selected another design, that design's plan would
 * suggest the present one again.
 */
const askAboutWindow = (subject: Subject, fact: OpenFact, values: Suggestion['values']): Question | undefined =>
  ask(subject, fact, values, ({ design }) => haveSameTables(design, subject.toBuild.design));

/**
 * Asks whether a window of one day is enough on a log. Replays are assumed to go back as far as the log's retention,
 * but few do. If no long replay limits the design, asks about the resend delay instead.
 */
function askForReplay(subject: Subject): Question | undefined {
  const { stated } = subject;
  if (isQueue(stated.profile) || !hasGuessedWindow(stated)) return undefined;
  const replay = (stated.figures.get('assumed.replay') ?? stated.figures.get('horizon.replay'))?.value ?? 0;
  if (isLimitedBy(subject, 'horizons.replay') && replay > SECONDS.day)
    return askAboutWindow(subject, 'replay', { 'horizons.replay': SECONDS.day, 'inbox.window': SECONDS.day });
  const values = { 'producer.upstreamHorizon': SECONDS.day, 'inbox.window': SECONDS.day };
  return isLimitedBy(subject, 'producer.upstreamHorizon') ? askAboutWindow(subject, 'resend-delay', values) : undefined;
}

/**
 * Asks how late a dead letter can be redriven. A window below a day leaves no time for a redrive, so three days are
 * tried. For the default window, one day is tried if that is clearly cheaper or the window has
 * 14 d already, and otherwise 14 d.
 */
function askForRedrive(subject: Subject): Question | undefined {
  const { stated, toBuild, load } = subject;
  const input = 'horizons.deadLetter';
  if (!isQueue(stated.profile) || lacksDeadLetters(stated.profile) || !isLimitedBy(subject, input)) return undefined;
  if (toBuild.reach.replays < SECONDS.day) return askAboutWindow(subject, 'redrive', { [input]: 3 * SECONDS.day });
  if (!hasGuessedWindow(stated) || stated.corrected !== undefined) return undefined;
  const shorter = askAboutWindow(subject, 'redrive', { [input]: SECONDS.day, 'inbox.window': SECONDS.day });
  const longer = 2 * constants.usualWindow.value;
  if (toBuild.reach.replays >= longer || (shorter && isClearlyCheaper(shorter.outcome, toBuild, load))) return shorter;
  return askAboutWindow(subject, 'redrive', { [input]: longer }) ?? shorter;
}

/** The questions about a fact that the design rests on, in order of priority. */
const decisiveQuestions = [askForUniqueKey, askForResendDelay, askForProviderKey];

/** The questions whose answer can save. Without bills to compare, they too are in order of priority. */
const savingQuestions = [askForEventTime, askForCheaperRow, askForReplay, askForRedrive];

function chooseQuestion(subject: Subject): Question | undefined {
  for (const askFor of decisiveQuestions) {
    const question = askFor(subject);
    if (question !== undefined) return question;
  }
  const estimate = ({ outcome }: Question): number => estimateRowBill(outcome) ?? Infinity;
  return savingQuestions
    .flatMap((askFor) => askFor(subject) ?? [])
    .toSorted((one, other) => estimate(one) - estimate(other) || 0)[0];
}

/** A question is urgent if its answer saves more than this fraction of the bill, and this many USD per month. */
const highStakes = { fraction: 0.5, amount: 1000 };

/** Without `--cost`, the bills are given only if they decide: for time partitions, and for an urgent question. */
function priceQuestion(question: Question, toBuild: ComparedDesign): PricedQuestion {
  const now = estimateRowBill(toBuild);
  const isShown = toBuild.plan.cost !== undefined || question.fact === 'stable-event-time';
  const then =
    now !== undefined && (isShown || now > highStakes.amount) ? estimateRowBill(question.outcome) : undefined;
  if (now === undefined || then === undefined) return { ...question, isUrgent: false };
  const isUrgent = now - then > Math.max(highStakes.fraction * now, highStakes.amount);
  return { ...question, isUrgent, ...((isShown || isUrgent) && { bills: [now, then] }) };
}

/**
 * The fact that the design rests on, or else the one that saves most. If a library owns the inbox or the plan has a fix, only the window can still change,
 * so only the redrive question is tried.
 */
export function findQuestion(stated: Plan, comparison: DesignComparison): PricedQuestion | undefined {
  const { toBuild, load } = comparison;
  if (!stated.figures.has('traffic.perSecond') || toBuild?.design.key !== stated.selected.key) return undefined;
  const subject = { stated, toBuild, rivals: listRivals(comparison), load };
  const isOpenToAll = stated.corrected === undefined && findOwningLibrary(stated.profile) === undefined;
  const question = isOpenToAll ? chooseQuestion(subject) : askForRedrive(subject);
  return question && priceQuestion(question, toBuild);
}

import { SECONDS } from '../../units/index.ts';
import { chooseWindow } from '../capacity/covering-window.ts';
import { roundDuration } from '../capacity/usual-values.ts';
import { findDelay } from '../delivery/delays.ts';
import { isQueue } from '../delivery/deliveries.ts';
import { hasUnknownResends } from '../delivery/unknown-delays.ts';
import { nameChoice } from '../designs/choices.ts';
import { hasTable, haveSameTables, usesWindow } from '../designs/design.ts';
import { designOf, hasDedupTable } from '../designs/index.ts';
import { insertsRow } from '../designs/unique-row.ts';
import { limitsResends } from '../designs/warehouse.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { constants } from '../formula/constants.ts';
import { choice, findOwningLibrary, isOpen } from '../inputs/profile.ts';
import { findPlainInbox, isInboxEnough } from '../recommend/alternative.ts';
import { matters } from '../recommend/clear-saving.ts';
import { findLeastDedupTableWindow } from '../recommend/fitting-window.ts';
import type { Plan } from '../results/plan.ts';
import { dedupTableWindowPath } from '../tables/shared-window.ts';
import { listMainLimits } from '../verdict/limits.ts';
import { type ComparedDesign, isPartitioned, needsEventTime } from './compared-design.ts';
import type { DesignComparison } from './comparison.ts';
import { isCheaper, isClearlyCheaper, type LoadMeasure, readExpense } from './expense.ts';
import { listRivals } from './rival.ts';
import { type Trial, tryValues } from './trial.ts';

/** What a plan does not know, and its user does. */
export type OpenFact =
  | 'provider-key'
  | 'unique-key'
  | 'cheaper-row'
  | 'spare-space'
  | 'resend-delay'
  | 'new-event-time'
  | 'replay'
  | 'redrive';

/** An open fact, an answer to it, and the plan with that answer. */
export interface Question extends Trial {
  readonly fact: OpenFact;
  /** The row of the comparison that it offers, if it offers one. */
  readonly row?: ComparedDesign;
}

interface Subject {
  readonly stated: Plan;
  readonly advised: ComparedDesign;
  readonly rivals: readonly ComparedDesign[];
  readonly load: LoadMeasure;
}

/** @param isAsPromised whether the outcome is the one that the question is about */
function ask(
  { stated }: Subject,
  fact: OpenFact,
  values: Trial['values'],
  isAsPromised: (outcome: ComparedDesign) => boolean = () => true,
): Question | undefined {
  const trial = tryValues(stated, values);
  return trial && isAsPromised(trial.outcome) ? { fact, ...trial } : undefined;
}

function askForProviderKey(subject: Subject): Question | undefined {
  const { profile } = subject.stated;
  const input = 'effect.idempotencyKeyWindow';
  if (choice(profile, 'effect.kind') !== 'external-call' || profile.inputs.has(input)) return undefined;
  // A delay of minutes is only a timeout, and says nothing about redrives.
  const required = subject.stated.figures.get('window.required')?.value ?? 0;
  const values = { [input]: required >= SECONDS.day ? roundDuration(required) : constants.usualWindow.value };
  return ask(subject, 'provider-key', values, ({ design }) => design.id === 'external-idempotency-key');
}

function askForUniqueKey(subject: Subject): Question | undefined {
  const { advised, stated } = subject;
  if (advised.isOwn || advised.design.tables.length === 0 || !insertsRow(stated)) return undefined;
  return ask(subject, 'unique-key', { design: 'natural-idempotence' }, ({ design }) => design.hasUniqueRow === true);
}

function offerRow(subject: Subject, fact: OpenFact, row: ComparedDesign): Question | undefined {
  const { design, figures, misses } = row;
  // A replay that is only assumed must not rule out the window that the user asked for.
  const limitsReplay = isOpen(subject.stated.profile, 'horizons.replay') && misses.some(({ id }) => id === 'replay');
  const values = {
    design: nameChoice(design),
    ...(limitsReplay && { 'horizons.replay': figures.window?.value }),
    ...row.values,
    ...(hasDedupTable(design) && { [dedupTableWindowPath]: figures.window?.value }),
  };
  // Another input, such as a declared table, can keep the name from selecting this design.
  const question = ask(subject, fact, values, (outcome) => haveSameTables(outcome.design, design));
  return question && { ...question, row };
}

/** Whether this is a plain inbox so small that the space which another design saves is not worth its code. */
const isManageableInbox = ({ design, misses, plan: { profile, recommendation } }: ComparedDesign): boolean =>
  misses.length === 0 &&
  design === findPlainInbox(profile) &&
  isInboxEnough(contextOf(profile), designOf(recommendation));

function askForSimplerRow(subject: Subject): Question | undefined {
  const { advised, rivals } = subject;
  const row = advised.isOwn ? undefined : rivals.find(isManageableInbox);
  return row && offerRow(subject, 'spare-space', row);
}

/** The user's design yields only to a clearly cheaper one, so two designs never send the user to each other. */
function askForCheaperRow(subject: Subject): Question | undefined {
  const { advised, rivals, load } = subject;
  // The inbox would be asked about the shorter window that "Saving" offers for these offsets, which leads back.
  if (hasDedupTable(advised.design) && findLeastDedupTableWindow(subject.stated.profile) !== undefined)
    return undefined;
  const isWorthAsking = (row: ComparedDesign): boolean =>
    advised.isOwn || hasTable(advised.design, 'keys')
      ? isClearlyCheaper(row, advised, load) && !isManageableInbox(advised)
      : isCheaper(row, advised, load) &&
        (load === 'bill' || matters(readExpense(advised, load) - readExpense(row, load), load));
  const row = rivals.find(isWorthAsking);
  return row && offerRow(subject, 'cheaper-row', row);
}

/** A dedup table is tried with the delay that an inbox would catch, and a MERGE with a short one. */
function askForResendDelay(subject: Subject): Question | undefined {
  const { stated, advised, rivals } = subject;
  const { profile } = stated;
  if (!hasUnknownResends(profile)) return undefined;
  if (hasDedupTable(advised.design)) {
    const inbox = rivals.find(({ reach }) => reach.resends > advised.reach.resends && reach.resends < Infinity);
    const delay = inbox?.reach.resends ?? constants.usualWindow.value;
    // With stated offsets, that flag would set their window too.
    const window = advised.isOwn ? undefined : inbox?.values?.['inbox.window'];
    const values = { 'producer.upstreamHorizon': delay, ...(window && { 'inbox.window': window }) };
    const isGuess = isOpen(profile, dedupTableWindowPath) && delay > advised.reach.resends;
    return isGuess ? ask(subject, 'resend-delay', values) : undefined;
  }
  const context = contextOf(profile);
  if (!limitsResends(context) || advised.design.tables.length > 0 || !isOpen(profile, 'inbox.window')) return undefined;
  const window = chooseWindow(context, [{ id: 'upstream', seconds: SECONDS.hour }]);
  return ask(subject, 'resend-delay', { 'producer.upstreamHorizon': SECONDS.hour, 'inbox.window': window });
}

/** The answer states the fact and no design, so the next plan rules the partitions out. */
const askForNewEventTime = (subject: Subject): Question | undefined =>
  isPartitioned(subject.advised) && needsEventTime(subject.advised) && !subject.advised.isOwn
    ? ask(subject, 'new-event-time', { 'producer.stableEventTime': false }, ({ design }) => hasTable(design, 'keys'))
    : undefined;

/** Whether the window of an inbox is our usual one, which no stated delay requires. */
export const hasGuessedWindow = ({ profile, figures, horizons }: Plan): boolean =>
  isOpen(profile, 'inbox.window') &&
  figures.get('window.effective')?.value === constants.usualWindow.value &&
  horizons.every(
    ({ id, seconds }) => seconds <= SECONDS.day || isOpen(profile, findDelay(id)?.input ?? 'horizons.outage'),
  );

const isLimitedBy = ({ advised: { plan, design } }: Subject, input: string): boolean =>
  usesWindow(design) && listMainLimits(plan, design.key).some(({ inputs }) => inputs.includes(input));

/** Another design would be asked whether the present one is enough, which leads back. */
const askAboutWindow = (subject: Subject, fact: OpenFact, values: Trial['values']): Question | undefined =>
  ask(subject, fact, values, ({ design }) => haveSameTables(design, subject.advised.design));

/** The retention of a log stands in for its replays, and few go back that far. Without any, resends decide. */
function askForReplay(subject: Subject): Question | undefined {
  const { stated } = subject;
  if (isQueue(stated.profile) || !hasGuessedWindow(stated)) return undefined;
  if (isLimitedBy(subject, 'horizons.replay') && (stated.figures.get('horizon.replay')?.value ?? 0) > SECONDS.day)
    return askAboutWindow(subject, 'replay', { 'horizons.replay': SECONDS.day, 'inbox.window': SECONDS.day });
  const values = { 'producer.upstreamHorizon': SECONDS.day, 'inbox.window': SECONDS.day };
  return isLimitedBy(subject, 'producer.upstreamHorizon') ? askAboutWindow(subject, 'resend-delay', values) : undefined;
}

/** A guess is tried with a day if that saves much, and otherwise with twice its length. A window of hours allows no redrive. */
function askForRedrive(subject: Subject): Question | undefined {
  const { stated, advised, load } = subject;
  const input = 'horizons.deadLetter';
  if (!isQueue(stated.profile) || !isLimitedBy(subject, input)) return undefined;
  if (advised.reach.replays < SECONDS.day) return askAboutWindow(subject, 'redrive', { [input]: 3 * SECONDS.day });
  if (!hasGuessedWindow(stated) || stated.corrected !== undefined) return undefined;
  const shorter = askAboutWindow(subject, 'redrive', { [input]: SECONDS.day, 'inbox.window': SECONDS.day });
  if (shorter && isClearlyCheaper(shorter.outcome, advised, load)) return shorter;
  return askAboutWindow(subject, 'redrive', { [input]: 2 * constants.usualWindow.value }) ?? shorter;
}

/** A stronger guarantee comes first, then another design, and then another window. */
const rankedQuestions = [
  askForProviderKey,
  askForUniqueKey,
  askForSimplerRow,
  askForCheaperRow,
  askForResendDelay,
  askForNewEventTime,
  askForReplay,
  askForRedrive,
];

/** The open fact that changes the plan most. With a library or a fix, only the window is still open. */
export function findQuestion(stated: Plan, comparison: DesignComparison): Question | undefined {
  const { advised, load } = comparison;
  if (!stated.figures.has('traffic.perSecond') || advised?.design.key !== stated.assessment.key) return undefined;
  const subject = { stated, advised, rivals: listRivals(comparison), load };
  const isOpenToAll = stated.corrected === undefined && findOwningLibrary(stated.profile) === undefined;
  for (const askFor of isOpenToAll ? rankedQuestions : [askForRedrive]) {
    const question = askFor(subject);
    if (question !== undefined) return question;
  }
  return undefined;
}

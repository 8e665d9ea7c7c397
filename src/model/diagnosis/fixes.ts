import { printEstimate, printQuantity } from '../../units/index.ts';
import type { Change, Check, Choice } from '../capacity/check.ts';
import { countDuplicates, describeCure, listCures, toValues } from '../capacity/cure.ts';
import { listShortfalls } from '../capacity/feasibility.ts';
import { clears, describeSmallerValues } from '../capacity/remedies.ts';
import { publishesOnly } from '../delivery/relay.ts';
import type { Design } from '../designs/design.ts';
import { designOf, hasDedupTable } from '../designs/index.ts';
import { once } from '../evaluation/once.ts';
import { inputAt } from '../inputs/index.ts';
import { type Profile, quantity } from '../inputs/profile.ts';
import { describeSetting } from '../inputs/setting-names.ts';
import { reconfigure } from '../recommend/decision.ts';
import { chooseInterval } from '../recommend/time-partitions.ts';
import type { Correction, Cure } from '../results/cure.ts';
import { type Finding } from '../results/finding.ts';
import { type RuleContext } from '../rules/rule.ts';
import { type Judged } from '../rules/scope.ts';
import { proposeCleanup } from '../rules/uncleaned.ts';
import { followsWindow, dedupTableWindowPath } from '../tables/shared-window.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import { judgeContext, type Outcome, runRules, type Trial, tryChange } from './change.ts';

type Option = Cure['options'][number];

/** The values that remove a finding, and the advice that goes with them. */
export interface Fix {
  readonly fix: Cure;
  readonly advice: string;
}

const toCorrection = (input: string, value: number | string | boolean, text: string): Correction => ({
  input,
  value: typeof value === 'boolean' ? String(value) : value,
  text,
});

const toOption = (remedy: Change | Choice): Option =>
  Object.entries({ [remedy.input]: remedy.value, ...remedy.with }).map(([input, value]) =>
    toCorrection(input, value, `use ${remedy.text}`),
  );

/** Whether planning with these values removes the finding of a rule, or lowers its level. */
export type FixTest = (option: Option, rule: string) => boolean;

/**
 * Unlike a saving, a fix may expose the next problem, as a longer window needs more disk. `correctPlan` then adds the
 * fix for that, and lists what still fails.
 */
export function prepareFixTest(context: RuleContext, found: readonly Finding[]): FixTest {
  const judgeToday = once(() => judgeContext(context, found));
  // Several findings can have the same fix.
  const trials = new Map<string, Trial<Outcome>>();
  return (option, rule) => {
    const values = toValues(option);
    const key = JSON.stringify(values);
    const trial = trials.get(key) ?? tryChange(judgeToday(), values, runRules);
    trials.set(key, trial);
    return trial.removed.some(({ id }) => id === rule);
  };
}

/** Proposes hourly inbox partitions, if the planner would choose them and they alone make the check pass. */
function proposeInterval(context: RuleContext, design: Design, check: Check): readonly Change[] {
  const value = chooseInterval({ context, design });
  return value !== undefined && clears(context.profile, check, { [intervalInput]: value })
    ? [{ input: intervalInput, value, text: 'hourly partitions' }]
    : [];
}

/** A fix from the exceeded capacity check that causes this finding: the input changes that make the check pass. */
function findRemedy({ rule, message, concerns }: Judged, context: RuleContext, test: FixTest): Fix | undefined {
  const design = concerns === undefined ? context.choice().selected : designOf(concerns);
  const shortfall = listShortfalls(context, design).find(
    ({ check }) =>
      check.rule === rule || (check.table !== undefined && check.related?.some((id) => id === rule) === true),
  );
  if (shortfall === undefined) return undefined;
  const { changes, choices } = shortfall.findRemedies();
  const remedies = [...proposeInterval(context, design, shortfall.check), ...choices, ...changes].filter((remedy) =>
    test(toOption(remedy), rule),
  );
  if (remedies.length === 0) return undefined;
  const alternative = describeSmallerValues(context, shortfall.check);
  return {
    fix: { rules: [rule], cause: message, options: remedies.map(toOption) },
    advice: `Use ${remedies.map(({ text }) => text).join(', or ')}.${alternative === undefined ? '' : ` ${alternative}`}`,
  };
}

function describeValue(profile: Profile, input: string, value: number | string | boolean): string {
  const setting = typeof value === 'boolean' ? undefined : describeSetting(profile, input, value);
  if (setting !== undefined) return `set ${setting}`;
  const declaration = inputAt(input);
  const isQuantity = typeof value === 'number' && declaration?.kind === 'quantity';
  return `set ${input} to ${isQuantity ? printEstimate(value, declaration.unit) : String(value)}`;
}

/**
 * Adds the dedup table's current window to a proposed change of `inbox.store`. The dedup table takes its window from
 * `inbox.window` only in a separate store. After a move to the effect's database, the planner would otherwise choose a
 * different window.
 */
function keepWindow(finding: Judged, { profile }: RuleContext): Judged {
  const { proposed = {}, advice } = finding;
  const window = quantity(profile, dedupTableWindowPath);
  if (window === undefined || !followsWindow(profile) || !('inbox.store' in proposed)) return finding;
  const { context, choice } = reconfigure(profile, proposed);
  if (followsWindow(context.profile) || !hasDedupTable(choice.selected)) return finding;
  return {
    ...finding,
    proposed: { ...proposed, [dedupTableWindowPath]: window },
    advice: `${advice} To keep your window, set ${dedupTableWindowPath} to ${printQuantity(window, 's')}.`,
  };
}

/** A fix from the values that the rule proposes. */
function findProposal(
  { rule, proposed = {}, message, advice }: Judged,
  { profile }: RuleContext,
  test: FixTest,
): Fix | undefined {
  const option = Object.entries(proposed).map(([input, value]) =>
    toCorrection(input, value, describeValue(profile, input, value)),
  );
  if (option.length === 0 || profile.library?.fixed?.some((input) => input in proposed)) return undefined;
  if (!test(option, rule)) return undefined;
  const duplicates = countDuplicates(profile, option);
  return { fix: { rules: [rule], cause: message, options: [option], ...(duplicates && { duplicates }) }, advice };
}

/** A fix from a cleanup for an inbox or outbox that has none. */
function findCleanup(finding: Judged, context: RuleContext, test: FixTest): Fix | undefined {
  const isOfOutbox = finding.rule.startsWith('outbox.') || publishesOnly(context.profile);
  const cleanup = proposeCleanup(context, isOfOutbox ? 'outbox' : 'inbox');
  return cleanup && findProposal({ ...finding, proposed: cleanup.fix, advice: cleanup.advice }, context, test);
}

/** A fix from a correction of the settings that cause the duplicates. */
function findCure({ rule }: Judged, context: RuleContext, test: FixTest): Fix | undefined {
  const cure = listCures(context).find(({ rules }) => rules.includes(rule));
  const options = cure?.options.filter((option) => test(option, rule)) ?? [];
  if (cure === undefined || options.length === 0) return undefined;
  const fix = options.length === cure.options.length ? cure : { ...cure, options };
  return { fix, advice: describeCure(fix) };
}

/**
 * Finds input values that remove a finding. A cure is preferred, because more capacity for redeliveries, or a window
 * that covers them, would only hide their cause.
 */
export const findFix = (finding: Judged, context: RuleContext, test: FixTest): Fix | undefined =>
  findCure(finding, context, test) ??
  findProposal(keepWindow(finding, context), context, test) ??
  findCleanup(finding, context, test) ??
  findRemedy(finding, context, test);

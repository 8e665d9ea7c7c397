import { designOf, evaluateProfile, findKeyTable, type Plan, resolveName, statedInbox } from '../../model/index.ts';
import { inputAt, isExplicit } from '../../model/inputs.ts';
import { statesForever } from '../../profile/short-values.ts';
import { printEstimate } from '../../units/index.ts';
import { inputText } from '../template.ts';

/** Why an input has a value that nobody stated, or why the plan uses none. */
export type InputMark = 'chosen' | 'assumed' | 'estimated' | 'default' | 'missing' | 'unused';

/** An input as it appears in the input form of the HTML report, and in the list that replaces the form in print. */
export interface ShownInput {
  /** The value in the syntax of `--set`. Empty if the plan has no value for the input. */
  readonly text: string;
  readonly mark?: InputMark;
}

/** Maps each input that the plan can override to the metric with the value in effect. */
const metricsUsed: ReadonlyMap<string, string> = new Map([
  ['inbox.window', 'window.requested'],
  ['inbox.rowSize', 'table.bytesPerRow'],
  ['consumer.commitInterval', 'commit.interval'],
  ['consumer.commitEvery', 'commit.count'],
]);

/**
 * Inputs that describe what to build, not facts about the service. Their defaults are marked `default`, not `assumed`.
 */
const designSettings: ReadonlySet<string> = new Set([
  'inbox.window',
  'inbox.store',
  'inbox.retention.kind',
  'inbox.messagesPerTransaction',
]);

function readUsedValue(plan: Plan, path: string): number | string | boolean | undefined {
  const value = plan.profile.inputs.get(path)?.value;
  const metric = metricsUsed.get(path);
  // Return 0 as it is. A commit interval of 0 turns the timer off, but still applies: it commits after each fetch.
  if (metric === undefined || value === undefined || value === 0) return typeof value === 'object' ? undefined : value;
  const id = resolveName(findKeyTable(designOf(plan.selected)) ?? statedInbox, metric);
  // A plan leaves out the metrics that only repeat an input.
  const used = plan.figures.get(id)?.value ?? evaluateProfile(plan.profile).read(id);
  return Number.isFinite(used) ? used : undefined;
}

/**
 * The value that the plan uses for an input, as the user wrote it if it was stated.
 * @param isAssumed whether the summary lists the input as an assumption, as it does for the values of a preset
 */
export function showInput(plan: Plan, path: string, isAssumed = false): ShownInput {
  if (path === 'inbox.window' && statesForever(plan.profile)) return { text: 'forever' };
  const shown = describeValue(plan, path);
  return isAssumed && shown.mark !== 'missing' ? { ...shown, mark: 'assumed' } : shown;
}

function describeValue(plan: Plan, path: string): ShownInput {
  const input = plan.profile.inputs.get(path);
  if (typeof input?.value === 'object') return { text: inputText(input) };
  const decision = plan.decisions.find((each) => each.input === path);
  const value = decision?.value ?? readUsedValue(plan, path);
  if (value === undefined) {
    if (input !== undefined) return { text: '', mark: 'unused' };
    return plan.missing.some((each) => each.input === path) ? { text: '', mark: 'missing' } : { text: '' };
  }
  const isOwnValue = decision === undefined && value === input?.value;
  if (isOwnValue && isExplicit(plan.profile, path)) {
    const text = typeof value === 'number' ? input.written : (input.alias ?? inputText(input));
    return plan.unused.some((each) => each.input === path) ? { text, mark: 'unused' } : { text };
  }
  // `plan.decisions` stores a boolean as the string 'true' or 'false', so convert it back.
  const text = inputText(
    { path, value: inputAt(path)?.kind === 'switch' ? String(value) === 'true' : value },
    printEstimate,
  );
  if (!isOwnValue) return { text, mark: decision?.kind ?? 'estimated' };
  if (input.isMeasured === true) return { text, mark: 'estimated' };
  const isSetting = input.origin.kind === 'system' || designSettings.has(path);
  return { text, mark: isSetting ? 'default' : 'assumed' };
}

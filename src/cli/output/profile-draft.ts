import type { BudgetStatement } from '../../gate/budget.ts';
import type { Profile, ResolvedInput } from '../../model/inputs.ts';
import { createDocument, listPinnedLines, listStatedLines, type ProfileLine } from '../../report/plan/profile-files.ts';
import type { Pin } from '../../profile/pins.ts';
import { toSingleLine } from '../../report/text/wrap.ts';
import { describeAnswer } from '../commands/init/first-profile.ts';
import type { Inheritance } from './inheritance.ts';

/** What a saved profile consists of. */
export interface Draft {
  readonly profile: Profile;
  /** Values that the planner chose, such as the design. They are saved so that a later release cannot change them. */
  readonly pins: readonly Pin[];
  /** The budgets of the flags, and those of the profile that it does not inherit. */
  readonly budgets: readonly Partial<Omit<BudgetStatement, 'origin'>>[];
  /** The price file, relative to the saved profile. */
  readonly prices: string | undefined;
  readonly inheritance: Inheritance | undefined;
}

const heading = 'Written by dedup-planner plan. Inputs that are not set here remain defaults or assumptions.';

/** The profile that the HTML report offers for download, with budgets and comments. */
export function printDraft(
  { profile, pins, budgets, prices, inheritance }: Draft,
  notes: readonly string[] = [],
): string {
  const limits = budgets.map(({ expression, level, message, baseline, floor }) =>
    (level ?? message ?? baseline ?? floor) === undefined
      ? expression
      : { expression, level, message, baseline, floor },
  );
  const isOwn = ({ path }: ProfileLine): boolean => {
    const input = profile.inputs.get(path);
    return input !== undefined && path !== 'budgets' && inheritance?.includes(input.origin) !== true;
  };
  const lines = [
    ...listStatedLines(profile, prices, (input) => toSingleLine(describeInput(input))).filter(isOwn),
    ...listPinnedLines(pins),
    ...(limits.length > 0 || inheritance?.dropsBudgets === true ? [{ path: 'budgets', value: limits }] : []),
  ];
  const document = createDocument(profile, lines, inheritance?.heading);
  document.commentBefore = [heading, ...notes].map((line) => ` ${line}`).join('\n');
  return document.toString({ lineWidth: 0 });
}

function describeInput({ path, written, origin }: ResolvedInput): string {
  if (origin.kind !== 'setting') return describeAnswer(path, written);
  return `from ${origin.isDefault === true ? 'the default of ' : ''}${origin.setting}, ${origin.file}:${origin.line}`;
}

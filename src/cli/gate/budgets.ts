import {
  type Budget,
  BudgetParser,
  extractBudgetStatements,
  judgeWithFixes,
  limitsTotal,
  omitTotals,
} from '../../gate/index.ts';
import type { Gate, Plan } from '../../model/index.ts';
import type { Profile } from '../../model/inputs.ts';
import { profileSources, readProfile } from '../../files/profile-files.ts';
import type { OrderedArguments } from '../command.ts';
import { readInputFlags } from '../flags.ts';
import { InputError, type ProfileText } from '../../profile/index.ts';
import type { Io } from '../io.ts';
import { listUnseenEdits, needsReview } from '../../gate/setting-edits.ts';
import { describeUnseen } from '../../report/fleet/unseen.ts';
import { withRevision } from './revision/with-revision.ts';
import { openBaseline, renewCounterpart } from '../commands/check/baseline.ts';

/** The flags that name budgets and a baseline. */
export interface BudgetArguments {
  readonly budget?: readonly string[] | undefined;
  readonly budgets?: string | undefined;
  readonly baseline?: string | undefined;
}

/**
 * Reads `--budget` and `--budgets`.
 * @throws InputError listing every invalid budget.
 */
export function readBudgetArguments(
  budgetParser: BudgetParser,
  { budget = [], budgets: file }: BudgetArguments,
  io: Io,
): readonly Budget[] {
  const origin = { kind: 'flag', flag: '--budget' } as const;
  return budgetParser.parseStatements([
    ...budget.map((expression) => ({ expression, origin, place: '--budget' })),
    ...(file === undefined ? [] : extractBudgetStatements(readBudgetFile(file, io))),
  ]);
}

/** Reads the file like a profile, but replaces the hints in any error with hints about budget files. */
function readBudgetFile(file: string, io: Io): ProfileText {
  try {
    return readProfile(file, io.cwd, io.filesRead);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const hint = { expected: 'a budget file in YAML or JSON', example: '--budgets budgets.yaml' };
    throw new InputError(error.faults.map(({ suggestion: _preset, ...fault }) => ({ ...fault, ...hint })));
  }
}

/**
 * Reads the baseline, and the budgets from the flags and the profile. Returns a function that checks a plan against
 * both; the `gate` in its result has the outcome of each check.
 * @throws InputError if a budget or the baseline cannot be read.
 */
export async function prepareBudgetCheck(
  args: BudgetArguments & OrderedArguments & { readonly PROFILE?: string | undefined },
  io: Io,
  profile: Profile,
): Promise<(plan: Plan) => { readonly plan: Plan; readonly gate: Gate }> {
  const { PROFILE: file, baseline: operand } = args;
  const text = file === undefined || file === '-' ? undefined : readProfile(file, io.cwd, io.filesRead);
  const budgetParser = new BudgetParser();
  const budgets = [...readBudgetArguments(budgetParser, args, io), ...budgetParser.parseProfile(profile)];
  for (const { expression } of budgets.filter((each) => limitsTotal(each) && each.origin.kind === 'flag'))
    io.stderr.write(`Not checked: ${expression} (only the check command judges a total).\n`);
  const request = { operand, profiles: text === undefined ? [] : [text.name], flags: readInputFlags(args) };
  const counterpart = await withRevision(operand, '--baseline', io, async (revision) => {
    const { find, borrowed = [] } = await openBaseline(
      { ...request, revision },
      io,
      profileSources(io.cwd, io.filesRead),
    );
    const found = await find(text?.name);
    for (const each of borrowed)
      io.stderr.write(`Not compared: ${each} (git ignores it, so both sides use this version).\n`);
    return revision?.relabel(found) ?? found;
  });
  const baseline = renewCounterpart(counterpart, profile);
  if (baseline.kind === 'plan' && baseline.savedBy !== undefined && profile.evidence !== undefined)
    io.stderr.write('The route was not compared, because the baseline is a saved plan.\n');
  for (const edit of baseline.kind === 'plan' ? listUnseenEdits(baseline.profile, profile).filter(needsReview) : [])
    io.stderr.write(`Not judged: ${describeUnseen(edit).text}\n`);
  return (plan) => judgeWithFixes(plan, omitTotals(budgets), baseline);
}

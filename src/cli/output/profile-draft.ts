import { type Document, isMap, isScalar, type Pair, parseDocument } from 'yaml';
import type { BudgetStatement } from '../../gate/budget.ts';
import { listRecords, type Profile, type ResolvedInput } from '../../model/inputs.ts';
import { listProfileFiles } from '../../page/profile-files.ts';
import type { Pin } from '../../profile/pins.ts';
import { onOneLine } from '../../report/text/wrap.ts';
import { describeAnswer } from '../commands/init/first-profile.ts';

/** What a saved profile consists of. */
export interface Draft {
  readonly profile: Profile;
  readonly pins: readonly Pin[];
  /** Budgets in addition to those of the profile. */
  readonly budgets: readonly Omit<BudgetStatement, 'origin'>[];
  /** The price file, relative to the saved profile. */
  readonly prices: string | undefined;
}

const heading = 'Written by dedup-planner plan. Inputs that are not set here remain defaults or assumptions.';

/** The profile that the HTML report offers for download, with pins, budgets and comments. */
export function printDraft({ profile, pins, budgets, prices }: Draft, notes: readonly string[] = []): string {
  const document: Document = parseDocument(listProfileFiles(profile)[0]?.text ?? '');
  for (const input of profile.inputs.values()) {
    const node = document.getIn(input.path.split('.'), true);
    // An existing comment marks a measured value.
    if (isScalar(node)) node.comment ??= ` ${onOneLine(describeInput(input))}`;
  }
  for (const { path, value } of pins) {
    const comment = ' chosen by the planner; keep it equal to what you run';
    document.setIn(path.split('.'), Object.assign(document.createNode(value), { comment }));
  }
  if (prices !== undefined) document.setIn(['cost', 'prices'], prices);
  if (budgets.length > 0) {
    const added = budgets.map(({ expression, level, message, baseline, floor }) => ({
      expression,
      level,
      message,
      baseline,
      floor,
    }));
    document.set('budgets', [...added, ...listRecords(profile.inputs.get('budgets')?.value)]);
  }
  // The design belongs with the name, above the sections.
  if (isMap(document.contents)) document.contents.items.sort((one, other) => rank(one) - rank(other));
  document.commentBefore = [heading, ...notes].map((line) => ` ${line}`).join('\n');
  return document.toString({ lineWidth: 0 });
}

const rank = ({ value }: Pair): number => (isScalar(value) ? 0 : 1);

function describeInput({ path, written, origin }: ResolvedInput): string {
  if (origin.kind !== 'setting') return describeAnswer(path, written);
  return `from ${origin.isDefault === true ? 'the default of ' : ''}${origin.setting}, ${origin.file}:${origin.line}`;
}

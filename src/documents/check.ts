import * as v from 'valibot';
import { budgetChange, checkedProfile, fleetTotals, summaryFigures, totalBudget } from '../model/shapes.ts';
import { profileChanges } from './changes.ts';
import { budget, described, type DocumentOf, documentSchema, flag, ignoredQueues } from './document.ts';

const profile = v.object({
  ...checkedProfile.entries,
  budgets: v.array(v.object({ ...checkedProfile.entries.budgets.item.entries, text: budget.entries.text })),
  ignoredQueues,
});

const totals = v.object({
  ...fleetTotals.entries,
  summary: described(summaryFigures, 'The sums over all profiles and their shards. The window is null.'),
});

/** The JSON output of the `check` command, which plans many profiles at once. */
export const checkSchema = documentSchema(
  'check/v2',
  {
    title: 'Check results',
    description: 'Outside a summary, a value that does not apply is absent, never 0 or null.',
  },
  {
    totals,
    totalBudgets: v.exactOptional(
      described(
        v.array(v.object({ ...totalBudget.entries, text: budget.entries.text })),
        'The budgets on totals. One that is refused fails the run, even if every profile passes.',
      ),
    ),
    differs: v.exactOptional(
      described(
        flag,
        'With --baseline: whether a budget changed, or a profile is added, removed, renamed, newly invalid or changed, also behind a setting that is not read. Comments and formatting do not count.',
      ),
    ),
    changes: v.exactOptional(described(profileChanges, 'With --baseline: the profiles that differ from it.')),
    budgetChanges: v.exactOptional(
      described(v.array(budgetChange), 'With --baseline: the edited budgets of the profiles and of --budgets.'),
    ),
    profiles: v.array(profile),
  },
);

export type CheckDocument = DocumentOf<typeof checkSchema>;

import * as v from 'valibot';
import { fleetFigures } from '../model/inputs.ts';
import { faults, place, profileChanges } from './changes.ts';
import {
  acceptance,
  budget,
  count,
  described,
  type DocumentOf,
  documentSchema,
  flag,
  level,
  namedDesign,
  number,
  protection,
  replacedBudgets,
  ignoredQueues,
  text,
  texts,
} from './document.ts';
import { summary } from './summary.ts';

/** The metrics that are reported per profile and in the totals, by id. */
const figures = v.object({
  'duplicates.total': v.exactOptional(number),
  'inbox.rows': v.exactOptional(number),
  'inbox.bytes': v.exactOptional(number),
  'inbox.insertsPerSecond': v.exactOptional(number),
  'inbox.deletesPerSecond': v.exactOptional(number),
  'window.coverage': v.exactOptional(number),
  'cost.monthly': v.exactOptional(described(number, 'In totals, the sum over the profiles whose cost is known.')),
  'provision.dataBytes': v.exactOptional(described(number, 'The peak size of the selected design.')),
  'provision.writesPerSecond': v.exactOptional(number),
});

const units = v.object({
  'duplicates.total': v.literal(fleetFigures['duplicates.total']),
  'inbox.rows': v.literal(fleetFigures['inbox.rows']),
  'inbox.bytes': v.literal(fleetFigures['inbox.bytes']),
  'inbox.insertsPerSecond': v.literal(fleetFigures['inbox.insertsPerSecond']),
  'inbox.deletesPerSecond': v.literal(fleetFigures['inbox.deletesPerSecond']),
  'window.coverage': v.literal(fleetFigures['window.coverage']),
  'cost.monthly': v.exactOptional(v.literal(fleetFigures['cost.monthly'])),
  'provision.dataBytes': v.exactOptional(v.literal(fleetFigures['provision.dataBytes'])),
  'provision.writesPerSecond': v.exactOptional(v.literal(fleetFigures['provision.writesPerSecond'])),
});

/** The fields that findings and budget results share: their location in the profile, and whether they fail the run. */
const resultFields = { place: v.exactOptional(place), refused: described(flag, 'Whether this causes exit code 1.') };

const headlineCost = v.exactOptional(
  described(
    number,
    'cost.usageMonthly, or cost.monthly for a stated database instance or a store that holds only dedup keys. In totals, their sum.',
  ),
);

/** Totals over all profiles. `recommended` sums the storage and writes of their recommended designs. */
const totals = v.object({
  profiles: count,
  passing: count,
  statuses: v.object({ ok: count, warning: count, failure: count, error: count }),
  figures,
  headlineCost,
  recommended: v.object({ bytes: number, writesPerSecond: number }),
  findings: v.object({ info: count, warning: count, failure: count }),
  budgets: v.object({ met: count, broken: count, unknown: count, new: count }),
});

const profile = v.object({
  profile: described(text, 'The file, or preset:NAME.'),
  name: v.exactOptional(text),
  summary: v.exactOptional(summary),
  status: described(v.picklist(['ok', 'warning', 'failure', 'error']), 'error: it could not be planned.'),
  shards: v.exactOptional(
    described(count, 'If there are several. In the summary, disk, ram, vcpus and iops are per shard.'),
  ),
  passes: flag,
  safe: v.exactOptional(described(flag, 'As verdict.safe in its plan.')),
  figures,
  headlineCost,
  atLeast: v.exactOptional(
    described(
      v.array(v.picklist(Object.keys(units.entries))),
      'Metrics that are lower bounds because a duplicate rate is not set, or a table is never cleaned.',
    ),
  ),
  recommendation: v.exactOptional(
    v.object({
      ...namedDesign,
      rows: v.exactOptional(number),
      bytes: v.exactOptional(number),
      writesPerSecond: v.exactOptional(number),
    }),
  ),
  selected: v.exactOptional(
    described(v.object(namedDesign), "The user's own design if stated, otherwise the recommended one."),
  ),
  protection: v.exactOptional(protection),
  subject: v.exactOptional(
    v.pipe(v.string(), v.description('The file with #NAME, if its configuration has several queues or consumers.')),
  ),
  unpinned: v.exactOptional(
    described(
      texts,
      'Which of design, inbox.window, inbox.messagesPerTransaction and provision.shards the planner chose, because the profile does not set them.',
    ),
  ),
  accepted: v.exactOptional(v.array(v.object({ ...acceptance.entries, place: resultFields.place }))),
  findings: v.array(v.object({ rule: text, level, message: text, advice: v.exactOptional(text), ...resultFields })),
  budgets: v.array(v.object({ ...budget.entries, ...resultFields })),
  replacedBudgets,
  ignoredQueues,
  faults,
});

const budgetVersion = v.exactOptional(v.pick(budget, ['expression', 'level']));

/** An edited budget. `base` is its version in the baseline, and `head` its current version. */
const budgetChange = v.object({
  file: text,
  kind: described(
    v.picklist(['deleted', 'weakened', 'replaced', 'tightened', 'added', 'reworded']),
    'replaced: the two limits cannot be compared. reworded: only the message changed.',
  ),
  base: budgetVersion,
  head: budgetVersion,
});

/** The JSON output of the `check` command, which plans many profiles at once. */
export const checkSchema = documentSchema(
  'check/v1',
  {
    title: 'Check results',
    description:
      'The units field gives the unit of each metric. Outside a summary, a value that does not apply is absent, never 0 or null.',
  },
  {
    units,
    totals,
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

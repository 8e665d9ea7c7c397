import * as v from 'valibot';
import { changedFindings, changedInputs } from './diff.ts';
import {
  acceptance,
  count,
  described,
  type DocumentOf,
  documentSchema,
  flag,
  number,
  protection,
  text,
} from './document.ts';

const summary = v.object({
  design: v.exactOptional(described(text, 'The name of the selected design.')),
  bytes: v.exactOptional(described(number, 'provision.dataBytes')),
  monthlyCost: v.exactOptional(described(number, 'cost.monthly, in USD')),
  headlineCost: v.exactOptional(
    described(
      number,
      'cost.usageMonthly, or cost.monthly if both versions state a database instance or the store holds only dedup keys',
    ),
  ),
  protection: v.exactOptional(protection),
});

const unseenEdit = v.object({
  kind: described(
    v.picklist(['unread', 'hidden', 'removed-path']),
    'unread: the setting cannot be read. hidden: the profile states its input. removed-path: the key from no longer has the path in file.',
  ),
  setting: text,
  file: text,
  line: v.exactOptional(described(count, 'Absent if the line was deleted.')),
  input: v.exactOptional(text),
  base: v.exactOptional(described(text, 'The configured value of a hidden setting in the baseline.')),
  head: v.exactOptional(described(text, 'The same in the change.')),
});

export const profileChanges = v.array(
  v.object({
    profile: text,
    status: described(
      v.picklist(['added', 'changed', 'removed']),
      'A profile whose baseline is invalid counts as added.',
    ),
    renamedFrom: v.exactOptional(described(text, 'Its earlier path, if the file was renamed.')),
    findings: v.object({ came: changedFindings, went: changedFindings }),
    accepted: v.exactOptional(described(v.array(acceptance), 'The findings that the change accepts.')),
    inputs: changedInputs,
    unseen: v.exactOptional(
      described(v.array(unseenEdit), 'The edits to the configuration that the plans do not reflect.'),
    ),
    pricesChanged: described(flag, 'Whether the two sides use price files with different contents.'),
    base: v.exactOptional(summary),
    head: v.exactOptional(summary),
  }),
);

export const place = v.object({ file: text, line: v.exactOptional(count), column: v.exactOptional(count) });

export const faults = v.array(v.object({ at: text, message: text, place }));

/** What changed from one directory of profiles to another. */
export const changesSchema = documentSchema(
  'changes/v1',
  { title: 'A diff of two directories', description: 'A value that one side lacks is absent on that side.' },
  { base: text, head: text, changes: profileChanges, unchanged: count, faults },
);

export type ChangesDocument = DocumentOf<typeof changesSchema>;

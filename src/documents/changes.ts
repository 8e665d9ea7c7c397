import * as v from 'valibot';
import { acceptance, designName, fault, protection, summaryFigures, unseenEdit } from '../model/shapes.ts';
import { changedFindings, changedInputs } from './diff.ts';
import { count, described, type DocumentOf, documentSchema, flag, text } from './document.ts';

const summary = v.object({ design: designName, ...summaryFigures.entries, protection: v.exactOptional(protection) });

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
    needsMigration: v.exactOptional(described(flag, 'Present if the tables or their store change.')),
    base: v.exactOptional(summary),
    head: v.exactOptional(summary),
  }),
);

/** What changed from one directory of profiles to another. */
export const changesSchema = documentSchema(
  'changes/v2',
  { title: 'A diff of two directories', description: 'A figure that is unknown or does not apply is null.' },
  { base: text, head: text, changes: profileChanges, unchanged: count, faults: v.array(fault) },
);

export type ChangesDocument = DocumentOf<typeof changesSchema>;

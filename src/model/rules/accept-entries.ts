import type { Profile } from '../inputs/profile.ts';
import type { Acceptance } from '../results/finding.ts';
import { listRecords } from '../schema/declared-table.ts';

export const listAcceptEntries = (profile: Profile): readonly Pick<Acceptance, 'rule' | 'reason'>[] =>
  listRecords(profile.inputs.get('accept')?.value).map(({ rule = '', reason = '' }) => ({ rule, reason }));

export const accepts = (profile: Profile, rule: string): boolean =>
  listAcceptEntries(profile).some((entry) => entry.rule === rule);

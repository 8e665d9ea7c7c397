// Says what the check of a profile rests on. A pass from one setting must not look like a pass from ten.
import type { FleetRow } from '../../model/index.ts';
import { joinFirstWords } from '../../model/inputs.ts';
import { omitUndefined } from '../template.ts';
import { listNames, type ProfileRemark } from './groups.ts';
import type { Remark } from './remarks.ts';

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;

const withoutFiles = 'only the profile, which names no configuration files';

function describeScope({ gated }: FleetRow): string {
  if (gated === undefined) return `${withoutFiles}.`;
  const { source, consumer, deadLetters, environment, read, defaults, notRead } = gated;
  const subject = omitUndefined([
    source ?? 'no queue or topic',
    consumer ?? 'no consumer settings',
    deadLetters && `dead letters in ${deadLetters}`,
  ]);
  return `${omitUndefined([
    subject.join(', '),
    environment === undefined ? 'base environment' : `environment ${environment}`,
    `${count(read, 'setting')} read${defaults === 0 ? '' : `, ${count(defaults, 'default')} taken`}`,
    notRead.length === 0 ? undefined : `not read: ${joinFirstWords(notRead)}`,
  ]).join('; ')}.`;
}

export const remarkOnScope = (row: FleetRow): ProfileRemark => ({
  profile: row.subject ?? row.profile,
  key: row.gated,
  about: 'Gated',
  text: describeScope(row),
});

/** One remark for each profile with configuration files, and one for all the others. */
export function listScopes(rows: readonly FleetRow[]): readonly Remark[] {
  const bare = rows.filter(({ gated }) => gated === undefined);
  return [
    ...rows.flatMap((row) => (row.gated ? { about: row.subject ?? row.profile, text: describeScope(row) } : [])),
    ...bare
      .slice(0, 1)
      .map((row) => ({ about: listNames(bare.map(({ profile }) => profile)), text: describeScope(row) })),
  ];
}

import { noteRead } from '../../../files/profile-files.ts';
import type { Fault } from '../../../profile/index.ts';
import { findMembers, findServices, type FleetMember, type Service, type Services } from '../../gate/fleet-files.ts';
import type { Io } from '../../io.ts';
import type { Configuration } from '../../profile/settings-files.ts';

/** Something to check: a profile, what configuration files say, or both. */
export interface Subject extends Partial<Service> {
  readonly name: string;
  readonly member?: FleetMember;
}

/** @param outputs files that are no profiles, even if a directory or glob selects them */
export async function findSubjects(
  operands: readonly string[],
  from: readonly string[] | undefined,
  configuration: Configuration,
  outputs: readonly string[],
  io: Io,
): Promise<{ readonly subjects: readonly Subject[]; readonly faults: readonly Fault[] }> {
  const { profiles, services }: Services =
    from === undefined ? { profiles: operands, services: [] } : await findServices(operands, from, io, configuration);
  if (profiles.length === 0 && services.length > 0) return { subjects: services, faults: [] };
  const { members, faults } = findMembers(profiles, outputs, io);
  for (const { kind, name } of members) if (kind === 'file') noteRead(name, io.cwd, io.filesRead);
  const planned = members.map((member): Subject => ({ name: member.name, member }));
  return { subjects: [...planned, ...services], faults };
}

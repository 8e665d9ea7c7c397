import { recordFileRead } from '../../../files/profile-files.ts';
import type { Fault } from '../../../profile/index.ts';
import { findMembers, findServices, type FleetMember, type Service, type Services } from '../../gate/fleet-files.ts';
import type { Io } from '../../io.ts';
import type { Configuration } from '../../profile/settings-files.ts';

/** One item that `check` examines: a profile, or a service that is described only by configuration files. */
export interface Subject extends Partial<Service> {
  readonly name: string;
  /** Where the profile comes from. Absent for a service without a profile. */
  readonly member?: FleetMember;
}

/**
 * Expands the arguments of `check` into the profiles and services to check.
 * @param skippedFiles Files to skip even if a directory or glob matches them.
 */
export async function findSubjects(
  operands: readonly string[],
  from: readonly string[] | undefined,
  configuration: Configuration,
  skippedFiles: readonly string[],
  io: Io,
): Promise<{ readonly subjects: readonly Subject[]; readonly faults: readonly Fault[] }> {
  const { profiles, services }: Services =
    from === undefined ? { profiles: operands, services: [] } : await findServices(operands, from, io, configuration);
  if (profiles.length === 0 && services.length > 0) return { subjects: services, faults: [] };
  const { members, faults } = findMembers(profiles, skippedFiles, io);
  // Register each profile as an input file, so that no report overwrites it.
  for (const { kind, name } of members) if (kind === 'file') recordFileRead(name, io.cwd, io.filesRead);
  const profileSubjects = members.map((member): Subject => ({ name: member.name, member }));
  return { subjects: [...profileSubjects, ...services], faults };
}

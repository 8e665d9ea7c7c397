import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { expandOperand, findMatches } from '../../files/operands.ts';
import { type Fault, InputError, isProfile } from '../../profile/index.ts';
import type { SettingsVariant } from '../../tools/settings/index.ts';
import { displayName, readProfile } from '../../files/profile-files.ts';
import type { Io } from '../io.ts';
import { labelSource } from '../../tools/connections/database-url.ts';
import type { Configuration } from '../profile/settings-files.ts';

/** Something to plan: a profile in a file or on standard input, or a preset. */
export interface FleetMember {
  /** As reports name it. */
  readonly name: string;
  readonly kind: 'file' | 'preset' | 'standard input';
}

/** What the arguments named, and those of them that name nothing. */
export interface FleetMembers {
  readonly members: readonly FleetMember[];
  readonly faults: readonly Fault[];
}

const presetPrefix = 'preset:';
const glob = { ignore: ['**/node_modules/**', '**/.git/**'], followSymbolicLinks: false };
const directory = { ...glob, pattern: '**/*.{yaml,yml,json}' };

/** No fleet has more services: somebody named a disk. */
const mostProfiles = 50_000;

/**
 * The profiles that the arguments name, each once: files, folders (every YAML and JSON file below), globs, `preset:NAME`
 * and `-`; `!GLOB` leaves files out again. In the order of the arguments, the files of a folder or glob by name.
 * @param outputs Files that the run writes, which are no profiles even when they lie among them.
 * @throws InputError when no argument is given.
 */
export function findMembers(operands: readonly string[], outputs: readonly string[], io: Io): FleetMembers {
  const excluded = operands.filter(isExclusion).map((operand) => operand.slice(1));
  const included = operands.filter((operand) => !isExclusion(operand));
  if (included.length === 0) throw new InputError([noProfile]);
  const written = new Set(outputs.map((file) => resolve(io.cwd, file)));
  const members = new Map<string, FleetMember>();
  const faults: Fault[] = [];
  for (const operand of included) {
    const found = membersOf(operand, excluded, written, io.cwd);
    if (found.length === 0) faults.push(nothingNamed(operand));
    for (const member of found) if (!members.has(member.name)) members.set(member.name, member);
  }
  return { members: [...members.values()], faults };
}

const isExclusion = (operand: string): boolean => operand.startsWith('!');

function membersOf(
  operand: string,
  excluded: readonly string[],
  written: ReadonlySet<string>,
  cwd: string,
): FleetMember[] {
  const unwritten = ({ name }: FleetMember): boolean => !written.has(resolve(cwd, name));
  if (operand === '-') return [{ name: 'standard input', kind: 'standard input' }];
  if (operand.startsWith(presetPrefix)) return [{ name: operand, kind: 'preset' }];
  const found = expandOperand(operand, cwd, { directory, glob });
  if (found.kind === 'file') return [{ name: displayName(found.path, cwd), kind: 'file' }];
  return selectProfiles(found.root, found.paths, excluded, cwd).filter(unwritten);
}

/** `ddl --directory` often writes next to a profile. A file that cannot be read is reported when it is planned. */
function isAlertFile(path: string): boolean {
  try {
    return basename(path) === 'alerts.yaml' && readFileSync(path, 'utf8').startsWith('# dedup-planner checksum ');
  } catch {
    return false;
  }
}

function selectProfiles(
  folder: string,
  found: readonly string[],
  excluded: readonly string[],
  cwd: string,
): FleetMember[] {
  const left = new Set(excluded.length === 0 ? [] : findMatches(excluded, cwd, { dot: true, expandDirectories: true }));
  if (found.length > mostProfiles) {
    throw new InputError([
      {
        place: folder,
        message: `contains ${found.length.toLocaleString('en')} possible profiles`,
        expected: `at most ${mostProfiles.toLocaleString('en')}`,
        example: "dedup-planner check 'services/**/dedup-planner.yaml'",
      },
    ]);
  }
  return found
    .filter((path) => !left.has(path) && !isAlertFile(path))
    .map((path) => ({ name: displayName(path, cwd), kind: 'file' }));
}

const noProfile: Fault = {
  place: 'dedup-planner check',
  message: 'missing PROFILE argument',
  expected: 'files, directories, globs or preset:NAME',
  example: 'dedup-planner check services/',
};

function nothingNamed(operand: string): Fault {
  return {
    place: operand,
    message: 'no YAML or JSON files found',
    expected: 'a file, or a directory or glob with YAML or JSON files',
    example: "dedup-planner check services/ '!services/base.yaml'",
  };
}

/** A service that has no profile: what its configuration says, or what is wrong with that. */
export interface Service {
  readonly name: string;
  readonly variant?: SettingsVariant;
  readonly faults: readonly Fault[];
}

/** The operands of a check that name profiles, and the services that the others configure. */
export interface Services {
  readonly profiles: readonly string[];
  readonly services: readonly Service[];
}

/**
 * Sorts operands into profiles and configuration. Each operand without a profile is a service of its own, read together
 * with the files of `--from`; without operands these are the service.
 */
export async function findServices(
  operands: readonly string[],
  from: readonly string[],
  io: Io,
  configuration: Configuration,
): Promise<Services> {
  const profiles = operands.filter((operand) => namesProfiles(operand, io));
  const configured = operands.filter((operand) => !profiles.includes(operand));
  const services: Service[] = [];
  for (const operand of configured)
    services.push(...(await servicesOf([operand, ...from], labelSource(operand), configuration)));
  if (operands.length === 0) services.push(...(await servicesOf(from, from.map(labelSource).join(' '), configuration)));
  // An error in the flag is reported once, and not as that of each profile.
  if (profiles.length > 0) await configuration.read(from);
  return { profiles, services };
}

async function servicesOf(
  operands: readonly string[],
  name: string,
  configuration: Configuration,
): Promise<readonly Service[]> {
  try {
    return (await configuration.listVariants({}, operands)).map((variant) => ({
      name: variant.names.length === 0 ? name : `${name.replace(/#.*$/, '')}#${variant.names.join('+')}`,
      variant,
      faults: [],
    }));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return [{ name, faults: error.faults }];
  }
}

/** Whether there is a profile among the files that an operand names. */
function namesProfiles(operand: string, io: Io): boolean {
  if (operand === '-' || operand.startsWith('preset:') || operand.startsWith('!')) return true;
  return findMembers([operand], [], io).members.some(({ name }) => {
    try {
      return isProfile(readProfile(resolve(io.cwd, name), io.cwd));
    } catch (error) {
      if (error instanceof InputError) return false;
      throw error;
    }
  });
}

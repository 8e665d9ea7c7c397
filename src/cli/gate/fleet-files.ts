import { readFileSync } from 'node:fs';
import { basename, relative, resolve } from 'node:path';
import { decodeText } from '../../files/text.ts';
import { type Expansion, expandOperand, findMatches, isGlob, toTreePattern } from '../../files/operands.ts';
import { listAncestors, resolveLinks } from '../../files/repository.ts';
import { type Fault, InputError, isProfile } from '../../profile/index.ts';
import type { SettingsVariant } from '../../tools/settings/index.ts';
import { displayName, isUrl, readProfile } from '../../files/profile-files.ts';
import type { Io } from '../io.ts';
import { labelSource } from '../../tools/connections/database-url.ts';
import type { Configuration } from '../profile/settings-files.ts';
import { findLinks, isFollowed } from './skipped-paths.ts';

/** One profile in a fleet, which is the set of all profiles that one `check` or `diff` command covers. */
export interface FleetMember {
  /** The name that reports print: a file path, `preset:NAME` or "standard input". */
  readonly name: string;
  readonly kind: 'file' | 'preset' | 'standard input';
}

/** The profiles that the arguments select, and an error for each argument that matches nothing. */
export interface FleetMembers {
  readonly members: readonly FleetMember[];
  readonly faults: readonly Fault[];
}

const presetPrefix = 'preset:';
const globOptions = { ignore: ['**/node_modules/**', '**/.git/**'], followSymbolicLinks: false };
const directoryOptions = { ...globOptions, pattern: '**/*.{yaml,yml,json}', caseSensitiveMatch: false };

/** A directory or glob with more files than this is assumed to be a mistake, such as the root of a disk. */
const maxProfiles = 50_000;

/**
 * Expands the arguments into a list of distinct profiles. An argument is a file, a directory (every YAML and JSON file
 * below it), a glob, `preset:NAME` or `-`; `!GLOB` excludes files. The list is in argument order, and the files of one
 * directory or glob are sorted by name.
 * @param skippedFiles Files that are not profiles, such as the reports that the run writes and its budget file. They
 * are skipped even if a directory or glob matches them.
 * @throws InputError if there is no argument other than exclusions.
 */
export function findMembers(operands: readonly string[], skippedFiles: readonly string[], io: Io): FleetMembers {
  const exclusions = operands.filter(isExclusion).map((operand) => operand.slice(1));
  const inclusions = operands.filter((operand) => !isExclusion(operand));
  if (inclusions.length === 0) throw new InputError([missingProfileError]);
  const skippedPaths = new Set(skippedFiles.map((file) => resolve(io.cwd, file)));
  const members = new Map<string, FleetMember>();
  const faults: Fault[] = [];
  for (const operand of inclusions) {
    const found = expandToMembers(operand, exclusions, skippedPaths, io.cwd);
    if (found.length === 0) faults.push(describeNoMatch(operand));
    for (const member of found) if (!members.has(member.name)) members.set(member.name, member);
  }
  return { members: [...members.values()], faults };
}

const isExclusion = (operand: string): boolean => operand.startsWith('!');

function expandToMembers(
  operand: string,
  exclusions: readonly string[],
  skippedPaths: ReadonlySet<string>,
  cwd: string,
): FleetMember[] {
  const isNotOutput = ({ name }: FleetMember): boolean => !skippedPaths.has(resolve(cwd, name));
  if (operand === '-') return [{ name: 'standard input', kind: 'standard input' }];
  if (operand.startsWith(presetPrefix)) return [{ name: operand, kind: 'preset' }];
  // Reading it says how to pass a URL.
  if (isUrl(operand)) return [{ name: operand, kind: 'file' }];
  const found = expandOperand(operand, cwd, { directory: directoryOptions, glob: globOptions });
  if (found.kind === 'file') return [{ name: displayName(found.path, cwd), kind: 'file' }];
  const paths = [...found.paths, ...findLinkedProfiles(operand, found, cwd)].toSorted();
  return selectProfiles(found.root, paths, exclusions, cwd).filter(isNotOutput);
}

/** The links that a directory or glob selects, unless it also selects their files. */
function findLinkedProfiles(
  operand: string,
  { kind, root, paths }: Exclude<Expansion, { kind: 'file' }>,
  cwd: string,
): readonly string[] {
  const top =
    kind === 'glob'
      ? listAncestors(resolve(cwd, operand)).findLast((path) => !isGlob(relative(cwd, path) || '.'))
      : root;
  const links = findLinks(top ?? root);
  const followed = new Set(links.filter((link) => isFollowed(link, cwd)));
  if (followed.size === 0) return [];
  const others = links.filter((link) => !followed.has(link)).map(toTreePattern);
  const search = { followSymbolicLinks: true, ignore: [...globOptions.ignore, ...others] };
  const all = expandOperand(operand, cwd, { directory: { ...directoryOptions, ...search }, glob: search });
  const targets = new Set(paths.map(resolveLinks));
  return all.kind === 'file' ? [] : all.paths.filter((path) => followed.has(path) && !targets.has(resolveLinks(path)));
}

/**
 * Whether this is the `alerts.yaml` that `ddl --directory` generates, often next to a profile. An unreadable file
 * counts as a profile, so that the read error is reported when the profile is loaded.
 */
function isAlertFile(path: string): boolean {
  try {
    return basename(path) === 'alerts.yaml' && decodeText(readFileSync(path)).startsWith('# dedup-planner checksum ');
  } catch {
    return false;
  }
}

function selectProfiles(
  folder: string,
  found: readonly string[],
  exclusions: readonly string[],
  cwd: string,
): FleetMember[] {
  const excludedPaths = new Set(
    exclusions.length === 0 ? [] : findMatches(exclusions, cwd, { dot: true, expandDirectories: true }),
  );
  if (found.length > maxProfiles) {
    throw new InputError([
      {
        place: folder,
        message: `contains ${found.length.toLocaleString('en')} possible profiles`,
        expected: `at most ${maxProfiles.toLocaleString('en')}`,
        example: "dedup-planner check 'services/**/dedup-planner.yaml'",
      },
    ]);
  }
  return found
    .filter((path) => !excludedPaths.has(path) && !isAlertFile(path))
    .map((path) => ({ name: displayName(path, cwd), kind: 'file' }));
}

const missingProfileError: Fault = {
  place: 'dedup-planner check',
  message: 'missing PROFILE argument',
  expected: 'files, directories, globs or preset:NAME',
  example: 'dedup-planner check services/',
};

function describeNoMatch(operand: string): Fault {
  return {
    place: operand,
    message: 'no YAML or JSON files found',
    expected: 'a file, or a directory or glob with YAML or JSON files',
    example: "dedup-planner check services/ '!services/base.yaml'",
  };
}

/** A service that is described only by its configuration files, without a profile. */
export interface Service {
  readonly name: string;
  /** The settings of one queue or consumer in those files. Absent if the files could not be read; see `faults`. */
  readonly variant?: SettingsVariant;
  readonly faults: readonly Fault[];
}

/** The arguments of `check`, split into those that select profiles and the services read from the remaining ones. */
export interface Services {
  readonly profiles: readonly string[];
  readonly services: readonly Service[];
}

/**
 * Splits the arguments into profiles and service configuration. Each argument that contains no profile is read as one
 * service's configuration, together with the `--from` files. Without arguments, the `--from` files alone are read.
 */
export async function findServices(
  operands: readonly string[],
  from: readonly string[],
  io: Io,
  configuration: Configuration,
): Promise<Services> {
  const profiles = operands.filter((operand) => selectsProfiles(operand, io));
  const configurationPaths = operands.filter((operand) => !profiles.includes(operand));
  const services: Service[] = [];
  for (const operand of configurationPaths)
    services.push(...(await readServices([operand, ...from], labelSource(operand), configuration)));
  if (operands.length === 0)
    services.push(...(await readServices(from, from.map(labelSource).join(' '), configuration)));
  // Read `--from` up front, so that an error in it is reported once instead of once per profile.
  if (profiles.length > 0) await configuration.read(from);
  return { profiles, services };
}

/** Returns one service for each queue or consumer in the files. They are named `name#queue` if they have a name. */
async function readServices(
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
function selectsProfiles(operand: string, io: Io): boolean {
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

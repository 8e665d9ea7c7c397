import { relative, resolve } from 'node:path';
import { displayName, readProfile } from '../../../files/profile-files.ts';
import {
  compareVersions,
  buildErrorRow,
  judgeSnapshot,
  pairRenames,
  type UnpairedProfile,
} from '../../../gate/index.ts';
import type { DirectoryDiff, FleetFault, PlanSnapshot, ProfileChange } from '../../../model/index.ts';
import { FaultList } from '../../../profile/fault-list.ts';
import { InputError, isProfile, type ProfileText } from '../../../profile/index.ts';
import { fileProvenance } from '../../../profile/provenance.ts';
import { readYaml } from '../../../profile/yaml-tree.ts';
import { findMembers } from '../../gate/fleet-files.ts';
import type { Io } from '../../io.ts';

type Parse = (text: ProfileText) => Promise<PlanSnapshot>;

/** One file in the base or the head directory: its text, and its plan or error. Empty if the file does not exist. */
interface Side {
  readonly text?: ProfileText;
  readonly snapshot?: PlanSnapshot;
  readonly error?: InputError;
}

/**
 * Compares the profiles that have the same path in two directories. An invalid one does not hide the others.
 * @throws InputError if neither directory has a profile.
 */
export async function diffDirectories(
  base: string,
  head: string,
  parse: Readonly<Record<'base' | 'head', Parse>>,
  io: Io,
): Promise<DirectoryDiff> {
  const [before, after] = [listFiles(base, io), listFiles(head, io)];
  const changes: ProfileChange[] = [];
  const faults: FleetFault[] = [];
  let unchanged = 0;
  const { pairs: renames } = pairRenames(
    await listUnpaired(after, before, parse.head, io),
    await listUnpaired(before, after, parse.base, io),
  );
  const renamed = new Set(renames.values());
  for (const path of [...new Set([...before.keys(), ...after.keys()])].toSorted()) {
    if (renamed.has(path)) continue;
    const earlier = renames.get(path);
    const name = displayName(resolve(io.cwd, head, path), io.cwd);
    const [old, now] = [
      await readSide(before.get(earlier ?? path), parse.base, io),
      await readSide(after.get(path), parse.head, io),
    ];
    if (now.error !== undefined) {
      if (isBrokenByChange(old, now)) faults.push(...buildErrorRow(name, now.error.faults).faults);
      continue;
    }
    const change = compareVersions(
      name,
      old.snapshot,
      old.snapshot && now.snapshot ? judgeSnapshot(old.snapshot, now.snapshot) : now.snapshot,
      earlier && displayName(resolve(io.cwd, head, earlier), io.cwd),
    );
    if (change !== undefined) changes.push(change);
    else if (now.snapshot !== undefined) unchanged += 1;
  }
  if (changes.length + faults.length + unchanged > 0) return { base, head, changes, unchanged, faults };
  throw new InputError([
    {
      place: 'dedup-planner diff',
      message: `no valid profiles found in ${base} or ${head}`,
      expected: 'directories with profiles in YAML or JSON',
      example: 'dedup-planner diff origin/main services',
    },
  ]);
}

/** The names of the files in a directory, by their paths in it. */
function listFiles(directory: string, io: Io): ReadonlyMap<string, string> {
  const root = resolve(io.cwd, directory);
  return new Map(findMembers([root], [], io).members.map(({ name }) => [relative(root, resolve(io.cwd, name)), name]));
}

async function readSide(file: string | undefined, parse: Parse, io: Io): Promise<Side> {
  if (file === undefined) return {};
  let text: ProfileText | undefined;
  try {
    text = readProfile(file, io.cwd, io.filesRead);
    return { text, snapshot: await parse(text) };
  } catch (error) {
    if (error instanceof InputError) return { error, ...(text && { text }) };
    throw error;
  }
}

/**
 * Whether to report a file that is not a valid profile in the head directory. It is reported if it was valid in the
 * base, has become unreadable, or is new or edited and either looks like a profile or is invalid YAML. That leaves out
 * price files, other configuration, and unchanged fragments that profiles extend.
 */
function isBrokenByChange(old: Side, { text }: Side): boolean {
  if (old.snapshot !== undefined) return true;
  if (text === undefined) return old.error === undefined;
  if (text.text === old.text?.text) return false;
  return isProfile(text) || readYaml(text.text, fileProvenance(text.name), new FaultList()) === undefined;
}

/** The valid profiles that only one of two directories has. */
async function listUnpaired(
  own: ReturnType<typeof listFiles>,
  other: ReturnType<typeof listFiles>,
  parse: Parse,
  io: Io,
): Promise<readonly UnpairedProfile[]> {
  const unpaired: UnpairedProfile[] = [];
  for (const [path, file] of own) {
    const { snapshot, text } = await readSide(other.has(path) ? undefined : file, parse, io);
    if (snapshot && text) unpaired.push({ path, name: snapshot.profile.name, text: text.text });
  }
  return unpaired;
}

// Finds the settings that could be read from the configuration files of the baseline (`base`), but cannot be read after
// the change (`head`). An `UnreadTrace` names a setting or file that the configuration reader could not read.
import {
  applies,
  findConfigured,
  isDeployed,
  isOmitted,
  isUserEntered,
  isUnlimited,
  listRecords,
  type Profile,
  type ResolvedInput,
  type UnreadTrace,
} from '../model/inputs.ts';

/** A setting whose deployed value is no longer known. */
export interface LostSetting {
  /** The path of the input that the setting sets. Absent if a whole file or queue is lost. */
  readonly path?: string;
  /** The name and location of the setting, for a message. */
  readonly name: string;
  /** The baseline did not have this setting. It knew the input from another setting, or from a default. */
  readonly isNew?: true;
}

const isSameTrace = (one: UnreadTrace, other: UnreadTrace): boolean =>
  one.setting === other.setting && one.input === other.input && (!one.isFile || one.file === other.file);

/** The entries of a profile's `practices.unread` for one setting. */
export const listUnreadEntries = ({ inputs }: Profile, name: string): ReturnType<typeof listRecords> =>
  listRecords(inputs.get('practices.unread')?.value).filter(({ setting }) => setting === name);

/**
 * Whether the baseline could not read this setting either. A saved plan has no `evidence`, so only the names in its
 * `practices.unread` can be compared.
 */
const wasUnread = (trace: UnreadTrace, base: Profile): boolean =>
  base.evidence?.unread.some((other) => isSameTrace(trace, other)) ?? listUnreadEntries(base, trace.setting).length > 0;

export const listNewlyUnread = (base: Profile, head: Profile): readonly UnreadTrace[] =>
  (head.evidence?.unread ?? []).filter((trace) => !wasUnread(trace, base));

const locate = ({ setting, file, line }: Pick<UnreadTrace, 'setting' | 'file' | 'line'>): string =>
  `${setting} (${file}:${line})`;

const describeInput = ({ path, origin }: ResolvedInput): LostSetting => ({
  path,
  name:
    origin.kind === 'setting'
      ? `${origin.isDefault ? 'the default of ' : ''}${origin.setting} in ${origin.file}`
      : path,
});

/** The inputs read from a setting or a table definition, as opposed to those inferred from the type of a resource. */
const listRead = ({ inputs }: Profile): readonly ResolvedInput[] =>
  [...inputs.values()].filter(
    ({ path, origin, excerpts }) => origin.kind === 'setting' && (excerpts !== undefined || /\.table\./.test(path)),
  );

const findFile = ({ origin }: ResolvedInput): string => (origin.kind === 'setting' ? origin.file : '');

/**
 * Whether the baseline knew what is deployed. The default of a client's setting does not show that, because code or a
 * variable often sets it. The default of a queue or topic does, if the files declare it.
 */
function wasKnown({ inputs, evidence }: Profile, path: string, file: string): boolean {
  const input = inputs.get(path);
  if (input?.origin.kind !== 'system') return input !== undefined && isDeployed(input);
  return path.startsWith('source.') && evidence?.hasSource === true && evidence.files.has(file);
}

/** The settings that are in the files but cannot be resolved, where the baseline knew the deployed value. */
function listUnresolved(base: Profile, head: Profile, newlyUnread: readonly UnreadTrace[]): readonly LostSetting[] {
  const written = [...base.inputs.values()].filter((input) => !isOmitted(input));
  return newlyUnread.flatMap((trace) => {
    const { input: path, setting, file } = trace;
    if (path === undefined || isUserEntered(head.inputs.get(path))) return [];
    // Match by the name of the setting, because a value such as "no limit" sets a different input than a number.
    const hadSetting = written.some(
      ({ path: other, origin }) =>
        origin.kind === 'setting' &&
        origin.setting === setting &&
        (other === path || (origin.file === file && !findConfigured(head, other))),
    );
    if (hadSetting) return { path, name: locate(trace) };
    return wasKnown(base, path, file) ? { path, name: locate(trace), isNew: true } : [];
  });
}

/**
 * The settings that disappeared without evidently being deleted. A deleted setting just returns to its default. One
 * counts as lost instead if something else has become unreadable, or if nothing is left of its file or queue.
 */
function listMissing(base: Profile, head: Profile, newlyUnread: readonly UnreadTrace[]): readonly LostSetting[] {
  const read = listRead(base);
  const isGone = (file: string): boolean => base.evidence?.files.has(file) === true && !head.evidence?.files.has(file);
  const isRead = ({ path }: ResolvedInput): boolean => findConfigured(head, path) !== undefined;
  const lacksSource = base.evidence?.hasSource === true && head.evidence?.hasSource !== true;
  const isNarrowed = listRemovedPaths(base, head).length > 0;
  // The value came from an overriding file that the profile no longer lists, so now at most an older file sets it.
  const wasOverride = (input: ResolvedInput): boolean =>
    isNarrowed &&
    (input.excerpts ?? []).some(({ file }) => isGone(file)) &&
    (findConfigured(head, input.path)?.excerpts ?? []).every(({ file }) => base.evidence?.files.has(file));
  const isLost = (input: ResolvedInput): boolean => {
    if (wasOverride(input)) return true;
    // The plan still assumes the same default, now as that of the system.
    if (isOmitted(input) && head.inputs.get(input.path)?.value === input.value) return false;
    // A default in its place does not show that a setting was deleted, because it may have moved out of sight.
    const isWritten = isRead(input) && !isOmitted(findConfigured(head, input.path));
    if (!isWritten && !isOmitted(input) && newlyUnread.some((trace) => trace.input === undefined)) return true;
    if (isRead(input)) return false;
    const file = findFile(input);
    return (isGone(file) || lacksSource) && !read.some((other) => findFile(other) === file && isRead(other));
  };
  return read
    .filter(({ path }) => applies(head, path) && !isUserEntered(head.inputs.get(path)) && !isUnlimited(head, path))
    .filter(isLost)
    .toSorted((one, other) => Number(isOmitted(one)) - Number(isOmitted(other)))
    .map(describeInput);
}

/** Strips trailing slashes and the `#NAME` suffix, which selects one queue in the files. */
const stripQueueName = (path: string): string => path.replace(/#[^/]*$/, '').replace(/\/+$/, '');

/**
 * The configuration paths that the change removed from the profile's `from` list. Empty if the change also added a
 * path, as when a directory is renamed.
 */
export function listRemovedPaths(base: Profile, head: Profile): readonly string[] {
  const [before = [], after = []] = [base, head].map(({ evidence }) => evidence?.paths);
  const listOnly = (some: readonly string[], others: readonly string[]): readonly string[] =>
    some.filter((path) => stripQueueName(path) !== '' && !others.map(stripQueueName).includes(stripQueueName(path)));
  return listOnly(after, before).length > 0 ? [] : listOnly(before, after);
}

/** The Terraform module call that declares a queue: `queues` for `envs/prod/queues.billing`. */
const findCallName = (queue: string): string => queue.replaceAll(/^.*\/|\..*$/g, '');

/**
 * The queues that disappeared without evidently being deleted: their Terraform module call was not read in full, or
 * something else has become unreadable.
 */
function listMovedQueues(base: Profile, head: Profile, newlyUnread: readonly UnreadTrace[]): readonly LostSetting[] {
  const [before = [], after = []] = [base, head].map(({ evidence }) => evidence?.queues);
  const mayHaveMoved = before.length > after.length && newlyUnread.some(({ input }) => input === undefined);
  const isUnread = (call: string): boolean =>
    head.evidence?.incompleteCalls?.has(call) === true && !after.map(findCallName).includes(call);
  const remaining = new Set(after);
  return before
    .filter((name) => !remaining.has(name) && (mayHaveMoved || isUnread(findCallName(name))))
    .map((name) => ({ name: `the queue ${name}` }));
}

export function listLostSettings(base: Profile, head: Profile): readonly LostSetting[] {
  const newlyUnread = listNewlyUnread(base, head);
  const files = newlyUnread.filter(({ isFile, file }) => isFile && base.evidence?.files.has(file));
  // The error in a file explains why its settings are missing.
  if (files.length > 0) return files.map(({ file, line }) => ({ name: `${file}:${line}` }));
  const unresolved = listUnresolved(base, head, newlyUnread);
  const missing = listMissing(base, head, newlyUnread).filter(
    ({ path }) => !unresolved.some((each) => each.path === path),
  );
  const lost = [...unresolved, ...missing];
  return lost.length > 0 ? lost : listMovedQueues(base, head, newlyUnread);
}

// What the baseline read from configuration files, and the change cannot.
import {
  applies,
  findConfigured,
  isUserEntered,
  isUnlimited,
  listRecords,
  type Profile,
  type ResolvedInput,
  type UnreadTrace,
} from '../model/inputs.ts';

/** A setting whose deployed value is no longer known. */
export interface LostSetting {
  /** Its input. A whole file has none. */
  readonly path?: string;
  /** Its name and place. */
  readonly name: string;
}

const isSameTrace = (one: UnreadTrace, other: UnreadTrace): boolean =>
  one.setting === other.setting && one.input === other.input && (!one.isFile || one.file === other.file);

/** A saved plan has no traces, but its list of unread settings has their names. */
const wasUnread = (trace: UnreadTrace, { evidence, inputs }: Profile): boolean =>
  evidence === undefined
    ? listRecords(inputs.get('practices.unread')?.value).some(({ setting }) => setting === trace.setting)
    : evidence.unread.some((other) => isSameTrace(trace, other));

const locate = ({ setting, file, line }: Pick<UnreadTrace, 'setting' | 'file' | 'line'>): string =>
  `${setting} (${file}:${line})`;

const describeInput = ({ path, origin }: ResolvedInput): LostSetting => ({
  path,
  name: origin.kind === 'setting' ? `${origin.setting} in ${origin.file}` : path,
});

/** The values that settings gave, as opposed to what a reader inferred from the kind of a resource. */
const listRead = ({ inputs }: Profile): readonly ResolvedInput[] =>
  [...inputs.values()].filter(
    ({ path, origin, excerpts }) => origin.kind === 'setting' && (excerpts !== undefined || /\.table\./.test(path)),
  );

const findFile = ({ origin }: ResolvedInput): string => (origin.kind === 'setting' ? origin.file : '');

const isDefaulted = ({ origin }: ResolvedInput): boolean => origin.kind === 'setting' && origin.isDefault === true;

/** A setting that is still there, with a value that no file resolves. It was known if it was set, or left at its default. */
function listUnresolved(base: Profile, head: Profile, fresh: readonly UnreadTrace[]): readonly LostSetting[] {
  return fresh.flatMap((trace) => {
    const { input: path, setting, file } = trace;
    if (path === undefined) return [];
    const kind = base.inputs.get(path)?.origin.kind;
    // A value such as "no limit" sets another input than a number does.
    const hadSetting = [...base.inputs.values()].some(
      ({ path: other, origin }) =>
        origin.kind === 'setting' && origin.setting === setting && origin.file === file && !findConfigured(head, other),
    );
    const wasKnown = kind === 'setting' || hadSetting || (kind === 'system' && base.evidence?.files.has(file) === true);
    return wasKnown && !isUserEntered(head.inputs.get(path)) ? { path, name: locate(trace) } : [];
  });
}

/**
 * A value that is missing may have been deleted, and is then judged by its default. It was lost instead if something
 * new is unread, or if nothing is left of its file or queue.
 */
function listMissing(base: Profile, head: Profile, fresh: readonly UnreadTrace[]): readonly LostSetting[] {
  const read = listRead(base);
  const isGone = (file: string): boolean => base.evidence?.files.has(file) === true && !head.evidence?.files.has(file);
  const isRead = ({ path }: ResolvedInput): boolean => findConfigured(head, path) !== undefined;
  const lacksSource = base.evidence?.hasSource === true && head.evidence?.hasSource !== true;
  const isNarrowed = listRemovedPaths(base, head).length > 0;
  const wasOverride = (input: ResolvedInput): boolean =>
    isNarrowed &&
    (input.excerpts ?? []).some(({ file }) => isGone(file)) &&
    (findConfigured(head, input.path)?.excerpts ?? []).every(({ file }) => base.evidence?.files.has(file));
  const isLost = (input: ResolvedInput): boolean => {
    if (wasOverride(input)) return true;
    if (isRead(input)) return false;
    if (!isDefaulted(input) && fresh.some((trace) => trace.input === undefined)) return true;
    const file = findFile(input);
    return (isGone(file) || lacksSource) && !read.some((other) => findFile(other) === file && isRead(other));
  };
  return read
    .filter(({ path }) => applies(head, path) && !isUserEntered(head.inputs.get(path)) && !isUnlimited(head, path))
    .filter(isLost)
    .toSorted((one, other) => Number(isDefaulted(one)) - Number(isDefaulted(other)))
    .map(describeInput);
}

const withoutName = (path: string): string => path.replace(/#[^/]*$/, '').replace(/\/+$/, '');

/** The paths that the key `from` no longer has. None if it gained another one, as it does when a directory is renamed. */
export function listRemovedPaths(base: Profile, head: Profile): readonly string[] {
  const [before = [], after = []] = [base, head].map(({ evidence }) => evidence?.paths);
  const listOnly = (some: readonly string[], others: readonly string[]): readonly string[] =>
    some.filter((path) => withoutName(path) !== '' && !others.map(withoutName).includes(withoutName(path)));
  return listOnly(after, before).length > 0 ? [] : listOnly(before, after);
}

/** Of `envs/prod/queues.billing`, that is `queues`. */
const findCallName = (queue: string): string => queue.replaceAll(/^.*\/|\..*$/g, '');

/** A missing queue may have been deleted. It was lost instead if its module call or something new is unread. */
function listMovedQueues(base: Profile, head: Profile, fresh: readonly UnreadTrace[]): readonly LostSetting[] {
  const [before = [], after = []] = [base, head].map(({ evidence }) => evidence?.queues);
  const mayHaveMoved = before.length > after.length && fresh.some(({ input }) => input === undefined);
  const isUnread = (call: string): boolean =>
    head.evidence?.incompleteCalls?.has(call) === true && !after.map(findCallName).includes(call);
  const remaining = new Set(after);
  return before
    .filter((name) => !remaining.has(name) && (mayHaveMoved || isUnread(findCallName(name))))
    .map((name) => ({ name: `the queue ${name}` }));
}

export function listLostSettings(base: Profile, head: Profile): readonly LostSetting[] {
  const fresh = (head.evidence?.unread ?? []).filter((trace) => !wasUnread(trace, base));
  const files = fresh.filter(({ isFile, file }) => isFile && base.evidence?.files.has(file));
  // The error in a file explains why its settings are missing.
  if (files.length > 0) return files.map(({ file, line }) => ({ name: `${file}:${line}` }));
  const unresolved = listUnresolved(base, head, fresh);
  const missing = listMissing(base, head, fresh).filter(({ path }) => !unresolved.some((each) => each.path === path));
  const lost = [...unresolved, ...missing];
  return lost.length > 0 ? lost : listMovedQueues(base, head, fresh);
}

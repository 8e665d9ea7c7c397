import { isUtf8 } from 'node:buffer';
import { existsSync, realpathSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import { presetTrees } from '../generated/preset-trees.ts';
import { InputError, type ProfileSources, type ProfileText } from '../profile/index.ts';
import { looksLikeFile, standardInput } from '../profile/layers.ts';
import { TOO_LONG } from '../profile/yaml-tree.ts';
import { findClosestMatch } from '../units/index.ts';
import { readBoundedBytes, readBoundedStream, UnreadableFileError } from './bounded-bytes.ts';
import { describeSystemError } from './system-error.ts';
import { decodeText } from './text.ts';

/**
 * The size limit of a file, in characters. It is higher than the YAML parser's limit, because saved JSON plans are read
 * here too. The error message states only the parser's limit.
 */
const maxLength = 1024 * 1024;
/** UTF-16 needs two bytes for each character. */
const maxBytes = 2 * maxLength;

/** The reason why a file cannot be read, for an error message. Rethrows any error that is not about file access. */
export const describeReadError = (error: unknown): string =>
  error instanceof UnreadableFileError ? error.message : describeSystemError(error);

/** Builds the error for an unreadable profile. The error names the file but never quotes its contents. */
function createReadError(name: string, reason: string, line?: number, suggestion?: string): InputError {
  return new InputError([
    {
      place: line === undefined ? name : `${name}:${line}`,
      ...(line !== undefined && { position: { file: name, line } }),
      message: `cannot be read: ${reason}`,
      expected: 'a profile in YAML or JSON, or - for standard input',
      example: 'dedup-planner plan service.yaml',
      ...(suggestion !== undefined && { suggestion }),
    },
  ]);
}

/** @throws InputError if the text is too long, or has an invalid byte outside a comment. */
function decodeProfile(bytes: Uint8Array, name: string): string {
  const text = decodeText(bytes);
  if (bytes.length > maxBytes || text.length > maxLength) throw createReadError(name, `it ${TOO_LONG}`);
  const invalid = isUtf8(bytes) ? -1 : text.search(/^[^#\r\n]*\uFFFD/m);
  if (invalid >= 0) throw createReadError(name, 'it is not valid UTF-8', text.slice(0, invalid).split('\n').length);
  return text;
}

/**
 * Gives the profile loader access to the built-in presets and to local files. A relative path is resolved from the
 * directory of the profile that refers to it, or from `cwd` if that profile came from standard input.
 * @param filesRead Collects the real path of every file that is read.
 */
export function profileSources(cwd: string, filesRead?: Set<string>): ProfileSources {
  return {
    preset: (name) => presetTrees.get(name)?.(),
    presetNames,
    file: (path, from) =>
      readProfile(resolve(from === standardInput ? cwd : dirname(resolve(cwd, from)), path), cwd, filesRead),
  };
}

export const isUrl = (path: string): boolean => /^[a-z][\w+:]+:\/\//i.test(path);

/**
 * Reads a profile file. The returned name is relative to `cwd` if the file is inside that directory.
 * @param filesRead Collects the real path of the file.
 * @param presetPrefix How the calling command selects a preset, such as `--preset ` or `preset:`. It is used to suggest
 * a preset whose name resembles that of a missing file.
 * @throws InputError if the file is missing or cannot be read as text.
 */
export function readProfile(
  path: string,
  cwd: string,
  filesRead?: Set<string>,
  presetPrefix = '--preset ',
): ProfileText {
  if (isUrl(path)) {
    throw new InputError([{ place: 'PROFILE', message: 'is a URL. To read a database, use --from URL.' }]);
  }
  const absolutePath = resolve(cwd, path);
  const requestedName = displayName(absolutePath, cwd);
  try {
    const realPath = realpathSync(absolutePath);
    filesRead?.add(realPath);
    const text = decodeProfile(readBoundedBytes(absolutePath, maxBytes), requestedName);
    return { name: displayName(realPath, realpathSync(cwd)), text };
  } catch (error) {
    if (error instanceof InputError) throw error;
    const preset = existsSync(absolutePath) ? undefined : findClosestMatch(path, presetNames());
    throw createReadError(requestedName, describeReadError(error), undefined, preset && presetPrefix + preset);
  }
}

/** Adds the real path of a file to `filesRead`, if the file exists. The CLI never overwrites a file in that set. */
export function recordFileRead(path: string, cwd: string, filesRead: Set<string>): void {
  const absolutePath = resolve(cwd, path);
  if (existsSync(absolutePath)) filesRead.add(realpathSync(absolutePath));
}

/**
 * Reads a profile from standard input.
 * @throws InputError if it is too long or is not valid UTF-8.
 */
export async function readStandardInput(stream: AsyncIterable<Uint8Array>): Promise<ProfileText> {
  return { name: standardInput, text: decodeProfile(await readBoundedStream(stream, maxBytes), standardInput) };
}

/** Formats a path for messages: relative if it is inside `cwd`, and with forward slashes on every platform. */
export function displayName(path: string, cwd: string): string {
  const relativePath = relative(cwd, path);
  const isOutside =
    relativePath === '' || relativePath === '..' || relativePath.startsWith(`..${sep}`) || isAbsolute(relativePath);
  return (isOutside ? path : relativePath).split(sep).join('/');
}

/**
 * The path by which a profile refers to another file. The reader follows symbolic links, so both paths must be real.
 * @param file a name as `readProfile` returns it
 */
export function referToFile(file: string, profilePath: string, cwd: string): string {
  const path = relative(dirname(profilePath), resolve(realpathSync(cwd), file)).replaceAll(sep, '/');
  return looksLikeFile(path) ? path : `./${path}`;
}

/** The cache limit, chosen to exceed the number of shared files in a repository. Further files are read each time. */
const maxCachedFiles = 200;

/**
 * Like `profileSources`, but caches the files that profiles refer to. When a command reads thousands of profiles, most
 * of them extend the same few base files.
 */
export function createCachedSources(cwd: string, filesRead?: Set<string>): ProfileSources {
  const sources = profileSources(cwd, filesRead);
  const texts = new Map<string, ProfileText>();
  return {
    ...sources,
    file: (path, from) => {
      const key = JSON.stringify([path, from.slice(0, from.lastIndexOf('/') + 1)]);
      const text = texts.get(key) ?? sources.file(path, from);
      if (texts.size < maxCachedFiles) texts.set(key, text);
      return text;
    },
  };
}

/** The names of the built-in presets, sorted. */
export const presetNames = (): readonly string[] => [...presetTrees.keys()];

import { isUtf8 } from 'node:buffer';
import { existsSync, realpathSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import { presetTrees } from '../generated/preset-trees.ts';
import { InputError, type ProfileSources, type ProfileText } from '../profile/index.ts';
import { TOO_LONG } from '../profile/yaml-tree.ts';
import { findClosestMatch } from '../units/index.ts';
import { readBoundedBytes, UnreadableFileError } from './bounded-bytes.ts';
import { describeSystemError } from './system-error.ts';
import { detectBomEncoding, decodeUnicode } from './unicode.ts';

/**
 * The size limit of a file. It is higher than the YAML parser's limit, because saved JSON plans are read here too. The
 * error message states only the parser's limit.
 */
const maxBytes = 1024 * 1024;
const tooLongReason = `it ${TOO_LONG}`;
const notUtf8Reason = 'it is not valid UTF-8';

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

/**
 * Reads a file or a pipe as text. `name` is how error messages refer to it.
 * @throws InputError if it is too long, or is neither UTF-8 nor UTF-16.
 * @throws UnreadableFileError for a directory, a device or a pipe that times out.
 */
function readText(path: string, name: string): string {
  // Allow twice the limit, because UTF-16 needs two bytes for each ASCII character.
  const bytes = readBoundedBytes(path, 2 * maxBytes);
  if (bytes.length > (detectBomEncoding(bytes) === 'utf-8' ? 1 : 2) * maxBytes)
    throw createReadError(name, tooLongReason);
  const text = decodeUnicode(bytes);
  if (text !== undefined) return text;
  // Find the first line that is not valid UTF-8, to report its number. Byte 10 is the line feed.
  let start = 0;
  for (let line = 1; ; line++) {
    const end = bytes.indexOf(10, start);
    if (end < 0 || !isUtf8(bytes.subarray(start, end))) throw createReadError(name, notUtf8Reason, line);
    start = end + 1;
  }
}

/** The file name that messages use for standard input. */
const standardInput = 'standard input';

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
  // Reject a URL separately, because a "missing file" error would print any password in it.
  if (/^[a-z][\w+:]+:\/\//i.test(path)) {
    throw new InputError([{ place: 'PROFILE', message: 'is a URL. To read a database, use --from URL.' }]);
  }
  const absolutePath = resolve(cwd, path);
  const requestedName = displayName(absolutePath, cwd);
  try {
    const realPath = realpathSync(absolutePath);
    filesRead?.add(realPath);
    return { name: displayName(realPath, realpathSync(cwd)), text: readText(absolutePath, requestedName) };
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

/** Concatenates a text stream, and stops after the chunk that takes it beyond `maxLength` characters. */
export async function readBoundedText(chunks: AsyncIterable<string>, maxLength: number): Promise<string> {
  let text = '';
  for await (const chunk of chunks) {
    text += chunk;
    if (text.length > maxLength) break;
  }
  return text;
}

/**
 * Reads a profile from standard input.
 * @throws InputError if it is too long or is not valid UTF-8.
 */
export async function readStandardInput(chunks: AsyncIterable<string>): Promise<ProfileText> {
  const text = await readBoundedText(chunks, maxBytes);
  if (text.length > maxBytes) throw createReadError(standardInput, tooLongReason);
  // The stream's decoder replaces invalid bytes with U+FFFD, a character that a real profile does not contain.
  if (text.includes('\uFFFD')) throw createReadError(standardInput, notUtf8Reason);
  return { name: standardInput, text };
}

/** Formats a path for messages: relative if it is inside `cwd`, and with forward slashes on every platform. */
export function displayName(path: string, cwd: string): string {
  const relativePath = relative(cwd, path);
  const isOutside =
    relativePath === '' || relativePath === '..' || relativePath.startsWith(`..${sep}`) || isAbsolute(relativePath);
  return (isOutside ? path : relativePath).split(sep).join('/');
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

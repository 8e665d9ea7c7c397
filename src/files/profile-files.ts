import { isUtf8 } from 'node:buffer';
import { existsSync, realpathSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import { presetTrees } from '../generated/preset-trees.ts';
import { InputError, type ProfileSources, type ProfileText } from '../profile/index.ts';
import { TOO_LONG } from '../profile/yaml-tree.ts';
import { nearest } from '../units/index.ts';
import { boundedBytes, Unreadable } from './bounded-bytes.ts';
import { systemReason } from './system-error.ts';
import { encodingOf, unicodeText } from './unicode.ts';

/** Above the limit of the YAML reader, because saved plans are read here too. Errors name only that limit. */
const mostBytes = 1024 * 1024;
const tooLong = `it ${TOO_LONG}`;
const notUtf8 = 'it is not valid UTF-8';

/** Why a file cannot be read, in words. */
export const reasonOf = (error: unknown): string => (error instanceof Unreadable ? error.message : systemReason(error));

/** The error of a file that cannot be a profile; it names the file and holds nothing of it. */
function unreadable(name: string, reason: string, line?: number, suggestion?: string): InputError {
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
 * The text of a file or a pipe.
 * @param name how messages call it
 * @throws InputError when it is no text in UTF-8 or UTF-16, too long, a folder or a device, or nothing comes from it.
 */
function readText(path: string, name: string): string {
  // UTF-16 takes two bytes for each character.
  const bytes = boundedBytes(path, 2 * mostBytes);
  if (bytes.length > (encodingOf(bytes) === 'utf-8' ? 1 : 2) * mostBytes) throw unreadable(name, tooLong);
  const text = unicodeText(bytes);
  if (text !== undefined) return text;
  let start = 0;
  for (let line = 1; ; line++) {
    const end = bytes.indexOf(10, start);
    if (end < 0 || !isUtf8(bytes.subarray(start, end))) throw unreadable(name, notUtf8, line);
    start = end + 1;
  }
}

/** The name that messages give to what comes from standard input. */
const standardInput = 'standard input';

/**
 * The presets of this package and the files of this machine; relative names start from `cwd`.
 * @param read takes the real path of every file that is read
 */
export function profileSources(cwd: string, read?: Set<string>): ProfileSources {
  return {
    preset: (name) => presetTrees.get(name)?.(),
    presetNames,
    file: (path, from) =>
      readProfile(resolve(from === standardInput ? cwd : dirname(resolve(cwd, from)), path), cwd, read),
  };
}

/**
 * The text of a profile file, under its shortest name: relative to `cwd` when it lies below it.
 * @param read takes the real path of the file
 * @param naming what stands before the name of a preset where this file is named
 * @throws InputError when there is no such file, or it cannot be a profile.
 */
export function readProfile(path: string, cwd: string, read?: Set<string>, naming = '--preset '): ProfileText {
  // Reporting a URL as a missing file would print its password.
  if (/^[a-z][\w+:]+:\/\//i.test(path)) {
    throw new InputError([{ place: 'PROFILE', message: 'is a URL. To read a database, use --from URL.' }]);
  }
  const absolute = resolve(cwd, path);
  const asked = displayName(absolute, cwd);
  try {
    const real = realpathSync(absolute);
    read?.add(real);
    return { name: displayName(real, realpathSync(cwd)), text: readText(absolute, asked) };
  } catch (error) {
    if (error instanceof InputError) throw error;
    const preset = existsSync(absolute) ? undefined : nearest(path, presetNames());
    throw unreadable(asked, reasonOf(error), undefined, preset && naming + preset);
  }
}

/** Notes that a file is about to be read, where it can be. */
export function noteRead(path: string, cwd: string, read: Set<string>): void {
  const absolute = resolve(cwd, path);
  if (existsSync(absolute)) read.add(realpathSync(absolute));
}

/** What comes from standard input, and no more than a little above `most` characters of it. */
export async function boundedText(pieces: AsyncIterable<string>, most: number): Promise<string> {
  let text = '';
  for await (const piece of pieces) {
    text += piece;
    if (text.length > most) break;
  }
  return text;
}

/**
 * The profile that comes from standard input.
 * @throws InputError when it is longer than a profile can be.
 */
export async function readStandardInput(pieces: AsyncIterable<string>): Promise<ProfileText> {
  const text = await boundedText(pieces, mostBytes);
  if (text.length > mostBytes) throw unreadable(standardInput, tooLong);
  // What stands for bytes that no encoder of UTF-8 writes; nobody types it into a profile.
  if (text.includes('\uFFFD')) throw unreadable(standardInput, notUtf8);
  return { name: standardInput, text };
}

/** A path as the user knows it: relative when it lies below the current folder, and with slashes wherever it runs. */
export function displayName(path: string, cwd: string): string {
  const below = relative(cwd, path);
  const isOutside = below === '' || below === '..' || below.startsWith(`..${sep}`) || isAbsolute(below);
  return (isOutside ? path : below).split(sep).join('/');
}

/** More base files than a fleet has; beyond it they are read again. */
const mostRemembered = 200;

/** The sources of profiles, each preset and base file read once: a fleet extends a few of them thousands of times. */
export function remembering(cwd: string, read?: Set<string>): ProfileSources {
  const sources = profileSources(cwd, read);
  const texts = new Map<string, ProfileText>();
  return {
    ...sources,
    file: (path, from) => {
      const key = JSON.stringify([path, from.slice(0, from.lastIndexOf('/') + 1)]);
      const text = texts.get(key) ?? sources.file(path, from);
      if (texts.size < mostRemembered) texts.set(key, text);
      return text;
    },
  };
}

/** The names of the built-in presets, sorted. */
export const presetNames = (): readonly string[] => [...presetTrees.keys()];

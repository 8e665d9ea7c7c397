import { quoteForShell } from '../errors/shell-word.ts';
import type { InputLocation } from '../errors/location.ts';
import type { Origin } from '../model/inputs.ts';
import type { SourcePosition } from './tree.ts';

export type ValueLocation = InputLocation;

/** Copies only the location fields of a larger object. */
export const locationOf = ({ place, position, path }: ValueLocation): ValueLocation => ({
  place,
  ...(position && { position }),
  ...(path !== undefined && { path }),
});

/** Describes one source of input values, such as a file or a flag. `path` is a dotted key such as `inbox.window`. */
export interface Provenance {
  /** The location to print in an error message. */
  readonly where: (position: SourcePosition | undefined, path: string) => ValueLocation;
  /** The origin to record with a value. */
  readonly origin: (position: SourcePosition | undefined) => Origin;
  /** Prints an assignment in the syntax of this source: `window: 7 d` or `--window 7d`. */
  readonly example: (path: string, text: string) => string;
}

const lastSegment = (path: string): string => path.slice(path.lastIndexOf('.') + 1);

/** A profile in a file, or on standard input, under the name by which the user knows it. */
export function fileProvenance(name: string): Provenance {
  return {
    where: (position, path) => {
      const filePlace = { file: name, ...(position && { line: position.line, column: position.column }) };
      return { place: formatPlace(name, position, path), position: filePlace, path };
    },
    origin: (position) => ({
      kind: 'file',
      file: name,
      line: position?.line ?? 1,
      column: position?.column ?? 1,
      ...(position?.counted !== undefined && { counted: position.counted }),
      ...(position?.measured !== undefined && { measured: position.measured }),
    }),
    example: (path, text) => `${lastSegment(path)}: ${text}`,
  };
}

/** A built-in preset. */
export function presetProvenance(preset: string): Provenance {
  return {
    where: (position, path) => ({ place: formatPlace(`preset ${preset}`, position, path), path }),
    origin: (position) => ({ kind: 'preset', preset, line: position?.line ?? 1 }),
    example: (path, text) => `${lastSegment(path)}: ${text}`,
  };
}

/** Values passed to the library. */
export const programProvenance: Provenance = {
  where: (_position, path) => ({ place: `values ${path}`.trim(), path }),
  origin: () => ({ kind: 'program' }),
  example: (path, text) => `${lastSegment(path)}: ${JSON.stringify(text)}`,
};

/** One command-line flag. Messages name `--set` and `--vary` together with the key as typed: `--set window`. */
export function flagProvenance(flag: string, path: string, key: string = path): Provenance {
  const name = flag === '--set' || flag === '--vary' ? `${flag} ${key}` : flag;
  return {
    where: () => ({ place: name, path }),
    origin: () => ({ kind: 'flag', flag: name }),
    example: (examplePath, text) => {
      if (flag === '--vary') return '--vary window=1h..30d';
      const argument = quoteForShell(text);
      return flag === '--set' ? `--set ${quoteForShell(examplePath)}=${argument}` : `${flag} ${argument}`;
    },
  };
}

/**
 * Prints the flag that `origin` refers to with `text` as its new value, ready for a shell. Returns undefined if the
 * origin is not a flag, or is `--vary`, which takes a range.
 */
export function retypeFlag(origin: Origin, text: string): string | undefined {
  if (origin.kind !== 'flag' || origin.flag.startsWith('--vary')) return undefined;
  const [flag, ...key] = origin.flag.split(' ');
  return `${flag} ${key.length === 0 ? '' : `${quoteForShell(key.join(' '))}=`}${quoteForShell(text)}`;
}

/**
 * A default of a broker, database or library. `fact` is the id of the catalogue fact behind it, or the version of the
 * library. `source` is its citation.
 */
export function systemProvenance(system: string, fact: string, source: string): Provenance {
  return {
    where: (_position, path) => ({ place: `system ${system} ${path}`, path }),
    origin: () => ({ kind: 'system', system, fact, source }),
    example: (path, text) => `${lastSegment(path)}: ${text}`,
  };
}

/** The built-in default of an input. */
export const defaultProvenance: Provenance = {
  where: (_position, path) => ({ place: `default ${path}`, path }),
  origin: () => ({ kind: 'default' }),
  example: (path, text) => `${lastSegment(path)}: ${text}`,
};

function formatPlace(name: string, position: SourcePosition | undefined, path: string): string {
  return `${name}${position === undefined ? '' : `:${position.line}:${position.column}`} ${path}`.trim();
}

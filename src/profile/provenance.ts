import { quoteForShell } from '../errors/shell-word.ts';
import type { InputLocation } from '../errors/location.ts';
import type { Origin } from '../model/inputs.ts';
import type { SourcePosition } from './tree.ts';

export type Where = InputLocation;

/** These parts of something that has more. */
export const whereOf = ({ place, position, path }: Where): Where => ({
  place,
  ...(position && { position }),
  ...(path !== undefined && { path }),
});

/** Who says something: how a place in it is named, what origin its values get, and how an example is written there. */
export interface Provenance {
  readonly where: (position: SourcePosition | undefined, path: string) => Where;
  readonly origin: (position: SourcePosition | undefined) => Origin;
  readonly example: (path: string, text: string) => string;
}

const leafOf = (path: string): string => path.slice(path.lastIndexOf('.') + 1);

/** A profile in a file, or on standard input, under the name by which the user knows it. */
export function inFile(name: string): Provenance {
  return {
    where: (position, path) => {
      const filePlace = { file: name, ...(position && { line: position.line, column: position.column }) };
      return { place: at(name, position, path), position: filePlace, path };
    },
    origin: (position) => ({
      kind: 'file',
      file: name,
      line: position?.line ?? 1,
      column: position?.column ?? 1,
      ...(position?.counted !== undefined && { counted: position.counted }),
      ...(position?.measured !== undefined && { measured: position.measured }),
    }),
    example: (path, text) => `${leafOf(path)}: ${text}`,
  };
}

/** A preset of this package. */
export function inPreset(preset: string): Provenance {
  return {
    where: (position, path) => ({ place: at(`preset ${preset}`, position, path), path }),
    origin: (position) => ({ kind: 'preset', preset, line: position?.line ?? 1 }),
    example: (path, text) => `${leafOf(path)}: ${text}`,
  };
}

/** Values that a program passed. */
export const inProgram: Provenance = {
  where: (_position, path) => ({ place: `values ${path}`.trim(), path }),
  origin: () => ({ kind: 'program' }),
  example: (path, text) => `${leafOf(path)}: ${JSON.stringify(text)}`,
};

/** One flag of the command line; `--set` and `--vary` are named together with the key that was typed. */
export function inFlag(flag: string, path: string, key: string = path): Provenance {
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

/** Another value for the flag that gave this one, as it is typed. Undefined if no flag with a single value did. */
export function retypeFlag(origin: Origin, text: string): string | undefined {
  if (origin.kind !== 'flag' || origin.flag.startsWith('--vary')) return undefined;
  const [flag, ...key] = origin.flag.split(' ');
  return `${flag} ${key.length === 0 ? '' : `${quoteForShell(key.join(' '))}=`}${quoteForShell(text)}`;
}

/** A default that a system of the catalogue fills in, and the fact it follows from. */
export function inSystem(system: string, fact: string, source: string): Provenance {
  return {
    where: (_position, path) => ({ place: `system ${system} ${path}`, path }),
    origin: () => ({ kind: 'system', system, fact, source }),
    example: (path, text) => `${leafOf(path)}: ${text}`,
  };
}

/** A default of the declaration. */
export const byDefault: Provenance = {
  where: (_position, path) => ({ place: `default ${path}`, path }),
  origin: () => ({ kind: 'default' }),
  example: (path, text) => `${leafOf(path)}: ${text}`,
};

function at(name: string, position: SourcePosition | undefined, path: string): string {
  return `${name}${position === undefined ? '' : `:${position.line}:${position.column}`} ${path}`.trim();
}

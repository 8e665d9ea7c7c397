import { inputAt, inputPaths } from '../model/inputs.ts';
import { resolveKey } from './short-names.ts';

/** The top-level keys of a profile that are metadata, not inputs. */
export const HEADINGS = ['name', 'description', 'extends', 'from'] as const;

export type Heading = (typeof HEADINGS)[number];

export const isHeading = (key: string): key is Heading => HEADINGS.some((heading) => heading === key);

/** The path of every section, which is a key that contains other keys: `workload`, `inbox`, `inbox.key`. */
export const sections: ReadonlySet<string> = new Set(inputPaths.flatMap(listParentSections));

/** Whether a path is an input (under its current or a deprecated name), a section or a metadata key. */
export const isProfileKey = (path: string): boolean =>
  inputAt(resolveKey(path)) !== undefined || sections.has(path) || isHeading(path);

/** The keys directly inside a section, in declaration order. The section '' is the top level of the profile. */
export function keysOf(section: string): string[] {
  const prefix = section === '' ? '' : `${section}.`;
  const childKeys = inputPaths
    .filter((path) => path.startsWith(prefix))
    .map((path) => firstWord(path.slice(prefix.length)));
  return [...new Set([...(section === '' ? HEADINGS : []), ...childKeys])];
}

export const lastWord = (path: string): string => path.slice(path.lastIndexOf('.') + 1);
export const firstWord = (path: string): string => path.split('.', 1)[0] ?? path;

/** Splits a path after its longest known section: `outbox.cleanup.batch` into `outbox` and `cleanup.batch`. */
export function splitAtKnownSection(path: string): { readonly section: string; readonly rest: string } {
  const section = [...sections].findLast((candidate) => path.startsWith(`${candidate}.`)) ?? '';
  return { section, rest: section === '' ? path : path.slice(section.length + 1) };
}

function listParentSections(path: string): string[] {
  const segments = path.split('.');
  return segments.slice(1).map((_word, index) => segments.slice(0, index + 1).join('.'));
}

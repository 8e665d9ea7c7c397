import { inputAt, inputPaths } from '../model/inputs.ts';
import { resolveKey } from './short-names.ts';

/** The top-level keys of a profile that are metadata, not inputs. */
export const METADATA_KEYS = ['name', 'description', 'extends', 'from'] as const;

export type MetadataKey = (typeof METADATA_KEYS)[number];

export const isMetadataKey = (key: string): key is MetadataKey => METADATA_KEYS.some((heading) => heading === key);

/** The key under which editors look for the JSON Schema of a file. The loader ignores it. */
export const schemaKey = '$schema';

/** The path of every section, which is a key that contains other keys: `workload`, `inbox`, `inbox.key`. */
export const sections: ReadonlySet<string> = new Set(inputPaths.flatMap(listParentSections));

/** Whether a path is an input (under its current or a deprecated name), a section or a metadata key. */
export const isProfileKey = (path: string): boolean =>
  inputAt(resolveKey(path)) !== undefined || sections.has(path) || isMetadataKey(path);

/** The keys directly inside a section, in declaration order. The section '' is the top level of the profile. */
export function keysOf(section: string): string[] {
  const prefix = section === '' ? '' : `${section}.`;
  const childKeys = inputPaths
    .filter((path) => path.startsWith(prefix))
    .map((path) => firstSegment(path.slice(prefix.length)));
  return [...new Set([...(section === '' ? METADATA_KEYS : []), ...childKeys])];
}

export const lastSegment = (path: string): string => path.slice(path.lastIndexOf('.') + 1);
export const firstSegment = (path: string): string => path.split('.', 1)[0] ?? path;

/** Splits a path after its longest known section: `outbox.cleanup.batch` into `outbox` and `cleanup.batch`. */
export function splitAtKnownSection(path: string): { readonly section: string; readonly rest: string } {
  const section = [...sections].findLast((candidate) => path.startsWith(`${candidate}.`)) ?? '';
  return { section, rest: section === '' ? path : path.slice(section.length + 1) };
}

function listParentSections(path: string): string[] {
  const segments = path.split('.');
  return segments.slice(1).map((_word, index) => segments.slice(0, index + 1).join('.'));
}

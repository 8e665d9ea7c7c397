import { posix } from 'node:path';
import { readPostgresConf, readRedisConf } from '../readers/lines.ts';
import {
  maxNestingDepth,
  entriesOf,
  folderOf,
  mapping,
  type Place,
  type SettingEntry,
  type TextDocument,
  textOf,
} from '../tree.ts';

export interface MissingInclude {
  readonly setting: string;
  readonly place: Place;
  readonly why: string;
}

export const supportsIncludes = (syntax: string): boolean => syntax === 'postgresql' || syntax === 'redis';

/** Expands the include directives of postgresql.conf and redis.conf, using only the files that were given. */
export class Includes {
  /** Files that are part of another file, and must not be read again on their own. */
  readonly files = new Set<string>();
  readonly missing = new Map<string, MissingInclude>();
  readonly #texts: ReadonlyMap<string, string>;

  /** @param texts contents by file name, sorted by name */
  constructor(texts: ReadonlyMap<string, string>) {
    this.#texts = texts;
  }

  expand(document: TextDocument): TextDocument {
    const { file, node, syntax } = document;
    if (!supportsIncludes(syntax) || this.files.has(file)) return document;
    const seen = new Set([file]);
    const read = (name: string, depth: number): readonly SettingEntry[] => {
      seen.add(name);
      this.files.add(name);
      const parse = syntax === 'redis' ? readRedisConf : readPostgresConf;
      return inline(parse(this.#texts.get(name) ?? '', name).flatMap(entriesOf), depth + 1);
    };
    const inline = (entries: readonly SettingEntry[], depth: number): readonly SettingEntry[] =>
      entries.flatMap((entry) => {
        if (!/^include(?:_if_exists|_dir)?$/.test(entry.key)) return [entry];
        const names = this.#find(entry);
        if (names.length === 0)
          return this.#report(entry, 'the included file was not provided, and it can override any earlier setting');
        return names.flatMap((name) =>
          seen.has(name) || depth > maxNestingDepth
            ? this.#report(entry, 'not followed, because the include is repeated, circular or nested too deeply')
            : read(name, depth),
        );
      });
    const entries = inline(entriesOf(node), 0);
    // ALTER SYSTEM writes to this file, which the server reads last.
    const automatic = `${folderOf(file)}postgresql.auto.conf`;
    const altered = posix.basename(file) === 'postgresql.conf' && this.#texts.has(automatic) ? read(automatic, 0) : [];
    return { ...document, node: mapping([...entries, ...altered], node.place) };
  }

  #find({ key, value, place }: SettingEntry): readonly string[] {
    const target = textOf(value) ?? '';
    const path = posix.join(
      posix.isAbsolute(target) ? '' : folderOf(place.file),
      target,
      key === 'include_dir' ? '*.conf' : '',
    );
    const star = path.indexOf('*');
    if (star < 0) return this.#texts.has(path) ? [path] : [];
    return [...this.#texts.keys()].filter(
      (name) =>
        folderOf(name) === folderOf(path) &&
        !posix.basename(name).startsWith('.') &&
        name.startsWith(path.slice(0, star)) &&
        name.endsWith(path.slice(star + 1)),
    );
  }

  #report({ key, place }: SettingEntry, why: string): [] {
    this.missing.set(`${place.file}:${place.line}`, { setting: key, place, why });
    return [];
  }
}

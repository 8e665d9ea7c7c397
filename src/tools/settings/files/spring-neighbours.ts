// Finds the files that Spring Boot can load together with an `application.yml` that the user named.
import { lstatSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isInside } from '../../../files/repository.ts';
import { decodeText } from '../../../files/text.ts';
import { findSpringFiles, listMentionedFiles } from '../shapes/spring-files.ts';
import { maxFileBytes } from '../tree.ts';

export const isSpringFile = (path: string, text: string): boolean =>
  /^application(?:-.+)?\.(?:ya?ml|properties)$/.test(basename(path)) && /^\s*spring[.:]/m.test(text);

/**
 * The files of every profile and format, and those that they import. Which of them apply is known only once all are
 * parsed. Nothing outside the directory of the named file is listed.
 */
export function listSpringNeighbours(path: string): readonly string[] {
  const home = dirname(path);
  const listings = new Map<string, readonly string[]>();
  const texts = new Map<string, string>();
  const addFolder = (folder: string): void => {
    if (listings.has(folder)) return;
    const isFolder = lstatSync(folder, { throwIfNoEntry: false })?.isDirectory() === true;
    const isOwn = folder === home || (isFolder && isInside(realpathSync(folder), realpathSync(home)));
    const entries = isOwn ? readdirSync(folder, { withFileTypes: true }) : [];
    listings.set(
      folder,
      entries.flatMap((entry) => (entry.isFile() ? entry.name : [])),
    );
  };
  addFolder(home);
  addFolder(join(home, 'config'));
  // Each round adds one level of imports.
  for (let added = [decodeText(readFileSync(path))]; added.length > 0;) {
    const isLoaded = findSpringFiles(added);
    const files = [...listings].flatMap(([folder, names]) => names.filter(isLoaded).map((name) => join(folder, name)));
    added = [];
    for (const file of files.filter((each) => !texts.has(each))) {
      const text = lstatSync(file).size > maxFileBytes ? '' : decodeText(readFileSync(file));
      texts.set(file, text);
      added.push(text);
      for (const mentioned of listMentionedFiles(text))
        for (const root of [home, dirname(file)]) addFolder(dirname(join(root, mentioned)));
    }
  }
  return [...texts.keys()].filter((file) => file !== path);
}

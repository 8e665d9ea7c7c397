import { existsSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { quoteForShell } from '../../errors/shell-word.ts';

/** cmd.exe has no single quotes, and a Windows path cannot contain a double one. */
const quote = (path: string): string => (sep === '/' ? quoteForShell(path) : `"${path}"`);

/**
 * The command that installs optional packages where this copy of the tool can import them. Node.js resolves an import
 * from the importing file, so a plain `npm install` helps only in the project that contains the tool.
 */
export function installAdvice(packages: string, file = fileURLToPath(import.meta.url), cwd = process.cwd()): string {
  // Yarn Plug'n'Play keeps the tool below .yarn, and runs it only within its project.
  if (file.includes(`${sep}.yarn${sep}`)) return `yarn add ${packages}`;
  const boundary = file.indexOf(`${sep}node_modules${sep}`);
  // A checkout, run directly or through a link, has some drivers as development dependencies.
  if (boundary === -1) return `npm install --prefix ${quote(findCheckout(dirname(file)))} --include=dev ${packages}`;
  const root = file.slice(0, boundary) || sep;
  if (file.includes(`${sep}.pnpm${sep}`)) return `pnpm add --dir ${quote(root)} ${packages}`;
  // Projects and the cache folders of npx have a manifest. The global folder has none.
  if (!existsSync(join(root, 'package.json'))) {
    return `npm install -g --prefix ${quote(root.endsWith(`${sep}lib`) ? dirname(root) : root)} ${packages}`;
  }
  return root === cwd ? `npm install ${packages}` : `npm install --prefix ${quote(root)} ${packages}`;
}

function findCheckout(folder: string): string {
  const isRoot = existsSync(join(folder, 'bin', 'dedup-planner.js')) || dirname(folder) === folder;
  return isRoot ? folder : findCheckout(dirname(folder));
}

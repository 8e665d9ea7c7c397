// Installs the locked packages of dev-packages/, which `npm ci` leaves out because neither the build nor `npm test`
// needs them. They are linked into node_modules, because the program itself imports the drivers among them.
import { execSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const root = dirname(import.meta.dirname);
const folder = join(root, 'dev-packages');
const stamp = join(folder, 'node_modules/.installed-lock.json');
const lock = readFileSync(join(folder, 'package-lock.json'), 'utf8');

/** @param {string} path below node_modules */
function link(path) {
  const place = join(root, 'node_modules', path);
  if (existsSync(place)) return;
  mkdirSync(dirname(place), { recursive: true });
  // A link to a checkout that has moved.
  rmSync(place, { force: true });
  symlinkSync(join(folder, 'node_modules', path), place);
}

if (!existsSync(stamp) || readFileSync(stamp, 'utf8') !== lock) {
  execSync('npm ci --ignore-scripts --prefer-offline', { cwd: folder, stdio: 'inherit' });
  writeFileSync(stamp, lock);
}

/** @type {{ packages: Record<string, { dependencies?: object, bin?: object }> }} */
const { packages } = JSON.parse(lock);
for (const name of Object.keys(packages['']?.dependencies ?? {})) {
  link(name);
  for (const program of Object.keys(packages[`node_modules/${name}`]?.bin ?? {})) link(`.bin/${program}`);
}

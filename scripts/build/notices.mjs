// A bundle redistributes its packages, so it must be shipped with their license texts.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const licenseFile = /^(?:licen[cs]e|copying)\b/i;
const noticeFile = /^notice\b/i;

/**
 * The source files that contribute code to a bundle after tree shaking.
 * @param {import('esbuild').Metafile} metafile
 * @returns {string[]}
 */
export function listBundledFiles({ outputs }) {
  return Object.values(outputs).flatMap(({ inputs }) =>
    Object.entries(inputs).flatMap(([file, { bytesInOutput }]) => (bytesInOutput > 0 ? [file] : [])),
  );
}

/**
 * The license and NOTICE files of every package that one of the files belongs to.
 * @param {readonly string[]} files Paths with forward slashes. Those outside node_modules are the project's own.
 * @param {string} introduction
 * @returns {string}
 */
export function renderNotices(
  files,
  introduction = 'The CLI, the library and the HTML report of dedup-planner contain code from these packages.',
) {
  const folders = new Set(files.flatMap((file) => /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? []));
  // One version of a package can be installed in several folders.
  const notices = new Set([...folders].map(renderNotice));
  return [`${introduction}\n`, ...[...notices].toSorted()].join(`\n${'='.repeat(80)}\n`);
}

/**
 * @param {string} folder
 * @returns {string}
 */
function renderNotice(folder) {
  /** @type {{ name: string, version: string, license?: unknown }} */
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const licenses = readTexts(folder, licenseFile);
  if (licenses.length === 0) licenses.push(readSupplement(`${name}@${version}`));
  const heading = `${name} ${version}${typeof license === 'string' ? ` (${license})` : ''}`;
  return `${[heading, ...licenses, ...readTexts(folder, noticeFile)].join('\n\n')}\n`;
}

/**
 * Reads the license text that this repository keeps for a package without a license file. There is one text per
 * version, because an update can change the license.
 * @param {string} release the package and its version, as `name@version`
 * @returns {string}
 */
function readSupplement(release) {
  const file = `scripts/build/licenses/${release}.txt`;
  if (!existsSync(file)) throw new Error(`${release} is bundled but has no license text. Add its license to ${file}.`);
  return readFileSync(file, 'utf8').trimEnd();
}

/**
 * @param {string} folder
 * @param {RegExp} pattern
 * @returns {string[]}
 */
function readTexts(folder, pattern) {
  return readdirSync(folder)
    .filter((file) => pattern.test(file))
    .toSorted()
    .map((file) => readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n').trimEnd())
    .filter((text) => text !== '');
}

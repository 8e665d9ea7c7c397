import { readFileSync, writeFileSync } from 'node:fs';

/**
 * Escapes the characters beyond ASCII that esbuild leaves in regular expressions. With only one of them, Node.js keeps
 * a whole file at two bytes per character. A tagged template would change, so use `String.raw` with such characters
 * only for a pattern.
 * @param {import('esbuild').Metafile} metafile
 */
export function escapeOutputs({ outputs }) {
  for (const file of Object.keys(outputs).filter((name) => /\.c?js$/.test(name))) {
    const text = readFileSync(file, 'utf8');
    const escaped = text.replaceAll(
      /[\u0080-\uffff]/g,
      (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
    if (escaped !== text) writeFileSync(file, escaped);
  }
}

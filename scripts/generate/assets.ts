import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { relative, sep } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { listBundledFiles, renderNotices } from '../build/notices.mjs';
import { dropUnusedCode } from './page-unused.ts';

/** Generated text, and the files whose contents it embeds. */
export interface Asset {
  readonly text: string;
  readonly files: readonly string[];
}

interface Bundle extends Asset {
  /** Every file that was read, including those of which nothing is left. */
  readonly imported: readonly string[];
}

/**
 * The script and styles that an HTML report embeds, with their hashes for its Content Security Policy.
 * @param modules the smaller modules that take the place of generated ones, by their name
 */
export async function generatePageAsset(modules: Readonly<Record<string, string>>): Promise<Bundle> {
  const replaceSystems: Plugin = {
    name: 'page-systems',
    setup: (bundler) => {
      for (const [name, contents] of Object.entries(modules))
        bundler.onLoad({ filter: new RegExp(String.raw`generated[/\\]${name}\.ts$`) }, () => ({
          contents,
          loader: 'ts',
        }));
    },
  };
  const [script, styles] = await Promise.all([
    bundle('src/page/page.ts', [replaceSystems, dropUnusedCode]),
    bundle('src/page/page.css'),
  ]);
  const code = escapeControls(script.text);
  const asset = {
    script: code,
    styles: styles.text,
    scriptHash: hash(code),
    stylesHash: hash(styles.text),
    notices: toComment(renderNotices(script.files, 'The script of this page contains code from these packages.')),
  };
  const text = `import type { PageAsset } from '../report/html/page.ts';

export const pageAsset: PageAsset = ${JSON.stringify(asset, undefined, 2)};`;
  return { text, files: [...script.files, ...styles.files], imported: [...script.imported, ...styles.imported] };
}

async function bundle(entry: string, plugins: Plugin[] = []): Promise<Bundle> {
  const { outputFiles, metafile } = await build({
    entryPoints: [entry],
    plugins,
    bundle: true,
    minify: true,
    target: 'es2022',
    legalComments: 'inline',
    write: false,
    metafile: true,
  });
  const text = outputFiles.map((file) => file.text).join('');
  if (/<\/(?:script|style)|<!--/i.test(text)) throw new Error(`${entry} contains markup and cannot be inlined in HTML`);
  return { text, files: listBundledFiles(metafile), imported: Object.keys(metafile.inputs) };
}

/** HTML allows no control characters but white space, and the minifier writes those of string literals unescaped. */
const escapeControls = (code: string): string =>
  code.replaceAll(/(?![\t\n\r])\p{Cc}/gu, (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`);

function toComment(text: string): string {
  if (/-->|--!>|<!--/.test(text)) throw new Error('a license text cannot be placed in an HTML comment');
  return `<!--\n${text}-->`;
}

const hash = (text: string): string => `sha256-${createHash('sha256').update(text).digest('base64')}`;

/** The HCL grammar is embedded because installing its package can require a C compiler. */
export function generateHclGrammar(): Asset {
  const file = createRequire(import.meta.url).resolve('@tree-sitter-grammars/tree-sitter-hcl/tree-sitter-hcl.wasm');
  return {
    text: `export const hclGrammarBase64: string = '${readFileSync(file, 'base64')}';`,
    files: [relative('.', file).replaceAll(sep, '/')],
  };
}

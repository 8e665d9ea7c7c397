import { readFileSync } from 'node:fs';
import type { Plugin } from 'esbuild';

/** Removes code that the page never runs, and that the bundler would keep. */
export const dropUnusedCode: Plugin = {
  name: 'unused-code',
  setup: (bundler) => {
    // The page uses few schemas of the JSON formats, but the bundler cannot tell that building one has no effect.
    bundler.onLoad({ filter: /src[/\\](?:model[/\\]results|documents)[/\\][\w-]+\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll(
        /\b(?:v\.(?!parse|assert)\w+|described)\(/g,
        '/* @__PURE__ */ $&',
      ),
      loader: 'ts',
    }));
    // `CST` is a namespace, so reading its token types would also keep its functions that edit and print tokens.
    bundler.onLoad({ filter: /yaml[/\\]browser[/\\]dist[/\\]parse[/\\]cst\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll(/^export .* from '\.\/cst-\w+\.js';$/gm, ''),
    }));
  },
};

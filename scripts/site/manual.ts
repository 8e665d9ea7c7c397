import { copyFileSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { Marked } from 'marked';
import { gfmHeadingId } from 'marked-gfm-heading-id';
import { Html, html, renderHtmlFile } from '../../src/report/html/markup.ts';
import { version } from '../../src/version.ts';

const styles = ['src/page/styles/colors.css', 'src/page/styles/text.css', 'scripts/site/manual.css']
  .map((file) => readFileSync(file, 'utf8'))
  .join('');

const isFolder = (file: string): boolean => statSync(file).isDirectory();

/** Where a file of the repository is on the site. A static host would offer a YAML or SQL file only as a download. */
function locate(file: string): string {
  if (isFolder(file)) return posix.join(file, 'index.html');
  return file.endsWith('.png') ? file : `${file.replace(/\.md$/, '')}.html`;
}

function readMarkdown(file: string): string {
  if (isFolder(file)) return [`# ${file}`, ...readdirSync(file).map((name) => `- [${name}](${name})`)].join('\n');
  const text = readFileSync(file, 'utf8');
  return file.endsWith('.md') ? text : `# ${file}\n~~~~\n${text}~~~~`;
}

/** @param files receives the files that the page links to */
function renderManualPage(file: string, files: Set<string>): string {
  const folder = posix.dirname(locate(file));
  const markdown = readMarkdown(file);
  const content = new Marked(gfmHeadingId(), {
    walkTokens: (token) => {
      if (token.type !== 'link' && token.type !== 'image') return;
      token.href = String(token.href).replace(/^[^#:]+(?=#|$)/, (path) => {
        const target = posix.join(folder, path);
        files.add(target);
        return posix.relative(folder, locate(target));
      });
    },
  }).parse(markdown, { async: false });
  const root = posix.relative(folder, '.') || '.';
  const title = `${/^# (.*)/m.exec(markdown)?.[1] ?? file} · dedup-planner manual`;
  return renderHtmlFile(
    { title, version, styles, sources: "img-src 'self'; style-src 'unsafe-inline'" },
    html`<nav>
        <a href="${root}/../index.html">Calculator</a> · <a href="${root}/docs/tutorial.html">Tutorial</a> ·
        <a href="${root}/README.html#manual">Manual</a>
      </nav>
      <main>${new Html(content)}</main>`,
  );
}

/** Writes the README and everything that it leads to as HTML. */
export function writeManual(directory: string): void {
  const files = new Set(['README.md']);
  for (const file of files) {
    const target = join(directory, locate(file));
    mkdirSync(dirname(target), { recursive: true });
    if (locate(file) === file) copyFileSync(file, target);
    else writeFileSync(target, renderManualPage(file, files));
  }
}

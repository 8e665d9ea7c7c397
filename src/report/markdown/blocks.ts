import {
  type Block,
  type FindingBlock,
  type ListItem,
  type Piece,
  piecesOf,
  printTable,
  type Section,
  type Table,
  type Text,
} from '../content.ts';
import { splitAtArguments } from '../../errors/shell-word.ts';

/**
 * Renders rich text as one line of Markdown. Plain text is escaped, so that GitHub does not interpret it as markup, a
 * link, a mention, a cell border or HTML, nor its start as a heading, quotation, list or horizontal rule.
 */
export const markdownText = (text: Text): string => renderPieces(piecesOf(text), fenceCode);

/** Like `markdownText`, for pieces whose numbers are already formatted. */
function renderPieces(pieces: readonly Piece[], printCode: (code: string) => string): string {
  const inline = pieces.map(({ kind, text }) => {
    if (kind === 'code') return printCode(text);
    // Emphasis cannot begin or end with a space.
    if (kind === 'strong') return escapeInline(text).replace(/\S(?:.*\S)?/, '**$&**');
    // The parts at odd indexes are suggested flags or commands with their arguments.
    return splitAtArguments(text)
      .map((part, index) => (index % 2 === 1 && isChangedByEscapes(part) ? printCode(part) : escapeInline(part)))
      .join('');
  });
  return inline
    .join('')
    .trim()
    .replace(/^(\d+)(?=[.)]\s)/, '$1\\')
    .replace(/^(?=#+\s|>|[+-]\s|[-=]+$)/, '\\');
}

/**
 * Whether escaping would break a suggested shell argument, by undoing its quoting or by adding a zero-width space. Such
 * an argument is printed as code instead.
 */
const isChangedByEscapes = (argument: string): boolean =>
  argument.includes("'") || argument.search(autolinkStart) !== -1;

const countBackticks = (code: string): number =>
  (code.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 0);

/** A fenced code block. The fence is longer than any run of backticks in the code, so the code cannot close it. */
export function codeBlock(language: string, code: string): string {
  const fence = '`'.repeat(Math.max(3, countBackticks(code) + 1));
  return `${fence}${language}\n${code.trimEnd()}\n${fence}`;
}

/** Inline code, whose delimiter is longer than any run of backticks in it. */
function fenceCode(code: string): string {
  const longest = countBackticks(code);
  const [fence, padding] = ['`'.repeat(longest + 1), longest > 0 ? ' ' : ''];
  return fence + padding + code.replaceAll(/[\p{Control}\s]+/gu, ' ') + padding + fence;
}

/** Inline code for a table cell. Pipes are escaped, because a pipe ends the cell even inside code. */
export const codeSpan = (code: string): string => fenceCode(code.replaceAll(/(?<!\\)(\\*)\|/g, String.raw`$1$1\|`));

/** Matches the start of a mention, an issue reference or a URL, which would be linked even if it were escaped. */
const autolinkStart = /@(?=[\w-])|[#!](?=\d)|:(?=\/\/)|\bwww(?=\.)|\bGH-(?=\d)/gi;

const escapeInline = (text: string): string =>
  text
    .replaceAll(/[\p{Control}\s]+/gu, ' ')
    .replaceAll(/[\\`*_[\]|~$]/g, String.raw`\$&`)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    // A zero-width space prevents the automatic link.
    .replaceAll(autolinkStart, '$&&#8203;');

/** One block of a section as GitHub-flavoured Markdown. */
export function markdownBlock(block: Block): string {
  switch (block.kind) {
    case 'table':
      return markdownTable(block);
    case 'paragraph':
      return markdownText(block.text);
    case 'heading':
      return `**${markdownText(block.text)}**`;
    case 'list':
      return block.items.map(renderListItem).join('\n');
    default:
      return renderFinding(block);
  }
}

function markdownTable(table: Table): string {
  const { heads, rows } = printTable(table);
  const rule = table.columns.map(({ align }) => (align === 'right' ? '---:' : '---'));
  const cells = rows.map((row) => row.map((cell) => renderPieces(cell, codeSpan)));
  return [heads.map((head) => renderPieces(piecesOf(head), codeSpan)), rule, ...cells]
    .map((row) => `| ${row.join(' | ')} |`)
    .join('\n');
}

function renderListItem({ mark, about, text }: ListItem): string {
  const start = mark === '•' ? '- ' : `- ${mark} `;
  return `${start}${about === undefined ? '' : `**${markdownText(about)}:** `}${markdownText(text)}`;
}

function renderFinding({ level, rule, message, advice }: FindingBlock): string {
  const adviceLine = advice === '' ? '' : `<br>→ ${markdownText(advice)}`;
  return `- **${level}** ${fenceCode(rule)}: ${markdownText(message)}${adviceLine}`;
}

/** A section as GitHub-flavoured Markdown. A section that is marked as `reference` is collapsed. */
export function markdownSection({ title, blocks, reference }: Section): string {
  const body = blocks.map(markdownBlock).join('\n\n');
  // GitHub parses Markdown inside an HTML element only after an empty line.
  if (reference) return `<details>\n<summary>${markdownText(title)}</summary>\n\n${body}\n\n</details>`;
  return title === '' ? body : `### ${markdownText(title)}\n\n${body}`;
}

/** A whole report as Markdown. The result ends with a line break. */
export function markdownSections(title: string, sections: readonly Section[]): string {
  return `${[`## ${markdownText(title)}`, ...sections.map(markdownSection)].join('\n\n')}\n`;
}

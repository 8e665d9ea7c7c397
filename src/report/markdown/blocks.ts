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
 * A text as Markdown: names as code, emphasis in bold, and everything else as it is, on one line, with nothing in it that
 * GitHub takes for markup, a link, a mention, a cell border, an element or an entity, nor at its start for a heading, a
 * quotation, a list or a rule.
 */
export const markdownText = (text: Text): string => piecesMarkdown(piecesOf(text), fenceCode);

/** The same of pieces that were printed with others. */
function piecesMarkdown(pieces: readonly Piece[], printCode: (code: string) => string): string {
  const inline = pieces.map(({ kind, text }) => {
    if (kind === 'code') return printCode(text);
    // Emphasis cannot begin or end with a space.
    if (kind === 'strong') return escapeInline(text).replace(/\S(?:.*\S)?/, '**$&**');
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

/** Escapes would undo the quoting of a suggested argument, or add an invisible character to it. */
const isChangedByEscapes = (argument: string): boolean => argument.includes("'") || argument.search(linked) !== -1;

const countBackticks = (code: string): number =>
  (code.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 0);

/** Lines of code, in a fence that they cannot close. */
export function codeBlock(language: string, code: string): string {
  const fence = '`'.repeat(Math.max(3, countBackticks(code) + 1));
  return `${fence}${language}\n${code.trimEnd()}\n${fence}`;
}

/** Code on one line, between more backticks than it has in a row. */
function fenceCode(code: string): string {
  const longest = countBackticks(code);
  const [fence, padding] = ['`'.repeat(longest + 1), longest > 0 ? ' ' : ''];
  return fence + padding + code.replaceAll(/[\p{Control}\s]+/gu, ' ') + padding + fence;
}

/** Code in a table, where a pipe ends the cell even inside code. */
export const codeSpan = (code: string): string => fenceCode(code.replaceAll(/(?<!\\)(\\*)\|/g, String.raw`$1$1\|`));

/** What becomes a mention of a person, a reference to an issue or a link, however it is escaped. */
const linked = /@(?=[\w-])|[#!](?=\d)|:(?=\/\/)|\bwww(?=\.)|\bGH-(?=\d)/gi;

const escapeInline = (text: string): string =>
  text
    .replaceAll(/[\p{Control}\s]+/gu, ' ')
    .replaceAll(/[\\`*_[\]|~$]/g, String.raw`\$&`)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    // A space of no width keeps it words.
    .replaceAll(linked, '$&&#8203;');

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
      return block.items.map(listItem).join('\n');
    default:
      return finding(block);
  }
}

function markdownTable(table: Table): string {
  const { heads, rows } = printTable(table);
  const rule = table.columns.map(({ align }) => (align === 'right' ? '---:' : '---'));
  const cells = rows.map((row) => row.map((cell) => piecesMarkdown(cell, codeSpan)));
  return [heads.map((head) => piecesMarkdown(piecesOf(head), codeSpan)), rule, ...cells]
    .map((row) => `| ${row.join(' | ')} |`)
    .join('\n');
}

function listItem({ mark, about, text }: ListItem): string {
  const start = mark === '•' ? '- ' : `- ${mark} `;
  return `${start}${about === undefined ? '' : `**${markdownText(about)}:** `}${markdownText(text)}`;
}

function finding({ level, rule, message, advice }: FindingBlock): string {
  const advised = advice === '' ? '' : `<br>→ ${markdownText(advice)}`;
  return `- **${level}** ${fenceCode(rule)}: ${markdownText(message)}${advised}`;
}

/** A section as GitHub-flavoured Markdown; reference matter is folded away. */
export function markdownSection({ title, blocks, reference }: Section): string {
  const body = blocks.map(markdownBlock).join('\n\n');
  // GitHub reads Markdown inside an element only after an empty line.
  if (reference) return `<details>\n<summary>${markdownText(title)}</summary>\n\n${body}\n\n</details>`;
  return title === '' ? body : `### ${markdownText(title)}\n\n${body}`;
}

/** A whole text of a title and sections; ends with a line break. */
export function markdownSections(title: string, sections: readonly Section[]): string {
  return `${[`## ${markdownText(title)}`, ...sections.map(markdownSection)].join('\n\n')}\n`;
}

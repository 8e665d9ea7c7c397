import type { ChalkInstance } from 'chalk';
import type { Level } from '../../model/index.ts';
import { type Block, type FindingBlock, type ListItem, piecesOf, type Section, type Text } from '../content.ts';
import { levelMarks } from '../sections/findings.ts';
import { renderTable } from './table.ts';
import { toSingleLine, type Layout, type Word, wordsOf, wrap, wrapAfterBullet } from './wrap.ts';

const indent = 2;
/** Longer lines of prose are hard to read, however wide the terminal is. */
const maxProseWidth = 100;

/** Renders blocks as lines, with an empty line between two blocks, except after a heading. */
export function renderBlocks(blocks: readonly Block[], layout: Layout): string[] {
  return blocks.flatMap((block, index) => {
    const isFirst = index === 0 || blocks[index - 1]?.kind === 'heading';
    return [...(isFirst ? [] : ['']), ...renderBlock(block, layout)];
  });
}

function renderBlock(block: Block, layout: Layout): string[] {
  const { color } = layout;
  const proseWidth = Math.min(layout.width, maxProseWidth);
  switch (block.kind) {
    case 'table':
      return renderTable(block, layout, indent);
    case 'paragraph':
      return wrap(toWords(block.text, color), proseWidth, indent).map((line) =>
        block.strong ? color.bold(line) : line,
      );
    case 'heading':
      return wrap(toSingleLine(block.text), proseWidth, indent).map((line) => color.dim(line));
    case 'list':
      return block.items.flatMap((item) => renderItem(item, proseWidth, color));
    default:
      return renderFinding(block, proseWidth, color);
  }
}

const toWords = (text: Text, color: ChalkInstance): Word[] => wordsOf(piecesOf(text), color);

function renderItem({ mark, about, text }: ListItem, width: number, color: ChalkInstance): string[] {
  if (about === undefined) return wrapAfterBullet(mark, toWords(text, color), width, indent);
  return [
    ...wrapAfterBullet(mark, toWords(about, color), width, indent),
    ...wrap(toWords(text, color), width, indent + mark.length + 1),
  ];
}

function renderFinding({ level, rule, message, advice }: FindingBlock, width: number, color: ChalkInstance): string[] {
  return [
    `${' '.repeat(indent)}${levelColor(level, color)(`${levelMarks[level]} ${level}`)}  ${rule}`,
    ...wrap(toWords(message, color), width, indent + 2),
    ...(advice === '' ? [] : wrapAfterBullet('→', toWords(advice, color), width, indent + 2)),
  ];
}

function levelColor(level: Level, color: ChalkInstance): ChalkInstance {
  if (level === 'failure') return color.red;
  return level === 'warning' ? color.yellow : color.cyan;
}

/** Renders a section for a terminal: its title, then its blocks. */
export function renderSection({ title, blocks }: Section, layout: Layout): string[] {
  return [...(title === '' ? [] : [layout.color.bold(toSingleLine(title))]), ...renderBlocks(blocks, layout)];
}

/** Renders a whole report for a terminal. The result ends with a line break. */
export function renderSections(title: string, sections: readonly Section[], layout: Layout): string {
  const head = wrap(toSingleLine(title), layout.width, 0).map((line) => layout.color.bold(line));
  const parts = [head, ...sections.map((section) => renderSection(section, layout))];
  return `${parts.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

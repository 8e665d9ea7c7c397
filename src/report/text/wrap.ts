import type { ChalkInstance } from 'chalk';
import stringWidth from 'fast-string-width';
import type { Piece } from '../content.ts';
import { splitAtArguments } from '../../errors/shell-word.ts';

/** The width and colours of the terminal (level 0 where there are none). */
export interface Layout {
  readonly width: number;
  readonly color: ChalkInstance;
}

/** The same, and the version of this package, which some forms name. */
export interface ReportLayout extends Layout {
  readonly version: string;
}

/** Characters that are one column wide. Most text has no others, and measuring those is slow. */
const narrow = /^[ -~\u00A0–—•…·×÷→✓✗≥≤]*$/;

/** The width of a text in terminal columns. */
export const displayWidth = (text: string): number => (narrow.test(text) ? text.length : stringWidth(text));

/** Control characters by their numbers: to prepare a pattern with their name takes longer than a table. */
// oxlint-disable-next-line no-control-regex -- these are what is taken out
const control = /[\0-\x1F\x7F-\x9F]/g;

/** A text from a person on one line: line breaks and control characters (colour codes too) become spaces. */
export function onOneLine(text: string): string {
  return text.replaceAll(control, ' ').replaceAll(/\s+/g, ' ').trim();
}

// oxlint-disable-next-line no-control-regex -- these are what is replaced
const controlCharacters = /[\0-\x08\x0B\x0C\x0E-\x1F\x7F-\x9F]/g;

/** A text with its line breaks and tabs, in which nothing steers a terminal. */
export const stripControlCharacters = (text: string): string => text.replaceAll(controlCharacters, '\uFFFD');

/** What stands between two places where a line may end: as it is shown, and the columns that it takes. */
export interface Word {
  readonly shown: string;
  readonly width: number;
}

/** A duration, size or load that is part of the words stays on one line too. */
const spaces = /((?!(?<=\d) (?:ms|s|min|h|d|[kMGT]B|IOPS|vCPUs?)\b)\s+)/;

/** Words, with the spaces between them at odd indexes. A line break in a quoted argument would become part of it. */
function splitAtSpaces(text: string, separator: RegExp): readonly string[] {
  if (!text.includes("'")) return text.split(separator);
  const parts: string[] = [];
  for (const [index, part] of splitAtArguments(text).entries()) {
    const [first = '', ...rest] = index % 2 === 1 && part.includes("'") ? [part] : part.split(separator);
    parts.push((parts.pop() ?? '') + first);
    for (const each of rest) parts.push(each);
  }
  return parts;
}

/** The words of a text. A number stays with its unit, and emphasis is painted. */
export function wordsOf(pieces: readonly Piece[], color?: ChalkInstance): Word[] {
  const tones = color && { good: color.green, info: color.cyan, warning: color.yellow, failure: color.red };
  const words: Word[] = [];
  let open = false;
  const add = (text: string, shown: string): void => {
    const last = words.at(-1);
    const width = displayWidth(text);
    if (open && last !== undefined) words[words.length - 1] = { shown: last.shown + shown, width: last.width + width };
    else words.push({ shown, width });
    open = true;
  };
  for (const { kind, text, tone } of pieces) {
    const paint = (tone === undefined ? color?.bold : tones?.[tone]) ?? String;
    if (kind === 'number') {
      add(onOneLine(text), onOneLine(text));
      continue;
    }
    for (const [index, part] of splitAtSpaces(text.replaceAll(control, ' '), spaces).entries()) {
      if (index % 2 === 1) open = false;
      else if (part !== '') add(part, kind === 'strong' ? paint(part) : part);
    }
  }
  return words;
}

/** A line break would end a pasted command, so code that fits on a line stays whole, as a number and its unit do. */
export const keepCode = (pieces: readonly Piece[], width: number): readonly Piece[] =>
  pieces.map((piece) => (piece.kind === 'code' && piece.text.length < width ? { ...piece, kind: 'number' } : piece));

/** The lines of some words; a word that is wider than `width` has a line of its own. */
export function linesOf(words: readonly Word[], width: number, firstWidth: number = width): string[] {
  const lines: string[] = [];
  let line = '';
  let taken = 0;
  for (const word of words) {
    if (taken === 0) {
      line = word.shown;
      taken = word.width;
    } else if (taken + 1 + word.width <= (lines.length === 0 ? firstWidth : width)) {
      line += ` ${word.shown}`;
      taken += 1 + word.width;
    } else {
      lines.push(line);
      line = word.shown;
      taken = word.width;
    }
  }
  return [...lines, line];
}

/** The columns that some words take on one line. */
export const lengthOf = (words: readonly Word[]): number =>
  Math.max(
    0,
    words.reduce((total, { width }) => total + width + 1, -1),
  );

/** Prose with one indent for its first line and another, no smaller, for the rest. */
export function wrapHanging(words: readonly Word[], width: number, first: number, rest: number): string[] {
  return linesOf(words, width - rest, width - first).map(
    (line, index) => ' '.repeat(index === 0 ? first : rest) + line,
  );
}

const plainWords = (text: string): Word[] =>
  splitAtSpaces(text.replaceAll(/\s+/g, ' '), /( )/).flatMap((shown) =>
    shown.trim() === '' ? [] : [{ shown, width: displayWidth(shown) }],
  );

const wordsIn = (text: string | readonly Word[]): readonly Word[] =>
  typeof text === 'string' ? plainWords(text) : text;

/** Prose in lines of at most `width` columns, the margin included. */
export function wrap(text: string | readonly Word[], width: number, indent: number): string[] {
  const margin = ' '.repeat(indent);
  return linesOf(wordsIn(text), width - indent).map((line) => margin + line);
}

/** Prose beside a mark. */
export function wrapBeside(mark: string, text: string | readonly Word[], width: number, indent: number): string[] {
  const margin = ' '.repeat(indent);
  const blank = ' '.repeat(mark.length);
  const lines = linesOf(wordsIn(text), width - indent - mark.length - 1);
  return lines.map((line, index) => `${margin}${index === 0 ? mark : blank} ${line}`);
}

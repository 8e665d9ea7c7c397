import type { ChalkInstance } from 'chalk';
import stringWidth from 'fast-string-width';
import type { Piece } from '../content.ts';
import { splitAtArguments } from '../../errors/shell-word.ts';

/** The width of the terminal in columns, and its colours. `color` has level 0 if colours are off. */
export interface Layout {
  readonly width: number;
  readonly color: ChalkInstance;
}

/** A `Layout` with the version of this package, which some output formats include. */
export interface ReportLayout extends Layout {
  readonly version: string;
}

/** Matches text in which every character is one column wide. Most text does, and avoids the slow `stringWidth`. */
const singleWidthText = /^[ -~\u00A0–—•…·×÷→✓✗≥≤]*$/;

/** The width of a text in terminal columns. */
export const displayWidth = (text: string): number => (singleWidthText.test(text) ? text.length : stringWidth(text));

/** Lists code points, because compiling a pattern with `\p{Control}` takes longer than rendering a table. */
// oxlint-disable-next-line no-control-regex -- these are what is taken out
const allControlCharacters = /[\0-\x1F\x7F-\x9F]/g;

/** Puts user-supplied text on one line. Line breaks and other control characters, such as ESC, become spaces. */
export function toSingleLine(text: string): string {
  return text.replaceAll(allControlCharacters, ' ').replaceAll(/\s+/g, ' ').trim();
}

// oxlint-disable-next-line no-control-regex -- these are what is replaced
const controlCharacters = /[\0-\x08\x0B\x0C\x0E-\x1F\x7F-\x9F]/g;

/** Replaces control characters with U+FFFD, so that the text cannot control a terminal. Keeps line breaks and tabs. */
export const stripControlCharacters = (text: string): string => text.replaceAll(controlCharacters, '\uFFFD');

/** A run of text that is never split across lines. `shown` may contain colour codes, which `width` does not count. */
export interface Word {
  readonly shown: string;
  readonly width: number;
}

/** Matches whitespace at which a line may break. That excludes those within an amount, as in "2 GB" or "1 d 6 h". */
const breakableSpace = /((?!(?<=\d) (?:ms|s|min|h|d|[kMGT]B|IOPS|vCPUs?)\b|(?<=\d (?:d|h|min)) \d+ (?:h|min|s)\b)\s+)/;

/**
 * Splits text into words, with the separators at odd indexes. A quoted shell argument is not split, because a line
 * break would become part of the argument when the user pastes it.
 */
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

/** Splits formatted text into words. A number stays with its unit, and emphasis is coloured if `color` is given. */
export function wordsOf(pieces: readonly Piece[], color?: ChalkInstance): Word[] {
  const tones = color && { good: color.green, info: color.cyan, warning: color.yellow, failure: color.red };
  const words: Word[] = [];
  let isMidWord = false;
  const add = (text: string, shown: string): void => {
    const last = words.at(-1);
    const width = displayWidth(text);
    if (isMidWord && last !== undefined)
      words[words.length - 1] = { shown: last.shown + shown, width: last.width + width };
    else words.push({ shown, width });
    isMidWord = true;
  };
  for (const { kind, text, tone } of pieces) {
    const paint = (tone === undefined ? color?.bold : tones?.[tone]) ?? String;
    if (kind === 'number') {
      add(toSingleLine(text), toSingleLine(text));
      continue;
    }
    for (const [index, part] of splitAtSpaces(text.replaceAll(allControlCharacters, ' '), breakableSpace).entries()) {
      if (index % 2 === 1) isMidWord = false;
      else if (part !== '') add(part, kind === 'strong' ? paint(part) : part);
    }
  }
  return words;
}

/**
 * Prevents line breaks in code that fits on one line, because a break would end a pasted command. Such code is
 * relabelled as a number, which `wordsOf` never splits.
 */
export const keepCodeUnbroken = (pieces: readonly Piece[], width: number): readonly Piece[] =>
  pieces.map((piece) => (piece.kind === 'code' && piece.text.length < width ? { ...piece, kind: 'number' } : piece));

/** Wraps words into lines. A word that is wider than `width` gets a line of its own. */
export function linesOf(words: readonly Word[], width: number, firstWidth: number = width): string[] {
  const lines: string[] = [];
  let line = '';
  let lineWidth = 0;
  for (const word of words) {
    if (lineWidth === 0) {
      line = word.shown;
      lineWidth = word.width;
    } else if (lineWidth + 1 + word.width <= (lines.length === 0 ? firstWidth : width)) {
      line += ` ${word.shown}`;
      lineWidth += 1 + word.width;
    } else {
      lines.push(line);
      line = word.shown;
      lineWidth = word.width;
    }
  }
  return [...lines, line];
}

/** The width of the words on one line, including the spaces between them. */
export const measureWords = (words: readonly Word[]): number =>
  Math.max(
    0,
    words.reduce((total, { width }) => total + width + 1, -1),
  );

/** Wraps words with a hanging indent: `first` for the first line, and `rest`, which is no smaller, for the others. */
export function wrapHanging(words: readonly Word[], width: number, first: number, rest: number): string[] {
  return linesOf(words, width - rest, width - first).map(
    (line, index) => ' '.repeat(index === 0 ? first : rest) + line,
  );
}

const splitPlainText = (text: string): Word[] =>
  splitAtSpaces(text.replaceAll(/\s+/g, ' '), /( )/).flatMap((shown) =>
    shown.trim() === '' ? [] : [{ shown, width: displayWidth(shown) }],
  );

const toWords = (text: string | readonly Word[]): readonly Word[] =>
  typeof text === 'string' ? splitPlainText(text) : text;

/** Wraps text into lines of at most `width` columns, including the indent. */
export function wrap(text: string | readonly Word[], width: number, indent: number): string[] {
  const margin = ' '.repeat(indent);
  return linesOf(toWords(text), width - indent).map((line) => margin + line);
}

/** Wraps text after a bullet such as `→`. Continuation lines align with the start of the text. */
export function wrapAfterBullet(mark: string, text: string | readonly Word[], width: number, indent: number): string[] {
  const margin = ' '.repeat(indent);
  const blank = ' '.repeat(mark.length);
  const lines = linesOf(toWords(text), width - indent - mark.length - 1);
  return lines.map((line, index) => `${margin}${index === 0 ? mark : blank} ${line}`);
}
